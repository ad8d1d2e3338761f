export type { Costs } from '@lockstep/runs/points/shares';
export {
  dividePoints,
  failedAspect,
  RUNAWAY,
  SHARES,
  type Aspect,
  type DividedScore,
  type UndividedScore,
} from '@lockstep/runs';
