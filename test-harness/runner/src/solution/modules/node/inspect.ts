/* Shows values in error messages. The text is the same in every engine, because a message can become part of a run. */

const SHOWN_ITEMS = 20;
const SHOWN_DEPTH = 4;

/** Returns the kind of a built-in object, in lower case: if a bundle names `Date`, each boot creates that class. */
export function builtInTagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1).toLowerCase();
}

/** Lists the enumerable properties of an object, with its symbols. */
export function enumerableKeysOf(value: object): PropertyKey[] {
  const symbols = Object.getOwnPropertySymbols(value);
  const isEnumerable = (key: symbol): boolean => Object.prototype.propertyIsEnumerable.call(value, key);
  return symbols.length === 0 ? Object.keys(value) : [...Object.keys(value), ...symbols.filter(isEnumerable)];
}

/** Formats a value on one line, in the style of `util.inspect`. Unless `isFull`, long and deep values are cut. */
export function inspectValue(value: unknown, isFull = false, above: readonly object[] = []): string {
  if (typeof value === 'string') return `'${JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')}'`;
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return value.name ? `[Function: ${value.name}]` : '[Function (anonymous)]';
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : String(value);
  if (above.includes(value)) return '[Circular]';
  if (value instanceof RegExp) return String(value);
  if (value instanceof Error) return `[${value.name}: ${value.message}]`;
  if (builtInTagOf(value) === 'date') return JSON.stringify(value).replaceAll('"', '');
  if (value instanceof Promise) return 'Promise {}';
  const name = (Object.getPrototypeOf(value) as object | null)?.constructor?.name ?? '[null prototype]';
  if (above.length >= SHOWN_DEPTH && !isFull) return `[${name}]`;

  const inner = (part: unknown): string => inspectValue(part, isFull, [...above, value]);
  const list = <T>(items: ArrayLike<T>, show: (item: T) => string): string => {
    const length = isFull ? items.length : Math.min(items.length, SHOWN_ITEMS);
    const shown = Array.from({ length }, (_, index) => show(items[index] as T));
    if (items.length > length) shown.push(`... ${items.length - length} more`);
    return length === 0 ? '' : ` ${shown.join(', ')} `;
  };
  if (value instanceof Set) return `${name}(${value.size}) {${list([...value], inner)}}`;
  if (value instanceof Map)
    return `${name}(${value.size}) {${list([...value], (entry) => entry.map(inner).join(' => '))}}`;
  const prefix = name === 'Object' || name === 'Array' ? '' : `${name} `;
  if (Array.isArray(value) || (ArrayBuffer.isView(value) && 'length' in value))
    return `${prefix}[${list(value as ArrayLike<unknown>, inner)}]`;
  const field = (key: PropertyKey): string =>
    `${typeof key === 'string' && /^[a-z_$][\w$]*$/i.test(key) ? key : inner(key)}: ${inner(Reflect.get(value, key))}`;
  return `${prefix}{${list(enumerableKeysOf(value), field)}}`;
}

/** Fills in `%s` and the other specifiers of `util.format`, and appends the remaining values. */
export function formatMessage(template: string, values: readonly unknown[]): string {
  if (values.length === 0) return template;
  const left = [...values];
  const plain = (value: unknown): string => (typeof value === 'string' ? value : inspectValue(value));
  const filled = template.replace(/%[sdifjoOc%]/g, (specifier) => {
    if (specifier === '%%') return '%';
    if (left.length === 0) return specifier;
    const value = left.shift();
    if (specifier === '%s') return plain(value);
    if (specifier === '%j') return JSON.stringify(value);
    if (specifier === '%c') return '';
    if (specifier === '%o' || specifier === '%O' || typeof value === 'bigint') return inspectValue(value);
    if (specifier === '%d') return inspectValue(typeof value === 'symbol' ? NaN : Number(value));
    return inspectValue(specifier === '%i' ? parseInt(String(value)) : parseFloat(String(value)));
  });
  return [filled, ...left.map(plain)].join(' ');
}
