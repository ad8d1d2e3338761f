import ts from 'typescript';
import { createContext, runInContext } from 'node:vm';
import type { Token } from './tokens.ts';

const { SyntaxKind: Kind } = ts;

/** These have no effect on what the code does, or change when it moves to another file. */
const IGNORED = new Set([
  Kind.ImportDeclaration,
  Kind.ExportDeclaration,
  Kind.ExportAssignment,
  Kind.InterfaceDeclaration,
  Kind.TypeAliasDeclaration,
  Kind.TypeParameter,
  Kind.HeritageClause,
  Kind.QuestionToken,
  Kind.ExclamationToken,
  Kind.EmptyStatement,
  Kind.EndOfFileToken,
  Kind.TemplateHead,
  Kind.TemplateMiddle,
  Kind.TemplateTail,
]);

/** A formatter or a type annotation may add these around other code. */
const WRAPPERS = new Set([
  Kind.SourceFile,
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

/** The parser backtracks, so a hostile file could take it years. An ordinary one takes milliseconds. */
const PARSE_TIMEOUT_MS = 20_000;
/** Only a script in a context can be given a time limit. */
const timed = createContext();

/** Parses a student's file. Throws if that takes too long. */
export function parseTypeScript(text: string): ts.SourceFile {
  const options = {
    languageVersion: ts.ScriptTarget.Latest,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  timed['parse'] = () => ts.createSourceFile('code.ts', text, options);
  return runInContext('parse()', timed, { timeout: PARSE_TIMEOUT_MS }) as ts.SourceFile;
}

/** Lists the nodes of a file's syntax tree in order, without types and imports. */
export function typeScriptTokens(text: string): Token[] {
  const file = parseTypeScript(text);
  const tokens: Token[] = [];
  // A long expression nests too deeply for recursion.
  const open: ts.Node[] = [file];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    if (IGNORED.has(node.kind) || ts.isModifier(node) || isType(node)) continue;
    if (!WRAPPERS.has(node.kind)) tokens.push({ kind: kindOf(node), at: node.getStart(file) });
    for (const child of childrenOf(node).reverse()) open.push(child);
  }
  return tokens;
}

/** Renaming a variable turns `{ term }` into `{ term: t }`, so both have the same children. */
function childrenOf(node: ts.Node): ts.Node[] {
  const children: ts.Node[] = ts.isShorthandPropertyAssignment(node) ? [node.name] : [];
  ts.forEachChild(node, (child) => {
    if (!ts.isBindingElement(node) || child !== node.propertyName) children.push(child);
  });
  return children;
}

function isType(node: ts.Node): boolean {
  return ts.isTypeNode(node) && node.kind !== Kind.NullKeyword;
}

function kindOf(node: ts.Node): string {
  if (ts.isMemberName(node)) return String(Kind.Identifier);
  if (ts.isStringLiteralLike(node)) return String(Kind.StringLiteral);
  if (ts.isShorthandPropertyAssignment(node)) return String(Kind.PropertyAssignment);
  if (ts.isPrefixUnaryExpression(node) || ts.isPostfixUnaryExpression(node)) return `unary ${node.operator}`;
  return String(node.kind);
}
