import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Descriptors } from '../src/files/descriptors.ts';
import { contentsOf, entriesOf, FileSystem } from '../src/files/file-system.ts';

const MODES = {
  r: { reads: true },
  'w+': { reads: true, writes: true, creates: true, truncates: true },
  a: { writes: true, creates: true, appends: true },
  wx: { writes: true, creates: true, isExclusive: true },
};

/** Systems differ in which of several errors they report. */
function attempt(operation: () => unknown): unknown {
  try {
    return operation();
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    return 'fails';
  }
}

describe('the file system in memory', () => {
  it.for([1, 2, 3])("behaves like Linux's for two programs, with seed %i", (seed, context) => {
    context.skip(process.platform !== 'linux', "This isn't Linux");
    const [root, files] = [fs.mkdtempSync(join(tmpdir(), 'lockstep-files-')), new FileSystem()];
    const programs = [1, 2].map(() => new Descriptors(() => undefined, files));
    const [real, ours]: [number[], [Descriptors, number][]] = [[], []];
    onTestFinished(() => {
      for (const fd of real) fs.closeSync(fd);
      fs.rmSync(root, { recursive: true });
    });
    const pick = <T>(...all: T[]): T => all[(seed = (seed * 48_271) % 2_147_483_647) % all.length] as T;
    const anyPath = (): string => pick('/a', '/b', '/c', '/a/a', '/b/a');
    for (let step = 0; step < 400; step++) {
      const [path, to, flags, size] = [
        anyPath(),
        anyPath(),
        pick('r', 'w+', 'a', 'wx'),
        pick(1, 2, 9),
      ] as const;
      const [recent, opener, data] = [pick(-1, -2, -3), pick(...programs), Buffer.from(String(step))];
      const [fd, [owner, own]] = [real.at(recent) ?? -1, ours.at(recent) ?? [opener, 99]];
      const into = Buffer.alloc(size);
      const [expected, actual] = pick<(() => unknown)[]>(
        [
          () => real.push(fs.openSync(root + path, flags)),
          () => ours.push([opener, opener.open(path, MODES[flags])]),
        ],
        [() => fs.writeSync(fd, data), () => owner.write(own, data)],
        [
          () => into.toString('hex', 0, fs.readSync(fd, into)),
          () => into.fill(1).toString('hex', 0, owner.read(own, into)),
        ],
        [() => fs.ftruncateSync(fd, size), () => owner.truncate(own, size)],
        [() => fs.readFileSync(root + path), () => contentsOf(files.get(path))],
        [() => fs.readdirSync(root + path).sort(), () => [...entriesOf(files.get(path)).keys()].sort()],
        [() => fs.mkdirSync(root + path), () => void files.create(path, 'folder')],
        [() => fs.rmdirSync(root + path), () => files.remove(path, 'folder')],
        [() => fs.unlinkSync(root + path), () => files.remove(path, 'file')],
        [() => fs.renameSync(root + path, root + to), () => files.rename(path, to)],
        [() => fs.linkSync(root + path, root + to), () => files.link(path, to)],
      ).map(attempt);
      expect([step, actual]).toEqual([step, expected]);
    }
  });

  it('is full at 64 MiB, until a file is both removed and closed', () => {
    const program = new Descriptors(() => undefined);
    const [first, second] = [program.open('/a', MODES.a), program.open('/b', MODES.a)];
    program.truncate(first, 63 << 20);
    program.files.remove('/a', 'file');
    expect(() => program.truncate(second, 2 << 20)).toThrow('ENOSPC');
    program.close(first);
    expect(() => program.truncate(second, 2 << 20)).not.toThrow();
  });
});
