import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { cacheFolderHere, runJob } from '../../src/index.ts';
import { bundleOf } from '../../src/bundle/program-cache.ts';
import { labProgram } from '../../src/bundle/programs.ts';
import { folderOf, jobFor } from '../run/echo.ts';

describe('starting a program', () => {
  it('reads it as UTF-8, and preserves its line numbers', () => {
    const program = join(
      folderOf({ 'program.cjs': `console.log(/é𝄞/.source.length);\nthrow new Error('here');` }),
      'program.cjs',
    );
    const starter = fileURLToPath(new URL('../../src/process/start-program.cjs', import.meta.url));
    const { stdout, stderr } = spawnSync(process.execPath, [starter, program, 'none'], {
      encoding: 'utf8',
      // The test runner may have turned on colours.
      env: { PATH: process.env['PATH'] },
    });
    expect(stdout).toBe('3\n');
    expect(stderr).toContain(`${program}:2`);
  });
});

describe("a run child's compiled code", () => {
  it("is cached by the first child, and doesn't affect a run", async () => {
    const job = await jobFor('export default (host: any) => { host.serve({}); return {}; };', {
      record: false,
    });
    const program = await bundleOf(labProgram(job.lab.id, job.lab.folder, []));
    const files = (): string[] =>
      readdirSync(cacheFolderHere())
        .filter((name) => name.startsWith(basename(program, '.cjs')) && name.endsWith('.compiled'))
        .map((name) => join(cacheFolderHere(), name));
    const hash = async (): Promise<string | undefined> =>
      (await runJob(job, () => undefined)).rows[0]?.traceHash;
    for (const file of files()) rmSync(file);
    const first = await hash();
    const [file = '', ...others] = files();
    expect(others).toEqual([]);
    expect(statSync(file).size).toBeGreaterThan(100_000);
    const second = await hash();
    const kept = readFileSync(file);
    const damaged = Buffer.from(kept);
    damaged.fill(0xff, 50_000, 55_000);
    writeFileSync(file, damaged);
    expect([second, await hash()]).toEqual([first, first]);
    // The cache file was recreated.
    expect(readFileSync(file).equals(damaged)).toBe(false);
    rmSync(file, { force: true });
  });
});
