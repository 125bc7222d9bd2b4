import type { Schemas } from '../today'

export type Waiting = Schemas['WaitingDraft']

const WORDS: Record<Waiting['marks'][number], string> = {
  again: '重新起草过',
  own_text: '有自己写的内容',
  mended: '有更正或补充',
  reason: '有继续的理由',
  notice: '有提醒',
  greatest: '同批里金额最大',
  chance: '随机抽到',
}
/** Why it is to be looked at closely. One that came alone is always the greatest of its lot, so
 * that is said only where nothing else is. */
export const marksOf = (draft: Waiting): string =>
  draft.marks
    .filter((mark, i) => mark !== 'greatest' || i === 0)
    .map((mark) => WORDS[mark])
    .join('，')
export const kindOf = (draft: Waiting): string =>
  draft.filed?.stage === 'supplement' ? '补正' : '起诉'
