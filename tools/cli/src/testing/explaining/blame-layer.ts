/* A pass on another layer proves nothing, because that layer changes all the timing. So we examine the layer itself. */
import { msg } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { engine, jobBase, recordFailures, runMany, testsOf, type LoadedImplementation } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { BROKEN_LOG, wrap, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { failuresOfCode, type KnownFailure } from '../../code/known-failures.ts';
import { assignedLab, labOfLayer, onOurLayers } from '../../code/layers.ts';
import { outputFolder } from '../../code/output-folder.ts';
import { replayCommand } from '../../failures/failure-view.ts';
import { writeFailures } from '../../failures/write-failures.ts';
import { usableLabs } from '../../labs/choose.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { SEARCH_MINUTES } from '../../terminal/seed-option.ts';
import { nextCommand, shellWord, shortPath } from '../../terminal/shell.ts';
import type { SuiteRun } from '../plan/prepare.ts';

/** Names a lower layer of the student's that broke its contract in the failing run, or that fails its own tests. */
export async function blameLayer(
  io: Io,
  { loaded, options }: SuiteRun,
  { verdict }: Failure,
  signal: AbortSignal,
): Promise<void> {
  for (const [id, { path, bundle }] of Object.entries(loaded.layers)) {
    if (path === undefined || verdict.notImplemented === true || signal.aborted) continue;
    const labs = await usableLabs();
    const lab = labOfLayer(labs, assignedLab(labs, loaded.lab, id), path);
    const show = (text: string, command: string): void =>
      io.out(`\n${wrap(text, io.columns).join('\n')}\n  ${io.colors.bold(command)}`);
    const isLog = lab.layers.length === 0;
    if (isLog && verdict.explanation?.property === BROKEN_LOG) {
      show(
        localize(
          io,
          msg`The bug is in a lower layer: your ${lab.id} broke its contract in this run. Test it on its own:`,
        ),
        nextCommand(io, `test ${lab.id} --impl ${shellWord(path)} --minutes ${SEARCH_MINUTES}`),
      );
      continue;
    }
    // On the student's own layers, a failure could be theirs.
    const ours = Object.entries(onOurLayers(loaded).layers).filter(
      ([below, one]) => lab.layers.includes(below) && one.path === undefined,
    );
    if (ours.length < lab.layers.length) continue;
    const layer: LoadedImplementation = {
      lab,
      bundle,
      source: { kind: 'folder', path },
      layers: Object.fromEntries(ours),
      suites: [],
    };
    const known = (): KnownFailure | undefined => failuresOfCode(layer).find((one) => mayHarm(one.verdict));
    if (known() === undefined)
      await withStatusMessage(io, 'testing the lower layer', testLayer(io, layer, options.jobs, signal));
    const own = known();
    if (own !== undefined)
      show(
        localize(
          io,
          msg`The bug may be in a lower layer: your ${lab.id} fails its own test ${own.test}. To see that
              failure:`,
        ),
        replayCommand(io, shortPath(own.file), path),
      );
  }
}

/** A layer that only costs too much, or lacks a part that the failing run didn't call, still keeps its contract. */
function mayHarm({
  kind,
  notImplemented,
}: {
  readonly kind: string;
  readonly notImplemented?: true;
}): boolean {
  return kind !== 'budget' && notImplemented !== true;
}

/** Runs a layer's tests with one seed, and saves the first failure. A version that has passed isn't tested again. */
async function testLayer(
  io: Io,
  layer: LoadedImplementation,
  parallel: number,
  signal: AbortSignal,
): Promise<void> {
  const passed = resolve(outputFolder(layer), 'passed', layer.bundle.hash);
  if (existsSync(passed)) return;
  const [tests, found] = [testsOf(layer.lab), new AbortController()];
  const fails = ({ verdict }: Row): boolean => verdict.status === 'fail' && mayHarm(verdict);
  const { rows } = await runMany(
    engine,
    jobBase(layer),
    tests.map(({ id }) => ({ test: id, seed: '1' })),
    {
      parallel,
      signal: AbortSignal.any([signal, found.signal]),
      onRow: (row) => fails(row) && found.abort(),
    },
  );
  if (signal.aborted) return;
  const { failures } = await recordFailures(engine, layer, tests, rows.filter(fails).slice(0, 1), {
    isRecorded: false,
  });
  await writeFailures(io, failures, layer, { hasPages: false, isRare: () => false });
  if (failures.length === 0) writeWhole(passed, '', { isScratch: true });
}
