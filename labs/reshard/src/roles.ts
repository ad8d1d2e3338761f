import type { NodeId } from '@lockstep/api';
import { CONFIGURATIONS, groupOf, serversOf } from './names.ts';

/** The machines of a run, without the store for configurations. */
export interface Roles {
  readonly controllers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly groups: readonly { readonly id: number; readonly servers: readonly NodeId[] }[];
}

/** Sorts a run's machines by their names. Clerks run on `c1`, `c2` and so on, and controllers on the other clients. */
export function rolesOf(nodes: readonly NodeId[]): Roles {
  const callers = nodes.filter((node) => groupOf(node) === undefined);
  const clients = callers.filter((node) => /^c\d+$/.test(node));
  const gids = new Set(nodes.flatMap((node) => groupOf(node) ?? []));
  gids.delete(CONFIGURATIONS);
  return {
    controllers: callers.filter((node) => !clients.includes(node)),
    clients,
    groups: [...gids].map((id) => ({ id, servers: serversOf(id) })),
  };
}
