import type { Translation } from '@lockstep/sentences';
import type { FIGURE_2 as ENGLISH } from '../../../../../labs/raft/explain/figure-2/words.ts';

/** The sentences for steps that Figure 2 of the Raft paper doesn't allow. */
export const FIGURE_2: Translation<typeof ENGLISH> = {
  entry: '（索引 {index}，任期 {term}）',
  ends: '最多只到{last}',
  'has another term': '在该索引处的任期是 {term}',
  crashed: '其间 {node} 在 {ms} ms 崩溃过。',
  'has had': '{node} 自己的日志已经到达{entry}，而且没有领导者覆盖过该条目。',
  acknowledged: [
    '{node} 在 {ms} ms 已确认收到直到{entry}的条目，',
    '而且没有领导者覆盖过它们。{shorter}{crash}',
  ],
  shorter: [
    '它在 {ms} ms 接受了一个只到索引 {index} 的请求。',
    '这样的请求不得删除后面的条目（AppendEntries 规则 3）。',
  ],
  'got a vote': '它在 {ms} ms 收到了 {from} 在任期 {term} 的选票。',
  'got an acknowledgement': '它在 {ms} ms 收到 {from} 的回复，对应的请求属于任期 {term}，只到索引 {index}。',
  'lost or miscompared': '可见它要么比较日志有误，要么丢失了这些条目。',
  'stale term': [
    '{node} 已处于任期 {own}，却接受了 {from} 在任期 {term} 的 {method}。',
    '图 2，两种 RPC 的规则 1：如果 term < currentTerm，返回 false。',
  ],
  'kept its term': [
    '{node} 在任期 {own} 时收到 {from} 发来的任期为 {term} 的消息，却一直没有进入该任期。',
    '图 2，所有服务器：请求或回复中的任期更新时，采用该任期并转为跟随者。',
  ],
  'claims too much': [
    '{node} 在任期 {term} 请求投票，自称最后一个条目是{last}。',
    '但按它接受过的请求，它的日志最多只到{logs或}。{crash}',
    '图 2，RequestVote：lastLogIndex 和 lastLogTerm 描述候选人的最后一个条目。',
  ],
  'claims too little': [
    '{node} 在任期 {term} 请求投票，自称最后一个条目是{last}。但 {promise}',
    '图 2：日志是持久状态，lastLogIndex 和 lastLogTerm 描述它的最后一个条目。',
  ],
  'never campaigned': [
    '{node} 以任期 {term} 的领导者身份行事，却没有在该任期请求过投票。{reply}',
    '图 2：只有赢得某个任期的候选人，才能用该任期发送 AppendEntries。',
  ],
  'too few votes': [
    '{node} 以任期 {term} 的领导者身份行事，但 {count} 台服务器中，',
    '它在该任期只得到 {voters、} 的选票。{reply}',
    '图 2，候选人：必须在本任期获得多数选票，才能成为领导者。',
  ],
  'two votes': [
    '{node} 在任期 {term} 投票给 {to}，但它在 {ms} ms 已把该任期的票投给了 {first}。{crash}',
    '图 2，RequestVote 规则 2：votedFor 保证每个任期只投一票，且须在回复前写入磁盘。',
  ],
  outdated: [
    '{node} 在任期 {term} 投票给 {candidate}，但该候选人的日志只到{last}。{promise}{doubt}',
    '图 2，RequestVote 规则 2：候选人最后一个条目的任期必须更新，或者任期相同而索引不更小。',
  ],
  denied: [
    '{node} 在任期 {term} 拒绝投票给 {candidate}。它当时还在任期 {own}，所以在任期 {term} 尚未投票。',
    '{earlier}候选人的日志到{last}，它自己的最多只到{logs或}。',
    '图 2，RequestVote 规则 2：每个任期都可以重新投票；',
    '候选人最后一个条目的任期更新，或者任期相同而索引不更小，就应投票给它。',
  ],
  'earlier vote': '它上一次是在任期 {term} 投票给 {candidate}。',
  hasty: [
    '{node} 接受领导者 {leader} 的请求后仅 {gap} ms，就发起了任期 {term} 的选举。',
    '图 2，跟随者：整个选举超时期间都没有收到这样的请求，才发起选举。',
  ],
  'no election': [
    '从 {ms} 到 {end} ms，{node} 既没有收到现任领导者的请求，也没有投出选票，却没有请求投票。',
    '{rejected}图 2，跟随者和候选人：每次超时都要发起选举。',
    '只有收到现任领导者的请求或投出选票，才能推迟选举。',
  ],
  'rejected meanwhile': '其间它拒绝了 {count} 个请求。',
  accepted: [
    '{node} 接受了 {leader} 的 AppendEntries（prevLogIndex {index}，prevLogTerm {term}，{count} 个条目），',
    '但它自己的日志{own，或}。',
    '图 2，AppendEntries 规则 2：日志中没有该条目就返回 false，心跳也不例外。',
  ],
  rejected: [
    '{node} 拒绝了 {leader} 的 AppendEntries（prevLogIndex {index}，prevLogTerm {term}，{count} 个条目），',
    '但它理应有该条目。{promise}',
    '图 2：条目须在回复前写入磁盘，没有冲突就一直保留，并能匹配现任领导者的请求。',
  ],
  'rejected the start': [
    '{node} 拒绝了 {leader} 的 AppendEntries（prevLogIndex {index}，prevLogTerm {term}，{count} 个条目）。',
    '图 2，AppendEntries 规则 1 和 2 都不适用：任期没有过期，而日志的起点总是匹配的。',
  ],
  'not in the log': [
    '任期 {term} 的领导者 {node} 发给 {to} 的{what}{entry}，但它自己的日志{own}。',
    '图 2，领导者：请求中的索引和任期取自领导者的日志，条目紧接在 prevLogIndex 之后。',
  ],
  'a snapshot': '快照结束于',
  'a previous entry': '请求中，prevLogIndex 和 prevLogTerm 是',
  entries: '条目结束于',
  'no majority': [
    '任期 {term} 的领导者 {node} 把条目{entry}当作已提交，但该任期内还没有多数派确认它：',
    '{matches，}。{reply}图 2，领导者：多数派拥有某个索引后才能提交。',
    '一个回复只确认对应请求中的条目，且只在该请求的任期内有效。',
  ],
  match: '{node} 确认到索引 {index}',
  'old term': [
    '任期 {term} 的条目还没有一个到达多数派，领导者 {node} 就把条目{entry}当作已提交。',
    '图 2，领导者：只有当前任期的条目才能靠统计副本数来提交（图 8）。',
  ],
  'not committed': [
    '{node} 收到这个回复后，算上它自己，本任期 {term} 的索引 {index} 已到达多数派。',
    '但它在 {ms} ms 发送的 leaderCommit 仍是 {commit}。',
    '图 2，领导者：把 commitIndex 设为这样的索引，并发送给跟随者。',
  ],
  'same rejection': [
    '从 {ms} ms 起，{to} 一直拒绝 prevLogIndex 为 {index} 的请求，{node} 却仍在重复发送。',
    '领导者的日志到{last}。图 2，领导者：被拒绝后减小 nextIndex 再重试。',
    '如果那些条目已被压缩，就发送快照（§7）。',
  ],
  'sends nothing new': [
    '{node} 的日志到{last}，但从 {ms} ms 起，它发给 {to} 的请求都只到索引 {index}，且都被接受。',
    '图 2，领导者：成功后增大 nextIndex，并从那里开始发送条目。',
  ],
  'no heartbeats': [
    '{node} 是任期 {term} 的领导者，但从 {ms} 到 {end} ms 没有给 {to} 发送任何消息。',
    '图 2，领导者：定期向每台服务器发送心跳。',
  ],
};
