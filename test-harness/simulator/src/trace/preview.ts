import { cut, MAX_NAME } from './bounded.ts';
import { digitsOf, ReadBudget } from './read-budget.ts';

/** The default length of a preview. */
export const MAX_PREVIEW = 160;

/** Replaces a value that can't be shown. */
const NOT_PLAIN = '(not plain data)';

const MAX_FIELDS = 12;

/**
 * Summarizes a value in one line: `{term: 3, entries: [2 items], leaderCommit: 7}`. It runs no getter.
 *
 * @param isReadable says which objects it may look into. Pass it unless the value is one of our own copies.
 */
export function preview(
  value: unknown,
  characters = MAX_PREVIEW,
  isReadable: (object: object) => boolean = () => true,
): string {
  const budget = new ReadBudget();
  const render = (one: unknown, depth: number): string => {
    if (typeof one !== 'object' || one === null) return renderAtom(one);
    if (!isReadable(one)) return NOT_PLAIN;
    if (one instanceof Uint8Array) return `<${Reflect.get(Uint8Array.prototype, 'length', one)} bytes>`;
    return Array.isArray(one) ? renderArray(one, depth) : renderObject(one, depth);
  };
  const renderPart = (holder: object, key: string | number, depth: number): string => {
    const part = Object.getOwnPropertyDescriptor(holder, key);
    return part === undefined || 'value' in part ? render(part?.value, depth + 1) : NOT_PLAIN;
  };
  const renderArray = (items: readonly unknown[], depth: number): string => {
    const { length } = items;
    if (length === 0) return '[]';
    if (length > 3 || depth >= 2) return length === 1 ? '[1 item]' : `[${length} items]`;
    return `[${Array.from({ length }, (_, index) => renderPart(items, index, depth)).join(', ')}]`;
  };
  const renderObject = (object: object, depth: number): string => {
    if (budget.isSpent) return '{…}';
    const names = budget.pay(Object.keys(object));
    if (names.length === 0) return '{}';
    if (depth >= 3) return '{…}';
    const shown = names
      .slice(0, MAX_FIELDS)
      .map((name) => `${cut(name, MAX_NAME)}: ${renderPart(object, name, depth)}`);
    return `{${shown.join(', ')}${names.length > MAX_FIELDS ? ', …' : ''}}`;
  };
  return cut(render(value, 0), characters);
}

function renderAtom(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(cut(value, 40));
  if (typeof value === 'bigint') return `${digitsOf(value)}n`;
  return typeof value === 'function' || typeof value === 'symbol' ? NOT_PLAIN : String(value);
}
