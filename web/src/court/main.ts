import '../common/polyfills'
import { createApp, watch } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import { hasPermission, session, completeSignIn, type Session } from '../common/session'
import App from './App.vue'
import { court } from './client'
import { officeEntries } from './menu'
import { routes } from './routes'

const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
// Judges start on their own cases. They can still open and reload the clerk's list from the menu.
const isLanding =
  location.pathname === '/' && !location.search && !router.options.history.state.back
watch(session, () => isLanding && hasPermission('desk.rule') && router.replace('/cases'), {
  once: true,
})
// Administrators cannot open the clerk's list.
watch([session, router.currentRoute], ([who, { path, matched }]) => {
  if (who && matched.length && path === '/' && !hasPermission('desk.read'))
    void router.replace(officeEntries()[0]?.to ?? '/me')
})
// A user without a session gets the sign-in here, and this request waits for it.
void court.GET('/api/session').then(({ data }) => data && completeSignIn(data as Session))
// The sign-in needs <dialog>. An older browser keeps the page's fallback message instead.
if ('HTMLDialogElement' in window) createApp(App).use(router).mount('#app')
