<script setup lang="ts">
import { computed, ref } from 'vue'
import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'

/** How a sheet of cases was read: its wrong cells, or else its cases, those already here first. */
const props = defineProps<{ preview: components['schemas']['CaseImportPreview']; name: string }>()
const PAGE_ROWS = 100
const shown = ref(PAGE_ROWS)
const faults = computed(() => [...props.preview.faults].sort((a, b) => a.line - b.line))
const isPlain = (one: (typeof props.preview.cases)[number]) =>
  !one.existing && !one.same_number && !one.unread
const cases = computed(() => [...props.preview.cases].sort((a, b) => +isPlain(a) - +isPlain(b)))
const sums = computed(() =>
  props.preview.read_as.sums
    .map(
      ({ column, sum, unit }) =>
        `${column} ${formatYuan(sum)} 元${unit ? `（由${unit}换算）` : ''}`,
    )
    .join('，'),
)
</script>

<template>
  <section class="panel wide" tabindex="0" aria-label="台账预览">
    <div class="bar">
      <h2 v-if="faults.length" class="urgent">
        {{ name }}：{{ faults.length }} 处有误，请修改后重新上传
      </h2>
      <h2 v-else>
        {{ name }}：新案件 {{ preview.new }} 件，已有 {{ cases.length - preview.new }} 件
      </h2>
    </div>
    <div class="reading">
      <p v-if="sums">请与台账的合计核对：{{ sums }}。</p>
      <p v-if="preview.read_as.passed_over.length" class="soon">
        未读取的列：{{ preview.read_as.passed_over.join('、') }}。需要导入的，请改用模板的列名。
      </p>
      <p v-if="preview.passed_lines.length" class="note">
        第 {{ preview.passed_lines.join('、') }} 行是合计、表头、说明或示例，已跳过。
      </p>
      <slot />
    </div>
    <table v-if="faults.length" class="sheet">
      <thead>
        <tr>
          <th>单元格</th>
          <th>列</th>
          <th>原因</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(one, i) in faults.slice(0, shown)" :key="i">
          <td class="nowrap">{{ one.cell }}</td>
          <td class="nowrap">{{ one.column }}</td>
          <td>{{ one.cause }}</td>
        </tr>
      </tbody>
    </table>
    <table v-else class="sheet">
      <thead>
        <tr>
          <th>行</th>
          <th>被告和合同</th>
          <th>案号</th>
          <th>生效日</th>
          <th class="right">本金（元）</th>
          <th>查封</th>
          <th>经办人</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in cases.slice(0, shown)" :key="one.line">
          <td>{{ one.line }}</td>
          <td>
            {{ one.parties.join('、') }}
            <p class="note">{{ one.contract_no }}</p>
            <p v-if="one.memo" class="note memo" translate="no">{{ one.memo }}</p>
            <p v-for="gap in one.existing ? [] : one.gaps" :key="gap" class="note soon">
              {{ gap }}
            </p>
          </td>
          <td>
            {{ one.case_number }}
            <p class="note">{{ one.enforcement_number }}</p>
            <p v-if="one.same_number" class="soon">{{ one.same_number }}</p>
            <p v-for="said in one.unread" :key="said" class="soon memo">{{ said }}</p>
            <p v-if="one.claimed" class="note">起诉金额 {{ formatYuan(one.claimed) }} 元</p>
            <p v-if="one.recovered_before" class="note">
              此前已收回 {{ formatYuan(one.recovered_before) }} 元
            </p>
            <p v-if="one.written_off_on" class="note">核销日 {{ one.written_off_on }}</p>
          </td>
          <td v-if="one.existing" colspan="4" class="soon">
            该贷款已有案件 {{ one.existing }}，不再导入
          </td>
          <template v-else>
            <td class="nowrap">{{ one.effective_on || '未填' }}</td>
            <td class="right num nowrap">
              {{ one.principal ? formatYuan(one.principal) : '未填' }}
              <p v-if="one.principal" class="note">{{ one.balance_on }} 起年利率 {{ one.rate }}%</p>
              <p v-if="one.principal" class="note">
                {{ Number(one.compound_rate) ? `复利年利率 ${one.compound_rate}%` : '不计复利' }}
              </p>
            </td>
            <td>{{ one.freezes }} 项</td>
            <td>{{ one.officer }}</td>
          </template>
        </tr>
      </tbody>
    </table>
    <div v-if="(faults.length || cases.length) > shown" class="bar">
      <button type="button" class="link" @click="shown += PAGE_ROWS">显示更多</button>
    </div>
  </section>
</template>

<style scoped>
.reading {
  display: grid;
  gap: 8px;
  padding: 12px 16px;
}
.memo {
  max-width: 20em;
  overflow-wrap: anywhere;
}
td {
  padding-block: 6px;
}
</style>
