import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findRoot } from '../../../../test-harness/runner/src/places.mjs';

/** The root of the clone or the package. Unlike the runner's `REPO_ROOT`, it's cheap enough to load for `--help`. */
export const ROOT: string = findRoot(dirname(fileURLToPath(import.meta.url)));
