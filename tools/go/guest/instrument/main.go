//go:build wasip1

// Command instrument inserts the hooks of package bridge into the Go files in the current folder. It runs as WebAssembly
// on an in-memory file system; see src/build/instrument.ts.
package main

import "os"

func main() {}

// rewriteAll expects files that are named after their number. Those of libraries have a name that starts with "v".
//
//go:wasmexport step
func rewriteAll() {
	entries, err := os.ReadDir(".")
	must(err)
	var p pass
	for _, entry := range entries {
		source, err := os.ReadFile(entry.Name())
		must(err)
		must(os.WriteFile(entry.Name(), []byte(p.rewrite(string(source), entry.Name()[0] == 'v')), 0o644))
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
