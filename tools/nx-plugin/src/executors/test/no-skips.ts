import type { Reporter, TestModule } from 'vitest/node';
import { skipsIn } from './skips.ts';

/** A vitest reporter that fails the run if a test was skipped. Otherwise a rotation would count it as covered. */
// oxlint-disable-next-line import/no-default-export -- vitest loads a reporter's default export
export default class NoSkips implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const line of skipsIn(modules, process.cwd())) {
      process.stderr.write(`${line}\n`);
      process.exitCode = 1;
    }
  }
}
