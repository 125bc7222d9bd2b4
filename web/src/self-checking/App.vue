<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import VerificationForm from '../open/VerificationForm.vue'
import { memberNames } from '../open/member-names'
import type { DroppedFile } from '../open/verify/dropped_files'
import { createDownloadUrl } from '../open/verify/embedded_archive'
import { policy } from '../open/verify/trust_policy'
import {
  getEmbeddedZip,
  readEmbeddedEvidence,
  readChainMemberNames,
  readEmbeddedCourtDocuments,
} from './embedded-content'

const files = shallowRef<DroppedFile[]>()
const documents = shallowRef<{ name: string; url: string }[]>([])
const archiveUrl = ref('')
const isDamaged = ref(false)
const isInvalid = ref(false)
const title = document.title

const loadEmbeddedFiles = async () => {
  files.value = await readEmbeddedEvidence()
  archiveUrl.value = URL.createObjectURL(getEmbeddedZip())
  documents.value = (await readEmbeddedCourtDocuments()).map(({ file }) => ({
    name: file.name,
    url: createDownloadUrl(file),
  }))
  memberNames.value = await readChainMemberNames()
}
loadEmbeddedFiles().catch(() => (isDamaged.value = true))
</script>

<template>
  <VerificationForm v-if="files?.length" :given="files" @given-invalid="isInvalid = true" />
  <section class="cover last">
    <h2 v-if="isDamaged" role="alert">本文件已损坏，无法核验。请向出具方重新索取。</h2>
    <template v-else-if="files">
      <h2>保存和核验</h2>
      <p>
        <a :href="archiveUrl" :download="`${title}.zip`">保存全部证书和原件（ZIP）</a>
      </p>
      <details v-if="documents.length > 0">
        <summary>文书和未附证书的材料（{{ documents.length }} 份，不在核验范围内）</summary>
        <p v-for="one in documents" :key="one.url">
          <a :href="one.url" :download="one.name" translate="no">{{ one.name }}</a>
        </p>
      </details>
      <p>
        上面的核验在本设备上完成，不需要网络，不包括开头的说明文字。持有人可以改动本文件及其核验程序；由他人转交的，请将本文件放入法院的核验页再核验一次；结果为自行存证的，只有银行的核验页可用。
      </p>
      <p v-if="policy" class="soft">
        所用公钥的指纹：<span class="mono" translate="no">{{
          policy.digest.match(/.{8}/g)?.join(' ')
        }}</span>
      </p>
    </template>
  </section>
  <!-- Repeat the warning here, because the cover section can fill the first screen and only
       describes the evidence as it was when this file was created. -->
  <p v-if="isInvalid" class="failed-check">本文件中有证据未通过核验，详见下方的核验结果。</p>
</template>

<style>
body {
  background: var(--paper);
  font-size: 15px;
}
.failed-check {
  position: fixed;
  top: 0;
  left: 0;
  right: 0;
  padding: 4px 16px;
  background: var(--bad);
  color: #fff;
  font-weight: 600;
  text-align: center;
}
.cover {
  max-width: 1120px;
  margin: 0 auto;
  padding: 0 24px;
  overflow-wrap: anywhere;
}
.cover.last {
  padding-bottom: 48px;
}
.cover h1 {
  padding-top: 32px;
  font-size: 27px;
}
.cover h2 {
  margin-top: 24px;
}
.cover p,
.cover details {
  margin-top: 8px;
  white-space: pre-line;
}
@media (max-width: 800px) {
  .cover {
    padding: 0 16px;
  }
}
</style>
