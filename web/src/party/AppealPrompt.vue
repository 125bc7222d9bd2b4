<script setup lang="ts">
import { computed } from 'vue'
import { longDate } from '../common/format'
import AppealFee from './AppealFee.vue'
import type { Schemas } from './client'
import Deadline from './Deadline.vue'
import DownloadButton from './DownloadButton.vue'
import { currentDefendantApiUrl, suit, who } from './suit'

/** Shown below a decision: tells the defendant how to appeal, or the state of a lodged appeal. */
const props = defineProps<{ appeal: Schemas['OwnAppeal'] }>()
const isInTime = computed(() => props.appeal.last_day >= suit.value.today)
const statusText = computed(() => {
  const court = props.appeal.court || '上级法院'
  return {
    open: '',
    waiting: '上诉状是过了期限交的，正在等法官决定。法官准许以前，不算上诉。',
    refused: '上诉状是过了期限交的，法官没有准许。',
    lodged: `${who.value}已经上诉。法院把上诉状送给银行以后，再把案件交给${court}。`,
    sent_up: `${who.value}已经上诉，案件已经交给${court}。`,
    accepted: `${who.value}已经上诉，${court}正在审理。`,
    decided: '二审已经有结果。',
    withdrawn: `${who.value}的上诉已经撤回。`,
  }[props.appeal.state]
})
const isPending = computed(() => ['lodged', 'sent_up', 'accepted'].includes(props.appeal.state))
</script>

<template>
  <template v-if="appeal.state !== 'open'">
    <p class="limits" role="status">{{ statusText }}</p>
    <AppealFee v-if="isPending" :against="appeal.against" />
    <RouterLink v-if="appeal.paper" class="button quiet" :to="`/sent/${appeal.paper}`"
      >查看上诉状和回执</RouterLink
    >
    <p v-if="isPending" class="small">不想上诉了，请向法院书面申请撤回，由上级法院决定。</p>
  </template>
  <template v-else-if="isInTime">
    <Deadline label="不服的，最晚在这天上诉" :on="appeal.last_day" />
    <RouterLink class="button" to="/appeal">在网上上诉</RouterLink>
    <p class="small">也可以填写纸的上诉状，签名后交到或寄到{{ suit.court.name }}。</p>
    <DownloadButton :url="currentDefendantApiUrl('forms/appeal')" name="民事上诉状"
      >下载上诉状</DownloadButton
    >
  </template>
  <template v-else>
    <p class="small">
      上诉的期限 {{ longDate(appeal.last_day) }}已经过了。有正当理由耽误的，可以请法官准许。
    </p>
    <RouterLink class="button quiet" to="/appeal">过了期限，仍要上诉</RouterLink>
  </template>
</template>
