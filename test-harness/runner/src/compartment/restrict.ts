/* Makes the built-ins of a realm match the list of what a solution has. */
import { LANGUAGE, namesIn, UNNAMED, type Members } from '../solution/list.ts';
import { refusalOf, refusedMembersOf } from '../solution/refusals.ts';

/** A built-in object, with the members that it may have. */
interface Holder {
  /** Such as `Array` or `Array.prototype`. */
  readonly path: string;
  readonly object: object;
  readonly allowed: ReadonlySet<PropertyKey>;
}

const OF_FUNCTIONS = ['constructor', 'length', 'name', 'prototype'];

/** Two of the {@link UNNAMED} classes. A browser's worker has its own asynchronous ones, which need no restriction. */
const SYNCHRONOUS: Readonly<Record<string, unknown>> = {
  TypedArray: Object.getPrototypeOf(Uint8Array),
  Generator: Object.getPrototypeOf(function* () {}),
};

/** The allowed members of each holder, by its path. */
export type SavedMembers = ReadonlyMap<string, readonly (readonly [PropertyKey, PropertyDescriptor])[]>;

/** Saves a realm's allowed members. SES deletes those that it doesn't know yet. */
export function saveMembers(realm: object): SavedMembers {
  return new Map(
    holdersIn(realm).map(({ path, object, allowed }) => [
      path,
      Reflect.ownKeys(object)
        .filter((key) => allowed.has(key))
        .map((key) => [key, Object.getOwnPropertyDescriptor(object, key) ?? {}]),
    ]),
  );
}

/**
 * Deletes each member that the list lacks, puts back the saved ones, and makes the refused ones throw.
 *
 * @param realm has the built-ins by their names, as a global object does.
 */
export function restrictMembers(realm: object, saved: SavedMembers = new Map()): void {
  for (const { path, object, allowed } of holdersIn(realm)) {
    for (const key of Reflect.ownKeys(object)) if (!allowed.has(key)) Reflect.deleteProperty(object, key);
    for (const [key, descriptor] of saved.get(path) ?? [])
      if (!Object.hasOwn(object, key)) Object.defineProperty(object, key, descriptor);
    // Every object would inherit this getter, so `__proto__` could not be an ordinary key.
    if (object !== Object.prototype) refuseMembers(object, path);
  }
}

/** Gives an object a getter that throws for each refused member of `path`. */
export function refuseMembers<T extends object>(object: T, path: string): T {
  for (const member of refusedMembersOf(path)) {
    const get = Object.freeze((): never => {
      throw new TypeError(String(refusalOf(`${path}.${member}`)));
    });
    // Firefox doesn't let us replace members such as `RegExp.input`.
    Reflect.defineProperty(object, member, { get, configurable: true });
  }
  return object;
}

function holdersIn(realm: object): Holder[] {
  const symbols = namesIn(LANGUAGE['Symbol']?.own)
    .map((name): unknown => Reflect.get(Symbol, name))
    .filter((value) => typeof value === 'symbol');
  const holdersOf = (path: string, value: unknown, { own, prototype }: Members): Holder[] => {
    if (Object(value) !== value) return [];
    const object = value as { readonly prototype: object };
    const statics = new Set([...namesIn(own), ...symbols, ...OF_FUNCTIONS]);
    const holders: Holder[] = [{ path, object, allowed: statics }];
    if (prototype === undefined) return holders;
    const members = new Set([...namesIn(prototype), ...symbols, 'constructor']);
    return [...holders, { path: `${path}.prototype`, object: object.prototype, allowed: members }];
  };
  return Object.entries({ ...LANGUAGE, ...UNNAMED }).flatMap(([name, members]) =>
    holdersOf(name, Reflect.get(realm, name) ?? SYNCHRONOUS[name], members),
  );
}
