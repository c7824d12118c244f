/** The parts of ECharts that sweeps use. Large: import this only from code that loads on demand. */
import { HeatmapChart, LineChart } from 'echarts/charts';
import {
  GridSimpleComponent,
  LegendPlainComponent,
  TitleComponent,
  VisualMapContinuousComponent,
} from 'echarts/components';
import { init, use } from 'echarts/core';
import { LabelLayout } from 'echarts/features';
import { SVGRenderer } from 'echarts/renderers';

export function createChart(element: Parameters<typeof init>[0], size: { width: number; height: number }) {
  use([
    LineChart,
    HeatmapChart,
    GridSimpleComponent,
    LegendPlainComponent,
    TitleComponent,
    VisualMapContinuousComponent,
    LabelLayout,
    SVGRenderer,
  ]);
  return init(element, null, { renderer: 'svg', ssr: element === null, ...size });
}
