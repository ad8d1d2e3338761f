import { decode, encode } from '@lockstep/api';
import type { Disk, Value } from '@lockstep/api';
import type { BootLifetime } from '../boot-lifetime.ts';
import { handled, never } from '../promises.ts';
import type { Change } from './contents.ts';
import type { Storage } from './storage.ts';

/** The disk of one scope. */
export function makeDisk(storage: Storage, scope: string, lifetime: BootLifetime): Disk {
  return {
    write: (batch) => {
      if (!lifetime.isAlive) return never();
      const changes = toChanges(batch);
      return handled(whileAlive(lifetime, storage.write({ scope, changes })));
    },
    read: <T>(name: string) =>
      handled(respond(lifetime, readOne(storage, scope, String(name)))) as Promise<T | undefined>,
    entries: <T>(prefix = '') =>
      handled(respond(lifetime, readAll(storage, scope, String(prefix)))) as Promise<[string, T][]>,
    get usedBytes() {
      return storage.contents.bytesOf(scope);
    },
  };
}

/** Encodes the values of a batch, which also copies and validates them. */
function toChanges(batch: Readonly<Record<string, unknown>>): Change[] {
  const isObject = typeof batch === 'object' && batch !== null && !Array.isArray(batch);
  const prototype: unknown = isObject ? Object.getPrototypeOf(batch) : undefined;
  // Each realm has its own `Object.prototype`.
  if (!isObject || (prototype !== null && !Object.hasOwn(prototype as object, 'isPrototypeOf')))
    throw new TypeError('write() needs a plain object that maps names to values');
  return Object.keys(batch).map((name) => {
    const value = batch[name];
    return [name, value === undefined ? undefined : encode(value, `batch.${name}`)];
  });
}

async function readOne(storage: Storage, scope: string, name: string): Promise<Value> {
  const stored = storage.contents.read(scope, name);
  return stored === undefined ? undefined : decode(await storage.load(stored));
}

function readAll(storage: Storage, scope: string, prefix: string): Promise<[string, Value][]> {
  const found = storage.contents.entries(scope, prefix);
  return Promise.all(found.map(async ([name, stored]) => [name, decode(await storage.load(stored))]));
}

/** Settles in a separate event, so that a node can't depend on reads from memory being instant. */
function respond(lifetime: BootLifetime, answer: Promise<unknown>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    if (!lifetime.isAlive) return;
    const later = (settle: () => void): void => {
      setImmediate(() => {
        if (lifetime.isAlive) settle();
      });
    };
    answer.then(
      (value) => later(() => resolve(value)),
      (error: Error) => later(() => reject(error)),
    );
  });
}

function whileAlive(lifetime: BootLifetime, promise: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    promise.then(
      () => {
        if (lifetime.isAlive) resolve();
      },
      (error: Error) => {
        if (lifetime.isAlive) reject(error);
      },
    );
  });
}
