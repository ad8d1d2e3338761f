import { DiskError, encode } from '@lockstep/api';
import { beforeAll, describe, expect, it } from 'vitest';
import { CorruptDiskError } from '../../src/disk/corrupt.ts';
import { Storage } from '../../src/disk/storage.ts';
import { MemoryFiles } from '../support/memory-files.ts';

const OPTIONS = { minGarbageBytes: 1_000_000, largeValueBytes: 65_536 };

/** Lengths of the log after each of its groups. */
interface Grown {
  readonly log: Uint8Array;
  readonly lengths: readonly number[];
}

async function grow(groups: readonly (readonly string[])[]): Promise<Grown> {
  const files = new MemoryFiles();
  const storage = await Storage.open(files, 'n1', OPTIONS);
  const lengths = [files.content('disk.log').length];
  for (const names of groups) {
    await Promise.all(
      names.map((name) => storage.write({ scope: 's', changes: [[name, encode(`value of ${name}`)]] })),
    );
    lengths.push(files.content('disk.log').length);
  }
  return { log: files.content('disk.log'), lengths };
}

/** Returns the names in a log, in order, or `corrupt`. */
async function recover(log: Uint8Array): Promise<string> {
  const files = new MemoryFiles();
  files.setContent('disk.log', log);
  try {
    const storage = await Storage.open(files, 'n1', OPTIONS);
    const found = storage.contents.entries('s', '').map(([name]) => name);
    // This write is as long as the dropped one. If the tail hadn't been truncated, it would reappear after it.
    await storage.write({ scope: 's', changes: [['z', encode('value of z')]] });
    const again = await Storage.open(files, 'n1', OPTIONS);
    expect(again.contents.entries('s', '').map(([name]) => name)).toEqual([...found, 'z']);
    return found.join('');
  } catch (error) {
    expect(error).toBeInstanceOf(DiskError);
    return 'corrupt';
  }
}

describe('a log of three groups', () => {
  let grown: Grown;
  let header = 0;
  let second = 0;
  let third = 0;
  beforeAll(async () => {
    grown = await grow([['a'], ['b', 'c'], ['d', 'e']]);
    [header = 0, , second = 0, third = 0] = grown.lengths;
  });

  it('is read in full when nothing is wrong', async () => {
    expect(await recover(grown.log)).toBe('abcde');
  });

  it('can be truncated anywhere in its last group, and loses only the torn record', async () => {
    const middle = second + (third - second) / 2;
    for (let length = second; length <= third; length++) {
      const expected = length < middle ? 'abc' : length < third ? 'abcd' : 'abcde';
      expect(await recover(grown.log.slice(0, length)), `cut at ${length}`).toBe(expected);
    }
  });

  it('tolerates corruption anywhere in its last group', async () => {
    const middle = second + (third - second) / 2;
    for (let position = second; position < third; position++) {
      const expected = position < middle ? 'abc' : 'abcd';
      expect(await recover(flipped(grown.log, position)), `byte ${position}`).toBe(expected);
    }
  });

  it('may end in zeros or garbage that was never written', async () => {
    const tails = [new Uint8Array(100), new Uint8Array(100).fill(0xff), grown.log.slice(0, 60)];
    for (const tail of tails) expect(await recover(Buffer.concat([grown.log, tail]))).toBe('abcde');
  });

  it('is corrupt when any byte before its last group is damaged', async () => {
    for (let position = 0; position < second; position++) {
      expect(await recover(flipped(grown.log, position)), `byte ${position}`).toBe('corrupt');
    }
  });

  it('is corrupt if its header is missing', async () => {
    for (let length = 0; length < header; length++) {
      expect(await recover(grown.log.slice(0, length)), `cut at ${length}`).toBe('corrupt');
    }
  });

  it('has an error message that explains the problem and the fix', async () => {
    const files = new MemoryFiles();
    files.setContent('disk.log', flipped(grown.log, header + 20));
    await expect(Storage.open(files, 'n1', OPTIONS)).rejects.toThrow(
      /disk\.log is corrupt at byte \d+: a record does not match its checksum, although everything up to byte \d+/,
    );
    await expect(Storage.open(files, 'n1', OPTIONS)).rejects.toThrow(CorruptDiskError);
  });
});

describe('a log that was rewritten', () => {
  it('is corrupt if any of its initial records is damaged or missing, even the last one', async () => {
    const files = new MemoryFiles();
    const storage = await Storage.open(files, 'n1', { ...OPTIONS, minGarbageBytes: 1 });
    for (let n = 0; n < 3; n++)
      await storage.write({ scope: 's', changes: [['a', encode('x'.repeat(200 + n))]] });
    const log = files.content('disk.log');
    expect(log.length).toBeLessThan(400);
    for (let position = 0; position < log.length; position++) {
      expect(await recover(flipped(log, position)), `byte ${position}`).toBe('corrupt');
      expect(await recover(log.slice(0, position)), `cut at ${position}`).toBe('corrupt');
    }
    expect(await recover(log)).toBe('a');
  });
});

describe('a value that looks like a piece of a log', () => {
  it("isn't mistaken for a record when its write is torn", async () => {
    const { log } = await grow([['a'], ['b'], ['c']]);
    const files = new MemoryFiles();
    const storage = await Storage.open(files, 'n1', OPTIONS);
    await storage.write({ scope: 's', changes: [['x', encode(1)]] });
    const before = files.content('disk.log').length;
    await storage.write({ scope: 's', changes: [['y', encode(log)]] });
    const torn = files.content('disk.log');
    expect(await recover(flipped(torn, before + 30))).toBe('x');
    expect(await recover(torn.slice(0, -1))).toBe('x');
  });
});

function flipped(log: Uint8Array, position: number): Uint8Array {
  const damaged = log.slice();
  damaged[position] = (damaged[position] ?? 0) ^ 0x55;
  return damaged;
}

describe('a log whose length is noted', () => {
  const open = (files: MemoryFiles): Promise<Storage> =>
    Storage.open(files, 'n1', { ...OPTIONS, notesLength: true });
  const written = async (): Promise<MemoryFiles> => {
    const files = new MemoryFiles();
    for (const name of 'ab') await (await open(files)).write({ scope: 's', changes: [[name, encode(name)]] });
    return files;
  };

  it('is corrupt if it is truncated or damaged anywhere', async () => {
    const files = await written();
    const log = files.content('disk.log');
    for (let at = 0; at < log.length; at++)
      for (const damaged of [log.slice(0, at), flipped(log, at)]) {
        files.setContent('disk.log', damaged);
        await expect(open(files), `byte ${at}`).rejects.toThrow(CorruptDiskError);
      }
  });

  it('opens whole if the note is torn, or belongs to an earlier log', async () => {
    const files = await written();
    const note = files.content('disk.length');
    for (let at = 0; at < note.length; at++)
      for (const torn of [note.slice(0, at), flipped(note, at)]) {
        files.setContent('disk.length', torn);
        expect((await open(files)).contents.entries('s', '')).toHaveLength(2);
      }
    files.setContent('disk.length', note);
    files.setContent('disk.log', (await grow([['a']])).log);
    expect((await open(files)).contents.entries('s', '')).toHaveLength(1);
  });
});
