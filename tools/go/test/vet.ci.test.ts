import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { findToolchain } from '../src/build/toolchain.ts';
import { editionNamed } from '../src/editions.ts';
import { solutionFor } from '../src/labs/index.ts';
import { makeWorkspace } from '../src/source/workspace.ts';
import { needGo, planted } from './example.ts';

beforeEach(needGo);

// The example and the glue compile only together, in a workspace.
test.each(['raft', 'kv'])('go vet accepts the example and the glue of %s', async (lab) => {
  const { files } = await planted([]);
  const solution = solutionFor(lab, files);
  if (typeof solution === 'string') throw new Error(solution);
  const { root, minor } = findToolchain();
  const edition = editionNamed(solution.editions[0]?.name);
  const isStandard = (path: string) => existsSync(join(root, 'src', path));
  const cwd = mkdtempSync(join(tmpdir(), 'vet-'));
  for (const [path, text] of makeWorkspace(files, solution, { edition, minor, isStandard })) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0', GOPROXY: 'off' };
  const { status, stderr } = spawnSync('go', ['vet', '.', 'solution/...'], { cwd, env, encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
});
