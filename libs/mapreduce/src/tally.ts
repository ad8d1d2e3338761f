import type { Tally } from './messages.ts';

/** One attempt's counters. They count toward the job only when its report is accepted (paper §4.9). */
export class AttemptTally {
  readonly #counters = new Map<string, number>();
  skipped = 0;

  readonly count = (counter: string, by = 1): void => {
    this.#counters.set(counter, (this.#counters.get(counter) ?? 0) + by);
  };

  result(): Tally {
    return { counters: Object.fromEntries(this.#counters), skipped: this.skipped };
  }
}

/** Sums several tallies. The application chooses the counter names, so they can include names like `constructor`. */
export function addUp(tallies: readonly Pick<Tally, 'counters'>[]): Readonly<Record<string, number>> {
  const sums = new AttemptTally();
  for (const { counters } of tallies) for (const [name, by] of Object.entries(counters)) sums.count(name, by);
  return sums.result().counters;
}
