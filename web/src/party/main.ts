import '../common/polyfills'
import { createApp } from 'vue'
import { createRouter, createWebHistory } from 'vue-router'
import '../common/tokens.css'
import '../phone/phone.css'
import './party.css'
import { isLargeText, setLargeText } from '../phone/text-size'
import App from './App.vue'
import { routes } from './routes'
import { signInAndLoadCase } from './session'

// Remove the one-time sign-in ticket from the URL before the router or the browser's history can
// store it.
const ticket = /^#t=(.+)/.exec(location.hash)?.[1]
if (ticket) history.replaceState(null, '', location.pathname)

const router = createRouter({ history: createWebHistory('/party'), routes })
router.afterEach((to, from) => {
  document.title = String(to.meta.title)
  if (to.path === from.path) return
  // Move the focus, so that a screen reader starts reading at the top of the new page.
  document.querySelector('main')?.focus()
  scrollTo(0, 0)
})
setLargeText(isLargeText.value)
void signInAndLoadCase(router, ticket)
createApp(App).use(router).mount('#app')
