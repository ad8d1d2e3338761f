/** The data of a lab's definition, as the parent process sees it. */
export interface LabInfo {
  readonly id: string;
  readonly title: string;
  /** Absolute path of the lab's folder. */
  readonly folder: string;
  readonly entry: string;
  readonly contract: string;
  /** Absolute path of the reference's entry file. */
  readonly reference: string;
  /** The libraries that the reference imports: the absolute path of each entry file, keyed by import name. */
  readonly libraries: Readonly<Record<string, string>>;
  readonly layers: readonly string[];
  readonly parts: readonly PartInfo[];
  /** Tests that newer ones have replaced. They're in no part; see `Test.replacedBy`. */
  readonly replaced?: readonly TestInfo[];
  /** See `Lab.costs`. */
  readonly costs?: readonly (readonly string[])[];
  /** See `Lab.place`. */
  readonly place?: number;
  /** See `Lab.firstSteps`. */
  readonly firstSteps?: PartInfo;
  /** Tests designed for exploration; see `Lab.scenarios`. */
  readonly scenarios: readonly TestInfo[];
  /** See `Lab.searched`. */
  readonly searched?: readonly TestInfo[];
}

/** See `Part`. */
export interface PartInfo {
  readonly id: string;
  readonly title: string;
  readonly tests: readonly TestInfo[];
}

/** The data fields of a `Test`. */
export interface TestInfo {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  readonly servers: number;
  /** See `Test.general`. */
  readonly general?: true;
  /** See `Test.replacedBy`. */
  readonly replacedBy?: string;
  readonly course: readonly string[];
  readonly situations: Readonly<Record<string, 'always' | { readonly atLeast: number; readonly of: number }>>;
  /** See `Test.avoidable`. */
  readonly avoidable?: readonly string[];
}
