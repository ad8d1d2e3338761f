package bridge

// Mark plus the number of a site is what a mark stores in Marks. After the build, src/build/wasm.ts replaces each such
// constant with a call of passed. A call that the compiler saw would prevent inlining and enlarge stacks.
const Mark = 0x5a17c3e9b6e00000

// Marks has many elements, because the compiler drops a store that the next one overwrites. Nothing reads them.
var Marks [256]uint64

//go:wasmimport lockstep passed
func passed(site, goroutine uint32) uint32

//go:wasmimport lockstep clerk
func clerk(address, typ uint32)

// Followed lets a recorded run follow the fields of a clerk, and returns that clerk. It isn't an output, because an output
// would change the run.
func Followed[Clerk any](made Clerk) Clerk {
	hasClerks = true
	address, typ := Addresses(made)
	clerk(uint32(address), uint32(typ))
	return made
}

// The linker keeps only the imports that are called.
func init() { passed(0, 0) }
