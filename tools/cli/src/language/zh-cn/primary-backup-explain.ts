import type { Translation } from '@lockstep/sentences';
import type { PRIMARY_BACKUP_EXPLAIN as ENGLISH } from '../../../../../labs/primary-backup/explain/words.ts';

/** The sentences of this lab's explainers. */
export const PRIMARY_BACKUP_EXPLAIN: Translation<typeof ENGLISH> = {
  skipped: '这是缺失的输入之后的第一个请求。{sent} 发出的一个更晚的请求却在 {arrived} 到达了。',
  overtaken: [
    '这是缺失的输入之后的第一个请求。它到 {at} 才到达，因此备节点收到的请求是乱序的：',
    '{sent} 发出的请求在 {arrived} 就到了。',
  ],
  silence: [
    '{node} 在 {at} 放弃对方时，已有 {silence} 没有收到消息。其间双方互发的请求数：{count}。',
    '最后一条消息属于这次调用：',
  ],
  'old reply': '就在此前的 {at}，{node} 收到一个回复。对应的请求发得太早，不可能确认 {since} 发生的事。',
};
