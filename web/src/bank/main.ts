import '../common/polyfills'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import './ui/parts.css'
import { completeSignIn, type Session } from '../common/session'
import App from './App.vue'
import { bank } from './api-client'
import { routes } from './routes'

const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
// If the user has no session, this request opens the sign-in dialog and waits for the sign-in.
void bank.GET('/api/session').then(({ data }) => data && completeSignIn(data as Session))
// The sign-in form needs the <dialog> element. In a browser without it, the app is not mounted, and
// the HTML page's fallback message stays visible.
if ('HTMLDialogElement' in window) createApp(App).use(router).mount('#app')
