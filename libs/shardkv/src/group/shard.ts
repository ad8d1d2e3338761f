import type { TransactionOutcome } from '@lockstep/api';
import { Store } from '@lockstep/rsm';
import type { StoredEntries, WriteResult } from '@lockstep/rsm';
import { Sessions } from '../sessions.ts';
import type { StoredSessions } from '../sessions.ts';
import { Coordinator } from '../transactions/coordinator.ts';
import type { StoredCoordinator } from '../transactions/coordinator.ts';
import { Participant } from '../transactions/participant.ts';
import type { StoredParticipant } from '../transactions/participant.ts';

/** A result stored in a shard's sessions. It comes from a write, or from a transaction that the shard coordinated. */
export type Result = WriteResult | TransactionOutcome;

/** A shard as plain data. This is everything that moves in a handover. */
export interface StoredShard {
  readonly entries: StoredEntries;
  /** Without the sessions, a write that is retried after the move would run twice. */
  readonly sessions: StoredSessions<Result>;
  readonly participant: StoredParticipant;
  readonly coordinator: StoredCoordinator;
}

/** One shard's data, sessions and transaction state. None of it depends on which group owns the shard. */
export class Shard {
  readonly store = new Store();
  readonly sessions = new Sessions<Result>();
  readonly participant = new Participant(this.store);
  readonly coordinator = new Coordinator();

  save(): StoredShard {
    return {
      entries: this.store.save(),
      sessions: this.sessions.save(),
      participant: this.participant.save(),
      coordinator: this.coordinator.save(),
    };
  }

  static restored({ entries, sessions, participant, coordinator }: StoredShard): Shard {
    const shard = new Shard();
    shard.store.restore(entries);
    shard.sessions.restore(sessions);
    shard.participant.restore(participant);
    shard.coordinator.restore(coordinator);
    return shard;
  }
}
