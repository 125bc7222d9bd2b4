import type { RouteRecordRaw } from 'vue-router'
import { reloadBusiness } from './business'

const PROCEDURES = {
  grievances: '投诉',
  compensations: '补偿',
  incidents: '应急事件',
  exit: '退出计划',
}

export const routes: RouteRecordRaw[] = [
  { path: '/', component: () => import('./Home.vue') },
  { path: '/today', component: () => import('./TodayByRole.vue') },
  { path: '/hearings', component: () => import('./Hearings.vue') },
  { path: '/fees', component: () => import('./Fees.vue') },
  { path: '/reports', component: () => import('./Reports.vue') },
  { path: '/reports/suits', component: () => import('./reports/ReportSuits.vue') },
  { path: '/review', component: () => import('./Review.vue') },
  { path: '/suits', component: () => import('./Suits.vue') },
  { path: '/suits/:reference', component: () => import('./Suit.vue') },
  { path: '/loans', component: () => import('./Loans.vue') },
  { path: '/exports', component: () => import('./Exports.vue') },
  { path: '/loans/:id', component: () => import('./Loan.vue') },
  {
    path: '/consents',
    component: () => import('./Process.vue'),
    props: { source: '/api/consents', name: '个人信息请求' },
  },
  { path: '/consents/:id', component: () => import('./LoanConsents.vue') },
  {
    path: '/agreements',
    component: () => import('./Process.vue'),
    props: { source: '/api/agreements', name: '协议文本' },
  },
  { path: '/notices', component: () => import('./Notices.vue') },
  {
    path: '/settlements',
    component: () => import('./Process.vue'),
    props: { source: '/api/settlements', name: '和解' },
  },
  ...Object.entries(PROCEDURES).map(([list, name]) => ({
    path: `/${list}`,
    component: () => import('./Process.vue'),
    props: { source: `/api/${list}`, name, onAnswer: reloadBusiness },
  })),
  { path: '/settings', component: () => import('./Settings.vue') },
  { path: '/accounts', component: () => import('./Accounts.vue') },
  { path: '/me', component: () => import('./Me.vue') },
  { path: '/filings', component: () => import('./Filings.vue') },
  { path: '/seals', component: () => import('./Seals.vue') },
  {
    path: '/callers',
    component: () => import('./Process.vue'),
    props: { source: '/api/callers', name: '接入方' },
  },
  { path: '/intake', component: () => import('./Intake.vue') },
  { path: '/intake/:id', component: () => import('./intake/Batch.vue') },
  { path: '/alarms', component: () => import('./Alarms.vue') },
  { path: '/log', component: () => import('../common/AuditLog.vue') },
  { path: '/compliance', component: () => import('./Compliance.vue') },
  { path: '/restored', component: () => import('./Restored.vue') },
  { path: '/robots', component: () => import('./Robots.vue') },
  { path: '/robots/tasks/:id', component: () => import('./robots/Run.vue') },
  { path: '/robots/recognitions', component: () => import('./robots/Recognitions.vue') },
  { path: '/robots/recognitions/:id', component: () => import('./robots/Recognition.vue') },
  { path: '/robots/flows', component: () => import('./robots/Flows.vue') },
  { path: '/robots/flows/:id', component: () => import('./robots/Flow.vue') },
  { path: '/:rest(.*)', component: () => import('../common/Missing.vue') },
]
