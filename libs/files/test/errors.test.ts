import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { firstError, messageOf } from '../src/index.ts';

describe('the message of a thrown value', () => {
  test("is an error's own, even if the error comes from another context", () => {
    expect(messageOf(new RangeError('too far'))).toBe('too far');
    expect(messageOf(runInNewContext("new RangeError('too far')"))).toBe('too far');
  });

  test('is the text of any other value', () => {
    expect(messageOf('too far')).toBe('too far');
    expect(messageOf(undefined)).toBe('undefined');
  });

  test("is the block's, if its cleanups fail too", async () => {
    const cause = new Error('the disk is full');
    const failingCleanup = {
      [Symbol.dispose]: () => {
        throw new Error("can't close");
      },
    };
    const thrown = await Promise.try(() => {
      using _outer = failingCleanup;
      using _inner = failingCleanup;
      throw cause;
    }).catch((error: unknown) => error);
    expect(firstError(thrown)).toBe(cause);
    expect(messageOf(thrown)).toBe('the disk is full');
  });
});
