import { msg, pluralize, type Text } from '@lockstep/sentences';
import {
  explainDispute,
  type ClusterEvents,
  type ProcessExit,
  type Leader,
  type Recovery,
  type ReplicaGroup,
  type ShardMove,
} from '@lockstep/cluster';
import { describeProcessExit } from '@lockstep/mr';

import { fit } from '@lockstep/test-harness/text';
import { localize, type Io } from '../../terminal/io.ts';
import { GLUE, linesOf } from '../../terminal/lines.ts';
import { shortPath } from '../../terminal/shell.ts';

/** How often the command rate is updated. */
const RATE_EVERY_MS = 1_000;

/** Prints a line for each cluster event. On a terminal, it also shows a live status line. */
export class ClusterView implements ClusterEvents {
  /** The processes whose damaged disk is still in place. */
  readonly damaged = new Set<string>();
  readonly #io: Io;
  readonly #data: string;
  readonly #host: string;
  readonly #pids = new Map<string, number>();
  readonly #timer: NodeJS.Timeout | undefined;
  readonly #leaders = new Map<string, Leader | undefined>();
  readonly #doors = new Set<string>();
  /** The last step of each server's recovery. */
  readonly #steps = new Map<string, string>();
  #commands = 0;
  #counted = 0;
  #clients = 0;

  constructor(io: Io, data: string, host: string) {
    this.#io = io;
    this.#host = host;
    this.#data = data;
    if (io.isLive) this.#timer = setInterval(() => this.#showRate(), RATE_EVERY_MS);
  }

  started(id: string, pid: number): void {
    const isNew = !this.#pids.has(id);
    this.#pids.set(id, pid);
    if (!isNew) this.#print(msg`${id} is back as process ${pid}`);
  }

  listening(port: number, id: string): void {
    if (this.#doors.has(id)) return;
    this.#doors.add(id);
    const { bold, dim } = this.#io.colors;
    if (this.#doors.size > 1)
      return this.#line(`${bold(`redis-cli -p ${port}`)} ${localize(this.#io, msg`connects to ${id}`)}`);
    const isOne = new Set(this.#pids.values()).size === 1;
    const processes = [...this.#pids].map(([id, pid], n) =>
      n === 0 ? localize(this.#io, msg`${id} is process ${pid}`) : `${id}${GLUE}${pid}`,
    );
    const text = isOne
      ? localize(this.#io, msg`${[...this.#pids.keys()].join(', ')} are in this process`)
      : processes.join(', ');
    for (const line of linesOf(text, this.#io.columns)) this.#line(line);
    this.#print(msg`their disks are in ${this.#data}`);
    const where = localize(this.#io, msg`connects to ${`${this.#host}:${port}`}`);
    this.#line(`${bold(`redis-cli -p ${port}`)} ${where}  ${dim(localize(this.#io, 'Ctrl-C stops'))}`);
  }

  leader(group: string, leader: Leader | undefined): void {
    this.#leaders.set(group, leader);
    if (leader === undefined) return this.#print(msg`no leader for ${group}`);
    const pid = this.#pids.get(leader.id);
    const { id, term } = leader;
    if (pid === undefined) this.#print(msg`${id} leads ${group} in term ${term} (on another machine)`);
    else if (pid === process.pid) this.#print(msg`${id} leads ${group} in term ${term}`);
    else this.#print(msg`${id} leads ${group} in term ${term} (process ${pid})`);
  }

  answered(commands: number, clients: number): void {
    // The count restarts when the front end does.
    if (commands < this.#commands) this.#counted = 0;
    this.#commands = commands;
    this.#clients = clients;
  }

  died(id: string, exit: ProcessExit): void {
    this.#print(msg`${id} stopped and will be restarted: ${describeProcessExit(exit)}`);
  }

  keptDown(id: string): void {
    this.#print(
      msg`${id} has lost its disk and stays down: on an empty disk, your Dynamo could lose new writes`,
    );
    this.#print(
      'to run all servers again, put that disk back and restart, or choose a new folder with --data',
    );
  }

  recovery(id: string, recovery: Recovery): void {
    if (recovery.step === 'damaged') this.damaged.add(id);
    else this.damaged.delete(id);
    const text = describeRecovery(this.#io, id, recovery);
    if (text !== this.#steps.get(id)) this.#line(text);
    this.#steps.set(id, text);
  }

  group({ name, servers }: ReplicaGroup, isRunning: boolean): void {
    this.#leaders.delete(name);
    const processes = servers.map((id) => `${id} ${this.#pids.get(id)}`).join(', ');
    if (isRunning) this.#print(msg`${name} is joining, with the processes ${processes}`);
    else this.#print(msg`${name} has left; the folders of ${servers.join(', ')} are no longer needed`);
  }

  shard({ shard, from, to, hasArrived }: ShardMove): void {
    if (hasArrived) this.#print(msg`shard ${shard} has arrived in group ${to}`);
    else this.#print(msg`shard ${shard} is moving from group ${from} to group ${to}`);
  }

  end(): void {
    clearInterval(this.#timer);
    this.#clear();
  }

  #print(text: Text): void {
    this.#line(localize(this.#io, text));
  }

  #line(text: string): void {
    this.#clear();
    this.#io.out(text);
  }

  #showRate(): void {
    const rate = Math.round(((this.#commands - this.#counted) * 1000) / RATE_EVERY_MS);
    this.#counted = this.#commands;
    const leaders = [...this.#leaders.values()].map((leader) =>
      localize(this.#io, leader === undefined ? 'no leader' : msg`${leader.id} in term ${leader.term}`),
    );
    this.#clear();
    const parts = [msg`${rate} commands/s`, pluralize(this.#clients, 'client')].map((part) =>
      localize(this.#io, part),
    );
    const text = [...parts, ...(leaders.length === 0 ? [] : [leaders.join(', ')])].join(' · ');
    // Truncate the line, because a wrapped line couldn't be erased.
    process.stderr.write(this.#io.errColors.dim(fit(text, process.stderr.columns - 1)));
  }

  /** Erases the status line. */
  #clear(): void {
    if (this.#io.isLive) process.stderr.write('\r\u001B[K');
  }
}

function describeRecovery(io: Io, id: string, recovery: Recovery): string {
  const servers = 'servers' in recovery ? recovery.servers.join(', ') : '';
  switch (recovery.step) {
    case 'damaged':
      return localize(
        io,
        msg`${id} has a damaged disk, and needs a running majority to replace it: ${recovery.reason}`,
      );
    case 'set-aside':
      return localize(io, msg`${id} has moved its damaged disk to ${shortPath(recovery.path)}`);
    case 'lost':
      return localize(io, msg`${id} has lost its disk; it will rejoin with an empty one after an election`);
    case 'answer':
      return localize(
        io,
        msg`${id} is waiting for ${servers} to be up, with the same secret and restored backup, if any`,
      );
    case 'upgrade':
      return localize(io, msg`${id} refuses ${servers} until you upgrade Lockstep there`);
    case 'forked':
      return localize(
        io,
        msg`${id} goes on without ${servers}, from another cluster or clone: move those folders away, and
            restart`,
      );
    case 'paused':
      return recovery.awaited.length === 0
        ? localize(io, explainDispute(id, recovery))
        : localize(
            io,
            msg`${id} is waiting for ${recovery.awaited.join(', ')}, to tell which folder is an old copy or a
                clone`,
          );
    case 'resumed':
      return localize(io, msg`${id} fits the other servers again, and continues`);
    case 'majority':
      return [
        localize(
          io,
          msg`${servers} have no data, so ${id} can't rejoin: restore a backup into new folders on all nodes`,
        ),
        localize(io, 'if the cluster has never served, stop all nodes and remove all their folders instead'),
      ].join('\n');
    case 'agreement':
      return localize(io, msg`${id} is waiting for the others to accept its new disk`);
    case 'election':
      return localize(io, msg`${id} is waiting for the others to elect a leader and commit an entry`);
    case 'rejoined':
      return localize(io, msg`${id} has rejoined, and gets the data from the leader`);
  }
}
