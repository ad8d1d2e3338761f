import type { Command } from './commands.ts';

/*
 * Large and unusual data. A command's text describes its payload. So the service can check the payload without
 * storing it, and the judges see only the short text.
 */

/** The operation of a command that carries every type of plain data. */
export const EVERY_TYPE = 'every type';

/** The operation of a command that makes each service call `start` from inside `apply`. */
export const STARTS_ANOTHER = 'start another';

/** The operation of the commands that make a log long. They are plain strings, and the timeline leaves them out. */
export const ONE_OF_MANY = 'many';

/** Returns the operation of a command that carries this many bytes. */
export function carrying(bytes: number): string {
  return `${bytes} bytes`;
}

/** Returns the operation of a command that makes each service take a snapshot with this many bytes of padding. */
export function snapshotting(bytes: number): string {
  return `snapshot ${bytes} bytes`;
}

/** Like {@link snapshotting}, but each service holds the snapshot back until it applies {@link RELEASES_SNAPSHOT}. */
export function snapshottingLate(bytes: number): string {
  return `${LATE}${snapshotting(bytes)}`;
}

const LATE = 'late ';

/** True if the service holds this command's snapshot back. */
export function isLate(command: Command): boolean {
  return command.startsWith(LATE);
}

/** This operation tells each service to release the snapshot that it has been holding back. */
export const RELEASES_SNAPSHOT = 'release the snapshot';

/** The operation of a command that makes each service take a snapshot whose data is a falsy value. */
export const FALSY_SNAPSHOT = 'falsy snapshot';

/** True if the timeline leaves this command out. */
export function isOneOfMany(command: Command): boolean {
  return command.startsWith(MANY_PREFIX);
}

const MANY_PREFIX = `${ONE_OF_MANY}#`;

/** Returns the data that travels with a command, if there is any. */
export function payloadOf(command: Command): unknown {
  if (command.startsWith(`${EVERY_TYPE}#`)) return everyType();
  const bytes = /^(\d+) bytes#/.exec(command)?.[1];
  return bytes === undefined ? undefined : { parts: [filler(command, Number(bytes))] };
}

/** Returns the padding of the snapshot that a command asks for, or `undefined` if it asks for none. */
export function paddingOf(command: Command): string | undefined {
  const bytes = /^(?:late )?snapshot (\d+) bytes#/.exec(command)?.[1];
  return bytes === undefined ? undefined : filler(command, Number(bytes));
}

const BLOCK_BYTES = 1000;

/** Cache the latest filler, because every server asks for the same one and it can be megabytes long. */
let latest = { command: '', text: '' };

/** Each block names its command and its position, which exposes pieces that are swapped or mixed. */
function filler(command: Command, bytes: number): string {
  if (latest.command === command) return latest.text;
  const count = Math.ceil(bytes / BLOCK_BYTES);
  const blocks = Array.from({ length: count }, (_, i) => `${i} ${command}`.padEnd(BLOCK_BYTES, '.'));
  latest = { command, text: blocks.join('').slice(0, bytes) };
  return latest.text;
}

/** Returns a new value that contains every type of plain data. */
export function everyType(): unknown {
  return {
    texts: ['', 'naïve 日志 🙂', 'a\n"b"\\\u0000'],
    numbers: [0, -1, 0.1, Number.MAX_SAFE_INTEGER, Infinity, 12_345_678_901_234_567_890n],
    bytes: Uint8Array.of(0, 127, 255),
    empty: [undefined, null, false, [], {}],
    nested: [[{ term: 0, index: 0, command: { kind: 'snapshot' } }]],
  };
}

/** Compares plain data. The order of an object's keys doesn't matter. */
export function isSameData(one: unknown, other: unknown): boolean {
  if (typeof one !== 'object' || one === null || typeof other !== 'object' || other === null)
    return one === other;
  if (Array.isArray(one) !== Array.isArray(other) || ArrayBuffer.isView(one) !== ArrayBuffer.isView(other))
    return false;
  const keys = Object.keys(one);
  return (
    keys.length === Object.keys(other).length &&
    keys.every((key) => key in other && isSameData(Reflect.get(one, key), Reflect.get(other, key)))
  );
}
