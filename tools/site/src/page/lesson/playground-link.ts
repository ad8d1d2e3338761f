import { say } from '@lockstep/viewer/page/words';

/** Returns the link from a lab's lesson to its first challenge, or to its playground if it has none. */
export function playgroundLink(
  lab: string,
  [first]: readonly { readonly id: string }[],
): [href: string, label: string] {
  const label = first === undefined ? say('Playground') : say('Try the challenges');
  return [`#/playground/${lab}/${first?.id ?? ''}`, label];
}
