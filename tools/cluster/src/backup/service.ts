import type { Host } from '@lockstep/api';
import { randomUUID } from 'node:crypto';
import { Pins } from './pins.ts';
import type { Position, Recorder } from './recorder.ts';

/** The position of a server, and the boot that has told it: another boot may have forgotten it. */
export interface Sighting extends Position {
  readonly boot: string;
}

/** A recording that a server keeps for a reader. */
export interface Pin extends Position {
  readonly id: number;
  /** The last command that is left out; 0 when it begins with the log, or with a snapshot. */
  readonly from: number;
  readonly bytes: number;
}

/** A request to keep a recording. */
export interface PinRequest {
  /** The hold under which the service has to be still, if any. */
  readonly hold: string | undefined;
  /** The position that the reader has already; ignored when the server no longer has all that follows it. */
  readonly after: Position | undefined;
}

/** The methods of each server for those who take a backup. */
export interface BackupRpc {
  look(): Sighting;
  /**
   * Brings the service nothing more until {@link release}, or for {@link HOLD_MS}.
   *
   * @param hold names the backup that is taken; `undefined` is the answer while there is another.
   */
  hold(hold: string): Sighting | undefined;
  release(hold: string): void;
  /** Keeps what the service has been brought; `undefined` is the answer when the hold is over. */
  pin(request: PinRequest): Pin | undefined;
  /** Up to {@link PIECE_BYTES} of a recording; `undefined`: it is not kept any more. */
  read(piece: { readonly id: number; readonly offset: number }): Uint8Array | undefined;
}

/** The scope in which backups are taken. */
export const BACKUP = 'backup';

/** A piece fits into one message, and into one answer to a client. */
export const PIECE_BYTES = 1_048_576;

/** A backup may stop a server for so long, whatever becomes of the program that takes it. */
const HOLD_MS = 3_000;

/** How often the server looks for abandoned recordings. */
const EXPIRE_EVERY_MS = 60_000;

/** Lets front ends of the cluster take backups from this server. */
export function serveBackups(host: Host, recorder: Recorder): void {
  const boot = randomUUID();
  const pins = new Pins(() => host.clock.now());
  const expire = (): void => {
    pins.expire();
    host.clock.after(EXPIRE_EVERY_MS, expire);
  };
  expire();
  let held: string | undefined;
  const look = (): Sighting => ({ ...recorder.position, boot });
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
  host.scope(BACKUP).serve(service);
}
