/** A rectangle, by its centre and its size in pixels. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

type Point = Pick<Box, 'x' | 'y'>;

/** The places to try along an arrow, from its middle outwards. */
const SHARES = [0.5, 0.75, 0.25, 0.62, 0.38, 0.88, 0.12];
const HEIGHT = 13;

/** Finds room for a label on an arrow or right beside it. Returns `undefined` if every place is taken. */
export function placeLabel(from: Point, to: Point, width: number, taken: readonly Box[]): Box | undefined {
  return [0, -1, 1]
    .flatMap((side) =>
      SHARES.map((share) => ({
        x: from.x + (to.x - from.x) * share + (side * width) / 2,
        y: from.y + (to.y - from.y) * share,
        width,
        height: HEIGHT,
      })),
    )
    .find((box) => !taken.some((other) => collide(box, other)));
}

function collide(a: Box, b: Box): boolean {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;
}

/** The name of a role, an outage or an operation. It may stand anywhere along its span. */
export interface SpanLabel {
  /** The first text that fits is drawn. */
  readonly texts: readonly string[];
  /** The span's left end, and the text's middle. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly colour: string;
  readonly size?: number;
}

/** The step by which a label slides along its span, and the most steps that it tries. */
const SLIDE = { pixels: 12, times: 40 };

/** Draws a timeline's texts. A text that has no free place is left out, so none covers another. */
export class Labels {
  readonly #context: CanvasRenderingContext2D;
  readonly #background: string;
  readonly #taken: Box[];
  readonly #spans: SpanLabel[] = [];

  constructor(
    context: CanvasRenderingContext2D,
    background: string,
    { left, right, top, bottom }: Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>,
  ) {
    this.#context = context;
    this.#background = background;
    this.#taken = [
      ...[left, right].map((x) => ({ x, y: 0, width: 0, height: Infinity })),
      ...[top, bottom].map((y) => ({ x: 0, y, width: Infinity, height: 0 })),
    ];
  }

  /** Keeps all later texts out of a place. */
  reserve(box: Box): void {
    this.#taken.push(box);
  }

  /** Remembers a label until {@link drawSpans}, because the numbered markers get their places first. */
  addSpan(label: SpanLabel): void {
    if (label.width >= 2 * SLIDE.pixels) this.#spans.push(label);
  }

  /** Draws the spans' labels, with an outline that keeps them readable over the messages. */
  drawSpans(): void {
    const context = this.#context;
    Object.assign(context, {
      textAlign: 'center',
      strokeStyle: this.#background,
      lineWidth: 2,
      lineJoin: 'round',
    });
    for (const span of this.#spans) {
      context.font = `${span.size ?? 11}px system-ui, sans-serif`;
      context.fillStyle = span.colour;
      span.texts.some((text) => {
        const box = this.#placeAlong(span, context.measureText(text).width + 2);
        if (box === undefined) return false;
        this.#taken.push(box);
        context.strokeText(text, box.x, box.y);
        context.fillText(text, box.x, box.y);
        return true;
      });
    }
  }

  /** Draws a text on an arrow, or beside it. */
  tag(text: string, from: Point, to: Point, colour: string): void {
    const context = this.#context;
    context.font = '11px system-ui, sans-serif';
    context.textAlign = 'center';
    const box = placeLabel(from, to, context.measureText(text).width + 6, this.#taken);
    if (box === undefined || text === '') return;
    this.#taken.push(box);
    context.fillStyle = this.#background;
    context.beginPath();
    context.roundRect(box.x - box.width / 2, box.y - box.height / 2, box.width, box.height, 4);
    context.fill();
    context.fillStyle = colour;
    context.fillText(text, box.x, box.y + 0.5);
  }

  #placeAlong({ x, y, width: room, size = 11 }: SpanLabel, width: number): Box | undefined {
    for (let i = 0; i < SLIDE.times && 4 + i * SLIDE.pixels + width <= room; i++) {
      const box = { x: x + 4 + i * SLIDE.pixels + width / 2, y, width, height: size + 1 };
      if (!this.#taken.some((other) => collide(box, other))) return box;
    }
    return undefined;
  }
}
