import { keyOf, type RunRequest } from '@lockstep/runs';
import { msg } from '@lockstep/sentences';
import type { Row, TestInfo } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { describeFailure, wrap } from '@lockstep/test-harness/trace';
import { localize, type Io } from '../../terminal/io.ts';
import { isNotImplemented, shortestFailures } from '../report/pick-failure.ts';

/** Remembers failed runs from one save to the next. A run that wasn't repeated keeps its old result. */
export class LastFailures {
  readonly #failed = new Map<string, Row>();

  note(row: Row): void {
    // After a few runs have killed their process, tests without a pass are skipped. So such runs must keep their place.
    if (row.verdict.status === 'fail' && row.traceHash !== '') this.#failed.set(keyOf(row), row);
    else this.#failed.delete(keyOf(row));
  }

  /**
   * Moves the failed runs to the front, starting with the ones that the report showed.
   *
   * @param tests in the handout's order.
   */
  first(requests: readonly RunRequest[], tests: readonly TestInfo[]): RunRequest[] {
    const failed = [...this.#failed.values()];
    const keys = new Set([...shortestFailures(tests, failed), ...failed].map(keyOf));
    const ranks = new Map(keys.values().map((key, rank) => [key, rank]));
    const rankOf = (request: RunRequest): number => ranks.get(keyOf(request)) ?? ranks.size;
    return requests.toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}

/**
 * Describes a failed run before it has been recorded. The result is empty for a pass, and for unwritten code.
 *
 * @param command prints the run's full report.
 */
export function earlyReport(io: Io, row: Row, command?: string): string[] {
  const { test, seed, verdict } = row;
  if (verdict.status === 'pass' || isNotImplemented(row)) return [];
  const { name, summary } = describeFailure({ verdict, seed }, (text) => localize(io, text));
  const title = `✗ ${localize(io, msg`${test}, seed ${visibleText(seed)}: `)}${name}`;
  // A list of goroutines begins with a heading, not with a place.
  const text = `${summary} ${verdict.stack?.match(/^.*:\d.*/)?.[0] ?? ''}`;
  return [
    io.errColors.red(title),
    ...wrap(visibleText(text.trim()), io.columns - 2).map((line) => `  ${line}`),
    ...(command === undefined ? [] : [`  ${command}`]),
  ];
}
