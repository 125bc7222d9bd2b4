import '../common/polyfills/basic'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import './phone.css'
import { askToSignIn, completeSignIn, type Session } from '../common/session'
import App from './App.vue'
import { phone } from './client'
import Home from './Home.vue'
import { prefetchHomeData } from './home-prefetch'
import { privacyRoutes } from './privacy/routes'
import { setLargeText, isLargeText } from './text-size'
import { signInWithTicket, ticketRefusal } from './sign-in-ticket'
import { eraseInputOnSessionChange } from './unsent-input'

const router = createRouter({
  history: createWebHistory('/phone'),
  routes: [
    { path: '/', component: Home, meta: { title: '我的贷款和诉讼' } },
    {
      path: '/loans/:loan',
      component: () => import('./Loan.vue'),
      meta: { title: '我的贷款', help: 'borrower.html#查看一笔贷款' },
    },
    {
      path: '/loans/:loan/records',
      component: () => import('./LoanRecordList.vue'),
      meta: { title: '全部记录', up: '/loans/:loan', help: 'borrower.html#核对合同和记录' },
    },
    {
      path: '/loans/:loan/records/:record',
      component: () => import('./LoanRecordPage.vue'),
      meta: { title: '核对记录', up: '/loans/:loan/records', help: 'borrower.html#核对合同和记录' },
    },
    {
      path: '/loans/:loan/keep',
      component: () => import('./SaveEvidence.vue'),
      meta: { title: '留存证据', up: '/loans/:loan', help: 'borrower.html#留存我的证据' },
    },
    {
      path: '/loans/:loan/keep/:record',
      component: () => import('./LoanRecordPage.vue'),
      meta: { title: '核对记录', up: '/loans/:loan/keep', help: 'borrower.html#留存我的证据' },
    },
    {
      path: '/suits/:reference',
      component: () => import('./Suit.vue'),
      meta: { title: '诉讼详情', help: 'borrower.html#查看诉讼' },
    },
    {
      path: '/suits/:reference/evidence/:number',
      component: () => import('./EvidenceCheckPage.vue'),
      meta: { title: '核对证据', up: '/suits/:reference', help: 'borrower.html#核对证据' },
    },
    {
      path: '/settlements/:loan',
      component: () => import('./RepaymentOfferPage.vue'),
      meta: { title: '商量还款', help: 'borrower.html#和银行商量还款' },
    },
    ...privacyRoutes,
    ...Object.entries({ grievances: '投诉', compensations: '申请补偿', exit: '服务通知' }).map(
      ([list, title]) => ({
        path: `/${list}`,
        component: () => import('./GrievancesAndNoticesPage.vue'),
        props: { list },
        meta: { title, help: 'borrower.html#投诉和申请补偿' },
      }),
    ),
    { path: '/:rest(.*)', redirect: '/' },
  ],
})
// Scroll to the top here instead of using the router's `scrollBehavior`, which would store the
// visited URLs in the browser.
router.afterEach((to, from) => {
  document.title = String(to.meta.title)
  if (to.path !== from.path) scrollTo(0, 0)
})
setLargeText(isLargeText.value)
eraseInputOnSessionChange()
void signInWithTicket().then(() => {
  // If the app's sign-in ticket was rejected, show the sign-in screen. Otherwise load the session;
  // that request itself asks for a sign-in if there is none.
  if (ticketRefusal.value) void askToSignIn()
  else {
    void phone.GET('/phone/api/session').then(({ data }) => data && completeSignIn(data as Session))
    prefetchHomeData()
  }
  createApp(App).use(router).mount('#app')
})
