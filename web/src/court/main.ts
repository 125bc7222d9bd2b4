import '../common/older'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import { signedIn, type Session } from '../common/session'
import App from './App.vue'
import { court } from './client'
import { routes } from './routes'

const router = createRouter({
  history: createWebHistory(),
  routes,
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
// Whoever is not signed in meets the sign-in here: the call waits for it.
void court.GET('/api/session').then(({ data }) => data && signedIn(data as Session))
// A browser without dialogues could not sign in: it keeps the page's sentence about browsers.
if ('HTMLDialogElement' in window) createApp(App).use(router).mount('#app')
