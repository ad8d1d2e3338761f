import { worded, type Sentence } from '@lockstep/linearizability/sentences';
import type { Told } from '@lockstep/test-harness/trace';
import type { PageLanguage } from '@lockstep/viewer';
import { createColors } from 'picocolors';

type Colors = ReturnType<typeof createColors>;

/** The surroundings of a command, and the place of its results. */
export interface Io {
  /** Results. */
  out(text: string): void;
  /** Progress, warnings and errors. */
  err(text: string): void;
  /** Colours for results; those that change nothing when there are to be none. */
  readonly colors: Colors;
  readonly errColors: Colors;
  /** Columns of the screen, or of a page when there is no screen. */
  readonly columns: number;
  /** The user has set the width with COLUMNS. */
  readonly hasAskedForColumns?: boolean;
  /** The terminal knows no line-drawing characters. */
  readonly ascii: boolean;
  /** Puts what people read into their language; absent where that is English. */
  readonly say?: (text: string | Sentence) => string;
  /** The language of the pages of runs; absent where that is English. */
  readonly page?: PageLanguage;
  /** The end of a command that is to speak this language, too; empty where the terminal is set to it. */
  readonly languageOption?: string;
  /** The standard error is a terminal, so a bar can be drawn over itself. */
  readonly isLive: boolean;
}

/** The part of {@link Io} that sets the language. It is empty for English. */
export type Speech = Pick<Io, 'say' | 'page'>;

/** Translates a text into the user's language. A text without a translation stays English. */
export function said({ say }: Pick<Io, 'say'>, text: string | Sentence): string {
  return say === undefined ? String(text) : say(text);
}

/** The sentence about a run that failed. */
export function saidVerdict(io: Pick<Io, 'say'>, { message, phrase }: Told): string {
  return said(io, worded(message, phrase));
}

const PAGE_COLUMNS = 110;
const LEAST_COLUMNS = 40;
/** Rows of a timeline are no wider, however wide the screen is: the eye loses its line … */
const WIDEST_ROW = 160;
/** … unless the user asks for it. */
const WIDEST_ROW_ASKED_FOR = 240;

/** A stream of text for people, which may be a terminal. */
export interface Screen {
  write(text: string): unknown;
  /** Against Node's own types, `undefined` where it is none. */
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
}

/** The surroundings of a process, as far as texts depend on them. */
export interface Surroundings {
  readonly env: NodeJS.ProcessEnv;
  readonly stdout: Screen;
  readonly stderr: Screen;
}

/** The process's own streams, or others in their place. */
export function processIo({ env, stdout, stderr }: Surroundings = process): Io {
  const asked = askedColumns(env);
  return {
    out: (text) => void stdout.write(`${text}\n`),
    err: (text) => void stderr.write(`${text}\n`),
    colors: createColors(wantsColor(env, stdout.isTTY)),
    errColors: createColors(wantsColor(env, stderr.isTTY)),
    columns: asked ?? columnsOf(stdout.isTTY === true ? stdout.columns : undefined),
    hasAskedForColumns: asked !== undefined,
    ascii: env['TERM'] === 'linux' || env['TERM'] === 'dumb',
    isLive: stderr.isTTY === true && env['TERM'] !== 'dumb' && env['CI'] === undefined,
  };
}

function wantsColor(env: NodeJS.ProcessEnv, isTerminal: boolean | undefined): boolean {
  if (env['NO_COLOR'] !== undefined && env['NO_COLOR'] !== '') return false;
  if (env['FORCE_COLOR'] !== undefined && env['FORCE_COLOR'] !== '0') return true;
  return isTerminal === true && env['TERM'] !== 'dumb';
}

/** Columns that a row of a timeline may take. */
export function rowColumns({
  columns,
  hasAskedForColumns,
}: Pick<Io, 'columns' | 'hasAskedForColumns'>): number {
  return Math.min(columns, hasAskedForColumns === true ? WIDEST_ROW_ASKED_FOR : WIDEST_ROW);
}

/** The width that COLUMNS asks for, as a shell does not by itself: it keeps the variable from what it runs. */
function askedColumns({ COLUMNS }: NodeJS.ProcessEnv): number | undefined {
  const columns = Number(COLUMNS);
  return Number.isInteger(columns) && columns >= LEAST_COLUMNS ? columns : undefined;
}

function columnsOf(screen = PAGE_COLUMNS): number {
  return screen >= LEAST_COLUMNS ? screen : PAGE_COLUMNS;
}
