
# Bash offers files only if nothing else matches. Where a file may stand, this
# offers them beside the lessons, and keeps the flags until a '-' is typed.
_raftbank_with_files() {
    _raftbank "$@"
    [[ ${COMP_CWORD} -gt 1 && $2 != -* ]] || return 0
    case "${COMP_WORDS[1]}" in
        audit|change|check|compare|grade|run|search|test) ;;
        *) return 0 ;;
    esac
    case "$3" in
        VALUE_FLAGS) return 0 ;;
    esac

    local word words=("${COMPREPLY[@]}")
    COMPREPLY=()
    for word in "${words[@]}"; do
        [[ ${word} == -* ]] || COMPREPLY+=("${word}")
    done
    [[ ${#COMPREPLY[@]} -gt 0 ]] || return 0
    compopt -o filenames 2>/dev/null
    while IFS= read -r word; do
        COMPREPLY+=("${word}")
    done < <(compgen -f -- "$2")
}

complete -F _raftbank_with_files -o bashdefault -o default raftbank
