import type { NodeId } from '@lockstep/api';
import { pickNodes, leftOut, onOval, wires } from './layout.ts';
import type { Painter, Scene } from './painter.ts';
import type { Machine, Point, Row, Text } from './parts.ts';

/** More nodes than this get small discs and no wires. */
const MAX_LARGE = 7;
const MAX_SHOWN = 14;

/** Nodes in a circle. */
export interface Circle {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly NodeId[];
  /** Returns a node's disc, without its state. */
  machine(node: NodeId): Machine;
  /** The wires, and the count of the nodes that are left out. */
  readonly background: ReturnType<Painter['draw']>;
}

/** Arranges nodes in a circle. */
export function circleOf(scene: Scene, all: readonly NodeId[]): Circle {
  const nodes = pickNodes(scene, all, MAX_SHOWN);
  const isLarge = nodes.length <= MAX_LARGE;
  const oval = isLarge
    ? { x: 220, y: 213, across: 168, down: 143 }
    : { x: 220, y: 200, across: 185, down: 168 };
  const placeOf = (node: NodeId): Point =>
    onOval(oval, (nodes.indexOf(node) - (nodes.length % 2 === 0 ? 0.5 : 0)) / nodes.length);
  const bottom = Math.max(...nodes.map((node) => placeOf(node).y));
  return {
    width: 440,
    height: bottom + (isLarge ? 70 : 38),
    nodes,
    machine: (id) => {
      const place = placeOf(id);
      return { kind: 'machine', id, ...place, radius: isLarge ? 33 : 25, isCaptionAbove: place.y < oval.y };
    },
    background: isLarge ? wires(nodes) : leftOut('more', all.length - nodes.length, oval),
  };
}

/** The picture of a lab that has none of its own: the nodes, and the latest observation on each. */
export function plainPicture(scene: Scene): Painter {
  const circle = circleOf(scene, scene.nodes);
  const latest = new Map<NodeId, Text>();
  return {
    ...circle,
    see(fact) {
      if (fact.kind !== 'seen' || fact.seen.text === undefined) return false;
      latest.set(fact.node, fact.seen.text);
      return true;
    },
    draw: () => [
      ...circle.background,
      ...circle.nodes.map((node): Machine => ({ ...circle.machine(node), tone: 'active' })),
      ...circle.nodes.map((node): Row => ({
        kind: 'row',
        id: `row ${node}`,
        title: node,
        note: latest.get(node),
        chips: [],
      })),
    ],
  };
}
