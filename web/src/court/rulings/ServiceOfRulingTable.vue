<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { isDocketStepPending, type DocketStep } from '../cases/case-actions'
import type { CourtRuling, CaseRulingsData } from '../cases/case-queries'

/** Shows who has been served with a ruling, and each party's deadline to appeal it. */
const props = defineProps<{ courtCase: CaseRulingsData; ruling: CourtRuling }>()
defineEmits<{ enter: [known: DocketStep] }>()
const canAppeal = computed(() => props.ruling.parties.some((p) => p.is_appealable))
const docketStepForParty = (stepCode: string, party: { place: number }) => ({
  code: stepCode,
  party: `${party.place}`,
  ...(props.ruling.paper ? { paper: `${props.ruling.paper}` } : {}),
})
</script>

<template>
  <table class="grid" aria-label="裁定书的送达情况">
    <thead>
      <tr>
        <th scope="col">当事人</th>
        <th scope="col">裁定书送达</th>
        <th v-if="canAppeal" scope="col">上诉期届满日</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="p in ruling.parties" :key="p.place">
        <td>{{ p.label }}</td>
        <td v-if="p.served_on">{{ monthDay(p.served_on) }}</td>
        <td v-else>
          <StatusBadge tone="warn" plain>未送达</StatusBadge>
          <button
            type="button"
            class="plainlink"
            :disabled="isDocketStepPending(courtCase, docketStepForParty(ruling.service, p))"
            @click="$emit('enter', docketStepForParty(ruling.service, p))"
          >
            登记裁定送达
          </button>
        </td>
        <template v-if="canAppeal">
          <td v-if="p.appealed_on">{{ monthDay(p.appealed_on) }}上诉</td>
          <td v-else-if="p.is_appealable">
            {{ p.appeal_by ? monthDay(p.appeal_by) : '送达后起算'
            }}<HolidayNote :on="p.appeal_by" short />
            <button
              type="button"
              class="plainlink"
              :disabled="isDocketStepPending(courtCase, docketStepForParty('appeal', p))"
              @click="$emit('enter', docketStepForParty('appeal', p))"
            >
              登记上诉状
            </button>
          </td>
          <td v-else class="soft">不适用</td>
        </template>
      </tr>
    </tbody>
  </table>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
.plainlink {
  margin-left: 8px;
}
</style>
