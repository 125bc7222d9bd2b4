<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { isSignInShown, session } from '../common/session'
import { longDate } from '../common/format'
import OutageBanner from '../common/OutageBanner.vue'
import { isLargeText, setLargeText } from './text-size'
import SignIn from './SignIn.vue'

const route = useRoute()
const router = useRouter()
/**
 * The path that the back link opens. It comes from the route's `meta.up`, with parameters such as
 * `:reference` filled in. A subpage of a loan instead returns to the parent page that the user came
 * from.
 */
const up = computed(() => {
  const from = router.options.history.state.back
  if (
    route.path.startsWith('/loans/') &&
    typeof from === 'string' &&
    route.path.startsWith(from) &&
    from !== route.path
  )
    return from
  const path = String(route.meta.up ?? (route.path === '/' ? '' : '/'))
  return path.replace(/:(\w+)/g, (_, name: string) => String(route.params[name]))
})
const chapter = computed(() => {
  if (isSignInShown.value) return 'borrower.html#登录'
  return String(route.meta.help ?? 'borrower.html#查看贷款')
})
</script>

<template>
  <header class="top">
    <RouterLink v-if="up && !isSignInShown" class="back" :to="up" replace>
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="m15 5-7 7 7 7" /></svg>返回
    </RouterLink>
    <h1>{{ isSignInShown ? '登录' : route.meta.title }}</h1>
    <button
      type="button"
      class="size"
      :aria-pressed="isLargeText"
      @click="setLargeText(!isLargeText)"
    >
      {{ isLargeText ? '标准字' : '大字' }}
    </button>
  </header>
  <main>
    <OutageBanner
      title="银行的系统暂时不能用"
      says="请稍等，不用重新登录。恢复后本页会自动继续。"
    />
    <SignIn v-if="isSignInShown" />
    <!-- While the sign-in is shown, the previous user's page is hidden or removed. -->
    <RouterView v-if="!isSignInShown || session" v-show="!isSignInShown" :key="route.path" />
    <a class="manual no-print" :href="`/help/${chapter}`">帮助</a>
  </main>
  <footer class="paper">
    法院诉讼热线 12368，免费法律咨询 12348
    <template v-if="session"><br />打印于 {{ longDate(session.today) }}</template>
  </footer>
</template>
