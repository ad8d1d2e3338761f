import type { AnyNode } from 'acorn';

/** The methods that handle rejections, each with the position of the argument to watch and its method of `Catches`. */
const HANDLERS = new Map([
  ['catch', { position: 0, watch: 'handler' }],
  ['then', { position: 1, watch: 'handler' }],
  ['allSettled', { position: 0, watch: 'promises' }],
  ['any', { position: 0, watch: 'promises' }],
]);

/** Returns the text to put around a node that catches errors, so that it reports them to its frame's `Catches`. */
export function catchWrappings(
  node: AnyNode,
  parent: AnyNode,
  frame: string,
  lineAt: (position: { readonly line: number; readonly column: number }) => number | undefined,
): [before: string, after: string][] {
  const call = (method: string, { loc }: AnyNode): string =>
    `${frame}.catches.${method}(${(loc && lineAt(loc.start)) ?? 0},`;
  // A clause may have a pattern or no parameter, so a clause of ours comes first and throws the error again.
  if (node.type === 'CatchClause')
    return [[`catch(${frame}Error){try{throw ${call('clause', node.body)}${frame}Error)}`, '}']];
  if (parent.type !== 'CallExpression' || parent.callee.type !== 'MemberExpression') return [];
  const { property, computed } = parent.callee;
  const handler = property.type === 'Identifier' && !computed ? HANDLERS.get(property.name) : undefined;
  const isWatched = handler && parent.arguments[handler.position] === node && node.type !== 'SpreadElement';
  return isWatched ? [[call(handler.watch, node), ')']] : [];
}
