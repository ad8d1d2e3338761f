// npm runs this after it has installed Lockstep from a git URL. It adds the command `lockstep` beside `lockstep-cli`.
//
// The repository's package.json can't declare `lockstep` itself: in a clone, npx would then install the whole workspace
// into its cache on every call, which doubles its start-up time. Tarballs declare the command and don't run this.
import { cpSync, lstatSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');
const { npm_config_global: isGlobal, npm_config_global_prefix: prefix = '' } = process.env;
const globalFolder = process.platform === 'win32' ? prefix : join(prefix, 'bin');
const folder = isGlobal === 'true' ? globalFolder : join(root, '../.bin');
const exists = (path) => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

// A symbolic link, or on Windows three scripts.
for (const ending of ['', '.cmd', '.ps1']) {
  const [from, to] = [join(folder, `lockstep-cli${ending}`), join(folder, `lockstep${ending}`)];
  if (exists(from) && !exists(to)) cpSync(from, to, { verbatimSymlinks: true });
}
