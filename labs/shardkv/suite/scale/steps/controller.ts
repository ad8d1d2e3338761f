import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../../src/cluster.ts';
import { ALL_SHARDS } from '../../../src/keys.ts';
import { placeholderGroups } from '../../../src/placeholder-groups.ts';
import type { RecordedAdministrator } from '../../../src/recorded-administrator.ts';
import { DEGRADED_MS, SETTLE_MS } from '../../shared/limits.ts';
import type { Plan, Step } from '../plan.ts';
import { checkLogs, forEach, Stage, upTo } from '../stage.ts';

/** Runs the steps on a controller whose groups exist only as names. */
export async function playController(cluster: Cluster, { rounds: steps, maxLogBytes }: Plan): Promise<void> {
  await cluster.administer('two groups join', (one) => one.join(placeholderGroups(1, 2)));
  let stage: Stage | undefined;
  for (const step of steps) {
    stage = new Stage(cluster, step, { previous: stage, part: 'A' });
    await playStep(stage);
  }
  await checkLogs(cluster, maxLogBytes);
}

function anyMove(administrator: RecordedAdministrator, number: number): Promise<number> {
  return administrator.move(number % ALL_SHARDS.length, 1 + (number % 5 < 2 ? 1 : 0));
}

async function playStep(stage: Stage): Promise<void> {
  const { cluster, step } = stage;
  const { inFlight, configurations, clients } = step;
  const [busy, unanswered] = [cluster.administrator(0), cluster.administrator(1)];
  const kept: RecordedAdministrator[] = [];
  await stage.run(unanswered, 'a query', 1, async (machine) => {
    kept.push(machine.makeAdministrator());
    await kept[0]?.query();
  });
  const retrying = await stage.beginUnanswered(unanswered, `${inFlight} moves at once`, async () => {
    await Promise.all(kept.flatMap((one) => upTo(inFlight).map((i) => anyMove(one, i))));
  });
  const leader = cluster.leader(cluster.controllers);
  const followers = cluster.controllers.filter((server) => server !== leader);
  cluster.crash(...followers.slice(0, (cluster.controllers.length - 1) >> 1));
  stage.useNetwork({ isLossy: step.isLossy });
  await stage.run(
    busy,
    `${configurations} moves, and ${clients} more by new administrators`,
    configurations + clients,
    async (machine) => {
      const one = machine.makeAdministrator();
      await forEach(upTo(configurations), (i) => anyMove(one, i));
      await forEach(upTo(clients), (i) => anyMove(machine.makeAdministrator(), i));
    },
  );
  stage.useNetwork();
  cluster.restart(...cluster.controllers);
  await stage.run(busy, `${step.joining} groups join and leave`, 12, (machine) =>
    joinAndLeave(machine.makeAdministrator(), step),
  );
  await outage(stage, unanswered);
  cluster.world.resume(unanswered);
  await cluster.ended([retrying], 'the controller was back', stage.limitMs({ operations: inFlight }));
  await stage.recover();
  await stage.run(busy, 'queries of old configurations', 50, (machine) =>
    lookBack(machine.makeAdministrator()),
  );
}

/** Adds many groups in one change and removes them in two. The judge compares each result with the one before. */
async function joinAndLeave(
  one: RecordedAdministrator,
  { joining, firstId, listedServers }: Step,
): Promise<void> {
  const ids = upTo(joining).map((i) => firstId + i);
  const servers = (id: number): NodeId[] =>
    upTo(listedServers).map((place) => `x${id}-${listedServers - place}`);
  const changes = [
    () => one.join(Object.fromEntries(ids.map((id) => [id, servers(id)]))),
    () => one.move(0, firstId + joining - 1),
    ...[0, 1]
      .map((rest) => ids.filter((_, place) => place % 2 === rest))
      .flatMap((half) => (half.length === 0 ? [] : [() => one.leave(half)])),
  ];
  await one.query();
  for (const change of changes) await one.query(await change());
}

/** Takes down a majority or all of the servers while a change and a query are waiting. */
async function outage(stage: Stage, paused: NodeId): Promise<void> {
  const { cluster, step } = stage;
  const { controllers } = cluster;
  cluster.crash(...controllers.slice(step.hasRequests ? controllers.length >> 1 : 0));
  const waiting = await cluster.begin(cluster.administrator(0), 'a move and a query', async (machine) => {
    await Promise.all([anyMove(machine.makeAdministrator(), 0), machine.makeAdministrator().query()]);
  });
  await cluster.sleep(step.outageMs);
  await stage.pauseInOutage(paused);
  const isLacking = step.minority !== 'back' && controllers.length > 2;
  cluster.restart(...controllers.slice(0, isLacking ? -1 : undefined));
  const baseMs = isLacking ? DEGRADED_MS : SETTLE_MS;
  await cluster.ended([waiting], 'the controller was back', stage.limitMs({ baseMs }));
  cluster.restart(...controllers);
}

/** Queries pairs of neighboring configurations from the whole history, and one that doesn't exist yet. */
async function lookBack(one: RecordedAdministrator): Promise<void> {
  const { number } = await one.query();
  const numbers = new Set([0, number - 1, number]);
  for (let step = 1; step < number; step *= 3) numbers.add(step).add(number - step);
  await forEach([...numbers], async (asked) => {
    await one.query(asked);
    await one.query(asked + 1);
  });
}
