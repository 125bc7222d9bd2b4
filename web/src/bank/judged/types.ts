import type { components } from '../../api/bank'
import type { Act, Files, Values } from '../parts/types'

export type Stage = components['schemas']['JudgedStage']
export type Run = (act: Act, values: Values, files: Files) => Promise<void>
