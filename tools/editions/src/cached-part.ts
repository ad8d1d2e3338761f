import { readFileSync } from 'node:fs';
import { cachedBuild } from '../../../test-harness/runner/src/bundle/program-cache.ts';

/** What a build made, and the files that it read, relative to the repository's root. */
export interface BuildOutput<Value> {
  readonly value: Value;
  readonly inputs: readonly string[];
}

/** Every build of the package also depends on the tools that do it. */
const TOOLS = [
  'package-lock.json',
  'tsconfig.base.json',
  'test-harness/runner/src/bundle/notices.ts',
  'tools/cli/bin/checkout.mjs',
  'tools/editions/src/libraries.ts',
  'tools/editions/src/notices.ts',
  'tools/editions/src/programs.ts',
];

/**
 * Returns a build's value, and calls `make` only if one of its inputs has changed. The value must be plain JSON.
 *
 * @param name must cover everything that affects the value, except for the inputs.
 */
export async function cachedPart<Value>(
  name: string,
  make: () => Promise<BuildOutput<Value>>,
): Promise<Value> {
  const path = await cachedBuild(`package-${name}`, async () => {
    const { value, inputs } = await make();
    return { code: JSON.stringify(value), inputs: [...TOOLS, ...inputs] };
  });
  return JSON.parse(readFileSync(path, 'utf8')) as Value;
}
