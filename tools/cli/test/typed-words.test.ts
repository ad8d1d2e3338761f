import { describe, expect, test } from 'vitest';
import { shellWord } from '../src/terminal/shell.ts';
import { wordsOf } from '../src/terminal/options.ts';
import { requireUnix } from '../src/system/real-processes.ts';

describe('what people type', () => {
  test.each([
    ['work/raft', 'linux', 'work/raft'],
    ["Jane's work", 'darwin', String.raw`'Jane'\''s work'`],
    [String.raw`work\raft`, 'win32', 'work/raft'],
    [String.raw`C:\Users\Jane Doe\raft`, 'win32', '"C:/Users/Jane Doe/raft"'],
  ] as const)('%s is quoted for a %s shell as %s', (path, platform, word) => {
    expect(shellWord(path, platform)).toBe(word);
  });

  test.each(['raft,kv', 'raft kv', 'raft, kv,'])('"%s" is a list of two', (list) => {
    expect(wordsOf(list)).toEqual(['raft', 'kv']);
  });

  test('real processes are refused on Windows, with an alternative', () => {
    expect(() => requireUnix('win32')).toThrow('use WSL');
    expect(() => requireUnix('darwin')).not.toThrow();
  });
});
