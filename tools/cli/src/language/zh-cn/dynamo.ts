import type { Translation } from '@lockstep/sentences';
import type { DYNAMO as ENGLISH } from '../../../../../labs/dynamo/src/words.ts';

/** The dynamo lab's sentences about a run. */
export const DYNAMO: Translation<typeof ENGLISH> = {
  'integrity/foreign': '{node} 读 {key} 返回了 "{value}"，但没有客户端往这个键写过该值。',
  'causality/twice': '{node} 读 {key} 时把 {value} 返回了两次。一次写入只产生一个版本。',
  'causality/seen':
    '{node} 读 {key} 同时返回了 {replaced} 和 {value}。客户端是读到 {replaced} 之后才写入 {value} 的，旧值不应再保留。',
  'size of metadata/context':
    '{node} 为 {key} 返回的 context 有 {bytes} 字节。集群共有 {servers} 台服务器，每台最多只能占 {enough} 字节。context 不能随写入、客户端或重启的次数增长。',
  'no resurrection/removed': '{node} 读 {key} 返回了 {value}，但客户端已经读到并删除了这个值。',
  'no resurrection/replaced':
    '{node} 读 {key} 返回了 {value}，但客户端已经读到这个值，并用 {successor} 取代了它。',
  'durability/lost': '{node} 上的 {key} 缺少 {value}。这次写入已经确认，读到过它的客户端也都没有取代它。',
  'convergence/differs': '{node} 读 {key} 返回 {given}，{other} 却返回 {before}。此时各副本应当已经一致。',
  'convergence/no overlap': [
    '{node} 读 {key} 返回 {given}，{other} 却返回 {before}。对这个键的最后一次写入已在 {at} ms 得到确认。',
    '有的副本可能还没有收到它，但任何一组达到法定人数的副本中都至少有一个副本已经收到，所以两次读取都必须反映这次写入。',
  ],
  'counter/wrong': '{node} 读计数器 {key} 返回了 {count}，但各次增量之和是 {expected}。',
  'subtotals missing': '这个结果正好少了在 {nodes, } 上所做的增量。',
  'large amounts': '有些增量超出了 32 位。',
  'off by 32 bits': '误差是 2³² 的整数倍。',
  'set/foreign': '{node} 上的集合 {key} 包含 "{member}"，但这个元素不应存在。',
  'never inserted': '从来没有客户端插入过这个元素。',
  'erased after all inserts': '客户端在 {node} 上删除了这个元素，而 {node} 当时已经知道它的每一次插入。',
  'other erases': '客户端只删除过其他成员。',
  'assigned later': '客户端先在 {first} 上赋了旧值，之后在 {second} 上赋值为“{value}”。',
  'large value': '该值长 {length} 个字符。',
  'long wait': '该请求已等待 {seconds} s。',
  'use stand-ins': '任何服务器都可以代替键本来的服务器，并计入法定人数。',
  'membership changes': '最近几次成员变更是：{parts；}。',
  'change not stored': '{call} 是编号最大的变更，但 {node} 没有写盘就返回了。',
  'membership call': 'setMembers([{members, }], {change})',
  'few members at first': '集群起初的成员数（{count}）少于副本数，后来才扩容。',
  'no resurrection/outdated':
    '{node} 读 {key} 仍然返回 {value}。已确认的写入 {successor} 取代了这个值，但 {node} 上没有这次写入。',
  'membership change': '{node} 上的 setMembers([{members, }], {change})',
  'only one server': '这个集群只有一台服务器。',
  'unknown keys': '名字里带 "unknown" 的键从未写入过，只被删除过。它们同样不能留下痕迹。',
  sentences: '{parts}',
  'announced to one server': '测试只把变更通知了 {node}。只有新服务器接管的键才需要迁移。',
  'bound/too much traffic/bytes sent when a sixth server joins':
    '第六台服务器加入时，服务器发送了 {value} 字节。上限是 {limit}。',
  'bound/too much traffic/bytes sent during an outage':
    '部分服务器失联期间，其余服务器互相发送了 {value} 字节。上限是 {limit}。',
  'bound/too much traffic/bytes sent to repair a difference':
    '为了同步有变化的键，服务器发送了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes on all disks': '所有磁盘合计占用 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes on disk for one key':
    '多次写入之后，一个键在磁盘上占用了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes on disk after 200 keys were removed':
    '所有的键早已删除，一块磁盘上却还有 {value} 字节。上限是 {limit}。此时墓碑应当已经清除。',
  'bound/too much stored data/bytes on disk after keys were removed':
    '键早已删除，一块磁盘上却还有 {value} 字节。上限是 {limit}。此时墓碑应当已经清除。',
  'bound/too much stored data/bytes on disk for a counter, a register and a set':
    '一个计数器、一个寄存器和一个集合在一块磁盘上占用了 {value} 字节。上限是 {limit}。',
  'bound/too many disk writes/disk writes during reads':
    '客户端只在读取时，某台服务器写盘 {value} 次，上限是 {limit}。',
  'bound/too many disk writes/disk writes during an outage':
    '部分服务器失联期间，一台空闲的服务器写了 {value} 次盘。上限是 {limit}。',
  'copies on disk': '当前的值共 {size} 字节，每个值应存于 {copies} 台服务器。',
  'quiet during an outage': '总流量为 {all} 字节，但只计算 {servers} 之间的消息。这些服务器此时应已同步。',
  range: '{least} 到 {most}',
  'set/lacking': '{node} 上的集合 {key} 缺少 "{member}"，但该元素插入之后没有再被删除过。',
  'register/empty': '{node} 上的寄存器 {key} 是空的，但客户端给它赋过值。',
  'register/foreign': '{node} 读寄存器 {key} 返回了 "{value}"，但没有客户端赋过这个值。',
  'register/replaced':
    '{node} 读寄存器 {key} 返回了旧值 "{value}"。有一台服务器收到这个值之后，已经用新值覆盖了它。',
  'set/unseen':
    '{node} 上的集合 {key} 缺少 "{member}"。该元素是在 {other} 上插入的。其他服务器执行删除时还不可能知道这次插入，所以该元素应当保留。',
  'quorum/write':
    '{node} 过早确认了对 {key} 的写入。法定人数是 {quorum}，但据 {node} 当时所知，最多只有 {count} 台服务器完成了写盘。',
  'quorum/replies':
    '{node} 过早回复了对 {key} 的请求。法定人数是 {quorum}，但包括 {node} 自己在内，只有 {count} 台服务器作出了响应。',
  'replication/too few':
    '每个键都必须保存在 {copies} 台服务器上，但磁盘上平均只有约 {held} 份副本。当前所有的值存一份需要 {size} 字节，而所有磁盘合计只有 {total} 字节。',
  'integrity/equal values':
    '{node} 读 {key} 返回了 {given}，而不是 {expected}。每次写入都产生自己的版本，即使值为空或与其他值相同。',
  'availability/still waiting':
    '{node} 连得上的服务器已重新达到法定人数，但它没有在 {limit} ms 内回复积压的请求。',
  'availability/alone':
    '{node} 没有在 {limit} ms 内响应 {what}。法定人数是 1，所以即使连不上任何其他服务器，{node} 也必须回复。',
  'boot/late': '等待了 {waited} ms，{servers、} 仍未完成启动。',
  'availability/no answer':
    '{node} 没有在 {limit} ms 内响应 {what}。当时它连得上的服务器（包括自己）已达到法定人数。',
  lacks: 'dynamo.ts 的工厂函数返回的对象没有 {method}() 方法',
  'undone replica': '{node} 的磁盘上仍然没有 {value}，这是客户端在 {writer} 上写入 {key} 的值',
  'undone copies':
    '{value} 还没有到达 {key} 的所有归属节点。它在 {holders、} 的磁盘上，但应保存在成员 {members、} 中的 {copies} 台上',
  'undone move':
    '{node} 已收到第 {change} 次成员变更，{value} 却没有迁移。{key} 的这个值在 {holders、} 的磁盘上，现在应保存在成员 {members、} 中的 {copies} 台上',
  'undone handoff':
    '含有 {value} 的代存副本没有删除。{key} 的这个值是在 {writer} 上写入的，现在位于 {holders、} 的磁盘上，但只应保存在其中 {copies} 台上',
  'undone replacement':
    '{value} 仍在 {holders、} 的磁盘上。客户端已经在 {replacer} 上取代或删除了 {key} 的这个值',
  'undone cleanup':
    '{node} 仍保存着墓碑或已删除键的其他数据。它的磁盘上有 {bytes} 字节，而存储为空时的上限是 {limit}',
  after: '{operation}，此前读到 {seen}',
  confirmed: '{operation}：已确认',
  nothing: '无',
  'bound/too much traffic/bytes sent to sync ten keys':
    '为了同步十个键，服务器发送了 {value} 字节。上限是 {limit}。',
  'bound/too much traffic/bytes sent between synced replicas':
    '副本已经一致，服务器却发送了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/disk bytes per byte of data':
    '磁盘总占用是值的总大小的 {value} 倍。上限是 {limit}。',
  'bound/uneven load/times the average disk usage':
    '占用最高的磁盘达到了平均值的 {value} 倍。上限是 {limit}。',
  'bound/too many calls/calls per second to each server while a request waits':
    '每个等待中的请求每秒向每台服务器发起 {value} 次调用。上限是 {limit}。',
  'bound/wrong result/duplicate set members': '集合返回了 {value} 个重复的元素。',
};
