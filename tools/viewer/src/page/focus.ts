import type { Message, Run } from './run.ts';

/** The lanes and messages that a picture shows. */
export interface Focus {
  /** The nodes that have a lane, from top to bottom. */
  readonly nodes: readonly string[];
  shows(message: Message): boolean;
  /** True if anything may be hidden. */
  readonly isPartial: boolean;
}

/** With more servers than this, only the ones on the path get a lane. */
const FEW_SERVERS = 7;

/** Shows all nodes and messages. */
export function everything({ lanes: nodes }: Run): Focus {
  return { nodes, shows: () => true, isPartial: false };
}

/** Hides the messages of lower layers. */
export function withoutLowerLayers(run: Run, focus: Focus): Focus {
  return { ...focus, shows: (message) => focus.shows(message) && !run.isOfLowerLayer(message) };
}

/**
 * Shows the messages that the steps on the path sent or received. Servers come first, and clients that aren't on the
 * path are left out.
 *
 * @param isMarked the steps are those of a profile's row, and not the path to the failure.
 */
export function focusOn(run: Run, path: readonly number[], isMarked = false): Focus {
  const { nodes, why, failure } = run.view;
  const steps = new Set(path.filter((step) => step >= 0));
  const shows = ({ sentBy, setOff }: Message): boolean => steps.has(sentBy) || steps.has(setOff);
  const named = isMarked
    ? path.map((step) => run.steps[step]?.node)
    : why.flatMap(({ from, node }) => [from, node]);
  const onPath = new Set([failure?.node, ...named]);
  const serving = new Set([
    ...run.messages.flatMap(({ to, isReply }) => (isReply ? [] : [to])),
    ...run.roles.map(({ lane }) => lane),
  ]);
  const servers = nodes.filter((_, lane) => serving.has(lane));
  const reached = new Set(run.messages.filter(shows).flatMap(({ from, to }) => [from, to]));
  const shown = [
    ...run.lanes.filter((_, lane) => lane >= nodes.length && reached.has(lane)),
    ...servers.filter((node) => servers.length <= FEW_SERVERS || onPath.has(node)),
    ...nodes.filter((node, lane) => !serving.has(lane) && onPath.has(node)),
  ];
  return { nodes: shown.length === 0 ? nodes : shown, shows, isPartial: true };
}
