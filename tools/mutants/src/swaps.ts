import type ts from 'typescript';
import { isLogged, type Edit, type Operator, type Tools } from './mutant.ts';
import { isGuard } from './concurrency-mistakes.ts';

/**
 * Swaps two adjacent statements, such as a write and its acknowledgement. The second statement must have a side
 * effect. The first must either have a side effect or be a guard.
 */
function swapped(node: ts.Node, tools: Tools): Edit[] {
  const { ts, source } = tools;
  if (!ts.isBlock(node)) return [];
  return node.statements.slice(1).flatMap((second, i) => {
    const first = node.statements[i];
    if (first === undefined || !ts.isExpressionStatement(second) || isLogged(second, tools)) return [];
    const isEffect = ts.isExpressionStatement(first) && !isLogged(first, tools);
    if (!isEffect && !isGuard(first, tools)) return [];
    if (isEffect && areIndependent(first.expression, second.expression, tools)) return [];
    const text = `${second.getText(source)} ${first.getText(source)}`;
    return [{ start: first.getStart(source), end: second.getEnd(), text }];
  });
}

/** Matches two plain assignments that don't refer to each other's targets, so their order can't matter. */
function areIndependent(first: ts.Expression, second: ts.Expression, tools: Tools): boolean {
  const { ts, source } = tools;
  const isPlain = (node: ts.Expression): node is ts.BinaryExpression =>
    ts.isBinaryExpression(node) &&
    node.operatorToken.kind === ts.SyntaxKind.EqualsToken &&
    !/\bawait\b|\(/.test(node.right.getText(source));
  if (!isPlain(first) || !isPlain(second)) return false;
  const mentions = (node: ts.Expression, other: ts.BinaryExpression): boolean =>
    node.getText(source).includes(other.left.getText(source));
  return !mentions(first, second) && !mentions(second, first);
}

/** The operators that reorder statements, by name. */
export const SWAPS: Readonly<Record<string, Operator>> = { swapped };
