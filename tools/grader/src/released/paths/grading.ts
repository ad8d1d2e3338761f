export { isShown, type Grading } from '../../config/grading.ts';
export { makeGrading, NO_CONFIG, type GradingInput } from '../../make-grading.ts';
