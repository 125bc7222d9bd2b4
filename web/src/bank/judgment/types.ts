import type { components } from '../../api/bank'
import type { PageAction, FilesByField, Values } from '../ui/types'

export type JudgmentStage = components['schemas']['JudgedStage']
export type ActionHandler = (
  action: PageAction,
  values: Values,
  files: FilesByField,
) => Promise<void>
