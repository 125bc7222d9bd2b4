<script setup lang="ts">
import { longDateTime } from '../../common/format'
import { hasPermission } from '../../common/session'
import ActionButtons from '../ui/ActionButtons.vue'
import type { PageAction, Values } from '../ui/types'
import WorkProgress from './WorkProgress.vue'
import { IMPORTS, type Import } from './types'

/** The submitted imports, newest first. */
defineProps<{
  imports: Import[]
  run: (of: Import, action: PageAction, values: Values) => Promise<void>
}>()

const actsOf = (one: Import): PageAction[] => {
  const fields = [{ key: 'reason', label: '理由' }]
  const giveBack = { key: 'return', name: one.is_own ? '撤回' : '退回', fields }
  const mayReturn = one.is_own || hasPermission('suit.confirm')
  return [{ key: 'review', name: '查看' }, ...(mayReturn ? [giveBack] : [])]
}
const resultOf = ({ imported, changed = 0, existing, refused }: Import) =>
  [
    `已导入 ${imported} 项${changed ? `（其中变更 ${changed} 项）` : ''}`,
    existing && `未改动 ${existing} 项`,
    refused && `未导入 ${refused} 项`,
  ]
    .filter(Boolean)
    .join('，')
</script>

<template>
  <table class="sheet rows">
    <thead>
      <tr>
        <th>批次</th>
        <th>提交</th>
        <th>状态</th>
        <th class="result">进度</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="one in imports" :key="one.id">
        <td>第 {{ one.id }} 批，{{ one.kind_label }} {{ one.rows }} 项</td>
        <td>
          {{ one.by }} <span class="note">{{ longDateTime(one.at) }}</span>
        </td>
        <td>
          {{ one.label }} <span class="note">{{ one.decided_by }}</span>
        </td>
        <td>
          <template v-if="one.state === 'waiting'">
            <ActionButtons
              v-if="hasPermission('suit.enter')"
              small
              :acts="actsOf(one)"
              :run="(act, values) => run(one, act, values)"
            />
          </template>
          <template v-else-if="one.state === 'returned'">{{ one.reason }}</template>
          <template v-else>
            <WorkProgress
              v-if="one.state === 'running'"
              label="导入进度"
              :done="one.imported + one.existing + one.refused"
              :total="one.rows"
            />
            <template v-else>{{ resultOf(one) }}</template>
            <p v-if="one.overtaken" class="urgent">
              {{ one.overtaken }} 项在复核后又被修改，没有导入：请重新上传原文件。
            </p>
            <p v-else-if="one.state === 'lapsed' || (one.refused && !one.has_rest)" class="urgent">
              其余未导入：请重新上传原文件，已导入的不会重复。
            </p>
          </template>
          <p v-if="one.has_rest && hasPermission('suit.enter')">
            <a :href="`${IMPORTS}/rest?id=${one.id}`" download>下载有误的行</a>
          </p>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.result {
  width: 38%;
}
</style>
