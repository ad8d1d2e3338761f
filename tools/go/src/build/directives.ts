import { Unbuildable } from '../source/workspace.ts';

/** These would let a solution reach the host, Go's runtime or other files. */
const DIRECTIVE = /^[ \t]*(\/\/go:(?:wasmimport|wasmexport|linkname|embed|cgo_\w+))\b/m;

/** Throws {@link Unbuildable} if a solution in a workspace has a compiler directive that the sandbox doesn't allow. */
export function refuseDirectives(workspace: ReadonlyMap<string, string>): void {
  for (const [path, text] of workspace) {
    const found = path.startsWith('solution/') ? DIRECTIVE.exec(text) : null;
    // Libraries use the other directives in files for other systems, which Go ignores.
    if (found === null || (/\/vendored\//.test(path) && !/^[ \t]*\/\/go:wasm/m.test(text))) continue;
    const place = `${path.slice('solution/'.length)}:${text.slice(0, found.index).split('\n').length}`;
    throw new Unbuildable(`${place}: Lockstep doesn't allow ${found[1] ?? ''} in a solution.`);
  }
}
