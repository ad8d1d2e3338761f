import { createRequire } from 'node:module';
import * as api from '@lockstep/api';

/**
 * Loads the default export of a bundled implementation. The file comes from `toNodeModule`, so it exports a function
 * that takes `@lockstep/api`.
 */
export function loadCode(path: string): unknown {
  const load = createRequire(path)(path) as (given: typeof api) => { readonly default?: unknown };
  return load(api).default;
}
