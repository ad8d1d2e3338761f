/* A page scrolls in its `main`, and browsers restore only the window's position. */

/** Scrolling fires on every frame, and browsers limit how often a page may replace its history entry. */
const SAVE_EVERY_MS = 150;

/** Any of these means that the reader has taken over. */
const GESTURES = ['wheel', 'touchstart', 'pointerdown', 'keydown'];

/** Saves each page's scroll position in its history entry, and returns there after Back, Forward or a reload. */
export function keepScrollPositions(root: Element): void {
  const scroller = (): Element | null => root.querySelector('main');
  /** The position to return to. A page loads in pieces, so it may take several tries to get there. */
  let wanted: number | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = (): void => {
    if (timer === undefined) return;
    clearTimeout(timer);
    timer = undefined;
    history.replaceState({ scrollTop: scroller()?.scrollTop }, '');
  };
  const restore = (): void => {
    if (wanted !== undefined) scroller()?.scrollTo({ top: wanted, behavior: 'instant' });
  };
  const arrive = (): void => {
    clearTimeout(timer);
    timer = undefined;
    wanted = (history.state as { scrollTop?: number } | null)?.scrollTop;
    restore();
  };
  const onScroll = ({ target }: Event): void => {
    if (target === scroller() && wanted === undefined) timer ??= setTimeout(save, SAVE_EVERY_MS);
  };
  root.addEventListener('scroll', onScroll, true);
  // A click may leave the page before the timer has fired.
  root.addEventListener('click', save, true);
  for (const gesture of GESTURES)
    addEventListener(gesture, () => (wanted = undefined), { capture: true, passive: true });
  addEventListener('hashchange', arrive);
  new MutationObserver(restore).observe(root, { childList: true, subtree: true });
  // A picture has no height until it has loaded.
  root.addEventListener('load', restore, true);
  arrive();
}

/** True if the reader has been on this history entry before, so that a link's heading must not be scrolled to. */
export function hasScrollPosition(): boolean {
  return history.state !== null;
}
