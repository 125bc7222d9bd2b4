import '../common/polyfills'
import { createApp, watch } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import { hasPermission, session, completeSignIn, type Session } from '../common/session'
import App from './App.vue'
import { court } from './client'
import { administrativeMenuEntries } from './menu'
import { routes } from './routes'

const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
// A judge who arrives at "/" is redirected to the list of their cases. The redirect does not apply
// when the judge opens the filing inbox from the menu, or reloads it afterwards.
const isLanding =
  location.pathname === '/' && !location.search && !router.options.history.state.back
watch(session, () => isLanding && hasPermission('desk.rule') && router.replace('/cases'), {
  once: true,
})
// Users who may not read cases, such as administrators, cannot open the filing inbox at "/".
// Redirect them to the first entry of their menu.
watch([session, router.currentRoute], ([who, { path, matched }]) => {
  if (who && matched.length && path === '/' && !hasPermission('desk.read'))
    void router.replace(administrativeMenuEntries()[0]?.to ?? '/me')
})
// Fetch the current session. If the user is not signed in, the API client opens the sign-in form,
// and this request completes after the sign-in.
void court.GET('/api/session').then(({ data }) => data && completeSignIn(data as Session))
// The sign-in form needs the <dialog> element. In a browser without it, the app is not mounted, so
// the fallback message in court.html stays visible.
if ('HTMLDialogElement' in window) createApp(App).use(router).mount('#app')
