/* The errors that Node's modules share. Programs tell them apart by `code`. */
import { inspectValue } from './inspect.ts';

/** Adds one of Node's codes to an error. */
export function withErrorCode<E extends Error>(code: string, error: E): E {
  return Object.assign(error, { code });
}

/** Returns the error with which an operation ends when its signal aborts. */
export function abortErrorFor(signal: AbortSignal | undefined): Error {
  const error = withErrorCode('ABORT_ERR', new Error('The operation was aborted', { cause: signal?.reason }));
  return Object.assign(error, { name: 'AbortError' });
}

/** Returns the error for an argument of the wrong type. */
export function argumentTypeError(name: string, wanted: string, value: unknown): TypeError {
  const message = `The "${name}" argument must be ${wanted}. Received ${inspectValue(value)}`;
  return withErrorCode('ERR_INVALID_ARG_TYPE', new TypeError(message));
}

/** Throws unless an argument has this type. */
export function checkArgumentType(
  name: string,
  value: unknown,
  type: 'boolean' | 'function' | 'number',
): void {
  if (typeof value !== type) throw argumentTypeError(name, `of type ${type}`, value);
}

/** Throws unless an argument is a number that `isInRange` accepts. */
export function checkArgumentRange(name: string, value: number, isInRange: (value: number) => boolean): void {
  checkArgumentType(name, value, 'number');
  if (isInRange(value)) return;
  const message = `The value of "${name}" is out of range. Received ${value}`;
  throw withErrorCode('ERR_OUT_OF_RANGE', new RangeError(message));
}

/** Throws unless an argument is an object of options. */
export function checkOptionsArgument(options: unknown): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw argumentTypeError('options', 'of type object', options);
}

/** Throws unless an argument is a signal. */
export function checkSignalArgument(name: string, signal: unknown): void {
  if (typeof signal !== 'object' || signal === null || !('aborted' in signal))
    throw argumentTypeError(name, 'an abort signal', signal);
}

/** Returns the signal among the options. Throws if it has already aborted. */
export function liveSignalOf(options: {
  readonly signal?: AbortSignal | undefined;
}): AbortSignal | undefined {
  checkOptionsArgument(options);
  const { signal } = options;
  if (signal !== undefined) checkSignalArgument('options.signal', signal);
  if (signal?.aborted) throw abortErrorFor(signal);
  return signal;
}
