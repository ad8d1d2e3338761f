// npm runs `prepare` before it packs a folder or a git URL, but also after each installation in a checkout. A checkout
// runs from its sources, so that case ends here, before tsx loads.
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';

const { npm_command: command = '', npm_config_local_prefix: project } = process.env;
const isOwnProject = project !== undefined && realpathSync(project) === realpathSync('.');
// An unpacked tarball from `npm pack` still has this script, but is built already.
const hasSources = existsSync(new URL('../../editions', import.meta.url));

if (hasSources && (!isOwnProject || ['pack', 'publish', 'run', 'run-script'].includes(command))) {
  if (!existsSync('node_modules/tsx')) {
    process.stderr.write(`lockstep: The dependencies aren't installed. Run "npm ci" in ${process.cwd()}.\n`);
    process.exit(1);
  }
  const args = ['--import', 'tsx', 'tools/editions/src/prepare.ts'];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
}
