import { counterFormat } from './counter.ts';
import type { Format } from './format.ts';
import { kvFormat } from './kv.ts';
import { leaseFormat, mutexFormat } from './locks.ts';
import { queueFormat } from './queue.ts';
import { casRegisterFormat, registerFormat } from './register.ts';
import { setFormat } from './set.ts';
import { versionedKvFormat } from './versioned.ts';

/** The built-in models, by their command-line names. */
export const formats = {
  kv: kvFormat,
  'versioned-kv': versionedKvFormat,
  register: registerFormat,
  'cas-register': casRegisterFormat,
  mutex: mutexFormat,
  lease: leaseFormat,
  queue: queueFormat,
  counter: counterFormat,
  set: setFormat,
} as const;

/** A format with unknown types. Its model accepts whatever its `decode` returns. */
export type SomeFormat = Format<unknown, unknown, unknown>;

/** The names of all models. */
export const modelNames: readonly string[] = Object.keys(formats);

/** Looks up a format by name. */
export function formatNamed(name: string): SomeFormat | undefined {
  // This is safe because values only pass from a format's `decode` to its own model.
  return Object.hasOwn(formats, name)
    ? (formats[name as keyof typeof formats] as unknown as SomeFormat)
    : undefined;
}
