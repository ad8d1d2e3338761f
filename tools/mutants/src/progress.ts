/*
 * Slips after which a node stops working until something else happens. `removal` already deletes each wake-up and
 * each timer that is a statement. These operators make only the changes that it can't.
 */
import type ts from 'typescript';
import { descendants, isLogged, replace, type Edit, type Operator, type Tools } from './mutant.ts';
import {
  endsWith,
  functionOf,
  isSleep,
  isWakeUp,
  nameOf,
  onlyWaitsFor,
  ownNodes,
  setsTimer,
  waitsForWakeUp,
  type Matcher,
  type OwnFunction,
} from './scheduling.ts';

/**
 * Lets one of a function's callers skip a step of this kind. For example, a commit wakes the apply loop, unless a
 * snapshot caused it. An edit has only one place, so the call becomes a copy of the function without that step.
 */
function skippedByOneCaller(node: ts.Node, matches: Matcher, tools: Tools): Edit[] {
  const { ts, source } = tools;
  const called = functionOf(node, tools);
  if (!ts.isCallExpression(node) || called === undefined || !canCopy(called, node, tools)) return [];
  const effects = ownNodes(called.body, tools).filter(
    (one) =>
      ts.isExpressionStatement(one) && !isLogged(one, tools) && !isLocalWork(one.expression, called, tools),
  );
  const steps = effects.filter((effect) => endsWith(effect, matches, tools));
  // With a single effect or a single caller, deleting a statement gives the same program.
  if (steps.length === 0 || effects.length < 2) return [];
  if (descendants(source, tools).filter((one) => functionOf(one, tools) === called).length < 2) return [];
  // In code without semicolons, a leading parenthesis would continue the line before it.
  const prefix = ts.findAncestor(node, ts.isStatement)?.pos === node.pos ? 'void ' : '';
  // A table of survivors cuts off the copy, so a comment in front says what is missing.
  const copies = steps.map((step) => {
    const [name] = step.getText(source).split(/[(\n/]/);
    return `${prefix}/* without ${name} */ (${copyWithout(called, step, tools)})`;
  });
  return replace(node.expression, tools, ...copies);
}

/** Matches a built-in method of a function's own variable, such as `indexes.sort()`. */
function isLocalWork(node: ts.Expression, owner: OwnFunction, { ts, checker }: Tools): boolean {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return false;
  const variable = checker.getSymbolAtLocation(node.expression.expression)?.valueDeclaration;
  const isBuiltIn =
    checker.getResolvedSignature(node)?.declaration?.getSourceFile().isDeclarationFile === true;
  const isLocal =
    variable && ts.isVariableDeclaration(variable) && ts.findAncestor(variable, ts.isFunctionLike) === owner;
  return isBuiltIn && isLocal === true;
}

/** Reports whether a function's text would mean the same in the place of this call. */
function canCopy(called: OwnFunction, call: ts.CallExpression, tools: Tools): boolean {
  const { ts, checker, source } = tools;
  if (called.getSourceFile() !== source || called.asteriskToken !== undefined) return false;
  const { expression: callee } = call;
  const isOwnMethod =
    ts.isPropertyAccessExpression(callee) &&
    callee.expression.kind === ts.SyntaxKind.ThisKeyword &&
    ts.findAncestor(call, ts.isClassLike) === called.parent;
  const nodes = descendants(called, tools);
  if (
    !isOwnMethod &&
    (!ts.isIdentifier(callee) || nodes.some(({ kind }) => kind === ts.SyntaxKind.ThisKeyword))
  )
    return false;
  const meaning = (name: string, at: ts.Node) => checker.resolveName(name, at, ts.SymbolFlags.Value, false);
  return nodes.filter(ts.isIdentifier).every(({ text }) => {
    const outer = meaning(text, called.parent);
    return outer === undefined || outer === meaning(text, call);
  });
}

/** Prints a function as an arrow function without one statement. A mutant is shown on one line, so comments go too. */
function copyWithout(called: OwnFunction, step: ts.Node, { ts, source }: Tools): string {
  const visit = (node: ts.Node): ts.Node =>
    node === step ? ts.factory.createEmptyStatement() : ts.visitEachChild(node, visit, undefined);
  const body = ts
    .createPrinter({ removeComments: true })
    .printNode(ts.EmitHint.Unspecified, visit(called.body), source);
  const isAsync = called.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.AsyncKeyword) === true;
  const parameters = called.parameters.map((parameter) => parameter.getText(source)).join(', ');
  return `${isAsync ? 'async ' : ''}(${parameters}) => ${body}`;
}

/** Empties a callback such as `() => this.wake()`, which has no statement to delete. */
function emptyCallback(node: ts.Node, matches: Matcher, tools: Tools): Edit[] {
  const { ts } = tools;
  if (!ts.isArrowFunction(node) || ts.isBlock(node.body) || node.parameters.length > 0) return [];
  if (!hasNoResult(node, tools) || isWholeStatement(node, tools)) return [];
  return endsWith(node.body, matches, tools) ? replace(node.body, tools, 'undefined') : [];
}

/** Matches the callback of a statement that only schedules it, such as `timer = clock.after(ms, callback);`. */
function isWholeStatement({ parent: call }: ts.ArrowFunction, tools: Tools): boolean {
  const { ts } = tools;
  if (!ts.isCallExpression(call) || call.arguments.filter(ts.isFunctionLike).length > 1) return false;
  const isChained = descendants(call.expression, tools).some(ts.isCallExpression);
  return (
    !isChained &&
    ts.isExpressionStatement(ts.isBinaryExpression(call.parent) ? call.parent.parent : call.parent)
  );
}

/** Waits before it looks for work, and so misses a wake-up that came while the loop was busy. */
function waitsFirst(node: ts.Node, tools: Tools): Edit[] {
  const { ts, source } = tools;
  if (!ts.isWhileStatement(node) || !waitsForWakeUp(node.statement, tools)) return [];
  return replace(
    node,
    tools,
    `do ${node.statement.getText(source)}\nwhile (${node.expression.getText(source)});`,
  );
}

/** Turns `if (hasWork) work; else wait;` into a loop that waits after its work too, even if that has failed. */
function alwaysWaits(node: ts.Node, tools: Tools): Edit[] {
  const { ts, source } = tools;
  if (!ts.isIfStatement(node) || node.elseStatement === undefined) return [];
  const branches = [node.thenStatement, node.elseStatement];
  const wait = branches.find((branch) => waitsForWakeUp(branch, tools));
  const work = branches.find((branch) => branch !== wait);
  if (wait === undefined || work === undefined) return [];
  return replace(work, tools, `{ ${work.getText(source)}\n${wait.getText(source)} }`);
}

/**
 * A periodic loop sleeps in each round, and never ends because it has succeeded. Any other loop that awaits something
 * goes on until its work is done. If it must return a result, it can't stop unnoticed.
 */
function kindOfLoop(loop: ts.Node, tools: Tools): 'periodic' | 'retry' | undefined {
  const { ts } = tools;
  if (!ts.isWhileStatement(loop) && !ts.isForStatement(loop) && !ts.isDoStatement(loop)) return undefined;
  const owner = ts.findAncestor(loop, ts.isFunctionLike);
  const nodes = ownNodes(loop, tools);
  const waits = nodes.filter(ts.isAwaitExpression);
  if (owner === undefined || waits.length === 0 || !hasNoResult(owner, tools)) return undefined;
  const sleeps = waits.filter(({ expression }) => onlyWaitsFor(expression, isSleep, tools));
  // A loop that only sleeps is a wait, and does no work.
  if (sleeps.length > 0 && nodes.filter(ts.isExpressionStatement).length === 1) return undefined;
  // Nothing restarts a loop that waits for wake-ups, so it gets `waitsFirst` and `alwaysWaits` instead.
  if (sleeps.length === 0 && nodes.some((one) => waitsForWakeUp(one, tools))) return undefined;
  const canSucceed = nodes.some((one) => ts.isReturnStatement(one) || ts.isBreakStatement(one));
  const hasPeriod = sleeps.some((sleep) => ts.findAncestor(sleep, ts.isCatchClause) === undefined);
  return hasPeriod && !canSucceed ? 'periodic' : 'retry';
}

/** Ends a loop of this kind where it should go on: at the end of its body, or at a `continue`. */
function endsEarly(node: ts.Node, kind: 'periodic' | 'retry', tools: Tools): Edit[] {
  const { ts, source } = tools;
  if (ts.isContinueStatement(node) && node.label === undefined) {
    // Inside a `switch`, a `break` wouldn't end the loop.
    const target = ts.findAncestor(
      node,
      (one) => ts.isIterationStatement(one, false) || ts.isSwitchStatement(one),
    );
    return target && kindOfLoop(target, tools) === kind ? replace(node, tools, 'break;') : [];
  }
  if (!ts.isIterationStatement(node, false) || kindOfLoop(node, tools) !== kind) return [];
  const { statement: body } = node;
  if (!ts.isBlock(body)) return replace(body, tools, `{ ${body.getText(source)}\nbreak; }`);
  const last = body.statements.at(-1);
  if (last === undefined || ts.isReturnStatement(last) || ts.isBreakStatement(last)) return [];
  return replace(last, tools, `${last.getText(source)}\nbreak;`);
}

/** Lets an interval fire only once. */
function firesOnce(node: ts.Node, tools: Tools): Edit[] {
  const isInterval =
    tools.ts.isCallExpression(node) && setsTimer(node, tools) && nameOf(node, tools) === 'setInterval';
  return isInterval ? replace(node.expression, tools, 'setTimeout') : [];
}

function hasNoResult(owner: ts.SignatureDeclaration, { checker }: Tools): boolean {
  const signature = checker.getSignatureFromDeclaration(owner);
  const type = signature && checker.typeToString(checker.getReturnTypeOfSignature(signature));
  return /^(Promise<)?(void|undefined|never)>?$/.test(type ?? '');
}

/** The operators that imitate bugs of progress, by name. */
export const PROGRESS: Readonly<Record<string, Operator>> = {
  'dropped wake-up': (node, tools) => [
    ...skippedByOneCaller(node, isWakeUp, tools),
    ...emptyCallback(node, isWakeUp, tools),
    ...waitsFirst(node, tools),
  ],
  'retry waits': (node, tools) => [...endsEarly(node, 'retry', tools), ...alwaysWaits(node, tools)],
  'timer not set': (node, tools) => [
    ...skippedByOneCaller(node, setsTimer, tools),
    ...emptyCallback(node, setsTimer, tools),
    ...endsEarly(node, 'periodic', tools),
    ...firesOnce(node, tools),
  ],
};
