/* The entry point of the module with a lab's page. It has its own copy of Preact, so it renders into its own root. */
import { setWords } from '@lockstep/viewer/page/words';
import { render, type VNode } from 'preact';
import { stopId, type LabContent, type LabSummary } from '../../formats.ts';
import { loadJson, loadText } from '../assets.ts';
import { SiteContext, useLoaded, useSite, type Site } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { loadCompiler } from '../runner.ts';
import { questionContent } from './one-step.ts';
import { stepPages } from './outline.ts';
import { LAB_STYLE } from './style.ts';
import { Workbench } from './workbench.tsx';
import { loadWorkedSteps } from './worked.tsx';

document.head.append(Object.assign(document.createElement('style'), { textContent: LAB_STYLE }));

interface Address {
  readonly lab: LabSummary;
  readonly anchor: string | undefined;
  readonly isStop: boolean;
  /** The step, if the address is a question's. */
  readonly question: string | undefined;
}

/** Shows a lab in `root`, or moves to another of its pages. */
export function showLab(root: Element, site: Site, address: Address): void {
  setWords(site.words);
  render(
    <SiteContext.Provider value={site}>
      <Lab {...address} />
    </SiteContext.Provider>,
    root,
  );
}

/** Stops the lab's tests, and saves the student's place. */
export function closeLab(root: Element): void {
  render(null, root);
}

function Lab({ lab, anchor, isStop, question }: Address): VNode {
  const { language } = useSite();
  const load = (id: string): Promise<LabContent> => loadJson(`${language}/${id}.json`);
  const layers = lab.layers.map((id) => lab.standIns?.[id] ?? id);
  const loadOwn = async (): Promise<LabContent> => {
    if (question === undefined) return load(isStop ? stopId(lab.id) : lab.id);
    const [whole, steps] = await Promise.all([load(lab.id), loadWorkedSteps(lab.id)]);
    // A course may have released only the steps before the question.
    const before = stepPages(whole).find((_, i, pages) => pages[i + 1]?.step.id === question)?.step.id;
    return questionContent(
      lab.id,
      whole,
      question,
      steps.find(({ id }) => id === before)?.after ?? whole.starter,
    );
  };
  const { value, error } = useLoaded(async () => {
    const contents = await Promise.all([loadOwn(), ...layers.map(load)]);
    // The part of the page that needs a file tries again, and reports a failure.
    loadAhead(lab.id, language).catch(() => undefined);
    return contents;
  }, []);
  if (value === undefined) return <Waiting error={error} />;
  const [content, ...below] = value;
  return <Workbench lab={lab} anchor={anchor} content={content} below={below} />;
}

/** Loads what the first test needs, in the order of use, so that the connection never waits for the page. */
async function loadAhead(lab: string, language: string): Promise<void> {
  await Promise.all([loadText('editor.js'), loadText(`${language}/types.json`)]);
  await loadCompiler();
  await loadText(`lab-${lab}.js`);
}
