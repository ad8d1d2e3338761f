/* What a judge or a test attaches to a violation, so that an explainer knows where to start. */
import type { NodeId } from '@lockstep/api';
import type { Lead, LostValue } from '@lockstep/test-harness/explain';
import type { Occurrence, QuietStall } from '@lockstep/test-harness/suite';

/** A read is missing a version. */
export interface Lost extends LostValue {
  readonly key: string;
  /** Default: the violation's node. */
  readonly missingOn?: NodeId;
  /** When the write was confirmed, and how many servers had to store it first. */
  readonly confirmed?: { readonly atMs: number; readonly quorum: number };
}

/** A quiet period has ended. If a server's disk lacks a version, `lost` names it. */
export interface ReplicationStall extends QuietStall {
  readonly lost?: Lost;
}

/** A read returned a version that a client had replaced or removed. */
export interface StaleVersion extends Lead {
  readonly kind: 'stale';
  readonly text: string;
  readonly replaced?: Occurrence;
}

/** The metadata that is stored with a version is too large. */
export interface Entry extends Lead {
  readonly kind: 'entry';
  readonly text: string;
}

/** A server answered a request too early, or not in time. */
export interface Request extends Lead {
  readonly kind: 'request';
  readonly key: string;
  readonly sinceMs: number;
}

/** Some of these values are on fewer disks than `copies`. */
export interface TooFewCopies extends Lead {
  readonly kind: 'scarce';
  readonly values: readonly { readonly key: string; readonly text: string }[];
  readonly copies: number;
}
