<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { downloadResponseAsFile, getDataOrThrow } from '../../common/client'
import { formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import CaseName from '../cases/CaseName.vue'
import { court } from '../client'
import { useSending } from '../ui/sending'
import {
  isUndecided,
  keyOf,
  numberOf,
  pathOf,
  type RefreshCases,
  type SittingCase,
} from './sitting'
import SittingObstacles from './SittingObstacles.vue'

/** Downloads the selected cases' draft judgments as one ZIP. Blocked cases are listed first. */
const props = defineProps<{ cases: SittingCase[]; refresh: RefreshCases }>()
const undecided = computed(() => props.cases.filter(isUndecided))
const ready = computed(() => undecided.value.filter((one) => one.draft && !one.is_colleagues))
const blocked = computed(() => undecided.value.filter((one) => !ready.value.includes(one)))

const { isSending, refusal, attempt } = useSending()
const isSaved = ref(false)
const download = () =>
  attempt(async () => {
    const name = `判决书草稿_${session.value?.today}.zip`
    await downloadResponseAsFile(
      '/api/judgments/drafts',
      { cases: undecided.value.map(pathOf) },
      name,
    )
    isSaved.value = true
    // Reload the cases, because a new obstacle to judgment may have kept one out of the ZIP.
    await props.refresh(undecided.value)
  })

const choices = reactive({ days: '10', direct: false })
const isChoosing = ref(false)
/**
 * Applies the drafting options to all ready cases, but keeps each case's split of the court fee.
 */
const chooseForAll = () =>
  attempt(async () => {
    for (const one of ready.value) {
      const body = { ...choices, fee: one.draft?.fee ?? '' }
      await getDataOrThrow(
        court.POST('/api/cases/{organisation}/{reference}/judgment', {
          params: { path: pathOf(one) },
          body,
        }),
      ).catch((refused: Error) => {
        throw new Error(`${numberOf(one)}及其后的案件未修改：${refused.message}`)
      })
      await props.refresh([one])
    }
    isChoosing.value = isSaved.value = false
  })
</script>

<template>
  <EmptyState
    v-if="!undecided.length"
    kind="empty"
    title="暂无待判决的案件"
    says="本批案件均已登记判决，或不在此办理。"
  />
  <div v-else>
    <form v-if="isChoosing" class="bar" @submit.prevent="chooseForAll">
      <label
        >履行天数<input v-model="choices.days" class="days" inputmode="numeric" required
      /></label>
      <label
        ><input v-model="choices.direct" type="checkbox" />原告同意由被告直接向其支付受理费</label
      >
      <el-button type="primary" native-type="submit" :loading="isSending"
        >用于 {{ ready.length }} 件</el-button
      >
      <el-button text :disabled="isSending" @click="isChoosing = false">取消</el-button>
    </form>
    <div v-else class="bar">
      <el-button type="primary" :disabled="!ready.length" :loading="isSending" @click="download"
        >下载 {{ ready.length }} 份草稿</el-button
      >
      <el-button :disabled="!ready.length || isSending" @click="isChoosing = true"
        >修改履行期限和受理费交纳方式</el-button
      >
      <span class="soft" role="status">{{
        isSaved
          ? '草稿已下载。请审阅修改，删去“草稿”字样，签发盖章后上传 PDF。'
          : '草稿仅本人可见，标有【请补充】之处须补写。'
      }}</span>
    </div>
    <p v-if="refusal" class="bar refusal" role="alert">{{ refusal }}</p>
    <table v-if="blocked.length" class="grid" aria-label="不能生成草稿的案件">
      <thead>
        <tr>
          <th scope="col" class="case">不能生成草稿（{{ blocked.length }} 件）</th>
          <th scope="col">待处理事项</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in blocked" :key="keyOf(one)">
          <td><CaseName :one="one" /></td>
          <td>
            <StatusBadge v-if="one.is_colleagues" tone="warn" plain
              >本案由{{ one.judge }}承办</StatusBadge
            >
            <SittingObstacles v-else :one="one" />
          </td>
        </tr>
      </tbody>
    </table>
    <table v-if="ready.length" class="grid" aria-label="可生成草稿的案件">
      <thead>
        <tr>
          <th scope="col" class="case">可生成草稿（{{ ready.length }} 件）</th>
          <th scope="col" class="sum right">标的额（元）</th>
          <th scope="col" class="sum right">拟判金额（元）</th>
          <th scope="col">履行期限和受理费</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in ready" :key="keyOf(one)">
          <td><CaseName :one="one" /></td>
          <td class="num right">{{ one.amount && formatYuan(one.amount) }}</td>
          <td class="num right">{{ formatYuan(one.draft!.total) }}</td>
          <td>
            生效后 {{ one.draft!.days }} 日内；受理费{{
              one.draft!.direct ? '直接向原告支付' : '向法院交纳'
            }}
            <SittingObstacles v-if="one.obstacles.length" :one="one" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="../cases/cases.css"></style>
<style scoped src="../ui/fields.css"></style>
<style scoped src="./sitting.css"></style>
<style scoped>
.sum {
  width: 140px;
}
.bar label input.days:not([type]) {
  width: 80px;
}
.bar.refusal {
  margin: 0;
  white-space: pre-line;
}
</style>
