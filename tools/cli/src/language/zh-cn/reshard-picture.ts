import type { Translation } from '@lockstep/sentences';
import type { RESHARD_PICTURE as ENGLISH } from '../../../../../labs/reshard/picture/words.ts';

/** The texts that the resharding lab adds to the sharded store's picture. */
export const RESHARD_PICTURE: Translation<typeof ENGLISH> = {
  recover: '恢复',
  recovers: '新的控制器接任。',
  write: '写入 "{value}"',
  writes: '{node} 把 "{value}" 写入 {key}。',
  reads: '{node} 读取 {key}。',
  begins: '控制器开始变更到配置 {number}。',
  current: '配置 {number} 成为当前配置。',
};
