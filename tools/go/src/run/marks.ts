import type { CodeReporter, SourcePlace } from '@lockstep/test-harness/trace';
import { stackOfWrite } from './callers.ts';
import { FieldHistory } from './field-history.ts';
import type { Fields } from './fields.ts';
import type { Machine } from './machine.ts';
import type { Site } from './program.ts';

/** An endless loop may pass millions of marks. A history gets the changes after its limit without their lines. */
const MAX_IN_STEP = { forReports: 2000, forHistory: 100_000 };

/** Tells a recorded run what the code does at its marks; see guest/instrument/marks.go. */
export class Marks {
  /** Present if the run records a history. */
  readonly history: FieldHistory | undefined;
  readonly #program: string;
  readonly #code: CodeReporter;
  readonly #fields: Fields | undefined;
  /** Each goroutine's latest return, by its address. */
  readonly #returns = new Map<number, readonly SourcePlace[]>();
  #goroutine = 0;
  #count = 0;

  /** @param fields absent if the run needs no notes for a report. */
  constructor(program: string, code: CodeReporter, fields: Fields | undefined) {
    this.#program = program;
    this.#code = code;
    this.#fields = fields;
    this.history = code.history && new FieldHistory(program, code.history);
  }

  beginStep(machine: Machine): void {
    this.#count = 0;
    // At the start of a range, this takes the first copies.
    this.history?.compare(machine);
  }

  /**
   * Mark 0 has no site. It comes before a write, and before a reply.
   *
   * @param address the goroutine's, or the stack pointer; see `CompiledWrite`.
   */
  passed(machine: Machine, mark: number, address: number): void {
    const site = mark === 0 ? undefined : machine.sites[mark - 1];
    if (site?.kind !== 'write') this.#goroutine = address;
    if (site?.kind === 'return') this.#returns.set(address, site.stack);
    else if (site?.kind === 'take') this.#code.took?.(site.stack);
    else {
      this.#count++;
      if (this.#count <= MAX_IN_STEP.forHistory) this.#addToHistory(machine, site, address);
      if (this.#count <= MAX_IN_STEP.forReports) this.#addNote(machine, site);
    }
  }

  #addNote(machine: Machine, site: Site | undefined): void {
    if (this.#fields === undefined) return;
    if (site?.kind === 'leave') this.#code.left(site.stack);
    else if (site?.kind === 'skip') this.#code.left(site.stack, 'skipped');
    else if (site?.kind === 'send') this.#code.changed(site.stack, `${site.channel} <-`, undefined, '…');
    else this.#fields.compare(machine, (...change) => site && this.#code.changed(site.stack, ...change));
  }

  #addToHistory(machine: Machine, site: Site | undefined, stackPointer: number): void {
    if (site === undefined) this.history?.compare(machine);
    else if (site.kind === 'send') this.history?.sent(site.channel, site.stack);
    else if (site.kind === 'write')
      this.history?.compare(machine, () => stackOfWrite(this.#program, machine.bytes, site, stackPointer));
  }

  /** Returns the line at which the handler that is replying has returned. */
  takeReturn(): readonly SourcePlace[] {
    const stack = this.#returns.get(this.#goroutine) ?? [];
    this.#returns.delete(this.#goroutine);
    return stack;
  }
}
