import type { Translation } from '@lockstep/sentences';
import type { KV as ENGLISH } from '../../../../../labs/kv/src/words.ts';

/** The kv lab's sentences about a run. */
export const KV: Translation<typeof ENGLISH> = {
  'answers need a majority/cut off': '{servers 和 } 联系不上多数派（集群共 5 台服务器），却回复了 {client}',
  'answers need a majority/not asked':
    '{client} 的读请求得到了回复，但 {count} 台服务器中，最多只有 {asked} 台参与了这次读取',
  'leader election/none': '{limit} s 内，{servers、} 中没有一台成为领导者',
  'leader election/neither': '{limit} s 内，{servers 和 } 都没有成为领导者',
  'progress/not saved': '{server} 没有保存完状态',
  'progress/stalled':
    '虽然存储可以访问，{clients, } 在 {limit} s 内没有任何进展。测试当时处于“{what}”这一步。',
  'smaller drift': '服务器传给 Raft 的 clockDriftBound 是 {passed}，但服务器选项中的值是 {given}',
  'unknown outcome': '{operation} 抛出了 OutcomeUnknown，但本测试不允许服务器遗忘任何 clerk',
  'not remembered': '服务器遗忘了一个必须记住的 clerk（maxClerks = {count}）',
  'forgotten again': '被遗忘的 clerk 的下一次写入必须成功，但它也失败了',
  'key of another': '锁 {lock} 使用了不属于它的键 {key}',
  'leads again': '客户端能连上 {leader}，而且它已重新成为领导者',
  'never forgotten': '新 clerk 的第一次写入抛出了 OutcomeUnknown，但服务器不可能已经遗忘它',
  'a majority in reach': '多数服务器都能连上',
  'the server in reach': '服务器能连上',
  told: '得到回复（{what}）',
  'undone/acquire': '锁 {lock} 没有持有者，{client} 却仍在等待它',
  'undone/release': '{client} 释放锁 {lock} 的调用仍未返回',
  'undone/no snapshot': '{log}。{server} 启动以来从未调用过 raft.snapshot',
  'undone/snapshot': '{log}。{server} 以前调用过 raft.snapshot，但没有覆盖这些条目',
  'undone/task': '{client} 仍未完成先前发起的操作',
  'its outcome': '{operation}：结果未知',
  'another version': '版本不符',
  version: '版本 {version}',
  value: '版本 {version} 的 {value}',
  'padded value': '"{start}…"',
  'padded write': '{op}({key}, {value}{condition})',
  acquired: '获得锁 {lock}',
  releasing: '释放锁 {lock}',
  'bound/too many calls/Raft calls per concurrent put':
    '一个 clerk 并发执行 64 个 put 时，Raft 平均为每个 put 发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/Raft calls per concurrent get':
    '64 个 get 并发时，Raft 平均为每个 get 发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/Raft calls per concurrent read':
    '64 个读操作并发时，Raft 平均为每次读取发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/Raft calls per sequential read':
    '逐个读取时，Raft 平均为每次读取发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/Raft calls per read': 'Raft 平均为每次读取发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/Raft calls per get': 'Raft 平均为每个 get 发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/total calls per read':
    '每次读取平均用了 {value} 次调用（包括客户端的调用）。上限是 {limit}。',
  'bound/too many calls/calls per put': '每个 put 平均用了 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/calls per sequential put':
    '逐个写入时，每个 put 平均用了 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/calls per operation': '每次操作平均用了 {value} 次调用。上限是 {limit}。',
  'bound/too slow/ms per put': '每个 put 平均耗时 {value} ms。上限是 {limit} ms。',
  'bound/too slow/ms per operation': '每次操作平均耗时 {value} ms。上限是 {limit} ms。',
  'bound/too slow/round trips for concurrent operations':
    '同时发起的操作用了 {value} 次往返才完成。上限是 {limit}。',
  'bound/too much traffic/non-Raft bytes per operation':
    '不计 Raft 的消息，每次操作平均发送了 {value} 字节。上限是 {limit}。',
  'bound/too many disk writes/disk writes per get': '平均每个 get 写盘 {value} 次。上限是 {limit}。',
  'bound/too many disk writes/disk writes per read': '平均每次读取写盘 {value} 次。上限是 {limit}。',
  'bound/too many disk writes/snapshots per server': '有一台服务器生成了 {value} 次快照。上限是 {limit}。',
  'bound/too much stored data/bytes in the snapshot': '快照占用了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/snapshot bytes added by 100 puts':
    '再执行 100 次 put 后，快照增大了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/snapshot bytes per finished client':
    '快照为每个已退出的客户端保留了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes kept per finished client':
    '服务器为每个已退出的客户端保留了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes added to the saved state':
    '保存的状态在这一步增长了 {value} 字节，上限是 {limit}。',
  'bound/too much stored data/bytes of Raft state on disk':
    '有一台服务器的 Raft 日志占用了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes saved for a planned restart':
    '服务器在计划内重启时保存了 {value} 字节。上限是 {limit}。',
  'bound/too much stored data/bytes added to the restart state by 50 puts':
    '对同一个键再执行 50 次 put 后，计划内重启时保存的状态增大了 {value} 字节。上限是 {limit}。',
  'bound/too many calls/calls per second while an operation waits':
    '等待中的操作每秒发起 {value} 次调用。上限是 {limit}。',
  'bound/too many calls/calls per second while waiting for a lock':
    '客户端等锁时每秒发起了 {value} 次调用。上限是 {limit}。',
  'bound/too many timers/timers per second on an idle server':
    '空闲的服务器每秒启动 {value} 个定时器。上限是 {limit}。',
};
