import type { Translation } from '@lockstep/sentences';
import type { PICTURE as ENGLISH } from '../../../../../test-harness/simulator/src/picture/words.ts';

/** The texts that the pictures of all labs share. */
export const PICTURE: Translation<typeof ENGLISH> = {
  more: '还有 {count} 个',
  reply: '{request} 的回复',
  answer: '{request}：{answer}',
  yes: '是',
  no: '否',
};
