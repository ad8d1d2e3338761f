import { say } from '../trace/words.ts';
import type { World } from './world.ts';

/** Records which nodes each node is cut off from. */
export function showNetwork({ states, network, nodes, facts }: World): void {
  if (states === undefined) return;
  facts?.linksChanged();
  for (const node of nodes) {
    const others = nodes.filter((other) => other !== node);
    const away = others.filter(
      (other) => !network.isOpen(node.index, other.index) || !network.isOpen(other.index, node.index),
    );
    const whom = away.length === others.length ? say('all others', {}) : away.map(({ id }) => id).join(', ');
    states.set(node.id, 'network/cut off from', away.length === 0 ? undefined : whom);
  }
}
