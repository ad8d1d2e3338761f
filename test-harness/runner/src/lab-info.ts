/** A lab as the parent process knows it: data, read once from the lab's own definition. */
export interface LabInfo {
  readonly id: string;
  readonly title: string;
  /** Absolute path of the lab's folder. */
  readonly folder: string;
  readonly entry: string;
  readonly contract: string;
  /** Absolute path of the reference's entry file. */
  readonly reference: string;
  /** Absolute paths of the entry files of the libraries that the reference imports, by the names that it does it by. */
  readonly libraries: Readonly<Record<string, string>>;
  readonly layers: readonly string[];
  readonly parts: readonly PartInfo[];
  /** Tests that others have replaced, which are in no part: see `Test.replacedBy`. */
  readonly replaced?: readonly TestInfo[];
  /** See `Lab.costs`. */
  readonly costs?: readonly (readonly string[])[];
  /** See `Lab.place`. */
  readonly place?: number;
  /** See `Lab.firstSteps`. */
  readonly firstSteps?: PartInfo;
  /** Tests made to be explored; see `Lab.scenarios`. */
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

/** See `Test`; only what is data. */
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
