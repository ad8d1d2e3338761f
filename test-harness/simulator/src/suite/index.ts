/** The types and functions that define labs, tests and runs. */
export { avoidableSituations, defineLab, definePart, defineTest, type TestDefinition } from './define.ts';
export {
  declaresTests,
  hasForeignLetters,
  isOwnTest,
  OWN_PART,
  takeDeclaredParts,
  testsOf,
} from './declared.ts';
export type { DeclareTest, TestOptions } from './declared.ts';
export { expect, type Checks } from './expect.ts';
export type {
  AwaitedEvent,
  AwaitedMessage,
  HeldMessage,
  MessageAction,
  MatchedEvent,
  SentMessage,
} from './awaited.ts';
export { defineGeneralTest, defineWorldsTest, OVERLAP, withResetClocks } from './general.ts';
export { limitTest } from './limited.ts';
export type { Limits, PlanLimits } from './limited.ts';
export { EXCUSED, noteHeadroom, withHeadroom } from './headroom.ts';
export { Interrupted, ViolationError } from './verdict.ts';
export { violations } from './violations.ts';
export { shownKey } from '@lockstep/linearizability';
export type { Sentence, Value, Vocabulary } from '@lockstep/sentences';
export { misused, textOf } from './words.ts';
export { formatMs } from '../text/index.ts';
export type { ViolationFactory, PropertyName, Violations } from './violations.ts';
export type { Behaviors, CountedRun } from './behaviors.ts';
export type { Causality, Mark } from './causality.ts';
export type { Counters } from './counters.ts';
export type {
  BoundResult,
  Exploration,
  Implementation,
  RunOptions,
  RunPosition,
  RunResult,
  TestFrames,
  TestOutput,
  Repeat,
} from './run.ts';
export type { FailureKind, Occurrence, Property, Verdict, Violation } from './verdict.ts';
export type { DeferredAnswer, Device, DeviceContext, DeviceWorld } from './device.ts';
export type {
  BootContext,
  Budget,
  Draw,
  DrawnWorld,
  Judge,
  Lab,
  Moment,
  NetworkControl,
  NodeSpec,
  Observation,
  Part,
  ScriptWorld,
  Situation,
  Test,
  WorldView,
} from './types.ts';
export { wallClockMs } from './wall-clock.ts';
export { asWork } from './work.ts';
export type { Arrival } from './arrival.ts';
export type { QuietPeriod, QuietStall, PendingWork } from './quiet.ts';
