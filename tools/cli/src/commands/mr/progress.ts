import { msg, pluralize, type Text } from '@lockstep/sentences';
import { Presets, SingleBar } from 'cli-progress';
import type { JobProgress } from '@lockstep/api';
import { localize, type Io } from '../../terminal/io.ts';
import { formatBytes } from './bytes.ts';

/** The interval between progress lines when there is no terminal. */
const LINE_EVERY_MS = 5_000;

/** The progress bar and the time estimate assume that the map phase is this fraction of the job. */
const MAP_SHARE = 0.85;

const STEPS = 1_000;

/** Workers should have started within this time. */
const ALONE_AFTER_MS = 10_000;

/** Shows a job's progress: a bar on a terminal, or occasional lines otherwise. */
export class MrProgress {
  readonly #io: Io;
  readonly #bar: SingleBar | undefined;
  readonly #beganAt = performance.now();
  #printedAt = performance.now();
  /** The progress at the first report. A resumed job doesn't start at zero. */
  #first: number | undefined;
  #aloneSince: number | undefined;
  #hasWarned = false;

  constructor(io: Io) {
    this.#io = io;
    if (!io.isLive) return;
    this.#bar = new SingleBar(
      {
        stream: process.stderr,
        format: '{bar} {what}',
        barsize: 24,
        hideCursor: true,
        clearOnComplete: true,
        // The process handles Ctrl-C itself.
        gracefulExit: false,
      },
      Presets.shades_classic,
    );
  }

  /** Shows a new progress report. */
  show(progress: JobProgress): void {
    const share = shareDone(progress);
    this.#first ??= share;
    const now = performance.now();
    this.#watchWorkers(progress, now);
    if (this.#bar === undefined && now - this.#printedAt < LINE_EVERY_MS) return;
    const left = timeLeft(share - this.#first, 1 - share, now - this.#beganAt);
    const what = describeProgress(progress, left, (text) => localize(this.#io, text));
    if (this.#bar === undefined) {
      this.#printedAt = now;
      this.#io.err(`mr: ${what}`);
    } else if (this.#bar.isActive) this.#bar.update(Math.round(share * STEPS), { what });
    else this.#bar.start(STEPS, Math.round(share * STEPS), { what });
  }

  /** Warns if no worker responds. An infinite loop in the application is the likely cause. */
  #watchWorkers({ workers, state }: JobProgress, now: number): void {
    this.#aloneSince = workers > 0 || state !== 'running' ? undefined : (this.#aloneSince ?? now);
    if (this.#hasWarned || this.#aloneSince === undefined || now - this.#aloneSince < ALONE_AFTER_MS) return;
    this.#hasWarned = true;
    this.line(localize(this.#io, 'no worker responds: does the application have an infinite loop?'));
  }

  /** Prints a line that the bar won't overwrite. */
  line(text: string): void {
    this.#bar?.stop();
    this.#io.err(`mr: ${text}`);
  }

  end(): void {
    this.#bar?.stop();
  }
}

/** How much of the work is done, from 0 to 1. */
function shareDone({ map, reduce, inputBytes }: JobProgress): number {
  const part = (done: number, total: number): number => (total === 0 ? 0 : done / total);
  // Count bytes rather than tasks, because a file's last split may be short.
  const mapped = inputBytes.total === 0 ? part(map.done, map.total) : part(inputBytes.done, inputBytes.total);
  return MAP_SHARE * mapped + (1 - MAP_SHARE) * part(reduce.done, reduce.total);
}

/** Estimates the remaining milliseconds, if there is enough progress to go on. */
function timeLeft(done: number, rest: number, elapsedMs: number): number | undefined {
  return done < 0.02 ? undefined : (elapsedMs / done) * rest;
}

/** Summarizes tasks, stragglers, bytes and remaining time in one line. */
export function describeProgress(
  progress: JobProgress,
  leftMs: number | undefined,
  translate: (text: Text) => string = String,
): string {
  const { map, reduce, inputBytes, workers } = progress;
  const phase = (name: string, { done, total, running }: JobProgress['map']): Text => {
    const share = `${name} ${done}/${total}`;
    return running > 0 ? msg`${share} (${running} running)` : share;
  };
  const stragglers = map.backups + reduce.backups;
  const left = leftMs === undefined ? '' : msg`ETA ${Math.ceil(leftMs / 1000)} s`;
  return [
    phase('map', map),
    phase('reduce', reduce),
    `${formatBytes(inputBytes.done)} of ${formatBytes(inputBytes.total)}`,
    pluralize(workers, 'worker'),
    stragglers === 1 ? '1 straggler backed up' : '',
    stragglers > 1 ? msg`${stragglers} stragglers backed up` : '',
    left,
  ]
    .filter((part) => part !== '')
    .map(translate)
    .join(translate(', '));
}
