import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DEFAULT_FAULTS, runChaos } from '../src/index.ts';
import type { ChaosOutcome } from '../src/index.ts';

/** A server that closes every connection. */
const server = createServer((socket) => socket.destroy());
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-chaos-'));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});

afterAll(async () => {
  await new Promise((resolve) => server.close(resolve));
  rmSync(folder, { recursive: true, force: true });
});

function run(out: string): Promise<ChaosOutcome> {
  const { port } = server.address() as AddressInfo;
  return runChaos({
    target: { redis: { host: '127.0.0.1', port } },
    faults: DEFAULT_FAULTS,
    seed: '1',
    seconds: 1,
    folder: out,
    signal: new AbortController().signal,
  });
}

test('a folder with other files in it is left unchanged', async () => {
  const theirs = join(folder, 'theirs');
  mkdirSync(join(theirs, 'cluster'), { recursive: true });
  await expect(run(theirs)).rejects.toThrow('theirs contains other files');
  writeFileSync(join(theirs, 'history.jsonl'), '');
  writeFileSync(join(theirs, 'notes.md'), '');
  await expect(run(theirs)).rejects.toThrow('theirs contains other files');
  expect(readdirSync(theirs).sort()).toEqual(['cluster', 'history.jsonl', 'notes.md']);
});

test('an unresponsive server is reported immediately, and the next run can reuse the folder', async () => {
  const out = join(folder, 'out');
  await expect(run(out)).rejects.toThrow(/127\.0\.0\.1:\d+ is not responding: /);
  await expect(run(out)).rejects.toThrow(/127\.0\.0\.1:\d+ is not responding: /);
});
