<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { longDate } from '../common/format'
import OutageBanner from '../common/OutageBanner.vue'
import { isSignInShown } from '../common/session'
import { isLargeText, setLargeText } from '../phone/text-size'
import LoadingOrError from '../phone/LoadingOrError.vue'
import { saveError, saveDraftIgnoringErrors } from './form-draft'
import SignIn from './SignIn.vue'
import { loadedSuit as suit } from './suit'
import NotYetServed from './NotYetServed.vue'
import { isFullyLoaded, loadError, loadCaseAndRestorePage } from './session'

const route = useRoute()
const isPublic = computed(() => route.path === '/paper')
const isEntering = computed(() => isSignInShown.value && !isPublic.value)
const isLoaded = computed(
  () => !loadError.value && suit.value && (isFullyLoaded.value || route.path === '/'),
)
const chapter = computed(() => (isEntering.value ? 'defendant.html#进入案件' : route.meta.help))
</script>

<template>
  <header class="top court">
    <RouterLink v-if="route.meta.up && !isEntering" class="back" :to="String(route.meta.up)">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="m15 5-7 7 7 7" /></svg>返回
    </RouterLink>
    <h1>{{ isEntering ? '人民法院诉讼服务' : route.meta.title }}</h1>
    <button
      type="button"
      class="size"
      :aria-pressed="isLargeText"
      @click="setLargeText(!isLargeText)"
    >
      {{ isLargeText ? '标准字' : '大字' }}
    </button>
  </header>
  <main tabindex="-1">
    <OutageBanner title="法院的系统暂时不能用" says="请稍等，不要关闭本页。恢复后会自动继续。" />
    <SignIn v-if="isEntering" />
    <!-- The page stays mounted while the sign-in is shown, so that a file that the user has
         chosen survives an expired session. -->
    <div v-show="!isEntering" class="page">
      <p v-if="suit && !isSignInShown && (suit.agent || suit.seats.length > 1)" class="limits">
        {{ suit.agent ? `您是${suit.name}的代理人` : `现在办的是${suit.name}的事` }}
      </p>
      <p v-if="saveError" class="partial" role="alert">
        刚写的内容还没有存到法院，请不要关闭本页。{{ saveError }}
        <button type="button" class="button quiet" @click="saveDraftIgnoringErrors">
          再存一次
        </button>
      </p>
      <RouterView v-if="isPublic || (isLoaded && suit?.served)" :key="route.fullPath" />
      <NotYetServed v-else-if="isLoaded" />
      <LoadingOrError
        v-else
        :error="loadError"
        @again="loadCaseAndRestorePage($router, suit?.place)"
      />
    </div>
    <a class="manual no-print" :href="`/help/${chapter}`">帮助</a>
  </main>
  <footer class="paper">
    法院诉讼热线 12368，免费法律咨询 12348
    <template v-if="suit">
      <br />{{ suit.court.name }} {{ suit.court.address }} {{ suit.court.phone }}，打印于
      {{ longDate(suit.today) }}
    </template>
  </footer>
</template>
