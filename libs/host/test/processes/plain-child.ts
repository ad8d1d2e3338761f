import { runAsChild } from '@lockstep/host';

/** The child's settings. */
export interface PlainSettings {
  readonly words: readonly Uint8Array[];
  readonly fails?: boolean;
  /** Keep sending the time from the clock that all processes share. */
  readonly tellsTime?: boolean;
}

/** The child sends bytes or the time. */
export type PlainNews = Uint8Array | { readonly now: bigint };

runAsChild<PlainSettings, PlainNews>(async (settings, parent) => {
  for (const word of settings.words) parent.send(word);
  if (settings.fails === true) throw new Error('this child fails');
  if (settings.tellsTime === true) setInterval(() => parent.send({ now: process.hrtime.bigint() }), 5);
  await new Promise((resolve) => setTimeout(resolve, 1_000_000));
});
