const HAND =
  "url(\"data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 22'%3E%3Cpath " +
  "d='M2 2v15l4-3.5 3 6.5 3-1.4-3-6.3h5z' fill='%23111' stroke='%23fff' stroke-width='1.6'/%3E%3C/svg%3E\")";

/** The styles of a lesson. */
export const LESSON_STYLE = `
.lesson { --ring: #e0890b; display: grid; gap: 1rem 2.5rem; padding: 1rem max(1.5rem, 50% - 40rem) 1.5rem;
  overflow: auto;
  grid-template: "head head" auto "telling view" minmax(20rem, 1fr) / minmax(17rem, 2fr) minmax(0, 3fr); }
.lesson > header { grid-area: head; display: flex; align-items: center; gap: 0 1rem; color: var(--soft);
  font-size: 14px; }
.lesson h1 { font-size: 1rem; color: var(--ink); } .lesson > header > span { white-space: nowrap; }
.lesson nav { flex: 1; display: flex; flex-wrap: nowrap; gap: 3px; max-width: 22rem; margin: 0 0 0 auto; }
.lesson nav a { flex: 1; height: 25px; border-block: 10px solid var(--page); background: var(--line); }
.lesson nav .seen { background: var(--link); }

.view { grid-area: view; position: relative; display: flex; flex-direction: column; gap: .6rem; min-height: 0;
  padding: 1rem; border: 1px solid var(--line); border-radius: 1rem; }
.view { overflow-x: clip; } .view .cluster { flex: 1 1 0; overflow: visible; }
.pointer i { position: absolute; border: 3px solid var(--ring); border-radius: 1.1rem; pointer-events: none;
  box-shadow: 0 0 0 4px color-mix(in srgb, var(--ring) 20%, transparent); }
.is-move i { pointer-events: auto; cursor: pointer; }
.is-move i:last-child::after { content: ""; position: absolute; right: -13px; bottom: -21px; width: 22px; height: 30px;
  background: ${HAND}; }

.figures { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); gap: .9rem; margin: 0 0 .5rem; }
.figures > div { padding: .5rem .7rem .3rem; border-radius: .7rem; background: var(--panel); }
.figures .ahead { visibility: hidden; } .figures dt { font-size: 13px; color: var(--soft); }
.figures dd { display: grid; grid-template: 2rem 1.2rem / auto minmax(0, 1fr); gap: 0 .4rem; margin: 0; }
.figures b { font-size: 1.4rem; white-space: nowrap; } .figures small { grid-column: 1 / -1; color: var(--soft); }
.figures span { display: flex; align-items: end; justify-content: end; gap: 1px; padding-block: .3rem; }
.figures i { flex: 0 1 5px; min-height: 1px; background: var(--down); }
.figures i:last-child { background: var(--link); }

.telling { grid-area: telling; display: flex; flex-direction: column; align-self: center;
  min-height: min(25rem, 100%); }
.telling h2 { margin: 0 0 .6rem; color: var(--link); } .telling h2.bad { color: var(--bad); }
.telling .caption { margin: 0; font-size: clamp(1.15rem, 1.9vw, 1.6rem); line-height: 1.4; letter-spacing: -.01em; }
.new-run { width: fit-content; margin: 0 0 .3rem; padding: 0 .6rem; border-radius: 1rem; font-size: 14px;
  background: var(--ink); color: var(--page); }
.telling dfn { font-style: normal; font-weight: 700; } .builds { margin-top: .7rem; color: var(--soft); }
.telling footer { display: flex; flex-wrap: wrap; gap: .5rem 1.2rem; margin-top: auto; padding-top: .8rem; }
.telling footer button { padding: .3rem 0; border: 0; background: none; color: var(--soft); }
.telling footer button:disabled { visibility: hidden; }
.telling footer .onward { width: 100%; padding: .75rem 1rem; border: 1px solid var(--line); border-radius: .6rem;
  font-size: 1.05rem; white-space: normal; }
.telling footer .primary { background: var(--link); border-color: var(--link); color: var(--page); }
.ending { display: grid; grid-template-columns: 1fr 1fr; gap: .5rem; margin-top: auto; padding-top: .8rem; }
.ending p { grid-column: 1 / -1; margin: 0; color: var(--soft); }
.ending a:has(~ p) { grid-column: 1 / -1; }
.ending + footer { margin-top: 0; padding-top: .4rem; }
.ending a { padding: .6rem .7rem; border: 1px solid var(--link); border-radius: .6rem; font-weight: 600;
  color: var(--link); text-decoration: none; }
.ending a:hover { background: var(--link-tint); }
@media (prefers-reduced-motion: no-preference) {
  .telling .caption, .pointer { animation: appear .35s both; } .pointer i { animation: beckon 1.2s 3; }
  @keyframes appear { from { opacity: 0; } }
  @keyframes beckon { 50% { box-shadow: 0 0 0 11px color-mix(in srgb, var(--ring) 14%, transparent); } }
}
@media (max-width: 760px) {
  .lesson { gap: .5rem; padding: .5rem .9rem;
    grid-template: "head" auto "view" minmax(15rem, 1fr) "telling" minmax(16.5rem, auto) / minmax(0, 1fr); }
  .lesson > header { flex-wrap: wrap; } .lesson h1 { width: 100%; } .lesson nav { max-width: none; }
  .view { margin-inline: -.9rem; padding: .4rem .3rem; border: 0; } .telling { align-self: stretch; min-height: 0; }
  .telling h2 { margin-bottom: .2rem; } .builds { margin: .3rem 0 0; } .telling footer { row-gap: .2rem; }
  .figures { gap: .4rem; margin-inline: .6rem; } .figures > div { padding: .3rem .4rem; }
  .figures span { display: none; }
  .figures dt { min-height: 2.4em; font-size: 12px; line-height: 1.2; } .figures b { font-size: 1.15rem; }
  .figures dd { grid-template-rows: 1.6rem 1.1rem; } .ending { gap: .35rem; font-size: 14px; }
  .ending a { padding: .4rem .6rem; }
}
@media (max-width: 500px) {
  .ending { grid-template-columns: auto auto; }
  .ending p ~ a { padding-inline: .3rem; font-size: 13px; font-weight: 500; }
  /* The picture shrinks to about four fifths, so its labels grow as far as they fit. */
  .view .cluster :is(.token, .box, .machine) text { font-size: clamp(12px, var(--fitting-size, 16px), 16px); }
  .view .token text { translate: 0 1px; } .view .packet:has(.pill) > * { scale: 1.4; }
}
`;
