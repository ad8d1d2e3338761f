import { expect, onTestFinished, test } from 'vitest';
import { ClassProgress } from '../src/commands/grade/class-progress.ts';
import { quietIo } from './run-cli.ts';

test('while no run ends, progress names the activity that has lasted longest', () => {
  const progress = new ClassProgress(quietIo().io, () => 0);
  onTestFinished(() => progress.end());
  progress.begins(3);
  progress.busy('ann', 'recording');
  progress.busy('bob', 'compiling');
  progress.busy('cem', 'checking-races');
  const sentences = ['ann', 'bob', 'cem'].map((name) => {
    const sentence = progress.sentence();
    progress.busy(name, undefined);
    return sentence;
  });
  expect([...sentences, progress.sentence()]).toEqual([
    '0 of 3 submissions, 0 runs, recording the failures of ann',
    '0 of 3 submissions, 0 runs, compiling the code of bob',
    '0 of 3 submissions, 0 runs, checking cem for data races',
    '0 of 3 submissions, 0 runs',
  ]);
});
