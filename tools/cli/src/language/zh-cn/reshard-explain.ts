import type { Translation } from '@lockstep/sentences';
import type { RESHARD_EXPLAIN as ENGLISH } from '../../../../../labs/reshard/explain/words.ts';

/** The explanations for a store whose controller moves the shards. */
export const RESHARD_EXPLAIN: Translation<typeof ENGLISH> = {
  owners: '{key} 在分片 {shard} 中。它最近的归属：{owners，}。',
  owner: '从配置 {number} 起属于组 {gid}',
  'never moved': '没有任何服务器或控制器发出过能迁移分片的调用。',
  crashed: '{node} 崩溃了，它的变更没有再发出调用。',
  rebooted: '{servers、} 重启了。',
  arrived: '{node} 收到 {from} 的 {request}{sent}，{outcome}{place}。{late}',
  'sent at': '（发送于 {at}）',
  replied: '回复了 {reply}',
  'no reply': '没有回复',
  rejected: '拒绝了它',
  overtaken: '它迟到了：该组在 {at} 已收到关于这个分片的更新的请求。',
  proposed: '{node} 提议了配置 {number}，各分片的归属是 [{owners}]。',
  'proposed owner': '{node} 提议了配置 {number}，其中分片 {shard} 属于组 {gid}。',
  'store write': '存储收到 {from} 的 {write}，{outcome}。',
  'no write': '在 {at} 之后，我们没有发现对存储的写入。',
  'outcome hidden':
    '{node} 对存储的一次调用失败了。如果这发生在 putIf 期间，即使重试得到了回复，也会抛出 OutcomeUnknown。',
  recovered: '{node} 开始执行 recover()。它{keys}，{groups}，{end}。',
  keys: '访问了存储中的 {keys、}',
  'no keys': '没有访问存储中的任何键',
  groups: '调用了{groups、}',
  'no groups': '没有调用任何组',
  returned: '在 {at} 返回',
  'not returned': '没有返回',
  'cut off': '{node} 与{peers、} 的连接断开了{until}。',
  until: '，直到 {at}',
  'the store': '存储',
  group: '组 {gid}',
};
