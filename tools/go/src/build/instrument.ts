import { msg } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { digestSources } from '@lockstep/test-harness/load';
import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { standardFiles, START } from '../files/descriptors.ts';
import { contentsOf } from '../files/file-system.ts';
import { Machine } from '../run/machine.ts';
import type { SourceSite, Step } from '../run/program.ts';
import { compile, CompilerStopped } from './compile.ts';
import { withMemoryLimit } from './wasm.ts';
import type { Toolchain } from './toolchain.ts';

type Workspace = ReadonlyMap<string, string>;

const PASS_MIB = 512;

/** The build for races needs the same hooks as the one before it. */
let latest: { readonly digest: string; readonly copies: Workspace } | undefined;

/** A workspace with the hooks of guest/bridge in the solution's files, and one that also has marks. */
interface Instrumented {
  readonly hooked: Workspace;
  readonly marked: Workspace;
  readonly sites: readonly SourceSite[];
}

/** Adds the hooks and the marks. guest/instrument does the work. */
export async function instrument(workspace: Workspace, go: Toolchain): Promise<Instrumented> {
  const own = [...workspace]
    .filter(([path]) => /^solution\/.*\.go$/.test(path))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, text], i) => ({ path, text, copy: `${isLibrary(path) ? 'v' : ''}${i}` }));
  const texts = new Map(own.map(({ copy, text }) => [copy, text]));
  const digest = digestSources(texts);
  const added = ['sites', ...own.map(({ copy }) => `${copy}.marked`)];
  if (latest?.digest !== digest)
    latest = { digest, copies: await runPass('instrument', texts, workspace, go, added) };
  const { copies } = latest;
  const withCopies = (suffix: string): Workspace =>
    new Map([...workspace, ...own.map(({ path, copy }) => [path, copies.get(copy + suffix) ?? ''] as const)]);
  const sites = (copies.get('sites')?.match(/.+/g) ?? []).map((site): SourceSite => {
    const [copy, line, kind, detail = ''] = site.split(' ');
    const file = own[Number(copy)]?.path.slice('solution/'.length) ?? '';
    const stack = [{ file, line: Number(line) }] as const;
    if (kind !== 'write') return { kind: kind as Step['kind'], channel: detail, stack };
    const [first = 0, last = 0] = detail.split('-').map(Number);
    return { kind, stack, within: [first, last] };
  });
  return { hooked: withCopies(''), marked: withCopies('.marked'), sites };
}

/** Runs the source pass in one of the guest's folders, and returns the files that it has rewritten or added. */
export async function runPass(
  folder: string,
  sources: Workspace,
  workspace: Workspace,
  go: Toolchain,
  added: readonly string[] = [],
): Promise<Workspace> {
  const files = standardFiles();
  const owner = { files, output: () => undefined, random: () => 1 << 24 };
  const machine = Machine.alone({ wasm: await sourcePass(folder, workspace, go), env: [] }, owner);
  try {
    for (const [path, text] of sources) {
      files.createFolders(posix.dirname(`${START}/${path}`));
      files.write(files.create(`${START}/${path}`, 'file'), 0, Buffer.from(text));
    }
    machine.initialize();
    machine.step();
  } catch (error) {
    throw new CompilerStopped(
      msg`Lockstep couldn't add its hooks to the code: ${machine.printed.split('\n')[0] || String(error)}`,
    );
  }
  return new Map(
    [...sources.keys(), ...added].map((path) => [path, contentsOf(files.get(`${START}/${path}`)).toString()]),
  );
}

/** A pause inside our Persister would make a save look asynchronous. */
function isLibrary(path: string): boolean {
  return path.includes('/vendored/') || posix.basename(path) === 'lockstep_persister.go';
}

/** The user's own Go builds the pass, so that it knows the same syntax as the compiler. */
async function sourcePass(folder: string, workspace: Workspace, go: Toolchain): Promise<Buffer> {
  const sources = new Map([['go.mod', `// ${go.version}\nmodule instrument\ngo 1.24\n`]]);
  for (const [path, text] of workspace)
    if (posix.dirname(path) === folder) sources.set(posix.basename(path), text);
  const kept = join(cacheFolderHere(), `go-instrument-${digestSources(sources).slice(0, 16)}.wasm`);
  if (existsSync(kept)) return readFileSync(kept);
  const wasm = withMemoryLimit(await compile(sources, go), PASS_MIB);
  writeWhole(kept, wasm, { isScratch: true });
  return wasm;
}
