import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { interruptEachWrite, type Findings } from './support/each-write.ts';
import { keyOf, Snapshots } from './support/snapshots.ts';
import { runWatched, type WatchedCommand, type WatchedRun, type WriteFault } from './support/write-faults.ts';

/** Returns the command that runs a script in an empty folder. */
function commandFor(script: string): WatchedCommand {
  const folder = mkdtempSync(join(tmpdir(), 'write-faults-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return { args: ['--input-type=module', '-e', `import fs from 'node:fs'; ${script}`], folder };
}

function filesIn(folder: string): Record<string, string> {
  return Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );
}

/** Records an undisturbed run of a script. `again` repeats it with a fault at the write with that index. */
async function record(script: string): Promise<
  WatchedRun & {
    folder: string;
    snapshots: Snapshots;
    again: (kind: WriteFault['kind'], index: number) => Promise<WatchedRun>;
  }
> {
  const command = commandFor(script);
  const snapshots = new Snapshots(command.folder);
  onTestFinished(() => snapshots.remove());
  const whole = await runWatched(command, { store: snapshots.store });
  const again = async (kind: WriteFault['kind'], index: number): Promise<WatchedRun> => {
    const { place = '', nth = 0 } = whole.writes[index] ?? {};
    await snapshots.restore([]);
    return runWatched(command, { fault: { kind, place, nth } });
  };
  return { ...whole, folder: command.folder, snapshots, again };
}

const EACH_STYLE = `
  fs.writeFileSync('a', '1234');
  const handle = await fs.promises.open('b', 'w');
  await handle.write(Buffer.from('1234'));
  await handle.close();
  await new Promise((done) => fs.createWriteStream('c').end('1234', done));
  fs.readFileSync('a');
  await fs.promises.rename('c', 'd');`;

describe('the injector of write faults', () => {
  it('lists the writes of each style, and no reads', async () => {
    const { writes, folder } = await record(EACH_STYLE);
    const listed = writes.map(({ what }) => what);
    expect(listed).toEqual(['writeFile a', 'open b', 'write b', 'open c', 'write c', 'rename d']);
    expect(filesIn(folder)).toEqual({ a: '1234', b: '1234', d: '1234' });
  });

  it('gives a short write, and then keeps the disk full', async () => {
    const { again, folder } = await record(EACH_STYLE);
    expect((await again('full disk', 2)).output).toContain('ENOSPC');
    expect(filesIn(folder)).toEqual({ a: '1234', b: '12' });
  });

  it("kills the whole command in the middle of a child's write", async () => {
    const { again, folder } = await record(`
      fs.writeFileSync('a', '1234');
      const { spawnSync } = await import('node:child_process');
      spawnSync(process.execPath, ['-e', 'fs.writeFileSync("b", "1234")']);
      console.log('alive');`);
    expect(await again('kill', 1)).toMatchObject({ status: null, output: '' });
    expect(filesIn(folder)).toEqual({ a: '1234', b: '12' });
  });

  it('records at each write what a real kill leaves, and can put that back', { tags: 'ci' }, async () => {
    const { writes, snapshots, again } = await record(`
      const { createServer } = await import('node:net');
      const server = createServer().listen('socket');
      fs.mkdirSync('f', { mode: 0o700 });
      const file = fs.openSync('f/a', 'w');
      fs.writeSync(file, '12345678');
      fs.renameSync('f/a', 'f/b');
      fs.linkSync('f/b', 'twin');
      fs.writeSync(file, Buffer.from('abcd'), 0, 4, 1);
      fs.writeFileSync(file, 'more');
      fs.symlinkSync('f/b', 'link');
      fs.copyFileSync('f/b', 'f/c');
      fs.appendFileSync('f/c', 'tail');
      fs.writeFileSync('f/c', 'anew');
      fs.rmSync('f', { recursive: true });
      server.close();`);
    expect(writes).toHaveLength(12);
    for (const [index, { what, states }] of writes.entries()) {
      expect((await again('kill', index)).status).toBeNull();
      const left = keyOf(snapshots.take());
      await snapshots.restore(snapshots.read(states.at(-1) ?? ''));
      expect(keyOf(snapshots.take()), what).toBe(left);
    }
  });
});

describe('interrupting each write', () => {
  /** Interrupts a script that must leave each file old or new, and must fail on a full disk. */
  function interrupt(script: string): Promise<Findings> {
    const command = commandFor(script);
    writeFileSync(join(command.folder, 'a'), 'old');
    return interruptEachWrite(command, {
      ending({ status }, isDisturbed) {
        if (isDisturbed && status === 0) throw new Error('no error');
      },
      leftovers() {
        for (const [name, text] of Object.entries(filesIn(command.folder)))
          if (!name.startsWith('.') && text !== 'old' && text !== 'new')
            throw new Error(`${name} is ${text}`);
      },
    });
  }

  it('accepts a file that is renamed into place, and checks equal states once', async () => {
    const script = `fs.writeFileSync('.unfinished-1', 'new'); fs.renameSync('.unfinished-1', 'a');`;
    expect(await interrupt(script)).toMatchObject({
      problems: [],
      counts: { writes: 2, states: 2, fullDisks: 1 },
    });
  });

  it('finds a file that is written in place, and an error that is swallowed', async () => {
    const { problems } = await interrupt(`try { fs.writeFileSync('a', 'new'); } catch {}`);
    expect(problems).toEqual(['kill during writeFile a: a is ne', 'full disk at writeFile a: no error']);
  });

  it("kills at each of a loop's writes, and fills the disk at its first and last", async () => {
    const { problems, counts } = await interrupt(`for (const name of 'abcd') fs.writeFileSync(name, 'new');`);
    expect(problems).toEqual(['a', 'b', 'c', 'd'].map((one) => `kill during writeFile ${one}: ${one} is ne`));
    expect(counts).toMatchObject({ writes: 4, places: 1, fullDisks: 2, missed: 0 });
  });
});
