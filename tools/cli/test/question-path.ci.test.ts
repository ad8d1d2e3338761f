import { expect, test } from 'vitest';
import { lockstep, makeFolder } from './run-cli.ts';

/** Passes a step with our solution in this folder, and returns the output. */
async function pass(folder: string, step: string, following: string): Promise<string> {
  const cwd = makeFolder();
  await lockstep(['new', 'primary-backup', folder, '--step', following], { cwd });
  const tested = ['test', 'primary-backup', '--impl', folder, '--step', step, '--seeds', '1', '--jobs', '1'];
  return (await lockstep(tested, { cwd })).out;
}

test("a pass in a question's folder names the next question, beside the next step", async () => {
  expect(await pass('my work/primary-backup-step-3', '3', '4')).toMatch(
    /Work on step 4.*The next question is in step 5, .* new primary-backup .my work.primary-backup-step-5. --step 5/s,
  );
  expect(await pass('work/primary-backup', '3', '4')).not.toContain('next question');
});

test("a lab's last question leads to the list of all questions", async () => {
  expect(await pass('primary-backup-step-9a', '9a', '9b')).toMatch(/last question.*\n.*questions\.md/);
});
