/**
 * The fields of a court ruling that are needed to explain it in plain language. The bank's phone
 * pages and the court's pages for defendants share these explanations.
 */
export interface Ruling {
  kind: string
  result?: string
  court?: string
  title?: string
  is_appealable?: boolean
  is_appealed: boolean
  is_moved: boolean
}

const TITLES: Record<string, string> = {
  dismissal: '法院驳回了银行的起诉',
  withdrawal: '银行撤诉了，法院已经准许',
  deemed_withdrawal: '法院按银行撤诉处理',
  remand: '上级法院撤销了原来的裁判，案件发回重审',
  appeal_dismissal: '上级法院撤销了原来的判决，驳回了银行的起诉',
  appeal_withdrawal: '上级法院撤销了原来的判决，准许银行撤诉',
  correction: '法院改正了文书里写错的地方（补正裁定）',
  other: '法院作出了一份裁定',
}

export const rulingTitle = ({ kind, result, court, title }: Ruling): string => {
  if (kind === 'request') return `${title}：法官${result === 'granted' ? '已经' : '没有'}准许`
  if (!kind.startsWith('jurisdiction')) return TITLES[kind] ?? ''
  const by = kind === 'jurisdiction' ? '法院' : '上级法院'
  if (result === 'transferred') return `${by}裁定：案件改由${court ?? '别的法院'}审理（移送）`
  if (result === 'rejected') return `${by}驳回了管辖权异议，案件不换法院`
  return `${by}已经裁定由哪家法院审理`
}

const explainJurisdictionRuling = ({ result, is_moved, is_appealed }: Ruling): string => {
  if (is_moved) return '案件已经转过去了。以后的材料请交给那家法院，开庭由它另行通知。'
  if (is_appealed) return '有人对这份裁定提出了上诉，以上级法院的裁定为准。'
  if (result === 'transferred') return '原来定的开庭不再进行。裁定生效以后，法院把案件转过去。'
  return result ? '案件继续审理，答复的日子不会因此推迟。' : '结果请看裁定书。'
}

/** Explains the consequences of a court ruling. The user's own appeal deadline is not included. */
export const explainRulingEffects = (r: Ruling): string[] => {
  if (r.kind === 'request')
    return r.result === 'granted' ? ['日子有变化的，以法院另行通知的为准。'] : ['原来的日子不变。']
  if (r.kind === 'other') return ['内容和能不能上诉，请看裁定书。']
  const final = r.is_appealable ? [] : ['这份裁定不能上诉。']
  if (r.kind === 'correction') return ['请和原来的文书一起看，以改正后的为准。', ...final]
  if (r.kind.startsWith('appeal_')) {
    const again = r.kind === 'appeal_dismissal' ? '银行还可以再起诉' : '但银行不能为同一件事再起诉'
    return [`原来的判决不再算数。没有还清的钱不会因此免掉，${again}。`, ...final]
  }
  if (r.kind === 'remand') return ['原来的裁判不再算数，以重新审理后的裁判为准。', ...final]
  if (r.kind.startsWith('jurisdiction')) return [explainJurisdictionRuling(r), ...final]
  const appeal = r.is_appealed ? ['有人对这份裁定提出了上诉，以上级法院的裁定为准。'] : final
  return ['没有还清的钱不会因此免掉，银行还可以再起诉。', ...appeal]
}
