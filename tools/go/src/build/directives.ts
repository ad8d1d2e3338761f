import { msg } from '@lockstep/sentences';
import { UnsupportedFeatureError } from '../source/workspace.ts';

/** These would let a solution reach the host, Go's runtime or other files. */
const DIRECTIVE = /^[ \t]*(\/\/go:(?:wasmimport|wasmexport|linkname|embed|cgo_\w+))\b/m;

/**
 * Runs `build`, unless a solution has a compiler directive that the sandbox doesn't allow.
 *
 * Libraries use such directives in files for other systems, and only Go knows which files it leaves out. So each of
 * those files gets a type error, which matters only if Go compiles it.
 *
 * @throws {@link UnsupportedFeatureError} with the directive and its line.
 */
export async function withoutDirectives<T>(
  workspace: ReadonlyMap<string, string>,
  build: (workspace: ReadonlyMap<string, string>) => Promise<T>,
): Promise<T> {
  const marked = new Map(workspace);
  const refusals: UnsupportedFeatureError[] = [];
  for (const [path, text] of workspace) {
    const found = path.startsWith('solution/') ? DIRECTIVE.exec(text) : null;
    if (found === null) continue;
    const place = `${path.slice('solution/'.length)}:${text.slice(0, found.index).split('\n').length}`;
    const [, directive = ''] = found;
    const refusal = new UnsupportedFeatureError(
      directive === '//go:embed'
        ? msg`${place}: Lockstep doesn't allow ${directive} in a solution. Read the file with os.ReadFile.`
        : msg`${place}: Lockstep doesn't allow ${directive} in a solution. Write that function in plain Go.`,
    );
    if (!path.includes('/vendored/')) throw refusal;
    marked.set(path, `${text}\nvar _ struct{} = "lockstepDirective${refusals.length}"\n`);
    refusals.push(refusal);
  }
  try {
    return await build(marked);
  } catch (error) {
    const index = error instanceof Error ? /"lockstepDirective(\d+)"/.exec(error.message)?.[1] : undefined;
    throw refusals[Number(index)] ?? error;
  }
}
