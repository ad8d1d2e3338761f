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
  readonly #value: unknown;
  readonly #what: string;
  #visited = 0;
  #allowed: number = SHARING_LIMITS.parts;

  /** @param what the name to use for the value in an error message. */
  constructor(value: unknown, what: string) {
    this.#value = value;
    this.#what = what;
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
      `${this.#what} has so many shared parts or array holes that its copy would be over ${growth} times as large, ` +
        `with over ${parts} fields and items`,
    );
  }
}

function partsOfText(length: number): number {
  return Math.floor(length / SHARING_LIMITS.textPerPart);
}

/** Counts a value's parts, but those of a shared array or object only once. It may stop as soon as it has `enough`. */
function countOnce(value: unknown, enough: number): number {
  const containers = new Set<object>();
  let parts = 0;
  const visit = (one: unknown): void => {
    if (typeof one === 'string') parts += partsOfText(one.length);
    if (typeof one !== 'object' || one === null) return;
    if (isBytes(one)) parts += partsOfText(one.length);
    else if (Array.isArray(one) || isPlainPrototype(Object.getPrototypeOf(one))) containers.add(one);
  };
  visit(value);
  // A loop over a set also reaches the entries that it adds.
  for (const container of containers) {
    // Unlike a loop, this skips an array's holes.
    const items = Object.values(container);
    parts += items.length;
    if (parts >= enough) break;
    if (!Array.isArray(container)) Object.keys(container).forEach(visit);
    items.forEach(visit);
  }
  return parts;
}
