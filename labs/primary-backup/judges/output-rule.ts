import type { NodeId } from '@lockstep/api';
import type { Judge, Mark, Moment, Violation, WorldView } from '@lockstep/test-harness/suite';
import type { EarlyOutput, PrimaryBackupObservation } from '../src/seen.ts';
import { firstBackup } from '../src/settings.ts';
import { broken, type Property } from '../src/words.ts';

/** The arrival of a client's packet at the primary. */
interface Cause {
  readonly mark: Mark;
  readonly atMs: number;
}

/** A primary that is known to have a backup, and the servers that might be its backup. */
interface Bound {
  readonly server: NodeId;
  readonly boot: number;
  readonly backups: readonly NodeId[];
}

/**
 * Checks the Output Rule (§2.2), using only what the messages between servers reveal. Before a primary sends a packet
 * or writes to the disk (§4.1), its backup must have had time to acknowledge the guest's latest client packet. This
 * catches a primary that doesn't wait, even if nothing crashes.
 *
 * The winner of a new epoch may have no backup yet, so the check starts only once the script has seen a backup join.
 */
export function outputRule({
  servers,
  settings,
  causality,
}: Pick<WorldView, 'servers' | 'settings' | 'causality'>): Judge<PrimaryBackupObservation> {
  const property = 'output rule' satisfies Property;
  const [first] = servers;
  const second = firstBackup({ servers, settings });
  if (settings['holdsOutputs'] !== true || first === undefined || servers.length === 1) {
    return { property, observe: () => undefined };
  }
  const past = causality();
  let bound: Bound | undefined =
    second === undefined ? undefined : { server: first, boot: 1, backups: [second] };
  /** The arrivals of packets at the primary. Identical packets are kept in order. */
  const delivered = new Map<string, Cause[]>();
  /** The client packet that caused each output packet and each disk write, keyed by the output's number. */
  const causes = { packet: new Map<number, Cause>(), write: new Map<number, Cause>() };
  let latest: Cause | undefined;

  const left = (of: 'packet' | 'write', number: number, { atMs }: Moment): Violation | undefined => {
    const cause = causes[of].get(number);
    if (cause === undefined || bound === undefined) return undefined;
    const { server: node, backups } = bound;
    const [backup = ''] = backups;
    if (backups.some((other) => past.hasHeard(node, other, cause.mark))) return undefined;
    const words = of === 'packet' ? 'output rule/too early' : 'output rule/written too early';
    const events = [
      { node, atMs: cause.atMs },
      { node, atMs, needed: { from: backup, sinceMs: cause.atMs } },
    ];
    const early = { node, backups, output: of, number, sinceMs: cause.atMs, atMs };
    const lead: EarlyOutput = { kind: 'unacknowledged', ...early };
    return broken(words, { node, number, backup }, { events, lead });
  };
  const bind = (to: Bound | undefined): void => {
    bound = to;
    latest = undefined;
    for (const known of [delivered, causes.packet, causes.write]) known.clear();
  };

  return {
    property,
    observe(observation, moment) {
      if (observation.kind === 'won') bind(undefined);
      if (observation.kind === 'has-backup') bind(observation);
      const node = 'server' in observation ? observation.server : moment.node;
      const boot = 'server' in observation ? observation.boot : moment.boot;
      if (node === undefined || node !== bound?.server || boot !== bound.boot) return undefined;
      if (observation.kind === 'delivered') {
        delivered.getOrInsert(observation.packet, []).push({ mark: past.mark(node), atMs: moment.atMs });
      } else if (observation.kind === 'input' && observation.input.kind === 'packet') {
        latest = delivered.get(observation.input.packet.toHex())?.shift() ?? latest;
      } else if (observation.kind === 'output-made' && latest !== undefined) {
        causes.packet.set(observation.number, latest);
      } else if (observation.kind === 'request-made' && latest !== undefined) {
        causes.write.set(observation.request.id, latest);
      }
      if (observation.kind === 'write-begun') return left('write', observation.id, moment);
      return observation.kind === 'sent' ? left('packet', observation.number, moment) : undefined;
    },
  };
}
