<script setup lang="ts">
import { computed, watch } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { useSealingStatus } from './sealing'

/** Warns before a bulk submission how many suits are unsealed, and what that means. */
const props = defineProps<{ references: string[] }>()

const { data, suits, reload } = useSealingStatus(() => undefined, 'once')
const n = computed(
  () => suits.value.filter((s) => s.unsealed && props.references.includes(s.reference)).length,
)
watch(
  () => props.references.some((r) => !suits.value.some((s) => s.reference === r)),
  (isNew) => isNew && reload(),
)
</script>

<template>
  <span v-if="n && data">
    <span v-if="data.has_service" class="soft">提交时将为 {{ n }} 件加盖电子印章。</span>
    <StatusBadge v-else tone="warn" plain
      >{{ n }} 件未盖章{{ data.is_required ? '，暂不能提交' : '' }}</StatusBadge
    >
    &ensp;<RouterLink to="/seals">前往盖章</RouterLink>
  </span>
</template>
