import type { Apply, Raft } from '@lockstep/api';
import { expect, test } from 'vitest';
import { concatenate, decodeMessage, splitEntries } from '../src/backup/entries.ts';
import { Pins } from '../src/backup/pins.ts';
import { Recorder } from '../src/backup/recorder.ts';
import type { Position } from '../src/backup/recorder.ts';

/** Starts a recorder on a fake log. `recorded` lists the recorded indexes, with snapshots negated. */
async function start() {
  const recorder = new Recorder();
  let bring: Apply = () => undefined;
  const raft: Raft = {
    start: () => undefined,
    status: () => ({ term: 1, isLeader: true }),
    snapshot: () => undefined,
  };
  const startRaft = async (apply: Apply): Promise<Raft> => ((bring = apply), raft);
  const above = await recorder.start(startRaft, { apply: () => undefined, options: {} }, []);
  const recorded = (after?: Position): number[] =>
    recorder
      .record(after)
      .pieces.flatMap(splitEntries)
      .map((entry) => {
        const { kind, index } = decodeMessage(entry);
        return kind === 'snapshot' ? -index : index;
      });
  const append = (from: number, to: number): void => {
    for (let index = from; index <= to; index++)
      void bring({ kind: 'command', index, term: 1, command: index });
  };
  return { above, recorded, append, recorder, bring: (...args: Parameters<Apply>) => bring(...args) };
}

const between = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, n) => from + n);

test('a recording has the last snapshot and all later entries, or only those that the reader lacks', async () => {
  const { above, recorded, append, bring } = await start();
  append(1, 3_000);
  expect(recorded()).toEqual(between(1, 3_000));
  expect(recorded({ index: 1_500, term: 1 })).toEqual(between(1_501, 3_000));
  expect(recorded({ index: 2_999, term: 1 })).toEqual([3_000]);
  expect(recorded({ index: 3_000, term: 1 })).toEqual([]);
  // This position comes from a different history.
  expect(recorded({ index: 1_500, term: 2 })).toEqual(between(1, 3_000));

  above.snapshot(2_000, 'state');
  expect(recorded()).toEqual([-2_000, ...between(2_001, 3_000)]);
  expect(recorded({ index: 1_500, term: 1 })).toEqual([-2_000, ...between(2_001, 3_000)]);
  expect(recorded({ index: 2_500, term: 1 })).toEqual(between(2_501, 3_000));
  void bring({ kind: 'snapshot', index: 5_000, term: 2, data: 'from the leader' });
  append(5_001, 5_002);
  expect(recorded()).toEqual([-5_000, 5_001, 5_002]);
});

const STATE = 'x'.repeat(500_000);

test('twenty readers that give up share one copy of the store, and each could still finish', async () => {
  const { above, append, recorder } = await start();
  const pins = new Pins(() => 0);
  append(1, 1);
  above.snapshot(1, STATE);
  const taken = between(2, 21).map((index) => {
    append(index, index);
    const { pieces } = recorder.record();
    return { ...pins.add(pieces), whole: concatenate(pieces) };
  });
  expect(pins.retainedBytes).toBeLessThan(1.01 * STATE.length);
  for (const { id, bytes, whole } of taken) {
    const read = [0, bytes - 30, bytes - 5].map((from, n, all) =>
      pins.read(id, from, (all[n + 1] ?? bytes) - from),
    );
    expect(Buffer.compare(concatenate(read.flatMap((piece) => piece ?? [])), whole)).toBe(0);
  }
  expect(pins.retainedBytes).toBe(0);
});

test('abandoned recordings never take more than three copies, and an active reader keeps its own', () => {
  let nowMs = 0;
  const pins = new Pins(() => nowMs);
  const active = pins.add([new Uint8Array(1_000_000)]);
  for (const offset of between(0, 19)) {
    pins.add([new Uint8Array(1_000_000)]);
    expect(pins.read(active.id, offset, 1)).toHaveLength(1);
    expect(pins.retainedBytes).toBeLessThanOrEqual(3_000_000);
  }
  nowMs += 600_001;
  pins.expire();
  expect(pins.retainedBytes).toBe(0);
});
