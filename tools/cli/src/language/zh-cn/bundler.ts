import type { Translation } from '@lockstep/sentences';
import type { BUNDLER_ERRORS as ENGLISH } from '../../../../../test-harness/runner/src/bundle/words.ts';

/** What kind of error the bundler's English describes. */
export const BUNDLER_ERRORS: Translation<typeof ENGLISH> = {
  syntax: '语法错误：{error}',
};
