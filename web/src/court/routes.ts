import type { RouteRecordRaw } from 'vue-router'

const loadInboxPage = () => import('./filings/FilingInbox.vue')

export const routes: RouteRecordRaw[] = [
  { path: '/', component: loadInboxPage, props: { view: 'decide' } },
  { path: '/find', component: loadInboxPage, props: { view: 'decide' } },
  { path: '/supplements', component: loadInboxPage, props: { view: 'supplement' } },
  { path: '/approved', component: loadInboxPage, props: { view: 'approved' } },
  { path: '/told', component: loadInboxPage, props: { view: 'told' } },
  { path: '/notices', component: loadInboxPage, props: { view: 'notice' } },
  { path: '/requests', component: loadInboxPage, props: { view: 'ruling' } },
  { path: '/accepted', component: loadInboxPage, props: { view: 'accepted' } },
  { path: '/closed', component: loadInboxPage, props: { view: 'closed' } },
  { path: '/batches', component: () => import('./filings/BatchRegistration.vue') },
  { path: '/late', component: () => import('./cases/TimeLimitReport.vue') },
  { path: '/log', component: () => import('../common/AuditLog.vue') },
  { path: '/transfers', component: () => import('./filings/TransferredFilings.vue') },
  {
    path: '/filings/:organisation/:reference',
    component: () => import('./filings/FilingReview.vue'),
    props: true,
  },
  { path: '/accounts', component: () => import('../bank/Accounts.vue') },
  { path: '/me', component: () => import('../bank/MyAccount.vue') },
  { path: '/cases', component: () => import('./cases/ActiveCaseList.vue') },
  { path: '/cases/imports', component: () => import('./case-system/CasesToImport.vue') },
  { path: '/cases/applications', component: () => import('./cases/ApplicationList.vue') },
  { path: '/cases/pretrial', component: () => import('./pretrial/PretrialCaseList.vue') },
  { path: '/cases/preparing', component: () => import('./pretrial/PretrialPage.vue') },
  { path: '/cases/judgments', component: () => import('./judgments/CasesAwaitingJudgment.vue') },
  { path: '/cases/sitting', component: () => import('./joint-hearing/BulkJudgmentPage.vue') },
  {
    path: '/cases/:organisation/:reference',
    component: () => import('./cases/CasePage.vue'),
    props: true,
  },
  {
    path: '/cases/:organisation/:reference/contest',
    component: () => import('./dispute/DisputedCasePage.vue'),
    props: true,
  },
  {
    path: '/cases/:organisation/:reference/sheet',
    component: () => import('./dispute/PrintableIssueSummary.vue'),
    props: true,
  },
  {
    path: '/cases/:organisation/:reference/defendants',
    component: () => import('./defendants/CaseDefendantsPage.vue'),
    props: true,
  },
  { path: '/appeals', component: () => import('./appeals/AppealedCaseList.vue') },
  { path: '/forwards', component: () => import('./defendants/DocumentsToServeOrForward.vue') },
  { path: '/:rest(.*)', component: () => import('../common/NotFound.vue') },
]
