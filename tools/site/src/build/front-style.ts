/** The styles of the front page. */
export const FRONT_STYLE = `
.front { overflow: auto; padding-bottom: 4rem; }
.front > :not(dialog) { padding-inline: max(1rem, 50% - 37rem); }
.front > section > h2 { font-size: 1.6rem; letter-spacing: -.02em; line-height: 1.2; margin: 3.5rem 0 .4rem; }
.front > .hero + section > h2 { margin-top: 1.6rem; }
.front > footer { margin-top: 3rem; font-size: 13px; } .front > footer a { color: var(--soft); }
.kicker { margin: 0; font-size: 13px; font-weight: 600; color: var(--soft); }
.hero { display: grid; gap: 0 3rem; padding-block: 2.2rem; border-bottom: 1px solid var(--line);
  grid-template: "pitch famous" auto "facts famous" auto / minmax(0, 5fr) minmax(0, 6fr);
  background: radial-gradient(60rem 28rem at 80% 0, color-mix(in srgb, var(--link) 16%, transparent), transparent),
    var(--panel); }
.pitch { grid-area: pitch; align-self: end; } .pitch .kicker { color: var(--link); font-size: 15px; }
.pitch h1 { font-size: clamp(1.55rem, 3.2vw, 2.75rem); font-weight: 750; line-height: 1.12; letter-spacing: -.03em;
  margin: .5rem 0 .9rem; text-wrap: balance; }
.lead { font-size: 1.08rem; line-height: 1.55; color: var(--soft); }
.calls, .resume { display: flex; flex-wrap: wrap; align-items: center; gap: .7rem; margin: 1.3rem 0 0; }
.resume .headway { flex: 1 1 14rem; }
.pitch a { margin: 0; padding: .65rem 1.1rem; border-radius: .55rem; font-weight: 600; text-decoration: none;
  white-space: normal; }
.secondary { color: var(--ink); background: var(--page); border: 1px solid var(--line); }
.secondary:hover { border-color: var(--link); }
.facts { grid-area: facts; font-size: 14px; }
.facts ul { display: flex; flex-wrap: wrap; gap: .5rem 2.2rem; list-style: none; padding: 0; margin: 1.6rem 0 1rem;
  color: var(--soft); }
.facts b { display: block; color: var(--ink); font-size: 1.2em; }

.famous { grid-area: famous; align-self: center; background: var(--page); border: 1px solid var(--line);
  border-radius: 1rem; box-shadow: 0 1rem 2.5rem -1rem #0b1c3a40; }
.famous > * { padding: 0 1.2rem; } .famous > header { padding-top: 1rem; }
.famous .kicker { color: var(--bad); } .famous h2 { margin: 0; font-size: 1.2rem; }
.famous > footer { display: flex; flex-wrap: wrap; justify-content: space-between; gap: .5rem 1rem;
  padding-block: .7rem; border-top: 1px solid var(--line); font-size: 14px; }
.famous a:not(:hover) { text-decoration: none; }
.scene { display: grid; grid-template-columns: minmax(0, 4fr) minmax(0, 3fr); gap: 0 .5rem; align-items: center;
  min-height: 22.5rem; }
.scene ol { list-style: none; margin: 0; padding: 0; font-size: 13px; }
.scene li { padding: .3rem 0 .3rem .6rem; border-left: 3px solid var(--tone); border-radius: 0 .3rem .3rem 0; }
.scene .ahead { border-color: var(--line); color: var(--soft); }
.scene [aria-current=true] { background: color-mix(in srgb, var(--tone) 14%, transparent); }
.scene .transport { grid-column: 1 / -1; border: 0; padding: .4rem 0; background: none; }
.rule { grid-column: 1 / -1; margin: 0; padding: .4rem .7rem; border-radius: .4rem; background: var(--panel);
  font-size: 14px; }
.rule.broken { color: var(--bad); background: color-mix(in srgb, var(--bad) 11%, transparent); }

.tiles { display: grid; gap: 1rem; margin-top: 1.1rem;
  grid-template-columns: repeat(auto-fill, minmax(min(19rem, 100%), 1fr)); }
.tiles.small { grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr)); gap: .7rem; }
.tile { display: flex; flex-direction: column; padding: 1rem 1.1rem; border: 1px solid var(--line);
  border-radius: .8rem; color: inherit; text-decoration: none; }
.tile:hover { border-color: var(--link); box-shadow: 0 .4rem 1.2rem -.5rem #0b1c3a40; }
:is(.small, .stops) .tile { flex-direction: row; align-items: center; gap: .6rem; padding: .9rem .8rem; }
.questions > p { margin: .7rem 0; }
.questions h3 { display: flex; justify-content: space-between; gap: .5rem; margin: 0; font-size: 1rem; }
.questions .tile p { margin: .4rem 0 .7rem; } .questions .start { margin-top: auto; color: var(--link); }
.demo { background: var(--panel); } .demo h3 { margin: .2rem 0 0; font-size: 1rem; font-weight: 500; }
.demo .kicker::before { content: "✗ "; color: var(--bad); }
.method { list-style: none; padding: 0; } .method h3 { font-size: 1.05rem; } .method p { color: var(--soft); }
.method pre { margin: 0 0 .8rem; padding: 1rem 1.1rem; border-radius: .8rem; background: var(--panel); line-height: 1.7;
  border: 1px solid var(--line); }
.method b { font-weight: 400; color: var(--link); }
.lab-card header { display: grid; grid-template-columns: 3.5rem 1fr; gap: 0 .9rem; margin-bottom: .5rem; }
.lab-card .kicker { align-self: end; font-weight: 400; } .lab-card h3 { font-size: 1.1rem; margin: 0; }
.needs { margin: auto 0 .7rem; font-size: 13px; color: var(--soft); }
.emblem { grid-row: span 2; border-radius: .8rem; background: hsl(var(--hue) 80% 55% / .15); fill: none;
  color: color-mix(in srgb, hsl(var(--hue) 75% 48%) 75%, var(--ink)); stroke: currentColor; stroke-width: 2; }
.emblem circle { fill: var(--page); } .emblem circle:first-of-type { fill: currentColor; }
.headway { display: flex; flex-wrap: wrap; justify-content: space-between; gap: .3rem; font-size: 13px;
  color: var(--soft); }
.headway div { display: flex; gap: 2px; width: 100%; }
.headway i { flex: 1; height: 6px; border-radius: 2px; background: var(--line); }
.headway .ticked { background: var(--good); }

@media (max-width: 900px) {
  .hero { grid-template: "pitch" "famous" "facts" / minmax(0, 1fr); padding-block: 1rem; }
  .pitch h1 { margin: .3rem 0 .5rem; } .lead { font-size: 15px; line-height: 1.45; }
  .calls, .resume { margin: .8rem 0 1rem; } .facts ul { column-gap: 1.4rem; }
}
@media (max-width: 560px) {
  .calls { gap: .4rem; } .calls a { flex: auto; text-align: center; }
  .calls .secondary { padding: .55rem .5rem; font-size: 13px; font-weight: 500; }
  .famous > * { padding-inline: .8rem; } .famous > header { padding-top: .7rem; } .famous h2 { font-size: 1.05rem; }
  .scene { grid-template-columns: minmax(0, 1fr); } .scene .cluster { max-height: 14.5rem; }
  .scene li[aria-current=false] { display: none; } .scene ol { margin-bottom: .4rem; }
}
`;
