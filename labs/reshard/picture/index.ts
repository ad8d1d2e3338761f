import type { NodeId } from '@lockstep/api';
import { painterOf, type Offers } from '@lockstep/lab-shardkv/picture';
import { Shards } from '@lockstep/lab-shardkv/picture/shards';
import { say as sayShared } from '@lockstep/lab-shardkv/picture/words';
import { wires, type Fact, type Painter, type Piece, type Scene } from '@lockstep/test-harness/explain';
import { rolesOf } from '../src/roles.ts';
import type { ReshardObservation } from '../src/seen.ts';
import { adopt, beginChange } from './changes.ts';
import { say } from './words.ts';

/** The key that a player reads and writes. Its shard moves when group 2 joins. */
const KEY = 's';

/** The sharded store's picture, with the store for configurations near the controllers. */
export function picture(scene: Scene): Painter<ReshardObservation> {
  const shards = new Shards(scene, { ...rolesOf(scene.nodes), otherControllers: [], administrators: [] });
  const painter = painterOf(scene, shards, offersOf(scene, shards));
  const [id = ''] = scene.servers;
  // The store and its configuration must cover neither the playground's links nor a failure's groups.
  const place = scene.isPlayed ? { x: 130, y: 52 } : { x: painter.width / 2 + 42, y: 124 };
  const store = { kind: 'machine', id, ...place, radius: 18, tone: 'plain' } as const;

  /** Former leaders keep their links, so that a player can still repair them. */
  const leaders = new Set<NodeId>();

  /** Only leaders serve requests, and links to all servers would be too close together for their scissors. */
  function links(): Piece[] {
    const { controllers, clients, groups } = shards.topology;
    const linked = groups.flatMap(({ servers }) => servers).filter((node) => leaders.has(node));
    return scene.isPlayed ? [...wires(controllers, [id, ...linked]), ...wires(clients, linked)] : [];
  }

  function see(fact: Fact<ReshardObservation>): boolean {
    // The other lab's painter would look for configurations in the groups' logs.
    if (fact.kind === 'applied') return false;
    if (fact.kind !== 'seen') return painter.see(fact);
    const { seen } = fact;
    switch (seen.kind) {
      case 'asked':
        if (seen.request.method === 'changeTo') beginChange(scene, shards, seen.request.config);
        return true;
      case 'told':
        if (seen.config !== undefined) adopt(scene, shards, seen.config);
        return true;
      case 'returned':
        // The picture doesn't show the outcome of a write, so an unknown one can be any.
        return painter.see({
          ...fact,
          seen: { ...seen, output: typeof seen.output === 'string' ? false : seen.output },
        });
      default:
        return painter.see({ ...fact, seen });
    }
  }

  return {
    ...painter,
    see(fact) {
      const hasChanged = see(fact);
      for (const node of shards.leaders) leaders.add(node);
      return hasChanged;
    },
    draw: () => [...links(), ...painter.draw().map((piece) => adapt(piece, shards, store)), store],
  };
}

/** In this lab only the store knows the configuration. The other lab's picture shows it at groups and controllers. */
function adapt(piece: Piece, { topology }: Shards, store: { readonly x: number; readonly y: number }): Piece {
  const group = topology.groups.find(
    ({ id }) => piece.id === `group ${id}` || piece.id === `shards of ${id}`,
  );
  if (piece.kind === 'token' && piece.id === 'latest') return { ...piece, x: store.x - 68, y: store.y };
  if (group === undefined) return piece;
  if (piece.kind === 'box') return { ...piece, title: sayShared('group', { id: group.id }) };
  return piece.kind === 'row' ? { ...piece, note: undefined } : piece;
}

function offersOf(scene: Scene, shards: Shards): Offers {
  return {
    controller: () => [
      {
        label: say('recover', {}),
        says: say('recovers', {}),
        call: ['beginRecovery'],
        isOff: scene.isDown('admin'),
      },
    ],
    group(id) {
      const { members } = shards;
      const call = ['beginChange', id] as const;
      const isOff = scene.isDown('admin') || members.values().every((one) => one === id);
      return members.has(id)
        ? [{ label: sayShared('leave', {}), says: sayShared('leaves', { id }), call, isOff }]
        : [{ label: sayShared('join', {}), says: sayShared('joins', { id }), call, isOff }];
    },
    client(node, value, isWaiting) {
      const isOff = isWaiting || scene.isDown(node);
      return [
        {
          label: say('write', { value }),
          says: say('writes', { node, value, key: KEY }),
          call: ['beginWrite', node, KEY, value],
          isOff,
        },
        {
          label: sayShared('read', {}),
          says: say('reads', { node, key: KEY }),
          call: ['beginRead', node, KEY],
          isOff,
        },
      ];
    },
  };
}
