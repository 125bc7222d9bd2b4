<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import HelpLink from './HelpLink.vue'
import StatusBadge from './StatusBadge.vue'
import OutageBanner from './OutageBanner.vue'
import ReasonOrCodeDialog from './ReasonOrCodeDialog.vue'
import LogoSeal from './LogoSeal.vue'
import SignIn from './SignIn.vue'
import { sendAllPendingActions } from './pending-actions'
import { useKeyboardShortcuts, useRepeatedPressGuard } from './keyboard'
import { session } from './session'

/** An entry of the main menu of the staff UI. */
export interface NavItem {
  to: string
  name: string
  count?: number
  /** Highlights the entry, because something must be done today. */
  isUrgent?: boolean
  /** The paths of pages that have no menu entry and count as part of this entry. */
  relatedPaths?: string[]
  /** Starts a new group in the menu. */
  startsGroup?: boolean
}
const props = defineProps<{
  /** The organisation's name to show until a user signs in. */
  house: string
  side: 'bank' | 'court'
  nav: NavItem[]
  /**
   * The path that decides which menu entry is highlighted. It defaults to the current route's path.
   */
  menuPath?: string
  /**
   * The path of the search results page, which receives the search text as the query parameter `q`.
   * Without this prop, there is no search box.
   */
  findAt?: string
  /**
   * If true, the search text is passed in the history state (as `sought`) and not in the URL,
   * because URLs are logged.
   */
  isFindPrivate?: boolean
  findHint: string
  /** The chapter of the user manual that the help link opens for the current page. */
  chapter: string
  /** The single-key shortcuts of these pages, as [key, description]. */
  keys: [string, string][]
}>()

const KEYS: [string, string][] = [
  ['/', '查找'],
  ['?', '快捷键列表'],
  ['Esc', '关闭或取消'],
]
const help = ref<HTMLDialogElement>()
const find = ref<HTMLInputElement>()
const main = ref<HTMLElement>()
const text = ref('')
const router = useRouter()
const route = useRoute()
useRepeatedPressGuard()
useKeyboardShortcuts({ '/': () => find.value?.focus(), '?': () => help.value?.showModal() })

const isActiveNavItem = ({ to, relatedPaths = [] }: NavItem) => {
  const path = props.menuPath ?? route.path
  return to === '/' ? path === '/' : [to, ...relatedPaths].some((one) => path.startsWith(one))
}
const openSearchResults = () => {
  const sought = text.value.trim()
  return props.isFindPrivate
    ? router.push({ path: props.findAt, state: { sought }, force: true })
    : router.push({ path: props.findAt, query: { q: sought || undefined } })
}
const signOut = async () => {
  if (!(await sendAllPendingActions())) return
  await fetch('/api/session/end', { method: 'POST' })
  // The browser's Back button may bring this page back from memory, for the next person.
  session.value = null
  addEventListener('pageshow', () => location.reload())
  location.assign('/')
}
const notices = computed(() =>
  session.value?.notices?.map((notice) => ({ notice, to: session.value?.notice_links?.[notice] })),
)
</script>

<template>
  <a class="skip" href="#main" @click.prevent="main?.focus()">跳到正文</a>
  <div class="desk" :class="side">
    <header>
      <RouterLink class="brand" to="/"
        ><LogoSeal :size="24" /><b>固证</b
        ><span class="house">{{ session?.house ?? house }}</span></RouterLink
      >
      <form v-if="findAt" class="find no-print" role="search" @submit.prevent="openSearchResults">
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <circle cx="7" cy="7" r="4.5" />
          <path d="m10.5 10.5 3.5 3.5" />
        </svg>
        <input
          ref="find"
          v-model="text"
          type="search"
          :placeholder="findHint"
          :aria-label="'查找' + findHint"
        /><kbd>/</kbd>
      </form>
      <div v-if="session" class="who">
        <span class="place">{{ session.place }}</span><RouterLink
          class="me"
          to="/me"
          title="我的账号"
          ><b>{{ session.person }}</b></RouterLink
        ><span class="role">{{ session.role_label }}</span>
        <HelpLink :chapter="chapter" />
        <button type="button" class="out no-print" @click="signOut">退出</button>
      </div>
    </header>
    <nav class="no-print" aria-label="主菜单">
      <div class="rail">
        <RouterLink
          v-for="item in nav"
          :key="item.to"
          :to="item.to"
          :class="{ on: isActiveNavItem(item), gap: item.startsGroup }"
          :aria-current="isActiveNavItem(item) ? 'page' : undefined"
        >
          <span>{{ item.name }}</span><span
            v-if="item.count"
            class="count num"
            :class="{ hot: item.isUrgent }"
            >{{ item.count }}</span
          >
        </RouterLink>
        <p class="foot"><slot name="foot" /></p>
      </div>
    </nav>
    <dialog ref="help" aria-label="快捷键">
      <h2>快捷键</h2>
      <dl>
        <template v-for="[pressed, says] in [...props.keys, ...KEYS]" :key="pressed">
          <dt>
            <kbd v-for="key in pressed.split(' ')" :key="key">{{ key }}</kbd>
          </dt>
          <dd>{{ says }}</dd>
        </template>
      </dl>
      <form method="dialog"><button>关闭</button></form>
    </dialog>
    <main id="main" ref="main" tabindex="-1">
      <OutageBanner
        title="数据库暂不可用，正在等待恢复"
        says="无需刷新或重新登录。已填写的内容仍保留，恢复后将自动继续刚才的操作。"
      />
      <p v-for="{ notice, to } in notices" :key="notice" class="account-notice no-print">
        <StatusBadge tone="warn">{{ notice }}</StatusBadge>
        <RouterLink v-if="to && to !== $route.path" :to="to">前往该页</RouterLink>
      </p>
      <slot v-if="session" />
    </main>
  </div>
  <ReasonOrCodeDialog />
  <SignIn :house="session?.house ?? house" />
</template>

<style scoped>
.me {
  color: inherit;
  text-decoration: underline;
}
.account-notice {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  margin-bottom: 10px;
}
.desk {
  display: grid;
  grid-template: 52px 1fr / 184px minmax(0, 1fr);
  min-height: 100vh;
}
header {
  grid-column: 1 / -1;
  display: flex;
  align-items: center;
  gap: var(--s5);
  padding: 0 var(--s5) 0 var(--s4);
  background: var(--paper);
  border-bottom: 1px solid var(--line);
  position: sticky;
  top: 0;
  z-index: 20;
}
.court header {
  background: #1d2a35;
  color: #fff;
  border-color: #1d2a35;
}
.brand {
  display: flex;
  align-items: center;
  gap: 9px;
  color: inherit;
  text-decoration: none;
  white-space: nowrap;
}
.brand b {
  font-size: 17px;
  letter-spacing: 2px;
}
.house {
  padding-left: 12px;
  margin-left: 3px;
  border-left: 1px solid var(--line-strong);
  color: var(--ink-2);
}
.court .house {
  color: #e3e9ee;
  border-color: #5d6c79;
}
.find {
  flex: 0 1 380px;
  margin-left: auto;
  display: flex;
  align-items: center;
  height: 32px;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink-3);
}
.find:focus-within {
  outline: 2px solid var(--brand);
  outline-offset: -1px;
}
.find svg {
  width: 15px;
  flex: none;
  fill: none;
  stroke: currentColor;
  stroke-width: 1.6;
  stroke-linecap: round;
}
.find input {
  flex: 1;
  min-width: 0;
  border: 0;
  outline: 0;
  background: none;
  padding: 0 8px;
  font: inherit;
  font-size: 13px;
  color: var(--ink);
}
.find input::placeholder {
  color: var(--ink-3);
}
kbd {
  font: 11px/18px var(--sans);
  padding: 0 5px;
  border: 1px solid var(--line-strong);
  border-radius: 3px;
  background: var(--sunk);
  color: var(--ink-2);
}
.who {
  display: flex;
  gap: 8px;
  align-items: baseline;
  white-space: nowrap;
  font-size: 13px;
}
.brand + .who {
  margin-left: auto;
}
.who .place,
.who .role {
  color: var(--ink-3);
}
.court .who .place,
.court .who .role {
  color: #c5d0d9;
}
nav {
  border-right: 1px solid var(--line);
  background: #fafbfc;
}
.rail {
  padding: var(--s4) 0;
  position: sticky;
  top: 52px;
  height: calc(100vh - 52px);
  overflow-y: auto;
  display: flex;
  flex-direction: column;
}
nav a {
  display: flex;
  align-items: center;
  justify-content: space-between;
  flex: none;
  height: 38px;
  padding: 0 var(--s4) 0 17px;
  border-left: 3px solid transparent;
  color: var(--ink-2);
  text-decoration: none;
}
nav a:hover {
  background: var(--wait-soft);
  color: var(--ink);
}
nav a.on {
  border-color: var(--brand);
  background: var(--brand-soft);
  color: var(--brand-dark);
  font-weight: 600;
}
nav a.gap {
  margin-top: var(--s4);
}
dialog {
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  padding: 20px 24px;
  width: 320px;
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.35);
}
dialog dl {
  display: grid;
  grid-template-columns: 90px 1fr;
  gap: 8px;
  margin: 12px 0 16px;
}
dialog kbd {
  margin-right: 4px;
}
dialog button {
  width: 100%;
  height: 34px;
  border: 1px solid var(--line-strong);
  border-radius: 4px;
  background: none;
  cursor: pointer;
}
.out {
  border: 0;
  background: none;
  color: inherit;
  cursor: pointer;
  padding: 4px 0 4px 8px;
  text-decoration: underline;
  text-underline-offset: 3px;
}
.count {
  font-size: 12px;
  font-weight: 500;
  color: var(--ink-3);
}
.count.hot {
  color: #fff;
  background: var(--bad);
  min-width: 20px;
  padding: 0 6px;
  text-align: center;
  border-radius: 9px;
  line-height: 18px;
}
.foot {
  margin-top: auto;
  padding: 0 var(--s4) 0 20px;
  font-size: 12px;
  line-height: 1.7;
  color: var(--ink-3);
}
main {
  padding: var(--s5) var(--s5) var(--s7);
  outline: 0;
  min-width: 0;
}
@media (max-width: 1100px) {
  .desk {
    grid-template: 52px auto 1fr / minmax(0, 1fr);
  }
  nav {
    grid-column: 1;
    border-right: 0;
    border-bottom: 1px solid var(--line);
    overflow-x: auto;
  }
  .rail {
    position: static;
    height: auto;
    overflow-y: visible;
    flex-direction: row;
    padding: 0 8px;
  }
  nav a {
    border-left: 0;
    border-bottom: 3px solid transparent;
    padding: 0 7px;
    gap: 4px;
    white-space: nowrap;
    height: 42px;
  }
  nav a.gap {
    margin-top: 0;
  }
  .foot,
  .find kbd,
  .place {
    display: none;
  }
  main {
    padding: var(--s4);
  }
}
@media (min-width: 701px) and (max-width: 1100px) {
  .rail {
    flex-wrap: wrap;
  }
}
@media (max-width: 700px) {
  .find,
  .house,
  .role {
    display: none;
  }
  .who {
    margin-left: auto;
  }
  header {
    gap: var(--s4);
  }
}
@media print {
  .desk {
    display: block;
  }
  header {
    position: static;
    border-bottom: 1px solid #999;
  }
  .court header {
    color: #000;
    background: none;
  }
  main {
    padding: 12px 0;
  }
}
</style>
