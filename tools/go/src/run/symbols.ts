import type { SourcePlace } from '@lockstep/test-harness/trace';
import { Machine, type Lookup } from './machine.ts';

/** How a Go type is stored in memory; see guest/bridge/layout.go. Other types are given by their addresses. */
export interface Layout {
  readonly Kind: string;
  readonly Name: string;
  /** Empty for a built-in type, or one without a name. */
  readonly Package: string;
  readonly Size: number;
  /** For a map, this is the map's own type. */
  readonly Element: number;
  /** The length of an array, or the number of an interface's methods. */
  readonly Length: number;
  readonly Fields: readonly { readonly Name: string; readonly Offset: number; readonly Type: number }[];
}

/** Returns the layout of the type at an address. */
export type LayoutOf = (type: number) => Layout;

/** What a program can tell about its own addresses. */
interface Symbols {
  readonly program: string;
  readonly layoutOf: LayoutOf;
  /** Returns the `file:line` of a return address. */
  readonly locate: (address: number) => string;
  /** See guest/bridge/goroutines.go. */
  readonly unwind: (address: number) => unknown;
}

let latest: Symbols | undefined;

/** The answers come from an instance that takes no part in any run. */
export function symbolsOf(program: string): Symbols {
  if (latest?.program === program) return latest;
  let text = '';
  let draws = 0;
  const machine = Machine.for(program, '(types)', {
    output: (output) => void (output.kind === 'text' && (text = output.text)),
    random: () => Math.imul(++draws, 0x9e3779b9),
  });
  machine.nowNs = 1e6;
  machine.initialize();
  const cached = <T>(lookup: Lookup, parse: (text: string) => T): ((address: number) => T) => {
    const known = new Map<number, T>();
    return (address) => {
      if (!known.has(address)) {
        machine.lookUp(lookup, address);
        known.set(address, parse(text));
      }
      return known.get(address) as T;
    };
  };
  const layoutOf = cached<Layout>('describe', JSON.parse);
  return (latest = {
    program,
    layoutOf,
    locate: cached('locate', String),
    unwind: cached('unwind', JSON.parse),
  });
}

/** Returns the solution's lines in a list of return addresses, innermost first. It only reads the instance's memory. */
export function callersAt(program: string, memory: Buffer, address: number, length: number): SourcePlace[] {
  try {
    return Array.from({ length }, (_, i) => memory.readUIntLE(address + 8 * i, 6))
      .map(symbolsOf(program).locate)
      .flatMap(parseSolutionLocation);
  } catch {
    // A solution that uses `unsafe` can mislead us. That must not change its run.
    return [];
  }
}

/** Reads a `file:line` of the compiled program. The result is empty unless it's in the solution. */
export function parseSolutionLocation(text: string): SourcePlace[] {
  const [, file, line] = /^solution(?:@v0\.0\.0)?\/(.+):(\d+)$/.exec(text) ?? [];
  return file === undefined ? [] : [{ file, line: Number(line) }];
}
