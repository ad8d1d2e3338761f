/*
 * The keys of a watch in a terminal. {@link KEYS} defines them all. They also work during a run: a key that only prints
 * leaves the run alone.
 */
import { msg } from '@lockstep/sentences';
import { findStep, findSteps } from '@lockstep/handouts/steps';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { displayWidth, makeFailure, type Failure } from '@lockstep/test-harness/trace';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { plannedSteps, progressInFolder, storedRuns } from '../code/progress.ts';
import { showStepTable } from '../code/progress-table.ts';
import { showEvents } from '../failures/events.ts';
import { focusIn } from '../failures/focus.ts';
import { runAgain } from '../failures/run-again.ts';
import { writeFailures } from '../failures/write-failures.ts';
import { findStop } from '../labs/documents.ts';
import { handoutToPrint } from '../labs/handout-order.ts';
import { printMistakes } from '../labs/print-mistakes.ts';
import { hintsOf, printHint, printSteps } from '../labs/step-text.ts';
import { openInBrowser } from '../system/open.ts';
import { fitted } from '../terminal/fitted.ts';
import { localize, type Io } from '../terminal/io.ts';
import { readKeys, type Keyboard } from '../terminal/keyboard.ts';
import { aboveBar, withStatusMessage } from '../terminal/progress.ts';
import { shortPath } from '../terminal/shell.ts';
import { stepsToRead } from './steps/advance.ts';
import type { ShownFailure, Tester } from './tester.ts';
import { attempt, type Watch } from './watch.ts';

/** The watch that the keys belong to. */
export interface WatchContext {
  readonly io: Io;
  readonly lab: LabInfo;
  readonly impl: string;
  readonly tester: Tester;
  readonly watch: Watch;
}

/** What a key acts on. */
interface Moment extends WatchContext {
  /** Absent for code that follows no steps, such as Go. */
  readonly step: string | undefined;
  /** By step, how many hints the learner has asked for. */
  readonly hintsRead: Map<string, number>;
}

/** What a key does now. */
interface Offer {
  /** Its translated name in the line of keys. */
  readonly label: string;
  readonly act: () => void | Promise<void>;
  /** It starts or ends the watch's work, and prints nothing itself. */
  readonly isControl?: true;
}

/** Each key's offer, or else a sentence on why it has none now. The line of keys has this order. */
const KEYS: Readonly<Record<string, (now: Moment) => Offer | string>> = {
  h: withStep(offerHint),
  s: withStep(offerText),
  m: withStep(({ io, lab }, step) => ({
    label: localize(io, 'mistakes'),
    act: () => printMistakes(io, lab, step, findSteps(plannedSteps(lab), step)),
  })),
  l: withStep(({ io, lab, impl }, step) => ({
    label: localize(io, 'list'),
    act: () =>
      showStepTable(io, lab, { ...progressInFolder(lab, impl), next: findStep(plannedSteps(lab), step)?.id }),
  })),
  p: ({ io, tester: { failure }, watch }) =>
    failure === undefined
      ? localize(io, 'There is no failure to show.')
      : { label: localize(io, 'failure page'), act: () => openPage(io, failure, watch.ending) },
  z: ({ io, tester: { failure }, watch }) =>
    failure === undefined
      ? localize(io, 'There is no failure to show.')
      : { label: localize(io, 'zoom in'), act: () => zoomIn(io, failure, watch.ending) },
  n: (now) =>
    now.tester.canSkip
      ? { label: localize(now.io, 'skip'), act: () => ask(now, 'skip'), isControl: true }
      : localize(now.io, 'You can skip only an optional step.'),
  r: (now) => ({ label: localize(now.io, 'run'), act: () => ask(now, 'test'), isControl: true }),
  q: ({ io, watch }) => ({ label: localize(io, 'quit'), act: () => watch.stop(), isControl: true }),
};

const GAP = '  ';

/** Answers the user's keys until the watch ends. */
export class WatchKeys {
  readonly #context: WatchContext;
  readonly #hintsRead = new Map<string, number>();
  readonly #reading = new DisposableStack();
  /** The keys whose work isn't done yet. */
  readonly #busy = new Set<string>();
  #hasExplained = false;

  constructor(context: WatchContext, keyboard: Keyboard) {
    const { io, watch } = context;
    this.#context = { ...context, io: aboveBar(io) };
    const onText = (text: string): void => void this.#answer(text).catch((error) => watch.fail(error));
    this.#reading.use(readKeys(keyboard, onText, () => watch.stop()));
    // The last run may take a moment to end, and the terminal is the user's again meanwhile.
    watch.ending.addEventListener('abort', () => this.#reading.dispose());
  }

  /** Prints the keys that do something now. A narrow screen gets several lines. */
  showLine(): void {
    const now = this.#now();
    const { io } = now;
    const lines: string[] = [];
    let room = 0;
    for (const [key, offerAt] of Object.entries(KEYS)) {
      const offer = offerAt(now);
      if (typeof offer === 'string') continue;
      const [entry, width] = [`${io.colors.bold(key)}:${offer.label}`, displayWidth(`${key}:${offer.label}`)];
      const fits = GAP.length + width <= room;
      lines.push(fits ? `${lines.pop()}${GAP}${entry}` : entry);
      room = fits ? room - GAP.length - width : io.columns - width;
    }
    io.out(lines.join('\n'));
    this.#hasExplained = false;
  }

  [Symbol.dispose](): void {
    this.#reading.dispose();
  }

  async #answer(text: string): Promise<void> {
    // A Chinese input method may send full-width letters.
    const keys = text.normalize('NFKC').toLowerCase().split('');
    // The letters of a pasted command must not count as keys.
    if (!keys.every((key) => Object.hasOwn(KEYS, key))) return this.#explainOnce();
    await Promise.all(keys.map((key) => this.#press(key)));
  }

  #explainOnce(): void {
    if (this.#hasExplained) return;
    const { io } = this.#context;
    io.out(fitted(io, localize(io, 'Save a file, or press one of these keys:')));
    this.showLine();
    this.#hasExplained = true;
  }

  async #press(key: string): Promise<void> {
    const { io, watch } = this.#context;
    const offer = KEYS[key]?.(this.#now());
    if (offer === undefined || this.#busy.has(key) || watch.ending.aborted) return;
    if (typeof offer !== 'string' && offer.isControl === true) return offer.act();
    io.out('');
    if (typeof offer === 'string') io.out(fitted(io, offer));
    else {
      this.#busy.add(key);
      await attempt(io, offer.act);
      this.#busy.delete(key);
    }
    if (!watch.ending.aborted) this.showLine();
  }

  #now(): Moment {
    const { lab, impl, tester } = this.#context;
    const step =
      tester.step ?? (storedRuns(lab, impl).length === 0 ? undefined : progressInFolder(lab, impl).next);
    return { ...this.#context, step, hintsRead: this.#hintsRead };
  }
}

function withStep(offerAt: (now: Moment, step: string) => Offer | string): (now: Moment) => Offer | string {
  return (now) =>
    now.step === undefined ? localize(now.io, "This watch isn't at a step.") : offerAt(now, now.step);
}

function ask({ tester, watch }: WatchContext, request: Tester['request']): void {
  tester.request = request;
  watch.restart();
}

/** After the last hint comes the first one again, because it may have left the screen. */
function offerHint({ io, lab, hintsRead }: Moment, step: string): Offer | string {
  const hints = stepsToRead(io, lab, step).flatMap((one) => hintsOf(io, lab, one));
  const read = hintsRead.get(step) ?? 0;
  const number = (read % hints.length) + 1;
  const hint = hints[number - 1];
  if (hint === undefined) return localize(io, msg`Step ${step} has no hints.`);
  const act = (): void => {
    hintsRead.set(step, read + 1);
    printHint(io, lab, hint, number);
  };
  return { label: `${localize(io, 'hint')} ${number}/${hints.length}`, act };
}

function offerText({ io, lab, impl }: Moment, step: string): Offer | string {
  if (handoutToPrint(io, lab) === undefined)
    return localize(io, msg`This copy of Lockstep has no handout for ${lab.id}.`);
  const act = (): void => printSteps(io, lab, stepsToRead(io, lab, step), findStop(io, impl, step));
  return { label: localize(io, msg`read step ${step}`), act };
}

async function openPage(io: Io, shown: ShownFailure, signal: AbortSignal): Promise<void> {
  // The check of a fix writes no page, and a later run of the same test may have removed one.
  const page =
    shown.page !== undefined && existsSync(shown.page) ? shown.page : await writePage(io, shown, signal);
  if (page === undefined) return;
  io.out(localize(io, msg`The failure's page: ${shortPath(resolve(page))}`));
  if (!(await openInBrowser(resolve(page))))
    io.out(fitted(io, localize(io, "Couldn't start a browser. Open the page yourself.")));
}

async function writePage(io: Io, shown: ShownFailure, signal: AbortSignal): Promise<string | undefined> {
  const recorded = await record(io, shown, signal);
  if (signal.aborted) return undefined;
  const { loaded } = shown;
  const [written] = await writeFailures(io, [recorded], loaded, { isRare: () => false });
  return written?.page;
}

/** Lists what the command after "Zoom in" lists. It runs the code that failed, whatever has been saved since. */
async function zoomIn(io: Io, shown: ShownFailure, signal: AbortSignal): Promise<void> {
  const failure = shown.failure.trace === null ? await record(io, shown, signal) : shown.failure;
  if (signal.aborted) return;
  const listing = focusIn(failure);
  if (listing === undefined)
    return io.out(fitted(io, localize(io, 'This failure points to no single node.')));
  const run = runAgain(failure, shown.loaded, { signal, listing });
  const row = await withStatusMessage(io, msg`recording ${failure.test.id}`, run);
  if (row !== undefined) showEvents(io, row, listing.window, listing.node);
}

async function record(io: Io, { failure, loaded }: ShownFailure, signal: AbortSignal): Promise<Failure> {
  const row = await withStatusMessage(
    io,
    msg`recording ${failure.test.id}`,
    runAgain(failure, loaded, { signal }),
  );
  return (row && makeFailure(row, failure)) ?? failure;
}
