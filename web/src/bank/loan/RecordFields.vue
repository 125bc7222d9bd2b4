<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import ManualEditDiff from '../ui/ManualEditDiff.vue'
import { formatShortDate } from '../ui/short-date'
import { sendAction } from '../ui/send-action'
import type { PageAction, FilesByField, Values } from '../ui/types'

/** A record's fields, each with a button to correct it. `field` names the form to open at once. */
const props = defineProps<{ loan: string; record: string; field?: string }>()
const emit = defineEmits<{ corrected: [] }>()
const params = { path: { id: props.loan, record: props.record } }
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/loans/{id}/records/{record}', { params })),
)
const empty = computed(() => data.value?.fields.filter((one) => !one.text).length ?? 0)
const showsEmpty = ref(false)
const internal = computed(() => data.value?.fields.filter((one) => one.text && one.is_internal))
const showsInternal = ref(false)

const forms = new Map<string, unknown>()
const stop = watch(data, async (now) => {
  stop()
  await nextTick()
  const act = now?.fields.find((one) => one.name === props.field)?.act
  if (act)
    await (forms.get(props.field!) as InstanceType<typeof ActionButtons>).ensureActionFormOpen(act)
})

const submitFieldCorrection = async (action: PageAction, values: Values, files: FilesByField) => {
  const { says } = await sendAction(`/api/loans/${props.loan}/events`, action, values, files)
  await reload()
  emit('corrected')
  return says
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="记录加载失败" :says="error" />
  <EmptyState v-else-if="!data" kind="loading" />
  <div v-else class="fields">
    <div
      v-for="one in data.fields"
      v-show="one.name === field || (one.text ? !one.is_internal || showsInternal : showsEmpty)"
      :key="one.name"
      class="one"
      role="group"
      :aria-label="one.label"
    >
      <span class="label">{{ one.label }}</span>
      <ManualEditDiff
        v-if="one.corrected"
        class="value"
        :before="one.corrected.before"
        :after="one.text"
        :by="`${one.corrected.by} ${formatShortDate(one.corrected.at)}更正`"
        :why="one.corrected.why"
      />
      <span v-else-if="one.words" class="value">{{ one.words }}</span>
      <span v-else class="value" :class="{ soft: !one.text }" translate="no">{{
        one.text || '未填写'
      }}</span>
      <ActionButtons
        v-if="one.act"
        :ref="(form) => forms.set(one.name, form)"
        quiet
        :acts="[one.act]"
        :about="`${record} ${one.name}`"
        :run="submitFieldCorrection"
      />
    </div>
    <p class="note">
      <button
        v-if="empty"
        type="button"
        class="link no-print"
        :aria-expanded="showsEmpty"
        @click="showsEmpty = !showsEmpty"
      >
        {{ showsEmpty ? '收起' : '查看' }}未填写的 {{ empty }} 项
      </button>
      <button
        v-if="internal?.length"
        type="button"
        class="link no-print"
        :aria-expanded="showsInternal"
        @click="showsInternal = !showsInternal"
      >
        {{ showsInternal ? '收起' : '查看' }}供系统读取的 {{ internal.length }} 项
      </button>
      <span translate="no"
        >来源 {{ data.from }}，事件编号 {{ data.event }}，证据编号 {{ record }}</span
      >
    </p>
  </div>
</template>

<style scoped>
.one {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  padding: 4px 0;
  border-bottom: 1px solid #e8ecef;
}
.label {
  flex: 0 0 148px;
  color: var(--ink-3);
}
.value {
  flex: 1 1 200px;
  min-width: 0;
  margin-right: 12px;
  word-break: break-all;
}
/* An open form is too wide to fit beside the value, so it gets a line of its own. */
.one :deep(form) {
  width: 560px;
  margin: 6px 0;
}
.note {
  margin-top: 8px;
  word-break: break-all;
}
.note .link {
  margin-right: 12px;
}
</style>
