<script setup lang="ts" generic="Row extends { thing: Property; also?: string[]; next?: unknown }">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import { session } from '../../common/session'
import { describeFreeze, kindOf, type Property } from './property'

/**
 * Things with their freezes and proceeds. The slot `end` is the last column, `next` follows the state
 * of a sale, and `below` spans the table under the row `open`. A column that no row fills is left out.
 */
const props = defineProps<{ rows: Row[]; endHeading: string; open?: number }>()
const lines = computed(() =>
  props.rows.map((row) => ({
    row,
    freezes: (row.thing.freezes ?? []).map((one) => describeFreeze(one, session.value!.today)),
  })),
)
const has = (...keys: (keyof Property)[]) =>
  props.rows.some(({ thing }) => keys.some((key) => thing[key]))
const hasDisposal = computed(() => has('auction') || props.rows.some(({ next }) => next))
</script>

<template>
  <table class="sheet">
    <thead>
      <tr>
        <th>财产和所有人</th>
        <th>保全</th>
        <th v-if="has('value')" class="right">价值（元）</th>
        <th v-if="hasDisposal">处置</th>
        <th v-if="has('cash', 'in_kind')" class="right">已收回（元）</th>
        <th>{{ endHeading }}</th>
      </tr>
    </thead>
    <tbody>
      <template v-for="({ row, freezes }, i) in lines" :key="i">
        <tr>
          <td class="thing">
            <span translate="no">{{ row.thing.name }}</span>
            <p class="note">
              {{ [row.thing.owners, kindOf(row.thing)].filter(Boolean).join('，') }}
            </p>
            <p v-for="name in row.also" :key="name" class="note">
              同一财产：<span translate="no">{{ name }}</span>
            </p>
          </td>
          <td class="nowrap">
            <div v-for="(freeze, k) in freezes" :key="k">
              <StatusBadge :tone="freeze.tone" plain>{{ freeze.state }}</StatusBadge>
              <p class="note num">{{ freeze.day }}</p>
            </div>
            <span v-if="!freezes.length" class="soft">未登记</span>
          </td>
          <td v-if="has('value')" class="right num nowrap">
            {{ row.thing.value && formatYuan(row.thing.value) }}
          </td>
          <td v-if="hasDisposal" class="nowrap">
            {{ row.thing.auction?.step }}
            <p class="note num">{{ row.thing.auction?.on }}</p>
            <p v-if="row.thing.price" class="note num">成交价 {{ formatYuan(row.thing.price) }}</p>
            <slot name="next" :row="row" />
          </td>
          <td v-if="has('cash', 'in_kind')" class="right num nowrap">
            {{ row.thing.cash && formatYuan(row.thing.cash) }}
            <p v-if="row.thing.in_kind" class="note">抵债 {{ formatYuan(row.thing.in_kind) }}</p>
          </td>
          <td class="end"><slot name="end" :row="row" /></td>
        </tr>
        <tr v-if="open === i">
          <td colspan="6"><slot name="below" /></td>
        </tr>
      </template>
    </tbody>
  </table>
</template>

<style scoped>
.thing {
  min-width: 10em;
  overflow-wrap: anywhere;
}
.sheet td.end {
  vertical-align: top;
}
</style>
