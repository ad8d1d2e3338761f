import { CONFORMANCE_CHECKS } from '@lockstep/test-harness/conformance';
import { it } from 'vitest';
import { makeInProcessWorld, named, runIn } from './support/worlds.ts';

it.each(named(CONFORMANCE_CHECKS))('a real Host conforms: %s', (_name, check) =>
  runIn(makeInProcessWorld(check), check),
);
