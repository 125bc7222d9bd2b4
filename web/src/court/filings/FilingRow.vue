<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import { monthDay, formatYuan } from '../../common/format'
import { hasPendingFilingAction } from './filing-actions'
import {
  abbreviatePartyNames,
  filingPagePath,
  filingStateLabel,
  type FilingSummary,
} from './review-queue'

/** One filing in a list: the parties, the amount, and any warnings. */
defineProps<{ filing: FilingSummary; isSelected: boolean }>()
</script>

<template>
  <tr :class="{ on: isSelected }" :aria-current="isSelected || undefined">
    <td>
      <RouterLink :to="filingPagePath(filing)" :title="filing.defendants.join('、')">{{
        abbreviatePartyNames(filing.defendants)
      }}</RouterLink>
    </td>
    <td class="soft" :title="filing.plaintiffs.join('、')">{{ filing.plaintiffs[0] }}</td>
    <td class="soft">{{ filing.kind_label }}</td>
    <td class="right num">{{ filing.amount ? formatYuan(filing.amount) : '' }}</td>
    <td>
      <StatusBadge v-if="filing.evidence === 0" tone="wait" plain>无证据</StatusBadge>
      <StatusBadge v-else-if="filing.verified < filing.evidence" tone="warn" plain
        >{{ filing.evidence - filing.verified }} 份未通过核验</StatusBadge
      >
      <StatusBadge v-else-if="filing.untimely" tone="wait" plain
        >{{ filing.untimely }} 份无法证明当日存证</StatusBadge
      >
      <StatusBadge v-else tone="ok" plain>{{ filing.evidence }} 份存证后均未改动</StatusBadge>
    </td>
    <td>
      <StatusBadge v-if="hasPendingFilingAction(filing)" tone="info" plain
        >已决定，即将发出</StatusBadge
      >
      <span v-else-if="filing.case_number" class="num"
        >{{ filing.case_number }} <span class="soft">{{ filingStateLabel(filing) }}</span></span
      >
      <span v-else-if="filing.view !== 'decide'" class="soft">{{ filingStateLabel(filing) }}</span>
      <span
        v-else-if="filing.hints[0]"
        class="hint"
        :class="{ worst: filing.hints[0].tone === 'bad' }"
        :title="filing.hints.map((h) => h.text).join('；')"
        >{{ filing.hints[0].text
        }}<template v-if="filing.hints.length > 1"
          >，等 {{ filing.hints.length }} 处</template
        ></span
      >
      <span v-else-if="!filing.is_compared" class="soft">尚未与证据核对</span>
    </td>
    <td class="num soft">{{ monthDay(filing.received_at) }}</td>
  </tr>
</template>

<style scoped>
td {
  height: 36px;
  padding: 0 12px;
  border-top: 1px solid #e8ecef;
  white-space: nowrap;
  max-width: 320px;
  overflow: hidden;
  text-overflow: ellipsis;
}
td:first-child {
  padding-left: 20px;
}
a {
  color: var(--ink);
  font-weight: 500;
  text-decoration: none;
}
a:hover {
  text-decoration: underline;
}
.on {
  background: var(--brand-soft);
}
.on td:first-child {
  box-shadow: inset 3px 0 var(--brand);
}
@media (max-width: 1000px) {
  td {
    max-width: 240px;
  }
  td:nth-child(2),
  td:nth-child(3),
  td:nth-child(7) {
    display: none;
  }
}
@media (max-width: 700px) {
  td {
    max-width: calc(50vw - 12px);
    padding: 0 8px;
  }
  td:first-child {
    padding-left: 12px;
  }
  td:nth-child(4),
  td:nth-child(5) {
    display: none;
  }
}
.hint {
  color: var(--warn);
  font-weight: 500;
}
.worst {
  color: var(--bad);
}
</style>
