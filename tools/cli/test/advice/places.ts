/* Finds every place in the sources that can stop `grade` or an export, and records which of them a test has met. */
import type { MessageError, Text } from '@lockstep/sentences';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

const ROOT = join(import.meta.dirname, '../../../..');
const SOURCES = [
  'tools/grader/src/**/*.{ts,tsx}',
  'tools/cli/src/grading/**/*.ts',
  'tools/cli/src/commands/grade/*.ts',
  'tools/cli/src/commands/results/{export*,rows}.ts',
];

/** A place that throws a stop, or that words a doubt about the whole class. */
export interface Place {
  /** The file and the line. */
  readonly at: string;
  readonly code: string;
  /** A doubt's words. All doubts are thrown from one place, so only their words tell them apart. */
  readonly words?: string;
}

function nodesIn(node: ts.Node): ts.Node[] {
  const all = [node];
  node.forEachChild((child) => void all.push(...nodesIn(child)));
  return all;
}

function placeOf(node: ts.Node): Place {
  const source = node.getSourceFile();
  const { line } = source.getLineAndCharacterOfPosition(node.getStart());
  return { at: `${source.fileName}:${line + 1}`, code: node.getText() };
}

function isStop(node: ts.Node, errors: readonly string[]): boolean {
  if (ts.isNewExpression(node)) return errors.some((name) => node.expression.getText().startsWith(name));
  // Several places may throw an error that one function builds.
  return ts.isCallExpression(node) && ts.isThrowStatement(node.parent);
}

/** A function `doubtOn…` that returns texts describes doubts about the class. One that returns holds doesn't. */
function wordsDoubts({ name, type }: ts.FunctionDeclaration): boolean {
  return /^doubts?On/.test(name?.text ?? '') && /\b(?:Text|string)\b/.test(type?.getText() ?? '');
}

function doubtsIn(source: ts.SourceFile): Place[] {
  const functions = source.statements.filter(ts.isFunctionDeclaration);
  const wording = new Set(functions.filter(wordsDoubts));
  // A loop over a set also visits the members that it adds.
  for (const caller of wording) {
    const names = nodesIn(caller).flatMap((node) => (ts.isIdentifier(node) ? node.text : []));
    for (const callee of functions) if (names.includes(callee.name?.text ?? '')) wording.add(callee);
  }
  return [...wording]
    .flatMap(nodesIn)
    .filter((node) => ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node))
    .map((node) => ({ ...placeOf(node), words: node.text.replace(/\n +/g, ' ').trim() }))
    .filter(({ words }) => /\w+ \w+ \w+/.test(words));
}

/** Lists the places that create one of these errors, or that word a doubt. */
export function findPlaces(errors: readonly string[]): Place[] {
  return globSync(SOURCES, { cwd: ROOT }).flatMap((file) => {
    const text = readFileSync(join(ROOT, file), 'utf8');
    if (!/throw |new [A-Z]|doubts?On/.test(text)) return [];
    const source = ts.createSourceFile(file.replaceAll('\\', '/'), text, ts.ScriptTarget.Latest, true);
    const stops = nodesIn(source).filter((node) => isStop(node, errors));
    return [...stops.map(placeOf), ...doubtsIn(source)];
  });
}

/** Records the stack of each error of these classes, until it's disposed. */
export class Recorder {
  /** Each class, with the class that it extends. */
  readonly #parents: ReadonlyMap<object, typeof MessageError>;
  readonly #created: Error[] = [];
  readonly #lines = new Set<string>();
  #messages = '';

  constructor(classes: readonly object[]) {
    this.#parents = new Map(classes.map((one) => [one, Object.getPrototypeOf(one) as typeof MessageError]));
    const created = this.#created;
    for (const [one, Parent] of this.#parents) {
      class Recorded extends Parent {
        constructor(text: Text) {
          super(text);
          created.push(this);
        }
      }
      // `super()` calls the current prototype of a class, so the sources need no hook.
      Object.setPrototypeOf(one, Recorded);
    }
  }

  /** Counts the errors that ended up in these messages. The grader catches others itself. */
  countFollowed(messages: readonly string[]): void {
    const shown = messages.join('\n');
    this.#messages += shown;
    for (const { message, stack = '' } of this.#created.splice(0)) {
      const [first = ''] = message.split(/\\n|\n/);
      if (!shown.includes(first)) continue;
      for (const [line] of stack.replaceAll('\\', '/').matchAll(/tools\/\w+\/src\/[^:]+:\d+/g))
        this.#lines.add(line);
    }
  }

  hasMet({ at, words }: Place): boolean {
    return words === undefined ? this.#lines.has(at) : this.#messages.includes(words);
  }

  [Symbol.dispose](): void {
    for (const [one, parent] of this.#parents) Object.setPrototypeOf(one, parent);
  }
}
