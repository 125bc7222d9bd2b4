<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import type { components } from '../api/bank'
import AgreementText from '../common/AgreementText.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { downloadResponseAsFile } from '../common/client'
import { hasPermission } from '../common/session'
import ActionButtons from './ui/ActionButtons.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, Field, FilesByField, Values } from './ui/types'

type ApiSchemas = components['schemas']
type ConsentAuthorisation = ApiSchemas['Authorisation']
const props = defineProps<{
  person: ApiSchemas['PersonConsents']
  url: string
  reload: () => Promise<unknown>
}>()

const STATES = { none: '未授权', live: '有效', withdrawn: '已撤回', over: '已到期' }
const makeChoiceField = (key: string, label: string, choices: string[]): Field => ({
  key,
  label,
  kind: 'choice',
  choices,
})
const ASK: PageAction = {
  key: 'ask',
  name: '登记请求',
  done: '已登记，由消保岗答复',
  fields: [
    makeChoiceField('what', '请求类型', [
      '复制信息',
      '更正信息',
      '删除信息',
      '征信异议',
      '解释说明',
    ]),
    {
      key: 'text',
      label: '具体内容',
      kind: 'long',
      hint: '近亲属代已故客户提出的，写明关系和联系方式',
    },
  ],
}
const WITHDRAW: PageAction = {
  key: 'withdraw',
  name: '确认撤回',
  main: true,
  says: '请先向客户告知以上影响。撤回立即生效。',
  fields: [
    makeChoiceField('channel', '撤回渠道', ['柜面', '电话', '信函']),
    { key: 'scan', label: '撤回申请书', kind: 'file', optional: true },
  ],
}

/**
 * The sheet that the customer is being shown: an agreement's text, or the effects of withdrawing
 * consent.
 */
const shown = ref<{ one: ConsentAuthorisation; step: string } & ApiSchemas['ConsentResult']>()
const sheet = ref<HTMLElement>()
const text = computed(() =>
  shown.value?.step === 'read' ? shown.value.one.grants[0]?.text : shown.value?.one.current,
)
const purposes = computed(() => [...(text.value?.needed ?? []), ...(text.value?.free ?? [])])
const giving = computed((): PageAction => ({
  key: 'give',
  name: '确认授权',
  main: true,
  says: '请按客户签字的授权书填写。本次授权取代原有的授权。',
  fields: [
    ...purposes.value.map((label, i) => makeChoiceField(`item${i}`, label, ['同意', '不同意'])),
    { key: 'until', label: '授权到哪一天', kind: 'date', optional: true },
    { key: 'scan', label: '授权书', kind: 'file' },
  ],
}))

const consentActionsFor = (authorisation: ConsentAuthorisation): PageAction[] => [
  ...(authorisation.grants[0]?.text ? [{ key: 'read', name: '查看全文' }] : []),
  ...(hasPermission('consent.enter') && authorisation.current
    ? [{ key: 'show', name: '登记授权' }]
    : []),
  ...(hasPermission('consent.enter') && authorisation.state === 'live'
    ? [{ key: 'foresee', name: '登记撤回' }]
    : []),
]
const requestActs = computed((): PageAction[] => [
  ...(hasPermission('consent.enter') ? [ASK] : []),
  ...(hasPermission('consent.answer') ? [{ key: 'copy', name: '下载信息副本' }] : []),
])

const postConsentAction = (
  action: PageAction,
  extraFields: object,
  values?: Values,
  files?: FilesByField,
) =>
  sendAction<ApiSchemas['ConsentResult']>(
    props.url,
    { ...action, with: { ...extraFields, party: props.person.party } },
    values,
    files,
  )
const makeConsentSheetOpener =
  (authorisation: ConsentAuthorisation) => async (action: PageAction) => {
    const { version, sm3 } = authorisation.current ?? {}
    const result =
      action.key === 'read'
        ? {}
        : await postConsentAction(action, { agreement: authorisation.key, version, sm3 })
    shown.value = { one: authorisation, step: action.key, ...result }
    await nextTick()
    sheet.value?.focus()
  }
const recordConsentOrWithdrawal = async (
  action: PageAction,
  values: Values,
  files: FilesByField,
) => {
  const items = purposes.value.filter((_, i) => values[`item${i}`] === '同意')
  await postConsentAction(action, { agreement: shown.value!.one.key, items }, values, files)
  await props.reload()
  shown.value = undefined
}
const handleDataSubjectRequest = async (action: PageAction, values: Values) => {
  if (action.key === 'copy')
    return downloadResponseAsFile(`${props.url}/copy`, undefined, '个人信息副本.pdf')
  await postConsentAction(action, {}, values)
  await props.reload()
}
const printConsentSheet = () => window.print()
</script>

<template>
  <section
    class="panel person"
    :class="{ 'no-print': !shown }"
    :aria-label="`${person.name}（${person.role}）`"
  >
    <h2 class="no-print">{{ person.name }}（{{ person.role }}）</h2>
    <table class="sheet no-print">
      <thead>
        <tr>
          <th>协议</th>
          <th>状态</th>
          <th>版本</th>
          <th>用途</th>
          <th>期间</th>
          <th>操作</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in person.authorisations" :key="one.key">
          <td>{{ one.name }}</td>
          <td>
            <StatusBadge :tone="one.state === 'live' ? 'ok' : 'wait'">{{
              STATES[one.state]
            }}</StatusBadge>
          </td>
          <td>{{ one.grants[0]?.version }}</td>
          <td>{{ one.grants[0]?.purposes }}</td>
          <td>
            <template v-if="one.grants[0]"
              >{{ one.grants[0].from }} 至
              {{ one.grants[0].withdrawn_on ?? one.grants[0].until ?? '撤回时' }}</template
            >
          </td>
          <td>
            <ActionButtons
              quiet
              :acts="consentActionsFor(one)"
              :run="makeConsentSheetOpener(one)"
            />
          </td>
        </tr>
      </tbody>
    </table>
    <article v-if="shown" ref="sheet" :key="shown.one.key + shown.step" tabindex="-1">
      <h3>{{ shown.effects ? `撤回${shown.one.name}的影响` : shown.one.name }}</h3>
      <p>合同编号：{{ person.contract_no }}</p>
      <dl v-if="shown.effects" class="pairs">
        <template v-for="effect in shown.effects" :key="effect.name"
          ><dt>{{ effect.name }}</dt>
          <dd>{{ effect.says }}</dd></template
        >
      </dl>
      <AgreementText v-else-if="text" :text="text" />
      <p v-if="shown.step === 'show'">
        本人同意的用途：<span v-for="item in purposes" :key="item">□ {{ item }}&emsp;</span>
      </p>
      <p v-if="shown.step !== 'read'">
        签名：＿＿＿＿＿＿&emsp;证件号码：＿＿＿＿＿＿＿＿＿＿&emsp;日期：＿＿＿＿＿＿
      </p>
      <ActionButtons
        :acts="shown.step === 'read' ? [] : [shown.effects ? WITHDRAW : giving]"
        :run="recordConsentOrWithdrawal"
      >
        <el-button @click="printConsentSheet">打印</el-button>
        <el-button text @click="shown = undefined">收起</el-button>
      </ActionButtons>
    </article>
    <p v-for="one in person.requests" :key="one.number" class="no-print">
      <StatusBadge :tone="one.answer ? 'info' : 'warn'">{{ one.name }}</StatusBadge>
      {{ one.number }}，{{
        one.answer ? `${one.answer.on} 答复：${one.answer.word}` : `答复截止 ${one.due}`
      }}
    </p>
    <ActionButtons :acts="requestActs" :run="handleDataSubjectRequest" />
  </section>
</template>

<style scoped>
.person,
article {
  display: grid;
  gap: 12px;
  padding: 14px 18px;
}
.person {
  margin-bottom: var(--s4);
}
article {
  border: 1px solid var(--line);
  border-radius: var(--radius);
  outline: none;
}
</style>
