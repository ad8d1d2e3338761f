import { expect, test } from 'vitest';
import { checkSiteText, checkSteps } from '../src/steps.ts';

const PARTS = [{ id: 'A', tests: [{ id: 'toy/A/one' }, { id: 'toy/A/two' }] }];

test('a test outside of all steps and a repeated number are reported', () => {
  const handout = '## A\n\nSee `toy/A/two`.\n\n**1. One.** Tests: `toy/A/one`.\n\n**1. Other.** Nothing.\n';
  expect(checkSteps('toy.md', handout, PARTS)).toEqual([
    expect.stringMatching(/^toy.md:1 .*`toy\/A\/two`/),
    expect.stringMatching(/^toy.md:7 .*number 1/),
  ]);
});

test('an unmarked instruction for the terminal is reported with its line', () => {
  expect(checkSiteText('toy.md', 'Fine.\n\nCheck the terminal.\n')).toEqual([
    expect.stringMatching(/^toy.md:3 /),
  ]);
  expect(checkSiteText('toy.md', 'Check the terminal. <!-- terminal only -->\n')).toEqual([]);
});
