import type { VNode } from 'preact';
import { say } from './words.ts';

/** Explains the picture's colours. Everything else in it has a label. */
export function Legend(): VNode {
  return (
    <p class="legend soft">
      <span style="--key: var(--link)">{say('on the path to the failure')}</span>
      <span style="--key: var(--some)">{say('late, lost, refused or duplicated')}</span>
      <span style="--key: var(--bad)">{say('what went wrong')}</span>
    </p>
  );
}
