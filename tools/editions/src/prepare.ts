// Builds the `dist` folder of the package.
import { fileURLToPath } from 'node:url';
import { makeLibraries, makePrograms } from './programs.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
await makePrograms(root);
await makeLibraries(root);
