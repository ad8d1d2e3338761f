import type { Model } from '../model.ts';

/** Each state is stored twice: as a value and as text. */
const CHARACTERS_PER_CONFIGURATION = 20;

/** Interns states, so that a configuration can hold a number instead. Equal states get the same number. */
export class States<State> {
  readonly #keyOf: ((state: State) => string | number) | undefined;
  readonly #representative: ((state: State) => State) | undefined;
  readonly #byKey = new Map<unknown, number>();
  readonly #byText = new Map<string, number>();
  readonly #values: State[] = [];
  #textLength = 0;

  constructor(
    model: Pick<Model<State, never, never>, 'initial' | 'key'>,
    representative?: (state: State) => State,
  ) {
    this.#keyOf = model.key;
    this.#representative = representative;
    this.idOf(model.initial);
  }

  /** The initial state's number. */
  static readonly INITIAL = 0;

  /** The number of distinct states so far. */
  get count(): number {
    return this.#values.length;
  }

  /**
   * The memory that the states use, in units of one configuration. States vary in size: a long queue can be as large
   * as a thousand registers.
   */
  get weight(): number {
    return this.#values.length + this.#textLength / CHARACTERS_PER_CONFIGURATION;
  }

  idOf(reached: State): number {
    const state = this.#representative === undefined ? reached : this.#representative(reached);
    if (this.#keyOf !== undefined) return this.#number(this.#byKey, this.#keyOf(state), state);
    if (typeof state !== 'object' || state === null) return this.#number(this.#byKey, state, state);
    const text = plainText(state);
    if (text === undefined) throw new TypeError('A state that is not plain data needs a model with a `key`.');
    const before = this.count;
    const id = this.#number(this.#byText, text, state);
    if (this.count > before) this.#textLength += text.length;
    return id;
  }

  valueOf(id: number): State {
    return this.#values[id] as State;
  }

  #number<Key>(ids: Map<Key, number>, key: Key, state: State): number {
    const known = ids.get(key);
    if (known !== undefined) return known;
    ids.set(key, this.#values.length);
    this.#values.push(state);
    return this.#values.length - 1;
  }
}

/**
 * Returns a canonical text for plain data, so that only equal values get equal texts. Returns `undefined` for
 * anything else, such as a Map or a class instance.
 */
export function plainText(value: unknown): string | undefined {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value);
    case 'number':
      return Object.is(value, -0) ? '0' : `${value}`;
    case 'bigint':
      return `${value}n`;
    case 'boolean':
    case 'undefined':
      return `${value}`;
    case 'object':
      return value === null ? 'null' : objectText(value);
    default:
      return undefined;
  }
}

function objectText(value: object): string | undefined {
  if (Array.isArray(value)) return join('[', value.map(plainText), ']');
  const prototype: unknown = Object.getPrototypeOf(value);
  // Each realm has its own `Object.prototype`.
  if (prototype !== null && !Object.hasOwn(prototype as object, 'isPrototypeOf')) return undefined;
  const parts = Object.entries(value)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, part]) => {
      const text = plainText(part);
      return text === undefined ? undefined : `${JSON.stringify(name)}:${text}`;
    });
  return join('{', parts, '}');
}

function join(open: string, parts: readonly (string | undefined)[], close: string): string | undefined {
  return parts.includes(undefined) ? undefined : `${open}${parts.join(',')}${close}`;
}
