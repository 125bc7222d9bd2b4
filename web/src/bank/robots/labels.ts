import type { components } from '../../api/bank'
import type { Tone } from '../../common/StatusBadge.vue'
import { bank } from '../api-client'
import { getDataOrThrow } from '../../common/client'

export type ApiSchemas = components['schemas']
export type RobotTask = ApiSchemas['RobotTask']
export type TaskGroupState = ApiSchemas['RoundState']

/** The states of a loan's robot tasks, in order: needs a person, in progress, finished. */
export const TASK_GROUP_BADGES: Record<TaskGroupState, { word: string; tone: Tone }> = {
  asks: { word: '待应答', tone: 'bad' },
  stopped: { word: '待人工处理', tone: 'bad' },
  running: { word: '处理中', tone: 'info' },
  waiting: { word: '排队中', tone: 'wait' },
  done: { word: '今日完成', tone: 'ok' },
  cancelled: { word: '已取消', tone: 'wait' },
}
export const TASK_TONES: Record<RobotTask['state'], Tone> = {
  waiting: 'wait',
  running: 'info',
  stopping: 'info',
  done: 'ok',
  stopped: 'bad',
  cancelled: 'wait',
  void: 'wait',
}

export const SCAN_BADGES: Record<ApiSchemas['Recognition']['state'], { tone: Tone; word: string }> =
  {
    waiting: { tone: 'wait', word: '待识别' },
    open: { tone: 'warn', word: '待确认' },
    recorded: { tone: 'ok', word: '已存证' },
    dropped: { tone: 'wait', word: '不采用' },
    unreadable: { tone: 'bad', word: '无法辨认' },
  }

/** The current time in the server's format (ISO 8601, Beijing time). */
export const nowInBeijing = (): string =>
  new Date(Date.now() + 8 * 3600_000).toISOString().replace('Z', '+08:00')
/** Extracts hours and minutes from an ISO timestamp, such as 09:30. */
export const formatHourMinute = (timestamp: string): string => timestamp.slice(11, 16)
export const formatTimeWithSeconds = (timestamp: string): string => timestamp.slice(11, 19)
/** Formats a time of day, with the date unless it is today. */
export const formatTimeWithDateIfNotToday = (now: string, timestamp: string): string =>
  timestamp.slice(0, 10) === now.slice(0, 10)
    ? formatHourMinute(timestamp)
    : `${+timestamp.slice(5, 7)}月${+timestamp.slice(8, 10)}日 ${formatHourMinute(timestamp)}`

/** Formats minutes of equivalent manual work as hours and minutes. */
export const formatHoursAndMinutes = (minutes: number): string => {
  const [h, m] = [Math.floor(minutes / 60), Math.round(minutes % 60)]
  return h === 0 ? `${m} 分钟` : m === 0 ? `${h} 小时` : `${h} 小时 ${m} 分钟`
}
export const formatDuration = (ms: number): string => {
  if (ms < 950) return `${(ms / 1000).toFixed(1)} 秒`
  const s = Math.round(ms / 1000)
  return s < 60 ? `${s} 秒` : `${Math.floor(s / 60)} 分 ${s % 60} 秒`
}

/** Splits pasted text into distinct contract numbers. */
export const parseContractNumbers = (text: string): string[] => [
  ...new Set(
    text
      .normalize('NFKC')
      .split(/[\s,;、，；"']+/)
      .filter(Boolean),
  ),
]

export const stopTasks = (taskIds?: number[]) =>
  getDataOrThrow(bank.POST('/api/robots/stop', { body: taskIds ? { tasks: taskIds } : {} }))
export const retryTasks = (taskIds: number[]) =>
  getDataOrThrow(bank.POST('/api/robots/again', { body: { tasks: taskIds } }))
