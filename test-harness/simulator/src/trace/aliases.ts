import { isContainer, isPlain, keysOf, partAt, sizeOf, suffixOf } from './containers.ts';

/** Where an object is stored: under a name, or in another object. */
type Place = string | { readonly container: object; readonly key: unknown };

/** How many levels of a field we follow. */
const MAX_DEPTH = 4;

/**
 * Knows the objects inside a field. After `const entry = entries.get(key)`, the code changes `entry.value`, and only
 * the object's identity says that this is a change of `entries`.
 */
export class Aliases {
  readonly #places = new WeakMap<object, Place>();

  /** Returns the full name of an object, if it's still inside the field. */
  nameOf(value: unknown, depth = 2 * MAX_DEPTH): string | undefined {
    const place = isContainer(value) ? this.#places.get(value) : undefined;
    if (typeof place !== 'object') return place;
    const { container } = place;
    const hasMoved = partAt(container, place.key) !== value;
    // An array's elements move when it loses its first ones.
    const key = hasMoved && Array.isArray(container) ? container.indexOf(value) : place.key;
    if (depth === 0 || partAt(container, key) !== value) return undefined;
    const outer = this.nameOf(container, depth - 1);
    return outer === undefined ? undefined : outer + suffixOf(container, key);
  }

  /** A value is stored under this name. */
  add(name: string, value: unknown): void {
    if (!isContainer(value)) return;
    const isNew = !this.#places.has(value);
    this.#places.set(value, name);
    if (isNew) this.addParts(value, keysOf(value));
  }

  /** A known container has new parts. */
  addParts(container: object, keys: readonly unknown[], depth = MAX_DEPTH): void {
    const isCollection = sizeOf(container) !== undefined;
    for (const key of keys) {
      const part = partAt(container, key);
      if (!isContainer(part)) continue;
      // An instance in an object's field is usually a way back to the server.
      if (!isCollection && sizeOf(part) === undefined && !isPlain(part)) continue;
      const isNew = !this.#places.has(part);
      this.#places.set(part, { container, key });
      if (isNew && depth > 1) this.addParts(part, keysOf(part), depth - 1);
    }
  }

  /** A value has been replaced. */
  remove(name: string, value: unknown): void {
    if (isContainer(value) && this.#places.get(value) === name) this.#places.delete(value);
  }
}
