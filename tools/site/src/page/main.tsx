import '../polyfills.ts';
import { render, type VNode } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { QUESTIONS, SHORT_COURSE } from '@lockstep/handouts/course';
import type { Catalogue, Document, LabContent, ShownRun } from '../formats.ts';
import { COURSE_LESSON } from '../lesson/lesson.ts';
import { migrateWebStorage } from '../migrations/web-storage.ts';
import { hasAsset, loadJson } from './assets.ts';
import { SiteContext, useLoaded, useSite } from './context.ts';
import { Home } from './home.tsx';
import { hasLesson } from './lesson/link.ts';
import { Licenses } from './licenses.tsx';
import { LazyPage } from './lazy-page.tsx';
import { Questions, QuestionsLink } from './questions.tsx';
import { HandoutPage, RunDialog } from './reading.tsx';
import { Waiting } from './run-pane.tsx';
import { keepScrollPositions } from './scroll.ts';
import { SharedPage } from './shared.tsx';
import { Stops } from './stops.tsx';
import { LANGUAGES, TopBar } from './top-bar.tsx';
import { setWords } from '@lockstep/viewer/page/words';
import { webStorages, WORKSPACES } from './work.ts';

/** Returns the language in the URL, or else the reader's last choice, or else the browser's language. */
function firstLanguage(): string {
  const chosen = WORKSPACES.note('language');
  const asked =
    new URLSearchParams(location.search).get('lang') ??
    (typeof chosen === 'string' ? chosen : navigator.language);
  return Object.keys(LANGUAGES).find((tag) => tag.slice(0, 2) === asked.slice(0, 2).toLowerCase()) ?? 'en';
}

function App(): VNode {
  const [language, setLanguage] = useState(firstLanguage);
  const [hash, setHash] = useState(location.hash);
  const [shown, setShown] = useState<ShownRun>();
  const [file, setFile] = useState<File>();
  // A plain effect would start listening a frame later, and miss a change before that.
  useLayoutEffect(
    () => addEventListener('hashchange', () => (setHash(location.hash), setShown(undefined))),
    [],
  );
  const { value: site, error } = useLoaded(async () => {
    const catalogue = await loadJson<Catalogue>(`${language}/catalogue.json`);
    setWords(catalogue.words);
    document.documentElement.lang = language;
    return { ...catalogue, language, show: setShown };
  }, [language]);
  if (site === undefined) return <Waiting error={error} />;
  const switchTo = (tag: string): void => {
    history.replaceState(history.state, '', `?lang=${tag}${location.hash}`);
    WORKSPACES.setNote('language', tag);
    setLanguage(tag);
  };
  return (
    <SiteContext.Provider value={site}>
      <TopBar
        hash={hash}
        onOpen={(picked) => (setFile(picked), (location.hash = '#/file'))}
        onSwitch={switchTo}
      />
      <Route key={site.language} hash={hash} file={file} />
      {shown !== undefined && <RunDialog shown={shown} onClose={() => setShown(undefined)} />}
    </SiteContext.Provider>
  );
}

/** Routes are in the URL's fragment, so any static server can host the site at any path. */
function Route({ hash, file }: { readonly hash: string; readonly file: File | undefined }): VNode {
  const { labs, stops = [] } = useSite();
  const [, page, ...path] = hash.split('/').map((piece) => new URLSearchParams(`x=${piece}`).get('x') ?? '');
  const [name] = path;
  const named = labs.find(({ id }) => id === name);
  const isStop = page === SHORT_COURSE && stops.some((stop) => stop.lab === name);
  const asked = page === QUESTIONS ? named?.questions : undefined;
  const question = asked?.find(({ step, canStart }) => canStart && step === path[1])?.step;
  const anchor = path[question === undefined ? 1 : 2];
  const lab = page === 'lab' || isStop || question !== undefined ? named : undefined;
  useEffect(() => void (document.title = lab === undefined ? 'Lockstep' : `${lab.title} · Lockstep`), [lab]);
  if (lab !== undefined)
    return (
      <LazyPage<typeof import('./lab/main.tsx')>
        key={`${page}/${lab.id}/${question}`}
        name="lab-page.js"
        place={anchor}
        show={(module, root, site) => module.showLab(root, site, { lab, anchor, isStop, question })}
        close={(module, root) => module.closeLab(root)}
      />
    );
  const lesson = name || COURSE_LESSON;
  if (page === 'lesson' && hasLesson(lesson))
    return (
      <LazyPage<typeof import('./lesson/main.tsx')>
        key={page}
        name="lesson-page.js"
        place={hash}
        show={(module, root, site) => module.show(root, site, lesson, anchor)}
        close={(module, root) => module.close(root)}
      />
    );
  if (page === 'course' || page === 'go' || (page === SHORT_COURSE && stops.length > 0))
    return <DocumentPage key={page} name={page} anchor={name} />;
  if (page === QUESTIONS) return <Questions />;
  if (page === 'licenses') return <Licenses />;
  if (page === 'playground')
    return (
      <LazyPage<typeof import('./playground/main.tsx')>
        key={page}
        name="playground-page.js"
        place={hash}
        show={(module, root, site) => module.show(root, site, path)}
        close={(module, root) => module.close(root)}
      />
    );
  if (page === 'run') return <SharedPage key={hash} source={hash} />;
  if (page === 'file' && file !== undefined) return <SharedPage key={file} source={file} />;
  return <Home failure={page === 'failure' ? name : undefined} />;
}

function DocumentPage({
  name,
  anchor,
}: {
  readonly name: string;
  readonly anchor: string | undefined;
}): VNode {
  const { language } = useSite();
  const { value, error } = useLoaded(() => loadJson<Document>(`${language}/${name}.json`), []);
  return (
    <main class="home">
      {value === undefined ? <Waiting error={error} /> : <HandoutPage text={value} anchor={anchor} />}
      {value !== undefined && name === SHORT_COURSE && (
        <>
          <Stops />
          <QuestionsLink />
        </>
      )}
    </main>
  );
}

const root = document.getElementById('site') ?? document.body;
const migrate = (): Promise<void> =>
  migrateWebStorage(WORKSPACES, webStorages(), location.href, async (id) =>
    hasAsset(`en/${id}.json`) ? loadJson<LabContent>(`en/${id}.json`) : undefined,
  );
await WORKSPACES.ready;
await migrate();
// An earlier site may still be open in another tab, and have saved more.
addEventListener('focus', () => void migrate());
root.replaceChildren();
render(<App />, root);
keepScrollPositions(root);
