import { visibleText } from '@lockstep/test-harness/text';
import { Presets, SingleBar } from 'cli-progress';
import { said, type Io } from './io.ts';
import { outOf } from './table.ts';

/** The interval between progress lines when there is no terminal for a bar. */
const LINE_EVERY_MS = 10_000;

const WARM_UP_RUNS = 10;

const ERASE_LINE = '\r\u001b[2K';

/**
 * Shows a command's progress: a bar on a terminal, and an occasional line otherwise. Control characters are made
 * visible, because names and notes may come from submissions.
 */
export class Progress {
  readonly #io: Io;
  readonly #what: string;
  readonly #unit: string;
  readonly #bar: SingleBar | undefined;
  #planned = 0;
  #done = 0;
  readonly #startedAt = Date.now();
  #saidAt = this.#startedAt;

  /**
   * @param what a label, such as `raft`.
   * @param unit the things being counted.
   */
  constructor(io: Io, what: string, unit = 'runs') {
    this.#io = io;
    this.#what = visibleText(what);
    this.#unit = unit;
    if (!io.isLive) return;
    this.#bar = new SingleBar(
      {
        stream: process.stderr,
        format: `${this.#what} {bar} {value}/{total} ${unit} {note}`,
        barsize: 30,
        hideCursor: true,
        clearOnComplete: true,
        // The process handles Ctrl-C itself.
        gracefulExit: false,
      },
      Presets.shades_classic,
    );
  }

  /** True if the work is slow enough for another line of progress. The first runs are too slow to tell. */
  get hasLongToGo(): boolean {
    const msPerRun = (Date.now() - this.#startedAt) / this.#done;
    return this.#done >= WARM_UP_RUNS && msPerRun * (this.#planned - this.#done) > LINE_EVERY_MS;
  }

  /** Adds runs to the total. */
  planned(runs: number): void {
    this.#planned += runs;
    if (this.#bar === undefined) return;
    if (this.#bar.isActive) this.#bar.setTotal(this.#planned);
    else this.#bar.start(this.#planned, 0, { note: '' });
  }

  /** Counts one finished run. */
  tick(note = ''): void {
    this.#done++;
    this.#bar?.update(this.#done, { note: visibleText(note) });
    if (this.#bar !== undefined || Date.now() - this.#saidAt < LINE_EVERY_MS) return;
    this.#saidAt = Date.now();
    const unit = this.#io.say === undefined ? ` ${this.#unit}` : '';
    const done = outOf(this.#io, this.#done, this.#planned);
    this.#io.err(`${said(this.#io, `${this.#what}: `)}${done}${unit}`);
  }

  /** Prints a line, unless a progress bar is showing. */
  line(text: string): void {
    if (this.#bar === undefined) this.#io.err(visibleText(text));
  }

  /** Prints a line that is already escaped. The bar continues below it. */
  above(text: string): void {
    this.#io.err(this.#bar === undefined ? text : `${ERASE_LINE}${text}`);
  }

  end(): void {
    this.#bar?.stop();
  }
}
