/**
 * The stable entry point for test suites. It re-exports the simulated world, the fault models, the suite format and
 * the runner.
 *
 * @packageDocumentation
 */
export { defineLab, definePart, defineTest, Interrupted, ViolationError } from '@lockstep/simulator/suite';
export type {
  BootContext,
  BoundResult,
  Budget,
  Device,
  DeviceContext,
  Draw,
  FailureKind,
  Implementation,
  Judge,
  Lab,
  Moment,
  NetworkControl,
  NodeSpec,
  Observation,
  Part,
  RunOptions,
  RunResult,
  ScriptWorld,
  Situation,
  Test,
  Verdict,
  Violation,
  WorldView,
} from '@lockstep/simulator/suite';
export { runSimulation } from '@lockstep/simulator/node';
