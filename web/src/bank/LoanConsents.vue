<script setup lang="ts">
import { useRoute } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import PageHeader from './ui/PageHeader.vue'
import PersonConsents from './PersonConsents.vue'

/**
 * On this page, counter staff enter a customer's paper forms for one loan: consents to the use of
 * personal data, withdrawals of consent, and requests about that data.
 */
const id = String(useRoute().params.id)
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/loans/{id}/consents', { params: { path: { id } } })),
)
</script>

<template>
  <EmptyState v-if="error" kind="error" title="授权加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" kind="loading" />
  <template v-else>
    <PageHeader title="授权与个人信息" class="no-print">
      {{ data.people.length ? '办理前，请核对客户本人的身份证件。' : '该笔贷款尚未登记当事人。' }}
      <template #do><RouterLink :to="`/loans/${id}`">查看贷款</RouterLink></template>
    </PageHeader>
    <PersonConsents
      v-for="(person, i) in data.people"
      :key="person.party"
      :person="person"
      :url="`/api/loans/${id}/consents/${i + 1}`"
      :reload="reload"
    />
  </template>
</template>
