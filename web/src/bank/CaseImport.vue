<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { components } from '../api/bank'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow, getJson } from '../common/client'
import { longDateTime } from '../common/format'
import { hasPermission, session, type Session } from '../common/session'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import SheetPreview from './case-import/SheetPreview.vue'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import { sendAction } from './ui/send-action'
import type { FilesByField, PageAction, Values } from './ui/types'

type Import = components['schemas']['CaseImport']
type Preview = components['schemas']['CaseImportPreview']
const PATH = '/api/case-imports'
const PAGE_ROWS = 100
const UPLOAD: PageAction = {
  key: 'preview',
  name: '上传并预览',
  main: true,
  fields: [
    { key: 'sheet', label: '台账', kind: 'file', accept: '.xlsx,.csv,.txt' },
    {
      key: 'mapping',
      label: '映射',
      kind: 'file',
      accept: '.yaml',
      optional: true,
      hint: '列名与模板相同的，无需映射。',
    },
  ],
}

const { data, error, reload, startPolling } = useLoad(() => getDataOrThrow(bank.GET(PATH)), 15)
startPolling(2, () => !!data.value?.imports.some((one) => one.state === 'running'))
const shown = ref(PAGE_ROWS)
/** The open preview, of uploaded files or of an import that awaits review. */
const open = shallowRef<{ preview: Preview; files: FilesByField; of?: Import }>()

const actsOf = (one: Import): PageAction[] => [
  { key: 'show', name: '查看' },
  ...(one.is_own || hasPermission('suit.confirm')
    ? [
        {
          key: 'return',
          name: one.is_own ? '撤回' : '退回',
          fields: [{ key: 'reason', label: '理由' }],
        },
      ]
    : []),
]
const nextActs = computed((): PageAction[] => {
  if (!open.value?.preview.new || open.value.preview.faults.length) return []
  if (!open.value.of) return [{ key: 'submit', name: '提交复核', main: true }]
  if (open.value.of.is_own || !hasPermission('suit.confirm')) return []
  const says = '批准后，台账中的余额即为本人批准的核定余额。导入不能整批撤销，有误的须逐案更正。'
  return [{ key: 'approve', name: '批准导入', main: true, says }]
})
const send = async (action: PageAction, values: Values, files: FilesByField, of?: Import) => {
  const preview = await sendAction<Preview>(
    PATH,
    action,
    { ...values, id: `${of?.id ?? ''}` },
    files,
  )
  open.value = preview.faults && !preview.id ? { preview, files, of } : undefined
  await reload()
  if (of && !open.value) session.value = (await getJson('/api/session')) as Session
}
</script>

<template>
  <PageHeader title="导入存量案件">
    上传本行的案件台账，经复核人批准后导入。导入不通知客户和法院，也不新增回款。
    <template #do>
      <a :href="`${PATH}/template`" download="案件台账.xlsx">下载台账模板</a>
      <ActionButtons v-if="hasPermission('suit.enter')" :acts="[UPLOAD]" :run="send" />
    </template>
  </PageHeader>
  <div class="stack">
    <SheetPreview
      v-if="open"
      :preview="open.preview"
      :name="open.of ? `第 ${open.of.id} 批` : '预览'"
    >
      <ActionButtons
        :key="open.of?.id"
        :acts="nextActs"
        :run="(act) => send(act, {}, open!.files, open!.of)"
      />
    </SheetPreview>
    <section class="panel" aria-label="导入记录">
      <div class="bar"><h2>导入记录</h2></div>
      <EmptyState v-if="error" kind="error" title="导入记录加载失败" :says="error" />
      <EmptyState v-else-if="!data" kind="loading" />
      <EmptyState v-else-if="!data.imports.length" kind="empty" title="暂无导入记录" />
      <table v-else class="sheet">
        <thead>
          <tr>
            <th>批次</th>
            <th>提交</th>
            <th>状态</th>
            <th>进度</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in data.imports" :key="one.id">
            <td>第 {{ one.id }} 批，{{ one.rows }} 件</td>
            <td>
              {{ one.by }} <span class="note">{{ longDateTime(one.at) }}</span>
            </td>
            <td>
              {{ one.label }} <span class="note">{{ one.decided_by }}</span>
            </td>
            <td v-if="one.state === 'waiting'">
              <ActionButtons
                v-if="hasPermission('suit.enter')"
                small
                :acts="actsOf(one)"
                :run="(act, values) => send(act, values, {}, one)"
              />
            </td>
            <td v-else-if="one.state === 'returned'">{{ one.reason }}</td>
            <td v-else>
              <progress
                v-if="one.state === 'running'"
                aria-label="导入进度"
                :value="one.imported + one.existing + one.refused"
                :max="one.rows"
              />
              已导入 {{ one.imported }} 件，已有 {{ one.existing }} 件
              <p v-if="one.refused || one.state === 'lapsed'" class="urgent">
                其余未导入：请重新上传原台账，已有的案件不会重复。
              </p>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
    <section v-if="data?.undated.length" class="panel" aria-label="日期不详的案件">
      <div class="bar">
        <h2>日期不详的案件 {{ data.undated.length }} 件</h2>
        <span class="note">请查阅案卷，在该案的“期限”中登记或更正，以免错过期限。</span>
      </div>
      <table class="sheet">
        <thead>
          <tr>
            <th>借款人</th>
            <th>案号</th>
            <th>支行</th>
            <th>缺少</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in data.undated.slice(0, shown)" :key="one.reference">
            <td>
              <RouterLink :to="`/suits/${one.reference}?view=course`">{{
                one.borrower
              }}</RouterLink>
            </td>
            <td>{{ one.case_number }}</td>
            <td>{{ one.sub_branch }}</td>
            <td>{{ one.lacks.join('、') }}</td>
          </tr>
          <tr v-if="data.undated.length > shown">
            <td colspan="4">
              <button type="button" class="link" @click="shown += PAGE_ROWS">显示更多</button>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </div>
</template>
