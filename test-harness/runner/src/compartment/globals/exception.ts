import { namesIn, PLATFORM } from '../../solution/list.ts';

/** The names that have a numeric code, from Web IDL. */
const CODES: ReadonlyMap<string, number> = new Map([
  ['IndexSizeError', 1],
  ['HierarchyRequestError', 3],
  ['WrongDocumentError', 4],
  ['InvalidCharacterError', 5],
  ['NoModificationAllowedError', 7],
  ['NotFoundError', 8],
  ['NotSupportedError', 9],
  ['InUseAttributeError', 10],
  ['InvalidStateError', 11],
  ['SyntaxError', 12],
  ['InvalidModificationError', 13],
  ['NamespaceError', 14],
  ['InvalidAccessError', 15],
  ['TypeMismatchError', 17],
  ['SecurityError', 18],
  ['NetworkError', 19],
  ['AbortError', 20],
  ['URLMismatchError', 21],
  ['QuotaExceededError', 22],
  ['TimeoutError', 23],
  ['InvalidNodeTypeError', 24],
  ['DataCloneError', 25],
]);

/** The platform's `DOMException`. Its name and message are own properties, because reports never call a getter. */
export class DOMException extends Error {
  constructor(message: unknown = '', nameOrOptions: unknown = 'Error') {
    const isOptions = typeof nameOrOptions === 'object' && nameOrOptions !== null;
    const options: { name?: unknown; cause?: unknown } = isOptions ? nameOrOptions : { name: nameOrOptions };
    super(String(message), options);
    const name: unknown = options.name ?? 'Error';
    Object.defineProperty(this, 'name', { value: String(name), writable: true, configurable: true });
  }

  get code(): number {
    return CODES.get(this.name) ?? 0;
  }
}

// The list has the constants in the order of their values.
for (const [index, name] of namesIn(PLATFORM.DOMException.own).entries())
  for (const holder of [DOMException, DOMException.prototype])
    Object.defineProperty(holder, name, { value: index + 1 });
