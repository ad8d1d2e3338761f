import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';

/** Built-in methods that copy the array that they return, as one block. */
const COPIERS = 'concat keys reverse slice toReversed values with';
/** Built-in methods that build their result piece by piece, which is slower. */
const BUILDERS = 'entries fill flat from join parse sort split stringify toArray toSorted';

/** An expression that allocates. The cost of an `object` doesn't depend on its length. */
export interface Allocation {
  readonly part: AnyNode;
  /** True if the expression is a statement by itself. */
  readonly isDropped: boolean;
  readonly kind: 'copy' | 'built' | 'object';
}

/**
 * Finds the allocations whose value is stored, passed, returned or dropped. Wrapping those in a call changes neither
 * their meaning nor an error message.
 */
export function allocationsIn(tree: AnyNode): Allocation[] {
  const makers = new Map<string, Allocation['kind']>([
    ...COPIERS.split(' ').map((name) => [name, 'copy'] as const),
    ...BUILDERS.split(' ').map((name) => [name, 'built'] as const),
  ]);
  const values: Omit<Allocation, 'kind'>[] = [];
  full(tree, (node) => {
    // The code's own `slice()` may return a long array that it already has.
    if (node.type === 'MethodDefinition' || node.type === 'PropertyDefinition' || node.type === 'Property')
      if (node.key.type === 'Identifier' && node.value?.type.includes('Function'))
        makers.delete(node.key.name);
    for (const part of valuesOf(node))
      if (part) values.push({ part, isDropped: node.type === 'ExpressionStatement' });
  });
  return values.flatMap((value) => {
    const kind = kindOf(value.part, makers);
    return kind === undefined ? [] : [{ ...value, kind }];
  });
}

function valuesOf(node: AnyNode): readonly (AnyNode | null | undefined)[] {
  if (node.type === 'VariableDeclarator') return node.id.type === 'Identifier' ? [node.init] : [];
  if (node.type === 'AssignmentExpression') return node.left.type.endsWith('Pattern') ? [] : [node.right];
  if (node.type === 'ExpressionStatement') return [node.expression];
  if (node.type === 'ReturnStatement') return [node.argument];
  if (node.type === 'Property') return [node.value];
  return node.type === 'CallExpression' || node.type === 'NewExpression' ? node.arguments : [];
}

function kindOf(
  node: AnyNode,
  makers: ReadonlyMap<string, Allocation['kind']>,
): Allocation['kind'] | undefined {
  if (node.type === 'NewExpression') return 'object';
  if (node.type === 'ObjectExpression')
    return node.properties.some(({ type }) => type === 'SpreadElement') ? 'built' : 'object';
  if (node.type === 'ArrayExpression') return 'copy';
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
  const { property, computed } = node.callee;
  if (computed || property.type !== 'Identifier') return undefined;
  const fillsPart = property.name === 'fill' && node.arguments.length > 1;
  return fillsPart ? undefined : makers.get(property.name);
}
