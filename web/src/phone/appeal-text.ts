/** What the bank's phone pages and the court's pages for defendants say about an appeal's result. */
const RESULTS: Record<string, string> = {
  upheld: '上级法院维持了原来的判决。还钱的期限从二审判决生效起算，不能再上诉。',
  changed: '上级法院改了原来的判决（改判），以二审判决书为准，不能再上诉。',
  settled: '各方在上级法院达成了调解。调解书各方签收以后，原来的判决不再算数。',
}

export const explainAppealResult = (result?: string): string => RESULTS[result ?? ''] ?? ''

export const explainCorrection = (papers?: { is_correction: boolean }[]): string =>
  papers?.some((paper) => paper.is_correction)
    ? '法院改正了文书里写错的地方（补正裁定），请一起看，以改正后的为准。'
    : ''
