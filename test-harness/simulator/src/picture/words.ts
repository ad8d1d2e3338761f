import { sentences } from '@lockstep/sentences';

/** The texts that the pictures of all labs share. */
export const PICTURE = sentences('picture', {
  more: '{count} more',
});

/** Creates one of these texts. */
export const { say } = PICTURE;
