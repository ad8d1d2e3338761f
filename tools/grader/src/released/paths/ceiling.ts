export { applyCeiling, describeCappedPoints, withRaceCheck } from '../../points/apply-ceiling.ts';
export { describeCeiling, findCeiling, isUnsafe, type Ceiling } from '@lockstep/runs';
