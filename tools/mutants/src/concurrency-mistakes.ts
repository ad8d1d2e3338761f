import type ts from 'typescript';
import { descendants, replace, type Edit, type Operator, type Tools } from './mutant.ts';

/** Reads a value again after an `await`, instead of using the copy that was taken or sent before it. */
function currentValue(node: ts.Node, tools: Tools): Edit[] {
  const { ts, source } = tools;
  if (!isRead(node, tools)) return [];
  const copy = copyOf(node, tools);
  if (copy === undefined || !hasWaitedSince(copy.declaration, node, tools)) return [];
  const texts = new Set(copy.origins.filter((one) => isState(one, tools)).map((one) => one.getText(source)));
  const name = ts.isShorthandPropertyAssignment(node.parent) ? `${node.getText(source)}: ` : '';
  return replace(node, tools, ...texts.values().map((text) => `${name}(${text})`));
}

function isRead(node: ts.Node, { ts }: Tools): node is ts.Identifier | ts.PropertyAccessExpression {
  if (!ts.isIdentifier(node) && !ts.isPropertyAccessExpression(node)) return false;
  const { parent } = node;
  if (ts.isShorthandPropertyAssignment(parent)) return true;
  if (ts.isBinaryExpression(parent) && parent.left === node)
    return parent.operatorToken.kind < ts.SyntaxKind.FirstAssignment;
  return !('name' in parent && parent.name === node);
}

/** A constant or a parameter, and the expressions from which it got its value. */
interface Copy {
  readonly declaration: ts.Node;
  readonly origins: readonly ts.Expression[];
}

/** Follows `term` or `args.term` back to what it was copied from. */
function copyOf(node: ts.Identifier | ts.PropertyAccessExpression, tools: Tools): Copy | undefined {
  const { ts, checker } = tools;
  if (ts.isPropertyAccessExpression(node)) {
    const owner = ts.isIdentifier(node.expression) ? copyOf(node.expression, tools) : undefined;
    const origins = owner?.origins
      .flatMap((origin) => (ts.isObjectLiteralExpression(origin) ? origin.properties : []))
      .filter((field) => ts.isPropertyAssignment(field))
      .filter(({ name }) => name.getText() === node.name.text);
    return owner && origins && { ...owner, origins: origins.map(({ initializer }) => initializer) };
  }
  const symbol = ts.isShorthandPropertyAssignment(node.parent)
    ? checker.getShorthandAssignmentValueSymbol(node.parent)
    : checker.getSymbolAtLocation(node);
  const declaration = symbol?.valueDeclaration;
  if (declaration === undefined) return undefined;
  if (ts.isParameter(declaration)) return { declaration, origins: argumentsFor(declaration, tools) };
  const isConstant = (ts.getCombinedNodeFlags(declaration) & ts.NodeFlags.Const) !== 0;
  return isConstant && ts.isVariableDeclaration(declaration) && declaration.initializer
    ? { declaration, origins: [declaration.initializer] }
    : undefined;
}

/** Lists what the callers in the same class pass for a parameter, if it mentions none of their local variables. */
function argumentsFor(parameter: ts.ParameterDeclaration, tools: Tools): ts.Expression[] {
  const { ts, checker, source } = tools;
  const method = parameter.parent;
  if (!ts.isMethodDeclaration(method)) return [];
  return descendants(method.parent, tools)
    .filter((node) => ts.isCallExpression(node))
    .filter((call) => checker.getResolvedSignature(call)?.declaration === method)
    .flatMap((call) => call.arguments[method.parameters.indexOf(parameter)] ?? [])
    .filter((argument) => /^this(\.#?\w+(\(\))?)+$/.test(argument.getText(source)));
}

/** Matches an expression that reads the node's state, as far as its text shows, and can be evaluated again. */
function isState(node: ts.Expression, tools: Tools): boolean {
  const { ts, checker, source } = tools;
  const text = node.getText(source);
  if (!text.includes('.') || /\b(await|new|random)\b|\+\+|--|[^=!<>]=[^=]|[{[]\s*\.\.\./.test(text))
    return false;
  const { NumberLike, StringLike, BooleanLike } = ts.TypeFlags;
  const isPlain = (checker.getTypeAtLocation(node).flags & (NumberLike | StringLike | BooleanLike)) !== 0;
  return isPlain || ts.isPropertyAccessExpression(node);
}

/** Reports whether the function that declares a value may have awaited something before it gets to `use`. */
function hasWaitedSince(declaration: ts.Node, use: ts.Node, tools: Tools): boolean {
  const { ts } = tools;
  const owner = ts.findAncestor(declaration, (node) => ts.isFunctionLike(node));
  if (owner === undefined) return false;
  const isLaterLoop = (node: ts.Node): boolean =>
    ts.isIterationStatement(node, false) &&
    node.pos >= declaration.end &&
    !(ts.isForOfStatement(node) && use.end <= node.expression.end);
  const until = ts.findAncestor(use, isLaterLoop)?.end ?? use.pos;
  return descendants(owner, tools).some(
    (node) => ts.isAwaitExpression(node) && node.pos >= declaration.end && node.end <= until,
  );
}

/** Drops a guard that follows an `await` in its function. */
function noRecheck(node: ts.Node, tools: Tools): Edit[] {
  const { ts } = tools;
  if (!isGuard(node, tools)) return [];
  const owner = ts.findAncestor(node, (one) => ts.isFunctionLike(one));
  const hasWaited =
    owner && descendants(owner, tools).some((one) => ts.isAwaitExpression(one) && one.end <= node.pos);
  return hasWaited === true ? replace(node.expression, tools, 'false') : [];
}

/** Matches `if (…) return …;` without an `else`. */
export function isGuard(node: ts.Node, { ts }: Tools): node is ts.IfStatement {
  if (!ts.isIfStatement(node) || node.elseStatement !== undefined) return false;
  const { thenStatement } = node;
  const last = ts.isBlock(thenStatement) ? thenStatement.statements.at(-1) : thenStatement;
  return (
    last !== undefined &&
    (ts.isReturnStatement(last) || ts.isContinueStatement(last) || ts.isThrowStatement(last))
  );
}

/** Makes a function resolve at once, instead of returning the promise of its work. */
function notReturned(node: ts.Node, tools: Tools): Edit[] {
  const { ts, checker, source } = tools;
  if (!ts.isCallExpression(node)) return [];
  const { parent } = node;
  const isResult = ts.isReturnStatement(parent) || (ts.isArrowFunction(parent) && parent.body === node);
  return isResult && checker.typeToString(checker.getTypeAtLocation(node)) === 'Promise<void>'
    ? replace(node, tools, `(${node.getText(source)}, Promise.resolve())`)
    : [];
}

/** Drops a call that returns the same type as an argument, such as a copy, a bound or a wait for the disk. */
function unwrapped(node: ts.Node, tools: Tools): Edit[] {
  const { ts, checker, source } = tools;
  if (!ts.isCallExpression(node) || ts.isExpressionStatement(node.parent)) return [];
  const type = checker.getTypeAtLocation(node);
  const isBound = /^Math\.(min|max)$/.test(node.expression.getText(source));
  const isNumber = (type.flags & ts.TypeFlags.NumberLike) !== 0;
  if (!isBound && (isNumber || node.arguments.length !== 1)) return [];
  const inner = node.arguments.filter(
    (argument) => !ts.isSpreadElement(argument) && checker.getTypeAtLocation(argument) === type,
  );
  return replace(node, tools, ...inner.map((argument) => `(${argument.getText(source)})`));
}

/** Waits for the first promise instead of all. A result that is used keeps its shape. */
function raceForAll(node: ts.Node, tools: Tools): Edit[] {
  const { ts, source } = tools;
  if (!ts.isCallExpression(node) || !/^Promise\.all(Settled)?$/.test(node.expression.getText(source)))
    return [];
  const all = node.expression.getText(source);
  // `Promise.race` of nothing would never settle, which is a different mistake.
  const first = `((all) => all.length === 0 ? ${all}(all) : Promise.race(all.map((one) => ${all}([one]))))`;
  return replace(node.expression, tools, first);
}

/** Exempts one kind of operation or message from a guard. A kind is a field whose type is a union of strings. */
function kindSkipped(node: ts.Node, tools: Tools): Edit[] {
  const { ts, checker, source } = tools;
  // A guard that throws is an assertion, and correct code never triggers it.
  if (!isGuard(node, tools) || ts.isThrowStatement(node.thenStatement)) return [];
  const owner = ts.findAncestor(node, (one) => ts.isFunctionLike(one));
  const condition = node.expression.getText(source);
  const kinds = checker
    .getSymbolsInScope(node, ts.SymbolFlags.Variable)
    .filter(({ valueDeclaration: at }) => at?.getSourceFile() === source && owner && at.pos >= owner.pos)
    .filter(({ valueDeclaration: at }) => (at?.end ?? Infinity) <= node.pos)
    .flatMap((symbol) => kindsIn(symbol.name, checker.getTypeOfSymbolAtLocation(symbol, node), 2, tools));
  // A condition that already names a kind chooses between kinds, and guards nothing.
  const literals = descendants(node.expression, tools).filter((one) => ts.isStringLiteral(one));
  if (literals.some(({ text }) => kinds.some(({ values }) => values.includes(JSON.stringify(text)))))
    return [];
  const [nearest] = kinds.toSorted((a, b) => a.path.split('.').length - b.path.split('.').length);
  const exempt = (kind: string): string => `(${condition}) && ${nearest?.path ?? ''} !== ${kind}`;
  return replace(node.expression, tools, ...(nearest?.values ?? []).map(exempt));
}

/** An expression whose type is a union of strings, and the source text of those strings. */
interface Kinds {
  readonly path: string;
  readonly values: readonly string[];
}

function kindsIn(path: string, type: ts.Type, depth: number, tools: Tools): Kinds[] {
  const { ts, checker } = tools;
  const defined = checker.getNonNullableType(type);
  const parts = defined.isUnion() ? defined.types : [defined];
  if (parts.length > 1 && parts.every((part) => part.isStringLiteral()))
    return [{ path, values: parts.map((part) => checker.typeToString(part)) }];
  if (depth === 0 || !parts.every(({ flags }) => (flags & ts.TypeFlags.StructuredType) !== 0)) return [];
  const dot = defined === type ? '.' : '?.';
  return defined
    .getProperties()
    .filter(({ name }) => /^[a-z]\w*$/i.test(name))
    .flatMap((field) => kindsIn(path + dot + field.name, checker.getTypeOfSymbol(field), depth - 1, tools));
}

/** Leaves a field out of the state that a node saves or hands over, so that it comes back with its first value. */
function notSaved(node: ts.Node, tools: Tools): Edit[] {
  const { ts, checker, source } = tools;
  if (!ts.isObjectLiteralExpression(node)) return [];
  const fields = node.properties.flatMap((field) => {
    if (!ts.isPropertyAssignment(field)) return [];
    const read = [field.initializer, ...descendants(field.initializer, tools)].find(
      (one) => ts.isPropertyAccessExpression(one) && one.expression.kind === ts.SyntaxKind.ThisKeyword,
    );
    const declared = read && checker.getSymbolAtLocation(read)?.valueDeclaration;
    const first = declared && ts.isPropertyDeclaration(declared) ? declared.initializer : undefined;
    return read && first ? replace(read, tools, `(${first.getText(source)})`) : [];
  });
  // A message reads a field or two among other things. Saved state consists mostly of fields.
  return fields.length >= 2 && fields.length * 2 > node.properties.length ? fields : [];
}

/** The operators that imitate the mistakes that people make in concurrent code, by name. */
export const CONCURRENCY_MISTAKES: Readonly<Record<string, Operator>> = {
  'current value': currentValue,
  'no recheck': noRecheck,
  'not returned': notReturned,
  unwrapped,
  'race for all': raceForAll,
  'kind skipped': kindSkipped,
  'not saved': notSaved,
};
