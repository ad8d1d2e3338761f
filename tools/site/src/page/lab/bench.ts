import { createContext, type Context } from 'preact';
import { useContext } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import type { AskedRun, LabContent, LabSummary } from '../../formats.ts';
import type { StepPage } from './outline.ts';
import type { Opened } from './places.ts';
import type { Choice, Trials } from './trials.ts';
import type { UndoableWork } from './undoable.ts';

/** The state and the actions that all parts of a lab's page share. */
export interface Bench {
  readonly lab: LabSummary;
  readonly content: LabContent;
  readonly work: UndoableWork;
  readonly trials: Trials;
  /** The step that the student is working on, even while they read another page. */
  readonly current: StepPage | undefined;
  /** The steps that the last run has completed. */
  readonly justDone: readonly string[];
  /** The reference, once the student has asked for it. */
  readonly solution: Files | undefined;
  /** Runs the tests, after changing the choice of what to run. */
  run(change?: Partial<Choice>): void;
  open(opened: Opened): void;
  showTimeline(asked: AskedRun): void;
  showSolution(files: Files): void;
  /** Returns the address of one of the lab's pages. */
  href(page: string): string;
}

/** Provides the {@link Bench}. */
export const BenchContext: Context<Bench | undefined> = createContext<Bench | undefined>(undefined);

/** The {@link Bench} of the page. */
export function useBench(): Bench {
  const bench = useContext(BenchContext);
  if (bench === undefined) throw new Error('this component belongs in a Workbench');
  return bench;
}
