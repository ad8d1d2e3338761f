/*
 * Recognizes the code that keeps a node going: wake-ups, timers and the waits for them. It knows only the names of
 * the platform and of `Clock`, and follows calls into a solution's own functions.
 */
import type ts from 'typescript';
import { descendants, isLogged, type Tools } from './mutant.ts';

/** A function whose source we have. */
export type OwnFunction = ts.FunctionLikeDeclaration & { readonly body: ts.ConciseBody };

/** Recognizes one kind of expression, without following calls. */
export type Matcher = (node: ts.Node, tools: Tools) => boolean;

/** Matches a wake-up: an event, a task that starts in the background, or a call of a resolver or a stored callback. */
export function isWakeUp(node: ts.Node, tools: Tools): boolean {
  const { ts, checker } = tools;
  if (ts.isVoidExpression(node))
    return ts.isCallExpression(node.expression) && startsTask(node.expression, tools);
  if (!ts.isCallExpression(node)) return false;
  const name = nameOf(node, tools);
  if (['emit', 'dispatchEvent', 'queueMicrotask', 'setImmediate'].includes(name)) return true;
  if (ts.isExpressionStatement(node.parent) && startsTask(node, tools)) return true;
  const declaration = checker.getResolvedSignature(node)?.declaration;
  if (declaration === undefined || !ts.isFunctionTypeNode(declaration)) return false;
  // The resolvers of `new Promise` and `Promise.withResolvers` have their types from the language's library.
  const isResolver =
    declaration.getSourceFile().isDeclarationFile && declaration.parent.getText().startsWith('resolve');
  return (
    isResolver || (declaration.parameters.length === 0 && declaration.type.kind === ts.SyntaxKind.VoidKeyword)
  );
}

function startsTask(call: ts.CallExpression, tools: Tools): boolean {
  const { checker } = tools;
  const isPromise =
    checker.getNonNullableType(checker.getTypeAtLocation(call)).getSymbol()?.name === 'Promise';
  return isPromise && functionOf(call, tools) !== undefined;
}

/** Matches a call that sets a timer with a callback. */
export function setsTimer(node: ts.Node, tools: Tools): boolean {
  if (!tools.ts.isCallExpression(node) || isSleep(node, tools)) return false;
  return ['setTimeout', 'setInterval', 'Clock.after'].includes(nameOf(node, tools));
}

/** Matches `clock.sleep(ms)`, and the `setTimeout(ms)` of `node:timers/promises`. */
export function isSleep(node: ts.Node, tools: Tools): boolean {
  const { ts, checker } = tools;
  if (!ts.isCallExpression(node)) return false;
  const name = nameOf(node, tools);
  const [first] = node.arguments;
  const takesTime =
    first !== undefined && (checker.getTypeAtLocation(first).flags & ts.TypeFlags.NumberLike) !== 0;
  return name === 'Clock.sleep' || (name === 'setTimeout' && takesTime);
}

/** Matches a promise that a wake-up resolves. */
function isSignal(node: ts.Node, tools: Tools): boolean {
  const { ts, checker } = tools;
  if (ts.isNewExpression(node)) return node.expression.getText() === 'Promise';
  if (ts.isCallExpression(node)) return nameOf(node, tools) === 'once';
  const isStored = ts.isIdentifier(node) || ts.isPropertyAccessExpression(node);
  return (
    isStored && checker.getNonNullableType(checker.getTypeAtLocation(node)).getSymbol()?.name === 'Promise'
  );
}

/** Matches a statement that only waits for a wake-up. */
export function waitsForWakeUp(node: ts.Node, tools: Tools): boolean {
  const { ts } = tools;
  const statement = ts.isBlock(node) && node.statements.length === 1 ? node.statements[0] : node;
  if (statement === undefined || !ts.isExpressionStatement(statement)) return false;
  return (
    ts.isAwaitExpression(statement.expression) &&
    onlyWaitsFor(statement.expression.expression, isSignal, tools)
  );
}

/** Reports whether a promise is of this kind, or comes from a function that does nothing else. */
export function onlyWaitsFor(
  promise: ts.Node,
  matches: Matcher,
  tools: Tools,
  callers: readonly ts.Node[] = [],
): boolean {
  const { ts } = tools;
  if (matches(promise, tools)) return true;
  const called = functionOf(promise, tools);
  if (called === undefined || callers.includes(called)) return false;
  const nodes = ownNodes(called.body, tools);
  const doesWork = nodes.some((node) => ts.isExpressionStatement(node) && functionOf(node.expression, tools));
  if (doesWork) return false;
  const waits = ts.isBlock(called.body)
    ? nodes.flatMap((node) =>
        ts.isAwaitExpression(node) || ts.isReturnStatement(node) ? (node.expression ?? []) : [],
      )
    : [called.body];
  return waits.length > 0 && waits.every((wait) => onlyWaitsFor(wait, matches, tools, [...callers, called]));
}

/** Reports whether the last thing that this code does is of this kind, in it or in a function that it calls. */
export function endsWith(
  node: ts.Node,
  matches: Matcher,
  tools: Tools,
  callers: readonly ts.Node[] = [],
): boolean {
  const { ts } = tools;
  const ends = (inner: ts.Node | undefined): boolean =>
    inner !== undefined && endsWith(inner, matches, tools, callers);
  if (matches(node, tools)) return true;
  if (ts.isBlock(node)) return ends(node.statements.findLast((statement) => !isLogged(statement, tools)));
  if (ts.isIfStatement(node)) return ends(node.thenStatement) || ends(node.elseStatement);
  if (ts.isIterationStatement(node, false)) return ends(node.statement);
  if (ts.isExpressionStatement(node)) return ends(node.expression);
  // A timer is often stored, so that it can be cancelled.
  if (ts.isBinaryExpression(node)) return ends(node.right);
  const called = functionOf(node, tools);
  return (
    called !== undefined &&
    !callers.includes(called) &&
    endsWith(called.body, matches, tools, [...callers, called])
  );
}

/** Returns the function that a call runs, if we have its source. */
export function functionOf(node: ts.Node, { ts, checker }: Tools): OwnFunction | undefined {
  const declaration = ts.isCallExpression(node) ? checker.getResolvedSignature(node)?.declaration : undefined;
  return declaration && 'body' in declaration && declaration.body ? (declaration as OwnFunction) : undefined;
}

/** Lists the nodes below this one, without those of inner functions. */
export function ownNodes(node: ts.Node, tools: Tools): ts.Node[] {
  const { isFunctionLike, findAncestor } = tools.ts;
  const owner = findAncestor(node, isFunctionLike);
  return descendants(node, tools).filter((inner) => findAncestor(inner, isFunctionLike) === owner);
}

/** Names the function that is called, as the platform does: `setTimeout` under any alias, or `Clock.after`. */
export function nameOf(call: ts.CallExpression, { ts, checker }: Tools): string {
  const { expression } = call;
  const declaration = checker.getResolvedSignature(call)?.declaration;
  if (declaration && ts.isMethodSignature(declaration) && ts.isInterfaceDeclaration(declaration.parent)) {
    if (declaration.parent.name.text === 'Clock') return `Clock.${declaration.name.getText()}`;
  }
  if (ts.isPropertyAccessExpression(expression)) return expression.name.text;
  const imported = checker.getSymbolAtLocation(expression)?.declarations?.find(ts.isImportSpecifier);
  return (imported?.propertyName ?? expression).getText();
}
