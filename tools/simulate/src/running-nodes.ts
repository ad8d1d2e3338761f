import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import type { RunningNodes } from './types.ts';

/** Finds the running nodes of one role. */
interface RoleLister {
  readonly all: () => unknown[];
  readonly one: (id: NodeId) => unknown;
}

/**
 * Returns a function that makes a condition's argument. An invariant needs one after every event, so all arguments
 * share what they can. Only the lists are new each time, because a condition may sort them.
 *
 * @param onEmpty called if the condition searches a list in which no node is up. Reading the length doesn't count.
 * @param without nodes to hide, even if they're up.
 */
export function nodeLister(
  world: ScriptWorld<Boot>,
  onEmpty: (ids: readonly NodeId[]) => void,
  without: readonly NodeId[],
): () => RunningNodes {
  const listerOf = (role: string, ids: readonly NodeId[]): RoleLister => {
    const shown = ids.filter((id) => !without.includes(id));
    const reportsSearch: ProxyHandler<unknown[]> = {
      get(list, key): unknown {
        if (key !== 'length') onEmpty(ids);
        return Reflect.get(list, key);
      },
    };
    return {
      all() {
        const nodes: unknown[] = [];
        for (const id of shown) {
          const boot = world.driver(id);
          if (boot !== undefined) nodes.push(boot.view);
        }
        return nodes.length > 0 ? nodes : new Proxy(nodes, reportsSearch);
      },
      one: (id) => (without.includes(requireNodeId(ids, role, id)) ? undefined : world.driver(id)?.view),
    };
  };
  const servers = listerOf('server', world.servers);
  const clients = listerOf('client', world.nodes.slice(world.servers.length));
  return () => ({ servers: servers.all(), clients: clients.all(), server: servers.one, client: clients.one });
}

/** Returns the id, or throws if no node with that role has it. */
export function requireNodeId(ids: readonly NodeId[], role: string, id: NodeId): NodeId {
  if (ids.includes(id)) return id;
  throw new RangeError(`There is no ${role} ${brief(id)}. Use ${ids.join(', ') || `the option ${role}`}.`);
}
