import { isBytes, isPlainPrototype, NotPlainData } from './value.ts';

/**
 * The limits on a value that reaches the same array or object by several paths. Each path gets its own copy, so 40
 * levels of `x = [x, x]` would take hours. A value is rejected only if its copy is past both limits.
 */
export const SHARING_LIMITS = {
  /** The fields and items of the copy. */
  parts: 1_000_000,
  /** How many times larger than the original the copy is. */
  growth: 100,
  /** This many characters or bytes count as one more part. */
  textPerPart: 64,
} as const;

/** Counts the parts that a walk through one value visits, and stops the walk at the {@link SHARING_LIMITS}. */
export class PartCount {
  readonly what: string;
  readonly #value: unknown;
  #visited = 0;
  #allowed: number = SHARING_LIMITS.parts;

  /** @param what the name to use for the value in an error message. */
  constructor(value: unknown, what: string) {
    this.#value = value;
    this.what = what;
  }

  /** Counts an array's items. Throws {@link NotPlainData} past the limits. */
  add(parts: number): void {
    this.#visited += parts;
    if (this.#visited > this.#allowed) this.#allowMore();
  }

  /** Counts a field and its name. */
  addField(name: string): void {
    this.add(1);
    this.addText(name.length);
  }

  /** Counts a string or bytes of this length. */
  addText(length: number): void {
    if (length >= SHARING_LIMITS.textPerPart) this.add(partsOfText(length));
  }

  #allowMore(): void {
    const { parts, growth } = SHARING_LIMITS;
    // A store's snapshot is large without any sharing. Look at just enough of it to let the walk go twice as far.
    this.#allowed = growth * countOnce(this.#value, (2 * this.#visited) / growth);
    if (this.#visited <= this.#allowed) return;
    throw new NotPlainData(
      `${this.what} has so many shared parts or array holes that its copy would be over ${growth} times as large, ` +
        `with over ${parts} fields and items`,
      { flaw: { kind: 'too shared', what: this.what, limit: parts, growth } },
    );
  }
}

function partsOfText(length: number): number {
  return Math.floor(length / SHARING_LIMITS.textPerPart);
}

/** The parts that a string or bytes count as. Any other value has none. */
function textIn(value: unknown): number {
  const isText = typeof value === 'string' || (typeof value === 'object' && value !== null && isBytes(value));
  return isText ? partsOfText(value.length) : 0;
}

function isContainer(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || isPlainPrototype(Object.getPrototypeOf(value));
}

/** An array's or object's own items, without holes, and the parts that its own text counts as. */
interface Contents {
  readonly items: readonly unknown[];
  readonly text: number;
}

function contentsOf(container: object): Contents {
  const items: unknown[] = Object.values(container);
  let text = 0;
  for (const item of items) text += textIn(item);
  if (!Array.isArray(container)) for (const key of Object.keys(container)) text += textIn(key);
  return { items, text };
}

/**
 * Counts a value's parts, but those of a shared array or object only once. It may stop as soon as it has `enough`.
 *
 * A container's own text counts for each reference to that container. A store may have saved the same large entry as
 * its reply to hundreds of clients, and must still be able to take a snapshot.
 */
function countOnce(value: unknown, enough: number): number {
  const found = new Map<object, Contents>();
  let parts = textIn(value);
  const visit = (one: unknown): void => {
    if (parts >= enough || !isContainer(one)) return;
    let contents = found.get(one);
    if (contents === undefined) {
      contents = contentsOf(one);
      found.set(one, contents);
      parts += contents.items.length;
    }
    parts += contents.text;
  };
  visit(value);
  // A loop over a map also reaches the entries that it adds.
  for (const { items } of found.values()) items.forEach(visit);
  return parts;
}
