import type { Sources } from '@lockstep/test-harness/load';
import type {
  BuildOutcome,
  SubmissionLocation,
  Job,
  JobOutcome,
  LabInfo,
  ReadOutcome,
  Row,
  RunJobOptions,
} from '@lockstep/test-harness/runner';

/** The harness functions that the grader calls. Tests and the queue provide their own implementations. */
export interface Engine {
  /**
   * @param wanted allows the engine to find only this lab and its lower layers.
   * @param onBroken allows the engine to leave out a lab that it can't load.
   */
  discoverLabs(wanted?: string, onBroken?: (id: string, error: Error) => void): Promise<readonly LabInfo[]>;
  /** Reads a submission's files. */
  readSubmission(location: SubmissionLocation): Promise<ReadOutcome>;
  /** Bundles the sources for a lab in a child process. */
  buildSources(sources: Sources, lab: LabInfo): Promise<BuildOutcome>;
  /** Bundles the lab's reference, optionally with a bug file applied. */
  buildReference(lab: LabInfo, patchFile?: string): Promise<BuildOutcome>;
  /**
   * A hash of the simulator, judges and suites. Together with the implementation, test and seed, it determines a run.
   */
  runIdentity(lab: LabInfo, suites: readonly string[]): Promise<string>;
  runJob(
    job: Job,
    onRow: (row: Row) => void,
    options: Pick<RunJobOptions, 'signal' | 'keeper' | 'onRepeat'>,
  ): Promise<EngineOutcome>;
}

/** The outcome of a job. */
export interface EngineOutcome extends JobOutcome {
  /** How long the runs took, in ms, excluding time in a queue. Absent if the job didn't wait. */
  readonly wallMs?: number;
}
