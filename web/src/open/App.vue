<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { useRoute } from 'vue-router'
import HelpLink from '../common/HelpLink.vue'
import LogoSeal from '../common/LogoSeal.vue'
import { useLanguage, useTranslations } from './language'
import { hostOrganisationName } from './client'

const route = useRoute()
const language = useLanguage()
const t = useTranslations()
const main = ref<HTMLElement>()
const otherLanguageRoute = computed(() => ({
  path: route.path,
  query: { ...route.query, lang: language.value === 'en' ? undefined : 'en' },
}))
const routeKeepingLanguage = (path: string) => ({ path, query: { lang: route.query.lang } })
const page = computed(() => {
  if (route.path === '/about') return { name: '服务公示', help: 'auditor.html#查看服务公示' }
  if (route.path === '/chain') return { name: t.value.chain, help: 'verify.html#查看链上状态' }
  return { name: t.value.verify, help: 'verify.html#核验证书' }
})
watchEffect(() => {
  document.documentElement.lang = language.value === 'en' ? 'en' : 'zh-CN'
  document.title = `${t.value.brand} · ${page.value.name}`
})
</script>

<template>
  <a class="skip" href="#main" @click.prevent="main?.focus()">{{ t.skip }}</a>
  <header>
    <RouterLink class="brand" :to="routeKeepingLanguage('/verify')"
      ><LogoSeal :size="28" /><b>{{ t.brand }}</b></RouterLink
    >
    <nav :aria-label="t.menu">
      <RouterLink :to="routeKeepingLanguage('/verify')">{{ t.verify }}</RouterLink><RouterLink
        :to="routeKeepingLanguage('/chain')"
        >{{ t.chain }}</RouterLink
      >
    </nav>
    <span v-if="hostOrganisationName" class="by">{{ t.by(hostOrganisationName) }}</span>
    <RouterLink
      class="lang no-print"
      :to="otherLanguageRoute"
      :lang="language === 'en' ? 'zh-CN' : 'en'"
      >{{ t.other }}</RouterLink
    >
    <HelpLink :chapter="page.help" :label="t.help" />
  </header>
  <main id="main" ref="main" tabindex="-1">
    <!-- KeepAlive preserves the verification results while the user visits the chain page. -->
    <RouterView v-slot="{ Component }"
      ><KeepAlive><component :is="Component" /></KeepAlive
    ></RouterView>
  </main>
</template>

<style>
body {
  background: var(--paper);
  font-size: 15px;
}
</style>
<style scoped>
header {
  display: flex;
  align-items: center;
  gap: 32px;
  height: 64px;
  max-width: 1120px;
  margin: 0 auto;
  padding: 0 24px;
}
.brand {
  display: flex;
  align-items: center;
  gap: 10px;
  color: var(--ink);
  text-decoration: none;
  font-size: 19px;
}
:lang(zh-CN) .brand {
  letter-spacing: 2px;
}
nav {
  display: flex;
  height: 100%;
}
nav a {
  display: flex;
  align-items: center;
  padding: 0 14px;
  color: var(--ink-2);
  text-decoration: none;
  border-bottom: 3px solid transparent;
  white-space: nowrap;
}
nav [aria-current] {
  color: var(--brand-dark);
  font-weight: 600;
  border-color: var(--brand);
}
.by {
  margin-left: auto;
  color: var(--ink-2);
  font-size: 13px;
}
.lang {
  display: flex;
  align-items: center;
  min-height: 44px;
  text-decoration: none;
  font-size: 14px;
}
.lang:not(.by + .lang) {
  margin-left: auto;
}
main {
  border-top: 1px solid var(--line);
  outline: none;
}
@media (max-width: 700px) {
  header {
    padding: 0 16px;
    gap: 8px;
  }
  nav a {
    padding: 0 6px;
  }
  .by {
    display: none;
  }
  .lang {
    margin-left: auto;
  }
}
@media print {
  nav {
    display: none;
  }
}
</style>
