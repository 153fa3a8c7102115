//! The vocabulary of the free-text parser: maps English and Chinese words to their meaning for
//! Raft.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Follower,
    Candidate,
    Leader,
}

/// The owner of a term that a line mentions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TermKind {
    Own,
    /// The term that the server which printed the line enters or campaigns for.
    New,
    Old,
    /// The term of a message or of another server.
    Message,
    Entry,
}

/// The meaning of a log index that a line mentions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum IndexKind {
    Entry,
    Commit,
    Applied,
    /// The index of the entry before those in a message.
    Previous,
    /// The number of entries in a message.
    Count,
}

/// The way in which a line refers to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Label {
    /// A number alone.
    Bare,
    /// `S1`, `raft 1`.
    Raft,
    /// `server 1`, `node 1`, which any program may have.
    Noun,
    /// `me=1`.
    Me,
    Role(Role),
}

/// The meaning of a token. Synonyms share a variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Word {
    Unknown,
    Filler,
    Number(u64),
    /// A duration, a hash, a negative number.
    Opaque,

    // Labels, which bind the number after them.
    Noun(Label),
    Id,
    Role(Role),
    TermLabel(TermKind),
    IndexLabel(IndexKind),
    GroupLabel,
    /// A word that may distinguish several Raft groups in one process.
    Shard,
    /// A variable that is irrelevant here.
    Field,
    State,
    Command,
    Log,

    // Labels with their numbers.
    Server(Label),
    Term(TermKind, u32),
    Index(IndexKind, u64),
    Group(u64),

    At,
    By,
    For,
    From,
    To,
    ArrowLeft,
    ArrowRight,

    Already,
    /// A word such as `args` or `their`, which attributes what follows to another server.
    OtherServer,
    Has,
    Higher,
    Itself,
    Last,
    Lower,
    /// A word such as `if`, `try` or `will`, which marks an action that has not happened.
    Modal,
    New,
    Not,
    Now,
    Pre,
    True,
    False,

    Append,
    Apply,
    Become,
    Commit,
    Create,
    Deny,
    Elected,
    Election,
    Fail,
    Grant,
    Hear,
    Heartbeat,
    Is,
    Kill,
    Majority,
    Receive,
    Reply,
    Request,
    Reset,
    Send,
    /// The key/value layer, its clients, or the test harness.
    Service,
    Snapshot,
    Start,
    StepDown,
    Success,
    Timeout,
    Update,
    Vote,
    Win,
}

use Word as W;

const LEADER: Word = W::Role(Role::Leader);
const CANDIDATE: Word = W::Role(Role::Candidate);
const FOLLOWER: Word = W::Role(Role::Follower);
const TERM: Word = W::TermLabel(TermKind::Own);
const NOUN: Word = W::Noun(Label::Noun);

/// Looks up an English word, given in lower case and without underscores. Common misspellings are
/// included.
pub(super) fn english(word: &str) -> Option<&'static [Word]> {
    label(word).or_else(|| particle(word)).or_else(|| action(word)).or_else(|| variable(word))
}

fn label(word: &str) -> Option<&'static [Word]> {
    Some(match word {
        "server" | "node" | "peer" | "instance" | "replica" | "machine" | "member" | "serv"
        | "srv" | "svr" | "sever" | "sid" | "serverid" | "nodeid" | "peerid" => &[NOUN],
        "raft" | "rf" | "raftnode" | "raftserver" | "raftid" => &[W::Noun(Label::Raft)],
        "me" | "myid" => &[W::Noun(Label::Me)],
        "id" => &[W::Id],
        "leader" | "leadership" | "leaderid" | "ldr" => &[LEADER],
        "candidate" | "candidateid" | "cand" | "candidater" | "canditate" | "condidate" => {
            &[CANDIDATE]
        }
        "follower" | "follow" | "folower" | "fllower" | "flower" => &[FOLLOWER],
        "term" | "currentterm" | "curterm" | "currterm" | "myterm" | "mycurrentterm" | "termid"
        | "selfterm" | "nowterm" | "cterm" => &[TERM],
        "newterm" | "electionterm" => &[W::TermLabel(TermKind::New)],
        "oldterm" => &[W::TermLabel(TermKind::Old)],
        "index" | "idx" | "commandindex" | "cmdindex" | "cmdidx" | "logindex" | "logidx" => {
            &[W::IndexLabel(IndexKind::Entry)]
        }
        "commitindex" | "commitidx" | "committedindex" | "commitedindex" | "newcommitindex" => {
            &[W::IndexLabel(IndexKind::Commit)]
        }
        "lastapplied" | "applyindex" | "appliedindex" | "applyidx" => {
            &[W::IndexLabel(IndexKind::Applied)]
        }
        "pli" | "prevlogindex" | "prevlogidx" | "prelogidx" | "prelogindex" | "previndex" => {
            &[W::IndexLabel(IndexKind::Previous)]
        }
        "gid" | "group" | "groupid" => &[W::GroupLabel],
        "shard" | "shardid" | "region" | "partition" | "range" | "cluster" | "tablet" => {
            &[W::Shard]
        }
        "votedfor" | "votefor" | "leadercommit" | "votecount" | "votesgranted" | "isleader"
        | "lli" | "llt" | "plt" | "lc" | "count" | "cnt" | "len" | "length" | "size" | "line"
        | "logid" | "traceid" | "goroutine" | "pid" | "port" | "jan" | "feb" | "mar" | "apr"
        | "jun" | "jul" | "aug" | "sep" | "oct" | "nov" | "dec" => &[W::Field],
        "state" | "role" | "status" | "identity" => &[W::State],
        "command" | "cmd" | "value" | "val" => &[W::Command],
        "log" | "logs" | "entry" | "entries" | "logentry" | "uptodate" => &[W::Log],
        _ => return None,
    })
}

fn particle(word: &str) -> Option<&'static [Word]> {
    Some(match word {
        "a" | "an" | "the" | "as" | "i" | "my" | "its" | "and" | "current" | "cur" | "rpc"
        | "msg" | "message" | "up" | "back" | "been" | "just" | "info" | "debug" | "trace"
        | "warn" | "level" | "time" | "ts" | "utc" | "this" | "we" => &[W::Filler],
        "at" | "in" | "on" | "of" | "during" | "with" => &[W::At],
        "by" => &[W::By],
        "for" => &[W::For],
        "from" => &[W::From],
        "to" | "into" => &[W::To],
        "already" | "other" | "another" | "others" | "someone" => &[W::Already],
        "args" | "arg" | "req" | "his" | "their" | "your" | "remote" => &[W::OtherServer],
        "has" | "have" | "had" => &[W::Has],
        "higher" | "larger" | "bigger" | "newer" | "greater" => &[W::Higher],
        "itself" | "self" | "myself" | "himself" => &[W::Itself],
        "last" | "was" | "former" | "prev" | "previous" | "conflict" => &[W::Last],
        "lower" | "smaller" | "less" | "older" | "old" | "stale" | "outdated" | "behind"
        | "obsolete" | "late" => &[W::Lower],
        "if" | "unless" | "when" | "whether" | "until" | "before" | "try" | "tries" | "trying"
        | "tried" | "attempt" | "attempts" | "attempting" | "want" | "wants" | "need" | "needs"
        | "will" | "would" | "should" | "may" | "might" | "can" | "could" | "must" | "wait"
        | "waits" | "waiting" | "about" | "ready" | "prepare" | "preparing" | "check"
        | "checks" | "checking" | "expect" | "expected" | "going" | "thinks" | "maybe" => {
            &[W::Modal]
        }
        "new" | "newly" => &[W::New],
        "not" | "no" | "never" | "cannot" | "cant" | "dont" | "didnt" | "doesnt" | "wont"
        | "unable" | "without" | "skip" | "skips" | "skipping" | "ignore" | "ignores"
        | "ignored" | "ignoring" | "abort" | "aborts" | "aborted" | "aborting" | "stop"
        | "stops" | "stopped" | "cancel" | "discard" | "drop" | "nobody" | "none" | "quit"
        | "exit" | "exiting" | "leaving" => &[W::Not],
        "now" => &[W::Now],
        "pre" | "prevote" | "prevotes" | "precandidate" | "preelection" => &[W::Pre],
        "true" | "yes" => &[W::True],
        "false" => &[W::False],
        _ => return None,
    })
}

fn action(word: &str) -> Option<&'static [Word]> {
    Some(match word {
        "append" | "appendentries" | "appendentry" | "ae" | "appent" | "replicate"
        | "replicating" => &[W::Append],
        "apply" | "applies" | "applied" | "applying" | "applyed" | "applymsg" | "execute"
        | "executes" | "executed" | "executing" | "delivered" | "delivering" => &[W::Apply],
        "become" | "becomes" | "became" | "becoming" | "becomed" | "becames" | "comes"
        | "convert" | "converts" | "converted" | "converting" | "turn" | "turns" | "turned"
        | "turning" | "transition" | "transitions" | "transitioned" | "transitioning"
        | "transit" | "change" | "changes" | "changed" | "changing" | "switch" | "switches"
        | "switched" | "switching" | "transform" | "transforms" | "promote" | "promoted"
        | "ascends" | "ascended" | "upgrade" | "revert" | "reverts" | "reverting" | "reverted"
        | "move" | "moving" | "entering" | "enters" => &[W::Become],
        "commit" | "commits" | "committed" | "commited" | "committing" | "commiting" => {
            &[W::Commit]
        }
        "make" | "made" | "create" | "created" | "creating" | "init" | "initialized"
        | "initializing" | "restart" | "restarts" | "restarted" | "reboot" | "boot" | "booted" => {
            &[W::Create]
        }
        "deny" | "denies" | "denied" | "denying" | "reject" | "rejects" | "rejected"
        | "rejecting" | "refuse" | "refuses" | "refused" | "refusing" | "decline" | "declined"
        | "declines" | "disagree" | "against" => &[W::Deny],
        "elected" | "selected" | "chosen" => &[W::Elected],
        "election" | "elections" | "elect" | "electing" | "campaign" | "elt" => &[W::Election],
        "fail" | "fails" | "failed" | "failure" | "lose" | "loses" | "lost" | "error" => &[W::Fail],
        "grant" | "grants" | "granted" | "granting" | "give" | "gives" | "gave" | "giving"
        | "accept" | "accepts" | "accepted" | "agree" | "agrees" | "agreed" | "approve"
        | "approves" | "approved" | "cast" | "casts" => &[W::Grant],
        "hear" | "hears" | "heard" | "see" | "sees" | "saw" | "find" | "finds" | "found"
        | "know" | "knows" | "learn" | "learns" | "learned" | "discover" | "discovers"
        | "discovered" | "recognize" | "recognizes" | "detect" | "detected" | "notice" | "says"
        | "that" | "acknowledges" => &[W::Hear],
        "heartbeat" | "heartbeats" | "hb" | "heart" | "hearbeat" | "heatbeat" => &[W::Heartbeat],
        "is" | "am" | "im" | "be" | "are" => &[W::Is],
        "kill" | "killed" | "killing" | "crash" | "crashed" | "shutdown" | "shutting" => &[W::Kill],
        "majority" | "quorum" | "enough" | "half" | "most" => &[W::Majority],
        "receive" | "receives" | "received" | "receiving" | "recieve" | "recieves" | "recieved"
        | "recv" | "rcv" | "recvd" | "rcvd" | "get" | "gets" | "got" | "gained" | "obtained"
        | "collected" | "achieved" | "reached" | "handle" | "handles" | "handling" => &[W::Receive],
        "reply" | "replies" | "replied" | "response" | "resp" | "respond" | "responds"
        | "result" | "answer" | "ack" => &[W::Reply],
        "request" | "requests" | "requested" | "requesting" | "ask" | "asks" | "asked"
        | "asking" => &[W::Request],
        "requestvote" | "requestvotes" | "rv" | "reqvote" | "voterequest" => &[W::Request, W::Vote],
        "reset" | "resets" | "resetting" | "reseting" | "refresh" | "random" => &[W::Reset],
        "send" | "sends" | "sent" | "sending" | "broadcast" | "broadcasts" | "broadcasting" => {
            &[W::Send]
        }
        "kv" | "kvserver" | "kvraft" | "shardkv" | "ctrler" | "shardctrler" | "shardmaster"
        | "rsm" | "clerk" | "client" | "tester" | "key" | "seq" => &[W::Service],
        "snapshot" | "snap" | "installsnapshot" => &[W::Snapshot],
        "start" | "starts" | "started" | "starting" | "begin" | "begins" | "began"
        | "beginning" | "initiate" | "initiates" | "initiated" | "initiating" | "launch"
        | "launching" | "kick" | "kicks" | "kickoff" | "trigger" | "triggered" => &[W::Start],
        "stepdown" | "down" | "demoted" | "resigns" => &[W::StepDown],
        "success" | "successful" | "successfully" | "succeed" | "succeeded" => &[W::Success],
        "timeout" | "timeouts" | "timedout" | "timed" | "expired" | "expires" | "elapsed"
        | "elapses" | "fired" => &[W::Timeout],
        "update" | "updates" | "updated" | "updating" | "set" | "sets" | "setting" | "advance"
        | "advances" | "advanced" | "advancing" | "increase" | "increased" => &[W::Update],
        "vote" | "votes" | "voted" | "voting" => &[W::Vote],
        "votegranted" => &[W::Vote, W::Grant],
        "win" | "wins" | "won" => &[W::Win],
        _ => return None,
    })
}

/// Classifies variables such as `prevLogTerm`, `peerTerm` and `nextIndex`.
fn variable(word: &str) -> Option<&'static [Word]> {
    if let Some(owner) = word.strip_suffix("term") {
        // `x` stands for `XTerm`, a common name for the conflicting entry's term in a rejection.
        let is_entry = ["log", "last", "prev", "entry", "conflict", "snap", "x"];
        return Some(if is_entry.iter().any(|part| owner.contains(part)) {
            &[W::TermLabel(TermKind::Entry)]
        } else {
            &[W::TermLabel(TermKind::Message)]
        });
    }
    (word.ends_with("index") || word.ends_with("idx")).then_some(&[W::Field])
}

/// The Chinese vocabulary. Chinese has no spaces, so these words are searched for, and the longest
/// match wins.
pub(super) const CHINESE: &[(&str, &[Word])] = &[
    ("节点 服务器 实例 机器 结点", &[NOUN]),
    ("领导者 领导人 领导 领袖 主节点", &[LEADER]),
    ("候选人 候选者 候选 竞选者", &[CANDIDATE]),
    ("跟随者 追随者 从节点", &[FOLLOWER]),
    ("任期 任期号", &[TERM]),
    ("索引 下标", &[W::IndexLabel(IndexKind::Entry)]),
    ("状态 角色 身份", &[W::State]),
    ("命令 指令 命令为 命令是 将命令", &[W::Command]),
    ("日志 条目 将日志", &[W::Log]),
    ("的 了 号 我 当前 一个 进行 状态机 把票 将票 将选票", &[W::Filler]),
    ("已 已经", &[W::Has]),
    ("在 于", &[W::At]),
    ("被", &[W::By]),
    ("来自 从 由", &[W::From]),
    ("向 给 为 到 至 对", &[W::To]),
    ("投过 已投过 其他 别人", &[W::Already, W::Vote]),
    ("对方 它的 他的", &[W::OtherServer]),
    ("更高 更大 较大 大于", &[W::Higher]),
    ("自己 自身", &[W::Itself]),
    ("最后", &[W::Last]),
    ("更小 较小 小于 过期 落后 旧 太小 过时", &[W::Lower]),
    ("如果 是否 尝试 准备 等待 想 需要 将 即将 试图 检查 能否 可以", &[W::Modal]),
    ("新", &[W::New]),
    ("不 没 未 无法 放弃 忽略 停止 退出 非", &[W::Not]),
    ("现在", &[W::Now]),
    ("预投票 预选举", &[W::Pre]),
    ("追加 同步 复制", &[W::Append]),
    ("应用 执行", &[W::Apply]),
    (
        "成为 变为 变成 转为 转变 转换 切换 晋升 变更 转成 变回 退回 升级 转化 改为 当上",
        &[W::Become],
    ),
    ("提交", &[W::Commit]),
    ("启动 初始化 重启 创建", &[W::Create]),
    ("拒绝 反对", &[W::Deny]),
    ("当选 选为 选举为 推选为", &[W::Elected]),
    ("选举 竞选", &[W::Election]),
    ("失败 落选", &[W::Fail]),
    ("同意 赞成 支持", &[W::Grant]),
    ("发现 得知 承认 认为", &[W::Hear]),
    ("心跳", &[W::Heartbeat]),
    ("是", &[W::Is]),
    ("宕机 崩溃 关闭", &[W::Kill]),
    ("半数 多数 过半 一半 足够", &[W::Majority]),
    ("收到 接收 接收到 获得 得到 获取 处理", &[W::Receive]),
    ("回复 响应 结果 返回", &[W::Reply]),
    ("请求 申请", &[W::Request]),
    ("求票 拉票 要票", &[W::Request, W::Vote]),
    ("重置 刷新", &[W::Reset]),
    ("发送 广播 发出", &[W::Send]),
    ("客户端", &[W::Service]),
    ("快照", &[W::Snapshot]),
    ("开始 发起 开启 触发", &[W::Start]),
    ("退位 降级 下台", &[W::StepDown]),
    ("成功", &[W::Success]),
    ("超时", &[W::Timeout]),
    ("更新 推进 设置", &[W::Update]),
    ("投票 选票 票 投", &[W::Vote]),
    ("赢得 胜选 获胜 胜出", &[W::Win]),
    ("因为 由于 原因 作为", &[W::Unknown]),
];
