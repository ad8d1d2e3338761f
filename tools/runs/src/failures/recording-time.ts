import {
  STEP_BUDGET,
  type Job,
  type LabInfo,
  type Row,
  type RunJobOptions,
} from '@lockstep/test-harness/runner';
import type { Engine } from '../running/engine.ts';

/** The CPU time for recording all failures of one implementation in one lab, in ms. */
export const MAX_RECORDING_MS = { typeScript: 120_000, go: 480_000 };

/** Runs the jobs that record one implementation's failures, until their CPU time is up. */
export class RecordingTime {
  readonly #limitMs: number;
  /** The CPU time of the jobs so far, in ms. */
  spentMs = 0;

  /**
   * @param leftMs what is left of the submission's own CPU time.
   * @param earlierMs what earlier recordings of the same code have used.
   */
  constructor({ dialect }: Pick<LabInfo, 'dialect'>, leftMs = Infinity, earlierMs = 0) {
    this.#limitMs = Math.min(MAX_RECORDING_MS[dialect?.id ?? 'typeScript'], leftMs) - earlierMs;
  }

  /** Returns the job's rows. A recording that was cut short has none, because it says nothing about the code. */
  async run(engine: Engine, job: Job, options: RunJobOptions): Promise<Row[]> {
    const wallMs = this.#limitMs - this.spentMs;
    if (wallMs <= 0) return [];
    // A child reports its CPU time between events, so one event must not outlast the limit either.
    const eventCpuMs = Math.min(job.limits?.eventCpuMs ?? STEP_BUDGET.cpuMs, 1000 * Math.ceil(wallMs / 1000));
    const rows: Row[] = [];
    const limits = { ...job.limits, wallMs, eventCpuMs };
    const { cpuMs = 0 } = await engine.runJob({ ...job, limits }, (row) => rows.push(row), options);
    this.spentMs += cpuMs;
    // If a run that is known to end stops after this long, the recording may be what was slow.
    const isCutShort = cpuMs >= (job.areLost === true ? wallMs : Math.min(wallMs, eventCpuMs));
    return rows.filter(({ traceHash, notRun }) => notRun !== true && (traceHash !== '' || !isCutShort));
  }
}
