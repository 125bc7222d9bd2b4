<script setup lang="ts">
import { ref } from 'vue'
import { hasPermission } from '../../common/session'
import ActionButtons from '../ui/ActionButtons.vue'
import { letterDraftingActions } from './letters'

/**
 * The button for drafting letters for these loans. A click replaces it with the kinds of letters.
 */
defineProps<{ loans: string[] }>()
const isOpen = ref(false)
const kinds = ref<InstanceType<typeof ActionButtons>>()
const focusFirstLetterLink = () => (kinds.value?.$el as HTMLElement).querySelector('a')?.focus()
</script>

<template>
  <ActionButtons
    v-if="isOpen"
    ref="kinds"
    :acts="letterDraftingActions(loans)"
    @vue:mounted="focusFirstLetterLink"
  />
  <el-button v-else-if="hasPermission('notice.write')" @click="isOpen = true">起草通知</el-button>
</template>
