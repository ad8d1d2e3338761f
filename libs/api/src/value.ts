/**
 * Plain data, which you can send to another node, write to disk, or pass to Raft as a command. An object's prototype
 * must be `Object.prototype` or null, and only its own enumerable string keys count. Functions, symbols, class
 * instances, `Map`, `Set`, `Date` and cyclic values are rejected immediately, with an error that gives their path.
 */
export type Value =
  | undefined
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | readonly Value[]
  | { readonly [key: string]: Value };

/** The maximum nesting depth of a value. A cyclic value always exceeds it. */
export const MAX_VALUE_DEPTH = 64;

/** Tags of the canonical encoding: the first byte of every encoded value. */
export const TAG = {
  undefined: 0,
  null: 1,
  false: 2,
  true: 3,
  /** A safe integer (but not -0) as a zigzag base-128 varint. */
  integer: 4,
  /** Any other number, as 8 bytes, little endian. */
  float: 5,
  /**
   * Followed by the length in bytes as a varint, and then the UTF-8 text. A lone surrogate takes three bytes, like
   * the code points around it.
   */
  string: 6,
  /** Followed by the length as a varint, and then the bytes. */
  bytes: 7,
  /** Followed by the number of items as a varint, and then the items. */
  array: 8,
  /**
   * Followed by the number of entries as a varint, and then each key and value in insertion order. Keys are encoded
   * as strings without a tag.
   */
  object: 9,
  /** Followed by the decimal digits, encoded as a string without a tag. */
  bigint: 10,
} as const;

/** Why a value isn't plain data. A report uses these fields to say it in the reader's language. */
export interface Flaw {
  readonly kind:
    | 'function'
    | 'symbol'
    | 'object'
    | 'iterator'
    | 'instance'
    | 'unnamed instance'
    | 'too deep'
    | 'too large'
    | 'too shared'
    | 'changing';
  /** The name of the whole value, such as `the argument`. */
  readonly what: string;
  /** The path from the whole value to the flawed part, such as `.entries[3].command`. */
  readonly path?: string;
  readonly className?: string;
  /** The limit that the value exceeds, and for `too shared` the permitted growth. */
  readonly limit?: number;
  readonly growth?: number;
}

/** Thrown when a value isn't plain data. The message gives the path, such as `args.entries[3].command`. */
export class NotPlainData extends TypeError {
  override readonly name = 'NotPlainData';
  declare readonly flaw?: Flaw;

  constructor(message?: string, options?: ErrorOptions & { readonly flaw?: Flaw }) {
    super(message, options);
    // Like `message`, it isn't enumerable, so code that copies or prints the error doesn't get it.
    Object.defineProperty(this, 'flaw', { value: options?.flaw });
  }
}

/**
 * Reads a field for a hot `for … in` loop. If the loop reads `source[key]` itself and has seen an object with integer
 * keys, V8 discards its optimized code again and again. That almost doubles the time of a run with numbered shards.
 */
export function fieldOf(source: Readonly<Record<string, unknown>>, key: string): unknown {
  return source[key];
}

/** True for the prototype of a plain object. Test runners such as Jest mix objects from several realms. */
export function isPlainPrototype(prototype: unknown): boolean {
  if (prototype === Object.prototype || prototype === null) return true;
  const other = prototype as object;
  return (
    Object.getPrototypeOf(other) === null &&
    Object.hasOwn(other, 'isPrototypeOf') &&
    Object.keys(other).length === 0
  );
}

/** True for a `Uint8Array` from any realm. */
export function isBytes(value: object): value is Uint8Array {
  return (
    value instanceof Uint8Array ||
    (ArrayBuffer.isView(value) &&
      Reflect.get(Uint8Array.prototype, Symbol.toStringTag, value) === 'Uint8Array')
  );
}

/** Makes the error for a part whose type isn't plain data. Never runs the part's getters or methods. */
export function wrongType(value: unknown, what: string, path: string): NotPlainData {
  const refuse = (kind: Flaw['kind'], words: string, className = ''): NotPlainData => {
    const message = `${what}${path} is ${words}; only plain data can be sent or stored`;
    return new NotPlainData(message, { flaw: { kind, what, path, className } });
  };
  if (typeof value === 'function') return refuse('function', 'a function');
  if (typeof value === 'symbol') return refuse('symbol', 'a symbol');
  const prototype: unknown = Object.getPrototypeOf(value);
  if (typeof prototype !== 'object' || prototype === null) return refuse('object', 'an object');
  if (Object.getPrototypeOf(prototype) === Iterator.prototype)
    return refuse('iterator', 'an iterator (call its toArray)');
  const property = Object.getOwnPropertyDescriptor(prototype, 'constructor');
  // After SES's `lockdown`, `constructor` is a getter, and its `originalValue` property holds the real constructor.
  const constructor: unknown = property?.value ?? ownValue(property?.get, 'originalValue');
  const name = typeof constructor === 'function' ? ownValue(constructor, 'name') : '';
  if (typeof name !== 'string' || name === '') return refuse('unnamed instance', 'an instance of a class');
  return refuse('instance', `an instance of ${name}`, name);
}

function ownValue(object: object | undefined, key: string): unknown {
  return object === undefined ? undefined : Object.getOwnPropertyDescriptor(object, key)?.value;
}
