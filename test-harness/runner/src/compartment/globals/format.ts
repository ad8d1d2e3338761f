import { types } from 'node:util';
import { digitsOf, ReadBudget } from '@lockstep/simulator/trace';
import { hostWork, innerErrors, WORK_STEPS } from '@lockstep/simulator/world';

/** Limits on one line of `console.log`. */
const MAX_CHARS = 2000;
const MAX_DEPTH = 4;
const MAX_ITEMS = 40;
const MAX_STRING = 400;

/** Returns where an error was thrown, such as `raft.ts:12:5`, or an empty string if that's unknown. */
export type Locate = (error: object) => string;

/**
 * Formats the arguments of a console call as one line. It reads only own data properties, so it never runs a getter,
 * `toString`, `toJSON` or proxy trap.
 */
export function formatLine(values: readonly unknown[], locate: Locate): string {
  const printer = new Printer(locate);
  const [first, ...rest] = values;
  let parts: string[];
  if (typeof first === 'string' && first.includes('%') && rest.length > 0) {
    const { text, used } = substitute(first, rest, printer);
    parts = [text, ...rest.slice(used).map((value) => printer.top(value))];
  } else parts = values.map((value) => printer.top(value));
  const line = parts.join(' ');
  hostWork.steps += WORK_STEPS.line;
  return line.length > MAX_CHARS ? `${line.slice(0, MAX_CHARS - 1)}…` : line;
}

/** Substitutes `%s`, `%d` and the other console format specifiers. */
function substitute(
  format: string,
  values: readonly unknown[],
  printer: Printer,
): { text: string; used: number } {
  let used = 0;
  const text = format.slice(0, MAX_CHARS).replace(/%[sdifjoOc%]/g, (mark) => {
    if (mark === '%%') return '%';
    if (used >= values.length) return mark;
    const value = values[used++];
    if (mark === '%c') return '';
    if (mark === '%s') return printer.top(value);
    if (mark === '%d' || mark === '%i' || mark === '%f') return numeric(value, mark === '%i');
    return printer.print(value, 0);
  });
  return { text, used };
}

function numeric(value: unknown, whole: boolean): string {
  if (typeof value === 'bigint') return `${digitsOf(value)}n`;
  if (typeof value !== 'number' && typeof value !== 'string') return 'NaN';
  const number = Number(value);
  return String(whole ? Math.trunc(number) : number);
}

class Printer {
  readonly #locate: Locate;
  readonly #above: object[] = [];
  readonly #budget = new ReadBudget();
  #room = MAX_CHARS;

  constructor(locate: Locate) {
    this.#locate = locate;
  }

  /** Formats a top-level argument. Strings get no quotes there. */
  top(value: unknown): string {
    return typeof value === 'string' ? this.#spend(value.slice(0, MAX_CHARS)) : this.print(value, 0);
  }

  print(value: unknown, depth: number): string {
    hostWork.steps += WORK_STEPS.printedValue;
    if (this.#room <= 0) return '…';
    if (typeof value === 'string') return this.#spend(quote(value));
    if (typeof value === 'bigint') return this.#spend(`${digitsOf(value)}n`);
    if (typeof value === 'symbol') return this.#spend(String(value).slice(0, MAX_STRING));
    // Each compiler names functions in its own way, and a printed line is part of the trace.
    if (typeof value === 'function') return this.#spend('[Function]');
    if (Object.is(value, -0)) return this.#spend('-0');
    if (typeof value !== 'object' || value === null) return this.#spend(String(value));
    return this.#object(value, depth);
  }

  #spend(text: string): string {
    this.#room -= text.length;
    return text;
  }

  #object(value: object, depth: number): string {
    if (types.isProxy(value)) return this.#spend('[Proxy]');
    if (this.#above.includes(value)) return this.#spend('[Circular]');
    if (Error.isError(value)) return this.#spend(this.#error(value, depth));
    const plain = atom(value);
    if (plain !== undefined) return this.#spend(plain);
    const name = className(value);
    if (depth >= MAX_DEPTH || this.#budget.isSpent)
      return this.#spend(Array.isArray(value) ? '[Array]' : `[${name || 'Object'}]`);
    this.#above.push(value);
    const text = this.#container(value, name, depth + 1);
    this.#above.pop();
    return text;
  }

  #container(value: object, name: string, depth: number): string {
    if (Array.isArray(value)) return this.#list(value.length, indexed(value), depth, ['[', ']']);
    if (types.isTypedArray(value)) {
      return `${name || 'TypedArray'} ${this.#list(value.length, indexed(value), depth, ['[', ']'])}`;
    }
    if (types.isMap(value)) {
      const pairs = this.#budget.pay(someOf(Map.prototype.entries.call(value)));
      const shown = pairs.map(([key, item]) => `${this.print(key, depth)} => ${this.print(item, depth)}`);
      return `Map ${bracket(shown, ['{', '}'])}`;
    }
    if (types.isSet(value)) {
      const items = this.#budget.pay(someOf(Set.prototype.values.call(value)));
      const shown = items.map((item) => this.print(item, depth));
      return `Set ${bracket(shown, ['{', '}'])}`;
    }
    const fields = this.#budget.pay(Reflect.ownKeys(value)).flatMap((key) => this.#field(value, key, depth));
    return `${name === '' ? '' : `${name} `}${bracket(fields, ['{', '}'])}`;
  }

  #field(value: object, key: string | symbol, depth: number): string[] {
    if (this.#room <= 0) return [];
    const descriptor = Object.getOwnPropertyDescriptor(value, key);
    if (descriptor?.enumerable !== true) return [];
    const label = typeof key === 'symbol' ? `[${String(key)}]` : /^[\w$]+$/.test(key) ? key : quote(key);
    const text = 'value' in descriptor ? this.print(descriptor.value, depth) : this.#spend('[Getter]');
    return [`${this.#spend(label)}: ${text}`];
  }

  #list(length: number, item: (index: number) => unknown, depth: number, marks: [string, string]): string {
    const shown: string[] = [];
    for (let i = 0; i < length && i <= MAX_ITEMS && this.#room > 0; i++)
      shown.push(this.print(item(i), depth));
    this.#budget.pay(shown);
    const hidden = length - Math.min(shown.length, MAX_ITEMS);
    return bracket(hidden > 0 ? [...shown.slice(0, MAX_ITEMS), `… ${hidden} more`] : shown, marks);
  }

  #error(error: Error, depth: number): string {
    if (depth >= MAX_DEPTH) return this.#errorAlone(error);
    const inner = innerErrors(error, types.isProxy).map(
      ([role, one]) =>
        ` [${role}: ${Error.isError(one) ? this.#errorAlone(one) : this.print(one, depth + 1)}]`,
    );
    return this.#errorAlone(error) + inner.join('');
  }

  #errorAlone(error: Error): string {
    const message = ownText(error, 'message');
    const name = ownText(error, 'name') ?? (className(error) || 'Error');
    const place = this.#locate(error);
    return `${name}${message === undefined ? '' : `: ${message}`}${place === '' ? '' : ` (${place})`}`;
  }
}

function bracket(items: readonly string[], [open, close]: readonly [string, string]): string {
  if (items.length === 0) return open + close;
  const shown = items.length > MAX_ITEMS + 1 ? [...items.slice(0, MAX_ITEMS), '…'] : items;
  const space = open === '{' ? ' ' : '';
  return `${open}${space}${shown.join(', ')}${space}${close}`;
}

/** Reads an item without running an accessor that was defined on the array. */
function indexed(value: object): (index: number) => unknown {
  return (index) => {
    const descriptor = Object.getOwnPropertyDescriptor(value, index);
    if (descriptor === undefined || 'value' in descriptor) return descriptor?.value;
    return Symbol('getter');
  };
}

/** Takes items from a built-in iterator. It takes one more than we show, to detect that the list was cut off. */
function someOf<T>(iterator: Iterable<T>): T[] {
  const items: T[] = [];
  for (const item of iterator) if (items.push(item) > MAX_ITEMS) break;
  return items;
}

/** Formats the built-in objects that print as a single value. */
function atom(value: object): string | undefined {
  if (types.isDate(value)) {
    const time = Date.prototype.getTime.call(value);
    return Number.isNaN(time) ? 'Invalid Date' : Date.prototype.toISOString.call(value);
  }
  if (types.isRegExp(value)) return 'RegExp';
  if (types.isPromise(value)) return 'Promise';
  if (types.isWeakMap(value) || types.isWeakSet(value)) return 'Weak collection';
  if (types.isAnyArrayBuffer(value)) return 'ArrayBuffer';
  return undefined;
}

/** Returns the name of an object's class, or an empty string for a plain object. */
function className(value: object): string {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === null) return '[no prototype]';
  if (prototype === Object.prototype || typeof prototype !== 'object' || types.isProxy(prototype)) return '';
  const constructor: unknown = Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value;
  if (typeof constructor !== 'function' || types.isProxy(constructor)) return '';
  return ownText(constructor, 'name') ?? '';
}

function ownText(value: object, key: string): string | undefined {
  const text: unknown = Object.getOwnPropertyDescriptor(value, key)?.value;
  return typeof text === 'string' ? text.slice(0, MAX_STRING) : undefined;
}

const ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

function quote(text: string): string {
  const shown = text.length > MAX_STRING ? `${text.slice(0, MAX_STRING)}…` : text;
  return `'${shown.replace(/[\\'\n\r\t]/g, (unit) => ESCAPES[unit] ?? `\\${unit}`)}'`;
}
