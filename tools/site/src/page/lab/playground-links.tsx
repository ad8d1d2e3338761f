import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { includesStep } from '@lockstep/handouts/steps';
import { playgroundAsset, type Guide } from '../../playground/guide.ts';
import { loadJson } from '../assets.ts';
import { useLoaded } from '../context.ts';
import { useLabPage } from './bench.ts';

/** The challenges that show this step's problem, or free play. */
export function PlaygroundLinks({ step }: { readonly step: string }): VNode | null {
  const { lab } = useLabPage();
  const { value: guide } = useLoaded(() => loadJson<Guide>(playgroundAsset(lab.id)), []);
  if (guide === undefined) return null;
  const all = [{ id: 'free', title: say('Free play'), steps: guide.steps }, ...guide.challenges];
  const links = all.filter(({ steps }) => includesStep(steps, step));
  if (links.length === 0) return null;
  return (
    <p class="to-playground">
      {say('Try it in the playground:')}
      {links.map(({ id, title }) => (
        <a class="button" href={`#/playground/${lab.id}/${id}`}>
          {say(title)}
        </a>
      ))}
    </p>
  );
}
