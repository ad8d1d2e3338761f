import {
  buildReference,
  buildSources,
  discoverLabs,
  readSubmission,
  runIdentity,
  runJob,
} from '@lockstep/test-harness/runner';
import type { Engine } from './engine.ts';

/** The engine that builds and runs code on this machine. */
export const engine: Engine = {
  discoverLabs,
  readSubmission,
  buildSources,
  buildReference,
  runIdentity,
  runJob,
};
