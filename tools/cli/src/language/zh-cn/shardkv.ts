import type { Translation } from '@lockstep/sentences';
import type { SHARDKV as ENGLISH } from '../../../../../labs/shardkv/src/words.ts';

/** The shardkv lab's sentences about a run. */
export const SHARDKV: Translation<typeof ENGLISH> = {
  'leader election/none': '{limit} s 内，{servers、} 中没有一台成为领导者',
  'only the owner serves/others': '分片 {shards、} 此时应当不可用，却有服务器作了回复：{why}',
  'knows its groups': '只有控制器连不上，而这个 clerk 之前已经访问过所有分片',
  'knows these shards': '只有控制器和每组的一台服务器不可用，而这个 clerk 之前已经访问过这些分片',
  'one server isolated': '每个组和控制器中都只有一台服务器与同组断开',
  'behind a stalled handover': [
    '只有组 3 停机，而这个分片是在组 1 和组 2 之间迁移。即使更早的配置把其他分片分给了停机的组，',
    '它也只能阻塞自己的分片',
  ],
  'behind other operations':
    '只有组 {group} 连不上，而这些操作用不到它。同一个 clerk 另有 {count} 个操作在等待该组。clerk 的各个操作不能互相等待',
  'transactions know their groups':
    '只有控制器停机，而客户端已经访问过每个分片。这样的事务必须在没有控制器时也能完成',
  'progress/needs the controller':
    '{client} 直到重新连上控制器，才完成了其他组上的操作，而它早就知道那些分片在哪里。等待控制器的操作不能拖住其他操作。',
  'undone/leader': '{servers、} 中仍没有一台成为领导者',
  'undone/handover': '按配置 {number}，分片 {shards、} 属于组 {group}，但它仍未全部收到。数据还在组 {holder}',
  'undone/deletion': [
    '{server} 仍存有 {bytes} 字节，其中有一个分片按配置 {number} 已不属于组 {group}。',
    '迁入方已经有了这个分片，所以必须删除旧拷贝',
  ],
  'recovery/probe': '{what}{advice}',
  'probe/not handed over': [
    '在没有故障和请求的 {seconds} s 之后，配置 {number} 中分片 {shards、} 的迁移仍未完成。',
    '测试随后把各组互相隔开，迁入方无法同时为这两个分片提供服务。',
  ],
  'probe/blocked': [
    '故障结束后，一个客户端只读取组 {group} 的键，{seconds} s 都没有得到回复。',
    '其他组即使收不到请求，也必须完成各自的迁移和事务。',
  ],
  'idle leader':
    '{leader} 当选后没有提交过任何命令，因此之前任期的条目无法提交。新领导者必须提交一个空操作。',
  told: '得到回复（{what}）',
  'no number': '{operation}() 返回了 {given}，应为配置编号（从 1 开始的整数）',
  'no configuration': 'query() 必须返回一个配置：编号、{shards} 个分片各自所属组的 id（数字），以及所有的组',
  'no servers': 'query() 返回的组 {group} 中，服务器列表不是由名称组成的数组',
  'configurations/too many': '配置 {number} 已经存在，但只请求过 {changes} 次变更。',
  'configurations/known before': '{operation} 返回了配置 {number}，但调用之前配置 {before} 已经存在',
  'configurations/made twice': '两个操作都声称创建了配置 {number}',
  'configurations/later than asked': 'query({asked}) 返回了配置 {number}，而不是配置 {asked}。',
  'configurations/not the latest': [
    'query({asked}) 把配置 {number} 当作最新配置返回，但配置 {before} 已经存在。',
    '查询必须能看到在它开始之前完成的所有变更。',
  ],
  'configurations/two contents':
    '两次查询得到的配置 {number} 不一致。第一次：{one}。第二次：{other}。{later}',
  'later groups': '组 {group} 到配置 {joined} 才加入，可见这次加入改动了更早的配置。',
  'no groups': '没有任何组',
  members: '包含的组是 {parts、}',
  member: '{group}（{servers }）',
  'configurations/not empty': '配置 0 必须为空，实际是 {content}',
  'configurations/wrong': '配置 {number} {complaint}。{operation} 之前：{before}。后来的查询返回：{after}。',
  owners: '{parts；}',
  'group with shards': '组 {group} 有分片 {shards、}',
  'group with a shard': '组 {group} 有分片 {shards、}',
  'groups without shards': '另有 {count} 个组没有分片',
  'no owners': '所有分片都未分配',
  'configurations/made by none': '配置 {number} 与任何操作都对不上：{before} 变成了 {after}',
  'past group': '仍然包含已离开的组 {group}',
  'lacking group': '缺少组 {group}',
  'other servers': '把组 {group} 的服务器列为 {given }，而该组加入时是 {joined }',
  'moved elsewhere': '把分片 {shard} 分给组 {group}，而不是 {expected}',
  'foreign group': '把分片 {shard} 分配给了不存在的组 {group}',
  unbalanced: '里，有一个组有 {most} 个分片，另一个只有 {fewest} 个',
  'needless moves': '移动了 {moved} 个分片，其实 {fewest} 个就够了',
  'atomicity/sum': '{client}（{span}）在一个事务里读了所有账户，总额是 {sum}，而不是 {total}：{why}',
  'half seen':
    '读到了 {key} 的新值 {value}，却没有读到 {missing} 的新值 {unseen}，而这两个值是 {client}（{span}）在同一个事务里写入的。{advice}',
  'seen after it': '该事务在读取开始之前已经返回。',
  'seen during it': '两个事务在时间上有重叠。',
  'changed since they were opened': '开户以来有变化的账户：{changes、}',
  'changed since': '{client}（{span}）读到正确的总额之后，有变化的账户：{changes、}',
  change: '{account} 从 {before} 到 {now}',
  nothing: '空',
  configuration: '配置 {number}',
  'configuration with its shards': '配置 {number}：{shards }',
  'bound/too much stored data/bytes on the disks of all groups':
    '各组的磁盘共存有 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes of Raft state on disk':
    '有一台服务器的 Raft 日志占用了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes left by finished requests':
    '请求已经结束，不应留下任何数据，但磁盘占用增加了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes on a server with no shards':
    '服务器所在的组已不负责任何分片，它却仍存有 {value} 字节。上限是 {limit}。',
  'bound/too slow/ms per operation on an unmoved shard':
    '分片并未迁移，对它的一次操作却耗时 {value} ms。上限是 {limit} ms。',
  'bound/too slow/ms per operation after a handover':
    '没有任何故障，分片的迁移也早该结束，一次 get 却耗时 {value} ms。上限是 {limit} ms。',
  'bound/too many calls/calls per second while a group is down': [
    '一个组停机期间，某台服务器每秒发起 {value} 次调用（不含 Raft 的调用）。无论有多少交接和事务在等待，',
    '上限都是 {limit}。',
  ],
  'bound/too many calls/calls per second after shards have moved':
    '分片已全部就位，一台服务器仍每秒发起 {value} 次调用（不计 Raft 的调用）。上限是 {limit}。',
  'bound/too many calls/calls per second by an idle server':
    '空闲的服务器每秒发起 {value} 次调用（不计 Raft 的调用）。上限是 {limit}。',
  'must be served': '契约要求在这段时间内应答',
};
