import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { outputFolder, outputFoldersOf } from '../../cli/src/code/output-folder.ts';
import { codePaths, hashCode, hashKnownFailures } from '../src/executors/lab/hasher.ts';
import { labArguments } from '../src/executors/lab/lab.ts';

test('nx lab passes its options to lockstep test', () => {
  const options = { impl: 'work/kv', with: ['raft=work/raft'], part: 'A', seeds: 2 };
  expect(labArguments('kv', options).join(' ')).toBe(
    'test kv --impl work/kv --with raft=work/raft --part A --seeds 2',
  );
  expect(labArguments('kv', { part: 0, jobs: 1, bail: true }).join(' ')).toBe(
    'test kv --part 0 --jobs 1 --bail',
  );
  expect(labArguments('raft', {})).toEqual(['test', 'raft']);
});

describe('the cache key of nx lab', () => {
  function makeWork(): string {
    const folder = mkdtempSync(join(tmpdir(), 'work-'));
    for (const name of ['parts', '.lockstep']) mkdirSync(join(folder, name));
    for (const name of ['raft.ts', 'parts/log.ts']) writeFileSync(join(folder, name), '1');
    return folder;
  }

  test('changes with a known failure in the solution, above it, or in the cache of code in Go', () => {
    const [above, root] = [makeWork(), join(import.meta.dirname, '../../..')];
    const path = join(above, 'parts');
    const code = { lab: { dialect: {} } as never, source: { kind: 'folder', path } } as const;
    const cwd = vi.spyOn(process, 'cwd').mockReturnValue(path);
    const inCache = outputFolder(code);
    cwd.mockRestore();
    expect(inCache).toContain('work-');
    // The list also has the folders of any other Go code that this checkout has tested.
    const around = outputFoldersOf(code).filter((one) => one.includes(basename(above)));
    expect(around).toHaveLength(2);
    for (const output of [inCache, ...around]) {
      const before = hashKnownFailures(path, root);
      mkdirSync(join(output, 'known/raft'), { recursive: true });
      expect(hashKnownFailures(path, root), output).not.toBe(before);
      rmSync(output, { recursive: true });
    }
  });

  test('covers the implementation and each layer', () => {
    expect(codePaths({ impl: 'a', with: ['raft=b', 'kv=c=d'] })).toEqual(['a', 'b', 'c=d']);
    expect(codePaths({ with: 'raft=b' })).toEqual(['b']);
    expect(codePaths({ suite: 'a.ts,b.ts', patch: 'c.json' })).toEqual(['a.ts', 'b.ts', 'c.json']);
    expect(codePaths({})).toEqual([]);
  });

  test.each<[string, (folder: string) => void]>([
    ['edited', (folder) => writeFileSync(join(folder, 'parts/log.ts'), '2')],
    ['added', (folder) => writeFileSync(join(folder, 'vote.ts'), '')],
    ['renamed', (folder) => renameSync(join(folder, 'parts/log.ts'), join(folder, 'parts/old.ts'))],
  ])('changes when a file is %s, also if --impl names the entry file', (_, change) => {
    const folder = makeWork();
    const before = hashCode(folder);
    change(folder);
    expect(hashCode(folder)).not.toBe(before);
    expect(hashCode(join(folder, 'raft.ts'))).toBe(hashCode(folder));
  });

  test.each([
    ['a Go package that it names imports', 'go.mod', 'parts'],
    ['a suite imports from outside its folder', 'parts/mine.ts', 'parts/mine.ts'],
  ])('changes with the code that %s', (_, file, named) => {
    const folder = makeWork();
    writeFileSync(join(folder, file), "import '../raft.ts';");
    const before = hashCode(join(folder, named));
    writeFileSync(join(folder, 'raft.ts'), '2');
    expect(hashCode(join(folder, named))).not.toBe(before);
  });

  test('ignores what a run writes, and survives a cycle of links', () => {
    const folder = makeWork();
    symlinkSync(folder, join(folder, 'self'));
    const before = hashCode(folder);
    writeFileSync(join(folder, '.lockstep/failure.json'), '{}');
    expect(hashCode(folder)).toBe(before);
  });
});
