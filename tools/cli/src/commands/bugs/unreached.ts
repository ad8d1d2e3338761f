import type { Row } from '@lockstep/test-harness/runner';
import type { RunTests, Trial } from '../../failures/kill-rate.ts';

/**
 * Detects bugs that no test reaches. With such a bug, every run has the same trace hash as the reference's. The
 * reference runs only once, the first time that a bug isn't caught.
 */
export class ReferenceRuns {
  readonly #run: RunTests;
  #hashes: Promise<ReadonlyMap<string, string>> | undefined;

  /** @param run runs the unchanged reference. */
  constructor(run: RunTests) {
    this.#run = run;
  }

  /** Reports whether all runs on the matrix seeds are identical to the reference's. */
  async areThoseOf({ matrixRuns, matrixSeeds, failures }: Trial, tests: readonly string[]): Promise<boolean> {
    if (failures.length > 0) return false;
    this.#hashes ??= this.#run(tests, matrixSeeds).then(
      (rows) => new Map(rows.map((row) => [keyOf(row), row.traceHash])),
    );
    const hashes = await this.#hashes;
    return matrixRuns.every((row) => hashes.get(keyOf(row)) === row.traceHash);
  }
}

function keyOf({ test, seed }: Pick<Row, 'test' | 'seed'>): string {
  return `${test} ${seed}`;
}
