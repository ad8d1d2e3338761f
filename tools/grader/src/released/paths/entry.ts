export {
  COURSE,
  locateEntry,
  misplacedWork,
  UNREADABLE_WORK,
  workFolder,
  type Located,
} from '@lockstep/runs';
