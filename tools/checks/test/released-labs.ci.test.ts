import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../src/files.ts';
import { releasedDeclarations } from '../src/promise/declarations.ts';
import { RELEASED_LABS } from '../src/promise/released-labs.ts';

test("the labs of every release compile against today's packages", () => {
  // Inside the repository, imports find its packages.
  const folder = join(ROOT, 'dist/released-labs');
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const version of ['1.0.0', ...releasedDeclarations().keys()]) {
    const frozen = brotliDecompressSync(readFileSync(join(ROOT, RELEASED_LABS, `${version}.json.br`)));
    const sources: Record<string, string> = JSON.parse(frozen.toString());
    expect(sources).toHaveProperty(['labs/dynamo/lab.ts']);
    for (const [path, source] of Object.entries(sources)) {
      mkdirSync(dirname(join(folder, version, path)), { recursive: true });
      writeFileSync(join(folder, version, path), source);
    }
  }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ extends: '../../tsconfig.base.json' }));
  const args = [join(ROOT, 'node_modules/typescript-native/bin/tsc'), '--checkers', '1', '-p', folder];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
});
