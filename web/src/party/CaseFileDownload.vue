<script setup lang="ts">
import DownloadButton from './DownloadButton.vue'
import { currentDefendantApiUrl, suit } from './suit'
</script>

<template>
  <section class="card">
    <h2 class="title">全部材料存成一个文件</h2>
    <div class="body">
      <p>里面有起诉状、银行的证据、法院的核验报告、您交的材料和法院转来的其他被告的材料。</p>
      <p>律师用浏览器打开就能看，不用登录，不用联网。每次打开，它都会核对证据有没有改过。</p>
      <p class="partial">文件没有密码，里面有个人信息。请只发给您信任的人。</p>
      <DownloadButton
        :url="currentDefendantApiUrl('suit/case.html')"
        :name="`${suit.case_number}案件材料.html`"
        >保存这个文件</DownloadButton
      >
      <p class="small">以后有了新材料，请再存一次。发文件不等于委托律师。</p>
    </div>
  </section>
</template>
