<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { Defendant } from './defendant-actions'

/**
 * A defendant's address for service, as the defendant confirmed it and as the plaintiff filed it.
 */
type ServiceAddresses = Defendant['service']
defineProps<{ service: ServiceAddresses }>()
const formatServiceAddress = ({ address, receiver, phone, employer }: ServiceAddresses['filed']) =>
  [
    address,
    receiver && `收件人 ${receiver}`,
    phone && `电话 ${phone}`,
    employer && `工作单位 ${employer}`,
  ]
    .filter(Boolean)
    .join('，')
</script>

<template>
  <dl>
    <dt>被告确认的送达地址</dt>
    <dd v-if="service.confirmed">{{ formatServiceAddress(service.confirmed) }}</dd>
    <dd v-else><StatusBadge tone="warn" plain>未提交送达地址确认书</StatusBadge></dd>
    <dt>原告提供的地址</dt>
    <dd>{{ formatServiceAddress(service.filed) || '未提供' }}</dd>
    <template v-if="service.clause">
      <dt>起诉状所述送达条款</dt>
      <dd>{{ service.clause }}</dd>
    </template>
  </dl>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 2px 12px;
  padding: 12px;
  border-top: 1px solid var(--line);
  font-size: 13px;
}
dt {
  color: var(--ink-3);
}
</style>
