import type { components } from '../../api/bank'

export type CaseProgressStage = components['schemas']['CourseStage']
export type CaseProgressStep = components['schemas']['CourseStep']
export type Hearing = components['schemas']['Hearing']
