import type { Translation } from '@lockstep/sentences';
import type { GO as ENGLISH } from '../../../../go/src/run/words.ts';

/** The sentences for failures that only Go solutions have. */
export const GO: Translation<typeof ENGLISH> = {
  'no crash/exit': '{node} 崩溃：{error}',
  'no deadlock/GetState': '{node} 的 GetState() 已经阻塞了 {seconds} s',
  'no deadlock/Start': '{node} 的 Start() 阻塞了，但它必须立即返回',
};
