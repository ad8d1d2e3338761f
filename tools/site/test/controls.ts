import type { Tab } from './tab.ts';

/* What a player does in the playground. */

export const SLIDER = `document.querySelector('[type=range]')`;
export const READY = '.board[aria-busy=false]';

/** Moves the slider to an exact time, which a mouse can't. */
export async function seek(tab: Tab, atMs: number): Promise<void> {
  await tab.page.waitForSelector(READY);
  // A run grows when the slider nears its end.
  for (let end = 0; end < atMs;) {
    await tab.until(`Number(${SLIDER}.max) > ${end} || document.querySelector('.rulings .failed') !== null`);
    const max = await tab.read<number>(`Number(${SLIDER}.max)`);
    end = max > end ? max : Infinity;
    await tab.read(`${SLIDER}.value = ${atMs}, ${SLIDER}.dispatchEvent(new Event('input'))`);
  }
}

/** Returns a point at which nothing covers a control: its middle, or else another point on its diagonals. */
export async function pointOn(tab: Tab, selector: string): Promise<[x: number, y: number]> {
  await tab.page.waitForSelector(selector);
  return tab.read(`((it) => {
    it.scrollIntoView({ block: 'nearest' });
    const { x, y, width, height } = it.getBoundingClientRect();
    return [0.5, 0.4, 0.6, 0.3, 0.7]
      .flatMap((share) => [share, 1 - share].map((down) => [x + share * width, y + down * height]))
      .find((point) => it.contains(document.elementFromPoint(...point)));
  })(document.querySelector(${JSON.stringify(selector)}))`);
}

/** Clicks controls in turn. `n1: Crash` is a button in a server's row, and anything else is an accessible name. */
export async function press(tab: Tab, ...names: string[]): Promise<void> {
  for (const name of names) {
    const [label, button] = name.split(': ');
    await tab.page.waitForSelector(READY);
    // A message's name ends with the text on it.
    const selector = `[aria-label="${label}"], .packet[aria-label^="${label}:"]`;
    if (button === undefined) await tab.page.mouse.click(...(await pointOn(tab, selector)));
    else await tab.click(button, `//*[@aria-label="${label}"]`);
  }
  await tab.page.waitForSelector(READY);
}

/** Presses Tab until a control has the focus, and then Enter. `isIt` is an expression about the control `it`. */
export async function pressByKeys(tab: Tab, isIt: string): Promise<void> {
  await tab.page.waitForSelector(READY);
  const hasFocus = (): Promise<boolean> => tab.read(`((it) => Boolean(${isIt}))(document.activeElement)`);
  for (let i = 0; i < 300 && !(await hasFocus()); i++) await tab.page.keyboard.press('Tab');
  if (!(await hasFocus())) throw new Error(`Tab never reaches a control where ${isIt}`);
  await tab.page.keyboard.press('Enter');
}
