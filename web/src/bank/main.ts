import '../common/polyfills'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import './ui/parts.css'
import { completeSignIn, type Session } from '../common/session'
import App from './App.vue'
import { bank } from './client'
import { routes } from './routes'

const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
// A user without a session gets the sign-in here, and this request waits for it.
void bank.GET('/api/session').then(({ data }) => data && completeSignIn(data as Session))
// The sign-in needs <dialog>. An older browser keeps the page's fallback message instead.
if ('HTMLDialogElement' in window) createApp(App).use(router).mount('#app')
