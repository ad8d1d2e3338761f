import { types } from 'node:util';
import { hostWork, WORK_STEPS } from '@lockstep/simulator/world';
import { DOMException } from './exception.ts';

/** The built-in getters for a typed array's kind, buffer and offset, which an instance can't override. */
const typedArray = Object.getPrototypeOf(Uint8Array.prototype) as object;
const kindOf = getterOf(typedArray, Symbol.toStringTag);
const placeOf = [typedArray, DataView.prototype].map((prototype) => ({
  buffer: getterOf(prototype, 'buffer'),
  offset: getterOf(prototype, 'byteOffset'),
  length: getterOf(prototype, prototype === typedArray ? 'length' : 'byteLength'),
}));

const ERRORS = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];

const ORDINARY_FIELD = { writable: true, enumerable: true, configurable: true };

type Fields = Record<string, unknown>;
type ViewConstructor = new (buffer: unknown, offset: unknown, length: unknown) => object;

/** A `structuredClone` that supports collections, dates, errors and cycles. */
export function structuredClone(
  value: unknown,
  options?: { readonly transfer?: Iterable<unknown> },
): unknown {
  const copy = new Cloner().clone(value);
  for (const buffer of options?.transfer ?? []) {
    if (!types.isArrayBuffer(buffer))
      throw new DOMException('only a buffer can be transferred', 'DataCloneError');
    ArrayBuffer.prototype.transfer.call(buffer, 0);
  }
  return copy;
}

class Cloner {
  readonly #made = new Map<object, object>();

  clone(value: unknown): unknown {
    hostWork.steps += WORK_STEPS.clonedValue;
    if (typeof value === 'symbol') throw cloneError(String(value));
    if (typeof value === 'function') throw cloneError('a function');
    if (typeof value !== 'object' || value === null) return value;
    const known = this.#made.get(value);
    if (known !== undefined) return known;
    if (types.isProxy(value)) throw cloneError('a Proxy');
    hostWork.steps += WORK_STEPS.clonedObject;
    if (Array.isArray(value)) return this.#fields(value, new Array<unknown>(value.length));
    return this.#atom(value) ?? this.#container(value);
  }

  #keep<T extends object>(value: object, copy: T): T {
    this.#made.set(value, copy);
    return copy;
  }

  /** Copies an object that contains no other values. Returns `undefined` for any other object. */
  #atom(value: object): object | undefined {
    if (types.isDate(value)) return this.#keep(value, new Date(Date.prototype.getTime.call(value)));
    if (types.isRegExp(value)) return this.#keep(value, new RegExp(value.source, value.flags));
    if (types.isArrayBuffer(value)) return this.#keep(value, copyOfBuffer(value));
    if (types.isArrayBufferView(value)) return this.#view(value);
    if (types.isBoxedPrimitive(value) && !types.isSymbolObject(value))
      return this.#keep(value, Object(value.valueOf()) as object);
    const isBound = types.isPromise(value) || types.isWeakMap(value) || types.isWeakSet(value);
    if (isBound || types.isGeneratorObject(value) || types.isSymbolObject(value))
      throw cloneError(Object.prototype.toString.call(value));
    return undefined;
  }

  #view(value: object): object {
    const kind = kindOf(value) as string | undefined;
    const place = placeOf[kind === undefined ? 1 : 0];
    const buffer = this.clone(place?.buffer(value));
    const View = Reflect.get(globalThis, kind ?? 'DataView') as ViewConstructor;
    return this.#keep(value, new View(buffer, place?.offset(value), place?.length(value)));
  }

  #container(value: object): object {
    if (types.isMap(value)) {
      const copy = this.#keep(value, new Map<unknown, unknown>());
      for (const [key, item] of Array.from(Map.prototype.entries.call(value)))
        copy.set(this.clone(key), this.clone(item));
      return copy;
    }
    if (types.isSet(value)) {
      const copy = this.#keep(value, new Set<unknown>());
      for (const item of Array.from(Set.prototype.values.call(value))) copy.add(this.clone(item));
      return copy;
    }
    return Error.isError(value) ? this.#error(value) : this.#fields(value, {});
  }

  #error(error: Error): Error {
    const copy = this.#keep(error, copyOfError(error));
    const cause = Object.getOwnPropertyDescriptor(error, 'cause');
    if (cause === undefined) return copy;
    const value = this.clone(cause.value);
    return Object.defineProperty(copy, 'cause', { value, writable: true, configurable: true });
  }

  #fields(value: object, empty: object): object {
    const [source, copy] = [value, this.#keep(value, empty)] as [Fields, Fields];
    for (const key of Object.keys(value)) {
      const item = this.clone(source[key]);
      // Assigning is several times faster, but it would call an inherited setter, or throw for a frozen name.
      if (key in copy) Object.defineProperty(copy, key, { ...ORDINARY_FIELD, value: item });
      else copy[key] = item;
    }
    return copy;
  }
}

function copyOfBuffer(buffer: ArrayBuffer): ArrayBuffer {
  const bytes = new Uint8Array(buffer);
  const copy = new ArrayBuffer(bytes.length, buffer.resizable ? { maxByteLength: buffer.maxByteLength } : {});
  new Uint8Array(copy).set(bytes);
  return copy;
}

function copyOfError(error: Error): Error {
  if (error instanceof DOMException) return new DOMException(error.message, error.name);
  const name: unknown = error.name;
  const Kind = ERRORS.find((one) => one.name === name) ?? Error;
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  return typeof message === 'string' ? new Kind(message) : new Kind();
}

function cloneError(what: string): Error {
  return new DOMException(`${what} could not be cloned`, 'DataCloneError');
}

function getterOf(holder: object, name: string | symbol): (value: object) => unknown {
  const get = Object.getOwnPropertyDescriptor(holder, name)?.get;
  return (value) => (get === undefined ? undefined : (Reflect.apply(get, value, []) as unknown));
}
