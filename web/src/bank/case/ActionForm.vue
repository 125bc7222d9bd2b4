<script setup lang="ts">
import { onMounted, ref } from 'vue'
import type { ActionHandler } from '../deadlines/types'
import ActionButtons from '../ui/ActionButtons.vue'
import type { PageAction } from '../ui/types'
import { useCase } from './use-case'

/** The form of an action that was chosen elsewhere. An action without a form runs at once. */
const props = defineProps<{ action: PageAction; run: ActionHandler }>()
const emit = defineEmits<{ close: [] }>()
const theCase = useCase()
const form = ref<InstanceType<typeof ActionButtons>>()
const opener = document.activeElement as HTMLElement | null
onMounted(() => form.value!.ensureActionFormOpen(props.action))
const close = () => {
  opener?.focus({ preventScroll: true })
  emit('close')
}
</script>

<template>
  <ActionButtons
    ref="form"
    :acts="[action]"
    hides-buttons
    :run="run"
    :propose="theCase.proposeDate"
    @close="close"
  >
    <template #beside-submit><slot /></template>
  </ActionButtons>
</template>
