/** Describes a system at a moment as plain data. See "Pictures" in labs/README.md. */
export { sentences } from '@lockstep/sentences';
export { summarizeMessage, kindOf, replyTo } from './message-summary.ts';
export {
  brief,
  endOf,
  pickNodes,
  inGrid,
  isWrongResult,
  label,
  lastOf,
  leftOut,
  nthValue,
  onOval,
  TOKEN_STEP,
  whereTheyDiffer,
  wires,
} from './layout.ts';
export type { UnplacedChip } from './layout.ts';
export type { Painter, Picture, Scene } from './painter.ts';
export type {
  Action,
  Arrow,
  Box,
  Call,
  Chip,
  Film,
  Frame,
  Machine,
  PlaygroundNotice,
  ActionButton,
  Piece,
  Point,
  Row,
  Story,
  Text,
  Token,
  Tone,
  Wire,
} from './parts.ts';
export { circleOf, type Circle } from './plain.ts';
