import { msg } from '@lockstep/sentences';
import { RACE_VARIABLE } from '@lockstep/test-harness/runner';
import { withRaceHooks } from '../races/build.ts';
import { packModule, unpackProgram } from '../run/program.ts';
import { MEMORY_MIB } from '../run/protocol.ts';
import { UnbuildableError } from '../source/workspace.ts';
import { compile, CompilerStopped } from './compile.ts';
import { withoutDirectives } from './directives.ts';
import { hasNativeOrder, OTHER_ORDER } from './goroutine-order.ts';
import { instrument } from './instrument.ts';
import { CachedProgram } from './cached-program.ts';
import { withMapHooks } from './map-hooks.ts';
import { withMarkCalls, withMemoryLimit } from './wasm.ts';
import { withOverlay } from './overlay.ts';
import type { Toolchain } from './toolchain.ts';

/** How to build a program. */
export interface BuildOptions {
  readonly env: readonly string[];
  /** Called before a step that takes long, and with a warning about the compiler. */
  readonly announce?: ((sentence: string) => void) | undefined;
}

const FIRST_BUILD =
  "Compiling Go's standard library for WebAssembly. This takes about half a minute. " +
  'Later builds of this lab reuse it.';
const FIRST_RACE_BUILD =
  "Compiling Go's standard library with the check for data races. This takes about half a minute. " +
  'Later builds of this lab reuse it. --no-race skips the check.';

/** Turns a workspace into the text that a `Machine` runs. It throws the errors of {@link compile}. */
export async function buildProgram(
  sources: ReadonlyMap<string, string>,
  go: Toolchain,
  { env, announce }: BuildOptions,
): Promise<string> {
  const isForRaces = env.includes(RACE_VARIABLE);
  const workspace = withOverlay(sources, go);
  const cached = new CachedProgram(workspace, go, isForRaces);
  let program = cached.read();
  if (program === undefined) {
    if (!cached.hasLibrary) announce?.(isForRaces ? FIRST_RACE_BUILD : FIRST_BUILD);
    const build = isForRaces ? compileForRaces : compileWithHooks;
    try {
      program = packModule(
        withMemoryLimit(await withoutDirectives(workspace, (marked) => build(marked, go)), MEMORY_MIB),
      );
    } catch (error) {
      if (error instanceof UnbuildableError) cached.write();
      throw error;
    }
    cached.write(program);
  }
  if (announce && !isForRaces && !hasNativeOrder(unpackProgram(program).wasm)) announce(OTHER_ORDER);
  return [program, ...env].join('\0');
}

async function compileWithHooks(workspace: ReadonlyMap<string, string>, go: Toolchain): Promise<Buffer> {
  const { marked, sites } = await instrument(workspace, go);
  const wasm = await compile(await withMapHooks(marked, go), go).catch(async (error: unknown) => {
    if (!(error instanceof UnbuildableError)) throw error;
    // Without the hooks, Go's messages have the right columns. But a run without them would miss bugs.
    await compile(workspace, go);
    throw new CompilerStopped(msg`Lockstep couldn't add its hooks to the code: ${error.text}`);
  });
  return withMarkCalls(wasm, sites);
}

/** The hooks for races come second, because they would hide the statements that the other hooks look for. */
async function compileForRaces(workspace: ReadonlyMap<string, string>, go: Toolchain): Promise<Buffer> {
  return compile(await withRaceHooks((await instrument(workspace, go)).hooked, go), go);
}
