import { parse } from 'acorn';
import type { AnyNode, CallExpression } from 'acorn';
import { full } from 'acorn-walk';
import { moduleCodeIn } from './module-code.ts';

/** Smaller numbers appear everywhere in code, and ordinary runs already exceed them. */
const SMALLEST = 4;
/** A search doesn't have time to target more numbers than this. */
const MAX_CONSTANTS = 200;

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '<<': (a, b) => a << b,
};

/**
 * Collects the integers at which a bundle's behavior may change, in ascending order. They come from its literals and
 * from constant expressions such as `64 * KIB`. A call like `padStart(3)` adds 1000, which is the first number with
 * more than three digits. Imported modules don't count. The result is empty if the code can't be parsed.
 */
export function constantsOf(js: string): number[] {
  const values = new Map<AnyNode | null | undefined, number>();
  /** Scopes are ignored. If we confuse two variables, that only wastes a few runs of the search. */
  const variables = new Map<string, number>();
  const evaluate = (node: AnyNode): number | undefined => {
    if (node.type === 'Literal') return typeof node.value === 'number' ? node.value : undefined;
    if (node.type === 'Identifier') return variables.get(node.name);
    if (node.type === 'CallExpression') return evaluateCall(node, values);
    if (node.type !== 'BinaryExpression') return undefined;
    const [left, right] = [values.get(node.left), values.get(node.right)];
    return left === undefined || right === undefined ? undefined : OPERATORS[node.operator]?.(left, right);
  };
  const isInModule = moduleCodeIn(js);
  try {
    // The walk visits a node's children first, so their values are known.
    full(parse(js, { ecmaVersion: 'latest', sourceType: 'script' }), (node) => {
      const value = node.type === 'VariableDeclarator' ? values.get(node.init) : evaluate(node);
      if (value === undefined || isInModule(node.start)) return;
      values.set(node, value);
      if (node.type === 'VariableDeclarator' && node.id.type === 'Identifier')
        variables.set(node.id.name, value);
    });
  } catch {
    return [];
  }
  const whole = [...new Set(values.values())].filter(
    (value) => Number.isSafeInteger(value) && value >= SMALLEST,
  );
  return whole.slice(0, MAX_CONSTANTS).toSorted((a, b) => a - b);
}

function evaluateCall(
  { callee, arguments: args }: CallExpression,
  values: ReadonlyMap<AnyNode | null | undefined, number>,
): number | undefined {
  const called = callee.type === 'MemberExpression' ? callee.property : callee;
  const name = called.type === 'Identifier' ? called.name : '';
  const [first, second] = args.map((argument) => values.get(argument));
  if (first === undefined) return undefined;
  if (name === 'padStart') return power(10, first);
  // The bundler turns `**` into a call of `__pow`.
  return (name === 'pow' || name === '__pow') && second !== undefined ? power(first, second) : undefined;
}

/** Multiplies, because `Math.pow` rounds differently on different versions of Node. */
function power(base: number, exponent: number): number | undefined {
  if (!Number.isInteger(exponent) || exponent < 0 || exponent > 53) return undefined;
  return Array.from({ length: exponent }).reduce<number>((product) => product * base, 1);
}
