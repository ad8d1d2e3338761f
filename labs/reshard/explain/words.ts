import { sentences } from '@lockstep/sentences';

const ENGLISH = {
  owners: '{key} is in shard {shard}. Its latest owners: {owners, }.',
  owner: 'group {gid} from configuration {number}',
  'never moved': 'No server or controller has made a call that could move a shard.',
  crashed: '{node} crashed, and its change made no further calls.',
  rebooted: '{servers, } restarted.',
  'came late':
    'A late {method} reached group {gid}, which had already seen configuration {number} for this shard.',
} as const;

/** The sentences of this lab's explanations. */
export const RESHARD_EXPLAIN = sentences('reshard-explain', ENGLISH);

export const { say } = RESHARD_EXPLAIN;
