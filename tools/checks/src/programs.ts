import { spawnSync } from 'node:child_process';
import { findBrowser } from '../../viewer/test/browser.ts';

/** Lists the programs that some tests need, and that this machine lacks. */
export function missingPrograms(): string[] {
  const runs = (command: string, argument: string): boolean => spawnSync(command, [argument]).status === 0;
  const found = {
    Go: runs('go', 'version'),
    Chromium: findBrowser('chromium') !== undefined,
    Redis: runs('redis-server', '--version') && runs('redis-cli', '--version'),
  };
  return Object.entries(found).flatMap(([name, isFound]) => (isFound ? [] : [name]));
}
