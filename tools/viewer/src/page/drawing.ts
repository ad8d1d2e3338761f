import type { Role } from '@lockstep/simulator/trace';
import type { Axis } from './axis.ts';
import { barsOf, type Bar } from './bars.ts';
import { burstsOf, type Burst } from './bursts.ts';
import { isFault } from './first-step.ts';
import { everything, type Focus } from './focus.ts';
import { Labels } from './labels.ts';
import { MARKER_RADIUS, spreadMarkers } from './markers.ts';
import type { Message, Run, Span } from './run.ts';
import { deviceMethod } from './step-code.ts';
import { say } from './words.ts';

/** The visible range of the timeline and the size of its canvas. */
export interface Viewport {
  readonly axis: Axis;
  /** The axis position of the left edge. */
  readonly left: number;
  /** Pixels for each unit of the axis. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
}

/** The colours from the page's style sheet. */
export interface Palette {
  readonly ink: string;
  readonly soft: string;
  readonly line: string;
  readonly page: string;
  readonly bad: string;
  readonly some: string;
  readonly accent: string;
  readonly down: string;
  readonly isDark: boolean;
}

/** The space above the lanes, for time labels. */
export const TOP = 20;
/** The space left of the lanes, for node names. */
export const GUTTER = 52;
const LANE = { least: 30, most: 64 };
/** The height that all lanes share. The path's picture is lower, so that a laptop shows its explanation too. */
const ROOM = { everything: 380, path: 210 };
/** The height of a row of operations, including the gap below it. */
const ROW = 12;
/** The arrow of a lost message stops after this share of its way. */
const LOST_AT = 0.6;
/** A message that is lost at once still leans this many pixels, which keeps it clear of the markers. */
const LOST_SLANT = 16;

/** This many messages in one place are drawn as a band. */
const BURST = 4;

/** Returns the height of each lane. */
export function laneHeight(run: Run, { nodes, isPartial }: Focus = everything(run)): number {
  const room = isPartial ? ROOM.path : ROOM.everything;
  return Math.max(LANE.least, Math.min(LANE.most, Math.floor(room / Math.max(1, nodes.length))));
}

/** Height of the whole picture. */
export function pictureHeight(run: Run, focus: Focus = everything(run)): number {
  return TOP + laneHeight(run, focus) * Math.max(1, focus.nodes.length) + 6;
}

/** Pixels from the left edge of the picture. */
export function xOf(atUs: number, { axis, left, scale }: Viewport): number {
  return GUTTER + (axis.positionOf(atUs) - left) * scale;
}

/** Draws a run, except for the cursor. */
export class Drawing {
  readonly #context: CanvasRenderingContext2D;
  readonly #run: Run;
  readonly #view: Viewport;
  readonly #palette: Palette;
  readonly #focus: Focus;
  /** For each of the run's lanes, its position in the picture, or -1 if it's hidden. */
  readonly #rows: readonly number[];
  readonly #messages: readonly Message[];
  readonly #lane: number;
  readonly #fromUs: number;
  readonly #toUs: number;
  /** The bars of the operations that are in view. */
  readonly #bars: readonly Bar[];
  readonly #labels: Labels;
  #bursts: readonly Burst[] = [];

  constructor(
    context: CanvasRenderingContext2D,
    run: Run,
    view: Viewport,
    palette: Palette,
    focus: Focus = everything(run),
  ) {
    this.#context = context;
    this.#run = run;
    this.#view = view;
    this.#palette = palette;
    this.#focus = focus;
    this.#rows = run.lanes.map((node) => focus.nodes.indexOf(node));
    this.#messages = run.messages.filter(
      (one) => focus.shows(one) && this.#hasRow(one.from) && this.#hasRow(one.to),
    );
    this.#labels = new Labels(context, palette.page, {
      left: GUTTER,
      right: view.width,
      top: TOP,
      bottom: view.height,
    });
    this.#lane = laneHeight(run, focus);
    this.#fromUs = view.axis.timeAt(view.left);
    this.#toUs = view.axis.timeAt(view.left + (view.width - GUTTER) / view.scale);
    const seen = run.operations.filter((operation) => this.#isSeen(operation));
    this.#bars = barsOf(seen, Math.floor((this.#lane - 6) / ROW));
  }

  /** @param steps the indexes of the steps on the path to the failure. */
  draw(steps: readonly number[], isNumbered = true): void {
    const { width, height } = this.#view;
    const context = this.#context;
    context.clearRect(0, 0, width, height);
    context.font = '11px system-ui, sans-serif';
    context.textBaseline = 'middle';
    this.#drawTimes();
    this.#drawLanes();
    context.save();
    context.beginPath();
    context.rect(GUTTER, TOP, width - GUTTER, height - TOP);
    context.clip();
    this.#drawRoles();
    this.#drawBands();
    this.#drawOperations();
    const path = new Set(steps.filter((step) => step >= 0));
    this.#drawMessages(path);
    this.#drawMarks(path);
    this.#drawPathMessages(path);
    if (isNumbered) this.#drawNumbers(steps);
    this.#labels.drawSpans();
    this.#drawArrowLabels(path);
    this.#drawDeviceLabels();
    this.#drawBurstLabels();
    context.restore();
    this.#drawNames();
  }

  #x(atUs: number): number {
    return xOf(atUs, this.#view);
  }

  /** The middle of a lane. */
  #y(lane: number): number {
    return TOP + this.#lane * ((this.#rows[lane] ?? -1) + 0.5);
  }

  #hasRow(lane: number): boolean {
    return (this.#rows[lane] ?? -1) >= 0;
  }

  #drawTimes(): void {
    const { width, axis, left, scale } = this.#view;
    const context = this.#context;
    context.fillStyle = this.#palette.soft;
    context.textAlign = 'center';
    let [free, last] = [GUTTER, ''];
    for (let x = GUTTER + 40; x < Math.min(width - 30, this.#x(this.#run.endUs)); x += 20) {
      if (x < free) continue;
      const atUs = axis.timeAt(left + (x - GUTTER) / scale);
      const text = formatTime(atUs, Math.min(1_000, (this.#toUs - this.#fromUs) / 10));
      if (text === last) continue;
      last = text;
      context.fillText(text, x, TOP / 2);
      context.fillRect(x, TOP - 4, 1, 4);
      free = x + 100;
    }
  }

  #drawLanes(): void {
    const context = this.#context;
    context.fillStyle = this.#palette.line;
    for (const node of this.#focus.nodes)
      context.fillRect(GUTTER, Math.round(this.#y(this.#run.lane(node))), this.#view.width - GUTTER, 1);
  }

  #drawNames(): void {
    const context = this.#context;
    context.fillStyle = this.#palette.page;
    context.fillRect(0, TOP, GUTTER - 2, this.#view.height);
    context.fillStyle = this.#palette.ink;
    context.font = '600 12px system-ui, sans-serif';
    context.textAlign = 'right';
    for (const node of this.#focus.nodes)
      context.fillText(node, GUTTER - 8, this.#y(this.#run.lane(node)), GUTTER - 10);
  }

  #isSeen({ lane, fromUs, toUs }: Span): boolean {
    return this.#hasRow(lane) && toUs >= this.#fromUs && fromUs <= this.#toUs;
  }

  /** The rectangle of a span on its lane, at least a pixel wide. */
  #box(span: Span, top: number, height: number): [x: number, y: number, width: number, height: number] {
    const x = Math.max(GUTTER - 2, this.#x(span.fromUs));
    const end = Math.min(this.#view.width + 2, this.#x(span.toUs));
    return [x, this.#y(span.lane) + top, Math.max(1, end - x), height];
  }

  #drawRoles(): void {
    for (const span of this.#run.roles) {
      if (!this.#isSeen(span)) continue;
      const sinceUs = this.#run.rivals.get(span);
      this.#drawRole({ ...span, toUs: sinceUs ?? span.toUs }, false);
      if (sinceUs !== undefined) this.#drawRole({ ...span, fromUs: sinceUs }, true);
    }
  }

  #drawRole(span: Span, isRival: boolean): void {
    const context = this.#context;
    const half = this.#lane / 2 - 3;
    const [x, y, ownWidth, height] = this.#box(span, -half, 2 * half);
    const width = isRival && span.toUs >= this.#run.endUs ? this.#view.width - x : ownWidth;
    const role = this.#run.role(span.text);
    context.fillStyle = roleColour(role, this.#palette.isDark, isRival);
    context.fillRect(x, y, width, height);
    const colour = role.leads ? this.#palette.ink : this.#palette.soft;
    if (!role.name.startsWith('follower') && role.name !== 'not leader')
      this.#labels.addSpan({ texts: [say(span.text)], x, y: y + 7, width, colour });
  }

  #drawBands(): void {
    const context = this.#context;
    const half = this.#lane / 2 - 3;
    for (const band of this.#run.bands) {
      if (!this.#isSeen(band)) continue;
      const isWhole = band.kind !== 'cut';
      const [x, y, width, height] = this.#box(band, isWhole ? -half : half - 3, isWhole ? 2 * half : 3);
      context.fillStyle = isWhole ? this.#palette.down : this.#palette.some;
      context.fillRect(x, y, width, height);
      const texts = [say(band.text), ...(isWhole ? [] : [say('cut off')])];
      const colour = isWhole ? this.#palette.ink : this.#palette.some;
      this.#labels.addSpan({ texts, x, y: isWhole ? this.#y(band.lane) : y - 6, width, colour });
    }
  }

  #barBox(bar: Bar): [x: number, y: number, width: number, height: number] {
    return this.#box(bar, -this.#lane / 2 + 3 + bar.row * ROW, ROW - 1);
  }

  #drawOperations(): void {
    const context = this.#context;
    context.fillStyle = this.#palette.accent;
    for (const bar of this.#bars) {
      const [x, y, width, height] = this.#barBox(bar);
      context.globalAlpha = bar.count > 1 ? 0.4 : 0.25;
      context.fillRect(x, y, Math.max(1, width - 1), height);
      const text = bar.count > 1 ? say('{1} operations', bar.count) : bar.text;
      const texts = [text, text.replace(/\(.*/s, '')];
      this.#labels.addSpan({ texts, x, y: y + height / 2 + 0.5, width, colour: this.#palette.ink, size: 10 });
    }
    context.globalAlpha = 1;
  }

  /** A burst is drawn as one band, which also bounds the work for long runs. */
  #drawMessages(path: ReadonlySet<number>): void {
    const context = this.#context;
    const strokes = new Map<string, Path2D>();
    const seen = this.#messages.filter(
      ({ sentUs, endUs, setOff }) => endUs >= this.#fromUs && sentUs <= this.#toUs && !path.has(setOff),
    );
    const bursts = burstsOf(seen, (atUs) => Math.round(this.#x(atUs)));
    this.#bursts = bursts.filter(({ messages }) => messages.length >= BURST);
    context.globalAlpha = this.#bursts.length > 20 ? 0.1 : 0.22;
    for (const { first, startLeft, startRight, endLeft, endRight } of this.#bursts) {
      const [from, to] = [this.#y(first.from), this.#endY(first)];
      context.fillStyle = this.#colourOf(first);
      context.fill(
        new Path2D(`M${startLeft - 2} ${from}H${startRight + 2}L${endRight + 2} ${to}H${endLeft - 2}Z`),
      );
    }
    for (const message of bursts.flatMap(({ messages }) => (messages.length < BURST ? messages : []))) {
      const colour = this.#colourOf(message);
      const stroke = strokes.getOrInsertComputed(colour, () => new Path2D());
      this.#arrow(stroke, message, this.#x(message.sentUs), this.#x(message.endUs), bursts.length < 1500);
    }
    context.lineWidth = 1;
    context.globalAlpha =
      bursts.length > 1500 ? 0.25 : bursts.length > 300 || this.#focus.isPartial ? 0.5 : 0.8;
    for (const [colour, stroke] of strokes) {
      context.strokeStyle = colour;
      context.stroke(stroke);
    }
    context.globalAlpha = 1;
  }

  /** Counts the messages of the largest bursts. */
  #drawBurstLabels(): void {
    const largest = this.#bursts.toSorted((a, b) => b.messages.length - a.messages.length).slice(0, 8);
    for (const { first, messages, startLeft, startRight, endLeft, endRight } of largest) {
      const from = { x: (startLeft + startRight) / 2, y: this.#y(first.from) };
      const to = { x: (endLeft + endRight) / 2, y: this.#endY(first) };
      this.#labels.tag(`${messages.length} × ${labelOf(first)}`, from, to, this.#colourOf(first));
    }
  }

  #endY({ from, to, fate }: Message): number {
    return this.#y(from) + (this.#y(to) - this.#y(from)) * (fate === 'lost' ? LOST_AT : 1);
  }

  #colourOf({ fate, isCopy }: Message): string {
    return fate === 'delivered' && !isCopy ? this.#palette.soft : this.#palette.some;
  }

  #arrow(stroke: Path2D, message: Message, start: number, end: number, hasHead: boolean): void {
    const [from, to] = [this.#y(message.from), this.#y(message.to)];
    const isLost = message.fate === 'lost';
    const y = this.#endY(message);
    const x = isLost ? Math.max(end, start + LOST_SLANT) : end;
    stroke.moveTo(start, from);
    stroke.lineTo(x, y);
    if (isLost) {
      stroke.moveTo(x - 3, y - 3);
      stroke.lineTo(x + 3, y + 3);
      stroke.moveTo(x + 3, y - 3);
      stroke.lineTo(x - 3, y + 3);
    } else if (hasHead) {
      const angle = Math.atan2(to - from, end - start);
      for (const turn of [-0.45, 0.45]) {
        stroke.moveTo(x, y);
        stroke.lineTo(x - 6 * Math.cos(angle + turn), y - 6 * Math.sin(angle + turn));
      }
    }
  }

  /** Marks the nodes' events, with at most one mark per pixel of a lane. */
  #drawMarks(path: ReadonlySet<number>): void {
    const context = this.#context;
    const last = new Map<number, number>();
    const first = this.#run.stepAt(this.#fromUs);
    const end = this.#run.stepAt(this.#toUs);
    for (let i = first; i <= end; i++) {
      const step = this.#run.steps[i];
      const lane = this.#run.lane(step?.node);
      if (step === undefined || !this.#hasRow(lane)) continue;
      const x = Math.round(this.#x(step.opener.atUs));
      if (last.get(lane) === x) continue;
      const isBad = step.events.some(({ kind }) => kind === 'threw' || kind === 'violation');
      if (this.#focus.isPartial && !isBad && !path.has(i) && !path.has(this.#run.causeOf(i))) continue;
      last.set(lane, x);
      context.fillStyle = isBad ? this.#palette.bad : this.#palette.ink;
      const radius = isBad ? 4 : step.changes.length > 0 ? 2.5 : 1.5;
      context.beginPath();
      context.arc(x, this.#y(lane), radius, 0, 7);
      context.fill();
    }
  }

  /** Draws the messages that triggered a step on the path, and those that its steps sent in vain. */
  #drawPathMessages(path: ReadonlySet<number>): void {
    const context = this.#context;
    context.lineWidth = 2;
    for (const message of this.#messages) {
      const isLost = message.fate === 'lost';
      if (!path.has(isLost ? message.sentBy : message.setOff)) continue;
      context.strokeStyle = isLost ? this.#palette.some : this.#palette.accent;
      const stroke = new Path2D();
      this.#arrow(stroke, message, this.#x(message.sentUs), this.#x(message.endUs), true);
      context.stroke(stroke);
    }
  }

  /** Names the messages of the path, the latest first, and then those that its steps sent in vain. */
  #drawArrowLabels(path: ReadonlySet<number>): void {
    const { accent, some } = this.#palette;
    const arrived = this.#messages.filter(({ setOff }) => path.has(setOff)).reverse();
    const lost = this.#messages.filter(({ fate, sentBy }) => fate === 'lost' && path.has(sentBy));
    for (const message of [...arrived, ...new Map(lost.map((one) => [one.sentBy, one])).values()]) {
      const isLost = message.fate === 'lost';
      const from = { x: this.#x(message.sentUs), y: this.#y(message.from) };
      const to = { x: this.#x(message.endUs), y: this.#endY(message) };
      if (isLost) {
        // A label on such a short arrow would hide it.
        const x = Math.max(to.x, from.x + LOST_SLANT) + 4;
        this.#labels.reserve({ x: x - 5, y: (from.y + to.y) / 2, width: 8, height: Math.abs(to.y - from.y) });
        this.#labels.tag(labelOf(message), { ...from, x }, { ...to, x }, some);
      } else this.#labels.tag(labelOf(message), from, to, accent);
    }
  }

  /** Devices have no lane, so the path's calls to them are named below their markers. */
  #drawDeviceLabels(): void {
    const run = this.#run;
    for (const { sequence, atUs, node } of run.view.why.filter(({ kind }) => kind === 'device')) {
      const event = run.steps[run.stepOf(sequence)]?.events.find((one) => one.sequence === sequence);
      const place = { x: this.#x(atUs), y: this.#y(run.lane(node)) + 2 * MARKER_RADIUS };
      this.#labels.tag(deviceMethod(event?.text ?? ''), place, place, this.#palette.accent);
    }
  }

  /** Labels the steps on the path with their numbers in the list. */
  #drawNumbers(steps: readonly number[]): void {
    const context = this.#context;
    const { accent, bad, page } = this.#palette;
    context.textAlign = 'center';
    context.font = 'bold 10px system-ui, sans-serif';
    const markers = steps.flatMap((index, i) => {
      const step = this.#run.steps[index];
      // If several list items belong to one step, show the last number.
      if (step === undefined || steps[i + 1] === index) return [];
      const lane = this.#run.lane(step.node ?? this.#run.view.why[i]?.node);
      return [{ i, x: this.#x(step.opener.atUs), y: this.#hasRow(lane) ? this.#y(lane) : TOP + 9 }];
    });
    for (const { i, x, y } of spreadMarkers(markers, GUTTER, this.#view.width)) {
      this.#labels.reserve({ x, y, width: 2 * MARKER_RADIUS, height: 2 * MARKER_RADIUS });
      context.fillStyle = isFault(this.#run, i) ? bad : accent;
      context.beginPath();
      context.arc(x, y, MARKER_RADIUS, 0, 7);
      context.fill();
      context.fillStyle = page;
      context.fillText(String(i + 1), x, y + 0.5);
    }
  }
}

function labelOf({ method = '', isReply, fate }: Message): string {
  const name = method.slice(method.lastIndexOf('.') + 1);
  const text = isReply ? say('{1} reply{2}', name, '') : name;
  return fate === 'lost' ? say('{1} lost', text) : text;
}

/** Formats a time in ms, with enough decimals to distinguish times `stepUs` apart. */
export function formatTime(atUs: number, stepUs: number): string {
  const decimals = stepUs >= 10_000 ? 0 : stepUs >= 1_000 ? 1 : stepUs >= 100 ? 2 : 3;
  return `${(atUs / 1000).toFixed(decimals)} ms`;
}

/** As in the playground, leaders are green, candidates amber and rival leaders red. Shades alternate by term. */
export function roleColour({ name, leads, epoch }: Role, isDark: boolean, isRival = false): string {
  const shade = (epoch % 2) * 4;
  if (isRival) return isDark ? 'hsl(4 50% 32%)' : 'hsl(4 85% 84%)';
  if (leads) return `hsl(145 42% ${isDark ? 17 + shade : 88 - shade}%)`;
  if (name.startsWith('candidate'))
    return isDark ? `hsl(38 35% ${15 + shade}%)` : `hsl(38 80% ${93 - shade}%)`;
  return `hsl(215 15% ${isDark ? 15 : 95}%)`;
}
