import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import { pointOn, press, READY, seek, SLIDER } from './controls.ts';
import { pasteAll, RAFT_STEPS, write } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn, testWithFirefox } from './visit.ts';

const test = testIn('chromium');
const testInBoth = testWithFirefox();

const now = (tab: Tab): Promise<number> => tab.read(`${SLIDER}.valueAsNumber`);

async function stepUntil(tab: Tab, text: string): Promise<void> {
  for (let i = 0; i < 30 && !(await tab.text('.readout')).includes(text); i++) await press(tab, 'Next event');
  expect(await tab.text('.readout')).toContain(text);
}

/** Follows the hint of the last challenge. */
async function electTwoLeaders(tab: Tab): Promise<void> {
  await tab.text('.brief', 'Elect two leaders');
  await press(tab, 'Cut n1–n2', 'n2: Time out');
  await stepUntil(tab, 'n2 is elected');
  await press(tab, 'n3: Crash', 'n3: Restart', 'n1: Time out', 'Play');
  const rulings = await tab.text('.rulings', 'The run ends here');
  expect(rulings).toContain('Solved');
  expect(await tab.page.$$('.ruling')).toHaveLength(1);
  expect(rulings).toContain('conflicting leaders');
  await tab.page.click('.ruling summary');
  await tab.text('.rulings', 'n3 voted for both n2 and n1 in term 1.');
}

testInBoth(
  'messages travel and timers run down, and time can be paused, stepped and rewound',
  async ({ open }) => {
    const tab = await open('#/playground');
    await tab.text('.events', 'n1 is elected');
    const picture = () =>
      tab.read<[number, number]>(`[document.querySelector('.cluster .packet').getBoundingClientRect().y,
      parseFloat(document.querySelector('.cluster .timer.tone-active').getAttribute('stroke-dasharray'))]`);
    await tab.click('n1 asks for votes');
    const [y, left] = await picture();
    await seek(tab, 70);
    expect((await picture())[0]).toBeGreaterThan(y);
    expect((await picture())[1]).toBeLessThan(left);
    await press(tab, 'Next event');
    await tab.text('.events', 'votes for n1');
    await press(tab, 'Previous event');
    expect(await picture()).toEqual([y, left]);
    await press(tab, 'Time');
    expect(await now(tab)).toBeGreaterThan(1_000);
    await tab.page.select('[aria-label=Speed]', '1');
    await tab.page.keyboard.press(' ');
    await tab.until(`${SLIDER}.valueAsNumber > 3200`);
    await tab.page.select('[aria-label=Speed]', '100');
    // The test supplies the frames' times: ten frames of 200 ms, after a few in which the page catches up.
    const virtualMs = await tab.read<number>(`new Promise((done) => {
    const request = requestAnimationFrame;
    let [frames, from] = [0, 0];
    window.requestAnimationFrame = (draw) => request(() => draw(1e9 + 200 * Math.min(Math.max(frames - 10, 0), 10)));
    request(function count() {
      if (++frames === 10) from = ${SLIDER}.valueAsNumber;
      if (frames === 30) done(${SLIDER}.valueAsNumber - from);
      else request(count);
    });
  })`);
    expect(virtualMs).toBeCloseTo(20, 0);
  },
);

testInBoth('every move works, and can be undone or replaced after a rewind', async ({ open }) => {
  const tab = await open('#/playground');
  await seek(tab, 50);
  await press(tab, 'n1 → n2 requestVote');
  await tab.text('.rulings', 'candidateId: "n1"');
  await tab.click('Close');
  expect(await tab.text('.rulings')).toBe('');
  await press(tab, 'n1 → n2 requestVote');
  await tab.click('Drop this message');
  await seek(tab, 200);
  expect(await tab.text('.events', 'n3 votes')).not.toContain('n2 votes');
  await press(tab, 'Crash n4', 'Cut n1–n5', 'n2: Write', 'n1: Write');
  await seek(tab, 380);
  await tab.text('.events', 'n2 rejects "a"');
  expect(await textsOf(tab.page, '.logs .look-solid')).toEqual(['b1', 'b1', 'b1']);
  await press(tab, 'Reconnect n1–n5');
  await tab.read(`document.querySelector('[aria-label="Restart n4"]').focus()`);
  await tab.page.keyboard.press('Enter');
  await seek(tab, 2_000);
  expect(await textsOf(tab.page, '.logs .look-solid')).toHaveLength(5);
  await tab.click('Undo');
  await seek(tab, 2_000);
  await tab.text('.logs .is-down', 'n4');
  await seek(tab, 190);
  await press(tab, 'n3: Time out');
  await seek(tab, 1_000);
  expect(await tab.text('.events', 'n3 is elected')).not.toContain('crashes');
  await tab.click('Start again');
  await seek(tab, 1_000);
  expect(await tab.text('.events', 'n2 votes for n1')).not.toContain('term 2');
});

const isPaused = async (tab: Tab): Promise<boolean> => (await tab.page.$('[aria-label=Play]')) !== null;

testInBoth(
  'time waits for the first move, and the space bar pauses it also after a click',
  async ({ open }) => {
    const tab = await open('#/playground');
    await tab.text('.stage', 'Paused.');
    expect(await isPaused(tab)).toBe(true);
    for (const crash of ['n2: Crash', 'Crash n3']) {
      await press(tab, crash);
      await tab.page.waitForSelector('[aria-label=Pause]');
      await tab.page.keyboard.press(' ');
      await tab.page.waitForSelector('[aria-label=Play]');
      await tab.page.keyboard.press(' ');
    }
    await press(tab, 'Pause', 'n4: Crash');
    expect(await tab.text('.events', 'n4 crashes')).not.toContain('restarts');
    // A control that Tab has reached keeps the space bar.
    await press(tab, 'n5: Time out');
    await tab.page.keyboard.press('Tab');
    await tab.page.keyboard.press(' ');
    await tab.text('.events', 'writes "a" to n5');
    expect(await isPaused(tab)).toBe(true);
  },
);

test('a double click makes one move, and Undo after a rewind goes back', async ({ open }) => {
  const tab = await open('#/playground/kv/lost-reply');
  await tab.page.waitForSelector(READY);
  // On a slow machine, both clicks come before the picture changes.
  await tab.read(`(async (button) => {
    button.click();
    while (document.querySelector('${READY}')) await new Promise((done) => setTimeout(done));
    button.click();
  })(document.querySelector('[aria-label=c1] button:nth-child(2)'))`);
  await seek(tab, 1_000);
  expect((await tab.text('.events', 'returns on c1')).match(/appends|again/g)).toEqual(['appends']);
  await tab.page.select('[aria-label=System]', 'raft');
  await tab.text('.events', 'asks for votes');
  await seek(tab, 300);
  // On a fast one, the run includes the first click before the second comes.
  for (const detail of [1, 2]) {
    await tab.read(`document.querySelector('[aria-label=n1] button:nth-child(3)')
      .dispatchEvent(new MouseEvent('click', { detail: ${detail} }))`);
    await tab.text('.events', 'writes');
    await tab.page.waitForSelector(READY);
  }
  await seek(tab, 800);
  expect((await tab.text('.events', 'is committed')).match(/writes/g)).toEqual(['writes']);
  await press(tab, 'n2: Crash');
  await seek(tab, 500);
  await tab.click('Undo');
  await tab.page.waitForSelector(READY);
  expect(await now(tab)).toBe(300);
});

test('a double click crashes a server or cuts a link once, on a slow machine and on a fast one', async ({
  open,
}) => {
  const tab = await open('#/playground');
  const controls = ['[aria-label=n2] button', '[aria-label="Crash n3"]', '[aria-label="Cut n4–n5"]'];
  for (const selector of controls) {
    await tab.page.waitForSelector(READY);
    await tab.read(`(async (control) => {
      const click = (detail) => control.dispatchEvent(new MouseEvent('click', { detail }));
      click(1);
      // The page renders in a microtask, before the run can include the move.
      for (let i = 0; i < 100 && document.querySelector('${READY}'); i++) await undefined;
      click(1);
      while (!document.querySelector('${READY}')) await new Promise((done) => setTimeout(done));
      click(2);
    })(document.querySelector('${selector}'))`);
  }
  await seek(tab, 2_000);
  for (const _ of controls) {
    await tab.click('Undo');
    await tab.page.waitForSelector(READY);
  }
  expect(await textsOf(tab.page, '.stage header button:disabled')).toContain('Undo');
});

test('a change of language keeps the moves and the time', async ({ open }) => {
  const tab = await open('#/playground/lost-write');
  await press(tab, 'n3: Crash', 'n1: Write');
  await seek(tab, 3_400);
  await tab.click('简体中文');
  await tab.text('.events', 'n3 崩溃');
  expect(await tab.text('.events')).not.toContain('writes');
  expect(await now(tab)).toBe(3_400);
  await tab.click('English');
  await tab.text('.events', 'A client writes "a" to n1.');
  await tab.click('Undo');
  await tab.page.waitForSelector(READY);
  expect(await tab.text('.events', 'n3 crashes')).not.toContain('writes');
});

test('nothing covers a challenge, and a slot shows its whole value, on any screen', async ({ open }) => {
  const tab = await open('#/playground');
  const failing = (selector: string, isFine: string): Promise<string[]> =>
    tab.read(`[...document.querySelectorAll('${selector}')].filter((it) => {
      it.scrollIntoView({ block: 'nearest' });
      const { x, bottom, width } = it.getBoundingClientRect();
      return !(${isFine});
    }).map((it) => it.textContent)`);
  await tab.page.waitForSelector(READY);
  for (const lab of ['raft', 'kv']) {
    await tab.page.select('[aria-label=System]', lab);
    await tab.page.waitForSelector(`.challenges [href*="/${lab}/"]`);
    await press(tab, lab === 'raft' ? 'n1: Write' : 'c1: Append');
    await seek(tab, 1_000);
    await tab.text('.slots .look-solid', 'a');
    for (const [width, height] of [
      [1280, 800],
      [1920, 1080],
      [1366, 600],
      [390, 844],
    ] as const) {
      await tab.page.setViewport({ width, height });
      const isOnTop = 'it.contains(document.elementFromPoint(x + width / 2, bottom - 2))';
      expect(await failing('.challenges a', isOnTop), `${width} px`).toEqual([]);
      const isNamed = `parseFloat(getComputedStyle(it).fontSize) > 0 && (innerWidth > 800 || it.offsetHeight >= 44)`;
      expect(await failing('.challenges a', isNamed), `${width} px`).toEqual([]);
      expect(await failing('.slots span', 'it.scrollWidth <= it.clientWidth'), `${width} px`).toEqual([]);
      expect(await tab.read(`document.querySelector('.to-forward').innerText`)).toBe('Next event');
    }
  }
});

test('the scissors appear under the mouse, with the focus, and after a first tap', async ({ open }) => {
  const tab = await open('#/playground/new-leader');
  const shown = (): Promise<string[]> =>
    tab.read(`[...document.querySelectorAll('.scissors')]
      .filter((one) => getComputedStyle(one).opacity === '1').map((one) => one.parentElement.ariaLabel)`);
  await tab.page.waitForSelector(READY);
  expect(await shown()).toEqual([]);
  await tab.page.mouse.move(...(await pointOn(tab, '[aria-label="Cut n2–n3"]')));
  expect(await shown()).toEqual(['Cut n2–n3']);
  await tab.page.mouse.move(0, 0);
  await tab.read(`document.querySelector('[aria-label="Cut n1–n3"]').focus()`);
  expect(await shown()).toEqual(['Cut n1–n3']);
  await tab.page.setViewport({ width: 390, height: 844, hasTouch: true, isMobile: true });
  await tab.page.waitForSelector(READY);
  const point = await pointOn(tab, '[aria-label="Cut n2–n3"]');
  await tab.page.touchscreen.tap(...point);
  await tab.until(`document.activeElement.ariaLabel === 'Cut n2–n3'`);
  expect(await shown()).toEqual(['Cut n2–n3']);
  await tab.page.touchscreen.tap(...point);
  await tab.text('.events', 'The link between n2 and n3 is cut');
});

test('a click reaches a message all along its way', async ({ open }) => {
  const tab = await open('#/playground/kv/executed-twice/recording');
  for (let atMs = 332; atMs < 370; atMs += 4) {
    await seek(tab, atMs);
    expect(
      await tab.read(`((it) => {
        const { x, y, width, height } = it.getBoundingClientRect();
        const hit = document.elementFromPoint(x + width / 2, y + height / 2);
        return [it.querySelector('text').textContent, it.contains(hit)];
      })(document.querySelector('[aria-label^="c1 → n1"]'))`),
    ).toEqual(['append a', true]);
  }
});

test('the hints solve all challenges, also offline, and the ticks survive a reload', async ({
  open,
  site,
}) => {
  const tab = await open('#/playground/new-leader');
  await seek(tab, 210);
  await tab.until('navigator.serviceWorker.controller !== null');
  site.close();
  await tab.page.click('.brief summary');
  await tab.text('.brief', 'Stop the heartbeats');
  const finish = async (next: string): Promise<void> => {
    expect(await tab.text('.rulings')).toBe('');
    await stepUntil(tab, 'Solved');
    await tab.click(`Next: ${next}`);
    await tab.text('.brief h1', next);
  };
  await press(tab, 'n1: Crash');
  await finish('Isolate the leader');
  await seek(tab, 210);
  await press(tab, 'Cut n1–n2', 'Cut n1–n3');
  await finish('Split the vote');
  await seek(tab, 210);
  await press(tab, 'n1: Crash', 'n2: Time out', 'n3: Time out');
  await finish('Lose a write');
  await seek(tab, 210);
  await press(tab, 'Cut n1–n2', 'Cut n1–n3', 'n1: Write', 'n2: Time out');
  await stepUntil(tab, 'n2 is elected');
  await press(tab, 'n2: Write');
  await finish('Elect two leaders');
  await electTwoLeaders(tab);
  await tab.text('.challenges', '5 / 5');
  await tab.page.reload();
  await tab.text('.challenges', '5 / 5');
});

test("watching a solution doesn't count, and with reduced motion nothing glides", async ({ open }) => {
  const tab = await open('#/playground/lost-write');
  await tab.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
  await tab.click('Watch a solution');
  await tab.text('.stage', 'This is a recording');
  expect([await now(tab), await tab.page.$('[aria-label=Pause]')]).toEqual([130, null]);
  const place = `document.querySelector('.cluster .packet').getAttribute('transform')`;
  await seek(tab, 50);
  const before = await tab.read(place);
  await seek(tab, 70);
  expect(await tab.read(place)).toBe(before);
  await stepUntil(tab, 'n1 drops "a"');
  await tab.click('Our Raft');
  await tab.text('.stage', 'Undo');
  expect(await tab.text('.challenges')).toContain('0 / 5');
});

test('a run ends after a minute', async ({ open }) => {
  const tab = await open('#/playground');
  for (let endMs = 3_000; endMs <= 60_000; endMs += 3_000) {
    await tab.until(`${SLIDER}?.max >= ${endMs}`);
    await seek(tab, endMs);
  }
  await tab.text('.rulings', 'A run ends after 60 seconds');
});

test("a site without our Raft has recordings, and runs a student's part A", async ({ open, site }) => {
  site.files.set('index.html', site.files.get('index.html')?.replace(/"(reference|bug)-[^,]*,/g, '') ?? '');
  const tab = await open('#/playground');
  await tab.text('.stage', 'This is a recording');
  expect(await textsOf(tab.page, '.switch a')).toEqual(['Your Raft', 'Watch a solution']);
  await tab.click('Your Raft');
  await tab.click('Go to the lab');
  await tab.text('.cm-content');
  await tab.click('Next', '//footer');
  await tab.text('.sheet h1', 'Elect a single server');
  await pasteAll(tab);
  await write(tab, [RAFT_STEPS['0.2'], RAFT_STEPS['1'], RAFT_STEPS['2'], RAFT_STEPS['3']].flat());
  await tab.run('A', 5);
  await tab.click('Play with your code');
  await seek(tab, 210);
  expect(
    await Promise.all(
      tab.page
        .mainFrame()
        .childFrames()
        .map((frame) => frame.evaluate('origin')),
    ),
  ).toEqual(['null']);
  await press(tab, 'n1: Write');
  expect(await tab.text('.rulings', "You haven't written this yet")).toMatch(/part B.*raft\.ts:\d+/s);
  await tab.click('Undo');
  await press(tab, 'n1: Crash', 'n1: Restart');
  await stepUntil(tab, 'leader of term 2');
  await tab.click('Elect two leaders');
  await electTwoLeaders(tab);
  await tab.click('Edit your code');
  await tab.text('.cm-content');
});

for (const example of ['syntax-error', 'throws-on-start', 'memory-hog'])
  test(`the playground reports ${example} with its line`, async ({ openLab, site }) => {
    const tab = await openLab('#/lab/raft', example);
    await tab.page.goto(`${site.url}#/playground/free/own`);
    expect(await tab.text('.board', 'raft.ts')).toMatch(/raft\.ts:\d+/);
  });
