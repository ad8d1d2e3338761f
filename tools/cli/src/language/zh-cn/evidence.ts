import type { Translation } from '@lockstep/sentences';
import type { EVIDENCE as ENGLISH } from '../../../../../test-harness/simulator/src/evidence/words.ts';

/** Sentences that point from a violation to its cause. */
export const EVIDENCE: Translation<typeof ENGLISH> = {
  sentences: '{parts}',
  uncaught: '{node} 抛出了 {error}，没有代码捕获它{place}',
  place: '（{frame}）',
  'no explanation': 'Lockstep 或测试套件本身有 bug，因此无法查找原因：{error}',
  'never written': '{value} 从未写入任何磁盘。',
  'lost in a crash': '{value} 没有落盘：{node} 在 {at} 崩溃，当时写入还没完成。',
  'first dropped': '{node} 最先丢掉了 {value}：{write}。',
  'only copy dropped': '{node} 丢掉了 {value} 唯一的副本：{write}。',
  'last dropped': '{node} 丢掉了最后一个副本：{write}。',
  'seen, then lost':
    '客户端已经读到了 {other}，但 {node} 还没把它落盘就在 {at} 崩溃了。之后 {node} 可能把同一个版本号又用在了 {value} 上。',
  'still stored': '{value} 还在 {nodes、} 的磁盘上。',
  stored: '{value} 在 {nodes、} 的磁盘上，没有哪台服务器丢掉过它。',
  'only stored': '{value} 在 {nodes、} 的磁盘上，从未写入其他磁盘。',
  'stored then': '读取时，{value} 已经写入 {nodes、} 的磁盘。',
  'written only later': '读取时，还没有服务器把 {value} 写入磁盘。',
  'stored again': '{node} 在 {dropped} 丢掉了 {value}，后来又存了回来：{write}。',
  'stored late': '{other} 在 {dropped} 丢掉 {value} 之后，{node} 又存下了这个值：{write}。',
  'marker kept': '在那之前，这台服务器的磁盘上一直有 "{key}"，内容是 {content}。',
  'marker deleted': '这台服务器在 {at} 就清除了 "{key}"，所以不再记得这个值已被删除。',
  'restarted with marker': '{node} 在 {at} 重启过，请检查启动时是否加载了这个键。',
  'never dropped': '{nodes、} 一直没有从磁盘上删掉 {value}。',
  overwrote: '它在 {at}{trigger} 把 "{key}" 改写为 {content}',
  replaced: '它在 {at}{trigger} 改写了 "{key}"',
  wrote: '它在 {at}{trigger} 写入了 "{key}"',
  deleted: '它在 {at}{trigger} 删除了 "{key}"',
  'on a request': ' 处理 {from} 发来的 {method}() 时',
  'on a reply': ' 处理 {from} 对 {method}() 的回复时',
  'on an operation': ' 执行“{operation}”时',
  'has it': '{node} 本地就有这个值，保存在 "{key}" 中。',
  'confirmed early': '这次写入在 {at} 得到确认时，只有 {nodes、} 保存了 {value}，而法定人数是 {quorum}。',
  'reply ignored':
    '{from} 回复 {node} 的 {method} 调用时带上了 {value}，{node} 返回的结果里却没有它。请检查读操作是否合并了法定人数内的所有回复。',
  entry: '{node} 磁盘上 "{key}" 的内容是 {content}。',
  overwritten: '最先用其他值取代 {value} 的是 {node}：{write}。',
  'in that message':
    '那条消息中 {key} 的数据是 {data}。请检查其中的元数据是否覆盖了写入方从未见过的写入，以及合并时是否只丢弃元数据覆盖的版本。',
  'old context':
    '该客户端读到 {other} 之后，{node} 在 {at} 删除了 "{key}"，后来又为 {value} 重新创建了这个键。请确保服务器不会重用这类旧 context 覆盖的版本号。',
  'down when dropped':
    '只有 {holders、} 保存过这个值，而当时 {nodes、} 处于停机状态。请确保服务器在移交完成之前一直保留这个键，无论要等多久。',
  'got it': '{node} 在 {at} 从 {from} 收到了这个值（{method}），但它的磁盘上没有。',
  'was down': '{node} 从 {from} 到 {to} 处于停机状态。',
  'no calls from holders': '从 {at} 起，{node} 没有收到过 {holders、} 的任何请求。',
  'keep retrying': '请确保服务器一直重试到对方收到这次写入为止，无论对方失联了多久。',
  'calls from holders': '从 {at} 起，{node} 从 {holders、} 收到的调用只有 {methods、}。',
  'stored after its successor':
    '客户端在 {at} 通过 {node} 取代或删除 {value} 时，{node} 还没有这个值，后来却保存了它：{write}。',
  'check the context': '请检查写入时是否记下了客户端 context 覆盖的全部版本，包括还没有到达的版本。',
  'check the merge': '请检查合并时是否忽略了服务器已经见过并取代的版本。',
  'last marker': '这一项最后一次写入是在清除前 {age}，内容是 {content}。',
  'deleted before a holder':
    '清除时，{nodes、} 的磁盘上还有这个值。墓碑必须保留到所有服务器都知道这次删除为止，包括代存的服务器和失联的服务器。',
  'deleted before a message':
    '清除时，所有磁盘上都已没有这个值，但旧消息仍可能把它带回来。墓碑必须保留到这类消息不可能再到达为止。',
  'restarted after dropping':
    '{nodes、} 删掉这个值之后重启过。请检查服务器启动时是否加载了墓碑，并继续把它们发给其他服务器。',
  'bare exchange': '{from} 向 {to} 发送 {method}{outcome}',
  'calls for a key': '请求开始以来，{node} 为这个键发出了以下调用：{parts；}。',
  'round lost': '在 {at} 向 {to、} 发送 {method}()（未送达）',
  'round unanswered': '在 {at} 向 {to、} 发送 {method}()（没有回复）',
  'round late': '在 {at} 向 {to、} 发送 {method}()（超时后才收到回复）',
  'round answered': '在 {at} 向 {to、} 发送 {method}()（已回复）',
  'more rounds': '另有 {count} 次尝试',
  'never asked': '它没有为这个键调用过 {nodes、}。',
  'late replies':
    '{from} 发给 {to} 的 {method}() 调用在回复到达之前就超时了。超时时间是 {timeout}，而最近一次回复用了 {latency}。最近 {count} 次回复全都来迟了。',
  'never sent on': '只有 {holders、} 上有副本，{others、} 从未收到这个值。',
  'never stored elsewhere': '只有 {holders、} 上有副本，{others、} 从未保存过这个值。',
  'holders restarted':
    '{nodes、} 保存这个值之后重启过。请检查服务器启动时是否加载了所有的键，包括需要移交的键。',
  'holds instead': '磁盘上的 "{key}" 在 {node} 上是 {content}，在 {other} 上是 {theirs}。',
  'holds nothing': '{node} 的磁盘上没有 "{key}"。在 {other} 上，它的内容是 {theirs}。',
  'being dropped': '{node} 已经丢弃了这个值，只是这次写盘还没有完成：{write}。',
  'last calls to': '{node} 最后回复的几次调用：{parts；}。',
  'elected without': '{node} 在 {at} 成为领导者，当时它的磁盘上没有 {value}。',
  'replies before': '此前，{node} 的这些调用收到了回复：{parts；}。',
  'last write': '在此之前，{node} 最后一次写磁盘是在 {at}，涉及{what}。',
  'large write ended':
    '存储前一个条目的那次写入发生在 {at}，涉及{what}。请检查 {node} 是否把大批量的条目全部写入了磁盘。',
  discontinued: '最后一次发给 {to} 的 {method} 调用：{call}。',
  'handled a request': '在 {at}，{node} 正在处理来自 {from} 的这个请求：{method} {request}。',
  'handled a reply': '在 {at}，{node} 正在处理这次调用的回复：{call}。',
  'sent long before': '这条消息迟到了：请求是在 {age} 之前发出的。',
  'slow reply': '请求发出 {age} 之后，这个回复才到达。',
  'leader has it': '{node} 是领导者，请检查它是否先接手了完整的日志，再接受或应用命令。',
  'stored in a term': '{node} 存储 {value} 时处于任期 {term}。',
  'answered without storing': '{node} 回复了带有这个值的请求，却一直没有存储这个值：{call}。',
  'voter restarted':
    '{node} 在回复之前 {age} 重启过。如果比较没有问题，请检查它是否先加载日志再回复，以及已经删除的条目是否又从磁盘上读了回来。',
  'request after stepping down':
    '{from} 当过任期 {term} 的领导者，但在 {at} 发出这个 {method} 请求时已经不是领导者。每次 await 之后都要重新检查角色和任期。',
  'has the entries': '{node} 的磁盘上有它需要的条目，直到索引 {index}。',
  'lacks the entry': '{node} 的磁盘上没有索引 {index} 的条目。',
  'has a hole': '{node} 的磁盘上没有索引 {index} 的条目，却有更靠后的条目，直到索引 {last}。',
  'leader lacks the entry': '领导者 {node} 自己的磁盘上没有索引 {index} 的条目。',
  'dropped the entry': '它存储过这个条目，后来又丢掉了：{write}。',
  'applied, never written': '{node} 崩溃前应用过索引 {index}，但这个条目从未写入它的磁盘。',
  'counting down':
    '{from} 向 {to} 发了 {count} 次 {method} 调用，"{field}" 才从 {start} 降到 {end}。请检查领导者是否大步回退，并且立即重试。',
  'same reply': '从 {at} 起，{to} 对 {from} 的 {count} 次 {method} 调用都给出了相同的回复。',
  'always empty': '在这些调用中，列表 "{field}" 始终为空。',
  'kept its term':
    '{node} 收到了 {from} 的请求，当时 {from} 的任期是 {term}，但 {node} 的任期仍是 {own}：在 {at}，{call}。测试等待期间，服务器共有 {count} 次保留了较小的任期。',
  'adopt the term': '即使拒绝请求，服务器也必须采用更大的任期，除非该请求只是试探。',
  'loyal followers':
    '当时 {leader} 仍是任期 {term} 的领导者。如果跟随者在有领导者时忽略其他服务器，那么领导者联系不上多数派时就必须卸任。',
  'still sends':
    '{node} 当过任期 {term} 的领导者，卸任后却仍在发送 {method}：{call}。可能是那个任期的定时器或循环仍在运行，也可能是 {node} 在再次竞选时卡住了。',
  'short leaders':
    '有 {count} 次选举成功了，但每个领导者都在 {ms} ms 之内卸任。最后一个是 {node}，它在 {at} 卸任。',
  'no message':
    '当时它没有在处理消息。请检查它的定时器（包括较早任期留下的），以及写盘完成或调用失败之后运行的代码。',
  'never takes over':
    '{node} 从 {at} 起任期一直是 {term}，也不断收到回复，却始终没有成为领导者。请检查它在等待什么。它的最后一次调用：{call}。',
  'never ran':
    '{from}（{sender}）不断发送 {method}，而 {nodes、} 始终没有发起选举。请检查选举定时器是否在运行，以及被拒绝的请求是否会重置它。',
  'an old leader': '较早的任期 {term} 的领导者',
  'not a leader': '不是领导者',
  'slow replies': '在等待的后半段，每个回复都至少要 {ms} 才能到达。请检查调用和选举是否等得足够久。',
  'split votes':
    '{terms} 个任期中有 {count} 个，多台服务器在 {ms} ms 之内相继发起选举。请检查选举超时是否随机。',
  'free voters':
    '这些请求到达时，对方的任期还比较小，因此在新任期里还没有支持过任何服务器：{parts；}。如果回复是拒绝，请检查服务器如何作出决定，以及任期更新时是否清除了原来的选择；否则请检查发送方如何统计回复。',
  'no new term': '从 {at} 起，没有服务器进入新的任期。请检查服务器是否持续发起选举，以及超时是否会无限增长。',
  'no new term despite calls': '从 {at} 起，服务器之间一直有调用，却没有服务器进入新的任期。',
  'applied as a follower': '{node} 不是领导者。请检查它如何得知条目已经提交：仅仅收到条目是不够的。',
  'reply from an old term':
    '在 {at}，{node} 收到了 {other} 的回复。对应的请求是它在任期 {sentIn} 发出的，而现在任期已是 {term}。请检查它是否把较早任期的回复也算了进去。',
  'not carried':
    '该请求并没有携带这个条目。请检查领导者把这个回复算到了哪些条目上，以及跟随者是否只确认已写入磁盘的条目。',
  'answered repeatedly': '{other} 回复了 {count} 次，但只能算作一台服务器。',
  'count the votes':
    '请检查 {node} 如何判断自己已经当选：它需要全部服务器中超过一半的支持，没有回复的服务器也要算在总数里。',
  'count the copies': '请检查 {node} 如何判断条目已经提交：必须有超过一半的服务器保存了该条目。',
  'old votes': '还要检查 {node} 是否在每个任期都重新计数。',
  'old progress': '{node} 还当过任期 {term} 的领导者，请检查它再次当选时是否重置了对跟随者日志的记录。',
  senders: '{method} 的发送方：{parts；}。',
  'sent as leader': '{node}（任期 {term} 的领导者）{count} 次',
  'sent as another': '{node}（任期 {term}，不是领导者）{count} 次',
  'largest call': '{from} 发给 {to} 的最大请求有 {bytes} 字节：{call}。',
  'sent alike': '{from} 把同一个请求向 {to} 发送了 {count} 次。',
  'reply before': '在此之前，{from} 最后一次收到 {to} 的回复是在 {at}：{call}。',
  'first calls': '这段时间里 {from} 最先发给 {to} 的调用：{parts；}。',
  'busiest link': '其中 {count} 次是 {from} 发给 {to} 的，最近的是：{parts；}。',
  'same request': '{from} 把同一个请求向 {to} 发送了 {count} 次：{call}。',
  'not leading':
    '{from} 发送 {method} 时并不是领导者。请检查它重试的频率，以及选举结束或卸任之后它的循环是否会停止。',
  'led often': '{from} 启动以来当选过 {count} 次。请检查它发送的频率，以及较早任期的定时器是否都已停止。',
  'answered both': '{node} 既答复了 {first}，也答复了 {second}：{parts；}。',
  'answered its rival': '{node} 自己也参加了选举，却答复了 {other}：{call}。',
  'restart between answers':
    '其间 {node} 在 {at} 重启过。请检查它是否先把自己的选择写入磁盘再回复，以及启动时是否读回了这个选择。',
  'restart with a disk': '其间 {node} 在 {at} 重启过，但它写入的内容仍在磁盘上：{parts；}。{conclusion}',
  'key with content': '"{key}" 的内容是 {content}',
  'choice on disk': '这些数据里记有 {first}。请检查 {node} 启动时是否加载了它，回复之前是否核对了它。',
  'no name on disk': '这些数据里没有记下 {first}，所以 {node} 可能忘了自己先前的选择。',
  'no restart between answers': '其间 {node} 没有重启。请检查是哪段代码清除或忽略了它第一次作出的选择。',
  'nobody answered both': '没有服务器同时答复过这两个当选者，请检查它们如何计算多数派：{parts；}。',
  'won with answers': '{node} 收到了 {nodes、} 的答复',
  'won without answers': '{node} 没有收到答复',
  'request of an old leader':
    '在 {at}，{node} 已经进入任期 {later}，而 {from} 发出这个 {method} 请求时还是任期 {term} 的领导者。请检查服务器是否会拒绝旧任期的请求。',
  'repliers had it': '{nodes、} 回复时，磁盘上已经有 {value}。',
  'never got it': '{node} 收到的请求和回复里都没有这个值。',
  'got it in a reply': '{from} 对 {method} 的回复中带有这个值，{node} 在 {at} 就收到了该回复。',
  'got it in a request':
    '{from} 发来的 {method} 请求中带有这个值。{node} 在 {at} 收到了该请求，却没有保存这个值。',
  'got it just now': '{node} 在 {at} 收到了 {from} 发来的 {method} 请求，其中带有这个值。',
  'got for a key': '在 {at}，{node} 从 {from} 收到了 {key} 的数据：{data}。',
  'sent for a key': '在 {at}，它把 {key} 的数据发给了 {to}：{data}。',
  'only in memory': '可见 {node} 的内存里有这个值，磁盘上却没有。',
  'not merged':
    '{node} 在此期间没有重启。请检查合并时是否同时保留了新值和时钟等元数据，以及之后是否保存了结果。',
  'many copies':
    '"{key}" 的值 {value} 只应保存在 {copies} 台服务器上，但仍有 {count} 台保存着它：{nodes、}。',
  'few copies': '例如，"{key}" 的值 {value} 只在 {nodes、} 的磁盘上。',
  'no other copy': '其他服务器从未保存过这个值。',
  'copy dropped': '{node} 丢弃了自己的副本：{write}。',
  'answered too early':
    '{from} 在 {at} 就回复了最后一次 {method} 调用，但直到 {stored} 才把 {value} 写入磁盘。',
  'rejected, then stored':
    '写入 {value} 的请求在 {reported} 被拒绝。但重复的请求在 {at} 到达 {node} 后，这次写入生效了。请检查服务器是否也记录了被拒绝的请求，并且重启后仍然记得。',
  'rejected in doubt':
    '{client} 在 {reported} 报告写入 {value} 的请求被拒绝，但它并没有收到这样的回复。{node} 在 {at} 存下了这个值。',
  exchange: '{from} 向 {to} 发送 {method} {request}{outcome}',
  outdated: [
    '{from} 在 {at} 重发了一个旧请求（首次发送于 {first}）：向 {to} 发送 {method} {request}{outcome}。',
    '请确认旧请求的回复不会影响之后收到的新数据。',
  ],
  'restarted after': '随后 {node} 在 {at} 重启。',
  'arrived again': '{from} 的 {method} 请求在 {firstAt} 把 {value} 送到 {first}，在 {at} 又送到 {node}。',
  'delivered again':
    '{from} 发给 {node} 的 {method} 请求带有 {value}，网络在 {firstAt} 和 {at} 把它送达了两次。',
  'forwarded late': [
    '{from} 在 {sent} 通过 {method} 请求把 {value} 发给 {node}，客户端在 {returned} 得到了回复。',
    '这个请求的一个副本在 {at} 才到达，而 {node} 保存了它。请检查服务器是否会忽略针对已完成工作的迟到请求。',
  ],
  'stored the duplicate':
    '其间 {other} 的写入已经到达，随后 {node} 又保存了第二份请求。请检查服务器是否会忽略已完成工作的迟到请求，重启或迁移之后也不例外。',
  'different groups': '{first} 和 {node} 属于不同的组，请检查去重记录是否随数据一起迁移。',
  'replicated between':
    '该服务器是在 {at}{trigger} 得到这个值的。请检查是否每个副本都会在应用请求时记录它，而不只是回复客户端的那台服务器。',
  'arrived once': '带有 {value} 的请求只送达过一次（送到 {node}），可见是服务器自己重复执行了。',
  'knew it': '这时，{node} 已经把第一次请求的值写入了磁盘上的 "{key}"。',
  'restarted between': '{node} 在 {at} 重启过，请检查重启后是否恢复了已处理请求的记录。',
  'saved record':
    '{node} 在 {at} 重启时，"{key}" 中 {from}（id 为 {id}）的记录是：{record}。重试的请求是 {request}。',
  'same record': '在 "{key}" 包含 {value} 之前，这条记录就是这样。请检查保存数据时是否也更新了这条记录。',
  'check the record':
    '请检查保存的记录是否已包含写入 {value} 的那个请求，以及服务器是否从 "{key}" 恢复了这条记录。',
  'retry differs': '第一次请求带的是 {before}，重试时却变成了 {after}，所以服务器可能把重试当成了新的写入。',
  'many between':
    '在两次请求之间，服务器还回复了 {count} 个其他的 {method} 请求。如果你的代码只记住有限数量的客户端或请求，这个请求的记录可能已被淘汰。',
  'still pending': '{node} 当时还没有回复第一次请求，所以应在应用写入时去重，不能只在请求到达时检查。',
  'already answered': '{node} 已经回复过第一次请求，此后也没有重启。',
  'read alone since':
    '这台服务器没有等待其他服务器，就直接回复了。上一次收到其他服务器的回复是在 {at}，已经过去了 {age}。',
  'at a time': '在 {at}，{what}',
  'calls before': '{node} 此前最后收发的几次调用：{parts；}。',
  'no calls before': '{node} 启动以来没有发出或收到过任何请求。',
  'calls during': '回复这个操作的是 {node}。操作期间它最后发出的几次调用：{parts；}。',
  'came late':
    '{node} 最后一次收到 {value} 是在 {at}。这个值来自一个迟到的请求，{from} 早在 {sent} 就发出了该请求：{method} {request}。',
  overtaken: [
    '此后 {from} 发给 {to} 的第一个请求是 {sent} 发出的 {method} {request}。它直到 {arrived} 才到达，',
    '晚于一个后发的请求（{laterSent} 发出，{laterArrived} 到达）。请检查 {to} 是否先等齐前面的消息，再处理后面的消息。',
  ],
  gap: [
    '此后 {from} 发给 {to} 的第一个请求是 {sent} 发出的 {method} {request}。它一直没有到达，',
    '但后发的请求到了（{laterSent} 发出，{laterArrived} 到达）。请检查 {from} 是否重发丢失的数据，以及 {to} 是否等缺口补齐后才处理后面的消息。',
  ],
  'heartbeats missed': [
    '{node} 上一次收到 {peer} 的消息是在 {at}，相隔 {silence}。这段时间里，双方之间有 {count} 个请求丢失或延迟。',
    '请检查故障超时是否足够长，能容忍连续几条消息丢失和较慢的往返。',
  ],
  'no heartbeats': [
    '{node} 上一次收到 {peer} 的消息是在 {at}，相隔 {silence}。这段时间里，双方都没有向对方发送请求。',
    '请检查空闲的服务器是否会在一个故障超时周期内发送多次心跳。',
  ],
  'old reply': [
    '就在此前的 {at}，{node} 收到了 {peer} 的回复 {reply}。',
    '对应的 {method} 请求早在 {sent} 就已发出，所以这条回复不可能确认 {since} 才发生的事。',
    '请检查 {node} 是如何处理它的。',
  ],
  'no silence': [
    '就在 {silence} 之前，{node} 还收到过 {peer} 的消息：{call}。这条消息在请求发出 {took} 之后到达。',
    '请检查 {node} 是否忽略了这样的消息或把它当成了故障，以及它联系的服务器是否正确。',
  ],
  'no calls from':
    '从 {from} 到 {to} 这段时间，{nodes、} 没有发出任何请求。如果本该有请求，请检查是否有循环提前退出，或有 promise 一直没有完成。',
  silent: '从 {from} 到 {to} 这段时间，{nodes、} 没有发出任何请求。',
  'pending timer': '{node} 还有一个 {ms} ms 的定时器没有触发。该定时器设置于 {at}，代码位置是 {frame}。',
  'crashed in a write': '{node} 在 {at} 崩溃，丢失了一次还没完成的写盘，内容是{what}。',
  'crashed after a write': '{node} 在 {at} 崩溃。崩溃前的最后一次写盘是在 {written}，内容是{what}。',
  'one key': '键 "{first}"',
  'several keys': '从 "{first}" 到 "{last}" 的 {count} 个键',
  unreachable: '{node} 从 {from} 到 {to} 一直不可达，持续了 {length}。',
  'only empty requests':
    '此后，{node} 从 {from、} 收到的都是空消息：全部 {count} 个请求中，列表 "{field}" 都是空的。',
  'answers from': '{node} 在 {firstAt} 返回了{first}，{other} 在 {secondAt} 返回了{second}。',
  'replicas may differ': '这是两台不同的服务器，请检查它们能否从相同的日志算出相同的状态。',
  'replay may differ': '{node} 在此期间（{at}）重启过，请检查它重放日志时能否算出相同的状态。',
  'last calls during': '测试等待期间（{from} 到 {to}），发给 {node} 的最后几次调用：{parts；}。',
  blocked: '服务器之间的这些调用已经送达，但处理函数一直没有返回：{parts；}。',
  'request at': '{from} 在 {at} 向 {to} 发送 {method} {request}',
  'calls answered alike': '{from、} 向 {to、} 发了 {count} 次 {method}，最后一次的回复是 {reply}',
  'read with it': '{node} 在 {at} 回复了这次操作。这台服务器在 {since} 就已把 {value} 写入磁盘上的 "{key}"。',
  'read without it': '{node} 在 {at} 回复了这次操作，当时它的磁盘上没有 {value}。',
  'had it before': '{node} 曾经有 {value}：{stored}。后来它丢掉了这个值：{dropped}。',
  'restarted in between': '在此期间，{node} 于 {at} 重启过。',
  'elected in between': '在此期间，{node} 于 {at} 成为领导者。',
  'compacted into it': '那次写入取代了以下条目，这个值很可能是被其中之一删掉的：{parts；}。',
  'restored state': '在此之前，{node} 从 "{key}" 恢复过状态，请检查它是否恢复了状态的每一部分。',
  'compacted without it':
    '同一时刻，它还写入了 "{key}"，其中没有这个值。请检查快照是否包含它所取代的最后一个条目，以及这次写入是否被误认为其他客户端请求的重复。',
  'key set to': '"{key}" = {content}',
  'restarted with it': '此后 {node} 在 {at} 重启过，请检查它是否恢复了全部状态。',
  'in another group': '{other} 在 {at} 确认了这次写入，但 {node} 所在的组（{group、}）从未保存过 {value}。',
  'two owners': '要么 {other} 把数据送走之后仍然接受了写入，要么 {node} 用过时的副本作了回答。',
  'acknowledged, then crashed':
    '{other} 在 {at} 确认了这次写入，随后在 {crashed} 崩溃。请检查它重启后是否还记得自己的决定。',
  'acknowledged by a replica': '同组的 {other} 已在 {at} 确认了这次写入。',
  'not applied yet':
    '{node} 回复时还没有应用这次写入（索引 {index}）。请检查服务器是否先应用完所有已提交的条目再回复。',
  'applied already': [
    '日志在 {at} 就已把这次写入（索引 {index}）交给了 {node}。可见要么 {node} 还没处理完，要么 {node} 和 {other} ',
    '从同一份日志得出了不同的结果。如果服务器绕过日志修改了状态，例如收到回复后直接修改，就会出现后一种情况。',
  ],
  'applied through a snapshot':
    '{node} 在 {at} 收到了覆盖这次写入（索引 {index}）的快照。请检查快照是否包含这次写入，以及 {node} 是否先恢复快照再回复。',
  'applied before': '在这次写入之前，{node} 只应用过这些条目：{earlier；}。',
  'applied nothing before': '在这次写入之前，{node} 没有应用过任何命令。',
  'applied entry': '索引 {index}，{command}',
  'and similar calls': '{what}（同类调用共 {count} 次，最后一次在 {at}）',
  'between write and read': '从写入到读取期间：{parts；}。',
  'calls about it': '服务器之间与这次写入有关的调用：{parts；}。',
  'last reply': '结束这次操作的调用：{call}。',
  'read alone': '这台服务器没有等待其他服务器的回复，就直接回复了请求。',
  'read on a follower': '{node} 当时不是领导者。',
  'read on the leader': '{node} 从 {at} 起是任期 {term} 的领导者。',
  'read on a deposed leader':
    '{node} 仍以为自己是任期 {term} 的领导者，但 {other} 已在 {at} 赢得任期 {later} 的选举，取代了它。',
  'cut off since': '{node} 从 {at} 起就与 {nodes、} 失去了联系。',
  'read without a majority': '这台服务器没有联系多数派就回复了。',
  'read without a majority since':
    '这台服务器没有联系多数派就回复了。它上一次成功联系多数派，是通过 {at} 发出的调用，距今已有 {age}。',
  carried: '服务器之间最后一次传递 {value} 是在 {at}，由 {from} 通过 {method} 发给 {to}{outcome}。',
  'with the reply': '，回复是 {reply}',
  'without a reply': '，处理函数一直没有返回',
  'but lost': '，但这个请求没有送达',
  'repeated calls': '测试等待期间（{from} 到 {to}）：{parts；}。',
  'calls answered': '{from、} 向 {to、} 发了 {count} 次 {method}，回复始终是 {reply}',
  'calls answered at length':
    '{from、} 向 {to、} 发了 {count} 次 {method}，最后一次的请求是 {request}，回复是 {reply}',
  'calls unanswered': '{from、} 向 {to、} 发了 {count} 次 {method}，处理函数一直没有返回',
  'calls lost': '{from、} 向 {to、} 发了 {count} 次 {method}，都没有送达',
  'futile calls': '{to} 从 {at} 起一直停机，{from、} 却不断向它发送 {method}（共 {count} 次）。',
  'started over':
    '{from} 发给 {to} 的一系列 {method} 调用从头重来了 {count} 次，每轮约 {period}。字段 "{field}" 每次都回到 {first}，从未超过 {highest}。',
  'key not sent':
    '在此期间，{nodes、} 发出过其他请求，却没有一个涉及 "{key}"。可见客户端一直没有把这个操作发出去。',
  'leader since': '{node} 从 {at} 起一直是任期 {term} 的领导者。',
  'leader not asked': '{node} 从 {at} 起一直是任期 {term} 的领导者，但 {client} 一直只尝试其他服务器。',
  'held elsewhere': [
    '{value} 在 {nodes、} 的磁盘上，但不在 {group、} 上。要么客户端问错了组，要么数据还没有迁移。',
    '发送方必须一直重发到数据被提交为止，重启或选举之后也要继续，而且不能等待其他迁移。',
  ],
  'held by a minority':
    '在 {group、} 中，只有 {nodes、} 保存了 {value}，不足多数。请检查服务器是否在提交之后才确认迁移。',
  'never committed':
    '{other} 在 {at} 确认了这次写入，但当时只有 {nodes、} 保存了 {value}，不足多数。请检查服务器是否在条目提交之后才改变状态并回复。',
  'on no disk':
    '{value} 已经不在任何磁盘上。请检查在新的所有者提交数据之前，原来的组是否一直保留着数据（快照里也要保留）。',
  'dead link': '{from} 向 {to} 发送了 {count} 次 {method}，没有一次送达。',
  'named it': '它在另外 {count} 个请求里提到了 {node}，最后一个发给了 {to}：{method} {request}。',
  'resent early':
    '{from} 把同一个 {method} 请求向 {to} 重发了 {count} 次，间隔约 {period}。但回复大约需要 {latency} 才能到达，所以重发得太早了。',
  'not retried':
    '{from} 在 {at} 向 {to} 发送了请求 {method} {request}。这个请求丢失了，但 {from} 一直没有向 {to} 重发。',
  calls: '从 {from} 到 {to} 这段时间的调用：{parts；}。',
  messages: '从 {from} 到 {to} 这段时间的消息：{parts；}。',
  bytes: '从 {from} 到 {to} 这段时间发送的字节数：{parts；}。',
  writes: '从 {from} 到 {to} 这段时间的写盘：{parts；}。',
  disk: '{node} 磁盘上现有的字节数：{parts；}。',
  disks: '各磁盘现有的字节数：{parts，}。',
  writers: '各服务器的写盘次数：{parts，}。',
  'on a node': '{node} 为 {amount}',
  'on other nodes': '其余共 {amount}',
  written: '写 "{keys}" {count} 次',
  counted: '{name} {count} 次{sender}',
  measured: '{name} {count} 次，共 {bytes}{sender}',
  replies: '{method} 的回复',
  'mostly from': '，主要来自 {node}',
  'mostly with': '，大多由 {node} 收发',
  'in a key': '"{key}" 占 {bytes}{part}',
  'in keys': '"{key}" 等 {count} 个键占 {bytes}',
  'in a field': '，其中 {path} 占 {bytes}',
  'in a collection': '，其中 {path}（{count} 项）占 {bytes}',
  rest: '其余 {amount}',
};
