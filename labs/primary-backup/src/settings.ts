import type { NodeId } from '@lockstep/api';
import { isGuestName } from '@lockstep/guest-machine';
import type { GuestName } from '@lockstep/guest-machine';
import type { WorldView } from '@lockstep/test-harness/suite';
import { MAX_LAG_INSTRUCTIONS, MAX_WAITING_PACKETS } from './numbers.ts';

/** The settings of a test in this lab; see `Test.settings`. */
export interface Settings {
  /** The program that the virtual machines run. */
  readonly guest: GuestName;
  /** See `ReplicaOptions.maxLagInstructions`. */
  readonly maxLag: number;
  /** See `ReplicaOptions.maxWaitingPackets`. */
  readonly maxWaiting: number;
  /** Fixed words that the listed servers' hardware returns instead of random ones. */
  readonly words: Readonly<Record<NodeId, number>>;
  /** The offset of each server's wall clock from the true time, in ms. Default 0. */
  readonly clocksOffMs: Readonly<Record<NodeId, number>>;
  /** True if the primary must wait for its backup before it releases packets, as it must from part B on. */
  readonly holdsOutputs: boolean;
}

/** Reads a test's settings. Throws if the guest is missing or a setting is unknown. */
export function readSettings(settings: Readonly<Record<string, unknown>>): Settings {
  const {
    guest,
    maxLag = MAX_LAG_INSTRUCTIONS,
    maxWaiting = MAX_WAITING_PACKETS,
    backup = 'n2',
    clocksOffMs = {},
    words = {},
    holdsOutputs = false,
    ...others
  } = settings;
  if (typeof guest !== 'string' || !isGuestName(guest))
    throw new TypeError('the guest setting must name a known guest');
  if (typeof maxLag !== 'number') throw new TypeError('maxLag must be a number of instructions');
  if (typeof maxWaiting !== 'number') throw new TypeError('maxWaiting must be a number of packets');
  if (typeof backup !== 'string') throw new TypeError('backup must name a server, or be "none"');
  if (!isRecordOfNumbers(clocksOffMs)) throw new TypeError('clocksOffMs must map servers to numbers');
  if (!isRecordOfNumbers(words)) throw new TypeError('words must map servers to numbers');
  if (typeof holdsOutputs !== 'boolean') throw new TypeError('holdsOutputs must be true or false');
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new TypeError(`there is no setting ${unknown}`);
  return { guest, maxLag, maxWaiting, clocksOffMs, words, holdsOutputs };
}

/** Returns the backup of epoch 1. That is the second server, unless the setting `backup` names another or is `none`. */
export function firstBackup({
  servers,
  settings,
}: Pick<WorldView, 'servers' | 'settings'>): NodeId | undefined {
  const { backup = servers[1] } = settings;
  return servers.slice(1).find((server) => server === backup);
}

function isRecordOfNumbers(value: unknown): value is Readonly<Record<string, number>> {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.values(value).every((item) => typeof item === 'number')
  );
}
