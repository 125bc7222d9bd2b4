// What a task's one line says about its day and its subject.
import { daysBetween, formatDateWithYearIfFar } from '../../common/format'
import type { TodoItem } from '../menu-counts'

const RED_DAYS = 2
const AMBER_DAYS = 7

/** A period of the court is listed only once it is over, so its line says what to ask for. */
const COURT_DELAYS: Record<string, string> = {
  accept: '催问立案',
  service: '催问送达',
  trial: '催问审理进展',
  judgment: '催要判决书',
  appeal_trial: '催问二审进展',
  refund: '催问退费',
  slow: '执行超过六个月',
}
export const subjectOf = (todo: TodoItem): string =>
  (todo.is_court && COURT_DELAYS[todo.code]) || todo.kind

export const describeWhen = (todo: TodoItem, today: string): string => {
  if (todo.is_court) return ''
  if (!todo.on) {
    const waited = todo.since ? daysBetween(todo.since, today) : 0
    return waited > 0 ? `已等 ${waited} 天` : ''
  }
  const left = daysBetween(today, todo.on)
  if (left < 0 && todo.is_doubtful) return '可能已过期'
  if (left < 0) return `${todo.last_on ? '最久' : '已过'} ${-left} 天`
  const day = ['今天', '明天'][left] ?? formatDateWithYearIfFar(today, todo.on)
  if (left > 0 && todo.is_doubtful && !todo.last_on) return `最迟${day}`
  return todo.last_on ? `${day}起` : [day, todo.hour].filter(Boolean).join(' ')
}

export const onlyInforms = (todo: TodoItem): boolean =>
  todo.is_court || (todo.group === 'open' && !todo.is_waiting)

/** Only a day that the bank can still meet has a colour. */
export const lookOfWhen = (todo: TodoItem, today: string): 'urgent' | 'soon' | 'soft' => {
  if (todo.stake === 'today') return 'urgent'
  const left = todo.on && !onlyInforms(todo) ? daysBetween(today, todo.on) : Infinity
  if (left < 0 || left > AMBER_DAYS) return 'soft'
  return left <= RED_DAYS ? 'urgent' : 'soon'
}
