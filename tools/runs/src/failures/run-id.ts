/* A teacher's answer is one command, so a short id stands in for the hashes in the failure's file. */
import type { Failure } from '@lockstep/test-harness/trace';

/** The part of a failure's file that a test and a seed leave open. */
export interface RunHashes extends Pick<Failure, 'traceHash'> {
  readonly implementation: Pick<Failure['implementation'], 'hash'>;
  readonly layers: Readonly<Record<string, Omit<Failure['layers'][string], 'name'>>>;
}

const DIGITS = 8;

/** Starts a {@link runId} if the trace's hash is unknown. */
export const NO_TRACE: string = '0'.repeat(DIGITS);

/** Matches a {@link runId}. */
export const RUN_ID: RegExp = /^[\da-f]{8}(?:-[\da-f]{8})+$/;

/** Joins the hashes of a run's trace, its code, and the layers that aren't the usual references. */
export function runId({ traceHash, implementation, layers }: RunHashes): string {
  const own = Object.values(layers).flatMap(({ hash, path, lab }) =>
    (path ?? lab) === undefined ? [] : hash,
  );
  return [traceHash || NO_TRACE, implementation.hash, ...own].map((hash) => hash.slice(0, DIGITS)).join('-');
}
