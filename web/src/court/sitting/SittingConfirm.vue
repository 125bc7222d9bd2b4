<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { components } from '../../api/court'
import PaperPages from '../../bank/judgment/PaperPages.vue'
import { askedFields, type Field, type Values } from '../../bank/ui/types'
import EmptyState from '../../common/EmptyState.vue'
import { ApiError, getDataOrThrow } from '../../common/client'
import { longDate, formatYuan } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import StatusBadge from '../../common/StatusBadge.vue'
import { casePagePath, casePaperUrl } from '../cases/cases'
import { court } from '../client'
import OperativePartForm from '../judgments/OperativePartForm.vue'
import { useSending } from '../ui/sending'
import {
  keyOf,
  lacksConfirmation,
  numberOf,
  pathOf,
  type RefreshCases,
  type SittingCase,
} from './sitting'

/**
 * Lets the judge confirm each judgment's orders beside its PDF, one case at a time. The key Y
 * confirms only orders that were displayed and that match the PDF; otherwise it opens the form.
 */
const props = defineProps<{ cases: SittingCase[]; refresh: RefreshCases }>()
const URL = '/api/cases/{organisation}/{reference}/operative'
const waiting = computed(() => props.cases.filter(lacksConfirmation))
const place = ref(0)
const at = computed(() => Math.min(place.value, waiting.value.length - 1))
const one = computed(() => waiting.value[at.value])
const form = shallowRef<components['schemas']['OperativeForm']>()
const error = ref('')
const isEditing = ref(false)
const isPaperShown = ref(false)
const confirmed = ref('')
const { isSending, refusal, attempt } = useSending()

let asked = 0
const load = async () => {
  const own = ++asked
  form.value = undefined
  error.value = ''
  isEditing.value = isPaperShown.value = false
  if (!one.value) return
  try {
    const answer = await getDataOrThrow(court.GET(URL, { params: { path: pathOf(one.value) } }))
    if (own === asked) form.value = answer
  } catch (refused) {
    if (own === asked) error.value = (refused as Error).message
  }
}
watch(
  () => one.value && keyOf(one.value),
  () => {
    refusal.value = ''
    void load()
  },
  { immediate: true },
)

/**
 * The pane that shows the judgment's pages. The first page shown is scrolled to just above the
 * court's orders, and any later page to its top.
 */
const pane = ref<HTMLElement>()
const showOrders = () => {
  const TEXT_SHARE = 0.8
  const height = pane.value?.querySelector('img')?.height ?? 0
  const percent = isPaperShown.value ? 0 : (form.value?.orders?.percent ?? 0)
  pane.value?.scrollTo(0, (height * TEXT_SHARE * percent) / 100)
  isPaperShown.value = true
}

const known = computed<Values>(() =>
  Object.fromEntries((form.value?.fields ?? []).map((field) => [field.key, field.known ?? ''])),
)
const fields = computed(() => askedFields(form.value?.fields ?? [], known.value))
const filled = computed(() => fields.value.filter((field) => field.known))
const unfilled = computed(() => fields.value.filter((field) => !field.known && !field.optional))
const isConfirmable = computed(
  () => !!form.value?.comparison?.is_matching && !unfilled.value.length,
)
const formatField = ({ kind, known: text = '' }: Field) =>
  kind === 'money' ? `${formatYuan(text)} 元` : kind === 'date' ? longDate(text) : text

/**
 * Confirms the judgment's orders. If the case has changed meanwhile but its PDF has not, the form
 * keeps its input, and the judge can submit it again.
 */
const send = async (answers: Values) => {
  const [sent, seen] = [one.value!, form.value!]
  const params = { path: pathOf(sent) }
  const body = { ...answers, kind: seen.kind, version: seen.version }
  try {
    await getDataOrThrow(court.POST(URL, { params, body }))
    confirmed.value = numberOf(sent)
  } catch (refused) {
    if (!(refused instanceof ApiError) || refused.status !== 409) throw refused
    const now = isEditing.value ? await getDataOrThrow(court.GET(URL, { params })) : undefined
    if (now && now.paper === seen.paper) seen.version = now.version
    else await load()
    throw refused
  } finally {
    await props.refresh([sent])
  }
}
const confirm = () => {
  if (!form.value || isEditing.value) return
  if (!isConfirmable.value) isEditing.value = true
  else if (isPaperShown.value)
    void attempt(() =>
      send(Object.fromEntries(fields.value.map(({ key }) => [key, known.value[key] ?? '']))),
    )
}
const move = (by: number) => {
  if (!isSending.value && !isEditing.value) place.value = Math.max(0, at.value + by)
}
useKeyboardShortcuts({ y: confirm, j: () => move(1), k: () => move(-1) })
</script>

<template>
  <EmptyState
    v-if="!one"
    kind="empty"
    title="暂无待确认的判项"
    says="判决书上传后，在此逐件确认判项。已确认的判项可在案件页更正。"
  />
  <div v-else class="confirm">
    <div class="facts">
      <h2>
        <RouterLink :to="casePagePath(one)">{{ numberOf(one) }}</RouterLink>
      </h2>
      <p>原告 {{ one.plaintiffs.join('、') }}</p>
      <p>被告 {{ one.defendants.join('、') }}</p>
      <EmptyState v-if="error" kind="error" title="判项加载失败" :says="error"
        ><el-button @click="load">重试</el-button></EmptyState
      >
      <EmptyState v-else-if="!form" kind="loading" />
      <OperativePartForm
        v-else-if="isEditing"
        :form="form"
        name="确认判项"
        :send="send"
        @close="isEditing = false"
      />
      <template v-else>
        <p v-if="form.comparison">
          <StatusBadge :tone="form.comparison.is_matching ? 'info' : 'warn'" plain>{{
            form.comparison.says
          }}</StatusBadge>
        </p>
        <p v-if="unfilled.length">
          <StatusBadge tone="warn" plain
            >须填写：{{ unfilled.map(({ label }) => label).join('、') }}</StatusBadge
          >
        </p>
        <dl class="pairs">
          <template v-for="field in filled" :key="field.key">
            <dt>{{ field.label }}</dt>
            <dd>{{ formatField(field) }}</dd>
          </template>
        </dl>
      </template>
    </div>
    <div ref="pane" class="paper" tabindex="0" role="region" aria-label="判决书">
      <template v-if="form?.paper">
        <a :href="casePaperUrl(one, form.paper)" target="_blank" rel="noopener">打开文书</a>
        <PaperPages
          :key="form.paper"
          :url="casePaperUrl(one, form.paper)"
          :start="form.orders?.page"
          @shown="showOrders"
        />
      </template>
      <p v-else-if="form" class="soft">本案未上传判决书。</p>
    </div>
    <div v-if="!isEditing" class="bar foot">
      <el-button
        type="primary"
        :disabled="!form || isSending || (isConfirmable && !isPaperShown)"
        @click="confirm"
        >{{ !form || isConfirmable ? '确认判项' : '核对并填写判项' }}<kbd>Y</kbd></el-button
      >
      <el-button v-if="isConfirmable" :disabled="isSending" @click="isEditing = true"
        >修改判项</el-button
      >
      <span v-if="refusal" class="refusal" role="alert">{{ refusal }}</span>
      <span v-else class="soft" role="status">{{
        confirmed ? `${confirmed}已确认` : '确认后判项即发送原告。'
      }}</span>
      <span class="push num">第 {{ at + 1 }} 件，待确认 {{ waiting.length }} 件</span>
      <el-button data-moves :disabled="at === 0" @click="move(-1)">上一件<kbd>K</kbd></el-button>
      <el-button data-moves :disabled="at === waiting.length - 1" @click="move(1)"
        >下一件<kbd>J</kbd></el-button
      >
    </div>
  </div>
</template>

<style scoped src="../ui/fields.css"></style>
<style scoped src="./sitting.css"></style>
<style scoped>
.confirm {
  display: grid;
  grid-template-columns: minmax(0, 4fr) minmax(0, 5fr);
}
.facts,
.paper {
  height: max(360px, calc(100vh - 276px));
  padding: 12px;
  overflow-y: auto;
}
.facts > * + * {
  margin-top: 4px;
}
.pairs {
  grid-template-columns: fit-content(45%) minmax(0, 1fr);
  gap: 2px 16px;
}
.pairs dt {
  white-space: normal;
}
.pairs dd {
  white-space: pre-line;
}
.paper {
  border-left: 1px solid var(--line);
}
.paper > a {
  position: sticky;
  top: 0;
  z-index: 1;
  float: right;
}
.paper :deep(.turn) {
  position: sticky;
  top: -12px;
  margin: -12px 0 0;
  padding: 10px 0;
  background: var(--paper);
}
.foot {
  grid-column: 1 / -1;
}
kbd {
  margin-left: 6px;
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  font: 11px/16px var(--sans);
}
</style>
