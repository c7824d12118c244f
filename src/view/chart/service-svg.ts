import type { ServiceSeries } from '#cluster/results/series.ts';
import { noteLines } from '../picture/note-lines.ts';
import { lightInk } from '../picture/svg.ts';
import { createChart } from './echarts.ts';
import { serviceKey, serviceOption } from './service.ts';

/** In px. A note of 160 characters fits the width. */
const [WIDTH, PLOTS_HEIGHT, LINE, MARGIN] = [1000, 440, 18, 12];

/** Draws the charts of *Over time* for a document: on white, whatever the window's theme and size, above a caption. */
export function serviceSvg(series: ServiceSeries, caption: string): string {
  const all = [{ title: '', series }];
  const notes = noteLines([caption, serviceKey(all)]);
  const chart = createChart(null, { width: WIDTH, height: PLOTS_HEIGHT + notes.length * LINE + 2 * MARGIN });
  const textStyle = { color: lightInk('--text-2'), fontSize: 12, fontWeight: 400, lineHeight: LINE };
  try {
    chart.setOption({
      ...serviceOption(all, { ink: lightInk, width: WIDTH, top: 0, bottom: 0 }, PLOTS_HEIGHT),
      backgroundColor: lightInk('--surface'),
      title: { left: MARGIN, top: PLOTS_HEIGHT, text: notes.join('\n'), textStyle },
    });
    return `${chart.renderToSVGString()}\n`;
  } finally {
    chart.dispose();
  }
}
