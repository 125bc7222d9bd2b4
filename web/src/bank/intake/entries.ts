import type { components } from '../../api/bank'

export type Stray = components['schemas']['Stray']
type Kind = components['schemas']['EnteredRecord']['kind']

/** One way to mend a stray. */
export interface EntryForm {
  title: string
  says: string
  kind: Kind
  fields: { name: string; label: string }[]
  /** What the record says besides. */
  fixed: Record<string, string>
}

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
