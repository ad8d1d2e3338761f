import type { RequestedRun, Job, Row } from '@lockstep/test-harness/runner';
import { expect, it } from 'vitest';
import { recordFailures } from '../src/failures/artefacts.ts';
import type { Engine } from '../src/running/engine.ts';
import { ReferenceCache, type LoadedImplementation } from '../src/running/implementation.ts';
import { engine as local } from '../src/running/local-engine.ts';

const RUN = { test: 'raft/B/rejoin', seed: '1' };
const cache = new ReferenceCache(local, await local.discoverLabs('raft'));

it.each([
  ['in full', 1000, 1e5, [RUN]],
  ['thinly', 100_000, 1e7, [{ ...RUN, thinUntil: 98_500, samplesFloods: true }]],
  ['only in a replay', 500_000, 1e7, []],
  ['only in a replay', 1000, 1e9, []],
])('a timeout in Go is recorded %s after %i messages with %i bytes', async (_, messages, bytes, expected) => {
  const asked: RequestedRun[] = [];
  const engine = {
    runIdentity: () => '',
    runJob: ({ runs }: Job) => asked.push(...runs),
  } as unknown as Engine;
  const loaded = {
    lab: { dialect: { id: 'go' } },
    bundle: {},
    source: { kind: 'folder' },
    layers: {},
    suites: [],
  } as unknown as LoadedImplementation;
  const verdict = { status: 'fail', kind: 'liveness', property: 'agreement', message: '', atMs: 0 };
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
] as const)(
  'if the recording of a timeout %s, the report has the right verdict',
  async (_, kind, id, expected) => {
    const loaded: LoadedImplementation = {
      lab: cache.lab('raft'),
      bundle: await cache.bundle('raft'),
      source: { kind: 'reference' },
      layers: {},
      suites: [],
    };
    const verdict = {
      status: 'fail',
      kind: 'liveness',
      property: 'agreement',
      message: '',
      atMs: 0,
    } as const;
    const counters = { calls: 0, messages: 0, bytes: 0, events: 1, timers: 0, diskWrites: 0, diskBytes: 0 };
    const row: Row = {
      ...RUN,
      verdict,
      counters,
      traceHash: 'a',
      reached: [],
      bounds: [],
      faults: {},
      plan: null,
      simulatedMs: 0,
      wallMs: 0,
    };
    const phrase = { id: `runner/${id}`, values: {} };
    const lost: Row = { ...row, verdict: { ...verdict, kind, phrase }, traceHash: '' };
    const runJob: Engine['runJob'] = (_job, onRow) => {
      onRow(lost);
      return Promise.resolve({ rows: [lost], cpuMs: 0 });
    };
    const { failures } = await recordFailures({ ...local, runJob }, loaded, [], [row]);
    expect(failures.map((failure) => failure.verdict.kind)).toEqual([expected]);
  },
);
