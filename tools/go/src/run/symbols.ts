import { Machine } from './machine.ts';
import { OUTPUT } from './protocol.ts';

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

interface Symbols {
  readonly program: string;
  readonly layoutOf: LayoutOf;
  readonly locate: (address: number) => string;
  readonly unwind: (address: number) => unknown;
}

let latest: Symbols | undefined;

/** Returns the layouts of a program's types. */
export function layoutsOf(program: string): LayoutOf {
  return symbolsOf(program).layoutOf;
}

/** Returns a function that finds the `file:line` of a return address in a program. */
export function locatorOf(program: string): Symbols['locate'] {
  return symbolsOf(program).locate;
}

/** Returns a function that calls a program's `unwind`; see guest/bridge/goroutines.go. */
export function unwinderOf(program: string): Symbols['unwind'] {
  return symbolsOf(program).unwind;
}

/** The answers come from an instance that takes no part in any run. */
function symbolsOf(program: string): Symbols {
  if (latest?.program === program) return latest;
  let [text, draws] = ['', 0];
  const machine = Machine.for(program, '(types)', {
    output: ({ kind, data }) => void (kind === OUTPUT.text && (text = data)),
    wantsLook: () => false,
    random: () => Math.imul(++draws, 0x9e3779b9),
  });
  machine.nowNs = 1e6;
  machine.initialize();
  const layoutOf = cached((type) => (machine.describe(type), JSON.parse(text) as Layout));
  const locate = cached((address) => (machine.locate(address), Buffer.from(text, 'latin1').toString()));
  const unwind = cached((address): unknown => (machine.unwind(address), JSON.parse(text)));
  return (latest = { program, layoutOf, locate, unwind });
}

function cached<T>(ask: (address: number) => T): (address: number) => T {
  const known = new Map<number, T>();
  return (address) => {
    let answer = known.get(address);
    if (answer === undefined) known.set(address, (answer = ask(address)));
    return answer;
  };
}
