import type { VNode } from 'preact';
import { say } from './words.ts';

interface Props {
  /** The number of hidden nodes. It's absent if the picture shows everything. */
  readonly hidden: number | undefined;
  readonly onShow: () => void;
}

/** Explains the picture's marks, and says what the picture leaves out. */
export function Legend({ hidden, onShow }: Props): VNode {
  return (
    <p class="legend soft">
      <span class="mark accent">①</span> {say('on the path to the failure')} · <span class="mark">╱</span>{' '}
      {say('message')} · <span class="mark some">╱</span> {say('late, duplicated or lost (✕)')} ·{' '}
      <span class="mark bad">╱</span> {say('refused')} · <span class="mark some">▂</span> {say('cut off')} ·{' '}
      <span class="mark down">█</span> {say('down or paused')} ·{' '}
      {say('colours: terms or epochs, darker for the leader')}
      {hidden !== undefined && (
        <>
          {' · '}
          <button type="button" class="link" onClick={onShow}>
            {hidden === 0
              ? say('show the other messages')
              : say('show the other messages and nodes ({1})', hidden)}
          </button>
        </>
      )}
    </p>
  );
}
