import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Reads Lockstep's version. An import would fail under Wine, where this package seems to lie in `node_modules`. */
export function lockstepVersion(): string {
  return (JSON.parse(readFileSync(join(REPO_ROOT, 'package.json'), 'utf8')) as { version: string }).version;
}
