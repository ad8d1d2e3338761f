/** One test's result on one version of the code. */
export interface StoredRun {
  readonly test: string;
  /** The fingerprint of the code. */
  readonly code: string;
  /** In ms since 1970. */
  readonly at: number;
}

/** Returns each test's latest run. */
export function runsThatMatter(runs: readonly StoredRun[]): StoredRun[] {
  return runs.filter((run) => runs.findLast(({ test }) => test === run.test) === run);
}
