import { fullName, type Activity, type GradeProgress, type SubmissionResult } from '@lockstep/grader';
import { fit, visibleText } from '@lockstep/test-harness/text';
import { Presets, SingleBar } from 'cli-progress';
import { localize, type Io } from '../../terminal/io.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';
import { scoreLine } from './class-table.ts';
import { duration } from './duration.ts';
import { Pace } from './pace.ts';

const BAR_EVERY_MS = 1000;

/** The interval between log lines. It's short at first, and longer once grading has run for a while. */
const LINE_EVERY_MS = [10_000, 60_000] as const;

/**
 * Shows progress, the time left and the slowest submission. A terminal gets a progress bar. A log gets periodic
 * lines, plus one line per submission.
 */
export class ClassProgress implements GradeProgress {
  readonly #io: Io;
  readonly #pace: Pace;
  readonly #clock: () => number;
  readonly #bar: SingleBar | undefined;
  readonly #timer: NodeJS.Timeout;
  readonly #startedAt: number;
  /** The submissions that are between runs, starting with the one that has been for longest. */
  readonly #busy = new Map<string, Activity>();
  #printedAt: number;

  /** @param clock returns the time in ms. */
  constructor(io: Io, clock: () => number = () => performance.now()) {
    this.#io = io;
    this.#clock = clock;
    this.#pace = new Pace(clock);
    this.#startedAt = clock();
    this.#printedAt = this.#startedAt;
    // Keep updating while nothing finishes, so the user can see that grading hasn't stalled.
    this.#timer = setInterval(() => this.#show(), BAR_EVERY_MS);
    if (!io.isLive) return;
    this.#bar = new SingleBar(
      {
        stream: process.stderr,
        format: '{bar} {what}',
        barsize: 20,
        hideCursor: true,
        clearOnComplete: true,
        // The process handles Ctrl-C itself.
        gracefulExit: false,
      },
      Presets.shades_classic,
    );
  }

  begins(submissions: number): void {
    this.#pace.begins(submissions);
    this.#bar?.start(submissions, 0, { what: this.sentence() });
  }

  planned(runs: number, submission: string): void {
    this.#pace.planned(runs, submission);
  }

  ran(submission: string): void {
    this.#pace.ran(submission);
    this.#show();
  }

  busy(submission: string, activity: Activity | undefined): void {
    if (activity === undefined) this.#busy.delete(submission);
    else this.#busy.set(submission, activity);
  }

  made(): void {
    this.#pace.made();
  }

  finished(result: SubmissionResult, spentMs: number): void {
    this.#pace.finished(result, spentMs);
    this.line(`${fullName(result)}: ${scoreLine(this.#io, result)}`);
    this.#show();
  }

  /** Prints a line to the log. A terminal shows only the bar. */
  line(text: string): void {
    if (this.#bar === undefined) this.#io.err(visibleText(text));
  }

  /** Describes the progress so far. */
  sentence(): string {
    const { all, done, runs, slowest } = this.#pace;
    const leftMs = this.#pace.leftMs();
    const parts = [
      all === 1 ? msg`${done} of 1 submission` : msg`${done} of ${all} submissions`,
      pluralize(runs, 'run'),
      ...[...this.#busy].slice(0, 1).map(([name, activity]) => describeActivity(activity, name)),
      ...(leftMs === undefined || leftMs < 1000 || done === all
        ? []
        : [msg`about ${duration(leftMs)} to go`]),
      ...(slowest === undefined
        ? []
        : [msg`slowest: ${fit(visibleText(slowest.name), 24)} (${duration(slowest.ms)})`]),
    ];
    return parts.map((part) => localize(this.#io, part)).join(localize(this.#io, ', '));
  }

  end(): void {
    clearInterval(this.#timer);
    this.#bar?.stop();
  }

  #show(): void {
    if (this.#bar !== undefined) return this.#bar.update(this.#pace.done, { what: this.sentence() });
    const now = this.#clock();
    const [least, most] = LINE_EVERY_MS;
    const pause = Math.min(most, Math.max(least, (now - this.#startedAt) / 10));
    if (now - this.#printedAt < pause) return;
    this.#printedAt = now;
    this.#io.err(localize(this.#io, 'grading: ') + this.sentence());
  }
}

function describeActivity(activity: Activity, submission: string): Text {
  const name = fit(visibleText(submission), 24);
  if (activity === 'compiling') return msg`compiling the code of ${name}`;
  return activity === 'recording'
    ? msg`recording the failures of ${name}`
    : msg`checking ${name} for data races`;
}
