import type { components } from '../../api/bank'

export type JudgmentStage = components['schemas']['JudgedStage']
export type { ActionHandler } from '../deadlines/types'
