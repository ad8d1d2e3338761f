import { describe, expect, test } from 'vitest';
import { identicalWork, hashOfCode, plainCode } from '../src/class/plain-code.ts';
import type { Results, Times } from '../src/index.ts';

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

test('copies are found by code hash, or by source hash if there is none', () => {
  const hashes = { ann: 'a', bob: 'b', cem: 'c', old: 'a', eve: 'e' };
  const row = ([name, hash]: [string, string]): unknown => ({
    name,
    labs: [{ lab: 'raft', hash, tests: [] }],
  });
  const results = {
    labs: [{ id: 'raft' }],
    submissions: Object.entries(hashes).map(row),
  } as unknown as Results;
  const codes = Object.entries({ ann: '1', bob: '1', cem: '2', eve: '3' });
  const submissions = codes.map(([name, own]) => ({ name, code: { raft: own }, wallMs: 0, runs: 0 }));
  const same = identicalWork(results, { submissions } as unknown as Times);
  expect(same.map((one) => one.submissions.map(({ name }) => name))).toEqual([['ann', 'bob', 'old']]);
});
