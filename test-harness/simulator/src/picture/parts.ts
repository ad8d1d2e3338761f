import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';

/* A picture of a system at one moment, as plain data. A painter's texts are sentences, and a film's are English. */

/** A text that a painter writes. A string isn't translated, so use one only for names and values. */
export type Text = string | Sentence;

/** The colours: grey, blue, green, amber and red. */
export const TONES = ['plain', 'active', 'good', 'warn', 'bad'] as const;

/** See {@link TONES}. */
export type Tone = (typeof TONES)[number];

/** A point. Pictures are about 480 units wide, and their small text is 12 units high. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A small labelled thing, such as a log entry, a task or a shard. */
export interface Chip<T = Text> {
  readonly text: T;
  /** A small number after the text, such as a term. */
  readonly sub?: string | undefined;
  /** The tooltip. */
  readonly title?: T | undefined;
  readonly tone?: Tone | undefined;
  /** `solid` is final, `dashed` is pending, `empty` is a free slot, and `bare` has no outline. Default: tinted. */
  readonly look?: 'solid' | 'dashed' | 'empty' | 'bare' | undefined;
}

/** A node, drawn as a disc. */
export interface Machine<T = Text> extends Point {
  readonly kind: 'machine';
  readonly id: NodeId;
  /** A disc of less than 20 shows only its id, and one of less than 30 has no caption. */
  readonly radius: number;
  readonly detail?: T | undefined;
  readonly caption?: T | undefined;
  readonly isCaptionAbove?: boolean | undefined;
  readonly tone?: Tone | undefined;
  readonly isSolid?: boolean | undefined;
  /** Clients are square. */
  readonly isClient?: boolean | undefined;
  /** A row of dots, such as votes. */
  readonly dots?: readonly boolean[] | undefined;
  /** The playground draws the node's latest long timer as a ring. */
  readonly hasTimer?: boolean | undefined;
  /** The film sets this. A node is `cut off` if it can't send to most others. */
  readonly outage?: 'down' | 'paused' | 'cut off' | undefined;
}

/** The link between two machines. */
export interface Wire {
  readonly kind: 'wire';
  readonly id: string;
  readonly ends: readonly [NodeId, NodeId];
  /** The film sets this. */
  readonly isCut?: boolean | undefined;
}

/** A titled area, such as a group of servers or a device. The point is its top left corner. */
export interface Box<T = Text> extends Point {
  readonly kind: 'box';
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly title?: T | undefined;
  readonly tone?: Tone | undefined;
  readonly isRound?: boolean | undefined;
}

/** A chip in the picture. The point is its centre. If a token keeps its id and changes its place, it glides there. */
export interface Token<T = Text> extends Chip<T>, Point {
  readonly kind: 'token';
  readonly id: string;
  readonly width: number;
  readonly isLocked?: boolean | undefined;
}

/** Something that flows, or points at something. */
export interface Arrow {
  readonly kind: 'arrow';
  readonly id: string;
  readonly from: Point;
  readonly to: Point;
  readonly tone?: Tone | undefined;
}

/** A call of a method of the lab's `Cluster`, such as `['crash', 'n1']` or `['world.timeOut', 'n2']`. */
export type Call = readonly [method: string, ...args: readonly unknown[]];

/** Something that a player does. It's data, so that it can be run and also written as a line of a test. */
export interface Action<T = Text> {
  readonly call: Call;
  /** The call that returns the object for `call`, such as `['clerk', 'c1']`. It's made only once. */
  readonly via?: Call | undefined;
  /** Its line in the list of events. */
  readonly says?: T | undefined;
}

/** A button in the playground. */
export interface ActionButton<T = Text> extends Action<T> {
  readonly label: T;
  readonly isOff?: boolean | undefined;
}

/** A line in the table beside the drawing. */
export interface Row<T = Text> {
  readonly kind: 'row';
  /** A row whose id is `row ID` belongs to that node, and the playground adds its Crash button. */
  readonly id: string;
  readonly title: T;
  readonly note?: T | undefined;
  readonly tone?: Tone | undefined;
  readonly chips: readonly Chip<T>[];
  /** Lines the chips up in this many columns, as in a log. */
  readonly columns?: number | undefined;
  readonly offers?: readonly ActionButton<T>[] | undefined;
  /** True if the drawing shows the note and the chips too. The table then keeps them only for screen readers. */
  readonly isInPicture?: boolean | undefined;
  /** The film sets this to the row's position. */
  readonly place?: number | undefined;
}

/** A piece of a picture. Ids are unique within a picture. */
export type Piece<T = Text> = Machine<T> | Wire | Box<T> | Token<T> | Arrow | Row<T>;

/** How a picture differs from the one before it. */
export interface Frame {
  /** Virtual time in µs. */
  readonly atUs: number;
  readonly parts: readonly Piece<string>[];
  /** The ids of the parts that are gone. */
  readonly gone: readonly string[];
}

/** A sentence about something that happened in the playground. */
export interface PlaygroundNotice {
  readonly atMs: number;
  readonly text: string;
  readonly tone: Tone;
}

/** The pictures of one run. */
export interface Film {
  readonly width: number;
  readonly height: number;
  readonly frames: readonly Frame[];
  /** True if the run had too many pictures to keep. A moment then shows an earlier one. */
  readonly isSampled: boolean;
  /** What each message says, by the message's id. Only the playground's films have this. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** What only the playground needs of a run. */
export interface Story {
  readonly news: readonly PlaygroundNotice[];
  /** When each goal was first reached, in ms. A challenge's id is its goal. */
  readonly goals: Readonly<Record<string, number>>;
}
