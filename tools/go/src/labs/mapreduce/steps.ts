import type { Lead } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { FileOperation } from '../../files/gate.ts';

/** Something that a process is about to do. A fault can come first. */
export interface Step {
  readonly kind: FileOperation['kind'] | 'Map' | 'Reduce' | 'call';
  /** A path, a key or a method. */
  readonly subject: string;
  /** The new name of a file. */
  readonly to?: string | undefined;
}

/** Something that a process did, or that happened to it. */
export interface ProcessAction {
  readonly kind: Step['kind'] | 'crash' | 'stop' | 'resume' | 'done' | 'exit';
  /** The subject of the step. For a fault, it's the kind of step that the fault came before. */
  readonly subject?: string;
  /** The new name of a file. */
  readonly to?: string | undefined;
  /** What the timeline says. It has no subject, as in `creates mr-0-1`. */
  readonly text: Sentence;
  /** A file operation has discarded data, or a process has ended with an error. */
  readonly isSuspect?: boolean;
}

/** What only a report needs to know about a deed. */
export interface Details {
  /** The file, as a worker would name it. */
  readonly path?: string;
  readonly isRead?: boolean;
  /** The values that Reduce got, or the contents that Map got. */
  readonly values?: readonly string[];
}

/** `task` is the position among the job's deeds of the process's latest call of Map or Reduce, or -1. */
interface InTask {
  readonly task: number;
}

/** What a job adds to the record. Only `noted` is part of the trace hash. */
export type JobObservation =
  | { readonly kind: 'noted'; readonly index: number; readonly text: Sentence }
  | (Omit<ProcessAction, 'kind'> &
      Details & {
        readonly kind: 'deed';
        readonly step: ProcessAction['kind'];
        readonly pid: number;
      } & InTask)
  | ({ readonly kind: 'written'; readonly file: string; readonly data: string } & InTask)
  | { readonly kind: 'warning'; readonly text: Sentence }
  | { readonly kind: 'job'; readonly inputs: Readonly<Record<string, string>> };

/** The first wrong key of the output, the files that have it, and what Reduce should get for it. */
export interface WrongKey extends Lead {
  readonly kind: 'key';
  readonly key: string;
  readonly paths: readonly string[];
  readonly group: readonly { readonly value: string; readonly input: string }[];
}

/** Quotes text from a solution, and shortens it. */
export function quoted(text: string, most = 160): string {
  return JSON.stringify(text.length > most ? `${text.slice(0, most)}…` : text);
}
