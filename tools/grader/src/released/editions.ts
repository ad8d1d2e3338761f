/** Earlier releases exported `releases.ts` as `stored-runs/released-editions`, under these names. */
export {
  CURRENT_RELEASE as CURRENT_EDITION,
  RELEASES as RELEASED_EDITIONS,
  type Release as ReleasedEdition,
  type ReleasedLab,
} from '@lockstep/runs/released';
