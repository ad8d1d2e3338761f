import { expect } from 'vitest';
import { testWithFirefox } from './visit.ts';

const test = testWithFirefox();

const POSITION = `Math.round(document.querySelector('main')?.scrollTop)`;

for (const [address, selector] of [
  ['#/', '.front'],
  ['#/questions', '.questions'],
  ['#/course/the-labs', '.reading'],
] as const)
  test(`Back and a reload return to the scroll position in ${address}`, async ({ open }) => {
    const tab = await open(address);
    await tab.text(selector);
    await tab.page.mouse.move(600, 400);
    const start = await tab.read<number>(POSITION);
    await tab.page.mouse.wheel({ deltaY: 150 });
    await tab.until(`${POSITION} > ${start} && Math.round(history.state?.scrollTop) === ${POSITION}`);
    await tab.read(`(window.left = history.state.scrollTop), (location.hash = '#/short-course')`);
    await tab.text('.stops');
    expect(await tab.read(POSITION)).toBe(0);
    const left = Math.round(await tab.read<number>('left'));
    await tab.read('history.back()');
    await tab.until(`${POSITION} === ${left}`);
    await tab.page.reload();
    await tab.until(`${POSITION} === ${left}`);
  });
