/* The host's side of guest/bridge/maps.go. */
import type { OutputOf } from '../run/protocol.ts';
import { ownFrames } from '../run/stacks.ts';

/** Go's own message for each kind of access that meets a write, and our heading for the access. */
const ACCESSES = [
  { error: 'concurrent map read and map write', verb: 'reads' },
  { error: 'concurrent map writes', verb: 'writes' },
  { error: 'concurrent map iteration and map write', verb: 'iterates over' },
  { error: 'concurrent map iteration and map write', verb: 'calls a library that reads' },
] as const;
const WRITE = ACCESSES[1];
const OTHER_LOCKS = 'each holds a different mutex (a method with a value receiver copies its mutex)';
/** Only a reply is encoded without any of the solution's code on the stack. */
const IN_REPLY = " as part of a handler's reply";

/** Describes the crash of a program in which two goroutines have used a map at once. */
export function concurrentMapCrash({
  name,
  kinds,
  traces,
  hasOtherLocks,
}: OutputOf<'concurrent map'>): [error: string, frames: string[]] {
  const accesses = kinds.map((kind) => ACCESSES[kind] ?? WRITE);
  const { error } = accesses.find((access) => access !== WRITE) ?? WRITE;
  const [first = WRITE, second = WRITE] = accesses;
  const [own = [], other = []] = traces.map((trace) => ownFrames(trace));
  // A report takes a frame for the caller of the one before it. So the other goroutine's places aren't frames.
  const places = other.map((frame) => frame.slice(frame.lastIndexOf('(') + 1, -1)).join(' ← ');
  const frames = [
    `one goroutine ${first.verb} ${name}${own.length === 0 ? IN_REPLY : ''}`,
    ...own,
    `meanwhile, another ${second.verb} it${other.length === 0 ? IN_REPLY : ` on line ${places}`}`,
    ...(hasOtherLocks ? [OTHER_LOCKS] : []),
  ];
  return [`fatal error: ${error}`, frames];
}
