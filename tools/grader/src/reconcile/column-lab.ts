import { eitherOf, msg } from '@lockstep/sentences';
import { compactName, sum, tokensOf } from '@lockstep/runs';
import { GradingError } from '../formats/grading-error.ts';
import type { Results } from '../formats/results.ts';

type Lab = Results['labs'][number];

/** The gradebook column that gets the points. */
export interface Column {
  /** The assignment's name. */
  readonly title: string;
  /** The column's maximum points, or 0 if the gradebook doesn't have them. */
  readonly possible: number;
  /** The titles of the gradebook's other assignments. */
  readonly others: readonly string[];
}

/** True if the title contains the lab's id or title as whole words, as in `Lab2Raft` or `Map-Reduce`. */
export function namesLab(column: string, { id, title }: Pick<Lab, 'id' | 'title'>): boolean {
  const words = tokensOf(column);
  const phrases = words.flatMap((_, from) => words.map((__, to) => words.slice(from, to + 1).join('')));
  return [id, title].some((name) => phrases.includes(compactName(name)));
}

/**
 * True if a title means these results and nothing else. It must name the assignment, or without one every lab, and may
 * add only the names of the labs. So `Lab 3A: Raft` is `lab3a`, and `Lab 3A quiz` isn't.
 */
export function meansWork(
  title: string,
  { assignment, labs }: Pick<Results, 'assignment' | 'labs'>,
): boolean {
  const required = assignment === undefined ? labs : [{ id: assignment, title: assignment }];
  return required.every((one) => namesLab(title, one)) && hasOnlyNames(title, { assignment, labs });
}

/** Without an assignment's name, any numbering may stand beside a lab's, as in `Lab 2: Raft`. */
const NUMBERING = /(?:lab|assignment|homework|project)(?:\d+[a-z]?)?|\d+/g;

/** True if nothing is left of a title without the names of the assignment and its labs. */
export function hasOnlyNames(
  title: string,
  { assignment, labs }: { readonly assignment?: string | undefined; readonly labs: readonly Lab[] },
): boolean {
  const names = [assignment ?? '', ...labs.flatMap((lab) => [lab.id, lab.title])].map(compactName);
  const rest = names
    .filter((name) => name !== '')
    .sort((a, b) => b.length - a.length)
    .reduce((text, name) => text.replace(name, ' '), compactName(title));
  return (assignment === undefined ? rest.replace(NUMBERING, '') : rest).trim() === '';
}

/**
 * Decides whether a column is for a single lab or for the total. Returns a lab if the column matches it in both title
 * and points. Returns `undefined` if the column seems to be for the total.
 *
 * @throws {@link GradingError} if the column could be for either.
 */
export function labOfColumn({ labs }: Results, { title, possible, others }: Column): Lab | undefined {
  const named = labs.filter((lab) => namesLab(title, lab));
  if (named.length === labs.length) return undefined;
  const [only, ...more] = named;
  if (only?.possible === possible && more.length === 0) return only;
  const isTotal = Math.abs(sum(labs.map((lab) => lab.possible)) - possible) < 0.005;
  const isLikeOneLab =
    labs.some((lab) => lab.possible === possible) ||
    others.some((one) => isSibling(one, title) || labs.some((lab) => namesLab(one, lab)));
  if (only === undefined && (isTotal || !isLikeOneLab)) return undefined;
  const choices = eitherOf((only === undefined ? labs : named).map(({ id }) => `--lab ${id}`));
  throw new GradingError(
    msg`The results cover several labs, and the column "${title}" may be for just one. Export one lab's
        points with ${choices}, or the total with --lab all.`,
  );
}

/** True for titles such as `Lab 1` and `Lab 2`. */
function isSibling(one: string, other: string): boolean {
  const [a, b] = [one, other].map((title) => /^(\D+)\d/.exec(title.replace(/ \(\d+\)$/, ''))?.[1]);
  return a !== undefined && a === b;
}
