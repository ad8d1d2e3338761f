import type { Translation } from '@lockstep/sentences';
import type { RESHARD_EXPLAIN as ENGLISH } from '../../../../../labs/reshard/explain/words.ts';

/** The explanations for a store whose controller moves the shards. */
export const RESHARD_EXPLAIN: Translation<typeof ENGLISH> = {
  owners: '{key} 在分片 {shard} 中。它最近的归属：{owners，}。',
  owner: '从配置 {number} 起属于组 {gid}',
  'never moved': '没有任何服务器或控制器发出过能迁移分片的调用。',
  crashed: '{node} 崩溃了，它的变更没有再发出调用。',
  rebooted: '{servers、} 重启了。',
  'came late': '一个迟到的 {method} 到达组 {gid}，该组此前已见过这个分片的配置 {number}。',
};
