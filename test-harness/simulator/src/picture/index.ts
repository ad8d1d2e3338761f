/** Describes a system at a moment as plain data. See "Pictures" in labs/README.md. */
export { sentences } from '@lockstep/sentences';
export { gistOf, kindOf, replyTo } from './gist.ts';
export {
  brief,
  endOf,
  few,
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
export type { Loose } from './layout.ts';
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
  News,
  Offer,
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
