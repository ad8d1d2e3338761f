import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import type { Inode } from '../../files/file-system.ts';
import type { FileOperation } from '../../files/gate.ts';

/** Something that a process is about to do. A fault can come first. */
export interface Step {
  readonly kind: FileOperation['kind'] | 'Map' | 'Reduce' | 'call';
  /** A path, a key or a method. */
  readonly subject: string;
}

/** Something that a process did, or that happened to it. */
export interface Deed {
  readonly kind: Step['kind'] | 'crash' | 'stop' | 'resume' | 'done' | 'exit' | 'error';
  /** The subject of the step. For a fault, it's the kind of step that the fault came before. */
  readonly subject?: string;
  /** What the timeline says. It has no subject, as in `creates mr-0-1`. */
  readonly text: Sentence;
  /** The solution's line and its callers. Only a recorded run has them. */
  readonly lines?: readonly SourcePlace[];
  readonly inode?: Inode | undefined;
  /** The new name of a file. */
  readonly to?: string | undefined;
  /** The values that Reduce got, the contents that Map got, or the first data that was written. */
  readonly data?: string[];
  /** A file operation has discarded data, or a process has ended with an error. */
  readonly isSuspect?: boolean;
}

/** One entry of a job's journal. Tests aim their faults with the journal, and reports retell it. */
export interface Entry extends Deed {
  readonly node: NodeId;
  readonly pid: number;
  readonly atMs: number;
  /** The process's latest call of Map or Reduce before this. */
  readonly task: Entry | undefined;
}

/** The observation that puts an entry into the trace. */
export interface Noted {
  readonly kind: 'noted';
  readonly index: number;
  readonly text: Sentence;
}

/** Quotes text from a solution, and shortens it. */
export function quoted(text: string, most = 160): string {
  return JSON.stringify(text.length > most ? `${text.slice(0, most)}…` : text);
}
