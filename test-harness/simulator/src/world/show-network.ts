import type { Sentence, Text } from '@lockstep/sentences';
import type { NetworkModel } from '../faults/network-model.ts';
import { textOf } from '../suite/words.ts';
import { say } from '../trace/words.ts';
import type { World } from './world.ts';

/** Records which nodes each node is cut off from. A link that is cut one way shows only on its sender. */
export function showNetwork({ states, network, nodes, facts }: World): void {
  facts?.linksChanged();
  if (states === undefined) return;
  for (const node of nodes) {
    const others = nodes.filter((other) => other !== node);
    const unreachable = others.filter((other) => !network.isOpen(node.index, other.index));
    const isOneWay = unreachable.some((other) => network.isOpen(other.index, node.index));
    const whom =
      unreachable.length === others.length && !isOneWay
        ? say('all others', {})
        : unreachable.map(({ id }) => id).join(', ');
    states.set(node.id, 'network/cut off from', unreachable.length === 0 || isOneWay ? undefined : whom);
    states.set(node.id, "network/can't send to", isOneWay ? whom : undefined);
  }
}

/** Replaces the network's model. The hash is the same whether an effect is a message or a plain string. */
export function useNetwork(world: World, model: NetworkModel): void {
  const { name, effects } = model;
  world.fault(undefined, describeNetwork(name, effects), describeNetwork(name, effects?.map(String)));
  world.network.model = model;
}

/** Describes a model by its effects if it lists them, or else by its name. */
function describeNetwork(name: string, effects: readonly Text[] | undefined): Sentence {
  if (effects === undefined) return say('network', { model: [textOf(name)] });
  if (effects.length === 0) return say('reliable network', {});
  return say('network effects', { effects: effects.map(textOf) });
}
