<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { longDate, monthDay, stripErrorCode } from '../common/format'
import { useLoad } from '../common/use-load'
import { hasPermission } from '../common/session'
import { bank } from './api-client'
import { useMenuCounts, type ApiSchemas } from './menu-counts'

/**
 * This page is used after the bank's or the court's system was restored from a backup. It shows
 * what was recovered automatically, and what a person must decide.
 */
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/restored')), 30)
const menuCounts = useMenuCounts()
const isBusy = ref(false)
const refusal = ref('')
const withUnnoted = ref(false)
const result = ref<ApiSchemas['Import']>()
const contracts = ref<Record<string, string>>({})

const runAndReload = async (call: () => Promise<unknown>) => {
  isBusy.value = true
  refusal.value = ''
  try {
    await call()
    await Promise.all([reload(), menuCounts.reload()])
  } catch (e) {
    refusal.value = (e as Error).message
  } finally {
    isBusy.value = false
  }
}
const importFromChainAndCourt = () =>
  runAndReload(async () => {
    const body = { unnoted: withUnnoted.value }
    result.value = await getDataOrThrow(bank.POST('/api/restored/import', { body }))
  })
const attachCourtFilingToLoan = (reference: string) =>
  runAndReload(() => {
    const body = { reference, contract_no: contracts.value[reference]?.trim() ?? '' }
    return getDataOrThrow(bank.POST('/api/restored/take', { body }))
  })
const markCourtFilingChecked = (reference: string) =>
  runAndReload(() => getDataOrThrow(bank.POST('/api/restored/done', { body: { reference } })))

/** Formats Unix milliseconds as a date and time in Beijing. */
const formatBeijingTime = (unixMs: number): string => {
  const iso = new Date(unixMs + 8 * 3600 * 1000).toISOString()
  return `${longDate(iso.slice(0, 10))} ${iso.slice(11, 16)}`
}
const heading = computed(() => {
  const found = data.value?.found.length ?? 0
  if (data.value?.import) return '数据库落后于账本，已暂停存证'
  if (found) return `法院有 ${found} 件申请待核实`
  return data.value ? '暂无待接管事项' : '恢复'
})
</script>

<template>
  <h1 aria-live="polite">{{ heading }}</h1>
  <EmptyState v-if="error" class="panel" kind="error" title="恢复状态加载失败" :says="error">
    <el-button @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!data && !error" class="panel"><EmptyState kind="loading" /></section>
  <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>

  <template v-if="data">
    <p class="soft context">
      <template v-if="data.import"
        >数据接收不受影响，不会丢失。如有更新的备份，请先恢复该备份；否则请在此接管。</template
      >
      <template v-else>银行或法院从备份恢复后，各自从对方补回缺失的案件。</template>
    </p>

    <section v-if="data.import" class="panel" aria-labelledby="import">
      <h2 id="import">本行数据库缺失的数据</h2>
      <dl class="pair">
        <dt>缺失时段</dt>
        <dd>
          {{
            data.import.since_ms ? `自 ${formatBeijingTime(data.import.since_ms)} 起` : '自启用以来'
          }}
        </dd>
        <dt>可找回的记录</dt>
        <dd class="num">{{ data.import.records.toLocaleString() }} 条</dd>
        <dt>无法找回的记录</dt>
        <dd>
          <span class="num">{{ data.import.lost.toLocaleString() }} 条</span>&emsp;<span
            class="note"
            >内容已丢失，账本中仅存哈希值（数字指纹）</span
          >
        </dd>
        <dt>法院的申请</dt>
        <dd>已从法院接管 {{ data.import.filings.taken_over }} 件</dd>
      </dl>
      <label v-if="data.import.unnoted && hasPermission('restore.import')" class="sure">
        <input v-model="withUnnoted" type="checkbox" />
        <span
          >其中 {{ data.import.unnoted }} 笔不在 submitted
          文件中。本人确认该文件也由同一份备份恢复；否则表明提交密钥已被盗用，须先更换密钥。</span
        >
      </label>
      <div class="do">
        <el-button
          v-if="hasPermission('restore.import')"
          type="primary"
          :loading="isBusy"
          :disabled="data.import.unnoted > 0 && !withUnnoted"
          @click="importFromChainAndCourt"
          >接管并恢复存证</el-button
        >
        <p v-else class="note">由复核人或运维岗决定接管。</p>
      </div>
    </section>

    <section v-if="result?.done" class="panel done" role="status">
      已接管 {{ result.submissions }} 笔交易，{{ result.records }} 条记录已找回账本中的位置。
      <template v-if="result.court === 'silent'">法院平台无响应，恢复后将自动接管案件。</template>
    </section>

    <section v-if="data.found.length" class="panel" aria-labelledby="found">
      <h2 id="found">仅法院有记录的申请</h2>
      <ul>
        <li v-for="one in data.found" :key="one.reference">
          <div>
            <h3 class="num">{{ one.reference }}</h3>
            <p>{{ stripErrorCode(one.words) }}</p>
            <p class="note">
              {{ one.label
              }}<template v-if="one.status.received_at"
                >&emsp;法院 {{ monthDay(one.status.received_at) }}收件</template
              ><template v-if="one.status.case_number">&emsp;{{ one.status.case_number }}</template>
            </p>
          </div>
          <form @submit.prevent="attachCourtFilingToLoan(one.reference)">
            <el-input
              v-model="contracts[one.reference]"
              :aria-label="`${one.reference} 所诉贷款的合同编号`"
              placeholder="合同编号"
            />
            <el-button native-type="submit" :disabled="isBusy || !contracts[one.reference]?.trim()"
              >接管至该笔贷款</el-button
            >
            <el-button
              v-if="hasPermission('restore.settle')"
              :disabled="isBusy"
              @click="markCourtFilingChecked(one.reference)"
              >确认已核实</el-button
            >
          </form>
        </li>
      </ul>
    </section>

    <section v-if="data.lost.items" class="panel lost">
      <h2>无法找回的记录</h2>
      <p>
        {{ data.lost.items.toLocaleString() }} 条，自
        {{ formatBeijingTime(data.lost.since_ms) }}
        起。内容随旧备份丢失，哈希值仍在账本中；来源系统重新报送后即重新存证。
      </p>
    </section>
  </template>
</template>

<style scoped>
.context {
  margin: 4px 0 var(--s4);
}
.panel {
  margin-bottom: var(--s4);
}
h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
h3 {
  font-size: 15px;
}
.pair {
  display: grid;
  grid-template-columns: 110px 1fr;
  gap: 6px 12px;
  padding: 12px var(--s4);
}
.pair dt {
  color: var(--ink-3);
}
.sure {
  display: flex;
  gap: 10px;
  align-items: baseline;
  padding: 10px var(--s4);
  background: var(--warn-soft);
}
.do {
  padding: 12px var(--s4);
}
.done,
.lost p {
  padding: 12px var(--s4);
}
li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--s4);
  align-items: center;
  padding: 12px var(--s4);
}
li + li {
  border-top: 1px solid var(--line);
}
form {
  display: flex;
  gap: 8px;
}
.refusal {
  margin: 8px 0;
  padding: 6px 10px;
  background: var(--bad-soft);
  border-radius: var(--radius);
}
@media (max-width: 1000px) {
  li {
    grid-template-columns: minmax(0, 1fr);
  }
  form {
    flex-wrap: wrap;
  }
}
</style>
