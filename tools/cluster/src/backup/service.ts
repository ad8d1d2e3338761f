import type { Host } from '@lockstep/api';
import { randomUUID } from 'node:crypto';
import { Pins } from './pins.ts';
import type { ReceiptsRpc } from './receipts.ts';
import type { Position, Recorder } from './recorder.ts';

/**
 * A server's log position, and the id of the boot that reported it. After a restart, the server may be further
 * behind.
 */
export interface ReportedPosition extends Position {
  readonly boot: string;
}

/** A recording that a server keeps for a reader. */
export interface Pin extends Position {
  readonly id: number;
  /** The recording starts after this command. It's 0 if the recording is complete. */
  readonly from: number;
  readonly bytes: number;
}

/** A request to keep a recording. */
export interface PinRequest {
  /** The id of the hold, if any. The request fails if that hold has ended. */
  readonly hold: string | undefined;
  /** The position that the reader already has. It is ignored if the log has been compacted past it. */
  readonly after: Position | undefined;
}

/** The methods that each server offers for backups. */
export interface BackupRpc {
  look(): ReportedPosition;
  /**
   * Pauses the service until {@link release}, or for {@link HOLD_MS}. Returns `undefined` if another backup holds it.
   *
   * @param hold identifies this backup.
   */
  hold(hold: string): ReportedPosition | undefined;
  release(hold: string): void;
  /** Keeps a recording for the reader. Returns `undefined` if the hold has ended. */
  pin(request: PinRequest): Pin | undefined;
  /** Returns up to {@link PIECE_BYTES} of a recording, or `undefined` if it was dropped. */
  read(piece: { readonly id: number; readonly offset: number }): Uint8Array | undefined;
}

/** The RPC scope for backups. */
export const BACKUP = 'backup';

/** The size of a piece. It must fit into one message between servers, and into one reply to a client. */
export const PIECE_BYTES = 1_048_576;

/** The longest that a backup can pause a server, even if the backup client crashes. */
const HOLD_MS = 3_000;

/** How often the server looks for abandoned recordings. */
const EXPIRE_EVERY_MS = 60_000;

/** Lets front ends of the cluster take backups from this server. */
export function serveBackups(host: Host, recorder: Recorder, receipts?: ReceiptsRpc): void {
  const boot = randomUUID();
  const pins = new Pins(() => host.clock.now());
  const expire = (): void => {
    pins.expire();
    host.clock.after(EXPIRE_EVERY_MS, expire);
  };
  expire();
  let held: string | undefined;
  const look = (): ReportedPosition => ({ ...recorder.position, boot });
  const release = (hold: string): void => {
    if (held !== hold) return;
    held = undefined;
    recorder.release();
  };
  const service: BackupRpc = {
    look,
    hold: (hold) => {
      if (held !== undefined) return undefined;
      held = hold;
      recorder.hold();
      void host.clock.sleep(HOLD_MS).then(() => release(hold));
      return look();
    },
    release,
    pin: ({ hold, after }) => {
      if (hold !== undefined && hold !== held) return undefined;
      const { pieces, ...range } = recorder.record(after);
      return { ...pins.add(pieces), ...range };
    },
    read: ({ id, offset }) => pins.read(id, offset, PIECE_BYTES),
  };
  host.scope(BACKUP).serve({ ...service, ...receipts });
}
