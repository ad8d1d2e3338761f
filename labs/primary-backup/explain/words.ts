import { sentences } from '@lockstep/sentences';

/** The sentences of this lab's explainers. */
export const PRIMARY_BACKUP_EXPLAIN = sentences('primary-backup-explain', {
  skipped:
    'That was the first request after the missing input. A later one, sent at {sent}, did arrive at {arrived}.',
  overtaken: [
    'That was the first request after the missing input. It arrived only at {at}, so the backup got the ',
    'requests out of order: one that was sent at {sent} arrived at {arrived}.',
  ],
  silence: [
    'When {node} gave up on its peer at {at}, it had gone {silence} without a message. Requests that the two ',
    'sent each other in that time: {count}. The last message belonged to this call:',
  ],
  'old reply': [
    'Just before that, at {at}, {node} received a reply. Its request is too old to acknowledge anything that ',
    'happened at {since}.',
  ],
});

export const { say } = PRIMARY_BACKUP_EXPLAIN;
