import type { Translation } from '@lockstep/sentences';
import type { KV_EXPLAIN as ENGLISH } from '../../../../../labs/kv/explain/words.ts';

/** The sentences of this lab's explainers. */
export const KV_EXPLAIN: Translation<typeof ENGLISH> = {
  'who is remembered': '服务器必须记住最近写入过的 {maxClerks} 个客户端。',
  acquired: '{node} 上的 acquire() 返回',
  releasing: '{node} 调用 release()',
  doubted: '{node} 上的锁在写入时得到 OutcomeUnknown',
  made: '{operation} 产生了版本 {version}',
  'was rejected': '{operation} 返回“版本不符”',
  'had no outcome': '{operation} 抛出 OutcomeUnknown',
  'stuck at a lock': '测试在等 {node}，而它卡在锁 {lock} 上，一直在读这把锁的键。',
  'last poll': '存储仍在应答：{operation} 最近一次返回 {read}。',
  forgotten:
    '{operation} 抛出了 OutcomeUnknown，而它的 clerk 上次写入之后，只有 {count} 个其他 clerk 写入过。',
  'previous write':
    '{operation} 返回了。此后写入过的其他 clerk：{count} 个。从它第一次写入算起：{total} 个。',
  'wrong result': '{operation} 返回了 {actual}，但应该返回 {expected}。',
  'changed reply': '服务器对 {operation} 的回复是 {first}，对它的重复请求却回复了 {last}。',
  'wrong long result': '{operation} 返回的结果{difference}。',
  'changed long reply': '与 {operation} 的第一次回复相比，对它的重复请求的回复{difference}。',
  queued: 'clerk 总是等上一次调用结束，才发送下一个请求。',
  'no Raft': '有服务器没等 Raft 就作了应答：服务器之间还没有发送过任何消息。',
  'no snapshots': '没有任何服务器生成过快照，所以日志只增不减。',
};
