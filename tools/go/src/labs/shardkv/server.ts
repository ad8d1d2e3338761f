import type { NodeId } from '@lockstep/api';
import type { ServerDriver } from '@lockstep/lab-reshard/driver';
import { CONFIGURATIONS, groupOf, serversOf } from '@lockstep/lab-reshard/names';
import { MAX_LOG_BYTES } from '@lockstep/lab-reshard/settings';
import { TRACE } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { programOn } from '../kv/machines.ts';
import { namesOf } from './names.ts';
import type { Settings, ShardRun } from './run.ts';

/** How often a delayed RPC checks whether it may leave. */
const DELAY_MS = 100;

/** One boot of a server's machine. */
export class Server implements ServerDriver {
  status = { term: 0, isLeader: false };
  /** True once the solution's constructor has returned. */
  isReady = false;
  readonly #context: BootContext;
  readonly #run: ShardRun;

  constructor(context: BootContext, run: ShardRun) {
    this.#context = context;
    this.#run = run;
    if (run.started.has(context.host.id)) void this.start();
  }

  /** Starts the solution. */
  async start(): Promise<void> {
    const run = this.#run;
    const { id, disk } = this.#context.host.scope('raft');
    const { hasSnapshots = false, isTimed = false }: Settings = this.#context.settings;
    run.started.add(id);
    if (run.destroyed.delete(id))
      await disk.write(Object.fromEntries((await disk.entries()).map(([key]) => [key, undefined])));
    const go = programOn(this.#context, run, {
      nodeNamed: (name) => run.nodes.get(name),
      intercept: (to, method, _, send) => this.#delay(to, method, send),
      output: (output) => void (output.kind === 'status' && this.#saw(output.term, output.isLeader)),
    });
    void go.booted.then(() => (this.isReady = true));
    await go.load();
    go.boot(!isTimed);
    const gid = groupOf(id) ?? CONFIGURATIONS;
    await go.invoke(gid > 0 ? 'group' : 'configurations', {
      Gid: gid,
      Me: serversOf(gid).indexOf(id),
      Peers: namesOf(gid),
      Controllers: namesOf(CONFIGURATIONS),
      MaxRaftState: hasSnapshots ? MAX_LOG_BYTES : -1,
    });
  }

  #delay(to: NodeId, method: string, send: () => Promise<unknown>): Promise<unknown> {
    const { id, clock } = this.#context.host;
    const isHandover = groupOf(to) !== groupOf(id) && groupOf(to) !== CONFIGURATIONS;
    if (!isHandover || this.#run.delays?.(id, method) !== true) return send();
    return clock.sleep(DELAY_MS).then(() => this.#delay(to, method, send));
  }

  #saw(term: number, isLeader: boolean): void {
    if (term === this.status.term && isLeader === this.status.isLeader) return;
    this.status = { term, isLeader };
    const news = isLeader ? { text: TRACE.say('leads term', { term }) } : {};
    this.#context.observe({ kind: 'status', ...this.status, ...news });
  }
}
