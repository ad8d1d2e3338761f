import { buildSources, discoverLabs, readSubmission, runJob, type Row } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { go } from '../src/index.ts';

const PACKAGE = join(import.meta.dirname, '..');
const hasGo = spawnSync('go', ['version']).status === 0;

/** Builds the example, with one piece of its text replaced. */
async function built(from = '', to = ''): ReturnType<typeof buildSources> {
  const read = await readSubmission({ name: 'example', path: join(PACKAGE, 'example') }, { isOwn: true });
  if (!read.ok) throw new Error(read.message);
  const text = read.sources.files.get('raft1/raft.go') ?? '';
  expect(text).toContain(from);
  const files = new Map([...read.sources.files, ['raft1/raft.go', text.replace(from, to)]]);
  return go.build({ ...read.sources, files }, { id: 'raft' });
}

async function rowsOf(tests: readonly string[], from?: string, to?: string): Promise<readonly Row[]> {
  const [[lab], outcome] = [await discoverLabs('raft'), await built(from, to)];
  if (lab === undefined || !outcome.ok) throw new Error(JSON.stringify(outcome));
  const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
  const runs = tests.map((test) => ({ test: `raft/${test}`, seed: '1' }));
  const job = { lab: { ...lab, dialect }, implementation: outcome.bundle, layers: {}, runs };
  const { rows, internalError } = await runJob(job, () => undefined);
  expect(internalError).toBeUndefined();
  return rows;
}

describe('a Raft in Go', () => {
  beforeEach((context) => context.skip(!hasGo, "Go isn't installed"));

  it('passes, and has the same trace hash when a run is repeated', async () => {
    const rows = await rowsOf(['C/persist-1', 'D/snapshot-install-crash', 'C/persist-1']);
    expect(rows.map(({ verdict }) => verdict.status)).toEqual(['pass', 'pass', 'pass']);
    expect(rows[2]?.traceHash).toBe(rows[0]?.traceHash);
  });

  it("loses a vote that it doesn't save", async () => {
    const [row] = await rowsOf(
      ['C/persist-vote'],
      'r.commit, r.applied =',
      'r.votedFor = -1; r.commit, r.applied =',
    );
    expect(row?.verdict).toMatchObject({ property: 'election safety' });
  });

  it('has the line of a panic', async () => {
    const [row] = await rowsOf(['A/initial-election'], 'own := r.termAt(r.last())', 'own := r.termAt(7)');
    expect(row?.verdict).toMatchObject({
      kind: 'crash',
      stack: expect.stringMatching(/RequestVote \(raft1.raft.go:\d+/),
    });
  });

  it('shows the blocked goroutines if it holds its lock while it applies', async () => {
    const [row] = await rowsOf(
      ['D/snapshot-basic'],
      'r.mu.Unlock()\n\t\tapplyCh <- message\n\t\tr.mu.Lock()',
      'applyCh <- message',
    );
    expect(row?.verdict).toMatchObject({
      kind: 'liveness',
      stack: expect.stringMatching(/chan send\]\n.*deliver/),
    });
  });

  it('may wait for another goroutine in a busy loop', async () => {
    const [row] = await rowsOf(['B/basic-agree'], 'r.committed.Wait()', 'r.mu.Unlock(); r.mu.Lock()');
    expect(row?.verdict).toEqual({ status: 'pass' });
  });

  it("gets Go's own message for a compile error", async () => {
    expect(await built('r.postpone()', 'r.later()')).toMatchObject({
      message: expect.stringMatching(/^raft1.raft.go:\d+:4: r.later undefined/),
    });
  });

  it('is formatted and vetted, like the packages that replace the course’s', () => {
    expect(spawnSync('gofmt', ['-l', PACKAGE], { encoding: 'utf8' }).stdout).toBe('');
    const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' };
    const vetted = spawnSync('go', ['vet', './...'], { cwd: join(PACKAGE, 'guest'), env, encoding: 'utf8' });
    expect([vetted.status, vetted.stderr]).toEqual([0, '']);
  });
});
