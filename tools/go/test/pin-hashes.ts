/** `npm run hashes -- go` runs this. */
import { writeWhole } from '@lockstep/files';
import { findToolchain } from '../src/build/toolchain.ts';
import { currentTable, PINNED_GO, TABLE } from './pinned.ts';

const { version } = findToolchain();
if (version !== PINNED_GO) throw new Error(`The hashes are for ${PINNED_GO}, but this is ${version}.`);
writeWhole(TABLE, await currentTable());
console.log(`go: wrote ${TABLE}`);
