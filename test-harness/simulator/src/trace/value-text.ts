/* Writes the values of a student's code as short texts, without running any of that code. */
import { cut } from './bounded.ts';
import { digitsOf, ReadBudget } from './read-budget.ts';

/** A promise, a timer or an abort controller has one of these. Its fields would tell the reader nothing. */
const HANDLE_METHODS = ['then', 'cancel', 'abort'];

/** Formats a value. Unlike `preview`, it copes with all that code may hold, such as maps, timers and large buffers. */
export function textOf(value: unknown, depth: number, budget = new ReadBudget()): string {
  if (typeof value === 'string')
    return JSON.stringify(value.length > 60 ? `${value.slice(0, 20)}…${value.slice(-36)}` : value);
  if (typeof value === 'function') return '…';
  if (typeof value === 'bigint') return digitsOf(value);
  if (typeof value !== 'object' || value === null) return cut(String(value), 60);
  if (ArrayBuffer.isView(value)) return `<${value.byteLength} bytes>`;
  if (Array.isArray(value) || value instanceof Set || value instanceof Map) {
    const size = Array.isArray(value) ? value.length : value.size;
    if (size > depth) return size === 1 ? '[1 item]' : `[${size} items]`;
    const items = budget.pay([...(value as Iterable<unknown>)]);
    return `[${items.map((item) => textOf(item, depth - 1, budget)).join(', ')}]`;
  }
  if (depth === 0 || budget.isSpent) return '…';
  const prototype: unknown = Object.getPrototypeOf(value) ?? Object.prototype;
  if (prototype === Object.prototype) return fieldsText(value, depth, budget);
  if (HANDLE_METHODS.some((method) => method in value)) return '…';
  const className = storedField(storedField(prototype, 'constructor'), 'name');
  // An instance may keep all of its state in private fields.
  const fields = fieldsText(value, depth, budget).replace(/^\{\}$/, '{…}');
  return typeof className === 'string' && className !== '' ? `${cut(className, 60)} ${fields}` : fields;
}

/** Reads an object's own field without running a getter. */
export function storedField(holder: unknown, name: string): unknown {
  return Object.getOwnPropertyDescriptor(Object(holder), name)?.value;
}

function fieldsText(value: object, depth: number, budget: ReadBudget): string {
  const names = budget.pay(Object.keys(value));
  const fields = names.slice(0, 6).map((name) => {
    const field = Object.getOwnPropertyDescriptor(value, name) ?? {};
    return `${cut(name, 30)}: ${'value' in field ? textOf(field.value, depth - 1, budget) : '…'}`;
  });
  return `{${fields.join(', ')}${names.length > fields.length ? ', …' : ''}}`;
}
