import type { AskedRun, Job, Row } from '@lockstep/test-harness/runner';
import { expect, it } from 'vitest';
import { recordFailures } from '../src/failures/artefacts.ts';
import type { Engine } from '../src/running/engine.ts';
import type { Loaded } from '../src/running/implementation.ts';

const RUN = { test: 'raft/B/rejoin', seed: '1' };
const loaded = {
  lab: { dialect: { id: 'go' } },
  bundle: {},
  source: { kind: 'folder' },
  layers: {},
  suites: [],
} as unknown as Loaded;
const verdict = { status: 'fail', kind: 'liveness', property: 'agreement', message: '', atMs: 0 };

it.each([
  ['in full', 1000, 1e5, [RUN]],
  ['thinly', 100_000, 1e7, [{ ...RUN, thinUntil: 98_500, samplesFloods: true }]],
  ['only in a replay', 500_000, 1e7, []],
  ['only in a replay', 1000, 1e9, []],
])('a timeout in Go is recorded %s after %i messages with %i bytes', async (_, messages, bytes, expected) => {
  const asked: AskedRun[] = [];
  const engine = {
    runIdentity: () => '',
    runJob: ({ runs }: Job) => asked.push(...runs),
  } as unknown as Engine;
  const row = {
    ...RUN,
    verdict,
    traceHash: 'a',
    counters: { events: messages, messages, bytes },
    reached: [],
    bounds: [],
  };
  const { failures } = await recordFailures(engine, loaded, [], [row as unknown as Row]);
  expect([asked, failures.length]).toEqual([expected, 1]);
});

it.each([
  ['fills the heap', 'crash', 'bounded memory/full', 'liveness'],
  ['uses up the time of a run', 'hang', 'yields control/run', 'liveness'],
  ['hangs in one event, as inspect() can', 'hang', 'yields control/event on node', 'hang'],
])('if the recording of a timeout %s, the report has the right verdict', async (_, kind, id, expected) => {
  const row = { ...RUN, verdict, traceHash: 'a', counters: { events: 1 }, reached: [], bounds: [] };
  const lost = {
    ...row,
    verdict: { ...verdict, kind, phrase: { id: `runner/${id}`, values: {} } },
    traceHash: '',
  };
  const engine = {
    runIdentity: () => '',
    runJob: (_job: Job, onRow: (row: unknown) => void) => onRow(lost),
  } as unknown as Engine;
  const { failures } = await recordFailures(engine, loaded, [], [row as unknown as Row]);
  expect(failures.map((failure) => failure.verdict.kind)).toEqual([expected]);
});
