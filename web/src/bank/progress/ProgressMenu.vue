<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import MenuButton from '../ui/MenuButton.vue'
import type { ProgressStep } from './table'

/** The button 登记进展 for `count` chosen suits. */
const props = defineProps<{ count: number }>()
const emit = defineEmits<{ choose: [step: ProgressStep] }>()
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/progress-steps')))
const steps = computed(() =>
  (data.value?.steps ?? []).map((step) => ({ ...step, beginsGroup: step.begins_group })),
)
const isOverLimit = computed(() => !!data.value && props.count > data.value.suits_max)
</script>

<template>
  <span v-if="isOverLimit" class="note">登记进展每次最多 {{ data!.suits_max }} 件，请分批勾选</span>
  <MenuButton v-else-if="data" name="登记进展" :items="steps" @choose="emit('choose', $event)" />
  <button v-else-if="error" type="button" class="link" @click="reload">
    登记进展加载失败，重试
  </button>
</template>

<style scoped>
/* The bar stands at the foot of the window, so the menu opens upwards. */
.menu :deep([role='menu']) {
  top: auto;
  right: auto;
  bottom: calc(100% + 4px);
  left: 0;
}
</style>
