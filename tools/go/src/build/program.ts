import { packProgram } from '../run/program.ts';
import { MEMORY_MIB } from '../run/protocol.ts';
import { Unbuildable } from '../source/workspace.ts';
import { compile, CompilerStopped } from './compile.ts';
import { withoutDirectives } from './directives.ts';
import { instrument } from './instrument.ts';
import { withMemoryLimit } from './memory.ts';
import { withOverlay } from './overlay.ts';
import type { Toolchain } from './toolchain.ts';

/** Turns a workspace into the text that a `Machine` runs. It throws the errors of {@link compile}. */
export async function buildProgram(
  sources: ReadonlyMap<string, string>,
  go: Toolchain,
  env: readonly string[],
): Promise<string> {
  const module = await withoutDirectives(withOverlay(sources, go), (marked) => compileWithHooks(marked, go));
  return packProgram({ wasm: withMemoryLimit(module, MEMORY_MIB), env });
}

async function compileWithHooks(workspace: ReadonlyMap<string, string>, go: Toolchain): Promise<Buffer> {
  return compile(await instrument(workspace, go), go).catch(async (error: unknown) => {
    if (!(error instanceof Unbuildable)) throw error;
    // Without the hooks, Go's messages have the right columns. But a run without them would miss bugs.
    await compile(workspace, go);
    throw new CompilerStopped(`Lockstep couldn't add its hooks to the code: ${error.message}`);
  });
}
