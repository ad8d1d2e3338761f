/* A Raft may decode the service's snapshots, so ours have the values of MIT's tester, in guest/gob's lines. */
import type { SnapshotData } from '@lockstep/lab-raft/seen';
import { toAscii } from '../../run/handlers.ts';
import type { Year } from '../../years.ts';

/** A snapshot that a service has taken. */
export interface TakenSnapshot {
  readonly index: number;
  /** The lab's service needs this at boot, and a Go Raft doesn't deliver it then. */
  readonly term: number;
  readonly data: unknown;
  /** The bytes that the Raft got. */
  readonly text: string;
}

/** In 2021, a snapshot is its last command, which is a random int. Ours is this plus the index. */
const FIRST_COMMAND = 1e15;

/** From 2022, a snapshot is its index and a list of all commands. That list has nil at index 0. */
export function encodeSnapshot({ lastIncludedIndex: index, commands }: SnapshotData, year: Year): string {
  if (!year.readsStoredSnapshot) return `command int=${FIRST_COMMAND + index}\n`;
  return `index int=${index}\ncommands []any=${toAscii([null, ...commands])}\n`;
}

/** Finds the snapshot whose values these bytes begin with. Like MIT's tester, it ignores whatever follows them. */
export function findSnapshot(
  text: string,
  taken: ReadonlyMap<number, TakenSnapshot>,
  year: Year,
): TakenSnapshot | undefined {
  const values = valuesIn(text);
  const first = Number(/^int=(\d+)\n/.exec(values)?.[1]);
  const candidate = taken.get(year.readsStoredSnapshot ? first : first - FIRST_COMMAND);
  return candidate && values.startsWith(valuesIn(candidate.text)) ? candidate : undefined;
}

/** If a Raft decodes a snapshot and encodes it again, the lines get other names, and their lists get marks. */
function valuesIn(text: string): string {
  return text.replace(/[\t\r]/g, '').replace(/^\w* /gm, '');
}
