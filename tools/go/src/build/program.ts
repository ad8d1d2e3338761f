import { RACE_VARIABLE } from '@lockstep/test-harness/runner';
import { withRaceHooks } from '../races/build.ts';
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
  const build = env.includes(RACE_VARIABLE) ? compileForRaces : compileWithHooks;
  const module = await withoutDirectives(withOverlay(sources, go), (marked) => build(marked, go));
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

/** The hooks for races come second, because they would hide the statements that the other hooks look for. */
async function compileForRaces(workspace: ReadonlyMap<string, string>, go: Toolchain): Promise<Buffer> {
  return compile(await withRaceHooks(await instrument(workspace, go), go), go);
}
