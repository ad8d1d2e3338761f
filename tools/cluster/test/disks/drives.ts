import type { Host, NodeId } from '@lockstep/api';
import { joinGroup } from '../../src/disks/join.ts';
import { Roster } from '../../src/disks/roster.ts';

/** The simulator can't lose a disk. So each disk is a scope, and the script chooses which one is in a machine. */
export class Drives {
  /** The number of the disk that each server finds at its next boot. */
  readonly inserted = new Map<NodeId, number>();
  /** What each server has last reported. */
  readonly steps = new Map<NodeId, string>();
  setup = 'kv';
  isRestored = false;

  /** Resolves once the server may start its log. It goes on if it's shut out, as if that news were late. */
  async boot(machine: Host, peers: readonly NodeId[]): Promise<{ host: Host; roster: Roster }> {
    const { id } = machine;
    const name = `${id}-${this.inserted.get(id) ?? 0}`;
    const host = withDisk(machine, machine.scope(name));
    const roster = new Roster(host, this.setup);
    await roster.open(name, 'new');
    await joinGroup(roster, {
      peers,
      isRestored: this.isRestored,
      report: (recovery) => this.steps.set(id, Object.values(recovery).join(' ')),
      shutOut: () => this.steps.set(id, 'shut out'),
    });
    this.steps.set(id, 'runs');
    return { host, roster };
  }
}

function withDisk(host: Host, store: Host): Host {
  return { ...host, disk: store.disk, scope: (name) => withDisk(host.scope(name), store.scope(name)) };
}
