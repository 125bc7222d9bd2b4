<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { sendAllPendingActions } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import { bank } from './api-client'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, Values } from './ui/types'

/** The account page, where bank and court staff manage their own password and sessions. */
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/me')))
const hasLocalPassword = computed(() =>
  data.value?.rows.some((row) => row.acts.some((action) => action.key === 'password')),
)
const changePasswordOrSessions = async (action: PageAction, values: Values) => {
  const signsOut = action.key === 'end_sessions'
  if (signsOut && !(await sendAllPendingActions())) return
  await sendAction(action.key === 'password' ? '/api/password' : '/api/me', action, values)
  if (signsOut) location.assign('/')
  else await reload()
}
</script>

<template>
  <PageHeader title="我的账号">
    {{ session?.person }}，{{ session?.role_label }}。手机丢失{{
      hasLocalPassword ? '或忘记密码' : ''
    }}，请联系安全管理员重置。
  </PageHeader>
  <EmptyState v-if="error" kind="error" title="账号信息加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" kind="loading" />
  <dl v-else class="panel">
    <div v-for="row in data.rows" :key="row.name">
      <dt>{{ row.name }}</dt>
      <dd>
        <p>{{ row.says }}</p>
        <ActionButtons quiet :acts="row.acts" :run="changePasswordOrSessions" />
      </dd>
    </div>
  </dl>
</template>

<style scoped>
dl {
  max-width: 860px;
}
dl > div {
  display: grid;
  grid-template-columns: 120px minmax(0, 1fr);
  gap: 16px;
  padding: 13px 18px;
}
dl > div + div {
  border-top: 1px solid var(--line);
}
dt {
  font-weight: 600;
}
dd {
  display: grid;
  gap: 6px;
}
</style>
