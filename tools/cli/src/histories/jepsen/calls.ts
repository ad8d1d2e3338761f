import { msg, type Text } from '@lockstep/sentences';
import { UnusableEntry, type Entry } from './entries.ts';

/** An invocation together with its completion. */
export interface Call {
  /** The place of the entry that has the value. */
  readonly place: Text;
  readonly process: number | string;
  readonly f: string;
  /** The `key` field, which some tests have. */
  readonly key: unknown;
  /** The value of the invocation. */
  readonly given: unknown;
  /** The value of the completion, if the call succeeded. */
  readonly got: unknown;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** The indexes of the two entries. Only a call that succeeded has `ret`. */
  readonly call: number;
  readonly ret: number | undefined;
}

/** Pairs each invocation with its process's next entry, and skips the nemesis. The calls are in invocation order. */
export function callsOf(entries: readonly Entry[]): Call[] {
  const calls: Call[] = [];
  /** For each process, the position of its running call. */
  const running = new Map<Call['process'], number>();
  const indexes = indexesOf(entries);
  for (const [i, entry] of entries.entries()) {
    const { place, fields } = entry;
    const process = processOf(entry);
    if (process === 'nemesis') continue;
    const [type, index] = [nameOf(fields.get('type')), indexes[i] ?? i];
    const position = running.get(process) ?? calls.length;
    const begun = calls[position];
    if (type === 'invoke') {
      if (begun !== undefined)
        throw new UnusableEntry(
          place,
          msg`process ${process} is still running its operation of ${begun.place}`,
        );
      running.set(process, position);
      calls.push(invoked(entry, process, index));
    } else if (type === 'ok' || type === 'fail') {
      if (begun?.f !== nameOf(fields.get('f')))
        throw new UnusableEntry(place, msg`process ${process} completes an operation that it hasn't invoked`);
      const result = type === 'ok' ? { place, got: fields.get('value'), ret: index } : {};
      calls[position] = { ...begun, ...result, outcome: type };
    } else if (type !== 'info') throw new UnusableEntry(place, '`type` must be invoke, ok, fail or info');
    if (type !== 'invoke') running.delete(process);
  }
  return calls;
}

/** A call's outcome is unknown until it completes. */
function invoked({ place, fields }: Entry, process: Call['process'], call: number): Call {
  const [f, key, given] = [nameOf(fields.get('f')), fields.get('key'), fields.get('value')];
  return { place, process, f, key, given, got: undefined, outcome: 'info', call, ret: undefined };
}

/** Returns the entries' own indexes if all have one, or else nothing. Only the file's order counts, as in Jepsen. */
function indexesOf(entries: readonly Entry[]): readonly number[] {
  const indexes = entries.map(({ fields }) => fields.get('index'));
  if (!indexes.every((index): index is number => typeof index === 'number' && index >= 0)) return [];
  const early = entries.find((_, i) => i > 0 && (indexes[i] ?? 0) <= (indexes[i - 1] ?? 0));
  if (early !== undefined)
    throw new UnusableEntry(
      early.place,
      "`index` doesn't increase; the entries must be in their original order",
    );
  return indexes;
}

function processOf({ place, fields }: Entry): Call['process'] {
  const process = fields.get('process');
  if (typeof process === 'number') return process;
  if (typeof process === 'string') return nameOf(process) === 'nemesis' ? 'nemesis' : process;
  throw new UnusableEntry(place, '`process` must be a number or a name');
}

/** Some converters keep a keyword's colon in JSON. */
function nameOf(value: unknown): string {
  // An object with a field named `toString` has no text.
  const text = typeof value === 'object' && value !== null ? '(not a name)' : String(value);
  return text.trim().replace(/^:/, '').toLowerCase();
}
