/** Earlier releases exported `releases.ts` as `stored-runs/released-editions`, under these names. */
export { CURRENT_RELEASE as CURRENT_EDITION, RELEASES as RELEASED_EDITIONS } from './releases.ts';
export type { Release as ReleasedEdition, ReleasedLab } from './releases.ts';
