import { expect } from 'vitest';
import { ended, next, pasteAll, testStep, write, type Edit } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn, type Visit } from './visit.ts';

const test = testIn('chromium');

const CHECK = 'operation.version !== old.version';
/** Breaks `putIf`, which steps 0.2 and 1 need, but the tests of step 2.2 don't use. */
const BREAK: Edit = ['store.ts', CHECK, 'key === "never"'];

/** Opens a step of the store, with our solution to the steps before `start`. */
async function withOurCode(openLab: Visit['openLab'], start: string, step: string): Promise<Tab> {
  const tab = await openLab(`#/lab/kv/start-${start}`);
  await tab.click('Continue from our code');
  await tab.page.waitForSelector('.test-step');
  await goTo(tab, step);
  return tab;
}

async function goTo(tab: Tab, step: string): Promise<void> {
  await tab.read(`void (location.hash = '#/lab/kv/step-${step}')`);
  await tab.page.waitForSelector(`.segments .current[title^="${step}."]`);
}

/** The marks of the first steps in the strip. */
function strip(tab: Tab, count: number): Promise<string[]> {
  return tab.read(
    `[...document.querySelectorAll('.segments a')].slice(0, ${count}).map((a) => a.classList[0])`,
  );
}

test('a step stays held back while an earlier one fails, whatever else the student runs', async ({
  openLab,
}) => {
  const tab = await withOurCode(openLab, '2.3', '2.2');
  await testStep(tab);
  await tab.text('.handout footer', 'Step passed');
  await write(tab, [BREAK]);
  expect(await testStep(tab)).toMatch(/step 0\.2 fails\. So does step 1\./);
  await tab.click('Run only this test');
  await ended(tab);
  await tab.page.select('.controls > select', 'step');
  await tab.page.select('.controls label select', '100');
  await tab.click('Run tests');
  await tab.click('Stop');
  await ended(tab);
  await tab.page.reload();
  expect(await tab.text('.handout footer', 'Step 0.2 fails')).not.toContain('passed');
  expect(await strip(tab, 5)).toEqual(['is-unfinished', 'is-fail', 'is-fail', 'is-unfinished', 'is-held']);
  await tab.click('Contents');
  await tab.text('.contents', '0 of');
  await tab.click('Handout');
  await write(tab, [['store.ts', BREAK[2], CHECK]]);
  await tab.text('.handout footer', 'Step passed');
});

test("the failure that step 2.2 asks a newcomer to look at doesn't cost their only point", async ({
  openLab,
}) => {
  const tab = await withOurCode(openLab, '2.2', '1');
  await testStep(tab);
  const score = await tab.text('.score');
  expect(score).not.toMatch(/^0 /);
  await goTo(tab, '2.2');
  expect(await testStep(tab)).toMatch(/^0 passed, 1 failed(?!.*loses at least)/s);
  expect(await tab.text('.score')).toBe(score);
});

test('a syntax error and a count of new seeds leave no headline behind', async ({ openLab }) => {
  const tab = await withOurCode(openLab, '2.3', '2.2');
  await testStep(tab);
  await goTo(tab, '2.1');
  await testStep(tab);
  await tab.click('Look for a rare failure');
  await tab.text('.rare', 'New seeds passed');
  await goTo(tab, '2.2');
  expect(await tab.text('.rare', 'Look for a rare failure')).not.toContain('New seeds');
  await write(tab, [['store.ts', CHECK, ')(']]);
  await testStep(tab);
  expect(await tab.text('.summary')).toMatch(/^No test ran\.\s*The results below are about earlier code\.$/);
  await tab.text('.handout footer', 'Passed earlier');
});

test("a second tab shows the first one's results, and its own runs don't undo them", async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await testStep(tab);
  const other = await openLab('#/lab/raft/start');
  await other.text('.handout footer', '1 of 1 failed');
  await tab.page.bringToFront();
  await pasteAll(tab);
  await tab.text('.handout footer', 'on earlier code');
  await testStep(tab);
  await other.page.bringToFront();
  await other.text('.handout footer', 'Step passed');
  await next(other, 'Ask for votes');
  await testStep(other);
  await tab.page.bringToFront();
  await tab.page.reload();
  await tab.text('.handout footer', 'Step passed');
  expect(await strip(tab, 2)).toEqual(['is-pass', 'is-fail']);
});
