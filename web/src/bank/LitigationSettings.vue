<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { components } from '../api/bank'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import ActionButtons from './ui/ActionButtons.vue'
import ManualEditDiff from './ui/ManualEditDiff.vue'
import PageHeader from './ui/PageHeader.vue'
import Worklist from './ui/Worklist.vue'
import { useReturnPath } from './ui/return-path'
import { formatShortDate } from './ui/short-date'
import { sendAction } from './ui/send-action'
import type { FilesByField, PageAction, WorklistEntry, Values } from './ui/types'

/**
 * The litigation settings (plaintiff, court, contract terms) of the bank, one sub-branch or one
 * standard contract text.
 */
type BranchOrContractSettings = components['schemas']['SettingPlace']
type SettingsForm = BranchOrContractSettings['forms'][number]
const route = useRoute()
const router = useRouter()
const back = useReturnPath()
// In the URL, `loan` selects the settings that apply to that loan. `form` opens a form by its key,
// and `field` opens the form for a field of the suit, given as a JSON pointer.
const [loan, field, formAsked] = ['loan', 'field', 'form'].map((n) => route.query[n]?.toString())
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/settings', { params: { query: { loan } } })),
)

const settingsKey = (settings: BranchOrContractSettings) => JSON.stringify(settings.for)
const incompleteForms = (settings: BranchOrContractSettings) =>
  settings.forms.filter((form) => form.is_lacking)
const isUsedByAnyLoan = (settings: BranchOrContractSettings) =>
  settings.loans > 0 || !!settings.is_asked
const needsCompletion = (settings: BranchOrContractSettings) =>
  isUsedByAnyLoan(settings) && incompleteForms(settings).length > 0
const settingsTitle = (settings: BranchOrContractSettings) =>
  settings.forms[0]?.values.find(({ path }) => path === 'contract/title')?.text || settings.title
const describeUse = (settings: BranchOrContractSettings) => {
  if (settings.list === 'bank') return '各支行通用'
  return isUsedByAnyLoan(settings) ? `${settings.loans} 笔贷款` : '暂无贷款使用'
}
const settingsToWorklistItem = (
  settings: BranchOrContractSettings,
): WorklistEntry & { place: BranchOrContractSettings } => {
  const names = incompleteForms(settings).map(({ name }) => name)
  return {
    key: settingsKey(settings),
    title: settingsTitle(settings),
    when: describeUse(settings),
    ...(needsCompletion(settings) && { tone: 'warn', state: `缺少${names.join('、')}` }),
    place: settings,
  }
}
const givenValues = ({ values }: SettingsForm) => values.filter(({ text }) => text)
const allSettings = computed(() =>
  [...(data.value?.places ?? [])].sort((a, b) => a.list.localeCompare(b.list)),
)
const groups = computed(() => {
  const others = allSettings.value.filter((settings) => !needsCompletion(settings))
  return [
    {
      name: '待补填',
      items: allSettings.value.filter(needsCompletion).map(settingsToWorklistItem),
    },
    {
      name: '本行',
      items: others.filter(({ list }) => list === 'bank').map(settingsToWorklistItem),
    },
    {
      name: '支行',
      items: others.filter(({ list }) => list === 'branches').map(settingsToWorklistItem),
    },
    {
      name: '合同文本',
      items: others.filter(({ list }) => list === 'texts').map(settingsToWorklistItem),
    },
  ]
})
const title = computed(() => {
  const wanted = (list: string) =>
    allSettings.value.filter((p) => p.list === list && needsCompletion(p)).length
  const [branches, texts] = [wanted('branches'), wanted('texts')]
  const counts = [branches && `${branches} 家支行`, texts && `${texts} 种合同`].filter(Boolean)
  if (counts.length) return `${counts.join('、')}待补填，补填后方可起诉`
  return data.value?.lacking ? '完成首次设置后方可起诉' : '诉讼设置'
})
const mayChange = computed(() => allSettings.value.some(({ forms }) => forms[0]?.act))

const selectedKey = ref<string>()
const pageActions = ref<InstanceType<typeof ActionButtons>>()
const opened = new Map<string, unknown>()
/**
 * Opens the first matching settings form that applies to the loan named in the URL, or to the whole
 * bank if the URL names only a form. Returns false if there is none.
 */
const openForm = async (isMatch: (form: SettingsForm) => boolean) => {
  const applies = (one: BranchOrContractSettings) =>
    formAsked && !loan ? one.list === 'bank' : one.is_asked
  const settings = allSettings.value.find((one) => applies(one) && one.forms.some(isMatch))
  const form = settings?.forms.find(isMatch)
  if (!settings || !form) return false
  selectedKey.value = settingsKey(settings)
  await nextTick()
  document.getElementById(`form-${form.key}`)?.scrollIntoView({ block: 'center' })
  if (form.act)
    await (
      opened.get(selectedKey.value + form.key) as InstanceType<typeof ActionButtons>
    ).ensureActionFormOpen(form.act)
  return true
}
const isFormRequestedInUrl = ({ key, values }: SettingsForm) =>
  key === formAsked || (!!field && values.some(({ path }) => `/${path}/`.startsWith(`${field}/`)))
const stop = watch(data, async () => {
  stop()
  await nextTick()
  const first = data.value?.acts?.find(({ key }) => key === 'first')
  if (first && !loan) await pageActions.value?.ensureActionFormOpen(first)
  else if (!(await openForm(isFormRequestedInUrl)) && !(await openForm((form) => form.is_lacking)))
    await openForm(({ key }) => key === 'court')
})

const saveSettingsForm = async (action: PageAction, values: Values, files: FilesByField) => {
  await sendAction('/api/settings', action, values, files)
  await reload()
}
const openNextIncompleteFormOrReturn = async () => {
  if (!(await openForm((form) => form.is_lacking)) && back.value) await router.push(back.value)
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="设置加载失败" :says="error" />
  <EmptyState v-else-if="!data" kind="loading" />
  <template v-if="data">
    <PageHeader :title="title">
      起诉状所需而存证记录未包含的信息：原告、代理人、法院和合同条款。{{
        mayChange ? '' : '由分行复核人修改，如需调整请与其联系。'
      }}
      <template #do>
        <ActionButtons v-if="back" :acts="[{ key: 'back', name: '返回本案', to: back }]" />
      </template>
    </PageHeader>
    <section v-if="data.lacking || data.acts?.length" class="steps" aria-label="本行的设置">
      <p v-if="data.lacking">
        <StatusBadge tone="warn" plain class="lacking">尚未填写：{{ data.lacking }}</StatusBadge>
      </p>
      <ActionButtons
        v-if="data.acts?.length"
        ref="pageActions"
        :acts="data.acts"
        about="settings"
        :run="saveSettingsForm"
        @done="openNextIncompleteFormOrReturn"
      />
    </section>
    <EmptyState
      v-if="data.needs_timestamps"
      class="notice"
      kind="partial"
      title="本行自行存证，未经第三方见证"
      says="建议接入时间戳机构，由第三方证明记录的时间：请运维人员办理，所需配置见“帮助”。"
    />
    <EmptyState
      v-if="data.is_behind"
      kind="partial"
      title="部分贷款尚未处理完毕"
      says="其所属支行和合同文本将在几分钟后列出。"
    />
    <Worklist v-model="selectedKey" :groups="groups" label="支行和合同文本">
      <template #default="{ item: { key, place } }">
        <div :key="key" class="stack">
          <h2>
            {{ place.title }}<span class="note">&emsp;{{ place.for.lender }}</span>
          </h2>
          <p v-if="place.list === 'bank'" class="note">
            以下设置用于所有支行；支行另有设置的，以支行的为准。
          </p>
          <section
            v-for="form in place.forms"
            :id="`form-${form.key}`"
            :key="form.key"
            class="panel form"
            :aria-label="form.name"
          >
            <h3>
              {{ form.name
              }}<StatusBadge v-if="form.is_lacking" tone="warn" plain>待补填</StatusBadge>
            </h3>
            <dl v-if="givenValues(form).length" class="pairs">
              <template v-for="one in givenValues(form)" :key="one.path">
                <dt>{{ one.label }}</dt>
                <dd>{{ one.text }}</dd>
              </template>
            </dl>
            <p v-else class="note">未设置。</p>
            <ActionButtons
              v-if="form.act"
              :ref="(acts) => acts && opened.set(key + form.key, acts)"
              small
              :acts="[form.act]"
              :about="key + form.key"
              :run="saveSettingsForm"
              @done="openNextIncompleteFormOrReturn"
            />
          </section>
        </div>
      </template>
    </Worklist>
    <section v-if="data.history.length" class="panel history" aria-label="修改记录">
      <div class="bar"><h2>修改记录</h2></div>
      <table class="sheet">
        <tbody>
          <tr v-for="(change, i) in data.history" :key="i">
            <td class="num nowrap">
              {{ formatShortDate(change.at) }} {{ change.at.slice(11, 16) }}
            </td>
            <td class="nowrap">{{ change.by }}</td>
            <th scope="row">
              {{ change.title }}
              <p class="note">{{ change.reason }}</p>
            </th>
            <td>
              <dl class="pairs">
                <template v-for="row in change.rows" :key="row.what">
                  <dt>{{ row.what }}</dt>
                  <dd><ManualEditDiff :before="row.before" :after="row.after" /></dd>
                </template>
              </dl>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </template>
</template>

<style scoped>
.steps {
  display: grid;
  gap: 10px;
  max-width: 860px;
  margin-bottom: var(--s4);
}
.notice {
  margin-bottom: var(--s4);
}
.lacking {
  white-space: normal;
}
.form {
  display: grid;
  gap: 8px;
  padding: 12px 16px;
}
.form h3 {
  font-size: var(--t-body);
}
.form h3 .mark {
  margin-left: 8px;
  font-weight: 400;
}
.form .pairs {
  grid-template-columns: 124px minmax(0, 1fr);
}
.history {
  margin-top: var(--s4);
}
.history th {
  white-space: normal;
}
@media screen and (max-width: 700px) {
  .history tr {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 12px;
    padding: 8px 16px;
    border-top: 1px solid var(--line);
  }
  .history .sheet tr > * {
    padding: 0;
    border: 0;
  }
  .history th,
  .history td:last-child {
    flex-basis: 100%;
  }
}
</style>
