<script setup lang="ts">
import { computed } from 'vue'
import ActionButton from './ActionButton.vue'
import LinkRow from './LinkRow.vue'
import DefendantSwitcher from './DefendantSwitcher.vue'
import { chooseOnlineOrInPerson, suit, who } from './suit'
import { saveDraftAndSignOut } from './session'

const hasAgreed = computed(() =>
  suit.value.ways.some((w) => w.step === 'service' && w.way === 'on'),
)
</script>

<template>
  <section class="card">
    <h2 class="title">起诉状还没有送达给{{ who }}</h2>
    <div class="body">
      <p>
        法院登记送达以后，这里才显示案件内容。如果您已经收到起诉状，请马上联系法院：答复的 15
        天从收到的第二天算起。
      </p>
      <p>
        也可以带身份证到{{ suit.court.name }}的诉讼服务窗口领取。{{
          suit.court.address && `地址：${suit.court.address}。`
        }}
      </p>
      <p v-if="hasAgreed" class="limits" role="status">
        您已同意在网上收法院的文件。请每天来这里查看。
      </p>
      <template v-else>
        <ActionButton :does="() => chooseOnlineOrInPerson('service', true)" quiet
          >同意在网上收法院的文件</ActionButton
        >
        <p class="small">在网上收到（电子送达）和当面签收一样算数。您可以不同意。</p>
      </template>
    </div>
    <LinkRow class="line" title="法院诉讼热线 12368" phone="12368" />
  </section>
  <DefendantSwitcher />
  <ActionButton :does="saveDraftAndSignOut" quiet>退出</ActionButton>
</template>
