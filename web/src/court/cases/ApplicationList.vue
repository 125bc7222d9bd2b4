<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow, postJson } from '../../common/client'
import { formatYuan, longDate, monthDay } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { caseKeyString, useCaseLoader } from '../bulk/chosen-cases'
import { court } from '../client'
import { useFormSubmission } from '../ui/form-submission'
import CaseListTabs from './CaseListTabs.vue'
import CaseNumberAndDefendants from './CaseNumberAndDefendants.vue'
import { caseDocumentUrl, casePagePath, motionActionsUrl, type CaseMotion } from './case-actions'

/**
 * Registers applications for enforcement in bulk. Each is sent with the version that its row shows,
 * so the server refuses one that has changed meanwhile.
 */
const PAPERS_SHOWN = 2
const { data, error, isLoading, reload } = useLoad(() =>
  getDataOrThrow(court.GET('/api/applications')),
)
const { loaded, errors, refresh } = useCaseLoader((path) =>
  getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}', { params: { path } })),
)
watch(data, (list) => refresh(list?.rows ?? []))

/** A judge may also register a late application, but only beside its warning, on the case's page. */
const isRoutine = (request: CaseMotion) =>
  request.kind === 'enforcement' && request.acts.includes('register') && !request.late
const listed = computed(() => data.value?.rows ?? [])
const rows = computed(() =>
  listed.value
    .flatMap((one) => loaded.get(caseKeyString(one)) ?? [])
    .flatMap((courtCase) =>
      courtCase.requests.filter(isRoutine).map((request) => ({
        courtCase,
        request,
        url: motionActionsUrl(courtCase, request),
      })),
    ),
)
const failed = computed(() => listed.value.filter((one) => errors.has(caseKeyString(one))))
const isChecking = computed(() =>
  listed.value.map(caseKeyString).some((key) => !loaded.has(key) && !errors.has(key)),
)

const ticked = ref<string[]>([])
const chosen = computed(() => rows.value.filter(({ url }) => ticked.value.includes(url)))
const areAllChosen = computed({
  get: () => !!rows.value.length && chosen.value.length === rows.value.length,
  set: (all) => (ticked.value = all ? rows.value.map(({ url }) => url) : []),
})

const refusals = reactive(new Map<string, string>())
const outcome = ref('')
const { isSending, attempt } = useFormSubmission()
const registerChosen = () =>
  attempt(async () => {
    const sent = chosen.value
    refusals.clear()
    outcome.value = ''
    for (const { url, request } of sent)
      await postJson(url, { act: 'register', version: request.version }).catch((refused: Error) =>
        refusals.set(url, refused.message),
      )
    ticked.value = []
    await reload()
    const rest = refusals.size ? `；${refusals.size} 件未登记，仍待登记的见各行` : ''
    outcome.value = `已登记 ${sent.length - refusals.size} 件${rest}。`
  })
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <h1>{{ data.total ? `${data.total} 件执行申请待登记` : '暂无待登记的执行申请' }}</h1>
    <CaseListTabs :to-register="data.total" />
    <EmptyState
      v-if="failed.length"
      kind="error"
      :title="`${failed.length} 件加载失败，未列出或不是最新状态`"
      :says="failed.map((one) => `${one.reference}：${errors.get(caseKeyString(one))}`).join('；')"
      ><el-button @click="refresh(failed)">重试</el-button></EmptyState
    >
    <section class="panel" aria-label="执行申请">
      <p v-if="outcome" class="bar" role="status">{{ outcome }}</p>
      <EmptyState
        v-if="!data.total"
        kind="empty"
        title="暂无申请"
        says="原告在线提交的执行申请列于此处。期限存疑的由法官在案件页办理。"
      />
      <template v-else>
        <table class="grid">
          <thead>
            <tr>
              <th scope="col" class="tick">
                <input
                  v-model="areAllChosen"
                  type="checkbox"
                  aria-label="选择本页全部申请"
                  :disabled="isChecking || isSending"
                />
              </th>
              <th scope="col" class="case">案号和被告</th>
              <th scope="col" class="title">执行依据</th>
              <th scope="col" class="sum right">申请金额（元）</th>
              <th scope="col">申请材料</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="{ courtCase, request, url } in rows" :key="url">
              <td>
                <input
                  v-model="ticked"
                  type="checkbox"
                  :value="url"
                  :aria-label="`选择${courtCase.case_number}`"
                  :disabled="isSending"
                />
              </td>
              <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
              <td>
                <template v-if="courtCase.decision?.force_on">
                  {{ courtCase.decision.word }}{{ longDate(courtCase.decision.force_on) }}生效
                </template>
                <p v-if="courtCase.decision?.pay_until" class="soft">
                  履行期至{{ longDate(courtCase.decision.pay_until) }}
                </p>
              </td>
              <td class="num right">{{ request.amount && formatYuan(request.amount) }}</td>
              <td>
                <p class="papers">
                  <span class="soft">{{ monthDay(request.received_at) }}收到</span>
                  <a
                    v-for="(paper, i) in request.papers.slice(0, PAPERS_SHOWN)"
                    :key="i"
                    :href="caseDocumentUrl(courtCase, paper.sm3)"
                    target="_blank"
                    rel="noopener"
                    >{{ paper.name }}</a
                  >
                  <RouterLink
                    v-if="request.papers.length > PAPERS_SHOWN"
                    :to="casePagePath(courtCase)"
                    >全部 {{ request.papers.length }} 份</RouterLink
                  >
                </p>
                <p v-if="refusals.has(url)" class="refusal" role="alert">
                  未登记：{{ refusals.get(url) }}
                </p>
              </td>
            </tr>
          </tbody>
        </table>
        <div class="bar foot no-print">
          <el-button
            type="primary"
            :disabled="!chosen.length"
            :loading="isSending"
            @click="registerChosen"
            >登记申请执行{{ chosen.length ? ` ${chosen.length} 件` : '' }}</el-button
          >
          <span v-if="isChecking" class="soft">加载中，已列出 {{ rows.length }} 件。</span>
          <span v-else class="soft">登记立即发出，不能撤销。执行案号由办案系统分配。</span>
          <span v-if="data.total > listed.length" class="soft"
            >仅列出 {{ listed.length }} 件，登记后列出其余。</span
          >
        </div>
      </template>
    </section>
  </template>
</template>

<style scoped src="./case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
.case {
  width: 24%;
}
.title {
  width: 20%;
}
.sum {
  width: 130px;
}
.papers {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  overflow-wrap: anywhere;
}
</style>
