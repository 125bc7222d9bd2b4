<script setup lang="ts">
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import { submittedDocuments, reloadSuitAndDocuments } from './suit'

void reloadSuitAndDocuments()
</script>

<template>
  <SubmittedDocumentList
    :title="`法院收到 ${submittedDocuments.length} 件`"
    :papers="submittedDocuments"
  />
  <section class="card">
    <h2>{{ submittedDocuments.length ? '回执有什么用？' : '您还没有交过材料' }}</h2>
    <p class="body">每交一件，法院都给一份回执，证明您是哪天交的。请点开保存，或者打印。</p>
  </section>
</template>
