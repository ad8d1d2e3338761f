import { QUESTIONS, SHORT_COURSE } from '@lockstep/handouts/course';
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { COURSE_LESSON } from '../lesson/lesson.ts';
import { hasAsset } from './assets.ts';
import { useSite } from './context.ts';
import { hasLesson } from './lesson/link.ts';
import { OfflineStatus } from './offline.tsx';
import { Picker } from './picker.tsx';
import { useLabsWithQuestions } from './questions.tsx';
import { SaveWarning } from './save-warning.tsx';

/** The site's languages by tag, each under its own name. */
export const LANGUAGES: Readonly<Record<string, string>> = { en: 'English', 'zh-CN': '简体中文' };

interface Props {
  readonly hash: string;
  readonly onOpen: (file: File | undefined) => void;
  readonly onSwitch: (language: string) => void;
}

/**
 * The bar above every page. In a narrow window, its links move into a menu. The languages stay outside, for a reader
 * who can't read the word "Menu".
 */
export function TopBar({ hash, onOpen, onSwitch }: Props): VNode {
  const { language } = useSite();
  return (
    <nav class="bar top">
      <span class="skip-slot" />
      <a class="brand" href="#/">
        <svg viewBox="0 0 20 20" aria-hidden="true">
          <circle cx="10" cy="5" r="4.5" />
          <circle cx="4.5" cy="14.5" r="4.5" opacity=".7" />
          <circle cx="15.5" cy="14.5" r="4.5" opacity=".4" />
        </svg>
        Lockstep
      </a>
      <button type="button" class="opens-top-menu" popovertarget="top-menu">
        {say('Menu')}
      </button>
      <div id="top-menu" popover="auto" onClick={({ currentTarget }) => currentTarget.hidePopover()}>
        <Links hash={hash} />
        <span class="last" />
        <OfflineStatus />
        <Picker label={say('Open a run')} accept=".json,.txt,.url" onPick={([picked]) => onOpen(picked)} />
      </div>
      {Object.entries(LANGUAGES).map(
        ([tag, name]) =>
          tag !== language && (
            <button type="button" lang={tag} onClick={() => onSwitch(tag)}>
              {name}
            </button>
          ),
      )}
      <SaveWarning />
    </nav>
  );
}

function Links({ hash }: { readonly hash: string }): VNode {
  const { labs, stops = [] } = useSite();
  const lab = labs.find(({ id }) => id === /^#\/(?:lab|lesson|playground)\/([^/]*)/.exec(hash)?.[1]);
  const hasQuestions = useLabsWithQuestions().length > 0;
  const lesson = lab?.id ?? COURSE_LESSON;
  const link = (href: string, label: string): VNode => (
    <a href={href} aria-current={`${hash}/`.startsWith(`${href}/`) ? 'page' : undefined}>
      {label}
    </a>
  );
  return (
    <>
      {hasAsset('en/course.json') && link('#/course', say('Course'))}
      {!lab && stops.length > 0 && link(`#/${SHORT_COURSE}`, say('Short course'))}
      {hasQuestions && link(`#/${QUESTIONS}`, say('Questions'))}
      {lab && link(`#/lab/${lab.id}`, lab.title)}
      {hasLesson(lesson) && link(`#/lesson/${lesson}`, say('Lesson'))}
      {link(lab ? `#/playground/${lab.id}` : '#/playground', say('Playground'))}
      {hasAsset('en/go.json') && link('#/go', say('In Go'))}
    </>
  );
}
