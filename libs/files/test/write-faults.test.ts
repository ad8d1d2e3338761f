import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { faultsOf, runWatched, type WatchedRun, type WriteFault } from './support/write-faults.ts';

/** Runs a script in an empty folder, and returns the files that it leaves. */
async function run(
  script: string,
  fault?: WriteFault,
): Promise<WatchedRun & { files: Record<string, string> }> {
  const folder = mkdtempSync(join(tmpdir(), 'write-faults-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const args = ['--input-type=module', '-e', `import fs from 'node:fs'; ${script}`];
  const ended = await runWatched({ args, folder }, fault);
  const files = readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
  return { ...ended, files: Object.fromEntries(files) };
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
    const whole = await run(EACH_STYLE);
    expect(whole.writes).toEqual(['writeFile a', 'open b', 'write b', 'open c', 'write c', 'rename d']);
    expect(whole.files).toEqual({ a: '1234', b: '1234', d: '1234' });
    expect(faultsOf(whole)).toHaveLength(12);
    expect(faultsOf(whole, 2)).toEqual([
      { kind: 'kill', at: 2 },
      { kind: 'full disk', at: 4 },
    ]);
  });

  it('gives a short write, and then keeps the disk full', async () => {
    const { output, files } = await run(EACH_STYLE, { kind: 'full disk', at: 3 });
    expect(output).toContain('ENOSPC');
    expect(files).toEqual({ a: '1234', b: '12' });
  });

  it("kills the whole command in the middle of a child's write", async () => {
    const script = `
      fs.writeFileSync('a', '1234');
      const { spawnSync } = await import('node:child_process');
      spawnSync(process.execPath, ['-e', 'fs.writeFileSync("b", "1234")']);
      console.log('alive');`;
    expect(await run(script, { kind: 'kill', at: 2 })).toMatchObject({
      status: null,
      output: '',
      files: { a: '1234', b: '12' },
    });
  });
});
