import { describe, expect, it } from 'vitest';
import { locateEntry } from '../src/sources/entry.ts';
import type { LabInfo } from '@lockstep/test-harness/runner';

const raft = { id: 'raft', entry: 'raft.ts' } as LabInfo;

describe('a submission without the entry file', () => {
  it.each([
    [[], undefined, 'There is no raft.ts or any other TypeScript file.'],
    [
      [],
      ['work/hand-in.zip'],
      'There is no code, only another archive, "work/hand-in.zip". Hand in its contents instead.',
    ],
    [['log.ts'], ['old.zip'], 'There is no raft.ts; there is only "log.ts".'],
  ])('with the files %j and the archives %j gets an explanation', (files, archives, missing) => {
    const sources = {
      name: 'ann',
      root: '/ann',
      files: new Map(files.map((file) => [file, ''])),
      unread: new Map<string, string>(),
      ...(archives === undefined ? {} : { archives }),
    };
    const found = locateEntry(raft, sources);
    expect([found.sources, String(found.missing)]).toEqual([undefined, missing]);
  });
});

it('accepts an entry file in another letter case, but prefers the exact name', () => {
  const locate = (...files: string[]): unknown => {
    const sources = {
      name: 'ann',
      root: '/ann',
      files: new Map(files.map((file) => [file, file])),
      unread: new Map(),
    };
    const { sources: found, ...rest } = locateEntry(raft, sources);
    return [found?.files.get('raft.ts'), rest];
  };
  expect(locate('Raft.ts', 'log.ts')).toEqual(['Raft.ts', { spelled: 'Raft.ts' }]);
  expect(locate('lab/RAFT.TS')).toEqual(['lab/RAFT.TS', { folder: 'lab', spelled: 'lab/RAFT.TS' }]);
  expect(locate('Raft.ts', 'raft.ts')).toEqual(['raft.ts', {}]);
});

it("doesn't report another spelling for an entry file that is too large to read", () => {
  const unread = new Map([['raft.ts', 'is larger than 1 MiB']]);
  const sources = { name: 'ann', root: '/ann', files: new Map(), unread };
  expect(locateEntry(raft, sources)).toEqual({ sources });
});
