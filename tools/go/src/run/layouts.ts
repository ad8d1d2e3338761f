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

let latest: { readonly program: string; readonly layoutOf: LayoutOf } | undefined;

/** Returns the layouts of a program's types. An instance that takes no part in any run describes them. */
export function layoutsOf(program: string): LayoutOf {
  if (latest?.program === program) return latest.layoutOf;
  const known = new Map<number, Layout>();
  let [text, draws] = ['', 0];
  const machine = Machine.for(program, '(types)', {
    output: ({ kind, data }) => void (kind === OUTPUT.text && (text = data)),
    wantsLook: () => false,
    random: () => Math.imul(++draws, 0x9e3779b9),
  });
  machine.nowNs = 1e6;
  machine.initialize();
  const layoutOf = (type: number): Layout => {
    let layout = known.get(type);
    if (layout === undefined) {
      machine.describe(type);
      known.set(type, (layout = JSON.parse(text) as Layout));
    }
    return layout;
  };
  latest = { program, layoutOf };
  return layoutOf;
}
