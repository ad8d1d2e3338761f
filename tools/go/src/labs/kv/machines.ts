import type { Host, Raft, RaftStatus } from '@lockstep/api';
import { STORE_SCOPE } from '@lockstep/lab-kv/scopes';
import type { KvSettings } from '@lockstep/lab-kv/settings';
import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { failing, stepRecorder } from '../../run/judging.ts';
import { INPUT, OUTPUT, type Message } from '../../run/protocol.ts';
import { GoServer, type Listener } from '../../run/server.ts';
import { Watchdog } from '../../run/watchdog.ts';
import { broken } from '../../run/words.ts';
import type { StoreRun } from './run.ts';

/** The settings of a test for a Go solution. */
export interface StoreSettings extends KvSettings {
  /** True in a test that measures time. Pauses before `Lock` would count against the solution. */
  readonly isTimed?: boolean;
}

/** Our own tests may keep a clerk from the leader for longer than MIT's do. If it then gives up, that is advice. */
const LONG_WAIT_MS = 5000;

/** Creates the Go program of a server or a client machine. */
export function programOn(
  context: BootContext,
  run: StoreRun,
  output: (message: Required<Message>) => void,
  onRpc?: () => void,
  routing: Pick<Listener, 'nodeNamed' | 'intercept'> = {},
): GoServer {
  const { host, servers, exports } = context;
  // Explanations tell Raft's messages from the store's by their scope.
  const [raft, store] = [host.scope(RAFT_SCOPE), host.scope(STORE_SCOPE)];
  const watchdog = new Watchdog(host, failing(run, context), () => go.blocked());
  const recordStep = stepRecorder(run, host.id);
  const go: GoServer = new GoServer(exports['program'] as string, raft, servers, {
    ...routing,
    shared: run.shared,
    show: context.show,
    fromLines: context.fromLines,
    switched: context.switched,
    output,
    stepped(isLooking) {
      recordStep(go, isLooking);
      watchdog.stepped(isLooking);
    },
    crashed(error, frames) {
      const waitedMs = host.clock.now() - Math.min(...(run.pendingSince.get(host.id)?.values() ?? []));
      if (waitedMs < LONG_WAIT_MS || run.isLenient?.() !== true) return watchdog.crashed(error, frames);
      const values = { node: host.id, seconds: Math.round(waitedMs / 1000), error };
      failing(run, context)(broken('progress/gave up', values, { kind: 'budget' }));
    },
    hostFor(method): Host {
      onRpc?.();
      return method.startsWith('Raft.') ? raft : store;
    },
  });
  run.servers.set(host.id, go);
  return go;
}

/** Boots a server. Resolves once `StartKVServer` has returned, with all that the lab can see of its Raft. */
export async function startServer(context: BootContext, run: StoreRun): Promise<Pick<Raft, 'status'>> {
  const { maxLogBytes = -1, isTimed }: StoreSettings = context.settings;
  let status: RaftStatus = { term: 0, isLeader: false };
  let booted: (() => void) | undefined;
  const go = programOn(context, run, ({ kind, a, b }) => {
    if (kind === OUTPUT.status) status = { term: a, isLeader: b === 1 };
    if (kind === OUTPUT.booted) booted?.();
  });
  await go.load();
  await new Promise<void>((resolve) => {
    booted = resolve;
    go.boot(isTimed !== true);
    go.send({ kind: INPUT.store, a: maxLogBytes });
  });
  return { status: () => status };
}
