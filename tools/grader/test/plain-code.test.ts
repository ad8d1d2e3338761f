import { describe, expect, test } from 'vitest';
import { hashOfCode, plainCode } from '../src/read/download/plain-code.ts';

describe("the hash of a submission's code", () => {
  const hash = (entry: string, log = 'export const log = "//";\n'): string =>
    hashOfCode(
      'raft.ts',
      new Map([
        ['raft.ts', entry],
        ['log.ts', log],
        ['notes.ts', entry],
      ]),
    );
  const code =
    "import { log } from './log';\nconst url = 'http://x'; // of mine\nexport default `/* ${log} */`;\n";

  test.each([
    ['line ends', code.replaceAll('\n', '\r\n')],
    ['indents', code.replaceAll('\n', '\n\t')],
    ['comments', `/* don't */${code.replace('of mine', '')}// my own work`],
  ])('ignores %s', (_, other) => expect(hash(other)).toBe(hash(code)));

  test.each([
    ['a string', hash(code.replace('http://x', 'http://y'))],
    ['a statement', hash(`${code}log();`)],
    ['a file that it imports', hash(code, 'export const log = "/";')],
  ])('changes with %s', (_, other) => expect(other).not.toBe(hash(code)));

  test.each(["'", '`', '/*', '"\\', 'from ', '\\'])('is fast for any input: %j', (part) => {
    expect(plainCode(part.repeat(100_000 / part.length)).length).toBeLessThanOrEqual(100_000);
  });
});
