import { BarChart, LineChart } from 'echarts/charts'
import { GridComponent, TooltipComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import type { components } from '../api/open'
import type { Translations } from './translations'

use([BarChart, LineChart, GridComponent, TooltipComponent, CanvasRenderer])

type HourlyChainStats = components['schemas']['Hour']
const readCssVariable = (name: string) =>
  getComputedStyle(document.documentElement).getPropertyValue(name).trim()
const formatBeijingHourMinute = (seconds: number) =>
  new Date((seconds + 8 * 3600) * 1000).toISOString().slice(11, 16)

/**
 * Draws the entries of each hour as bars, and above them each hour's longest latency, if measured.
 * Tooltips are rich text, because HTML tooltips need inline styles, which the security policy
 * forbids.
 */
export const drawHourlyChart = (
  container: HTMLElement,
  hours: HourlyChainStats[],
  labels: Translations['chainWords'],
): (() => void) => {
  const chart = init(container)
  const isTimed = hours.some((hour) => hour.slowest_ms !== null)
  const text = {
    color: readCssVariable('--ink-3'),
    fontFamily: readCssVariable('--sans'),
    fontSize: 12,
  }
  const line = { lineStyle: { color: readCssVariable('--line') } }
  const x = (gridIndex: number, show: boolean) => ({
    type: 'category' as const,
    gridIndex,
    data: hours.map((hour) => formatBeijingHourMinute(hour.from)),
    axisTick: { show: false },
    axisLine: line,
    axisLabel: { ...text, show },
  })
  const y = (gridIndex: number, name: string, minInterval: number) => ({
    type: 'value' as const,
    gridIndex,
    name,
    minInterval,
    splitNumber: 3,
    nameTextStyle: { ...text, align: 'left' as const, padding: [0, 0, 0, -44] },
    axisLabel: text,
    splitLine: line,
  })
  const waits = {
    name: labels.slowest,
    type: 'line' as const,
    data: hours.map((h) => (h.slowest_ms === null ? null : h.slowest_ms / 1000)),
    symbolSize: 5,
    lineStyle: { color: readCssVariable('--warn'), width: 2 },
    itemStyle: { color: readCssVariable('--warn') },
  }
  const bars = (axis: number) => ({
    name: labels.fixed,
    type: 'bar' as const,
    xAxisIndex: axis,
    yAxisIndex: axis,
    data: hours.map((hour) => hour.added),
    itemStyle: { color: readCssVariable('--brand') },
    barWidth: '62%',
  })
  const grid = { left: 52, right: 8 }
  chart.setOption({
    animation: false,
    tooltip: { trigger: 'axis', renderMode: 'richText' },
    axisPointer: { link: [{ xAxisIndex: 'all' }] },
    ...(isTimed
      ? {
          grid: [
            { ...grid, top: 30, height: 90 },
            { ...grid, top: 166, height: 96 },
          ],
          xAxis: [x(0, false), x(1, true)],
          yAxis: [y(0, labels.seconds, 0), y(1, labels.entries, 1)],
          series: [waits, bars(1)],
        }
      : {
          grid: [{ ...grid, top: 30, height: 96 }],
          xAxis: [x(0, true)],
          yAxis: [y(0, labels.entries, 1)],
          series: [bars(0)],
        }),
  })
  const fit = () => chart.resize()
  addEventListener('resize', fit)
  return () => {
    removeEventListener('resize', fit)
    chart.dispose()
  }
}
