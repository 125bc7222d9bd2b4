<script setup lang="ts">
import { computed } from 'vue'
import { isSignInShown } from '../common/session'
import DownloadButton from './DownloadButton.vue'
import { loadedSuit, currentDefendantApiUrl } from './suit'
import { signInOptions } from './session'

const FORMS = {
  answer: '答辩状',
  dispute: '质证意见',
  evidence: '证据清单',
  challenge: '管辖权异议申请书',
  request: '申请书',
  offer: '调解方案',
  settlement_reply: '调解意见',
  address: '送达地址确认书',
  authority: '授权委托书',
  appeal: '上诉状',
}
/**
 * Whether the forms come prefilled with the case. Without a session, the page offers blank forms.
 */
const isFilled = computed(() => !isSignInShown.value && loadedSuit.value?.served)
const courts = computed(() =>
  loadedSuit.value ? [loadedSuit.value.court] : signInOptions.value?.courts,
)
const printPage = () => window.print()
</script>

<template>
  <section class="card">
    <h2 class="title">每件事都可以用纸办</h2>
    <ol class="body ways">
      <li>
        <b>填表格</b
        >&emsp;打印下面的表格，或到窗口拿。答辩状上，同意的勾“无”，不同意的勾“有”并写理由。
      </li>
      <li>
        <b>签名</b
        >&emsp;写上日期。地址和电话只写在送达地址确认书上，别的材料会转给银行和其他被告。请家人或律师来办，还要填授权委托书。
      </li>
      <li>
        <b>交给法院</b
        >&emsp;带身份证送到诉讼服务窗口，或用挂号信寄。寄出的那天算数，请留好邮寄凭证。
      </li>
      <li><b>要回执</b>&emsp;在窗口交的，请当场要一张收据。</li>
    </ol>
  </section>
  <section class="card no-print">
    <h2>表格（A4 纸）</h2>
    <div class="body">
      <p v-if="isSignInShown && loadedSuit" class="partial">
        本页已经退出，下面是空白表格。要填好案号的，请返回重新进入。
      </p>
      <DownloadButton
        v-for="(name, form) in FORMS"
        :key="`${form}-${isSignInShown}`"
        :name="name"
        :url="isFilled ? currentDefendantApiUrl(`forms/${form}`) : `/party/api/entry/forms/${form}`"
        >下载{{ name }}</DownloadButton
      >
    </div>
  </section>
  <section class="card">
    <h2>去哪里</h2>
    <div class="body">
      <p v-if="!loadedSuit">哪家法院给您发的文件，就交到哪家法院。</p>
      <p v-for="court in courts" :key="court.code">
        <b>{{ court.name }}</b><br />{{ court.address }}
        <a v-if="court.phone" :href="`tel:${court.phone}`">{{ court.phone }}</a>
      </p>
      <button type="button" class="button" @click="printPage">打印本页</button>
    </div>
  </section>
</template>

<style scoped>
.ways {
  counter-reset: n;
}
.ways li {
  counter-increment: n;
  padding-left: 2rem;
  position: relative;
}
.ways li::before {
  position: absolute;
  left: 0;
  width: 1.5rem;
  border-radius: 50%;
  background: var(--brand-soft);
  color: var(--brand-dark);
  text-align: center;
  font-size: var(--note);
  line-height: 1.5rem;
  content: counter(n);
}
</style>
