import { createContext, type Context } from 'preact';
import { useContext } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import type { RequestedRun, LabContent, LabSummary } from '../../formats.ts';
import type { StepPage } from './outline.ts';
import type { EditorTarget } from './places.ts';
import type { Choice, LabTests } from './lab-tests.ts';
import type { UndoableWork } from './undoable.ts';

/** The state and the actions that all parts of a lab's page share. */
export interface LabPageState {
  readonly lab: LabSummary;
  readonly content: LabContent;
  readonly work: UndoableWork;
  readonly labTests: LabTests;
  /** The step that the student is working on, even while they read another page. */
  readonly current: StepPage | undefined;
  /** The steps that the last run has completed. */
  readonly justDone: readonly string[];
  /** The reference, once the student has asked for it. */
  readonly solution: Files | undefined;
  /** Runs the tests, after changing the choice of what to run. */
  run(change?: Partial<Choice>): void;
  open(opened: EditorTarget): void;
  showTimeline(asked: RequestedRun): void;
  showSolution(files: Files): void;
  /** Returns the address of one of the lab's pages. */
  href(page: string): string;
}

/** Provides the {@link LabPageState}. */
export const LabPageContext: Context<LabPageState | undefined> = createContext<LabPageState | undefined>(
  undefined,
);

/** The {@link LabPageState} of the page. */
export function useLabPage(): LabPageState {
  const page = useContext(LabPageContext);
  if (page === undefined) throw new Error('this component belongs in a Workbench');
  return page;
}
