/** The scripts of the scale tests, by topic. Each plays the steps of a plan. */
export { playHandoffs, playRepairs } from './backlogs.ts';
export { play, TIME_LIMIT_MS } from './outages.ts';
export { playQuorums } from './quorums.ts';
export { playResizing, shrinkToQuorum } from './resizing.ts';
