/* The host's side of guest/bridge/maps.go. */
import type { OutputOf } from '../run/protocol.ts';
import { ownFrames } from '../run/stacks.ts';

/** Go's own message for each kind of access that meets a write, and our heading for the access. */
const ACCESSES = [
  { error: 'concurrent map read and map write', verb: 'reads' },
  { error: 'concurrent map writes', verb: 'writes' },
  { error: 'concurrent map iteration and map write', verb: 'iterates over' },
  { error: 'concurrent map iteration and map write', verb: 'encodes' },
] as const;
const WRITE = ACCESSES[1];

/** Describes the crash of a program in which two goroutines have used a map at once. */
export function concurrentMapCrash({
  name,
  kinds,
  traces,
}: OutputOf<'concurrent map'>): [error: string, frames: string[]] {
  const accesses = kinds.map((kind) => ACCESSES[kind] ?? WRITE);
  const { error } = accesses.find((access) => access !== WRITE) ?? WRITE;
  const frames = accesses.flatMap(({ verb }, i) => {
    const own = ownFrames(traces[i] ?? '');
    const who = i === 0 ? 'one goroutine' : 'meanwhile, another';
    // Only a reply is encoded without any of the solution's code on the stack.
    return [
      `${who} ${verb} ${name}${own.length === 0 ? ', which the reply of a handler refers to' : ''}`,
      ...own,
    ];
  });
  return [`fatal error: ${error}`, frames];
}
