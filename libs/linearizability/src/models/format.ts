import { msg, type Text } from '@lockstep/sentences';
import type { Model } from '../model.ts';

/** An operation from a history file, without its client and times. */
export interface RecordedOperation {
  readonly key: string;
  readonly op: string;
  /** `undefined` when absent. */
  readonly arg: unknown;
  /** `undefined` when absent. */
  readonly out: unknown;
  readonly returned: boolean;
  readonly notation: Notation;
}

/** How a kind of file writes an operation, so that a complaint can use the file's own terms. */
export interface Notation {
  /** The name of the field that has the argument. */
  readonly arg: string;
  /** The name of the field that has the result. */
  readonly out: string;
  /** Describes the argument of a cas. */
  readonly pair: (type: 'string' | 'scalar') => Text;
}

/** An operation in the model's terms, or the reason why it is invalid. */
export type Decoded<Input, Output> = { readonly input: Input; readonly output: Output | undefined } | Text;

/** A model and the file format of its operations. */
export interface Format<State, Input, Output> {
  readonly model: Model<State, Input, Output>;
  readonly decode: (record: RecordedOperation) => Decoded<Input, Output>;
}

/** A JSON value other than an object or array. */
export type Scalar = string | number | boolean | null;

/** True if a parsed value is a scalar. */
export function isScalar(value: unknown): value is Scalar {
  return value === null || ['string', 'number', 'boolean'].includes(typeof value);
}

/** The error message for an operation that the model doesn't have. */
export function unknownOperation(op: string, known: readonly string[]): Text {
  return msg`unknown operation ${JSON.stringify(op)}: expected ${known.join(', ')}`;
}

/** True if a value is an object with exactly these properties. */
export function hasShape<Name extends string>(
  value: unknown,
  names: readonly Name[],
): value is Record<Name, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  const own = Object.keys(value);
  return own.length === names.length && names.every((name) => own.includes(name));
}

/** Formats a value as JSON for messages, truncating long ones. */
export function show(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  if (text.length <= 60) return text;
  // Either cut may split a surrogate pair.
  const start = text.slice(0, 40).replace(/[\ud800-\udbff]$/, '');
  return `${start}…${text.slice(-16).replace(/^[\udc00-\udfff]/, '')}`;
}
