/* `node:assert/strict`, in which the loose names stand for the strict assertions. */
export * from './assert.ts';
export {
  deepStrictEqual as deepEqual,
  notDeepStrictEqual as notDeepEqual,
  notStrictEqual as notEqual,
  // oxlint-disable-next-line import/no-default-export -- Node's module has one
  strict as default,
  strictEqual as equal,
} from './assert.ts';
