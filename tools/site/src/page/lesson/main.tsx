/* The entry point of the module with the lessons. It has its own copy of Preact, so it renders into its own root. */
import { setWords } from '@lockstep/viewer/page/words';
import { render, type VNode } from 'preact';
import { lessonAsset, lessonIdOf, type RecordedLesson } from '../../lesson/lesson.ts';
import { hasAsset, loadJson } from '../assets.ts';
import { SiteContext, useLoaded, useSite, type Site } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { LessonPage } from './page.tsx';
import { LESSON_STYLE } from './style.ts';

document.head.append(Object.assign(document.createElement('style'), { textContent: LESSON_STYLE }));

/** Shows the page at `#/lesson/ID/SCENE` in `root`. */
export function show(root: Element, site: Site, id: string, scene = ''): void {
  render(
    <SiteContext.Provider value={site}>
      <Loaded key={id} id={id} scene={Number.parseInt(scene, 10) || 1} />
    </SiteContext.Provider>,
    root,
  );
}

/** Removes the page from `root`. */
export function close(root: Element): void {
  render(null, root);
}

function Loaded({ id, scene }: { readonly id: string; readonly scene: number }): VNode {
  const { language, words } = useSite();
  const { value: lesson, error } = useLoaded(async () => {
    setWords(words);
    const translations = lessonAsset(lessonIdOf(id), language);
    const [recorded, own] = await Promise.all([
      loadJson<RecordedLesson>(lessonAsset(lessonIdOf(id))),
      hasAsset(translations) ? loadJson<Record<string, string>>(translations) : {},
    ]);
    setWords({ ...words, ...own });
    return recorded;
  }, []);
  if (lesson === undefined) return <Waiting error={error} />;
  return <LessonPage id={id} lesson={lesson} index={Math.max(1, Math.min(scene, lesson.clips.length)) - 1} />;
}
