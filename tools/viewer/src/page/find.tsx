import type { TraceEvent } from '@lockstep/simulator/trace';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Cursor } from './cursor.ts';
import type { Run } from './run.ts';
import { say } from './words.ts';

interface Props {
  readonly run: Run;
  readonly cursor: Cursor;
  readonly onFind: (step: number) => void;
}

/**
 * A search field that jumps to the next event containing the text. It isn't a form, because the site shows this page
 * in a sandboxed frame, where forms can't be submitted.
 */
export function Find({ run: { steps }, cursor, onFind }: Props): VNode {
  const [text, setText] = useState('');
  const [isGone, setGone] = useState(false);
  const find = (typed: string, direction: 1 | -1): void => {
    const wanted = typed.trim().toLowerCase();
    if (wanted === '') return;
    const matches = ({ node = '', text: english }: TraceEvent): boolean =>
      [english, say(english)].some((one) => `${node} ${one}`.toLowerCase().includes(wanted));
    for (let i = 1; i <= steps.length; i++) {
      const at = (cursor.step + direction * i + steps.length) % steps.length;
      if (steps[at]?.events.some(matches) !== true) continue;
      setGone(false);
      return onFind(at);
    }
    setGone(true);
  };
  return (
    <div role="search">
      <input
        type="search"
        aria-label={say('Search events')}
        placeholder={say('Search events')}
        value={text}
        onInput={({ currentTarget }) => (setText(currentTarget.value), setGone(false))}
        onKeyDown={({ key, isComposing, shiftKey, currentTarget }) => {
          if (key === 'Enter' && !isComposing) find(currentTarget.value, shiftKey ? -1 : 1);
        }}
      />{' '}
      <button type="button" onClick={() => find(text, 1)}>
        {say('Next')}
      </button>
      {isGone && <span role="status">{say(' not found')}</span>}
    </div>
  );
}
