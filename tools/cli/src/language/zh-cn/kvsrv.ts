import type { KVSRV as ENGLISH } from '@lockstep/go/labs/kv/single/words';
import type { Translation } from '@lockstep/sentences';

/** The sentences for failures of `kvsrv` and its lock. */
export const KVSRV: Translation<typeof ENGLISH> = {
  'not implemented/package': '没有找到带 StartKVServer 函数的 {name} 包',
  'not implemented/lock': '{method}() 没有调用 clerk 就返回了，与框架代码相同',
  'wrong result/unexpected': '{operation} 返回了 {answer}，应当返回 {expected}。{why}',
  'wrong result/error': '{operation} 返回了错误 {error}，但它只能返回 {errors、} 之一',
  'wrong result/no doubt':
    '测试丢弃了一次 Put 的回复，却没有任何 Put 返回 ErrMaybe。服务器必须用 ErrVersion 拒绝重试，clerk 随后必须返回 ErrMaybe。',
  'no key': '这个键不存在。',
  'at version': '这个键当时的版本是 {version}，也没有消息丢失。',
  'latest write': 'Get 应当返回最近一次写入的结果。',
  'old value': 'Append 应当返回追加之前的值。',
  'lost request': '如果请求丢失，clerk 必须一直重试到服务器回复为止。',
  'lost reply': '如果回复丢失，clerk 必须重试，但第一次尝试已经生效。',
  overtaken:
    '在一次写入和它的重试之间，另一个 clerk 写了这个键。重试不能再次生效，而且必须得到第一次尝试的结果。',
  'lost read': '如果 Call 返回 false，Get 必须重试。',
  'after a loss': '即使有消息丢失，前一次写入也必须恰好生效一次。',
  'progress/stalled': '已经有 {seconds} s 没有任何调用返回。这些调用仍在等待：{calls、}。',
  'too much memory/clerks':
    '每个只调用一次 {method} 的新 clerk 都让堆至少增长 {bytes} 字节，上限是 {limit}。{why}',
  'needs no table': '有了版本号，服务器不必记住 clerk 的任何信息，也不必保留旧值。',
  'needs no result': '服务器不必记住 Get 的任何信息，也不必为去重保存 Put 的值。',
  'too much memory/values': '堆增长了 {bytes} 字节，上限是 {limit}。{why}',
  'large put': '一个 clerk 写入了 100 kB，另一个 clerk 将其覆盖。',
  'large get': '两个 clerk 读取了一个 100 kB 的值，随后该值被覆盖。',
  'large append': '两个 clerk 各向同一个键追加了 100 kB。上限只够保存这个键的值和两次 Append 的结果。',
  'large appends':
    '一个 clerk 追加了 20 次，每次 5 kB。收到 clerk 的下一个请求后，服务器就可以丢弃上一个结果。',
  acquired: '{holder} 对 "{lock}" 的 Acquire() 返回',
  releasing: '{holder} 对 "{lock}" 调用 Release()',
  'lock step': '{node}：{what}。',
  'unnoticed Put': '对锁的一次 Put 返回了 ErrMaybe，其实已经生效，此后没有任何 Acquire() 返回。',
};
