import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';

/** Above this many submissions, the report shows details only on demand and doesn't print them. */
export const LARGE_CLASS = 60;

/**
 * Wraps markup in an HTML comment, so that the browser skips it until our script expands it. Double dashes are
 * escaped, because they could end the comment.
 */
export function deferredMarkup(content: VNode): string {
  return `<!--${renderToString(content).replaceAll('--', '&#45;&#45;')}-->`;
}
