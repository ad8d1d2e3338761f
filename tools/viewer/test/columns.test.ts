import { TRACE_KINDS, type StateChange, type TraceEvent } from '@lockstep/test-harness/trace';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pack, unpack } from '../src/columns.ts';
import type { RunView } from '../src/index.ts';

const EMPTY: RunView = {
  lab: 'raft',
  test: { id: 'raft/A/x', title: 'X', about: '' },
  seed: '1',
  implementation: 'reference',
  nodes: [],
  trace: [],
  states: [],
  why: [],
  commands: [],
  notes: [],
};

const event: fc.Arbitrary<TraceEvent> = fc.record(
  {
    sequence: fc.nat(),
    atUs: fc.nat(),
    kind: fc.constantFrom(...TRACE_KINDS),
    text: fc.string(),
    node: fc.string(),
    message: fc.string(),
  },
  { requiredKeys: ['sequence', 'atUs', 'kind', 'text'] },
);

const change = fc.oneof(
  fc.tuple(fc.nat(), fc.nat(), fc.string(), fc.string(), fc.option(fc.string())),
  fc.tuple(fc.nat(), fc.nat(), fc.string(), fc.string(), fc.option(fc.string()), fc.string()),
) as fc.Arbitrary<StateChange>;

test('a run is unchanged after being packed and unpacked', async () => {
  await fc.assert(
    fc.property(fc.array(event), fc.array(change), (trace, states) => {
      const run = { ...EMPTY, trace, states };
      expect(unpack(JSON.parse(JSON.stringify(pack(run))))).toEqual(run);
    }),
    { numRuns: 200, seed: 1 },
  );
});
