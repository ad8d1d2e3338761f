import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { referenceAsset } from '../../formats.ts';
import { hasAsset } from '../assets.ts';
import { useLabPage } from './bench.ts';
import { formatPartTitle, shortcut } from './marks.tsx';
import { ALL, STEP } from './outline.ts';

const SEEDS = [1, 5, 20, 100];
const ONE_SEED = 'one';

/** The bar that chooses and runs tests. */
export function Controls(): VNode {
  const { lab, labTests, current, run } = useLabPage();
  const { choice } = labTests;
  const { content } = labTests.own;
  const isRunning = labTests.run?.isRunning === true;
  const hasChoice = lab.isGradedOnOwn !== true && lab.layers.every((id) => hasAsset(referenceAsset(id)));
  return (
    <div class="bar controls">
      <button type="button" class="primary" onClick={() => (isRunning ? labTests.stop() : run())}>
        {isRunning ? say('Stop') : say('Run tests')}
      </button>
      <select
        aria-label={say('Tests to run')}
        value={choice.scope}
        onChange={({ currentTarget }) => labTests.choose({ scope: currentTarget.value })}
      >
        <option value={STEP}>{say('Step {1}: {2}', current?.step.id ?? '', current?.title ?? '')}</option>
        {!content.stop &&
          content.parts.map((part) => <option value={part.id}>{formatPartTitle(part)}</option>)}
        {!content.stop && <option value={ALL}>{say('All graded parts')}</option>}
        <optgroup label={say('One test')}>
          {content.parts.flatMap(({ tests }) => tests.map(({ id }) => <option>{id}</option>))}
        </optgroup>
      </select>
      <Seeds />
      {lab.layers.length > 0 && !content.stop && (
        <label>
          <input
            type="checkbox"
            disabled={!hasChoice}
            checked={choice.isOnOwn || !hasChoice}
            onChange={({ currentTarget }) => labTests.choose({ isOnOwn: currentTarget.checked })}
          />{' '}
          {say('On my own {1}', lab.layers.map((id) => lab.standIns?.[id] ?? id).join(', '))}
        </label>
      )}
      <kbd class="last soft">{shortcut('Enter')}</kbd>
    </div>
  );
}

function Seeds(): VNode {
  const { labTests, run } = useLabPage();
  const { seeds, seed } = labTests.choice;
  const choose = (value: string): void =>
    labTests.choose(value === ONE_SEED ? { seed: '1' } : { seed: undefined, seeds: Number(value) });
  return (
    <>
      <label title={say('A seed decides the delays and faults of a run. The same seed gives the same run.')}>
        {say('Seeds')}{' '}
        <select
          value={seed === undefined ? seeds : ONE_SEED}
          onChange={({ currentTarget }) => choose(currentTarget.value)}
        >
          {SEEDS.map((count) => (
            <option>{count}</option>
          ))}
          <option value={ONE_SEED}>{say('only')}</option>
        </select>
      </label>
      {seed !== undefined && (
        <input
          class="seed"
          aria-label={say('Seed')}
          maxLength={64}
          placeholder="1"
          value={seed}
          onInput={({ currentTarget }) => labTests.choose({ seed: currentTarget.value.trim() })}
          onKeyDown={({ key, ctrlKey, metaKey }) => key === 'Enter' && !ctrlKey && !metaKey && run()}
        />
      )}
    </>
  );
}
