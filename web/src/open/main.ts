import '../common/polyfills'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import App from './App.vue'
import VerifyPage from './VerifyPage.vue'

const router = createRouter({
  history: createWebHistory(),
  routes: [
    { path: '/verify', component: VerifyPage },
    { path: '/chain', component: () => import('./ChainStatusPage.vue') },
    { path: '/about', component: () => import('./About.vue') },
    { path: '/:rest(.*)', redirect: '/verify' },
  ],
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
createApp(App).use(router).mount('#app')

// Register the service worker separately for each public page, so that it never caches the staff UI
// on the same host.
if ('serviceWorker' in navigator)
  for (const scope of ['/verify', '/chain'])
    void navigator.serviceWorker.register('/open-worker.js', { scope }).catch(() => {})
