import { CONFORMANCE_CHECKS } from '@lockstep/test-harness/conformance';
import { afterAll, beforeAll, it } from 'vitest';
import { bundleProgram } from './support/bundle.ts';
import type { Bundle } from './support/bundle.ts';
import { makeProcessWorld, named, runIn } from './support/worlds.ts';

let program: Bundle;
beforeAll(async () => {
  program = await bundleProgram('conformance-node');
});
afterAll(() => program.remove());

it.each(named(CONFORMANCE_CHECKS.filter(({ isAboutCrashes }) => isAboutCrashes)))(
  'a Host in its own process conforms: %s',
  (_name, check) => runIn(makeProcessWorld(check, program.path), check),
);
