/** Concurrent additions of different amounts. No subset of them explains the read {@link odd}. */
export const endless = Array.from({ length: 40 }, (_, n) => ({
  client: n,
  call: 0,
  ret: 9,
  input: { op: 'add' as const, key: 'endless', by: 2 + 2 * n ** 3 },
}));
/** A read that the additions can't explain. */
export const odd = { client: 99, call: 0, ret: 9, input: { op: 'read' as const, key: 'endless' }, output: 1 };
/** An easy violation on another counter, starting at `call`. */
export const easyAt = (call: number) =>
  [
    { client: 1, call, ret: call + 1, input: { op: 'add', key: 'easy', by: 1 } },
    { client: 2, call, ret: call + 1, input: { op: 'add', key: 'easy', by: 2 } },
    { client: 3, call: call + 2, ret: call + 3, input: { op: 'read', key: 'easy' }, output: 4 },
  ] as const;
