/* Finds the expressions that change state, and writes the code that reads what they change. */
import type { ChangeSite } from '@lockstep/simulator/trace';
import type { AnyNode, CallExpression, Function as FunctionNode } from 'acorn';
import { fullAncestor } from 'acorn-walk';

/** An expression's change of one variable, field or collection. */
export interface Change {
  readonly how: ChangeSite['how'];
  readonly isInPlace?: ChangeSite['isInPlace'];
  readonly target: AnyNode;
  /** The last operand that is evaluated before the change. */
  readonly operand?: AnyNode | undefined;
  /** An operand that says which entry or element changes. */
  readonly key?: AnyNode | undefined;
}

/** Once these have run, `get` with the same key reads the same entry. */
const INSERTING_METHODS = ['getOrInsert', 'getOrInsertComputed'];
const ENTRY_METHODS = ['set', 'add', 'delete', ...INSERTING_METHODS];
const SIZE_METHODS = ['pop', 'shift', 'unshift', 'clear'];
const IN_PLACE_METHODS = ['splice', 'sort', 'reverse', 'fill', 'copyWithin'];
/** These return a new array, so changing their result changes no state. */
const COPYING_METHODS = ['slice', 'map', 'filter', 'concat', 'from', 'keys', 'values', 'entries', 'toArray'];
const READ_METHODS = ['get', 'at'];

/** Returns what an expression changes itself, apart from the expressions inside it. */
export function changesBy(node: AnyNode): Change[] {
  if (node.type === 'UpdateExpression' || (node.type === 'UnaryExpression' && node.operator === 'delete'))
    return [
      {
        how: 'value',
        target: node.argument.type === 'ChainExpression' ? node.argument.expression : node.argument,
      },
    ];
  if (node.type === 'CallExpression') return changesByCall(node);
  // A function gets its name from the assignment, and would lose it inside a call.
  if (node.type !== 'AssignmentExpression' || 'body' in node.right) return [];
  const { left, right } = node;
  const key = left.type === 'MemberExpression' && left.computed ? left.property : undefined;
  // Engines quote what they can't destructure, so that text has to stay as it is.
  const operand = left.type.endsWith('Pattern') && isRepeatable(right) ? undefined : right;
  return targetsIn(left).map((target) => ({ how: 'value', target, operand, key }));
}

function changesByCall({ callee, arguments: operands }: CallExpression): Change[] {
  if (callee.type !== 'MemberExpression' || callee.computed) return [];
  const [method, target, first, last] = [nameOf(callee), callee.object, operands[0], operands.at(-1)];
  const spread = last?.type === 'SpreadElement' ? last.argument : undefined;
  const operand = spread !== undefined && isRepeatable(spread) ? undefined : (spread ?? last);
  if (method === 'push') return [{ how: 'push', target, operand }];
  if (SIZE_METHODS.includes(method)) return [{ how: 'size', target, operand }];
  if (IN_PLACE_METHODS.includes(method)) return [{ how: 'size', isInPlace: true, target, operand }];
  if (first === undefined || first.type === 'SpreadElement') return [];
  if (method === 'assign' && nameOf(target) === 'Object')
    return [{ how: 'value', isInPlace: true, target: first, operand }];
  if (operands.some(({ type }) => type === 'SpreadElement')) return [];
  return ENTRY_METHODS.includes(method) ? [{ how: 'entry', target, operand, key: first }] : [];
}

function targetsIn(node: AnyNode | null): AnyNode[] {
  if (node?.type === 'ArrayPattern') return node.elements.flatMap(targetsIn);
  if (node?.type === 'ObjectPattern') return node.properties.flatMap(targetsIn);
  if (node?.type === 'Property') return targetsIn(node.value);
  if (node?.type === 'AssignmentPattern') return targetsIn(node.left);
  return node === null ? [] : [node.type === 'RestElement' ? node.argument : node];
}

/** True if a copy of an expression fits on one line, and evaluating it changes nothing. */
function isRepeatable(node: AnyNode): boolean {
  if (node.loc?.start.line !== node.loc?.end.line) return false;
  if (node.type === 'MemberExpression') return [node.object, node.property].every(isRepeatable);
  if (node.type === 'BinaryExpression') return [node.left, node.right].every(isRepeatable);
  if (node.type === 'UnaryExpression') return node.operator === '-' && isRepeatable(node.argument);
  if (node.type === 'CallExpression')
    return READ_METHODS.includes(nameOf(node.callee)) && [node.callee, ...node.arguments].every(isRepeatable);
  return ['Identifier', 'PrivateIdentifier', 'ThisExpression', 'Literal'].includes(node.type);
}

/**
 * Returns a target's name, and the text of a `Probe` that reads it.
 *
 * @param held the variable that will hold the change's key.
 */
export function probeOf(
  { how, isInPlace, target, key }: Change,
  js: string,
  held: string,
): { name: string; probe: string } {
  const textOf = (node: AnyNode): string => (node === key ? held : readerOf(node, js));
  const keys: string[] = [];
  const pathOf = (node: AnyNode): string => {
    if (node.type === 'MemberExpression' && !node.computed) return `${pathOf(node.object)}.${nameOf(node)}`;
    if (node.type !== 'MemberExpression' && node.type !== 'CallExpression') return nameOf(node);
    const isCall = node.type === 'CallExpression';
    const outer = pathOf(isCall ? node.callee : node.object).replace(/\.getOrInsert(?:Computed)?$/, '.get');
    const inner = isCall ? node.arguments[0] : node.property;
    if (inner === undefined) return `${outer}()`;
    keys.push(textOf(inner));
    return isCall ? `${outer}(…)` : `${outer}[…]`;
  };
  const name = pathOf(target).replace(/^\./, '') || 'this';
  const base = target.type === 'MemberExpression' && target.property === key ? target.object : target;
  const read = base === target ? textOf(base) : `${textOf(base)}[${held}]`;
  const isPart = how === 'value' && !isInPlace && target.type === 'MemberExpression';
  const detail = how === 'entry' ? held : isPart ? textOf(target.object) : 'void 0';
  const values = [read, ...keys, detail, startsAtThis(target) ? 'this' : 'void 0'];
  return { name, probe: isReadable(base) ? `()=>[${values.join()}]` : 'void 0' };
}

/** Returns the map and the key, if an expression is a call such as `map.getOrInsert(key, [])`. */
function insertionBy(node: AnyNode): { map: AnyNode; key: AnyNode } | undefined {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
  const [key] = node.arguments;
  return key && INSERTING_METHODS.includes(nameOf(node.callee))
    ? { map: node.callee.object, key }
    : undefined;
}

/** True if {@link readerOf} can read a target without changing anything. */
function isReadable(node: AnyNode): boolean {
  const insertion = insertionBy(node);
  if (insertion !== undefined) return isReadable(insertion.map) && isRepeatable(insertion.key);
  const isField =
    node.type === 'MemberExpression' && !node.computed && node.loc?.start.line === node.loc?.end.line;
  return isField ? isReadable(node.object) : isRepeatable(node);
}

/** Returns an expression's text, with `get` in place of each method that would insert an entry. */
function readerOf(node: AnyNode, js: string): string {
  const insertion = insertionBy(node);
  if (insertion !== undefined) return `${readerOf(insertion.map, js)}.get(${readerOf(insertion.key, js)})`;
  if (node.type !== 'MemberExpression' || node.computed) return js.slice(node.start, node.end);
  const { object } = node;
  return js.slice(node.start, object.start) + readerOf(object, js) + js.slice(object.end, node.end);
}

function startsAtThis(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return startsAtThis(node.object);
  return node.type === 'CallExpression' ? startsAtThis(node.callee) : node.type === 'ThisExpression';
}

/**
 * Returns a test for the changes that only concern one call of a function: those of its own variables, and of the
 * collections that it has just made. A variable that an inner function uses is a closure's state, unless it counts a
 * loop. A constructor that keeps its arguments doesn't count either.
 */
export function scratchOf(owner: AnyNode & FunctionNode, name: string): (change: Change) => boolean {
  const own = new Map(owner.params.flatMap(targetsIn).map((one) => [nameOf(one), 'alias']));
  const shared = new Set<string>();
  fullAncestor(owner.body, (node, _, ancestors) => {
    if (ancestors.some((one) => 'params' in one)) {
      if (node.type === 'Identifier') shared.add(node.name);
    } else if (node.type === 'VariableDeclarator') {
      const isMade = node.id.type === 'Identifier' && makesCollection(node.init);
      const kind = ancestors.at(-3)?.type === 'ForStatement' ? 'counter' : isMade ? 'made' : 'alias';
      for (const one of targetsIn(node.id)) own.set(nameOf(one), kind);
    }
  });
  return ({ how, isInPlace, target, operand }) => {
    if (
      name === 'constructor' &&
      !isInPlace &&
      operand?.type === 'Identifier' &&
      owner.params.map(nameOf).includes(operand.name)
    )
      return true;
    const root = target.type === 'MemberExpression' ? target.object : target;
    if (root.type !== 'Identifier' || (shared.has(root.name) && own.get(root.name) !== 'counter'))
      return false;
    const isVariableAssigned = root === target && how === 'value' && !isInPlace;
    return own.get(root.name) === 'made' || (own.has(root.name) && isVariableAssigned);
  };
}

/** True if an expression makes a new array, map, set or object. */
export function makesCollection(node: AnyNode | null | undefined): boolean {
  if (node?.type === 'CallExpression') return COPYING_METHODS.includes(nameOf(node.callee));
  if (node?.type === 'NewExpression') return /^(?:Map|Set|Object|\w*Array)$/.test(nameOf(node.callee));
  return node?.type === 'ArrayExpression' || node?.type === 'ObjectExpression';
}

/** Returns the name of a variable or a member, or else an empty string. */
export function nameOf(node: AnyNode | null | undefined): string {
  if (node?.type === 'MemberExpression') return nameOf(node.property);
  return node?.type === 'Identifier' || node?.type === 'PrivateIdentifier' ? node.name : '';
}
