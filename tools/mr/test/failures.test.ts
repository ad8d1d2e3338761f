import { expect, it } from 'vitest';
import { HeldCount } from './support/held-count.ts';
import { awkCount, JobFolder, merged } from './support/job-folder.ts';
import { kill, when } from './support/when.ts';

const folder = new JobFolder();

it('a word count survives a killed worker', async () => {
  const text = await folder.generate(400_000);
  const held = new HeldCount(folder, 'map');
  const died: string[] = [];
  const outcome = await folder.run(held.app, [text], {
    splitBytes: 20_000,
    events: {
      ...when(
        ({ map }) => map.done >= 3,
        (pids) => kill(pids.get('w1')),
      ),
      died: (id) => {
        died.push(id);
        held.release();
      },
    },
  });
  expect([outcome.end, died]).toEqual(['succeeded', ['w1']]);
  expect(merged(folder.in('out')).equals(awkCount(text))).toBe(true);
});

it('a restarted coordinator finds the finished map tasks', async () => {
  const text = await folder.generate(400_000);
  const held = new HeldCount(folder, 'map');
  const outcome = await folder.run(held.app, [text], {
    splitBytes: 20_000,
    // With more workers, one could restart a task that another has finished but not yet reported.
    workers: 1,
    events: {
      ...when(
        ({ map }) => map.done === map.total - 1,
        (pids) => kill(pids.get('coordinator')),
      ),
      died: () => held.release(),
    },
  });
  expect(outcome.end).toBe('succeeded');
  // Of more than twenty tasks, only the one in progress runs again.
  expect(outcome.progress?.map.attempts).toBeLessThanOrEqual(1);
  expect(merged(folder.in('out')).equals(awkCount(text))).toBe(true);
});
