import { msg, type Text } from '@lockstep/sentences';
import { visibleText } from '@lockstep/test-harness/text';
import { fit } from '@lockstep/test-harness/trace';
import { localize, type Io } from './io.ts';
import { outOf } from './table.ts';

/** The longest silence when there is no terminal for a bar. */
const LINE_EVERY_MS = 5000;
const TICK_MS = 250;

/** Work that takes longer than this is worth an early report. */
const LONG_MS = 10_000;
const WARM_UP_RUNS = 10;

/** With a label, the counts and a test's id, the line fits 80 columns. */
const BAR_COLUMNS = 10;
const ERASE_LINE = '\r\u001b[2K';

/**
 * Shows a command's progress: a bar on a terminal, and otherwise a line every few seconds. Work with nothing to count
 * gets one line. Control characters are made visible, because names and notes may come from submissions.
 */
export class Progress {
  readonly #io: Io;
  readonly #what: string;
  readonly #unit: string;
  #isDrawn = false;
  #isHidden = false;
  #isNamed = false;
  readonly #timer: NodeJS.Timeout;
  #planned = 0;
  #done = 0;
  #note = '';
  readonly #startedAt = Date.now();
  #printedAt = this.#startedAt;

  /**
   * @param what a translated label, such as `raft`.
   * @param unit the things being counted.
   */
  constructor(io: Io, what: string, unit = 'runs') {
    this.#io = io;
    this.#what = visibleText(what);
    this.#unit = unit;
    this.#timer = setInterval(() => this.#show(), TICK_MS).unref();
  }

  /** True if the work will take a while yet. The first runs are too slow to tell. */
  get hasLongToGo(): boolean {
    const msPerRun = (Date.now() - this.#startedAt) / this.#done;
    return this.#done >= WARM_UP_RUNS && msPerRun * (this.#planned - this.#done) > LONG_MS;
  }

  /** Adds runs to the total. */
  planned(runs: number): void {
    this.#planned += runs;
  }

  /** Names what is being done. */
  doing(note: string): void {
    this.#note = visibleText(note);
  }

  /** Counts one finished run. */
  tick(note = ''): void {
    this.#done++;
    this.doing(note);
  }

  /** Prints a line, unless a progress bar is showing. */
  line(text: string): void {
    if (!this.#io.isLive) this.above(visibleText(text));
  }

  /** Prints a line that is already escaped. The bar continues below it. */
  above(text: string): void {
    this.#printedAt = Date.now();
    this.#erase();
    this.#io.err(text);
  }

  /** Leaves the terminal to other work for a while. */
  async hiddenDuring(work: () => Promise<void>): Promise<void> {
    this.#erase();
    this.#isHidden = true;
    await work();
    this.#isHidden = false;
  }

  end(): void {
    clearInterval(this.#timer);
    this.#erase();
  }

  [Symbol.dispose](): void {
    this.end();
  }

  /** The bar changes no mode of the terminal, so a process that is killed leaves nothing to restore. */
  #show(): void {
    if (this.#isHidden) return;
    if (this.#io.isLive) {
      this.#isDrawn = true;
      process.stderr.write(
        `${ERASE_LINE}${fit(this.#text(), (process.stderr.columns || this.#io.columns) - 1)}`,
      );
    } else if (Date.now() - this.#printedAt >= LINE_EVERY_MS) {
      // Without a count, a second line would have no news.
      if (this.#planned > 0 || !this.#isNamed) this.above(this.#text());
      this.#isNamed = true;
    }
  }

  #erase(): void {
    if (this.#isDrawn) process.stderr.write(ERASE_LINE);
    this.#isDrawn = false;
  }

  #text(): string {
    const time = `${Math.floor((Date.now() - this.#startedAt) / 1000)} s`;
    if (this.#planned === 0) return `${this.#what} (${time})`;
    const unit = this.#io.translate === undefined ? ` ${this.#unit}` : '';
    const done = `${outOf(this.#io, this.#done, this.#planned)}${unit}, ${time}  ${this.#note}`.trimEnd();
    if (!this.#io.isLive) return `${localize(this.#io, msg`${this.#what}: `)}${done}`;
    const full = '█'.repeat(Math.round((BAR_COLUMNS * this.#done) / this.#planned));
    return `${this.#what} ${full.padEnd(BAR_COLUMNS, '░')} ${done}`;
  }
}

/** Returns an {@link Io} that may print while other work shows a bar. The bar continues below its lines. */
export function aboveBar(io: Io): Io {
  if (!io.isLive) return io;
  const above = (print: Io['out']) => (text: string) => {
    process.stderr.write(ERASE_LINE);
    print(text);
  };
  return { ...io, out: above(io.out), err: above(io.err) };
}

/** Waits for work that has nothing to count, and says what it is if it takes a while. */
export async function withStatusMessage<T>(io: Io, what: Text, work: Promise<T>): Promise<T> {
  using _progress = new Progress(io, localize(io, what));
  return await work;
}
