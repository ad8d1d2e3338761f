import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import type { RunningNodes } from './types.ts';

/**
 * Returns a condition's argument.
 *
 * @param onEmpty called if the condition searches a list in which no node is up. Reading the length doesn't count.
 */
export function runningNodes(
  world: ScriptWorld<Boot>,
  clients: readonly NodeId[],
  onEmpty: () => void,
): RunningNodes {
  const get = (list: unknown[], key: string | symbol): unknown => {
    if (key !== 'length') onEmpty();
    return Reflect.get(list, key);
  };
  const nodesOf = (ids: readonly NodeId[]): unknown[] => {
    const nodes = ids.flatMap((id) => world.driver(id) ?? []).map(({ node }) => node);
    return nodes.length === 0 && ids.length > 0 ? new Proxy(nodes, { get }) : nodes;
  };
  return {
    servers: nodesOf(world.servers),
    clients: nodesOf(clients),
    server: (id) => world.driver(among(world.servers, 'server', id))?.node,
    client: (id) => world.driver(among(clients, 'client', id))?.node,
  };
}

/** Returns the id, or throws if no node with that role has it. */
export function among(ids: readonly NodeId[], role: string, id: NodeId): NodeId {
  if (ids.includes(id)) return id;
  throw new RangeError(`There is no ${role} ${brief(id)}. Use ${ids.join(', ') || `the option ${role}`}.`);
}
