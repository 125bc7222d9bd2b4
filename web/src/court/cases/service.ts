import type { components } from '../../api/court'
import { monthDay } from '../../common/format'

export const SERVICE_METHODS = {
  direct: '直接',
  post: '邮寄',
  electronic: '电子',
  publication: '公告',
}
export type Publication = components['schemas']['Publication']

/** For a publication the user types the day on which it appeared, and the server adds the period. */
export const serviceDayLabel = (way?: string | number): string =>
  way === 'publication' ? '公告刊登日期' : '送达日期'
export const serviceMembers = (day: string, way = ''): Record<string, string> =>
  way === 'publication' ? { way, published_on: day } : { way, on: day }
export const PUBLICATION_RULE = '自刊登之日起经过 30 日视为送达，在内地没有住所的为 60 日。'

export const publicationText = ({ published_on, ends_on }: Publication): string =>
  published_on
    ? `${monthDay(published_on)}刊登公告${ends_on ? `，${monthDay(ends_on)}期满` : ''}`
    : '公告送达日期过早，待更正'
