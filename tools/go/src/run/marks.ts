import type { CodeReporter, SourcePlace } from '@lockstep/test-harness/trace';
import type { Fields } from './fields.ts';
import type { Machine } from './machine.ts';

/** An endless loop may pass millions of marks. */
const MOST_IN_STEP = 2000;

/** Tells a recorded run what the code does at its marks; see guest/instrument/marks.go. */
export class Marks {
  readonly #code: CodeReporter;
  readonly #fields: Fields;
  /** Each goroutine's latest return, by its address. */
  readonly #returns = new Map<number, readonly SourcePlace[]>();
  #goroutine = 0;
  #count = 0;

  constructor(code: CodeReporter, fields: Fields) {
    this.#code = code;
    this.#fields = fields;
  }

  beginStep(): void {
    this.#count = 0;
  }

  /** Mark 0 has no site. It comes before a write, and before a reply. */
  passed(machine: Machine, mark: number, goroutine: number): void {
    const site = mark === 0 ? undefined : machine.sites[mark - 1];
    this.#goroutine = goroutine;
    if (site?.kind === 'return') this.#returns.set(goroutine, site.stack);
    else if (site?.kind === 'take') this.#code.took?.(site.stack);
    else if (++this.#count > MOST_IN_STEP) return;
    else if (site?.kind === 'leave') this.#code.left(site.stack);
    else if (site?.kind === 'skip') this.#code.left(site.stack, 'skipped');
    else if (site?.kind === 'send') this.#code.changed(site.stack, `${site.channel} <-`, undefined, '…');
    else this.#fields.compare(machine, (...change) => site && this.#code.changed(site.stack, ...change));
  }

  /** Returns the line at which the handler that is replying has returned. */
  takeReturn(): readonly SourcePlace[] {
    const stack = this.#returns.get(this.#goroutine) ?? [];
    this.#returns.delete(this.#goroutine);
    return stack;
  }
}
