/**
 * The style sheet of all HTML reports. It has two accent colours: `good` (writes are safe, requirement met,
 * recommended) and `bad` (no reply, data loss, refusal, requirement missed). Colour is always backed up by a
 * word or a symbol. The `part` colours tell the parts of a bar apart.
 */

const LIGHT =
  '--bg:#FBFAF7;--ink:#1A1C20;--muted:#5F646D;--line:#DEDBD3;--good:#1D5BD0;--good-soft:#DFE9FB;--bad:#B4440A;--bad-soft:#FAE3D4;--part-1:#1D5BD0;--part-2:#E69F00;--part-3:#00875F;--part-4:#C2559A;--part-5:#6CC0EE;color-scheme:light';
const DARK =
  '--bg:#121418;--ink:#EEECE7;--muted:#A0A5AF;--line:#2E323A;--good:#82B1FF;--good-soft:#1B2C4A;--bad:#FFA06B;--bad-soft:#43291B;--part-1:#5C94F5;--part-2:#F0B73F;--part-3:#2FB58C;--part-4:#E08CC0;--part-5:#B5E2FA;color-scheme:dark';
const PRINT = `${LIGHT};--bg:#fff;--ink:#000;--muted:#444;--line:#bbb`;

const MONOSPACE = '"JetBrains Mono",ui-monospace,Menlo,Consolas,monospace';

/** Media query for phones, which get narrow charts and two-line table rows. */
const PHONE = '@media screen and (max-width:680px)';

export const STYLE = `
:root{${LIGHT}}
@media (prefers-color-scheme:dark){:root{${DARK}}}
*{box-sizing:border-box;margin:0}
html{-webkit-text-size-adjust:100%}
body{background:var(--bg);color:var(--ink);font:400 16px/26px Inter,system-ui,-apple-system,"Segoe UI",Roboto,sans-serif;font-variant-numeric:tabular-nums;-webkit-font-smoothing:antialiased}
main{max-width:880px;margin:0 auto;padding:56px 40px 96px;overflow-wrap:break-word}
a{color:inherit;text-decoration-color:var(--muted);text-underline-offset:3px}
h1{font-size:38px;line-height:46px;font-weight:650;letter-spacing:-.026em;margin-top:8px;font-variant-numeric:normal;text-wrap:balance;overflow-wrap:anywhere}
h2{font-size:20px;line-height:28px;font-weight:600;letter-spacing:-.012em}
section{margin-top:56px}
section:has(svg){break-inside:avoid}
section>p{color:var(--muted);max-width:68ch;text-wrap:pretty}
section>.note{color:var(--ink);margin-top:8px}
b{font-weight:600}
h1.long{font-size:28px;line-height:36px}
.small{font-size:13px;line-height:20px;color:var(--muted)}
.answer{font-size:21px;line-height:32px;letter-spacing:-.006em;margin-top:16px;max-width:62ch;text-wrap:pretty}
.answer b{font-weight:650}
.answer+p{margin-top:16px;max-width:72ch;color:var(--muted);text-wrap:pretty}
.whole,.word{white-space:nowrap}

svg{display:block;width:100%;height:auto;margin-top:16px;overflow:visible}
svg text{font-size:13px;fill:var(--muted)} svg .name{fill:var(--ink);font-weight:600} svg .large{font-size:17px}
svg .good{fill:var(--good);font-weight:600} svg .bad{fill:var(--bad);font-weight:600}
svg .halo{paint-order:stroke;stroke:var(--bg);stroke-width:4px;stroke-linejoin:round}
.narrow{display:none}

table{width:100%;border-collapse:separate;border-spacing:0 3px;margin-top:16px;font-size:15px;line-height:22px}
thead th{font-weight:400;color:var(--muted);text-align:right;vertical-align:bottom;padding:0 8px 8px;font-size:13px;line-height:18px}
thead th b{display:block;font-weight:400;color:var(--ink)}
tbody th{font-weight:400;text-align:left;padding:9px 12px 9px 0;vertical-align:top;min-width:9em;overflow-wrap:anywhere}
td{text-align:right;padding:9px 8px;vertical-align:top}
thead th:first-child{text-align:left;padding-left:0}
td:last-child,thead th:last-child{padding-right:0} td.met,td.missed,td.open{padding-right:12px!important}
td small,.ruled th small{display:block;font-size:13px;line-height:18px;color:var(--muted)} th small{font-size:13px;color:var(--muted)} td small.good{color:var(--good)} td small.bad{color:var(--bad)}
td.met{background:var(--good-soft)} td.missed{background:var(--bad-soft)}
td i{font-style:normal;display:inline-block;width:20px;text-align:right;color:var(--muted)} td.met i{color:var(--good)} td.missed i{color:var(--bad);font-weight:600}
tr.pick th,tr.pick td{font-weight:600} tr.pick small{font-weight:400} tr.pick th{color:var(--good)}
table.ruled{border-spacing:0;table-layout:fixed} .ruled thead th:first-child{width:46%} .ruled td,.ruled thead th{padding-left:8px;padding-right:8px} .ruled tbody th,.ruled td{border-top:1px solid var(--line);padding-top:12px;padding-bottom:12px}
.ruled tbody tr:last-child>*{border-bottom:1px solid var(--line)}
.ruled th small{max-width:56ch;margin-top:2px}
.text thead th,.text td{text-align:left} .text.ruled thead th:first-child{width:62%;padding-left:0}
.text td.met,.text td.missed,.text td.open{position:relative;padding-left:32px} .text td i{position:absolute;left:10px;top:12px;text-align:left}
pre{font:400 13px/20px ${MONOSPACE};margin-top:4px;padding-left:2ch;text-indent:-2ch;white-space:pre-wrap;overflow-wrap:anywhere}
caption{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}

.list{list-style:none;padding:0;margin-top:12px;font-size:15px;line-height:24px}
.list>li{display:grid;grid-template-columns:minmax(64px,max-content) minmax(0,1fr);gap:4px 24px;padding:12px 0;border-top:1px solid var(--line)}
.list>li:last-child{border-bottom:1px solid var(--line)}
.list>li>b{max-width:232px}
code{font:500 13px/22px ${MONOSPACE};color:var(--muted);overflow-wrap:anywhere;user-select:all}
.list code{display:block}
.columns{columns:2;column-gap:48px;margin-top:12px;padding:0;list-style:none;font-size:15px;line-height:24px}
.columns li{break-inside:avoid;padding-bottom:12px}
details{margin-top:12px;font-size:13px;line-height:20px;color:var(--muted)} summary{cursor:pointer;width:fit-content}
details table{color:var(--ink);margin-top:8px}
footer{margin-top:48px}

${PHONE}{
main{padding:28px 20px 64px} h1{font-size:28px;line-height:36px} h1.long{font-size:22px;line-height:30px} .word{white-space:normal} .answer{font-size:18px;line-height:28px}
section{margin-top:44px}
.wide{display:none} .narrow{display:block;max-width:440px}
.columns{columns:1}
table,tbody,thead{display:block} tr{display:grid;grid-template-columns:repeat(var(--figures),minmax(0,1fr));gap:0 2px;margin-top:10px}
tr>th:first-child{grid-column:1/-1;padding:0 0 2px} thead th:first-child:empty{display:none}
thead th,td,td.met,td.missed,td.open{text-align:left;padding:2px 6px 2px 0!important;font-size:13px;line-height:18px} thead th{font-size:12px;line-height:16px;align-self:end}
td.met,td.missed,td.open{padding-left:6px!important} td i{width:auto;padding-left:4px} td small{font-size:12px;line-height:16px}
.ruled tr{border-top:1px solid var(--line);padding-top:10px;margin-top:10px} .ruled thead tr{border:0} .ruled tbody th,.ruled td{border:0!important}
.text thead{display:none} .text tr{grid-template-columns:minmax(0,1fr);gap:6px} .text.ruled tbody th{padding:0}
.text td.met,.text td.missed,.text td.open{padding:6px 8px 6px 28px!important} .text td i{top:6px;left:4px}
.ruled thead th:first-child{width:auto} .list>li{grid-template-columns:minmax(0,1fr)}
}
@media print{
:root{${PRINT}}
@page{size:A4;margin:12mm 18mm}
*{print-color-adjust:exact;-webkit-print-color-adjust:exact}
body{font-size:10.5pt;line-height:1.5} main{max-width:none;padding:0} h1,h1.long{font-size:22pt;line-height:1.2} h1.long{font-size:17pt} .answer{font-size:12.5pt;line-height:1.45;margin-top:10px} .answer+p{margin-top:8px}
section{margin-top:18pt} svg{margin-top:8px} h2,h2+p{break-after:avoid} svg,tr,.list>li,.columns li{break-inside:avoid} table.plain{break-inside:avoid} table,.list,.columns{font-size:9.5pt;line-height:1.45}
td small,th small,.small,thead th{font-size:8pt!important;line-height:1.35!important} .ruled tbody th,.ruled td{padding-top:7px!important;padding-bottom:7px!important}
thead{display:table-header-group} tbody tr:first-child{break-before:avoid} section>p{break-after:avoid}
details:not([open]){display:none} .text td i{top:7px} .text tr{break-inside:auto}
}
`.trim();
