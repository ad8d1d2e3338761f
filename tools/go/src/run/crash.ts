import type { Sentence } from '@lockstep/sentences';
import { EndlessLoop, Exit, Fatal, TooManyGoroutines, type Machine } from './machine.ts';
import { fromBytes, MEMORY_MIB } from './protocol.ts';
import { ownFrames } from './stacks.ts';
import { say } from './words.ts';

const [MAX_LINES, MAX_CHARACTERS] = [100, 2000];

/** What a program has used up, if that is why it ended. */
export type Exhausted = 'steps' | 'memory';

/** Why and where a program has ended. */
export type Crash = [error: string, frames: string[], exhausted?: Exhausted | undefined];

/**
 * Says why and where a program has ended. Throws the error again if the program isn't at fault.
 *
 * @param trace the stack trace that a hook reported last.
 */
export function crashOf(error: unknown, machine: Machine, trace: string): Crash {
  if (error instanceof Fatal) return [error.message, error.frames];
  const printed = fromBytes(machine.printed);
  const share = machine.size / (MEMORY_MIB * 2 ** 20);
  // Below its limit, an instance can run out of memory only if this machine does.
  if (/cannot allocate (\d{1,6})-byte/.test(printed) && share < 0.5) throw error;
  const report = reportIn(printed)?.[0];
  if (report !== undefined) {
    const own = report.split('\n\n').find((part) => ownFrames(part).length > 0);
    const isOutOfMemory = /^fatal error: .*out of memory/.test(report);
    return [report.split('\n')[0] ?? '', ownFrames(own ?? trace), isOutOfMemory ? 'memory' : undefined];
  }
  if (error instanceof Exit) {
    const last = printed.trimEnd().split('\n').at(-1) ?? '';
    return [`${error.message}${last === '' ? '' : `: ${last}`}`, ownFrames(trace), exhaustedBy(error)];
  }
  // Go's runtime may lack the memory to print its report.
  if ((error as Error).name === 'RuntimeError' && share > 0.9)
    return ['fatal error: out of memory', [], 'memory'];
  throw error;
}

function exhaustedBy(exit: Exit): Exhausted | undefined {
  if (exit instanceof EndlessLoop) return 'steps';
  return exit instanceof TooManyGoroutines ? 'memory' : undefined;
}

/** Says why `go test` might not have crashed with an error, if one of our limits or guesses can cause it. */
export function doubtOnCrash([error, , exhausted]: Crash): Sentence | undefined {
  if (exhausted === 'memory') return say('memory limit', { mib: MEMORY_MIB });
  if (error.startsWith('fatal error: stack overflow')) return say('stack limit', {});
  return doubtOnDecode(error);
}

/** Says why `go test` might not have got an error, if a decoder lacked a type that another machine had registered. */
export function doubtOnDecode(error: string): Sentence | undefined {
  // Only a decoder has these messages. So the sender had registered the type.
  if (/name not registered for interface|a type that isn't registered/.test(error))
    return say('late Register', {});
  return undefined;
}

/** Returns the lines that a program printed just before it ended, without the report of Go's runtime. */
export function lastPrintsOf(machine: Machine): string[] {
  const printed = fromBytes(machine.printed);
  const lines = printed.slice(0, reportIn(printed)?.index).match(/^(?!runtime: ).+/gm) ?? [];
  return lines.slice(-MAX_LINES).map((line) => line.slice(0, MAX_CHARACTERS));
}

/** The program's last line may lack its line break. */
function reportIn(printed: string): RegExpExecArray | null {
  return (
    /^(?:panic|fatal error): [^]*/m.exec(printed) ??
    /(?:panic|fatal error): .*\n[^]*^goroutine [^]*/m.exec(printed)
  );
}
