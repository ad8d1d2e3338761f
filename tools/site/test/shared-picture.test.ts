import { expect, test } from 'vitest';
import { Player, type Click } from './player.ts';

const INTERRUPTED: Click[] = [
  [410, 'c1: Write'],
  [900, 'group 2: Join'],
  [1_150, 'Crash admin'],
  [1_300, 'Restart admin'],
  [1_400, 'c1: Read'],
];

async function newsAfter(clicks: readonly Click[]): Promise<string> {
  const { news } = await new Player('reshard').play(clicks, 4_000);
  return news.map(({ text }) => text).join('\n');
}

test("in reshard's playground, a change stays unfinished after its controller's crash", async () => {
  const news = await newsAfter(INTERRUPTED);
  expect(news).toContain('A controller begins the change to configuration 2.');
  expect(news).not.toContain('Configuration 2 is the current one.');
});

test('a successor finishes that change, and the waiting read gets its value', async () => {
  const news = await newsAfter([...INTERRUPTED, [2_000, 'controller: Recover']]);
  expect(news).toMatch(/Configuration 2 is the current one\.[^]*c1 reads "a"/);
});
