import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Occurrence, Replicated, Unit } from '../suite/verdict.ts';

export type { Occurrence, Replicated, Unit };

/** A node started to ask for support at `sinceMs`, and claimed to have won at `atMs`. */
export interface Campaign {
  readonly node: NodeId;
  readonly sinceMs: number;
  readonly atMs: number;
}

/** A hint about where to look for the cause of a violation. The harness uses it when it records the failing run. */
export type Lead =
  | {
      /** The value should exist but is missing, or should be gone but still exists. */
      readonly kind: 'lost' | 'stale';
      /** A text that occurs in every copy of the value, and nowhere else. */
      readonly text: string;
      /** The value's name in sentences. Default: the text. */
      readonly name?: string;
      /** The key that the value was written to, as it appears in messages. */
      readonly key?: string;
      /** The node that is missing the value for that key. Default: the node where the violation was detected. */
      readonly missingOn?: NodeId;
      /** When the lost value's write was confirmed, and how many servers had to store it first. */
      readonly confirmed?: { readonly atMs: number; readonly quorum: number };
      /** Where and when a client replaced or removed the stale value. */
      readonly replaced?: Occurrence;
      /** The election of a leader that should have had the lost value. */
      readonly election?: Occurrence;
      /** Set this if all servers replicate one log, so that their terms can be compared. */
      readonly isInOneLog?: boolean;
      /** The advice to give if the node has other data in the value's place, and no disk has dropped the value. */
      readonly leftover?: Sentence | undefined;
      /** The rule to check if a server that had the value helped to elect a leader without it. */
      readonly rule?: Sentence | undefined;
    }
  | {
      /** A server of a replicated log has been behind since `sinceMs`. */
      readonly kind: 'behind';
      readonly node: NodeId;
      readonly sinceMs: number;
      /**
       * The entries that the server needs on disk, starting at index `first`. Each entry is identified by a string
       * that appears in every copy of it.
       */
      readonly entries: readonly string[];
      readonly first: number;
      /** The entry just before index `first`, if that is known. */
      readonly previous?: string | undefined;
      /** The last index that it applied before its latest crash. */
      readonly appliedBefore?: number | undefined;
      readonly leader?: { readonly node: NodeId; readonly snapshotIndex: number } | undefined;
    }
  | {
      /** A wait for the servers of a replicated log has timed out, possibly because they have no leader. */
      readonly kind: 'leaderless';
      readonly sinceMs: number;
    }
  | {
      /** A server won `term`, or committed the value `text`, without a majority. */
      readonly kind: 'miscounted';
      readonly node: NodeId;
      readonly term?: number;
      readonly text?: string;
      /** Set if a majority had replied. True if the servers that lacked the value weren't writing anything either. */
      readonly isUnwritten?: boolean;
    }
  | {
      /** A server has just answered a read that began at `sinceMs` with stale data. */
      readonly kind: 'stale read';
      readonly node: NodeId;
      readonly sinceMs: number;
      readonly rule?: Sentence | undefined;
    }
  | {
      /** The message that a node is handling right now has caused the violation. */
      readonly kind: 'triggered';
      readonly node: NodeId;
    }
  | {
      /** The metadata that the failing node stores with this value should explain the violation. */
      readonly kind: 'entry';
      readonly text: string;
    }
  | {
      /** The failing node answered a client's request for a key too early, or not in time. */
      readonly kind: 'request';
      readonly key: string;
      readonly sinceMs: number;
    }
  | {
      /** Some of these values are on fewer disks than `copies`. */
      readonly kind: 'scarce';
      readonly values: readonly { readonly key: string; readonly text: string }[];
      readonly copies: number;
    }
  | {
      /** A client's read missed a value that had been written. */
      readonly kind: 'unseen';
      readonly text: string;
      /** Where and when the read returned. */
      readonly read: Occurrence;
    }
  | {
      /** One of these values took effect twice. They are listed in the order they were written. */
      readonly kind: 'repeated';
      readonly texts: readonly string[];
      /** Writes that were reported as rejected, and when. The extra effect may have come from one of these. */
      readonly rejected?: readonly { readonly text: string; readonly atMs: number }[];
    }
  | {
      /** A wait has timed out. If a violation has no lead, `until` gives it this one. */
      readonly kind: 'stall';
      readonly sinceMs: number;
      /** The delays of timers that the nodes have a good reason to set, in ms. These timers aren't reported. */
      readonly expectedTimerMs?: number | readonly number[];
      /** The nodes that the test was waiting for, if it knows them. */
      readonly waiting?: readonly NodeId[];
      /** A value that they need, such as the last one written to their key. */
      readonly text?: string | undefined;
      /** The key of the operation that the violation names. Calls for other keys aren't listed. */
      readonly key?: string | undefined;
      /** What to check if the leader keeps answering, and there is no `text` to trace. */
      readonly ifRejected?: Sentence | undefined;
    }
  | {
      /** A node did something unexpected at `atMs`, such as starting an election. Its latest calls should show why. */
      readonly kind: 'unprovoked';
      readonly node: NodeId;
      readonly atMs: number;
    }
  | {
      /** `from` learned something at `sinceMs`, and `to` still doesn't know it. */
      readonly kind: 'gap';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly sinceMs: number;
    }
  | {
      /** A node treated a healthy peer as failed at `atMs`. */
      readonly kind: 'suspicion';
      readonly node: NodeId;
      readonly atMs: number;
    }
  | {
      /** A node acted at `atMs` as if a peer had acknowledged an event from `sinceMs`. */
      readonly kind: 'unacknowledged';
      readonly node: NodeId;
      readonly sinceMs: number;
      readonly atMs: number;
    }
  | {
      /** Two nodes won the same election. */
      readonly kind: 'rivals';
      readonly first: Campaign;
      readonly second: Campaign;
    }
  | {
      /** A node has put a value in the wrong place, possibly because of an old message. */
      readonly kind: 'misplaced';
      readonly text: string;
      readonly name: string;
    }
  | {
      /** A write took effect only in part. A request that carries the missing part contains all of `texts`. */
      readonly kind: 'partial';
      readonly texts: readonly string[];
      readonly call: Occurrence;
    }
  | {
      /** An operation had a wrong outcome. The server's restarts and elections after `sinceMs` may explain it. */
      readonly kind: 'reply';
      readonly returned: Occurrence;
      readonly sinceMs?: number | undefined;
    }
  | {
      /** An operation on several keys wasn't atomic. */
      readonly kind: 'torn';
      /** Where and when the operation was called, and when it returned. */
      readonly call: Occurrence;
      readonly returnedMs: number;
    }
  | {
      /** Two answers to clients contradict each other. Each has a name, and the place and time at which it returned. */
      readonly kind: 'answers';
      readonly first: Occurrence & { readonly name: string | Sentence };
      readonly second: Occurrence & { readonly name: string | Sentence };
    }
  | {
      readonly kind: 'amount';
      readonly unit: Unit;
      /** The result of the test's latest measurement. Without it, the whole run counts. */
      readonly measured?: number;
      readonly replicated?: Replicated | undefined;
    };
