<script setup lang="ts">
import { getDataOrThrow } from '../common/client'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import LoadingOrError from '../phone/LoadingOrError.vue'
import { party } from './client'
import DownloadButton from './DownloadButton.vue'
import { currentDefendantParams, currentDefendantApiUrl } from './suit'
import { submissionFileName } from './display-text'

/** Lists the co-defendants' documents that the court has forwarded. */
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(party.GET('/party/api/others', currentDefendantParams())),
)
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <section v-for="who in data?.defendants" :key="who.place" class="card">
    <h2 class="title">{{ who.name }}（{{ who.ordinal }}）</h2>
    <p v-if="!who.papers.length && !who.withheld" class="body">法院还没有转来这名被告的材料。</p>
    <div v-for="paper in who.papers" :key="paper.number" class="body paper-row">
      <h3>{{ paper.label }}</h3>
      <p class="small">
        法院 {{ longDate(paper.came_on) }}收到{{
          paper.is_late ? '，是过了期限交的' : ''
        }}。<template v-if="paper.fixed"
          >法院核对过，从 {{ longDate(paper.fixed) }}起没有改过。</template
        >
        <template v-else-if="paper.result">法院核验的结果：{{ paper.result_label }}。</template>
      </p>
      <p v-if="paper.text" class="quote">
        <small>{{ who.ordinal }}写的</small>{{ paper.text }}
      </p>
      <DownloadButton
        :url="currentDefendantApiUrl(`others/${who.place}/${paper.number}/file`)"
        :name="submissionFileName(paper)"
        >{{ paper.is_certificate ? '保存交的证书' : '打开文件' }}</DownloadButton
      >
      <DownloadButton
        v-if="paper.fixed"
        :url="currentDefendantApiUrl(`others/${who.place}/${paper.number}/certificate`)"
        :name="`${paper.label}.gzcert`"
        >保存存证证书</DownloadButton
      >
    </div>
    <p v-if="who.withheld" class="body paper-row">
      这名被告有 {{ who.withheld }} 份材料没有在网上转给您，比如身份材料。想看的话，请联系法院。
    </p>
  </section>
</template>

<style scoped>
.paper-row {
  border-top: 1px solid var(--line);
}
.card > .title {
  padding-bottom: 12px;
}
h3 {
  font-size: inherit;
  overflow-wrap: anywhere;
}
</style>
