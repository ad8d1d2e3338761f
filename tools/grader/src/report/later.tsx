import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';

/** Above this many submissions, the report shows details only on demand and doesn't print them. */
export const LARGE_CLASS = 60;

/**
 * Wraps markup in an HTML comment, which costs the browser nothing until our script expands it. Double dashes could
 * end the comment, so they become entities.
 */
export function later(content: VNode): string {
  return `<!--${renderToString(content).replaceAll('--', '&#45;&#45;')}-->`;
}
