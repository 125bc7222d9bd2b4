<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import JurisdictionChallengeList from './JurisdictionChallengeList.vue'
import { useCaseRulings } from '../cases/case-queries'

/** Loads and lists the pending jurisdiction challenges, for a page that shows no rulings. */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error } = useCaseRulings(props)
</script>

<template>
  <p v-if="error" class="pending">
    <StatusBadge tone="warn">管辖权异议加载失败：{{ error }}</StatusBadge>
  </p>
  <JurisdictionChallengeList v-else-if="data" class="pending" :court-case="data" />
</template>

<style scoped>
.pending {
  margin-bottom: 16px;
}
</style>
