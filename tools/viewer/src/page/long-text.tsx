import type { VNode } from 'preact';
import { indented } from './indented.ts';

/** Longer texts are cut off in a node's card. Data gets less space, because it appears next to a long name. */
const ONE_LINE = { words: 32, data: 20 };

/** A value on one line. If it's long, or has a summary, a click expands it. */
export function LongText({ text, summary }: { readonly text: string; readonly summary?: string }): VNode {
  const room = /^[[{]/.test(text) ? ONE_LINE.data : ONE_LINE.words;
  if (summary === undefined && text.length <= room) return <>{text}</>;
  return (
    <details class="long">
      <summary>{summary ?? text}</summary>
      <pre>{indented(text)}</pre>
    </details>
  );
}
