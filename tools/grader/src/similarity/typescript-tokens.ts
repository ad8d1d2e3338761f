import ts from 'typescript';
import { createContext, runInContext } from 'node:vm';
import type { Token } from './tokens.ts';

const { SyntaxKind: Kind } = ts;

/** These have no effect on what the code does, or change when it moves to another file. */
const IGNORED = new Set([
  Kind.ImportDeclaration,
  Kind.ExportDeclaration,
  Kind.InterfaceDeclaration,
  Kind.TypeAliasDeclaration,
  Kind.TypeParameter,
  Kind.HeritageClause,
  Kind.QuestionToken,
  Kind.ExclamationToken,
  Kind.EqualsGreaterThanToken,
  Kind.EmptyStatement,
  Kind.EndOfFileToken,
  Kind.TemplateHead,
  Kind.TemplateMiddle,
  Kind.TemplateTail,
]);

/** A formatter or a type annotation may add these around other code. */
const WRAPPERS = new Set([
  Kind.SourceFile,
  Kind.ExportAssignment,
  Kind.Block,
  Kind.ParenthesizedExpression,
  Kind.AsExpression,
  Kind.SatisfiesExpression,
  Kind.NonNullExpression,
  Kind.TypeAssertionExpression,
  Kind.ExpressionStatement,
  Kind.VariableStatement,
  Kind.VariableDeclarationList,
]);

/** A class, a closure and an object literal spell the same code in these different ways. */
const SAME_AS = new Map([
  [Kind.PrivateIdentifier, Kind.Identifier],
  [Kind.ThisKeyword, Kind.Identifier],
  [Kind.NewExpression, Kind.CallExpression],
  [Kind.PropertyDeclaration, Kind.VariableDeclaration],
  [Kind.ShorthandPropertyAssignment, Kind.PropertyAssignment],
  [Kind.NoSubstitutionTemplateLiteral, Kind.StringLiteral],
]);

/** The parser backtracks, so a hostile file could take it years. An ordinary one takes milliseconds. */
const PARSE_TIMEOUT_MS = 20_000;
/** Only a script in a context can be given a time limit. */
const timed = createContext();

/** Matches after an empty line, and after a line that may close a function. */
const PARAGRAPH = /(?<=\n[ \t]{0,4}\}?\r?\n)/;
const CLASS = 'class C {';

/** Parses a student's file. Throws if that takes too long. */
export function parseTypeScript(text: string): ts.SourceFile {
  return inTime(() => parse(text));
}

/** Lists the nodes of a file's syntax tree in order, without types and imports. Throws if that takes too long. */
export function typeScriptTokens(text: string): Token[] {
  return inTime(() => {
    const file = parse(text);
    if (errorsIn(file) === 0) return tokensIn(file, 0);
    // One stray bracket or backtick can garble the rest of a file, so each paragraph is also read on its own.
    let end = 0;
    const again = text.split(PARAGRAPH).flatMap((part) => {
      const [statements, members, at] = [parse(part), parse(`${CLASS}${part}}`), end];
      end += part.length;
      // The first two tokens are those of the added class.
      return errorsIn(members) < errorsIn(statements)
        ? tokensIn(members, at - CLASS.length).slice(2)
        : tokensIn(statements, at);
    });
    return [...tokensIn(file, 0), ...again];
  });
}

function inTime<T>(work: () => T): T {
  timed['work'] = work;
  return runInContext('work()', timed, { timeout: PARSE_TIMEOUT_MS }) as T;
}

function parse(text: string): ts.SourceFile {
  return ts.createSourceFile('code.ts', text, {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  });
}

function errorsIn(file: ts.SourceFile & { readonly parseDiagnostics?: readonly unknown[] }): number {
  return file.parseDiagnostics?.length ?? 0;
}

function tokensIn(file: ts.SourceFile, offset: number): Token[] {
  const tokens: Token[] = [];
  // A long expression nests too deeply for recursion.
  const open: ts.Node[] = [file];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    if (IGNORED.has(node.kind) || ts.isModifier(node) || isType(node)) continue;
    const inner = innerOf(node);
    if (inner !== undefined) {
      open.push(inner);
      continue;
    }
    if (!WRAPPERS.has(node.kind)) tokens.push({ kind: kindOf(node), at: offset + node.getStart(file) });
    for (const child of childrenOf(node).reverse()) open.push(child);
  }
  return tokens;
}

/** Returns the part that stands for a whole node. `this.state.term` is one name, and `f = () => {}` is a function. */
function innerOf(node: ts.Node): ts.Node | undefined {
  if (ts.isPropertyAccessExpression(node)) return node.expression;
  if (ts.isBinaryExpression(node)) {
    const isAssignment = node.operatorToken.kind === Kind.EqualsToken;
    return isAssignment && ts.isFunctionLike(node.right) ? node.right : undefined;
  }
  const isNamed =
    ts.isVariableDeclaration(node) || ts.isPropertyDeclaration(node) || ts.isPropertyAssignment(node);
  return isNamed && ts.isFunctionLike(node.initializer) ? node.initializer : undefined;
}

/** Renaming a variable turns `{ term }` into `{ term: t }`, so both have the same children. */
function childrenOf(node: ts.Node): ts.Node[] {
  const children: ts.Node[] = ts.isShorthandPropertyAssignment(node) ? [node.name] : [];
  const skipped = ts.isBindingElement(node) ? node.propertyName : ts.isFunctionLike(node) && node.name;
  ts.forEachChild(node, (child) => {
    if (child !== skipped) children.push(child);
  });
  return children;
}

function isType(node: ts.Node): boolean {
  return ts.isTypeNode(node) && node.kind !== Kind.NullKeyword;
}

function kindOf(node: ts.Node): string {
  if (ts.isFunctionLike(node)) return String(Kind.FunctionDeclaration);
  if (ts.isPrefixUnaryExpression(node) || ts.isPostfixUnaryExpression(node)) return `unary ${node.operator}`;
  return String(SAME_AS.get(node.kind) ?? node.kind);
}
