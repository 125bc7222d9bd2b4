import type { components } from '../../api/bank'

export type CaseProgressStep = components['schemas']['CourseStep']
export type Hearing = components['schemas']['Hearing']
