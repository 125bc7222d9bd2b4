import type { RouteLocationNormalizedLoaded as Route } from 'vue-router'
import { hasPermission } from '../common/session'

/** Maps paths to chapters of the manuals. The first matching pattern wins. */
const CHAPTERS: [RegExp, string][] = [
  [/^\/today\/judgments/, 'judgments.html#批量采用判项'],
  [/^\/today/, 'officer.html#待办事项'],
  [/^\/accounts/, 'accounts.html#开立账号'],
  [/^\/me$/, 'accounts.html#我的账号'],
  [/^\/reports\/(filed|suits)/, 'reports.html#按起诉时间统计'],
  [/^\/reports/, 'reports.html#查看报表'],
  [/^\/fees/, 'reports.html#缴纳诉讼费'],
  [/^\/review/, 'reviewer.html#复核起诉材料'],
  [/^\/suits\/import$/, 'case-import.html#导入的步骤'],
  [/^\/suits\/property$/, 'property.html#全部案件的财产'],
  [/^\/suits\/./, 'officer.html#核对和修改案件'],
  [/^\/seals/, 'officer.html#盖章'],
  [/^\/exports/, 'personal-data.html#批量导出'],
  [/^\/loans/, 'loans.html#查询贷款和证据'],
  [/^\/consents\//, 'privacy.html#在柜面办理'],
  [/^\/consents/, 'privacy.html#答复个人信息请求'],
  [/^\/agreements/, 'privacy.html#发布协议文本'],
  [/^\/log/, 'auditor.html#查询操作日志'],
  [/^\/compliance/, 'auditor.html#查看合规对照'],
  [/^\/notices/, 'notices.html'],
  [/^\/grievances/, 'procedures.html#办理投诉'],
  [/^\/compensations/, 'procedures.html#办理补偿'],
  [/^\/incidents/, 'procedures.html#处置应急事件'],
  [/^\/exit/, 'procedures.html#业务退出'],
  [/^\/callers/, 'callers.html'],
  [/^\/intake/, 'loans.html#导入批量文件'],
  [/^\/settings/, 'officer.html#查看诉讼设置'],
  [/^\/(alarms|restored)/, 'officer.html#处理告警'],
  [/^\/robots\/recognitions/, 'robots.html#确认扫描件'],
  [/^\/robots\/flows/, 'robots.html#查看流程和账号'],
  [/^\/robots/, 'robots.html#处理机器人任务'],
]
const CHAPTERS_OF_LIST: Record<string, string> = {
  filing: 'officer.html#跟踪立案和缴费',
  hearing: 'trial.html#安排出庭',
  settlement: 'settlement.html',
  enforcement: 'judgments.html#跟踪执行案件',
  loans: 'officer.html#起诉逾期贷款',
}

/** The chapter of the manuals for this page and the person who is signed in. */
export const helpChapterForRoute = ({ path, query }: Route): string => {
  if (path.startsWith('/settings') && hasPermission('suit.review'))
    return 'reviewer.html#修改诉讼设置'
  if (path.startsWith('/suits/') && query.view === 'parties') return 'securities.html'
  if (path.startsWith('/suits/') && query.view === 'property') return 'property.html'
  if (path === '/suits' && query.todo) return 'lists.html'
  if (path === '/suits' && query.stage === 'ready') return 'filing.html#下载立案材料'
  if (path === '/suits' && query.stage === 'stopped') return 'judgment-exceptions.html#核定余额'
  if (path === '/suits') return CHAPTERS_OF_LIST[String(query.view)] ?? 'officer.html#案件列表'
  if (path.startsWith('/suits/')) {
    if (query.enter === 'judgment') return 'judgments.html#登记判项'
    if (query.motion) return 'officer.html#向法院提出申请'
    if (query.view === 'course') return 'officer.html#跟踪案件进展'
    if (query.view === 'settlement') return 'settlement.html'
    if (query.view === 'collected') return 'robots.html#采集立案信息'
    if (query.view === 'memos') return 'memos.html'
  }
  return CHAPTERS.find(([pattern]) => pattern.test(path))?.[1] ?? 'officer.html'
}
