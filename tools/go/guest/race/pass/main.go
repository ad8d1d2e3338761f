//go:build wasip1

package main

import (
	"io/fs"
	"os"
	"path/filepath"
)

func main() {}

// rewriteAll expects a workspace's packages in the current folder. If the file "maps" names a version of the language,
// it adds only the hooks for maps.
//
//go:wasmexport step
func rewriteAll() {
	sources := map[string]string{}
	must(filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			var text []byte
			text, err = os.ReadFile(path)
			sources[path] = string(text)
		}
		return err
	}))
	language, isForMaps := sources["maps"]
	delete(sources, "maps")
	if isForMaps {
		sources = hookMaps(sources, language)
	} else {
		sources = rewrite(sources)
	}
	for path, text := range sources {
		must(os.WriteFile(path, []byte(text), 0o644))
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
