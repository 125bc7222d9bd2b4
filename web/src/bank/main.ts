import '../common/polyfills'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import './ui/parts.css'
import { session } from '../common/session'
import App from './App.vue'
import { loadSession } from './load-session'
import { routes } from './routes'

/** Users look here for waiting work, and some of it is announced only by a notice. */
const PAGES_OF_WAITING_WORK = ['/today', '/review']

const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
void loadSession()
router.afterEach((to) => {
  if (session.value && PAGES_OF_WAITING_WORK.includes(to.fullPath)) void loadSession()
})
// The sign-in form needs the <dialog> element. In a browser without it, the app is not mounted, and
// the HTML page's fallback message stays visible.
if ('HTMLDialogElement' in window) createApp(App).use(router).mount('#app')
