/** The course's time limits, in ms of virtual time. All tests share them. */

export { AGREE_MS, ATTEMPT_MS, STATE_BYTES } from '../suite/shared/limits.ts';

/** An election ends within this time if nothing fails. Tests wait for multiples of it. */
export const ELECTION_MS = 1000;
/** `checkOneLeader` polls this many times, every 450 to 549 ms, which allows about five seconds for an election. */
export const LEADER_ROUNDS = 10;
export const LEADER_ROUND_MIN_MS = 450;
export const LEADER_ROUND_MAX_MS = 549;
export const POLL_MS = 20;
/** How long `agree` pauses when no server accepts a command. */
export const NO_LEADER_PAUSE_MS = 50;
/** `waitFor` polls this many times. It first waits 10 ms, and doubles the wait until that reaches a second. */
export const WAIT_POLLS = 30;
export const WAIT_FIRST_MS = 10;
export const WAIT_LAST_MS = 1000;
