export {
  adjustmentsOf,
  adjustmentsOfLab,
  adjustmentsOfTotal,
  formatArithmetic,
} from './points/arithmetic.ts';
export type { Adjustment } from './points/arithmetic.ts';
export { hold, HOLD_REASONS, type Hold, type HoldReason } from './formats/holds.ts';
export { hasScore } from './points/has-score.ts';
export { otherNotes } from './class/routine-notes.ts';
export { withControlRuns } from './runs/control-runs.ts';
export { comparePoints, groupChanges } from './report/compare.ts';
export type { PointsChange } from './report/compare.ts';
export { copySources } from './export/copy-sources.ts';
export { makeGrading, NO_CONFIG, type GradingInput } from './make-grading.ts';
export type { Grading } from './config/grading.ts';
export { noteOnMoved } from './config/needed-parts.ts';
export type { LabPlan } from './config/plan.ts';
export { findAssignment, forAssignment, type Assignment } from './config/assignments.ts';
export { readGradingConfig, readSecret } from './config/read.ts';
export {
  doubtOnExtraDays,
  doubtsOnLostCorrections,
  doubtsOnLostDays,
  doubtsOnLostResults,
} from './class/history.ts';
export { doubtOnOtherList } from './class/other-list.ts';
export { doubtOnSameUploads } from './class/same-uploads.ts';
export { checkTermDays, notesOnOutdatedTerm, resultsIn } from './config/term-days.ts';
export { describeUnnamedConfigs, doubtsOnUnnamedLists } from './config/unnamed-files.ts';
export { suiteFiles } from './config/suite-files.ts';
export type { ReadConfig } from './config/read.ts';
export { GRADING_VERSION, gradingSchema } from './formats/schema.ts';
export type { GradingConfig, LabConfig } from './formats/schema.ts';
export { BadGrading } from './formats/bad-grading.ts';
export { findSubmissions, labsWithoutWork, NothingToGrade } from './class/submissions.ts';
export type { ClassList, Submission } from './class/submissions.ts';
export { matchClass, meantPerhaps } from './class/match.ts';
export { fullName, fullNameIn, rowsOfStudent } from './class/row-names.ts';
export { causeOf, forTeacher } from './report/cause.ts';
export { findFailingRun } from './failing-run.ts';
export { gradedReplay, homeOptions } from './export/home-commands.ts';
export { compareWithExpected, EXPECTED_VERSION, expectedSchema } from './points/expected.ts';
export type { Difference, Expected } from './points/expected.ts';
export { EXPORT_FORMATS, exportResults } from './export/formats.ts';
export type { ExportFormat } from './export/formats.ts';
export { readExportHistory, writeExportHistory } from './export/export-history.ts';
export { ungradedUploads } from './export/graded-uploads.ts';
export { namedLists } from './config/other-settings.ts';
export { hiddenNames } from './export/for-students.ts';
export type { Exported, ExportInput, GradebookChange } from './export/export-input.ts';
export { gradeClass } from './grade-class.ts';
export { gradeIntoFolder } from './grade-folder.ts';
export { scoreLab } from './score-lab.ts';
export type { ScoringOptions } from './score-lab.ts';
export { classBefore, gradedAgain, isGradedForReal } from './regrade.ts';
export type { FolderGrade, FolderOptions } from './grade-folder.ts';
export { readResults } from './formats/read-results.ts';
export { ResultsFolder } from './output/results-folder.ts';
export type { GradeOptions, GradeProgress } from './grade-class.ts';
export { lateness } from './time/late.ts';
export { previewClass } from './preview.ts';
export type { Preview } from './preview.ts';
export { renderComparisonPage } from './report/comparison-page.tsx';
export type { PageSpeech } from './report/language.ts';
export { renderAnswers, renderSheet } from './report/oral-pages.tsx';
export type { Question, Sheet } from './report/oral-pages.tsx';
export { renderReport } from './report/page.tsx';
export { RESULTS_VERSION, resultsSchema, TIMES_VERSION, timesSchema } from './formats/results.ts';
export type { LabResult, Results, SubmissionResult, TestResult } from './formats/results.ts';
export { withStoredRuns } from './stored-runs/stored-runs.ts';
export { ownCode } from './similarity/own-code.ts';
export type { Baseline, KnownCode, Similarity } from './similarity/similarity.ts';
export { withChosenCommits } from './class/chosen-commits.ts';
export { withCountingAttempts } from './points/counting-attempt.ts';
export { importsOf } from './class/renamed-files.ts';
export { portableSettings } from './config/portable-settings.ts';
export type { Activity } from './grade-options.ts';
