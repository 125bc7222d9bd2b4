<script setup lang="ts">
import { useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { buildMenuForCurrentUser } from './menu'

/**
 * Redirects to the first entry of the user's menu. A component does this rather than the router,
 * because the user's role is known only once a page is shown.
 */
void useRouter().replace(buildMenuForCurrentUser()[0]?.to ?? '/today')
</script>

<template>
  <EmptyState kind="loading" />
</template>
