export { EXIT } from './terminal/exit.ts';
export { run } from './run.ts';
export { suiteReportSchema } from './testing/report/suite-report.ts';
