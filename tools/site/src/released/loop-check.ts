/** The function that the site's compiled code called in each iteration of a loop, up to release 6d09c285. */
export const LOOP_CHECK = '__lockstepLoop';
