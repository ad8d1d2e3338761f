import { describe, expect, test } from 'vitest';
import { circumstancesOf } from '../../src/failure/circumstances.ts';
import { runSimulation } from '../../src/node/index.ts';
import { noteScales } from '../../src/services/index.ts';
import type { RunOptions, RunPosition } from '../../src/suite/index.ts';
import { Recorder } from '../../src/trace/recorder.ts';
import { toyRun } from '../world/toy.ts';

describe('the numbers that a test drew', () => {
  const DIMENSIONS = {
    keys: { least: 1, usual: 3, most: 5_000 },
    bytes: { least: 0, usual: 20, most: 1_000 },
  };

  function hints(rounds: readonly Readonly<Record<string, number>>[], isTraceKept: boolean): string[] {
    const recorder = new Recorder();
    for (const round of rounds) {
      const note: Parameters<typeof noteScales>[0]['note'] = (text) => {
        recorder.add({ atUs: 0, kind: 'note', parent: 0, text });
        recorder.phrases.add(text);
      };
      noteScales({ note }, round, DIMENSIONS);
    }
    const run = { trace: isTraceKept ? recorder.events : [], phrases: recorder.phrases.entries() };
    return circumstancesOf(run).map(({ message }) => message);
  }

  test.each([true, false])(
    'are the unusual ones of the last round (the trace has its start: %s)',
    (isKept) => {
      const [first, second, usual] = [
        { keys: 3, bytes: 999 },
        { keys: 4_096, bytes: 20 },
        { keys: 3, bytes: 20 },
      ];
      expect(hints([second, first, second], isKept)).toEqual(['This round used keys = 4096.']);
      expect(hints([first, usual], isKept)).toEqual([]);
    },
  );
});

test('a violation found at the end of the run gets the numbers of the round in which it happened', () => {
  const recorder = new Recorder();
  for (const [atUs, numbers] of [
    [1_000, { bytes: 999 }],
    [5_000, { keys: 7 }],
  ] as const)
    noteScales({ note: (text) => void recorder.add({ atUs, kind: 'note', parent: 0, text }) }, numbers);
  recorder.add({
    atUs: 9_000,
    kind: 'violation',
    parent: 0,
    text: '',
    contradicts: [{ node: 'c1', atUs: 2_000 }],
  });
  const [scales] = circumstancesOf({ trace: recorder.events });
  expect(scales?.message).toMatch(/used bytes = 999\.$/);
});

test("the watchdog can report the drawn numbers of a run that isn't recorded", async () => {
  let last: RunPosition = { atMs: 0 };
  const guard: RunOptions['guard'] = (slice, position) => {
    slice();
    last = position();
  };
  await runSimulation(
    toyRun(
      () => ({}),
      async (world) => noteScales(world, { keys: 7 }),
      { options: { guard, record: false } },
    ),
  );
  const [scales] = circumstancesOf({ phrases: last.phrases ?? [] });
  expect([last.trace, scales?.message]).toEqual([undefined, expect.stringMatching(/used keys = 7\.$/)]);
});
