import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { discoverLabs, type LabInfo } from '@lockstep/test-harness/runner';
import { afterAll, describe, expect, test } from 'vitest';
import { typeErrors } from '../src/testing/types/typecheck.ts';
import { lockstep, ROOT } from './run-cli.ts';

const COMPILER = join(ROOT, 'node_modules/typescript-native/bin/tsc');

const outside = mkdtempSync(join(tmpdir(), 'lockstep-types-'));
afterAll(() => rmSync(outside, { recursive: true }));

async function errorsOf(files: Readonly<Record<string, string>>): Promise<string[]> {
  const folder = mkdtempSync(join(outside, 'mine-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return typeErrors(folder, { entry: 'raft.ts' } as LabInfo);
}

/** The labs whose suites import from the most other labs. A full run checks all labs. */
const IMPORTING = ['paxos', 'shardkv'];

test('the first hidden test of each lab has all of its types', async () => {
  const labs = (await discoverLabs()).map(({ id }) => id);
  for (const lab of process.env['LOCKSTEP_FULL'] === '1' ? labs : IMPORTING) {
    const folder = join(outside, `hidden-${lab}`);
    expect(await lockstep(['new', lab, folder, '--suite'], { cwd: outside })).toMatchObject({ status: 0 });
    const { stdout } = spawnSync(process.execPath, [COMPILER, '--noEmit', '-p', folder], {
      encoding: 'utf8',
    });
    expect(stdout, lab).toBe('');
  }
});

describe('the type check of a submission', () => {
  test('knows the API by the path that an editor adds, too', async () => {
    const errors = await errorsOf({
      'raft.ts':
        "import { SHARDS } from './.lockstep-api';\nexport const n: number = SHARDS;\nexport * from './rpc/a';",
      'rpc/a.ts':
        "import { RpcError } from '../.lockstep-api/errors.js';\nexport const e: number = RpcError;",
    });
    expect(errors).toEqual([expect.stringMatching(/^rpc\/a\.ts:2:14: Type 'typeof RpcError'/)]);
  });

  test('follows its imports, and knows the API', async () => {
    const files = {
      'raft.ts': `import type { Host } from '@lockstep/api';
        import { two } from './lib/two.js';
        import data from './data.json';
        export default (host: Host): number => host.id + two + data.three;`,
      'lib/two.ts': 'export const two = 2;\nexport const three: string = 3;',
      'data.json': '{ "three": 3 }',
    };
    expect(await errorsOf(files)).toEqual([
      expect.stringMatching(/^lib\/two\.ts:2:14: Type 'number' is not assignable/),
      expect.stringMatching(/^raft\.ts:4:\d+: Type 'string' is not assignable to type 'number'/),
    ]);
  });

  test('gives the same result for the same code, and a new one after a change', async () => {
    const wrong = { 'raft.ts': `export const n: number = 'one';` };
    const first = await errorsOf(wrong);
    expect(first).toHaveLength(1);
    expect(await errorsOf(wrong)).toEqual(first);
    expect(await errorsOf({ 'raft.ts': `export const n: number = 1;` })).toEqual([]);
  });

  test("doesn't open or quote any outside file that the code refers to", async () => {
    writeFileSync(join(outside, 'secret.json'), '{ "canary": 1 }');
    writeFileSync(join(outside, 'secret.d.ts'), 'declare const secret: { canary: 1 };');
    const errors = await errorsOf({
      'raft.ts': `/// <reference path="../secret.d.ts" />
        import other from '../secret.json';
        import more from 'hidden';
        export const all: string[] = [secret, other, more];`,
      'tsconfig.json': JSON.stringify({
        extends: '../settings.json',
        compilerOptions: { paths: { hidden: [join(outside, 'secret.json')] } },
      }),
    });
    expect(errors).not.toEqual([]);
    expect(errors.join('\n')).not.toContain('canary');
  });

  test("doesn't suggest installing packages that wouldn't help", async () => {
    expect(await errorsOf({ 'raft.ts': 'export default process.env;' })).toEqual([
      expect.stringMatching(
        /^raft.ts:1:24: `process` isn't available in a solution, because .* Use a constant/,
      ),
    ]);
  });
});
