import { isText, MessageError } from '@lockstep/sentences';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { OVERLAY, withOverlay } from '../src/build/overlay.ts';
import { findToolchain } from '../src/build/toolchain.ts';
import { yearNamed, type Year } from '../src/years.ts';
import { solutionFor } from '../src/labs/index.ts';
import { programsOf, type Files, type Solution } from '../src/source/solution.ts';
import { makeWorkspace } from '../src/source/workspace.ts';
import {
  AS_IN_2016,
  AS_IN_2020,
  AS_IN_2021,
  AS_IN_2024,
  AS_IN_2026,
  SHARDS_IN_2024,
  SINGLE_OF_2024,
  SINGLE_OF_2026,
} from './earlier-years.ts';
import { needGo, planted, type Edit } from './example.ts';

beforeEach(needGo);

// The example and the glue compile only together, in a workspace.
test.each(['raft', 'kv'])('go vet accepts the example and the glue of %s', (lab) => vetLab(lab, []));

describe('go vet accepts the glue', { tags: 'full' }, () => {
  test.each([
    ['mapreduce', 2025, []],
    ['raft', 2016, AS_IN_2016],
    ['raft', 2020, AS_IN_2020],
    ['kv', 2021, AS_IN_2021],
    ['kv', 2024, [...AS_IN_2024, ...SINGLE_OF_2024]],
    ['kv', 2026, [...AS_IN_2026, ...SINGLE_OF_2026]],
    ['shardkv', 2024, SHARDS_IN_2024],
    ['shardkv', 2025, []],
  ])('of %s in %i', (lab, year, edits) => vetLab(lab, edits, year));
});

async function vetLab(lab: string, edits: readonly Edit[], name?: number): Promise<void> {
  const { files } = await planted(edits);
  const whole = solutionFor(lab, files);
  if (isText(whole)) throw new MessageError(whole);
  const year = yearNamed(name ?? whole.years[0]?.name);
  for (const { solution } of programsOf(whole, year)) {
    if (isText(solution)) throw new MessageError(solution);
    vet(files, solution, year);
  }
}

function vet(files: Files, solution: Solution, year: Year): void {
  const { root, minor, version } = findToolchain();
  const isStandard = (path: string) => existsSync(join(root, 'src', path));
  const cwd = mkdtempSync(join(tmpdir(), 'vet-'));
  const workspace = withOverlay(makeWorkspace(files, solution, { year, minor, isStandard }), {
    root,
    version,
  });
  const flags = workspace.has(OVERLAY) ? ['-overlay', OVERLAY] : [];
  for (const [path, text] of workspace) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0', GOPROXY: 'off' };
  const { status, stderr } = spawnSync('go', ['vet', ...flags, '.', 'solution/...'], {
    cwd,
    env,
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([0, '']);
}
