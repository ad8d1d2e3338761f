import type { Disk, Host, NodeId } from '@lockstep/api';
import { joinGroup } from '../../src/disks/join.ts';
import { DISKS, Roster } from '../../src/disks/roster.ts';
import type { Recovery } from '../../src/messages.ts';

/** The simulator can't lose a disk. So each disk is a scope, and the script chooses which one is in a machine. */
export class Drives {
  /** The number of the disk that each server finds at its next boot. */
  readonly inserted = new Map<NodeId, number>();
  /** What each server has last reported. */
  readonly steps = new Map<NodeId, string>();
  /** The peers that each disk is known to be behind. */
  readonly behind = new Map<string, readonly NodeId[]>();
  setup = 'kv';
  mayFound = false;

  /** Copies what a server's first disk knows about disks. The copy has the same id, and this number. */
  async copy(machine: Host, number: number): Promise<void> {
    const diskOf = (n: number): Disk => machine.scope(`${machine.id}-${n}`).scope(DISKS).disk;
    await diskOf(number).write(Object.fromEntries(await diskOf(0).entries()));
  }

  /** Resolves once the server may start its log. It goes on if it's shut out, as if that news were late. */
  async boot(machine: Host, peers: readonly NodeId[]): Promise<{ host: Host; roster: Roster }> {
    const { id } = machine;
    const name = `${id}-${this.inserted.get(id) ?? 0}`;
    const host = withDisk(machine, machine.scope(name));
    const roster = new Roster(host, this.setup);
    await roster.open(name, 'new');
    let isShutOut = false;
    await joinGroup(roster, {
      peers,
      mayFound: this.mayFound,
      report: (recovery) => this.steps.set(id, describe(recovery)),
      copies: {
        behind: this.behind.get(name) ?? [],
        storeBehind: (witnesses) => this.behind.set(name, witnesses),
        outdated: (witness) => this.steps.set(id, `outdated, says ${witness}`),
      },
      shutOut: () => {
        isShutOut = true;
        this.steps.set(id, 'shut out');
      },
    });
    if (!isShutOut) this.steps.set(id, 'runs');
    return { host, roster };
  }
}

function describe(recovery: Recovery): string {
  if (recovery.step !== 'paused') return Object.values(recovery).join(' ');
  const { behind, forked, awaited } = recovery;
  if (awaited.length > 0) return `awaits ${awaited.join()}`;
  return forked.length > 0 ? `stuck, forked from ${forked.join()}` : `stuck behind ${behind.join()}`;
}

function withDisk(host: Host, store: Host): Host {
  return { ...host, disk: store.disk, scope: (name) => withDisk(host.scope(name), store.scope(name)) };
}
