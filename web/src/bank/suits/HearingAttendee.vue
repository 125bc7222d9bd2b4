<script setup lang="ts">
import { ref, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import type { ApiSchemas } from '../menu-counts'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'

/** A hearing's place, and the form for choosing who attends. */
const props = defineProps<{ hearing: ApiSchemas['Hearing'] }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.hearing.loan }, query: { suit: props.hearing.suit } }
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/hearing', { params })),
)
const form = ref<InstanceType<typeof ActionButtons>>()
watch(form, (shown) => shown?.ensureActionFormOpen(data.value!.acts![0]!))
const assignAttendee = async (action: PageAction, values: Values) => {
  const url = `/api/suits/${props.hearing.loan}/hearing`
  const { says } = await sendAction<{ says: string }>(url, action, values)
  emit('changed')
  await reload()
  return says
}
</script>

<template>
  <p>{{ hearing.court }} {{ hearing.room }} {{ hearing.judge && `审判员 ${hearing.judge}` }}</p>
  <p v-if="error || hearing.clash" class="urgent">{{ error || hearing.clash }}</p>
  <ActionButtons
    v-if="data?.acts?.length"
    ref="form"
    :acts="data.acts"
    :run="assignAttendee"
    small
  />
</template>
