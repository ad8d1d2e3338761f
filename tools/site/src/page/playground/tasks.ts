import { say } from '@lockstep/viewer/page/words';
import type { ChallengeId } from '../../playground/challenges.ts';
import { VERSIONS } from '../work.ts';

/** The texts of a challenge. */
export interface Task {
  readonly title: string;
  readonly goal: string;
  readonly hint: string;
  /** Shown once the challenge is solved. */
  readonly lesson: string;
}

/** Returns the texts of all challenges, in the reader's language. */
export function tasks(): Readonly<Record<ChallengeId, Task>> {
  return {
    'new-leader': {
      title: say('Replace the leader'),
      goal: say('Wait until the servers have elected a leader. Then make them elect a different one.'),
      hint: say("Each heartbeat resets a follower's election timer. Stop the heartbeats."),
      lesson: say(
        'A server whose timer runs out starts a new term. ' +
          'It needs votes from only a majority, so the cluster survives the loss of its leader.',
      ),
    },
    'stale-leader': {
      title: say('Isolate the leader'),
      goal: say('Make two servers act as leader at the same time, in different terms.'),
      hint: say("A leader that is cut off doesn't notice a new election. Cut both of its links."),
      lesson: say(
        "This is safe. The old leader can't commit without a majority, and steps down when it sees the later term.",
      ),
    },
    'split-vote': {
      title: say('Split the vote'),
      goal: say('Make a term end with several candidates and no leader.'),
      hint: say('Pause, crash the leader, and time out both other servers. Then play on.'),
      lesson: say(
        'Each candidate voted for itself, and none got a majority. ' +
          'Random timeouts make it unlikely that this happens twice in a row.',
      ),
    },
    'lost-write': {
      title: say('Lose a write'),
      goal: say(
        'Make a write that is never committed. ' +
          'A leader must accept it, and another value must be committed in its place.',
      ),
      hint: say('Cut both links of the leader and write to it. Then write to the next leader.'),
      lesson: say(
        "A value in one log can still be overwritten. That's why a server answers its client only after the commit.",
      ),
    },
    'two-leaders': {
      title: say('Elect two leaders'),
      goal: say(
        'These servers forget their vote when they crash. Elect two leaders in the same term. Time starts paused.',
      ),
      hint: say(
        'Cut n1–n2, time out n2, and press "Next event" until n2 leads. ' +
          'Crash and restart n3. Then time out n1 and play.',
      ),
      lesson: say(
        'Two majorities always share a server, so one vote per term allows only one leader. ' +
          'A server must write its vote to disk before it replies.',
      ),
    },
  };
}

/** Reports whether the student has ever solved a challenge. */
export function isSolved(challenge: ChallengeId): boolean {
  return VERSIONS.note(`challenge/${challenge}`) === true;
}

/** Saves that the student has solved a challenge. */
export function saveSolved(challenge: ChallengeId): void {
  VERSIONS.setNote(`challenge/${challenge}`, true);
}
