import type ts from 'typescript';
import type { TypeScript } from './typescript.ts';
import { createHash } from 'node:crypto';

/** One small change to one file of a reference or a solution. */
export interface Mutant {
  /**
   * The path in the `src` folder. A library's file has the library's name as a prefix: `@lockstep/rsm/waiters.ts`.
   */
  readonly file: string;
  /** The line where the change starts, 1-based. */
  readonly line: number;
  /** The kind of change: `relation`, `await`, … */
  readonly operator: string;
  /** The changed lines before and after the change, with white space collapsed. */
  readonly before: string;
  readonly after: string;
  /** Distinguishes identical lines in the same file, counting from 1. */
  readonly occurrence: number;
  /** The replacement text and the offsets that it replaces. */
  readonly edit: Edit;
}

/** See {@link Mutant.edit}. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Identifies a mutant in mutants.json by its text, so that line numbers may change. */
export type MutantKey = Pick<Mutant, 'file' | 'before' | 'after' | 'occurrence'>;

/** Serializes a mutant's key. */
export function keyOf({ file, before, after, occurrence }: MutantKey): string {
  return JSON.stringify([file, before, after, occurrence]);
}

/** Applies an edit to a file's text. */
export function applyEdit(text: string, { start, end, text: replacement }: Edit): string {
  return text.slice(0, start) + replacement + text.slice(end);
}

/** The compiler objects that operators use. */
export interface Tools {
  readonly ts: TypeScript;
  readonly checker: ts.TypeChecker;
  readonly source: ts.SourceFile;
}

/** Returns all changes of one kind that apply to a node. */
export type Operator = (node: ts.Node, tools: Tools) => Edit[];

/** Returns one edit for each text, which replaces the node with that text. */
export function replace(node: ts.Node, { source }: Tools, ...texts: readonly string[]): Edit[] {
  return texts.map((text) => ({ start: node.getStart(source), end: node.getEnd(), text }));
}

/** Lists all nodes below a node, in the order of the text. */
export function descendants(node: ts.Node, tools: Tools): ts.Node[] {
  const found: ts.Node[] = [];
  const visit = (child: ts.Node): void => {
    found.push(child);
    tools.ts.forEachChild(child, visit);
  };
  tools.ts.forEachChild(node, visit);
  return found;
}

/** Reports whether a value is an argument, or a property value in an object literal. */
export function isPassedOn(node: ts.Expression, { ts }: Tools): boolean {
  const { parent } = node;
  if (ts.isCallExpression(parent) || ts.isNewExpression(parent))
    return parent.arguments?.includes(node) === true;
  return ts.isPropertyAssignment(parent) && parent.initializer === node;
}

/** Reports whether a statement only writes to the log, which no test reads. */
export function isLogged(node: ts.Node, { ts, source }: Tools): boolean {
  return (
    ts.isExpressionStatement(node) &&
    ts.isCallExpression(node.expression) &&
    /\blog\.(debug|info|warn|error)\(/.test(node.getText(source))
  );
}

/** The cost of starting a run, expressed in events. */
const START_EVENTS = 2_000;

/** Sorts tests so that those that kill the most mutants for their cost come first. */
export class Order {
  readonly #tests: readonly string[];
  readonly #kills = new Map<string, number>();
  readonly #costs = new Map<string, { events: number; runs: number }>();

  constructor(tests: readonly string[]) {
    this.#tests = tests;
  }

  /** Records the cost of a run in events. Unlike times, event counts are the same on every machine. */
  costs(test: string, events: number): void {
    const sum = this.#costs.get(test) ?? { events: 0, runs: 0 };
    this.#costs.set(test, { events: sum.events + events, runs: sum.runs + 1 });
  }

  /** Records that the test was the first to catch a mutant. */
  killed(test: string): void {
    this.#kills.set(test, (this.#kills.get(test) ?? 0) + 1);
  }

  /** Returns all tests, most promising first. */
  tests(): string[] {
    return [...this.#tests].sort((a, b) => this.#promise(b) - this.#promise(a));
  }

  #promise(test: string): number {
    const { events, runs } = this.#costs.get(test) ?? { events: 0, runs: 1 };
    return (1 + (this.#kills.get(test) ?? 0)) / (START_EVENTS + events / runs);
  }
}

/** Picks a sample and keeps its order. It picks by hash, so unrelated edits don't change the sample. */
export function sample(mutants: readonly Mutant[], size: number): Mutant[] {
  const rank = new Map(mutants.map((mutant) => [mutant, hashOf(mutant)]));
  const byRank = (a: Mutant, b: Mutant): number => ((rank.get(a) ?? '') < (rank.get(b) ?? '') ? -1 : 1);
  const chosen = new Set([...mutants].sort(byRank).slice(0, size));
  return mutants.filter((mutant) => chosen.has(mutant));
}

function hashOf(mutant: Mutant): string {
  return createHash('sha256').update(keyOf(mutant)).digest('hex');
}
