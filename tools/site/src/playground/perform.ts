import type { NodeId } from '@lockstep/api';
import type { Call } from '@lockstep/simulator/picture';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import { inOrderOfCalls, POLL_MS, type PlaygroundEvent, type Script } from './take.ts';

/** The part of a lab's `Cluster` that we use ourselves. */
interface Cluster {
  readonly world: ScriptWorld;
  readonly mayHoldReplies?: boolean;
  sleepUntil(atMs: number): Promise<void>;
  milestones?(moves: readonly Call[]): Call[];
}

/** Makes a script's moves on a lab's cluster, and adds what happens to `events`. */
export async function perform(given: unknown, script: Script, events: PlaygroundEvent[]): Promise<void> {
  const cluster = given as Cluster;
  const { world } = cluster;
  let known: string[] = [];
  /** In the order of their elections. */
  let leaders: unknown[] = [];
  const look = (): void => {
    const all = cluster.milestones?.(script.moves.map(({ call }) => call)) ?? [];
    const claimants = all.flatMap(([method, node]) => (method === 'elected' ? [node] : []));
    leaders = [...new Set([...leaders, ...claimants])].filter((node) => claimants.includes(node));
    const isRival = (node: NodeId): boolean => world.isUp(node) && !leaders.includes(node);
    for (const call of all.filter((one) => !known.includes(JSON.stringify(one)))) {
      // Any of the winner's rivals may win in another run.
      const wait: Call =
        call[0] === 'elected' ? ['elected', call[1], ...world.servers.filter(isRival)] : call;
      events.push({ atMs: world.now, kind: 'milestone', call: wait });
    }
    known = all.map((one) => JSON.stringify(one));
  };
  const note = (kind: Exclude<PlaygroundEvent['kind'], 'milestone'>, move: number): void => {
    look();
    events.push({ atMs: world.now, kind, move, deposed: leaders.slice(0, -1) });
  };
  const wait = async (untilMs: number): Promise<void> => {
    for (; world.now < untilMs; look()) await cluster.sleepUntil(Math.min(untilMs, world.now + POLL_MS));
  };
  const targets = new Map<string, unknown>();
  for (const { atMs, call, via, move } of inOrderOfCalls(
    script.moves.map((one, i) => ({ ...one, move: i })),
  )) {
    await wait(atMs);
    const target =
      via === undefined
        ? cluster
        : targets.getOrInsertComputed(JSON.stringify(via), () => invoke(cluster, via));
    const result = invoke(target, call);
    note(result instanceof Promise ? 'begun' : 'made', move);
    if (!(result instanceof Promise)) continue;
    void result.then(
      () => note(cluster.mayHoldReplies === true && call[0] !== 'drop' ? 'uncertain' : 'returned', move),
      (error: unknown) => {
        note('uncertain', move);
        throw error;
      },
    );
  }
  await wait(script.untilMs);
}

function invoke(target: unknown, [method, ...args]: Call): unknown {
  const path = method.split('.');
  const holder = path
    .slice(0, -1)
    .reduce((object, name) => Reflect.get(object as object, name), target) as object;
  return Reflect.apply(Reflect.get(holder, path.at(-1) ?? ''), holder, args);
}
