import { isContainer, isPlain, keysOf, partAt, sizeOf, suffixOf } from './containers.ts';
import { MAX_COMPARED_PARTS, ReadBudget } from './read-budget.ts';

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
  /** The instances that have the field. A part that points back to one of them doesn't contain it. */
  readonly #owners = new WeakSet<object>();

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

  /** A variable starts with this value. It may be a second name for objects that we know, and those keep theirs. */
  addDeclared(name: string, value: unknown): void {
    if (!isContainer(value) || this.nameOf(value) !== undefined) return;
    this.#places.set(value, name);
    this.addParts(value, keysOf(value), MAX_DEPTH, true);
  }

  /** This instance has the field. */
  addOwner(owner: unknown): void {
    if (isContainer(owner)) this.#owners.add(owner);
  }

  /** A known container has new parts. */
  addParts(
    container: object,
    keys: readonly unknown[],
    depth = MAX_DEPTH,
    keepsNames = false,
    budget = new ReadBudget(MAX_COMPARED_PARTS),
  ): void {
    const isCollection = sizeOf(container) !== undefined;
    for (const key of keys) {
      const part = partAt(container, key);
      if (!isContainer(part)) continue;
      // An instance in an object's field may be a way back to the server, or to an outer part of the field.
      const mayPointBack = !isCollection && sizeOf(part) === undefined && !isPlain(part);
      if (mayPointBack && this.#owners.has(part)) continue;
      if ((mayPointBack || keepsNames) && this.nameOf(part) !== undefined) continue;
      const isNew = !this.#places.has(part);
      this.#places.set(part, { container, key });
      if (isNew && depth > 1 && !budget.isSpent)
        this.addParts(part, budget.pay(keysOf(part)), depth - 1, keepsNames, budget);
    }
  }

  /** A value has been replaced. */
  remove(name: string, value: unknown): void {
    if (isContainer(value) && this.#places.get(value) === name) this.#places.delete(value);
  }
}
