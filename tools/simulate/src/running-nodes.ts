import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import type { RunningNodes } from './types.ts';

/**
 * Returns a condition's argument.
 *
 * @param onEmpty called if the condition searches a list in which no node is up. Reading the length doesn't count.
 * @param without nodes to hide, even if they're up.
 */
export function runningNodes(
  world: ScriptWorld<Boot>,
  onEmpty: (ids: readonly NodeId[]) => void,
  without: readonly NodeId[],
): RunningNodes {
  const clients = world.nodes.slice(world.servers.length);
  const bootOf = (id: NodeId): Boot | undefined => (without.includes(id) ? undefined : world.driver(id));
  const nodesOf = (ids: readonly NodeId[]): unknown[] => {
    const nodes = ids
      .map(bootOf)
      .filter((boot) => boot !== undefined)
      .map(({ view }) => view);
    if (nodes.length > 0) return nodes;
    return new Proxy(nodes, {
      get(list, key): unknown {
        if (key !== 'length') onEmpty(ids);
        return Reflect.get(list, key);
      },
    });
  };
  return {
    servers: nodesOf(world.servers),
    clients: nodesOf(clients),
    server: (id) => bootOf(requireNodeId(world.servers, 'server', id))?.view,
    client: (id) => bootOf(requireNodeId(clients, 'client', id))?.view,
  };
}

/** Returns the id, or throws if no node with that role has it. */
export function requireNodeId(ids: readonly NodeId[], role: string, id: NodeId): NodeId {
  if (ids.includes(id)) return id;
  throw new RangeError(`There is no ${role} ${brief(id)}. Use ${ids.join(', ') || `the option ${role}`}.`);
}
