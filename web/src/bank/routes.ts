import type { RouteRecordRaw } from 'vue-router'
import { reloadBusinessStatus } from './business-status'

const PROCEDURES = {
  grievances: '投诉',
  compensations: '补偿',
  incidents: '应急事件',
  exit: '退出计划',
}

/** The stages of /filings that have another name in the list of cases. */
const STAGES: Record<string, string> = {
  review: 'received',
  stopped: 'rejected',
  filed: 'any',
  concluded: 'any',
}
/** An address that the server's links and bookmarks use for a view of the list of cases. */
const viewOfList = (path: string, view: string): RouteRecordRaw => ({
  path,
  redirect: ({ query: { item, ...query } }) => {
    const stage = STAGES[String(query.stage)] ?? query.stage?.toString()
    const isInView =
      !stage ||
      query.batch ||
      /^(ready|unsent|on_hold|unknown|sending|received|supplement|fee)$/.test(stage)
    return { path: '/suits', query: { view: isInView ? view : 'all', case: item, ...query, stage } }
  },
})

export const routes: RouteRecordRaw[] = [
  { path: '/', component: () => import('./Home.vue') },
  { path: '/today', component: () => import('./TodoListByRole.vue') },
  { path: '/today/judgments', component: () => import('./judgment/FullWins.vue') },
  viewOfList('/filings', 'filing'),
  viewOfList('/hearings', 'hearing'),
  viewOfList('/settlements', 'settlement'),
  viewOfList('/enforcement', 'enforcement'),
  { path: '/fees', component: () => import('./CourtFees.vue') },
  { path: '/reports', component: () => import('./RecoveryReport.vue') },
  { path: '/reports/events', component: () => import('./reports/RecoveryEvents.vue') },
  { path: '/reports/filed', component: () => import('./reports/FiledSuitsReport.vue') },
  { path: '/reports/suits', component: () => import('./reports/SuitsBehindFigure.vue') },
  { path: '/review', component: () => import('./ReviewQueue.vue') },
  {
    path: '/review/applications',
    component: () => import('./review/BulkApplicationReview.vue'),
  },
  { path: '/review/judgments', component: () => import('./review/JudgmentReview.vue') },
  { path: '/suits', component: () => import('./Suits.vue') },
  { path: '/suits/import', component: () => import('./CaseImport.vue') },
  { path: '/suits/property', component: () => import('./property/PropertyList.vue') },
  { path: '/suits/:reference', component: () => import('./Suit.vue') },
  { path: '/loans', component: () => import('./LoanSearch.vue') },
  { path: '/exports', component: () => import('./ExportRequests.vue') },
  { path: '/loans/:id', component: () => import('./Loan.vue') },
  {
    path: '/consents',
    component: () => import('./WorklistPage.vue'),
    props: { source: '/api/consents', name: '个人信息请求' },
  },
  { path: '/consents/:id', component: () => import('./LoanConsents.vue') },
  {
    path: '/agreements',
    component: () => import('./WorklistPage.vue'),
    props: { source: '/api/agreements', name: '协议文本' },
  },
  { path: '/notices', component: () => import('./DebtorLetters.vue') },
  ...Object.entries(PROCEDURES).map(([list, name]) => ({
    path: `/${list}`,
    component: () => import('./WorklistPage.vue'),
    props: { source: `/api/${list}`, name, onAnswer: reloadBusinessStatus },
  })),
  { path: '/settings', component: () => import('./LitigationSettings.vue') },
  { path: '/accounts', component: () => import('./Accounts.vue') },
  { path: '/me', component: () => import('./MyAccount.vue') },
  { path: '/seals', component: () => import('./BulkSealing.vue') },
  {
    path: '/callers',
    component: () => import('./WorklistPage.vue'),
    props: { source: '/api/callers', name: '接入方' },
  },
  { path: '/intake', component: () => import('./BatchFileIntake.vue') },
  { path: '/intake/:id', component: () => import('./intake/BatchDetails.vue') },
  { path: '/alarms', component: () => import('./Alarms.vue') },
  { path: '/log', component: () => import('../common/AuditLog.vue') },
  { path: '/compliance', component: () => import('./ComplianceChecklist.vue') },
  { path: '/restored', component: () => import('./RestoreReconciliation.vue') },
  { path: '/robots', component: () => import('./RobotDashboard.vue') },
  { path: '/robots/tasks/:id', component: () => import('./robots/TaskDetails.vue') },
  { path: '/robots/recognitions', component: () => import('./robots/OcrReviewList.vue') },
  { path: '/robots/recognitions/:id', component: () => import('./robots/OcrReview.vue') },
  { path: '/robots/flows', component: () => import('./robots/FlowList.vue') },
  { path: '/robots/flows/:id', component: () => import('./robots/FlowDetails.vue') },
  { path: '/:rest(.*)', component: () => import('../common/NotFound.vue') },
]
