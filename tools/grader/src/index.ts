export {
  adjustmentsOf,
  adjustmentsOfLab,
  adjustmentsOfTotal,
  formatArithmetic,
} from './settle/arithmetic.ts';
export type { Adjustment } from './settle/arithmetic.ts';
export { hold, HOLD_REASONS, type Hold, type HoldReason } from './formats/holds.ts';
export { hasScore } from './score/has-score.ts';
export { otherNotes } from './read/download/routine-notes.ts';
export { withControlRuns } from './run/control-runs.ts';
export { comparePoints, groupChanges } from './publish/report/compare.ts';
export type { PointsChange } from './publish/report/compare.ts';
export { checkSourcesFolder, copySources } from './publish/export/copy-sources.ts';
export { makeGrading, NO_CONFIG, type GradingInput } from './grade/make-grading.ts';
export type { Grading } from './read/grading.ts';
export { noteOnMoved } from './settings/needed-parts.ts';
export type { LabPlan } from './settings/plan.ts';
export { findAssignment, forAssignment, type Assignment } from './settings/assignments.ts';
export { readGradingConfig, readSecret } from './settings/read-settings.ts';
export {
  doubtOnExtraDays,
  doubtsOnLostCorrections,
  doubtsOnLostDays,
  doubtsOnLostResults,
} from './reconcile/history.ts';
export { doubtOnOtherList } from './reconcile/other-list.ts';
export { doubtOnSameUploads } from './reconcile/same-uploads.ts';
export { checkTermDays, notesOnOutdatedTerm, resultsIn } from './read/lists/term-days.ts';
export { describeUnnamedConfigs, doubtsOnUnnamedLists } from './read/lists/unnamed-files.ts';
export { suiteFiles } from './settings/suite-files.ts';
export type { ReadConfig } from './settings/read-settings.ts';
export { GRADING_VERSION, gradingSchema } from './formats/schema.ts';
export type { GradingConfig, LabConfig } from './formats/schema.ts';
export { GradingError } from './formats/grading-error.ts';
export { findSubmissions, labsWithoutWork, NothingToGrade } from './read/download/submissions.ts';
export type { ClassList } from './read/download/submissions.ts';
export type { Submission } from './formats/submission.ts';
export { matchClass, suggestStudents } from './reconcile/match.ts';
export { fullName, fullNameIn, rowsOfStudent } from './formats/row-names.ts';
export { causeOf, forTeacher } from './publish/report/cause.ts';
export { findFailingRun } from './grade/failing-run.ts';
export { gradedReplay, localOptions } from './publish/export/local-commands.ts';
export { compareWithExpected, EXPECTED_VERSION, expectedSchema } from './score/expected.ts';
export type { Difference, Expected } from './score/expected.ts';
export { EXPORT_FORMATS, exportResults } from './publish/export/formats.ts';
export type { ExportFormat } from './publish/export/formats.ts';
export { readExportHistory, writeExportHistory } from './publish/export/export-history.ts';
export { ungradedUploads } from './publish/export/graded-uploads.ts';
export { namedLists } from './settings/other-settings.ts';
export { hiddenNames } from './publish/export/for-students.ts';
export type { ExportedFile, ExportInput, GradebookChange } from './publish/export/export-input.ts';
export { gradeClass } from './grade/grade-class.ts';
export { gradeIntoFolder } from './grade/grade-folder.ts';
export { scoreLab } from './score/score-lab.ts';
export type { ScoringOptions } from './score/score-lab.ts';
export { previousClassResults, resultsToUpdate, isGradedForReal } from './grade/regrade.ts';
export type { FolderGrade, FolderOptions } from './grade/grade-folder.ts';
export { rowInEnglish, toStoredResults } from './formats/phrases.ts';
export { firstLine } from './formats/texts.ts';
export { readResults } from './formats/read-results.ts';
export { checkResultsFolder } from './publish/folder/own-files.ts';
export { ResultsFolder } from './publish/folder/results-folder.ts';
export { lateness } from './time/late.ts';
export { previewClass } from './grade/preview.ts';
export type { Preview } from './grade/preview.ts';
export { renderComparisonPage } from './publish/report/comparison-page.tsx';
export type { PageLocalizer } from './publish/report/language.ts';
export { renderAnswers, renderSheet } from './publish/report/oral-pages.tsx';
export type { Question, Sheet } from './publish/report/oral-pages.tsx';
export { renderReport } from './publish/report/page.tsx';
export { RESULTS_VERSION, resultsSchema, TIMES_VERSION, timesSchema } from './formats/results.ts';
export type { LabResult, Results, SubmissionResult, TestResult } from './formats/results.ts';
export { withStoredRuns } from './run/stored/stored-runs.ts';
export { ownCode } from './similarity/own-code.ts';
export type { Baseline, KnownCode, Similarity } from './similarity/similarity.ts';
export { withChosenCommits } from './reconcile/chosen-commits.ts';
export { withCountingAttempts } from './reconcile/counting-attempt.ts';
export { importsOf } from './read/download/renamed-files.ts';
export { portableSettings } from './settings/portable-settings.ts';
export type { Activity, GradeOptions, GradeProgress } from './score/grade-options.ts';
