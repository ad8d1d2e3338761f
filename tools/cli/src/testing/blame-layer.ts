import { engine, jobBase, runMany, type Loaded } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { said, type Io } from '../terminal/io.ts';
import { ownCommand, shellWord } from '../terminal/shell.ts';

/** Runs that fail with the given layers, but pass with the reference layers. */
export interface ProbablyBelow {
  readonly tests: readonly string[];
  /** The layers that aren't references: each id, and its folder as the user typed it. */
  readonly layers: readonly (readonly [id: string, path: string])[];
}

/** How many failing runs to repeat. */
const MAX_RUNS = 5;

/**
 * Repeats the first failing runs on the reference implementations of the layers below. If a test then passes, the
 * fault is in a lower layer or in how the two interact.
 */
export async function blameLayer(
  loaded: Loaded,
  failing: readonly Pick<Row, 'test' | 'seed'>[],
  parallel: number,
  signal: AbortSignal,
): Promise<ProbablyBelow | undefined> {
  const layers = Object.entries(loaded.layers).flatMap(([id, { path }]) =>
    path === undefined ? [] : [[id, path] as const],
  );
  if (layers.length === 0 || failing.length === 0 || signal.aborted) return undefined;
  const references = Object.fromEntries(
    Object.entries(loaded.layers).map(([id, { bundle, reference }]) => [id, { bundle: reference ?? bundle }]),
  );
  const runs = failing.slice(0, MAX_RUNS).map(({ test, seed }) => ({ test, seed }));
  const { rows } = await runMany(engine, jobBase({ ...loaded, layers: references }), runs, {
    parallel,
    signal,
  });
  const tests = rows.filter(({ verdict }) => verdict.status === 'pass').map(({ test }) => test);
  return tests.length === 0
    ? undefined
    : { tests: runs.map(({ test }) => test).filter((id) => tests.includes(id)), layers };
}

/** Prints which layer to suspect, and the command that tests it. */
export function showBlamedLayer(io: Io, { tests, layers }: ProbablyBelow): void {
  const names = layers.map(([id]) => id).join(' and ');
  io.out('');
  io.out(
    said(
      io,
      `The bug is probably in a lower layer. With the reference ${names} and the same seeds, these tests ` +
        `pass: ${tests.join(', ')}.`,
    ),
  );
  for (const [id, path] of layers)
    io.out(
      `  ${said(io, 'Test yours')}: ${io.colors.bold(`${ownCommand()} test ${id} --impl ${shellWord(path)}`)}`,
    );
}
