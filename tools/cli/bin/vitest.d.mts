/** See {@link labTests}. */
export interface LabTestsOptions {
  /** Your own lower layers, as the values of `lockstep test --with`, such as `['raft=../raft']`. */
  readonly with?: string | readonly string[];
}

/** Returns a Vite plugin that makes a work folder's lab.test.mjs run the lab's graded tests on that folder. */
export function labTests(lab: string, options?: LabTestsOptions): Promise<{ readonly name: string }>;
