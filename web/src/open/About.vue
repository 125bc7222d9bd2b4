<script setup lang="ts">
import createClient from 'openapi-fetch'
import { computed, ref } from 'vue'
import type { components, paths } from '../api/bank'
import EmptyState from '../common/EmptyState.vue'
import { longDate, longDateTime, formatYuan } from '../common/format'
import { downloadUrl } from '../common/file-view-urls'
import { useLoad } from '../common/use-load'
import { rateLimitMessage } from './server-busy'

/**
 * This page shows the bank's public declaration about the service, its complaint contacts and its
 * monthly statistics.
 */
const busy = ref('')
const { data, error } = useLoad(async () => {
  const answer = await createClient<paths>({ baseUrl: location.origin }).GET('/api/about')
  busy.value = rateLimitMessage(answer)
  const { data } = answer
  if (!data) throw new Error('refused')
  return data
})
const declared = computed(() => data.value?.declaration)

const WITHHELD = '不予公布'
const describeValidityPeriod = (until: string | undefined, now: string) =>
  until
    ? `有效期至${longDate(until)}${until < now.slice(0, 10) ? '（已过期）' : ''}`
    : '未登记有效期'
const formatMonthlyFigures = (m: components['schemas']['MonthFigures']) => ({
  固证记录: `${m.records} 条`,
  一分钟内固证: m.records ? `${Math.floor((m.within_minute * 1000) / m.records) / 10}%` : '—',
  收到投诉: m.grievances === undefined ? WITHHELD : `${m.grievances} 件`,
  '按期答复 / 已答复':
    m.answered_in_time === undefined ? WITHHELD : `${m.answered_in_time} / ${m.answered} 件`,
  支付补偿: !m.record
    ? '次月公布'
    : m.paid_fen === undefined
      ? WITHHELD
      : `${formatYuan((m.paid_fen / 100).toFixed(2))} 元`,
  暂停新业务: `${Math.ceil(m.stopped_s / 360) / 10} 小时`,
  '事件（一般、较大、重大、特别重大）': `${m.incidents} 起`,
})
</script>

<template>
  <article lang="zh-CN">
    <h1>{{ declared?.name ?? '服务公示' }}</h1>
    <EmptyState
      v-if="error"
      kind="error"
      title="公示信息加载失败"
      :says="busy || '请稍后刷新页面。'"
    />
    <EmptyState v-else-if="!data" kind="loading" />
    <template v-else>
      <p v-if="data.ended_on" role="status">
        <b>本服务已终止</b>（自{{
          longDate(data.ended_on)
        }}起）。贷款合同继续履行，已出具的证书仍可核验。
      </p>
      <template v-if="declared">
        <p class="soft">应用编号 {{ declared.number }} · {{ declared.operator }}</p>
        <p>{{ declared.purpose }}</p>
      </template>
      <p v-else class="soft">本行尚未在此公示声明书。</p>
      <h2>投诉渠道</h2>
      <p class="soft">本行在 7 个工作日内答复。客户也可以在手机银行的本服务页面提交投诉。</p>
      <p v-for="one in data.channels" :key="one.name">
        <b>{{ one.name }}&nbsp;</b>
        <a v-if="one.phone" :href="`tel:${one.phone}`">{{ one.phone }}</a><br />{{ one.says }}
      </p>
      <h2>运行情况</h2>
      <p class="soft">
        截至 {{ longDateTime(data.figures.at) }}。为保护个人信息，涉及不足 5 人的数字不予公布。
      </p>
      <dl class="panel">
        <div>
          <dt>用户数</dt>
          <dd>
            {{ data.figures.users ?? WITHHELD
            }}<span v-if="declared" class="note">（声明 {{ declared.users }}）</span>
          </dd>
        </div>
        <div>
          <dt>本年诉讼数</dt>
          <dd>
            {{ data.figures.suits_this_year ?? WITHHELD
            }}<span v-if="declared" class="note">（声明 {{ declared.suits_a_year }}）</span>
          </dd>
        </div>
        <div>
          <dt>最近演练</dt>
          <dd>{{ data.figures.drilled_at ? longDate(data.figures.drilled_at) : '尚无记录' }}</dd>
        </div>
      </dl>
      <section v-for="m in data.figures.months" :key="m.month">
        <h3>{{ m.month.slice(0, 4) }}年{{ +m.month.slice(5) }}月</h3>
        <dl class="panel">
          <div v-for="(says, name) in formatMonthlyFigures(m)" :key="name">
            <dt>{{ name }}</dt>
            <dd>{{ says }}</dd>
          </div>
        </dl>
        <p v-if="m.record">
          下载<a :href="downloadUrl(`/api/about/${m.month}/report`, `月报${m.month}.json`)">月报</a
          >和<a :href="downloadUrl(`/api/about/${m.month}/certificate`, `月报${m.month}.gzcert`)"
            >存证证书</a
          >，即可<RouterLink to="/verify">核验</RouterLink>。
        </p>
        <p v-else class="note">本月尚未结束，数字未存证。</p>
      </section>
      <template v-if="declared">
        <h2>风险与防范措施</h2>
        <p v-for="one in declared.risks" :key="one.risk">
          <b>{{ one.risk }}：</b>{{ one.measure }}
        </p>
        <h2>评估</h2>
        <p v-for="one in declared.assessments" :key="one.name">
          {{ one.name }}：{{ describeValidityPeriod(one.until, data.figures.at) }}
        </p>
        <h2 v-if="declared.changes.length">变更记录</h2>
        <p v-for="(one, i) in declared.changes" :key="i">{{ longDate(one.on) }}：{{ one.what }}</p>
      </template>
    </template>
  </article>
</template>

<style scoped>
article {
  max-width: 1120px;
  margin: 0 auto;
  padding: 32px 24px;
  overflow-wrap: anywhere;
}
h2 {
  margin-top: 28px;
}
h3 {
  margin-top: 16px;
}
p,
dl {
  margin-top: 8px;
}
dl {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(128px, 1fr));
  gap: 12px;
  padding: 12px 16px;
}
dt {
  color: var(--ink-2);
  font-size: 13px;
}
dd {
  font-weight: 500;
}
</style>
