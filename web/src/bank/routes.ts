import type { RouteRecordRaw } from 'vue-router'

export const routes: RouteRecordRaw[] = [
  { path: '/', component: () => import('./Home.vue') },
  { path: '/today', component: () => import('./Today.vue') },
  { path: '/review', component: () => import('./Review.vue') },
  { path: '/suits', component: () => import('./Suits.vue') },
  { path: '/suits/:reference', component: () => import('./Suit.vue') },
  { path: '/loans', component: () => import('./Loans.vue') },
  { path: '/loans/:id', component: () => import('./Loan.vue') },
  { path: '/settings', component: () => import('./Settings.vue') },
  { path: '/filings', component: () => import('./Filings.vue') },
  { path: '/seals', component: () => import('./Seals.vue') },
  { path: '/intake', component: () => import('./Intake.vue') },
  { path: '/intake/:id', component: () => import('./intake/Batch.vue') },
  { path: '/restored', component: () => import('./Restored.vue') },
  { path: '/robots', component: () => import('./Robots.vue') },
  { path: '/robots/tasks/:id', component: () => import('./robots/Run.vue') },
  { path: '/robots/recognitions', component: () => import('./robots/Recognitions.vue') },
  { path: '/robots/recognitions/:id', component: () => import('./robots/Recognition.vue') },
  { path: '/robots/flows', component: () => import('./robots/Flows.vue') },
  { path: '/robots/flows/:id', component: () => import('./robots/Flow.vue') },
  { path: '/:rest(.*)', component: () => import('../common/Missing.vue') },
]
