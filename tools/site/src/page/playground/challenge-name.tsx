import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import type { Challenge } from '../../playground/guide.ts';
import { isSolved } from './solved.ts';

/** A challenge's title, after its number or a tick. */
export function ChallengeName(props: {
  readonly lab: string;
  readonly challenge: Challenge;
  readonly number: number;
}): VNode {
  const { lab, challenge, number } = props;
  return (
    <>
      {isSolved(lab, challenge.id) ? (
        <span class="badge ticked" role="img" aria-label={say('Solved')}>
          ✓
        </span>
      ) : (
        <span class="badge">{number}</span>
      )}
      {say(challenge.title)}
    </>
  );
}
