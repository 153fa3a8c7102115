// Command instrument copies a labrpc.go from standard input to standard output, and adds calls
// to the recorder. Every line keeps its number, so stack traces still match the student's file.
//
// If the file lacks something that the recorder needs, the output is "unrecognised: " and a clause.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"sort"
	"strings"
)

// A hook is a statement to insert at the start of a method.
type hook struct {
	receiver, method string
	// The types of the method's last parameters; "" matches any type.
	parameters []string
	// A format that takes the names of the receiver and of those parameters.
	statement string
	optional  bool
}

var hooks = []hook{
	{"Network", "processReq", []string{"reqMsg"}, "%s.raftbank.send(&%s)", false},
	{"Server", "dispatch", []string{"reqMsg"}, "defer %[2]s.raftbank.arrive(%[1]s)(&raftbankReply)", false},
	{"Network", "Connect", []string{"", ""}, "%s.raftbank.connect(%s, %s)", false},
	{"Network", "Enable", []string{"", "bool"}, "%s.raftbank.enable(%s, %s)", false},
	{"Network", "AddServer", []string{"", "*Server"}, "%s.raftbank.add(%s, %s)", false},
	{"Network", "DeleteServer", []string{""}, "%s.raftbank.remove(%s)", false},
	{"Network", "Reliable", []string{"bool"}, "%s.raftbank.reliable(%s)", true},
	{"Network", "Cleanup", nil, "%s.raftbank.finish()", true},
}

// The fields that the recorder reads, and those that it adds.
var structs = []struct {
	name   string
	fields []string
	added  string
}{
	{"Network", nil, "raftbank raftbankRecorder;"},
	{"reqMsg", []string{"endname", "svcMeth", "args", "replyCh"}, "raftbank *raftbankCall;"},
	{"replyMsg", []string{"ok", "reply"}, ""},
}

type insertion struct {
	at   token.Pos
	text string
}

func main() {
	source, err := io.ReadAll(os.Stdin)
	if err == nil {
		source, err = instrument(source)
	}
	if err != nil {
		source = []byte("unrecognised: " + err.Error())
	}
	fmt.Printf("%s", source)
}

func instrument(source []byte) ([]byte, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "labrpc.go", source, 0)
	if err != nil {
		return nil, fmt.Errorf("it is not valid Go (%w)", err)
	}
	var insertions []insertion
	for _, wanted := range structs {
		found := findStruct(file, wanted.name)
		if found == nil {
			return nil, fmt.Errorf("it has no struct %s", wanted.name)
		}
		names, _ := flatten(found.Fields)
		for _, field := range wanted.fields {
			if !strings.Contains(" "+strings.Join(names, " ")+" ", " "+field+" ") {
				return nil, fmt.Errorf("its struct %s has no field %s", wanted.name, field)
			}
		}
		insertions = append(insertions, insertion{found.Fields.Opening + 1, wanted.added})
	}
	for _, hook := range hooks {
		more, err := hook.insertions(file)
		if err != nil && !hook.optional {
			return nil, err
		}
		insertions = append(insertions, more...)
	}
	sort.Slice(insertions, func(i, j int) bool { return insertions[i].at > insertions[j].at })
	text := string(source)
	for _, it := range insertions {
		offset := files.Position(it.at).Offset
		text = text[:offset] + it.text + text[offset:]
	}
	return []byte(text), nil
}

func (h hook) insertions(file *ast.File) ([]insertion, error) {
	method := findMethod(file, h.receiver, h.method)
	if method == nil {
		// Until 2018, processReq was exported.
		method = findMethod(file, h.receiver, strings.ToUpper(h.method[:1])+h.method[1:])
	}
	if method == nil {
		return nil, fmt.Errorf("it has no method %s.%s", h.receiver, h.method)
	}
	differs := fmt.Errorf("its method %s.%s has another signature", h.receiver, h.method)
	names, kinds := flatten(method.Type.Params)
	skipped := len(names) - len(h.parameters)
	if skipped < 0 {
		return nil, differs
	}
	arguments := []interface{}{method.Recv.List[0].Names[0].Name}
	for i, kind := range h.parameters {
		if names[skipped+i] == "_" || kind != "" && kind != kinds[skipped+i] {
			return nil, differs
		}
		arguments = append(arguments, names[skipped+i])
	}
	call := insertion{method.Body.Lbrace + 1, fmt.Sprintf(h.statement, arguments...) + ";"}
	if !strings.Contains(h.statement, "raftbankReply") {
		return []insertion{call}, nil
	}
	// A deferred call can read the result only if that has a name.
	result := method.Type.Results
	if result == nil || result.Opening.IsValid() || types.ExprString(result.List[0].Type) != "replyMsg" {
		return nil, differs
	}
	return []insertion{call, {result.Pos(), "(raftbankReply "}, {result.End(), ")"}}, nil
}

func findStruct(file *ast.File, name string) (found *ast.StructType) {
	ast.Inspect(file, func(node ast.Node) bool {
		if spec, ok := node.(*ast.TypeSpec); ok && spec.Name.Name == name {
			found, _ = spec.Type.(*ast.StructType)
		}
		return found == nil
	})
	return found
}

func findMethod(file *ast.File, receiver, name string) *ast.FuncDecl {
	for _, declaration := range file.Decls {
		method, ok := declaration.(*ast.FuncDecl)
		if !ok || method.Recv == nil || method.Body == nil || method.Name.Name != name {
			continue
		}
		if _, kinds := flatten(method.Recv); len(kinds) == 1 && kinds[0] == "*"+receiver {
			return method
		}
	}
	return nil
}

// flatten returns the name and the type of each named field or parameter.
func flatten(list *ast.FieldList) (names, kinds []string) {
	for _, field := range list.List {
		for _, name := range field.Names {
			names, kinds = append(names, name.Name), append(kinds, types.ExprString(field.Type))
		}
	}
	return names, kinds
}
