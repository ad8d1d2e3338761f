import type { Host, Raft } from '@lockstep/api';
import { STORE_SCOPE } from '@lockstep/lab-kv/scopes';
import type { KvSettings } from '@lockstep/lab-kv/settings';
import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { endRun } from '../../run/judging.ts';
import { INPUT } from '../../run/protocol.ts';
import { GoServer, type Listener } from '../../run/server.ts';
import { Watchdog } from '../../run/watchdog.ts';
import { broken } from '../../run/words.ts';
import type { StoreRun } from './run.ts';

/** Our own tests may keep a clerk from the leader for longer than MIT's do. If it then gives up, that is advice. */
const LONG_WAIT_MS = 5000;

/** What the owner of a store's program wants to see or decide. */
interface Hooks extends Pick<Listener, 'output' | 'nodeNamed' | 'intercept'> {
  readonly onRpc?: () => void;
}

/** Creates the Go program of a server or a client machine. */
export function programOn(context: BootContext, run: StoreRun, hooks: Hooks = {}): GoServer {
  const { host, servers, exports } = context;
  // Explanations tell Raft's messages from the store's by their scope.
  const [raft, store] = [host.scope(RAFT_SCOPE), host.scope(STORE_SCOPE)];
  const watchdog = new Watchdog(context, run);
  const go = new GoServer(exports['program'] as string, raft, servers, {
    ...hooks,
    shared: run.shared,
    isInTester: !run.year.hasProcesses || context.role !== 'server',
    recording: context,
    stepped: (blockedLook) => watchdog.stepped(blockedLook),
    crashed(error, frames, exhausted) {
      const waitedMs = host.clock.now() - Math.min(...(run.pendingSince.get(host.id)?.values() ?? []));
      if (waitedMs < LONG_WAIT_MS || run.isLenient?.() !== true)
        return watchdog.crashed(error, frames, exhausted);
      const values = { node: host.id, seconds: Math.round(waitedMs / 1000), error };
      void endRun(run, context, broken('progress/gave up', values, { kind: 'budget' }));
    },
    hostFor(method): Host {
      hooks.onRpc?.();
      return method.startsWith(run.shared.raftPrefix) ? raft : store;
    },
  });
  run.servers.set(host.id, go);
  return go;
}

/**
 * Boots a server. Resolves once its constructor has returned, with all that the lab can see of its Raft.
 *
 * @param rsm a program whose `rsm` starts instead of the store.
 */
export async function startServer(
  context: BootContext,
  run: StoreRun,
  rsm?: GoServer,
): Promise<Pick<Raft, 'status'>> {
  const { maxLogBytes = -1 }: KvSettings = context.settings;
  const go = rsm ?? programOn(context, run);
  await go.load();
  // In a test that measures time, pauses before `Lock` would count against the solution.
  go.boot(context.settings['isTimed'] !== true);
  if (rsm === undefined) go.send(INPUT.store(maxLogBytes));
  else void rsm.invoke('start', maxLogBytes);
  await go.booted;
  // Some Rafts count their terms from -1, and MIT's tests of a store never look at them.
  return { status: () => ({ ...go.status, term: Math.max(0, go.status.term) }) };
}
