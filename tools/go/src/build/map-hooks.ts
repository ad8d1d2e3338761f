/* Only types tell a map from a slice. So these hooks come from the race check's pass, and not from guest/instrument. */
import { runPass } from './instrument.ts';
import type { Toolchain } from './toolchain.ts';

type Workspace = ReadonlyMap<string, string>;

const MANIFEST = 'solution/go.mod';
const MINOR = /(?<=^go 1\.)\d+/m;
/** The first version of Go with generics, which the hooks need. */
const GENERICS = 18;

/** Adds the hooks of guest/bridge/maps.go, with which a race on a map ends the program. */
export async function withMapHooks(workspace: Workspace, go: Toolchain): Promise<Workspace> {
  const known = [...workspace].filter(
    ([path]) => /^(?:solution|raftapi|kvsrv1)\/.*\.go$/.test(path) && !path.includes('/vendored/'),
  );
  // The pass sees only the types that these files declare.
  if (!known.some(([, text]) => /\bmap\b/.test(text))) return workspace;
  const manifest = workspace.get(MANIFEST) ?? '';
  const minor = Number(MINOR.exec(manifest)?.[0]);
  const language = minor < GENERICS ? `go1.${minor}` : '';
  const hooked = await runPass('race/pass', new Map([...known, ['maps', language]]), workspace, go);
  const changed = known.flatMap(([path, text]) =>
    hooked.get(path) === text ? [] : [[path, hooked.get(path) ?? ''] as const],
  );
  if (changed.length === 0) return workspace;
  const raised = manifest.replace(MINOR, `${Math.max(minor, GENERICS)}`);
  return new Map([...workspace, ...changed, [MANIFEST, raised]]);
}
