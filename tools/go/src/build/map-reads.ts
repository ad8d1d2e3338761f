/*
 * A library that reads a whole map either iterates over it, as fmt, json and gob do, or clones it. Both begin in Go's
 * own code for maps. So a hook there sees each map that a library really reads, and none that it's only given.
 */
import { first, type Patch } from './overlay.ts';

const HOOK = 'internal/runtime/maps/lockstep.go';

/** Without NoEscape, each map that is iterated over would move to the heap. */
const DECLARATIONS = `package maps
import ("internal/abi"; "unsafe")
//go:linkname lockstepOnRead
var lockstepOnRead func(unsafe.Pointer)
func lockstepReads(m *Map) { if m != nil && lockstepOnRead != nil { lockstepOnRead(abi.NoEscape(unsafe.Pointer(m))) } }
`;

const reportedIn = (file: string, start: RegExp): Readonly<Record<string, readonly Patch[]>> => ({
  [HOOK]: [[/^[^]*$/, () => DECLARATIONS]],
  [`internal/runtime/maps/${file}`]: [[start, first('lockstepReads(m)')]],
});

/** The edits that call `OnMapRead` of guest/bridge/maps.go. They are separate, because Go 1.24 clones by iterating. */
export const MAP_READS = [
  reportedIn('table.go', /^func \(it \*Iter\) Init\(.*\bm \*Map\) \{$/m),
  reportedIn('map.go', /^func \(m \*Map\) Clone\(.*\{$/m),
];
