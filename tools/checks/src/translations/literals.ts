import { msg, templateOf } from '@lockstep/sentences';
import ts from 'typescript';

/** A text in the source code. Its values are written as `{1}`, `{2}` and so on. */
export interface Literal {
  readonly text: string;
  readonly line: number;
  /**
   * A `message` is a `msg` template, a `noun` is counted by `pluralize`, and a `string` is any other fixed text. An
   * `untagged` text gets its values before it can be looked up.
   */
  readonly kind: 'message' | 'noun' | 'string' | 'untagged';
  /** True if the text is passed to a function or an error that translates it. */
  readonly isLocalized: boolean;
}

/** The functions and errors that translate a text, each with the position of that argument. */
export type Localizers = ReadonlyMap<string, number>;

const FUNCTIONS = { localize: 1, translate: 0, say: 0, MessageError: 0 };

/** Finds the localizing functions and errors. Those errors are the classes that descend from `MessageError`. */
export function localizersIn(files: readonly ts.SourceFile[]): Localizers {
  const classes = files.flatMap(({ statements }) => statements.filter(ts.isClassDeclaration));
  const found = new Map(Object.entries(FUNCTIONS));
  // A Map's iterator also visits the entries that are added on the way.
  for (const [base, inherited] of found)
    for (const { name, heritageClauses, members } of classes) {
      if (name === undefined || heritageClauses?.[0]?.types[0]?.getText() !== base) continue;
      const { parameters } = members.find(ts.isConstructorDeclaration) ?? {};
      found.set(name.text, parameters?.findIndex(({ type }) => type?.getText() === 'Text') ?? inherited);
    }
  return found;
}

/** True for a page's code. It has its own dictionaries, and its own `say(template, ...values)`. */
export function isPage(path: string): boolean {
  return /^tools\/(?:viewer\/src\/page|site)\//.test(path);
}

/** Parses a source file. */
export function parse(path: string, source: string): ts.SourceFile {
  return ts.createSourceFile(path, source, ts.ScriptTarget.Latest, true);
}

/** Lists the texts of a source file. Strings joined with `+` count as one. */
export function literalsIn(file: ts.SourceFile, localizers: Localizers): Literal[] {
  const found: Literal[] = [];
  const visit = (node: ts.Node): void => {
    const pieces = piecesOf(node);
    if (pieces !== undefined && piecesOf(node.parent) === undefined) {
      const line = file.getLineAndCharacterOfPosition(node.getStart()).line + 1;
      found.push({ ...describe(node, pieces, localizers), line });
    }
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(file, visit);
  return found;
}

function describe(node: ts.Node, pieces: readonly string[], localizers: Localizers): Omit<Literal, 'line'> {
  if (ts.isTaggedTemplateExpression(node.parent) && node.parent.tag.getText() === 'msg')
    return { text: templateOf(msg(pieces)) ?? '', kind: 'message', isLocalized: true };
  const text = pieces.reduce((before, piece, i) => `${before}{${i}}${piece}`);
  const [callee, position] = argumentOf(node) ?? [''];
  if (callee === 'pluralize' && pieces.length === 1) return { text, kind: 'noun', isLocalized: true };
  const isLocalized = position !== undefined && localizers.get(callee) === position;
  const isJoined = isLocalized && ts.isBinaryExpression(node) && callee !== 'say';
  const isUntagged = pieces.length > 1 || isJoined;
  return { text, kind: isUntagged ? 'untagged' : 'string', isLocalized };
}

/** The fixed text between the values of a string expression; `undefined` for any other node. */
function piecesOf(node: ts.Node): string[] | undefined {
  if (ts.isStringLiteralLike(node)) return [node.text];
  // Option names such as `longDelays` count as strings, because they are printed with Object.entries.
  if (ts.isShorthandPropertyAssignment(node)) return [node.name.text];
  if (ts.isTemplateExpression(node))
    return [node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)];
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.PlusToken) return undefined;
  const [before, after] = [piecesOf(node.left) ?? ['', ''], piecesOf(node.right) ?? ['', '']];
  return [...before.slice(0, -1), `${before.at(-1) ?? ''}${after[0] ?? ''}`, ...after.slice(1)];
}

/** Returns the name of the function or class that gets `node` as an argument, and the argument's position. */
function argumentOf(node: ts.Node): readonly [callee: string, position: number] | undefined {
  const { parent } = node;
  if (ts.isParenthesizedExpression(parent)) return argumentOf(parent);
  if (ts.isConditionalExpression(parent)) return parent.condition === node ? undefined : argumentOf(parent);
  if (!ts.isCallExpression(parent) && !ts.isNewExpression(parent)) return undefined;
  const given: readonly ts.Node[] = parent.arguments ?? [];
  const callee = parent.expression.getText().replace(/^.*\.#?/s, '');
  // A table's `say(id, values)` takes an id, not a text.
  if (callee === 'say' && given.length > 1 && !isPage(node.getSourceFile().fileName)) return undefined;
  return [callee, given.indexOf(node)];
}
