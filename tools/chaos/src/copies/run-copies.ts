import { join } from 'node:path';
import { writeWhole } from '@lockstep/files';
import { makeRandom } from '@lockstep/host';
import type { Note } from '../faults/stage.ts';
import { emptyFolder, FAULTS } from '../folder.ts';
import type { ChaosOptions } from '../run-chaos.ts';
import type { ChaosCluster } from '../staged-cluster.ts';
import { Scenes } from './scenes.ts';
import { Violation } from './store.ts';

/** The options of `runCopies`. */
export interface CopiesOptions extends Omit<ChaosOptions, 'target' | 'faults'> {
  readonly target: ChaosCluster;
}

/** The outcome of `runCopies`. */
export interface CopiesOutcome {
  /** The number of scenes that were played to their end. */
  readonly scenes: number;
  /** The number of reads and writes that have returned. */
  readonly operations: number;
  /** How often a store, its standby or a backup has rightly refused. */
  readonly refusals: number;
  /** The broken promise that ended the run, if any. */
  readonly violation?: string;
}

/**
 * Rolls back and clones a store's folders until time is up or a promise is broken. The scenes take turns, so a short
 * run has each kind. They and the refusals are logged in `faults.txt`.
 *
 * @throws `ChaosRefused` if the folder contains other files.
 */
export async function runCopies(options: CopiesOptions): Promise<CopiesOutcome> {
  const { folder, target, signal, events, seconds, seed } = options;
  await emptyFolder(folder);
  const began = performance.now();
  const notes: string[] = [];
  const note: Note = (what, fault) => {
    notes.push(`${(performance.now() - began).toFixed(0)} ms  ${what}\n`);
    events?.noted?.(what, fault);
  };
  const outcome = { scenes: 0, operations: 0, refusals: 0 };
  const random = makeRandom(`${seed} copies`);
  await using scenes = new Scenes({
    target,
    signal,
    random,
    note,
    folder: join(folder, 'cluster'),
    counted: (operations) => {
      outcome.operations += operations;
      events?.answered?.(outcome.operations);
    },
    refused: (reason) => {
      outcome.refusals++;
      note(`refused: ${reason}`);
    },
  });
  try {
    await scenes.begin();
    const { all } = scenes;
    const first = makeRandom(`${seed} scenes`).integer(0, all.length - 1);
    for (const deadline = performance.now() + seconds * 1000; performance.now() < deadline; outcome.scenes++)
      await all[(first + outcome.scenes) % all.length]?.();
    return outcome;
  } catch (error) {
    if (signal.aborted) return outcome;
    if (!(error instanceof Violation)) throw error;
    note(`violation: ${error.message}`);
    return { ...outcome, violation: error.message };
  } finally {
    writeWhole(join(folder, FAULTS), notes.join(''));
  }
}
