<script setup lang="ts">
import { computed, ref } from 'vue'
import type { components } from '../api/bank'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import StaffTable from './accounts/StaffTable.vue'
import { listStaffMembers, type StaffMember } from './accounts/staff-list'
import { bank } from './api-client'
import { loadSession } from './load-session'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import WorklistItem from './ui/WorklistItem.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, FilesByField, Values } from './ui/types'
import { useMenuCounts } from './menu-counts'

/**
 * The server's response to a change of staff accounts. It contains each activation code only once,
 * so this page keeps the codes above the list until the approver dismisses them.
 */
type AccountChangeResult = components['schemas']['AccountsChanged']
const invitations = ref<AccountChangeResult['invitations']>([])
const { data: page, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/accounts')))
const people = computed(() => listStaffMembers(page.value))
const menuCounts = useMenuCounts()
/**
 * The last action's message. It is shown above the list, because the action may move the person's
 * row to another page of the list.
 */
const statusMessage = ref('')
const makeAccountActionSender =
  (url: string, person?: string) =>
  async (action: PageAction, values: Values, files: FilesByField) => {
    statusMessage.value = ''
    const answer = await sendAction<AccountChangeResult>(url, action, values, files)
    invitations.value = [...invitations.value, ...answer.invitations].sort((a, b) =>
      a.unit.localeCompare(b.unit, 'zh'),
    )
    void menuCounts.reload()
    await Promise.all([loadSession(), reload()])
    statusMessage.value = person ? `${person}：${answer.says}` : answer.says
    scrollTo(0, 0)
  }
/** Removes the login name from a person's details, because the person's row already shows it. */
const withoutLoginName = (person: StaffMember) => ({
  ...person,
  number: person.staff.number,
  facts: person.facts.filter(({ says }) => says !== person.key),
})
const printActivationCodes = () => window.print()
</script>

<template>
  <section v-if="invitations.length" class="panel codes" aria-label="激活码">
    <div class="heading no-print">
      <h2>激活码只显示一次，请分别交给本人</h2>
      <el-button class="push" type="primary" @click="printActivationCodes">打印</el-button>
      <el-button @click="invitations = []">已交付，关闭</el-button>
    </div>
    <ul>
      <li v-for="one in invitations" :key="one.code">
        <span>{{ one.person }}，{{ one.unit }}</span>
        <span
          >登录名 <span translate="no">{{ one.user }}</span></span
        >
        <code>{{ one.code }}</code>
        <span class="note">{{ longDate(one.until) }}前在登录页面选择“激活账号”</span>
      </li>
    </ul>
  </section>
  <div :class="{ 'no-print': invitations.length }">
    <EmptyState v-if="error" kind="error" title="人员加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!page" kind="loading" />
    <template v-if="page">
      <PageHeader :title="page.title">
        {{ page.context }}
        <a href="/api/accounts/template" download="人员名单.xlsx">下载名单模板</a>
        <template #do
          ><ActionButtons
            :acts="page.begin"
            about="new"
            :run="makeAccountActionSender('/api/accounts')"
        /></template>
      </PageHeader>
      <p v-if="statusMessage" class="panel said no-print" role="status" tabindex="0">
        {{ statusMessage }}
      </p>
      <StaffTable v-slot="{ person }" :people="people">
        <WorklistItem :item="withoutLoginName(person)">
          <p v-if="person.staff.unit_warning" class="soon">{{ person.staff.unit_warning }}</p>
          <ActionButtons
            :acts="person.acts"
            :about="person.key"
            :run="makeAccountActionSender(`/api/accounts/${person.key}/events`, person.title)"
          />
        </WorklistItem>
      </StaffTable>
    </template>
  </div>
</template>

<style scoped>
.codes {
  margin-bottom: 20px;
}
.said {
  max-height: 200px;
  margin-bottom: var(--s4);
  padding: 10px 16px;
  overflow-y: auto;
  border-left: 3px solid var(--brand);
  white-space: pre-line;
}
.heading {
  display: flex;
  align-items: center;
  padding: 12px 18px;
}
a {
  text-decoration: underline;
}
ul {
  margin: 0;
  padding: 0;
}
li {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(250px, 1fr));
  gap: 4px 12px;
  align-items: baseline;
  padding: 14px 18px;
  border-top: 1px dashed var(--line-strong);
  break-inside: avoid;
}
code {
  font-size: 16px;
  font-weight: 600;
}
</style>
