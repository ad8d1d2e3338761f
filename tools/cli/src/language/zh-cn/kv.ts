import type { Translation } from '@lockstep/linearizability';
import type { KV as ENGLISH } from '../../../../../labs/kv/src/words.ts';

/** The kv lab's sentences about a run. */
export const KV: Translation<typeof ENGLISH> = {
  'answers need a majority/cut off': '{servers 和 } 联系不上多数派（集群共 5 台服务器），却回复了 {client}',
  'answers need a majority/not asked':
    '{client} 的读请求得到了回复，但 {count} 台服务器中，最多只有 {asked} 台参与了这次读取',
  'leader election/none': '{limit} s 内，{servers、} 中没有一台成为领导者',
  'leader election/neither': '{limit} s 内，{servers 和 } 都没有成为领导者',
  'progress/not saved': '{server} 没有保存完状态',
  'progress/stalled': '存储服务可以连上，但 {clients、} 在 {limit} s 内毫无进展（{what}）',
  'mutual exclusion/last writes': '{what}。对这把锁的最后几次写入：{parts；}。',
  write: '{client} 在 {at} ms 调用 {operation}，产生了版本 {version}',
  'unanswered write': '{client} 在 {at} ms 调用 {operation}，尚未收到回复',
  'smaller drift': '服务器传给 Raft 的 clockDriftBound 是 {passed}，但服务器选项中的值是 {given}',
  'unknown outcome': '{operation} 抛出了 OutcomeUnknown，但本测试不允许服务器遗忘任何 clerk',
  'not remembered': '服务器应当记住最近写入过的 {count} 个 clerk，却遗忘了其中一个',
  'key of another': '锁 {lock} 使用了不属于它的键 {key}',
  'a majority in reach': '{what}，此时多数服务器都能连上',
  told: '得到回复（{what}）',
  'its outcome': '{operation}：结果未知',
  'another version': '版本不符',
  version: '版本 {version}',
  value: '版本 {version} 的 {value}',
  acquired: '{holder} 获得锁 {lock}',
  releasing: '{holder} 释放锁 {lock}',
};
