import type { Verdict } from '../check.ts';
import type { Operation } from '../model.ts';

/** One operation in the picture. */
export interface Bar {
  readonly operation: Operation<unknown, unknown>;
  readonly text: string;
  /** The index of its key. */
  readonly key: number;
  /** True if it is part of the contradiction. */
  readonly isCore: boolean;
  /** A possible linearization point, and its position in the key's order. */
  readonly effect: { readonly at: number; readonly place: number } | undefined;
}

/** The data for the page. */
export interface Picture {
  readonly title: string;
  readonly model: string;
  readonly verdict: Verdict['verdict'];
  readonly sentence: string;
  readonly note: string;
  readonly keys: readonly string[];
  /** In the order of their calls. */
  readonly bars: readonly Bar[];
  /** The time of the return that breaks the history. */
  readonly brokenAt: number | undefined;
}

/**
 * Renders the page. Bars are positioned in percent, so zooming only changes the plot's width. The script draws only
 * the bars that are in view.
 */
export function pageFor(picture: Picture): string {
  const { title, model, verdict, sentence, note, keys, bars } = picture;
  const axis = new Axis(bars);
  const lanes = lanesOf(bars);
  const options = keys.map((key, number) => `<option value="${number}">${escape(key || '(none)')}</option>`);
  const drawn = JSON.stringify(lanes.map((lane) => lane.bars.map((bar) => drawBar(bar, axis))));
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(title)}</title>
<style>${STYLE}</style>
</head>
<body>
<header>
<div class="line"><span class="badge ${verdict}">${verdict}</span>
<h1>${escape(title)}</h1><span class="dim">model ${escape(model)}</span>
<span class="tools"><label${keys.length < 2 ? ' hidden' : ''}>key
<select id="key"><option value="">all</option>${options.join('')}</select></label>
<button id="whole" title="Show everything (0)">whole</button>
<button id="violation" title="Show the contradiction (v)"${sentence === '' ? ' hidden' : ''}>violation</button>
<button id="theme" title="Light or dark">theme</button></span></div>
<p>${escape(sentence)}</p>
<p class="dim">${escape(note)}</p>
<p class="dim line"><i></i>operation <i class="open"></i>never returned <i class="core"></i>contradiction
<i class="point"></i>linearization point
<span class="tools">wheel: zoom · drag: move · shift+wheel: sideways · click: follow a key</span></p>
</header>
<main id="view" tabindex="0" aria-label="The operations of each client over time">
<div id="plot" data-first="${axis.first}" data-span="${axis.span}">
<div id="times"><b>client</b><span></span></div>${drawWindow(picture, axis)}
${lanes.map(({ name }) => `<div class="lane"><b>${escape(name)}</b><span></span></div>`).join('\n')}
</div></main>
<script type="application/json" id="bars">${drawn}</script>
<script>${SCRIPT}</script>
</body>
</html>
`;
}

/** Maps times to positions on the plot, in percent. */
class Axis {
  readonly first: number;
  readonly span: number;

  constructor(bars: readonly Bar[]) {
    const times = bars.flatMap(({ operation: { call, ret } }) => [call, ret ?? call]);
    this.first = times.reduce((least, time) => Math.min(least, time), times[0] ?? 0);
    const last = times.reduce((most, time) => Math.max(most, time), this.first);
    // Leave room at the end to show operations that never returned.
    this.span = (last - this.first || 1) * 1.02;
  }

  place(time: number): number {
    return Number(((100 * (time - this.first)) / this.span).toFixed(7));
  }
}

/** Gives each client a lane, plus extra lanes if its operations overlap. */
function lanesOf(bars: readonly Bar[]): { readonly name: string; readonly bars: readonly Bar[] }[] {
  const clients = new Map<string, { until: number; readonly bars: Bar[] }[]>();
  for (const bar of bars) {
    const { client, call, ret } = bar.operation;
    const lanes = clients.getOrInsert(String(client), []);
    let lane = lanes.find(({ until }) => until <= call);
    if (lane === undefined) lanes.push((lane = { until: call, bars: [] }));
    // A client moves on after an operation that never returned, so its lane can be reused.
    lane.until = ret ?? call;
    lane.bars.push(bar);
  }
  return [...clients]
    .toSorted(([a], [b]) => Number(a) - Number(b) || (a < b ? -1 : 1))
    .flatMap(([client, lanes]) =>
      lanes.map((lane, nth) => ({ name: nth === 0 ? client : '', bars: lane.bars })),
    );
}

/** A bar's data for the script: its ends and linearization point in percent, and its labels as HTML. */
type DrawnBar = readonly [
  left: number,
  right: number,
  key: number,
  kind: string,
  at: number | null,
  title: string,
];

function drawBar({ operation: { client, call, ret }, text, key, isCore, effect }: Bar, axis: Axis): DrawnBar {
  const about = [
    text,
    `client ${client} · from ${call}${ret === undefined ? ', never returned' : ` to ${ret}`}`,
    effect === undefined
      ? 'no linearization point in the explained prefix'
      : `takes effect at ${effect.at}, at position ${effect.place} for its key`,
    ...(isCore ? ['part of the contradiction'] : []),
  ];
  const kind = `${isCore ? 'core' : ''} ${ret === undefined ? 'open' : ''}`.trim();
  const right = ret === undefined ? 100 : axis.place(ret);
  const at = effect === undefined ? null : axis.place(effect.at);
  return [axis.place(call), right, key, kind, at, escape(about.join('\n'))];
}

/** Highlights the time from the contradiction's first call to the return that breaks the history. */
function drawWindow({ bars, brokenAt }: Picture, axis: Axis): string {
  const core = bars.filter(({ isCore }) => isCore);
  const [first] = core;
  if (first === undefined) return '';
  const left = axis.place(first.operation.call);
  const last = brokenAt ?? Math.max(...core.map(({ operation: { call, ret } }) => ret ?? call));
  return `<div id="window" style="left:${left}%;width:${axis.place(last) - left}%"></div>`;
}

function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

/** Colors follow the system's light or dark mode, unless the reader picks one. */
const STYLE = `
:root { color-scheme: light dark; --bg: light-dark(#fff, #14171d); --fg: light-dark(#1c2330, #e6e9ef);
  --dim: light-dark(#667085, #98a2b3); --line: light-dark(#e4e7ec, #2b313b); --band: light-dark(#1c23300a, #e6e9ef0a);
  --bar: light-dark(#8fb3e0, #3d6496); --open: light-dark(#c9b458, #8a7a2e); --core: light-dark(#e5484d, #f2555a); }
* { box-sizing: border-box; }
body { display: flex; flex-direction: column; height: 100vh; margin: 0; background: var(--bg); color: var(--fg);
  font: 14px/1.45 system-ui, -apple-system, "Segoe UI", sans-serif; }
header { padding: 10px 16px 6px; border-bottom: 1px solid var(--line); }
.line { display: flex; align-items: center; gap: 8px; flex-wrap: wrap; }
h1 { font-size: 16px; margin: 0; }
p { margin: 6px 0; }
p:empty, [hidden] { display: none; }
.dim, .tools { color: var(--dim); font-size: 12.5px; }
.tools { margin-left: auto; display: flex; gap: 8px; }
.badge { padding: 2px 10px; border-radius: 10px; color: var(--bg); font-weight: 600; }
.linearizable { background: light-dark(#1a7f4b, #3fb37f); }
.violated { background: light-dark(#c4262e, #f2555a); }
.unknown { background: light-dark(#9a6700, #d4a72c); }
button, select { font: inherit; color: var(--fg); background: var(--band); border: 1px solid var(--line);
  border-radius: 6px; padding: 2px 10px; }
main { flex: 1; min-height: 120px; overflow: auto; cursor: grab; }
#plot { position: relative; min-height: 100%; margin-left: 64px; }
#times, .lane { position: relative; height: 26px; isolation: isolate; }
.lane:nth-child(odd) { background: var(--band); }
b { position: sticky; left: 0; z-index: 2; float: left; width: 64px; margin-left: -64px; height: 26px;
  padding: 3px 8px; overflow: hidden; text-align: right; font: 11.5px/20px system-ui, sans-serif;
  color: var(--dim); background: var(--bg); }
#times { position: sticky; top: 0; z-index: 3; background: var(--bg); border-bottom: 1px solid var(--line); }
#times u { position: absolute; padding: 4px 3px; border-left: 1px solid var(--line); font-size: 11px;
  color: var(--dim); text-decoration: none; }
#window { position: absolute; top: 0; bottom: 0; border-right: 1px solid var(--core);
  background: color-mix(in srgb, var(--core) 12%, transparent); }
i { --fill: linear-gradient(var(--bar) 0 0); width: 22px; height: 13px; border-radius: 3px; margin-left: 10px;
  background: linear-gradient(var(--fg) 0 0) var(--at, -9px) 0 / 1.5px 100% no-repeat, var(--fill); }
i.open { --fill: linear-gradient(90deg, var(--open), transparent min(100%, 160px)); }
i.core { --fill: linear-gradient(var(--core) 0 0); }
i.point { --at: 50%; --fill: none; }
.lane i { position: absolute; top: 6px; min-width: 1px; margin: 0; overflow: hidden; white-space: nowrap;
  text-indent: 4px; font: 10.5px/13px system-ui, sans-serif; }
.lane i.open { z-index: -1; }
.lane i.core { min-width: 3px; color: #fff; z-index: 1; outline: 1.5px solid var(--core); }
.lane i.other { opacity: 0.15; }
.lane i:hover { outline: 1.5px solid var(--fg); }
`;

const SCRIPT = String.raw`
'use strict';
const [view, plot, key] = ['view', 'plot', 'key'].map(id => document.getElementById(id));
const lanes = JSON.parse(document.getElementById('bars').textContent);
const [times, ...rows] = plot.querySelectorAll('span');
const first = Number(plot.dataset.first), span = Number(plot.dataset.span);
// Browsers limit the width of an element.
const WIDEST = 3e7;
const room = () => view.clientWidth - 64;

const box = (left, right) => 'left:' + left + '%;width:' + (right - left) + '%';

function draw() {
  const percent = plot.clientWidth / 100, from = view.scrollLeft / percent, to = from + room() / percent;
  for (const [n, row] of rows.entries()) {
    let html = '', merged;
    const endMerged = () => { if (merged) html += '<i style="' + box(...merged) + '"></i>'; merged = undefined; };
    for (const [left, right, own, kind, at, title] of lanes[n]) {
      if (right < from || left > to) continue;
      const isOther = key.value !== '' && key.value !== String(own), width = (right - left) * percent;
      // Merge bars that are too narrow to distinguish.
      if (width < 3 && kind === '' && (isOther || key.value === '')) {
        if (merged && (left - merged[1]) * percent < 2) { merged[1] = right; continue; }
        endMerged();
        merged = [left, right];
        continue;
      }
      if (kind !== 'open') endMerged();
      const point = at === null ? '' : ';--at:' + (at - left) / (right - left || 1) * 100 + '%';
      html += '<i class="' + kind + (isOther ? ' other' : '') + '" data-key="' + own + '" title="' + title
        + '" style="' + box(left, right) + point + '">' + (width > 24 ? title.split('\n', 1) : '') + '</i>';
    }
    endMerged();
    row.innerHTML = html;
  }
  const least = 1.1 * span / percent, power = 10 ** Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map(n => n * power).find(n => n >= least) ?? least;
  const digits = Math.min(9, Math.max(0, -Math.floor(Math.log10(step))));
  const timeAt = place => first + place / 100 * span;
  times.innerHTML = '';
  for (let t = Math.ceil(timeAt(from) / step) * step; t <= timeAt(to); t += step)
    times.innerHTML += '<u style="left:' + (t - first) / span * 100 + '%">' + t.toFixed(digits) + '</u>';
}

// Scrolls so that place, a fraction of the width, ends up this many pixels from the left.
function zoom(width, place, pixels) {
  plot.style.width = Math.min(WIDEST, Math.max(room(), width)) + 'px';
  view.scrollLeft = place * plot.clientWidth - pixels;
  draw();
}

function zoomBy(factor, pixels = room() / 2) {
  zoom(plot.clientWidth * factor, (view.scrollLeft + pixels) / plot.clientWidth, pixels);
}

function showViolation() {
  const area = document.getElementById('window');
  if (area === null) return zoom(0, 0, 0);
  const [left, width] = [area.style.left, area.style.width].map(size => parseFloat(size) / 100);
  zoom(room() / (width * 1.7 || 0.001), left + width / 2, room() / 2);
  plot.querySelector('.core')?.scrollIntoView({ block: 'center', inline: 'nearest' });
}

function follow(number) {
  key.value = number;
  draw();
}

const keys = { 0: () => zoom(0, 0, 0), v: showViolation, '+': () => zoomBy(1.3), '-': () => zoomBy(1 / 1.3) };
view.addEventListener('keydown', event => keys[event.key]?.());
view.addEventListener('scroll', draw);
view.addEventListener('wheel', event => {
  const pixels = event.clientX - view.getBoundingClientRect().left - 64;
  if (event.shiftKey || event.deltaX !== 0 || pixels < 0) return;
  event.preventDefault();
  zoomBy(Math.exp(-event.deltaY * 0.0015), pixels);
}, { passive: false });
let hasMoved = false;
view.addEventListener('pointerdown', () => { hasMoved = false; });
view.addEventListener('pointermove', event => {
  if (event.buttons !== 1) return;
  hasMoved ||= Math.abs(event.movementX) + Math.abs(event.movementY) > 1;
  view.scrollBy(-event.movementX, -event.movementY);
});
view.addEventListener('click', ({ target }) => {
  const own = target.dataset.key ?? '';
  if (!hasMoved) follow(own === key.value ? '' : own);
});
key.addEventListener('change', draw);
document.getElementById('whole').addEventListener('click', keys[0]);
document.getElementById('violation').addEventListener('click', showViolation);
const root = document.documentElement, isDark = matchMedia('(prefers-color-scheme: dark)').matches;
root.style.colorScheme = new URLSearchParams(location.search).get('theme') ?? (isDark ? 'dark' : 'light');
document.getElementById('theme').addEventListener('click', () => {
  root.style.colorScheme = root.style.colorScheme === 'dark' ? 'light' : 'dark';
});
new ResizeObserver(() => zoomBy(1)).observe(view);
showViolation();
`;
