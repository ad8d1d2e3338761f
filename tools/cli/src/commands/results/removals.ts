/* `findMutants` runs the type checker, which a hostile file could keep busy. These mutants need only a parser. */
import { parseTypeScript } from '@lockstep/grader/similarity/typescript-tokens';
import type { Mutant } from '@lockstep/mutants';
import { createHash } from 'node:crypto';
import ts from 'typescript';

/** A mutant that removes whole lines. */
export interface Removal extends Mutant {
  readonly lastLine: number;
  /** Whether it's an `if` whose condition doesn't wait. */
  readonly isPlainIf?: boolean;
}

/** A longer statement makes a vague question. */
const MAX_LINES = 3;
/** How much likelier a guard is to come early than another statement. */
const GUARD_WEIGHT = 4;
const WAITS = /\bawait\b/;
/** Everybody knows what happens without a line that saves or loads: a restart loses the data. */
const STORES =
  /sav(?:e|ing)|load|restor|persist|recover|disk|batch|flush|\bwrit\w*[(.]|pack\(|snapshot\(|[dD]irty|changed/i;
const EXITS = /\b(?:return|continue|break)\b/;

/**
 * Lists the statements that a question can ask about, in an order that depends on the code. Guards and waits tend to
 * come first: they show whether a student understands the algorithm, while a missing assignment just breaks it all.
 */
export function removalsIn(files: ReadonlyMap<string, string>): Removal[] {
  const all = [...files].flatMap(([file, text]) => removalsOf(file, text));
  // A statement's place in the list stands in for its line, so that comments don't change the questions.
  const rankOf = ({ operator, before }: Removal, place: number): number =>
    (operator === 'guard' ? 1 : GUARD_WEIGHT) *
    createHash('sha256').update(`${place} ${before}`).digest().readUInt32BE();
  return all
    .map((removal, place) => ({ removal, rank: rankOf(removal, place) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ removal }) => removal);
}

/** Removes the comments, which may explain the very line that a question is about. Each line keeps its number. */
export function codeWithoutComments(text: string): string {
  const source = parseTypeScript(text);
  const parts: string[] = [];
  const open: ts.Node[] = [source];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    const children = node.getChildren(source);
    for (const child of children.toReversed()) open.push(child);
    if (children.length > 0 || node.pos === node.end) continue;
    const gap = text.slice(node.pos, node.getStart(source));
    parts.push(
      gap.replace(/\/\/.*|\/\*[^]*?\*\//g, (one) => one.replace(/[^\n]/g, '')),
      node.getText(source),
    );
  }
  return parts.join('').replace(/[ \t\r]+$/gm, '');
}

function removalsOf(file: string, text: string): Removal[] {
  const source = parseTypeScript(text);
  const lines = text.split('\n');
  const removals: Removal[] = [];
  const open: ts.Node[] = [source];
  const looping = new Set<ts.Node>();
  for (const node of open) {
    const isLooping = looping.has(node) || mayLoopForever(node);
    if (mayLoopForever(node) && !WAITS.test(node.getText(source))) continue;
    if (ts.isFunctionLike(node) && STORES.test(node.name?.getText(source) ?? '')) continue;
    ts.forEachChild(node, (child) => {
      open.push(child);
      if (isLooping) looping.add(child);
    });
    if (!ts.isBlock(node) && !ts.isCaseClause(node)) continue;
    for (const statement of node.statements.filter((one) => ts.isExpressionStatement(one) || isGuard(one))) {
      const [start, end] = [statement.getStart(source), statement.end];
      const first = source.getLineAndCharacterOfPosition(start);
      const last = source.getLineAndCharacterOfPosition(end);
      const around = `${lines[first.line]?.slice(0, first.character)}${lines[last.line]?.slice(last.character)}`;
      const before = text.slice(start, end);
      if (
        last.line - first.line >= MAX_LINES ||
        (isLooping && WAITS.test(before)) ||
        !/^\s*(?:\/\/.*)?\s*$/.test(around) ||
        /\blog\.\w+\(['"`]/.test(before) ||
        (STORES.test(before) && !EXITS.test(before))
      )
        continue;
      removals.push({
        file,
        line: first.line + 1,
        lastLine: last.line + 1,
        isPlainIf: ts.isIfStatement(statement) && !WAITS.test(statement.expression.getText(source)),
        operator: (isGuard(statement) ? EXITS : WAITS).test(before) ? 'guard' : 'removal',
        before,
        after: '',
        occurrence: first.line + 1,
        // The failure's page then has the student's line numbers.
        edit: { start, end, text: `;${'\n'.repeat(last.line - first.line)}` },
      });
    }
  }
  return removals;
}

/** Without a wait, such a loop may hang. That takes seconds to detect, and makes a poor question. */
function mayLoopForever(node: ts.Node): boolean {
  return (
    ts.isWhileStatement(node) || ts.isDoStatement(node) || (ts.isForStatement(node) && !node.incrementor)
  );
}

function isGuard(node: ts.Node): boolean {
  return ts.isIfStatement(node) && node.elseStatement === undefined;
}
