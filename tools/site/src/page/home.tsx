import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { SHORT_COURSE } from '@lockstep/handouts/course';
import { playgroundAsset, type Guide } from '../playground/guide.ts';
import { hasAsset, loadJson } from './assets.ts';
import { useLoaded, useSite } from './context.ts';
import { Assignments } from './home/assignments.tsx';
import { FamousFailure } from './home/failure.tsx';
import { LabCard, ProgressBar } from './home/lab-card.tsx';
import { labsInOrder, offeredLabs } from './home/lab-order.ts';
import { Method } from './home/method.tsx';
import { hasOwnLesson } from './lesson/link.ts';
import { ChallengeName } from './playground/challenge-name.tsx';
import { startsWithKvIntro, labProgressOf, useProgressOf } from './progress.ts';
import { QuestionsLink } from './questions.tsx';
import { RunDialog } from './reading.tsx';

/** The front page. With `failure`, the demo of that name is open on top of it. */
export function Home({ failure }: { readonly failure: string | undefined }): VNode {
  const { labs, demos } = useSite();
  useProgressOf(labs.map(({ id }) => id));
  const { value: raft } = useLoaded(() => loadJson<Guide>(playgroundAsset('raft')), []);
  const open = failure === undefined ? undefined : demos.find(({ name }) => name === failure);
  return (
    <main class="front">
      <div class="hero">
        <Pitch />
        <FamousFailure />
        <Facts />
      </div>
      <Assignments />
      <ShortCourse />
      <QuestionsLink />
      <Labs />
      <Lessons />
      <Method />
      <section>
        <h2>{say('Break Raft before you build it')}</h2>
        <p class="soft">
          {say('Crash servers, cut links and rewind time. Each challenge takes a few minutes.')}
        </p>
        <div class="tiles small">
          {raft?.challenges.map((challenge, i) => (
            <a class="tile" href={`#/playground/${challenge.id}`}>
              <ChallengeName lab="raft" challenge={challenge} number={i + 1} />
            </a>
          ))}
        </div>
      </section>
      {demos.length > 0 && <Demos />}
      <footer>
        <a href="#/licenses">{say('Licenses')}</a>
      </footer>
      {open && <RunDialog key={failure} shown={open} onClose={() => (location.hash = '#/')} />}
    </main>
  );
}

function Pitch(): VNode {
  const labs = offeredLabs(useSite().labs);
  const first = labs.find(({ id }) => id === 'raft') ?? labs[0];
  const all = labsInOrder(labs).map(labProgressOf);
  const started = all.filter(({ isStarted }) => isStarted);
  const [latest] = started.filter(({ step }) => step !== undefined).sort((a, b) => b.at - a.at);
  const next = started.length === 0 ? first : all.find(({ isStarted }) => !isStarted)?.lab;
  const isFirstEvening = started.length === 0 && startsWithKvIntro(labs);
  return (
    <div class="pitch">
      <p class="kicker">{say('A hands-on course in TypeScript')}</p>
      <h1>{say('Build distributed systems that survive failure')}</h1>
      <p class="lead">
        {say(
          'Write systems like {1}, step by step, in this tab. ' +
            'The tests crash your servers and drop your messages. When one fails, you see why.',
          first?.title ?? '',
        )}
      </p>
      {latest ? (
        <div class="resume">
          <a class="primary" href={latest.href}>
            {say('Continue {1} at step {2}', latest.lab.title, latest.step ?? '')}&nbsp;→
          </a>
          <ProgressBar progress={latest} />
        </div>
      ) : (
        <p class="calls">
          {isFirstEvening && (
            <a class="primary" href="#/lab/kv/start">
              {say('Start your first evening')} →
            </a>
          )}
          <a class={isFirstEvening ? 'secondary' : 'primary'} href="#/lesson/course">
            {say('Get the idea in five minutes')}
          </a>
          {next && !(isFirstEvening && next.id === 'kv') && (
            <a class="secondary" href={`#/lab/${next.id}/start`}>
              {say('Start with {1}', next.title)}
            </a>
          )}
        </p>
      )}
    </div>
  );
}

function Facts(): VNode {
  const main = offeredLabs(useSite().labs).filter(({ isOptional }) => isOptional !== true);
  const hours = main.flatMap((lab) => lab.hours ?? []);
  const range = [...new Set([Math.min(...hours), Math.max(...hours)])].join('–');
  const steps = main.flatMap((lab) => lab.steps).length;
  return (
    <div class="facts">
      <ul>
        <li>
          <b>{main.length === 1 ? say('1 lab') : say('{1} labs', main.length)}</b> {say('{1} steps', steps)}
        </li>
        {hours.length > 0 && (
          <li>
            <b>{say('{1} hours', range)}</b> {say('for each lab')}
          </li>
        )}
        <li>
          <b>{say('No setup')}</b> {say('and no account')}
        </li>
      </ul>
      {hasAsset('en/go.json') && (
        <p class="soft">
          {say("Taking MIT's 6.824 (6.5840)?")} <a href="#/go">{say('Test your labs in Go')}</a>
        </p>
      )}
    </div>
  );
}

function ShortCourse(): VNode | null {
  return useSite().stops?.[0] === undefined ? null : (
    <section>
      <h2>{say('Every system in a weekend')}</h2>
      <p class="soft">
        {say('After your first evening, add one missing idea to each of our systems.')}{' '}
        <a href={`#/${SHORT_COURSE}`}>{say('Take the short course')}&nbsp;→</a>
      </p>
    </section>
  );
}

function Labs(): VNode {
  const labs = labsInOrder(useSite().labs);
  return (
    <section>
      <h2>{say('What you build')}</h2>
      {labs.length > 1 && (
        <p class="soft">
          {startsWithKvIntro(labs)
            ? say(
                'Spend your first evening on steps 0.1 to 2.3 of the key/value store, ' +
                  'which need no paper and no Raft. Then we suggest this order.',
              )
            : say('We suggest this order.')}{' '}
          {labs.some(({ id, assignments }) => id === 'raft' && assignments === undefined) &&
            say('If you have time for only one lab, do Raft.')}
        </p>
      )}
      <div class="tiles">
        {labs.map((lab) => (
          <LabCard lab={lab} />
        ))}
      </div>
    </section>
  );
}

function Lessons(): VNode | null {
  const taught = offeredLabs(useSite().labs).filter(hasOwnLesson);
  return taught.length === 0 ? null : (
    <section>
      <h2>{say('Understand each system before you write it')}</h2>
      <p class="soft">{say('In a five-minute lesson, you break the naive design and see what fixes it.')}</p>
      <div class="tiles">
        {taught.map(({ id, title }) => (
          <a class="tile" href={`#/lesson/${id}`}>
            {title} →
          </a>
        ))}
      </div>
    </section>
  );
}

function Demos(): VNode {
  const { labs, demos } = useSite();
  return (
    <section>
      <h2>{say('Famous failures')}</h2>
      <p class="soft">
        {say('Each one is a real run with one small bug, explained from the cause to the failure.')}
      </p>
      <div class="tiles">
        {labs.flatMap(({ id, title }) =>
          demos
            .filter(({ lab }) => lab === id)
            .map((demo) => (
              <a class="tile demo" href={`#/failure/${demo.name ?? ''}`}>
                <p class="kicker">{title}</p>
                <h3>{demo.title}</h3>
              </a>
            )),
        )}
      </div>
    </section>
  );
}
