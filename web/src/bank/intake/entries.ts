import type { components } from '../../api/bank'

export type Stray = components['schemas']['Stray']
type Kind = components['schemas']['EnteredRecord']['kind']

export interface EntryField {
  name: string
  label: string
  /** `moment` is a day that is recorded as a time. */
  type?: 'day' | 'moment' | 'money'
  choices?: string[]
  isOptional?: boolean
}
/** One thing that staff can enter by hand. */
export interface EntryForm {
  title: string
  says: string
  kind: Kind
  fields: EntryField[]
  /** What the record says besides. */
  fixed?: Record<string, string>
}

const sums: EntryField[] = [
  { name: 'principal', label: '本金（元）', type: 'money' },
  { name: 'interest', label: '利息（元）', type: 'money' },
  { name: 'penalty', label: '罚息（元）', type: 'money' },
  { name: 'compound', label: '复利（元）', type: 'money' },
]
const note: EntryField = { name: 'note_no', label: '借据编号' }
const anyNote: EntryField = { ...note, label: '借据编号（不填是各笔借据）', isOptional: true }

export const loanForms: EntryForm[] = [
  {
    title: '利率调整',
    says: '从生效日起按这个利率计息。',
    kind: 'loan.rate',
    fields: [
      anyNote,
      { name: 'rate', label: '年利率（%）' },
      { name: 'from', label: '生效日', type: 'day' },
    ],
  },
  {
    title: '贷款状态',
    says: '破产受理、死亡、注销不是借款人的，请写明是谁。',
    kind: 'loan.status',
    fields: [
      {
        name: 'status',
        label: '状态',
        choices: ['结清', '核销', '债权转让', '债权转回', '破产受理', '死亡', '注销'],
      },
      { name: 'occurred_at', label: '发生日', type: 'moment' },
      { name: 'party.name', label: '当事人（不填是借款人）', isOptional: true },
    ],
  },
  {
    title: '减免',
    says: '本行放弃的金额，和还款一样从欠款里扣除。',
    kind: 'loan.repayment',
    fields: [note, { name: 'occurred_at', label: '减免日', type: 'moment' }, ...sums],
    fixed: { channel: '减免' },
  },
  {
    title: '冲正',
    says: '四项金额照原来那笔还款填写，两笔都不再计入。',
    kind: 'loan.repayment',
    fields: [
      note,
      { name: 'reverses', label: '原还款的核心交易流水号' },
      { name: 'occurred_at', label: '冲正日', type: 'moment' },
      ...sums,
    ],
  },
]

export const mendForm: EntryForm = {
  title: '更正借据编号',
  says: '原记录不变，另记一条更正。',
  kind: 'evidence.correction',
  fields: [
    { name: 'value', label: '正确的借据编号' },
    { name: 'reason', label: '更正原因' },
  ],
  fixed: { field: 'note_no' },
}
export const noteForm: EntryForm = {
  title: '记附注',
  says: '写明查到了什么、怎样处理的；记了附注，这一条不再列出。',
  kind: 'evidence.note',
  fields: [{ name: 'note', label: '说明' }],
  fixed: { reason: '补充说明' },
}

/** What was typed, as it is recorded: 12 is 12.00, and no amount is 0.00. */
export const fieldsOf = (form: EntryForm, typed: Record<string, string>) => {
  const fields = { ...form.fixed }
  for (const { name, type } of form.fields) {
    const text = (typed[name] ?? '').trim()
    const [, yuan, fen = ''] = /^(\d*)(?:\.(\d{1,2}))?$/.exec(text.replaceAll(',', '')) ?? []
    if (type === 'money' && yuan !== undefined) fields[name] = `${yuan || 0}.${fen.padEnd(2, '0')}`
    else if (text) fields[name] = type === 'moment' ? `${text} 00:00:00` : text
  }
  return fields
}
