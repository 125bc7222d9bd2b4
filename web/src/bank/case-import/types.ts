import type { components } from '../../api/bank'

type Schemas = components['schemas']
export type Import = Schemas['CaseImport']
export type Draft = Schemas['ImportDraft']
export type Preview = Schemas['ImportPreview']
export type Item = Schemas['ImportItem']
export type RoutineRows = Schemas['RoutineRows']
export type Survey = Schemas['SheetSurvey']
export type Sheet = Survey['sheets'][number]
export type Column = Sheet['columns'][number]
export type Debt = Schemas['SheetDebt']
export type Question = Schemas['SheetQuestion']
export type Field = Survey['kinds'][number]['fields'][number]
export type Choices = Schemas['SheetChoices']
export type ScanChoice = Schemas['ScanChoice']
export type ZeroChoices = Schemas['ZeroChoices']
export type ZeroMeaning = Schemas['ZeroMeaning']
export type DoubtfulScan = NonNullable<Preview['doubtful_scans']>[number]

export const IMPORTS = '/api/case-imports'
