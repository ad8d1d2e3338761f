import { withPhrase, type Text } from '@lockstep/sentences';
import type { StoredSentence } from '@lockstep/test-harness/trace';
import type { PageLanguage } from '@lockstep/viewer';
import { createColors, type Colors } from './colors.ts';
import type { Keyboard } from './keyboard.ts';

/** A command's output streams, and how to format text for them. */
export interface Io {
  /** Prints a result. */
  out(text: string): void;
  /** Prints progress, a warning or an error. */
  err(text: string): void;
  /** The colours for results. They have no effect when colour is turned off. */
  readonly colors: Colors;
  readonly errColors: Colors;
  /** The width of the terminal, or a default if there is no terminal. */
  readonly columns: number;
  /** The user set the width with COLUMNS. */
  readonly hasAskedForColumns?: boolean;
  /** The terminal can't show line-drawing characters. */
  readonly ascii: boolean;
  /** Translates a text. Absent for English. */
  readonly translate?: (text: Text) => string;
  /** The language of HTML pages. Absent for English. */
  readonly page?: PageLanguage;
  /** The `--lang` option to append to suggested commands. Empty if the terminal already uses that language. */
  readonly languageOption?: string;
  /** Standard error is a terminal, so a progress bar can be redrawn. */
  readonly isLive: boolean;
  /** Standard output is a terminal, so no script depends on it. */
  readonly isTerminal?: boolean;
  /** Returns the terminal's input, if there is one to read keys from. */
  readonly keyboard?: () => Keyboard | undefined;
  /** A watch offers keys for help on the step, so the output suggests no commands for that. */
  readonly hasKeys?: true;
}

/** The part of {@link Io} that sets the language. It is empty for English. */
export type Localizer = Pick<Io, 'translate' | 'page'>;

/** Translates a text into the user's language. A text without a translation stays English. */
export function localize({ translate }: Pick<Io, 'translate'>, text: Text): string {
  return translate === undefined ? String(text) : translate(text);
}

/** Translates the message of a failed run. */
export function localizeVerdict(io: Pick<Io, 'translate'>, { message, phrase }: StoredSentence): string {
  return localize(io, withPhrase(message, phrase));
}

const PAGE_COLUMNS = 110;
const MIN_COLUMNS = 40;
/** Longer timeline rows are hard to follow, even on a wide screen. */
const WIDEST_ROW = 160;
/** The limit when the user sets COLUMNS. */
const WIDEST_ROW_ASKED_FOR = 240;

/** An output stream, which may be a terminal. */
export interface Screen {
  write(text: string): unknown;
  /** Node's types say `boolean`, but it's `undefined` for a pipe or a file. */
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
}

/** The parts of `process` that affect output. */
export interface OutputEnvironment {
  readonly env: NodeJS.ProcessEnv;
  readonly stdout: Screen;
  readonly stderr: Screen;
}

/** Creates an {@link Io} for the process's streams, or for substitutes. */
export function processIo({ env, stdout, stderr }: OutputEnvironment = process): Io {
  const asked = askedColumns(env);
  return {
    out: (text) => void stdout.write(`${text}\n`),
    err: (text) => void stderr.write(`${text}\n`),
    colors: createColors(wantsColor(env, stdout.isTTY)),
    errColors: createColors(wantsColor(env, stderr.isTTY)),
    columns: asked ?? columnsOf(stdout.isTTY === true ? stdout.columns : undefined),
    hasAskedForColumns: asked !== undefined,
    ascii: env['TERM'] === 'linux' || env['TERM'] === 'dumb',
    isTerminal: stdout.isTTY === true,
    isLive: stderr.isTTY === true && env['TERM'] !== 'dumb' && env['CI'] === undefined,
  };
}

function wantsColor(env: NodeJS.ProcessEnv, isTerminal: boolean | undefined): boolean {
  if (env['NO_COLOR'] !== undefined && env['NO_COLOR'] !== '') return false;
  if (env['FORCE_COLOR'] !== undefined && env['FORCE_COLOR'] !== '0') return true;
  return isTerminal === true && env['TERM'] !== 'dumb';
}

/** Returns the maximum width of a timeline row. */
export function rowColumns({
  columns,
  hasAskedForColumns,
}: Pick<Io, 'columns' | 'hasAskedForColumns'>): number {
  return Math.min(columns, hasAskedForColumns === true ? WIDEST_ROW_ASKED_FOR : WIDEST_ROW);
}

/** Reads COLUMNS. Shells don't export it by default, so if it's set, the user asked for that width. */
function askedColumns({ COLUMNS }: NodeJS.ProcessEnv): number | undefined {
  const columns = Number(COLUMNS);
  return Number.isInteger(columns) && columns >= MIN_COLUMNS ? columns : undefined;
}

function columnsOf(screen = PAGE_COLUMNS): number {
  return screen >= MIN_COLUMNS ? screen : PAGE_COLUMNS;
}
