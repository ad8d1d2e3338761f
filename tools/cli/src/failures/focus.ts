/* The range of time that a report suggests for a closer look. */
import { hundredths, type Failure } from '@lockstep/test-harness/trace';
import { shellWord } from '../terminal/shell.ts';
import type { Window } from './listing.ts';

/** One node's part of a range of time. */
export interface NodeWindow {
  readonly node: string;
  readonly window: Window;
}

/** Returns a failure's focus, with its times rounded as a timeline prints them. */
export function focusIn({ focus }: Failure): NodeWindow | undefined {
  if (focus === undefined) return undefined;
  const rounded = (ms: number): number => hundredths(ms) / 100;
  return { node: focus.node, window: { fromMs: rounded(focus.fromMs), toMs: rounded(focus.toMs) } };
}

/** Returns the options with which `replay` lists that range. */
export function windowOptions({ node, window }: NodeWindow): string {
  return `--node ${shellWord(node)} --from ${window.fromMs}ms --to ${window.toMs}ms`;
}
