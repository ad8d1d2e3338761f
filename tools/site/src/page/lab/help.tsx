/* The ways out for a student who is stuck: common mistakes, the API's files and our solution. */
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { messageOf } from '../../channel.ts';
import { API_FOLDER, type Files } from '@lockstep/handouts/files';
import type { Mistake } from '@lockstep/handouts/course';
import { helpAsset, SOLUTION_FOLDER, type Types } from '../../formats.ts';
import { hasAsset, loadJson } from '../assets.ts';
import { useLoaded, useSite } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { useLabPage } from './bench.ts';
import { Afterwards } from './finished.tsx';
import { shortcut } from './marks.tsx';
import { isSolved, limitsPage, stepBefore, stepPages, type StepPage } from './outline.ts';

/** Lists the help pages that this site has for a lab. */
export function helpPages(lab: string): { readonly id: string; readonly title: string }[] {
  return [
    { id: 'api', title: say('The API and the editor') },
    ...(hasAsset(helpAsset('mistakes', lab)) ? [{ id: 'mistakes', title: say('Common mistakes') }] : []),
    ...(hasAsset(helpAsset('solution', lab))
      ? [{ id: 'solution', title: say('The reference solution') }]
      : []),
  ];
}

/** One of the {@link helpPages}. */
export function HelpPage({ id }: { readonly id: string }): VNode {
  const { lab } = useLabPage();
  const page = helpPages(lab.id).find((one) => one.id === id);
  if (page === undefined) return <h1>{say("This site doesn't have {1}.", id)}</h1>;
  return (
    <>
      <p class="eyebrow">{lab.title}</p>
      <h1>{page.title}</h1>
      {id === 'api' ? <Api /> : id === 'mistakes' ? <AllMistakes /> : <Solution />}
    </>
  );
}

/** The help at the end of a step. */
export function Stuck({ page }: { readonly page: StepPage }): VNode {
  const { step } = page;
  const { lab, content, href } = useLabPage();
  const caught = mistakesOf(step, useMistakes());
  // The others are bugs in the finished reference, so they can be about code from a later step.
  const own = caught.filter((mistake) => mistake.step === step.id);
  const mistakes = own.length > 0 ? own : caught;
  const pages = [
    ...content.pages.filter(
      (one) => ['the-contract', 'when-a-test-fails'].includes(one.id) || one === limitsPage(content),
    ),
    ...helpPages(lab.id).filter(({ id }) => id !== 'solution'),
  ];
  return (
    <section class="stuck">
      <h2>{say('Stuck?')}</h2>
      {mistakes.length > 0 && (
        <details class="more">
          <summary>{say('Mistakes that these tests catch ({1})', mistakes.length)}</summary>
          <Mistakes mistakes={mistakes} />
        </details>
      )}
      <p>
        {pages.map(({ id, title }) => (
          <a href={href(id)}>{title}</a>
        ))}
      </p>
      <p>
        {isSolved(content, page) && (
          <a class="button" href={href(`solution-${step.id}`)}>
            {say('Solution to this step')}
          </a>
        )}
        {isSolved(content, stepBefore(content, page)) && (
          <a class="button" href={href(`start-${step.id}`)}>
            {say('Start here with our code')}
          </a>
        )}
      </p>
    </section>
  );
}

function mistakesOf({ id, tests }: StepPage['step'], all: readonly Mistake[]): Mistake[] {
  return all.filter(({ step, test }) => (step === undefined ? tests.includes(test) : step === id));
}

function useMistakes(): readonly Mistake[] {
  const asset = helpAsset('mistakes', useLabPage().lab.id);
  return useLoaded(async () => (hasAsset(asset) ? loadJson<Mistake[]>(asset) : []), []).value ?? [];
}

function Mistakes({ mistakes }: { readonly mistakes: readonly Mistake[] }): VNode {
  const { mistakeTexts = {} } = useLabPage().content;
  return (
    <ul class="mistakes">
      <li class="soft">{say('Your mistake may be a different one.')}</li>
      {mistakes.map(({ title, why, test }) => (
        <li>
          <b>{mistakeTexts[title] ?? title}</b>
          <p lang={why in mistakeTexts ? undefined : 'en'}>{withCode(mistakeTexts[why] ?? why)}</p>
          <code class="soft">{test}</code>
        </li>
      ))}
    </ul>
  );
}

function withCode(text: string): (string | VNode)[] {
  return text.split('`').map((piece, i) => (i % 2 === 0 ? piece : <code>{piece}</code>));
}

function AllMistakes(): VNode {
  const { content } = useLabPage();
  const mistakes = useMistakes();
  return (
    <>
      <p>
        {say(
          'Each of these mistakes makes a test fail. They are listed under the step that the test belongs to.',
        )}
      </p>
      {stepPages(content).map(({ title, step }) => {
        const own = mistakesOf(step, mistakes);
        return (
          own.length > 0 && (
            <details class="more">
              <summary>{`${step.id}. ${title} (${own.length})`}</summary>
              <Mistakes mistakes={own} />
            </details>
          )
        );
      })}
    </>
  );
}

function FileList({ paths, folder }: { readonly paths: readonly string[]; readonly folder: string }): VNode {
  const { open } = useLabPage();
  const own = paths.filter((path) => path.startsWith(`${folder}/`)).sort();
  return (
    <p class="files">
      {own.map((path) => (
        <button type="button" onClick={() => open({ path })}>
          <code>{path.slice(folder.length + 1)}</code>
        </button>
      ))}
    </p>
  );
}

function Api(): VNode {
  const { language } = useSite();
  const { value, error } = useLoaded(() => loadJson<Types>(`${language}/types.json`), []);
  const keys = [
    [shortcut('Enter'), say('runs the tests')],
    [shortcut('E'), say('moves to the editor')],
    ['Esc, Tab', say('leaves the editor')],
    [`F12, ${shortcut(say('click'))}`, say('opens the definition of a name')],
    ['Ctrl+Space', say('completes a name, and imports it if necessary')],
    ['Alt+Enter', say("moves the open timeline to this line's next event")],
    [shortcut('F'), say('searches the file')],
  ];
  return (
    <div class="reading">
      <p>
        {say(
          'These files document everything that you can import. ' +
            'Start with host.ts, which has the clock, the disk and RPCs.',
        )}
      </p>
      {value === undefined ? (
        <Waiting error={error} />
      ) : (
        <FileList
          paths={Object.keys(value.files).filter((path) => !path.includes('/lib/'))}
          folder={API_FOLDER}
        />
      )}
      <h2>{say('Keys')}</h2>
      <table>
        {keys.map(([key, meaning]) => (
          <tr>
            <td>
              <kbd>{key}</kbd>
            </td>
            <td>{meaning}</td>
          </tr>
        ))}
      </table>
    </div>
  );
}

function Solution(): VNode {
  const { lab, solution, showSolution } = useLabPage();
  const [error, setError] = useState<string>();
  const reveal = async (): Promise<void> => {
    const files = await loadJson<Files>(helpAsset('solution', lab.id));
    showSolution(
      Object.fromEntries(Object.entries(files).map(([path, text]) => [`${SOLUTION_FOLDER}/${path}`, text])),
    );
  };
  if (solution !== undefined)
    return (
      <>
        <p>{say('The files open next to yours, and your code stays as it is.')}</p>
        <FileList paths={Object.keys(solution)} folder={SOLUTION_FOLDER} />
        <Afterwards />
      </>
    );
  return (
    <div class="warning">
      <p>
        {say(
          "This is our solution to the whole lab, and you can't unsee it. You'll learn more if you first try the " +
            'hints and the common mistakes, or come back tomorrow. ' +
            'If you take this course for a grade, check its rules first.',
        )}
      </p>
      <button
        type="button"
        class="button"
        onClick={() => void reveal().catch((thrown: unknown) => setError(messageOf(thrown)))}
      >
        {say('Show the solution anyway')}
      </button>
      {error !== undefined && <Waiting error={error} />}
    </div>
  );
}
