import { sentences } from '@lockstep/sentences';

/** The texts that the pictures of all labs share. */
export const PICTURE = sentences('picture', {
  more: '{count} more',
  reply: '{request} reply',
  answer: '{request}: {answer}',
  yes: 'yes',
  no: 'no',
});

/** Creates one of these texts. */
export const { say } = PICTURE;
