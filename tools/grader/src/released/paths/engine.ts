export type { Engine, EngineOutcome } from '@lockstep/runs';
