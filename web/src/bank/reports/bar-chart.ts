import { BarChart } from 'echarts/charts'
import { GridComponent, LegendPlainComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import type { Bars } from './report-bars'

use([BarChart, GridComponent, LegendPlainComponent, CanvasRenderer])

/** Draws the bars in units of 10,000 yuan, and returns the function that removes them. */
export const drawBars = (box: HTMLElement, { names, series, isLying }: Bars): (() => void) => {
  const token = (name: string) => getComputedStyle(box).getPropertyValue(name).trim()
  const categories = { type: 'category', data: names, inverse: isLying, axisLabel: { interval: 0 } }
  const values = { type: 'value', splitNumber: 4 }
  const chart = init(box)
  chart.setOption({
    animation: false,
    color: [token('--line-strong'), token('--brand')].slice(-series.length),
    textStyle: { fontFamily: token('--sans') },
    legend: { show: series.length > 1, top: 0, selectedMode: false },
    grid: { left: 0, right: 40, top: isLying ? 0 : 32, bottom: 0 },
    xAxis: isLying ? values : categories,
    yAxis: isLying ? categories : values,
    series: series.map(({ name, amounts }) => ({
      name,
      type: 'bar',
      barMaxWidth: 20,
      data: amounts.map((amount) => (amount === undefined ? null : Number(amount) / 1e4)),
    })),
  })
  const observer = new ResizeObserver(() => chart.resize())
  observer.observe(box)
  return () => (observer.disconnect(), chart.dispose())
}
