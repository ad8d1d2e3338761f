import type { Translation } from '@lockstep/sentences';
import type { RAFT as ENGLISH } from '../../../../../labs/raft/src/words.ts';

/** The Raft lab's sentences about a run. */
export const RAFT: Translation<typeof ENGLISH> = {
  'contract/onLeader twice': '{node} 调用了两次 onLeader({term})；每赢得一个任期只应调用一次',
  'contract/accepts in another term':
    '{node} 在任期 {term} 接受了 {command}，但它的 status() 显示自己是任期 {other} 的领导者',
  'contract/accepts as no leader':
    '{node} 在任期 {term} 接受了 {command}，但它的 status() 显示自己处于任期 {other}，且不是领导者',
  'contract/two leaders': '{node} 自称任期 {term} 的领导者，leaderHint 却指向 {leader}',
  'contract/wrong hint':
    '{node} 在任期 {term} 给出的 leaderHint 是 {hint}，但该任期的领导者是 {leader}。这个提示只在得知它的那个任期有效。',
  'contract/early onLeader':
    '{node} 调用 onLeader({term}) 之后拒绝了一条命令，随后又在同一任期接受了另一条。应等到 start() 能接受命令时再调用 onLeader。',
  'linearizable reads/stale':
    '{node} 上的 {method}() 返回了索引 {index}，但在这次读开始之前，{other} 已经应用到索引 {last}，所以读到的是过期数据',
  'linearizable reads/beyond': '{node} 上的 {method}() 返回了索引 {index}，但所有命令的索引都不超过 {last}',
  'apply order/predecessor':
    '{node} 在索引 {index} 应用了 {command}（任期 {term}），而前一个条目属于任期 {before}。领导者在这条命令之前接受的那条命令已经丢失，所以这条命令也必须丢弃。',
  reads: '{method}() 返回索引 {index}',
  'leader refuses': 'start() 拒绝了 {command}，但 status() 显示这台服务器是领导者',
  'changed command': 'apply 在索引 {index} 收到了 {command}，但其数据与传给 start() 的不同',
  'changed snapshot': 'apply 收到了索引 {index} 的快照，但其数据与传给 snapshot() 的不同',
  'answer of a read': '{method}() 返回了 {index}；应当返回日志索引',
  'read on a follower': '{method}() 返回了索引 {index}，但这台服务器当时不是领导者',
  'lease without a bound': '没有设置 clockDriftBound，leaseReadIndex() 却返回了索引 {index}',
  'to commit': '{nodes、} 中有 {count} 台服务器应用 {command}',
  'a leader despite slow services': '集群在上层服务仍忙于处理旧命令时选出新领导者',
  'to catch up': '{nodes、} 追赶到索引 {index}',
  'contract/no onLeader': '{node} 自称任期 {term} 的领导者，却没有为该任期调用 options.onLeader',
  'contract/gap':
    '在任期 {term} 的领导者 {node} 上，start() 上一次返回索引 {last}，这次却为 {command} 返回了索引 {index}。要么这个索引有误，要么 Raft 自行添加了条目，这是不允许的。',
  'election safety/two leaders': [
    '{node} 自称任期 {term} 的领导者，但从 {since} ms 起，该任期的领导者是 {leader}。一个任期最多只有一个领导者，',
    '所以服务器在同一任期内不能投两次票，重启后也不行。{cause}',
  ],
  'restarted in the term': '{nodes、} 在任期 {term} 内重启过。',
  'election safety/kept':
    '任期 {before} 的领导者 {node} 进入任期 {term} 后仍自称领导者，但该任期的领导者是 {leader}。领导者进入更大的任期时必须退位。',
  'election safety/again': [
    '{node} 重启后再次成为任期 {term} 的领导者，但它在 {since} ms 就当选过这一任期。一个任期最多只有一个领导者，所以服务器在同一任期内不能投两次票，',
    '重启后也不行。',
  ],
  'term monotonicity/back': '{node} 从任期 {before} 退回到了任期 {term}；服务器的任期只增不减',
  'term monotonicity/applied':
    '{node} 处于任期 {term}，却应用过任期 {before} 的条目。服务器见到更高的任期时，必须采用该任期。',
  'term monotonicity/led':
    '{node} 重启后处于任期 {term}，虽然它当过任期 {before} 的领导者。请确保：currentTerm 在发起选举之前已写入磁盘，启动时也会读回。',
  'term monotonicity/first': '已经选出了领导者，服务器却仍处于任期 {term}。候选人必须先把任期加一。',
  'leader completeness/lacks': [
    '在任期 {term} 的领导者 {node} 上，start() 为 {command} 返回了索引 {index}，',
    '但 {other} 在任期 {before} 已经应用了索引 {last}。要么这个索引有误，要么日志缺少已提交的条目。{cause}',
  ],
  'missing command': '已提交的命令包括 {command}。',
  'leader append-only/after a snapshot': [
    '在任期 {term} 的领导者 {node} 上，start() 已经返回过索引 {last}，又为 {command} 返回了索引 {index}。',
    '其间，它在 {at} ms 生成了截至索引 {snapshot} 的快照。{cause}',
  ],
  'tail dropped': '新命令紧跟在这个快照之后，请检查生成快照时是否保留了后面的条目。',
  'short log': '按这个索引推算，日志此前只到索引 {end}，而集群已经提交到了索引 {last}。',
  'leader append-only/back':
    '在任期 {term} 的领导者 {node} 上，start() 已经返回过索引 {last}，又为 {command} 返回了索引 {index}。要么这个索引有误，要么日志丢了条目。',
  'apply order/twice': '{node} 把索引 {index} 应用了两次；每个条目只能按日志顺序应用一次',
  'apply order/again': '{node} 在索引 {last} 之后又应用了索引 {index}；每个条目只能按日志顺序应用一次',
  'apply order/first':
    '{node} 最先应用的是索引 {index}，应当是索引 {next}。启动以来，它的服务既没有收到更早的条目，也没有收到快照。',
  'apply order/gap': '{node} 在索引 {last} 之后直接应用了索引 {index}，应当是索引 {next}',
  'apply order/terms':
    '{node} 在索引 {index} 应用了任期 {term} 的条目，但前一个条目属于任期 {before}。日志中的任期不能递减',
  'apply order/restored': '{node} 已经应用到索引 {last}，又恢复了截至索引 {index} 的快照，服务的状态因此回退',
  'state machine safety/term': [
    '{node} 在索引 {index} 应用的 {command} 属于任期 {term}，',
    '但 {other} 在同一索引处应用的 {before} 属于任期 {first}（应用于 {since} ms）。条目的任期在领导者创建它时就已确定，不能改变。',
  ],
  'state machine safety/different': [
    '{node} 在索引 {index} 应用了 {command}（任期 {term}），',
    '但 {other} 于 {since} ms 在该处应用的是 {before}（任期 {first}）{restarted}。{cause}',
  ],
  'state machine safety/shifted':
    '{node} 在索引 {index} 应用了 {command}，但这个条目的索引应当是 {place}。{other} 在 {since} ms 就是按索引 {place} 应用它的。{cause}',
  'inside the snapshot': '{node} 的快照到索引 {last} 为止，已经包含了这个条目。',
  'apply order/behind a snapshot':
    '{node} 恢复了到索引 {last} 为止的快照，之后却应用了索引 {index}。恢复快照后，应从快照之后的条目继续应用。',
  'rule of reads': '回答读请求之前，领导者必须向多数派确认自己仍是领导者。',
  'rule of leases':
    '只要时钟漂移不超过 clockDriftBound，领导者的租约就必须在跟随者愿意投票给其他服务器之前到期。',
  'rule of first reads':
    '{node} 当时还没有应用过本任期的条目。新领导者必须先提交一个本任期的条目才能回答读请求，因为在此之前它不知道哪些条目已经提交。',
  'old term': [
    '该条目属于任期 {term}，而 {node} 是在任期 {inTerm} 应用它的。当时还没有服务器应用过任期 {inTerm} 的条目。',
    '领导者不能通过统计副本数来提交之前任期的条目（图 8，§5.4.2）。',
  ],
  'state machine safety/snapshot of another index':
    '{node} 恢复快照时给出的索引是 {index}，但服务是在索引 {made} 生成这个快照的',
  'state machine safety/snapshot without data':
    '{node} 恢复了索引 {index} 的快照，但快照中没有上层服务的数据',
  'state machine safety/snapshot too early':
    '{node} 恢复了索引 {index} 的快照，但还没有服务器应用过索引 {missing}',
  'state machine safety/snapshot differs': [
    '{node} 恢复了截至索引 {index} 的快照，其中索引 {place} 处是 {command}，',
    '而 {other} 在该处应用的是 {before}{restarted}',
  ],
  'state machine safety/snapshot of another term':
    '{node} 恢复了截至索引 {index} 的快照，任期标为 {term}，但该索引处的条目属于任期 {first}',
  restarted: '，此后它重启过',
  'validity/invented':
    '{node} 在索引 {index} 应用了 {command}，但没有客户端提出过这条命令。Raft 不能自行添加条目。',
  'validity/changed': '{node} 在索引 {index} 应用的命令在 start() 之后被修改过。{cause}',
  'validity/refused': '{node} 在索引 {index} 应用了 {command}，但 {other} 的 start() 已经拒绝了这条命令',
  'validity/elsewhere': [
    '{node} 在索引 {index} 应用了 {command}（任期 {term}），但 {other} 的 start() 返回的是索引 {answered}、任期 {before}。',
    '命令的位置不能改变。',
  ],
  'validity/other term':
    '{node} 在索引 {index} 应用了 {command}（任期 {term}），但 {other} 的 start() 返回的是任期 {before}。条目的任期必须与之相同。',
  'expected command': '索引 {index} 处的命令应当是 {command}。',
  'shared object':
    '测试把命令对象传给 start() 之后，以及从 apply 收到它之后，都会修改这个对象。请在日志里保存自己的副本，传给 apply 的也要是另一份副本。',
  'with traffic':
    '测试一直在发送读请求，以及应被跟随者拒绝的命令。租约读和被拒绝的命令不应引起调用或写磁盘。',
  'with lease reads': '测试一直在调用 leaseReadIndex()，而它不应引起调用或写磁盘。',
  'slower than before': '发生故障之前，命令的速度是够快的。',
  'validity/before others':
    '{node} 过早地在索引 {index} 应用了 {command}。{other} 刚刚才接受这条命令，其他服务器还来不及保存',
  'validity/before it heard':
    '{node} 过早地在索引 {index} 应用了 {command}。{other} 刚刚才接受这条命令，消息还来不及送达',
  applies: '在索引 {index} 处应用 {command}',
  'log matching/commands':
    '在索引 {index}，{node} 的条目是 {command}，{other} 的是 {before}，两者都属于任期 {term}',
  'log matching/changed': '{node} 在索引 {index} 的条目（任期 {term}）从 {before} 变成了 {command}',
  'log matching/term changed':
    '{node} 的日志中索引 {index} 的任期从 {theirs} 变成了 {own}，而下一个条目没有变',
  'log matching/before':
    '{node} 和 {other} 在索引 {index} 的条目相同（任期 {term}），但前一个条目的任期分别是 {own} 和 {theirs}',
  'leader completeness/elected without':
    '{node} 成为任期 {term} 的领导者时，缺少索引 {index} 处的条目（任期 {before}），而 {other} 已经提交了该条目',
  'leader completeness/deleted':
    '{node} 删除了索引 {index} 处的条目（任期 {term}），而 {other} 已经提交了该条目',
  'persistent state/committed too far': '{node} 已提交到索引 {index}，但它的日志只到 {last}',
  'persistent state/voted twice': '{node} 在任期 {term} 把选票从 {before} 改成了 {now}',
  'persistent state/commit index': '{node} 的提交索引从 {before} 退回 {index}',
  nobody: '没有投票',
  'no default export': '{entry} 没有默认导出；请导出一个创建 Raft 的函数',
  'no Raft': '{entry} 的工厂函数返回了 {given}，而不是 Raft 对象',
  'no method': '{entry} 的工厂函数返回的对象没有 {method}() 方法',
  'apply in apply': '索引 {pending} 的 promise 还没完成，就为索引 {index} 调用了 apply',
  'term of onLeader': '调用 onLeader 时传入了 {term}；领导者的任期是从 1 开始的整数',
  'foreign snapshot': 'apply 收到的快照（索引 {index}）不是上层服务生成的：{why}',
  'no message': '传给 apply 的既不是命令，也不是快照',
  'index of apply': '调用 apply 时索引是 {index}；日志的第一个条目索引是 1',
  'term of apply': '调用 apply 时任期是 {term}；任期是从 0 开始的整数',
  'answer of start': 'start() 返回了 {answer}；两者都必须是整数，索引从 1 开始',
  'answer of status': 'status() 返回了 {answer}；应为一个整数和一个布尔值',
  'answer of status, with a hint': 'status() 返回了 {answer}；应为一个整数、一个布尔值和一台服务器的 id',
  waited: '等待了 {waited} ms 仍未等到：{awaited}。{servers；}',
  'waited for laggards': '等待了 {waited} ms 仍未等到：{awaited}。{lag}{servers；}',
  behind: '{node} 从 {at} 起一直停在索引 {index}，而 {other} 已应用到索引 {last}。',
  'behind from the start': '{node} 还没有应用任何命令，而 {other} 已应用到索引 {last}。',
  standstill: '从 {at} 起，连得上的服务器都没有应用索引 {index} 之后的命令。',
  'nothing applied': '连得上的服务器都还没有应用任何命令。',
  'not accepted': '没有服务器接受这条命令。',
  'not running': '{node} 没有在运行。',
  'index taken': '它所在的索引 {index} 上应用的是另一条命令。',
  'accepted more': '领导者 {node} 接受的命令已经到了索引 {index}。',
  'nobody leads': '这些服务器中没有领导者。',
  'restarted at': '{node} 在 {at} 重启过。',
  'restarted behind': '{node} 在 {at} 重启过，崩溃前已应用到索引 {index}。',
  'reconnected at': '{node} 在 {at} 恢复了连接。',
  'undone/no leader': '{nodes、} 仍然没有领导者',
  'undone/term': '{leader} 是任期 {term} 的领导者，但 {node} 仍处于任期 {other}',
  'undone/accepted': '领导者 {leader} 已在索引 {index} 接受了 {command}，却只应用到索引 {last}',
  'undone/behind': '{node} 只应用到索引 {index}，而它的领导者 {leader} 已应用到索引 {last}',
  'in term': '处于任期 {term}',
  server: '{id、}：{state}',
  crashed: '已崩溃{link}',
  booting: '还在启动{link}',
  up: '{role}，已应用到 {index}{link}',
  'cut off': '，已断网',
  leader: '任期 {term} 的领导者',
  'no leader': '任期 {term}，不是领导者',
  follower: '在任期 {term} 跟随 {leader}',
  'a leader among one': '领导者（{size} 台服务器中连得上 1 台）',
  'a leader among': '领导者（{size} 台服务器中连得上 {count} 台）',
  'one server to apply': ' 1 台服务器应用 {what}',
  'servers to apply': ' {count} 台服务器应用 {what}',
  index: '索引 {index}',
  'to apply': ' {node} 应用索引 {index}',
  'one to apply': '{nodes、} 之一应用索引 {index}',
  'a lasting leader': '一个在所有连得上的服务器应用 {command} 之前不下台的领导者',
  'one to succeed': '{nodes、} 之一成为任期 {term} 之后的领导者',
  'one to lead': '{nodes、} 之一成为领导者',
  'agreement/caught up without a snapshot':
    '测试等待 {node} 收到快照，等了 {waited} ms，但 {node} 只靠日志条目就追赶到了索引 {index}。{servers；}',
  'agreement/no snapshot': '等待了 {waited} ms，{node} 仍未收到快照：{lag}{servers；}',
  'agreement/not restored':
    '等待了 {waited} ms，重启后的 {node} 仍未交付已保存的快照（索引 {index}）。{servers；}',
  'agreement/reads pending':
    '等待了 {waited} ms，{node} 上仍有 {count} 个 readIndex() 调用没有结果（既未成功，也未被拒绝）。{servers；}',
  'agreement/reads rejected':
    '没有发生任何故障，领导者 {node} 却拒绝了 {count} 个 readIndex() 调用。{servers；}',
  'agreement/slow catch-up': '{node} 追赶到了索引 {index}，但用了 {took} ms，上限是 {limit} ms。{servers；}',
  'agreement/slow commit':
    '所有服务器都应用了 {command}，但用了 {waited} ms。期间没有选举，所以上限是 {limit} ms。{servers；}',
  'leader election/no campaign':
    '等待了 {waited} ms，{node} 仍未发起选举：它退位后没有收到过心跳，却没有发出任何请求。{servers；}',
  'leader election/no second vote':
    '测试丢弃投票者的回复并再次送达请求，试了 {rounds} 轮，候选人一次也没有当选。投票者必须再次把票投给同一个候选人。{servers；}',
  'leader election/no step down':
    '等待了 {waited} ms，{node} 仍是任期 {term} 的领导者。它从心跳的回复中得知更大的任期后就应当退位。{servers；}',
  'leader election/still booting':
    '等待了 {waited} ms，{node} 在上层服务忙碌时仍未完成启动。工厂函数不能等待 apply。{servers；}',
  'leader stability/idle':
    '这 {waited} ms 内没有发生故障，{leader} 却没能一直担任任期 {term} 的领导者。{servers；}',
  'leader stability/rejected': '领导者 {node} 拒绝了一条命令，{why}。{servers；}',
  'rejected without a fault': '而此前没有发生任何故障',
  'rejected when cut off': '而它此时还不可能知道自己已失去多数派',
  'rejected often': '而且 {count} 次尝试中的领导者都是如此',
  'election needs a majority/claims':
    '{node} 自称任期 {term} 的领导者，却得不到多数派支持：{size} 台服务器中只有 {count} 台能连上。{servers；}',
  'election needs a majority/of four': '{node} 自称任期 {term} 的领导者，但四台服务器中它只能连上另外一台',
  'commitment needs a majority/applied': '多数派无法连通，{node} 却应用了索引 {index}。{servers；}',
  'log indexes/elsewhere':
    '{node} 把 {command} 放在了索引 {index}，应当是 {expected 或 }。领导者必须把命令追加在最后一个条目之后，而且不能自行添加条目。',
  'log indexes/first': [
    '第 {number} 条命令被放在了索引 {index}。日志的第一个条目索引为 1，Raft 也不能自行添加条目。空操作应由上层服务发起，',
    'Raft 只需通过 onLeader 告知新的任期。',
  ],
  'leader stability/deposed':
    '{leader} 是任期 {term} 的领导者。没有发生任何故障，两秒后 {successor} 却成了任期 {later} 的领导者。{why}',
  'leader stability/ended': '{why}，但任期 {term} 还是结束了。{culprit}',
  'nothing failed': '已经选出领导者，也没有发生故障',
  'majority stayed': '它的领导者始终能连上多数派',
  'one lost request': '只丢失了一个请求',
  'just voted': '它才刚刚开始。服务器投票后（包括投给自己）必须重置选举定时器',
  'leader began a term':
    '在 {at} ms，领导者 {node} 发起了任期 {term} 的选举。领导者不应发起选举，只在发现更大的任期时退位。',
  'follower began a term': '在 {at} ms，{node} 开始了任期 {term}。',
  'without the snapshot': '上层服务的最新快照不计入这个上限。',
  'snapshot kept/gone': '服务器生成了快照，磁盘却几乎是空的；Raft 必须持久化快照',
  'snapshot kept/torn':
    '{node} 在保存快照时崩溃，磁盘上既没有快照，也没有快照涵盖的条目；请在同一次写入中保存快照并删除条目',
  takes: '在任期 {term} 接受 {command}，索引为 {index}',
  'becomes leader': '成为任期 {term} 的领导者',
  'steps down': '退位；{role}',
  'enters term': '进入任期 {term}',
  'enters term of a leader': '进入任期 {term}，领导者是 {leader}',
  follows: '在任期 {term} 跟随 {leader}',
  wins: '赢得任期 {term} 的选举',
  'applies an entry': '在索引 {index} 应用 {command}（任期 {term}）',
  'hands over a snapshot': '生成截至索引 {index} 的快照',
  restores: '恢复截至索引 {index} 的快照（任期 {term}）',
  'bound/too much stored data/bytes of Raft state on disk':
    '一台服务器的日志和状态在磁盘上占用 {value} 字节。上限是 {limit}。',
  'bound/too much traffic/bytes in all messages': '服务器共发送了 {value} 字节。上限是 {limit}。',
  'bound/too many disk writes/disk writes in an idle second':
    '空闲的集群每秒写了 {value} 次磁盘。上限是 {limit}。',
  'bound/too many disk writes/disk writes for 5 commands':
    '五条命令用了 {value} 次磁盘写入。上限是 {limit}。',
  'bound/too many calls/calls for 12 commands': '服务器用了 {value} 次调用才提交十二条命令。上限是 {limit}。',
  'bound/too many calls/calls for reads': '这些读操作用了 {value} 次调用。上限是 {limit}。',
  'bound/too many disk writes/disk writes for reads': '这些读操作用了 {value} 次磁盘写入。上限是 {limit}。',
  'bound/too many calls/calls per command': '平均每条命令用了 {value} 次调用。上限是 {limit}。',
  'bound/too slow/ms per command': '每条命令平均耗时 {value} ms。上限是 {limit} ms。',
  'bound/too many calls/calls to elect a new leader': '选出新领导者用了 {value} 次调用。上限是 {limit}。',
  'bound/too slow/ms until a new leader takes over':
    '旧领导者崩溃 {value} ms 后，新领导者才接任。上限是 {limit} ms。',
  'bound/too slow/ms until a new leader commits':
    '旧领导者崩溃 {value} ms 后，新领导者才提交第一条命令。上限是 {limit} ms。',
  'bound/too many calls/calls to catch up after a restart':
    '重启的服务器追赶日志期间，共发起了 {value} 次调用。上限是 {limit}。',
  'bound/too much traffic/bytes to catch up after a restart':
    '重启的服务器追赶日志期间，共发送了 {value} 字节。上限是 {limit}。',
  'bound/too slow/ms to catch up after a restart':
    '重启的服务器用了 {value} ms 才追上日志。上限是 {limit} ms。',
  'bound/too many calls/calls per command in a burst':
    '大量命令同时到达时，平均每条命令用了 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/calls to catch up': '跟随者追赶日志期间，共发起了 {value} 次调用。上限是 {limit}。',
  'bound/too many disk writes/disk writes to catch up': '跟随者追赶日志用了 {value} 次写盘。上限是 {limit}。',
  'bound/too much traffic/bytes to catch up': '跟随者追赶日志期间，共发送了 {value} 字节。上限是 {limit}。',
  'bound/too many calls/calls to elect the first leader':
    '测试看到领导者之前，服务器发起了 {value} 次调用（包括心跳）。上限是 {limit}。',
  'bound/too many calls/calls in an idle second': '集群空闲时每秒发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/extra calls per idle second':
    '集群空闲时，每秒的调用比测试开始时多了 {value} 次。上限是 {limit}。',
  'bound/too many calls/calls per second without a majority':
    '没有多数派时，服务器每秒发起 {value} 次调用。上限是 {limit}。',
  'bound/too many disk writes/disk writes per second without a majority':
    '没有多数派时，服务器每秒写盘 {value} 次。上限是 {limit}。',
  'bound/too much traffic/bytes sent after late rejections':
    '跟随者已经追上日志，但迟到的拒绝消息到达期间，服务器又发送了 {value} 字节。上限是 {limit}。',
  'bound/too much traffic/bytes sent after late replies':
    '三十条命令都已确认，但迟到的回复到达期间，服务器又发送了 {value} 字节。上限是 {limit}。',
};
