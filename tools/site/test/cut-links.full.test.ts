import { expect } from 'vitest';
import { playgroundOf } from '../src/build/playgrounds.ts';
import { READY } from './controls.ts';
import { LABS } from './player.ts';
import type { Tab } from './tab.ts';
import { testWithFirefox } from './visit.ts';

const test = testWithFirefox();

/** Returns the ids of the links that match. */
function linksIn(tab: Tab, selector: string): Promise<string[]> {
  return tab.read(`[...document.querySelectorAll('${selector}')].map(({ dataset }) => dataset.id)`);
}

/** Returns the centre of a link's scissors, and four points near their rim. It doesn't ask what lies on top. */
function pointsOnScissors(tab: Tab, link: string): Promise<[x: number, y: number][]> {
  return tab.read(`((knob) => {
    knob.scrollIntoView({ block: 'nearest' });
    const { x, y, width, height } = knob.getBoundingClientRect();
    return [[0.2, 0.5], [0.8, 0.5], [0.5, 0.2], [0.5, 0.8], [0.5, 0.5]]
      .map(([across, down]) => [x + across * width, y + down * height]);
  })(document.querySelector('[data-id="${link}"] .knob'))`);
}

async function cutEachLink(tab: Tab): Promise<void> {
  const { mouse } = tab.page;
  const cutAtFirst = await linksIn(tab, '.wire.cut');
  for (const link of await linksIn(tab, '.wire:not(.cut)')) {
    const points = await pointsOnScissors(tab, link);
    const [x = 0, y = 0] = points.at(-1) ?? [];
    await mouse.move(x, y);
    for (const point of points) {
      await mouse.move(...point);
      expect(await linksIn(tab, '.wire:hover'), 'the scissors stay under the mouse').toEqual([link]);
    }
    await mouse.click(x, y);
    await tab.until(`document.querySelectorAll('${READY} .wire.cut').length > ${cutAtFirst.length}`);
    expect(new Set(await linksIn(tab, '.wire.cut'))).toEqual(new Set([...cutAtFirst, link]));
    await tab.click('Start again');
    await tab.until(`document.querySelector('${READY} [data-id="${link}"]:not(.cut)') !== null`);
  }
}

for (const lab of LABS)
  test(`a click on a link's scissors cuts that link, in each playground of ${lab.id}`, async ({ open }) => {
    const tab = await open('#/course');
    await tab.page.setViewport({ width: 1280, height: 800 });
    let links = 0;
    for (const { id, title } of [{ id: 'free', title: 'Free play' }, ...playgroundOf(lab).guide.challenges]) {
      await tab.read(`location.hash = '#/playground/${lab.id}/${id}/ours'`);
      await tab.text('.brief h1', title);
      await tab.page.waitForSelector(READY);
      // A message that stands on a link would take the click, as it should.
      await tab.page.addStyleTag({ content: '.cluster .packet { display: none }' });
      links += (await linksIn(tab, '.wire')).length;
      await cutEachLink(tab);
    }
    expect(links).toBeGreaterThan(0);
  });
