import type { VNode } from 'preact';
import { indented } from './indented.ts';

/** A text with more characters than this doesn't fit on a line of a node's card. */
const ONE_LINE = 20;

/** A value on one line. If it's long, or has a summary, a click expands it. */
export function LongText({ text, summary }: { readonly text: string; readonly summary?: string }): VNode {
  if (summary === undefined && text.length <= ONE_LINE) return <>{text}</>;
  return (
    <details class="long">
      <summary>{summary ?? text}</summary>
      <pre>{indented(text)}</pre>
    </details>
  );
}
