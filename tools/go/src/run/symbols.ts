import type { SourcePlace } from '@lockstep/test-harness/trace';
import { Machine, type Lookup } from './machine.ts';
import { addOwnFiles, startVariables } from './own-files.ts';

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
  readonly layoutOf: LayoutOf;
  /** Returns the `file:line` of a return address. */
  readonly locate: (address: number) => string;
  /** See guest/bridge/goroutines.go. */
  readonly unwind: (address: number) => unknown;
}

let latest: { readonly program: string; readonly symbols: Symbols | undefined } | undefined;

/** Returns `undefined` if an `init` function of the solution fails outside a run, as it may without a command line. */
export function findSymbols(program: string): Symbols | undefined {
  if (latest?.program !== program) latest = { program, symbols: startSymbols(program) };
  return latest.symbols;
}

/** Like {@link findSymbols}, but throws if there are none. */
export function symbolsOf(program: string): Symbols {
  const symbols = findSymbols(program);
  if (symbols === undefined) throw new Error("The solution's init functions fail outside a run");
  return symbols;
}

/** The answers come from an instance that takes no part in any run. */
function startSymbols(program: string): Symbols | undefined {
  let text = '';
  let draws = 0;
  const machine = Machine.for(program, '(types)', {
    output: (output) => void (output.kind === 'text' && (text = output.text)),
    random: () => Math.imul(++draws, 0x9e3779b9),
    // The solution's `init` functions run here too, and may need its files.
    env: startVariables(),
    prepareFiles: (files) => addOwnFiles(files, () => undefined),
  });
  machine.nowNs = 1e6;
  try {
    machine.initialize();
  } catch {
    // This runs the solution's code, which can end by a panic, an exit or a trap.
    return undefined;
  }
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
  return {
    layoutOf: cached<Layout>('describe', JSON.parse),
    locate: cached('locate', String),
    unwind: cached('unwind', JSON.parse),
  };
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
