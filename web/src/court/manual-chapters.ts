import { hasPermission } from '../common/session'

/** Maps paths to chapters of the manuals. The first matching pattern wins. */
const CHAPTERS: [RegExp, string][] = [
  [/^\/($|filings\/)/, 'court.html#审查立案'],
  [/^\/batches/, 'court.html#批量登记'],
  [/^\/late/, 'court.html#审判管理'],
  [/^\/supplements/, 'court.html#要求补正'],
  [/^\/accounts/, 'accounts.html#开立账号'],
  [/^\/me$/, 'accounts.html#我的账号'],
  [/^\/log/, 'auditor.html#查询操作日志'],
  [/^\/transfers/, 'court.html#移送'],
  [/^\/(approved|notices|told|accepted)/, 'court.html#案号和受理通知书'],
  [/^\/forwards/, 'court.html#送达和转送'],
  [/^\/cases\/.+\/defendants$/, 'court.html#被告材料'],
  [/^\/cases\/.+\/(contest|sheet)$/, 'judge.html#审理有争议的案件'],
  [/^\/cases\/(judgments|sitting)$/, 'judge.html#批量判决'],
  [/^\/cases\/(pretrial|preparing)$/, 'court.html#庭前准备'],
  [/^\/cases\/imports$/, 'court.html#人工导入'],
  [/^\/appeals/, 'court.html#二审法院阅卷'],
  [/^\/requests/, 'judge.html#处理申请'],
]

/** The chapter of the manual for this page and the person who is signed in. */
export const manualChapterForPage = (pagePath: string): string => {
  const chapter = CHAPTERS.find(([pattern]) => pattern.test(pagePath))?.[1]
  if (chapter) return chapter
  if (pagePath.startsWith('/cases'))
    return hasPermission('desk.rule') ? 'judge.html#法官办理案件' : 'court.html#登记案件进展'
  return 'court.html'
}
