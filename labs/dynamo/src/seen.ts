import type { DynamoData, DynamoUpdate } from '@lockstep/api';
import type { Sentence } from '@lockstep/test-harness/suite';

/** What this lab's judges observe: clients' requests and answers, but no internal state. */
export type DynamoObservation = Writing | Written | Reading | Read | Updating | ReadData;

/** A client requests a write. Each write has a unique value, which is also its id. A removal gets an id too. */
export interface Writing {
  readonly kind: 'writing';
  readonly text: string | Sentence;
  readonly id: string;
  readonly key: string;
  /** The writes that the client had seen, as recorded in the context that it passes. */
  readonly seen: readonly string[];
  readonly isRemoval: boolean;
}

/** A write was confirmed. */
export interface Written {
  readonly kind: 'written';
  readonly text: string | Sentence;
  readonly id: string;
}

/** A client requests a read that needs other servers. Only tests with `tracesCausality` report it. */
export interface Reading {
  readonly kind: 'reading';
  readonly key: string;
  /** A unique id that links this request to its result. */
  readonly request: string;
}

/** A read has returned. */
export interface Read {
  readonly kind: 'read';
  readonly text: string | Sentence;
  readonly key: string;
  readonly values: readonly string[];
  readonly contextBytes: number;
  /** See {@link Reading.request}. */
  readonly request?: string;
  /** Identifies the moment at which the replicas must have converged. Other reads don't have this field. */
  readonly settled?: number;
}

/** A client updates a key that merges automatically. The confirmation is a {@link Written}. */
export interface Updating {
  readonly kind: 'updating';
  readonly text: string | Sentence;
  readonly id: string;
  readonly key: string;
  readonly update: DynamoUpdate;
  /** Overrides the test's quorum if the store doesn't implement part C. */
  readonly quorum?: 1;
}

/** A read of a key that merges automatically has returned. */
export interface ReadData {
  readonly kind: 'data';
  readonly text: string | Sentence;
  readonly key: string;
  readonly data: DynamoData;
  /** See {@link Reading.request}. */
  readonly request?: string;
  /** See {@link Read.settled}. */
  readonly settled?: number;
}

/** Formats the contents of a key that merges automatically, leaving out empty parts. */
export function showData({ count, members, value }: DynamoData): string {
  const set = members.length === 0 ? [] : [`{${members.toSorted().map(quoted).join(' ')}}`];
  return (
    [...(count === 0 ? [] : [count]), ...set, ...(value === undefined ? [] : [quoted(value)])].join(', ') ||
    'nothing'
  );
}

/** Quotes a value, because the timeline looks for values in quotes. */
function quoted(value: string): string {
  return `"${value}"`;
}
