import { msg } from '@lockstep/sentences';
import { EXIT } from '../terminal/exit.ts';
import { localize } from '../terminal/io.ts';
import { ioInto } from './target.ts';

/** The hooks of a vitest reporter that we use. */
interface Reporter {
  onTestRunStart(): void;
  onTestCaseResult(test: { result(): { readonly state: string } }): void;
  onTestRunEnd(files: readonly unknown[], errors: unknown, reason: string): void;
}

/** Returns a reporter that fails a run whose `-t` matched no test. vitest would call that a pass. */
export function noTestRan(currentPattern: () => RegExp | undefined): Reporter {
  let hasRun = false;
  return {
    onTestRunStart() {
      hasRun = false;
    },
    onTestCaseResult(test) {
      if (test.result().state !== 'skipped') hasRun = true;
    },
    onTestRunEnd(files, _errors, reason) {
      const pattern = currentPattern()?.source;
      if (hasRun || reason !== 'passed' || pattern === undefined) return;
      // With `--changed` and no change, vitest has looked at no test at all.
      if (files.length === 0) return;
      const io = ioInto([], { columns: undefined });
      console.error(
        localize(
          io,
          msg`No test matches "${pattern}". Try a name such as "Part A:", "step 1:" or a test's id.`,
        ),
      );
      process.exitCode = EXIT.failed;
    },
  };
}
