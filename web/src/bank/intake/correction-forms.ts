import type { components } from '../../api/bank'

export type UnmatchedRecord = components['schemas']['Stray']
type ManualRecordKind = components['schemas']['EnteredRecord']['kind']

/** A form for resolving an unmatched record. */
export interface CorrectionForm {
  title: string
  explanation: string
  kind: ManualRecordKind
  fields: { name: string; label: string }[]
  /** The new record's constant fields, which the user does not enter. */
  fixedValues: Record<string, string>
}

export const loanNoteCorrectionForm: CorrectionForm = {
  title: '更正借据编号',
  explanation: '原记录不变，另行登记一条更正记录。',
  kind: 'evidence.correction',
  fields: [
    { name: 'value', label: '正确的借据编号' },
    { name: 'reason', label: '更正原因' },
  ],
  fixedValues: { field: 'note_no' },
}
export const annotationForm: CorrectionForm = {
  title: '添加附注',
  explanation: '请写明核查结果和处理方式；添加附注后，本条不再列出。',
  kind: 'evidence.note',
  fields: [{ name: 'note', label: '说明' }],
  fixedValues: { reason: '补充说明' },
}
