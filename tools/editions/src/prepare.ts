// npm runs this in a temporary clone when someone installs Lockstep from a git URL.
import { fileURLToPath } from 'node:url';
import { makePrograms } from './programs.ts';

await makePrograms(fileURLToPath(new URL('../../..', import.meta.url)));
