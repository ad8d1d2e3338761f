import { lessonAsset, lessonIdOf } from '../../lesson/lesson.ts';
import { hasAsset } from '../assets.ts';

/** True if the site has a page at `#/lesson/LAB`. */
export function hasLesson(lab: string): boolean {
  return hasAsset(lessonAsset(lessonIdOf(lab)));
}

/** True if a lab has a lesson of its own. */
export function hasOwnLesson({ id }: { readonly id: string }): boolean {
  return hasAsset(lessonAsset(id));
}
