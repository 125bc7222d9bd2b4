<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { daysBetween, formatYuan } from '../../common/format'
import { hasPermission, session } from '../../common/session'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import { formatShortDate } from '../ui/short-date'
import type { TodoItem, AssigneeFilter } from '../menu-counts'
import ReassignTodosForm from './ReassignTodosForm.vue'
import { actionAddress, casesAddress } from './single-todos'

/**
 * Shows one to-do item, or a group of similar items with their loans below. `reassigningKey` is the
 * key of the row whose reassignment form is open.
 */
const props = defineProps<{
  duty: TodoItem
  whose: AssigneeFilter
  cursor: string
  isMember?: boolean
  /** What the row above already says for all of its members. */
  said?: string
  /** The row above has said the day too. */
  isDaySaid?: boolean
}>()
const reassigningKey = defineModel<string>('reassigningKey', { required: true })
defineEmits<{ toggle: []; more: []; handed: [says: string] }>()

const daysSince = (isoDate: string) => daysBetween(isoDate, session.value!.today)
const isPast = computed(() => !!props.duty.on && daysSince(props.duty.on) > 0)
const waited = computed(() => {
  if (!props.duty.since) return '可随时办理'
  return daysSince(props.duty.since) > 0 ? `已等待 ${daysSince(props.duty.since)} 天` : '今日新增'
})
const name = computed(() => `${props.duty.kind} ${props.duty.who}`)
const owner = computed(() => {
  const { owner, unowned, n } = props.duty
  return owner ?? (unowned < n ? `${unowned} 件未分配` : '未分配')
})
const act = computed(() => (props.duty.to ? props.duty.act : '查看案件'))
const buttonType = computed(() =>
  props.duty.stake === 'today' && !props.isMember ? 'primary' : undefined,
)
</script>

<template>
  <li :class="{ member: isMember }">
    <div class="duty" :class="{ cursor: cursor === duty.key }" tabindex="-1">
      <span v-if="isDaySaid && duty.on" class="when note num">{{ duty.hour }}</span>
      <span v-else-if="!duty.on" class="when note">{{ waited }}</span>
      <DeadlineBadge v-else-if="!isPast" class="when" :on="duty.on" :hour="duty.hour" />
      <span v-else class="when">
        <StatusBadge v-if="duty.stake === 'today'" tone="bad" plain clock
          >已过 {{ daysSince(duty.on) }} 天</StatusBadge
        >
        <span v-else class="note">已过 {{ daysSince(duty.on) }} 天</span>
        <span class="note num date">{{ formatShortDate(duty.on) }}</span>
      </span>
      <div class="kind">
        {{ isMember ? '' : duty.kind }}
        <button
          v-if="!duty.is_shared"
          type="button"
          class="owner"
          :class="{ nobody: duty.unowned, quiet: whose === 'mine' && !duty.unowned }"
          :aria-label="`${owner}，处理人：${name}`"
          :aria-expanded="reassigningKey === duty.key"
          @click="reassigningKey = reassigningKey === duty.key ? '' : duty.key"
        >
          {{ owner }}
        </button>
      </div>
      <div class="what">
        <h3>
          <RouterLink v-if="duty.n > 1" :to="casesAddress(duty, whose)">{{ duty.who }}</RouterLink>
          <template v-else>{{ duty.who }}</template>
          <span v-if="isMember" class="note num">{{ duty.contract_no }}</span>
          <button
            v-if="duty.n > 1"
            type="button"
            class="link no-print"
            :aria-expanded="!!duty.loans"
            @click="$emit('toggle')"
          >
            {{ duty.loans ? '收起' : '逐件查看' }}<span class="sr">：{{ name }}</span>
          </button>
          <RouterLink
            v-if="
              duty.n > 1 &&
              ['part_due', 'appeal'].includes(duty.code) &&
              hasPermission('suit.waive')
            "
            class="link no-print"
            :to="{ path: '/today/judgments', query: { duties: whose } }"
            >批量办理</RouterLink
          >
        </h3>
        <p v-if="duty.last_on">
          最早 <span class="num">{{ formatShortDate(duty.on!) }}</span>，最晚
          <span class="num">{{ formatShortDate(duty.last_on) }}</span>。
        </p>
        <b v-if="duty.missed" class="urgent">{{ duty.missed }}</b>
        <p v-if="duty.says !== said">
          {{ duty.says }}<HolidayNote v-if="!duty.hour" :on="duty.on" />
        </p>
      </div>
      <span class="sum num">
        <template v-if="duty.amount">
          <span class="note label">{{ duty.amount_label }}</span>
          {{ formatYuan(duty.amount) }} 元
          <span v-if="duty.amount_omits" class="note omitted"
            >{{ duty.amount_omits }} 件金额未定，未计入</span
          >
        </template>
      </span>
      <RouterLink v-slot="{ href, navigate }" :to="actionAddress(duty, whose)" custom>
        <el-button
          tag="a"
          class="no-print"
          :href="href"
          :type="buttonType"
          :aria-label="`${act}：${name}`"
          @click="navigate"
          >{{ act }}</el-button
        >
      </RouterLink>
    </div>
    <ReassignTodosForm
      v-if="reassigningKey === duty.key"
      :duty="duty.key"
      :whose="whose"
      :owner="duty.unowned === duty.n ? 0 : duty.owner_id || undefined"
      @done="$emit('handed', $event)"
      @close="reassigningKey = ''"
    />
    <ul v-if="duty.loans" :aria-label="name">
      <TodoRow
        v-for="(loan, place) in duty.loans"
        :key="place"
        v-model:reassigning-key="reassigningKey"
        :duty="loan"
        :whose="whose"
        :cursor="cursor"
        :said="duty.says"
        :is-day-said="!duty.last_on"
        is-member
        @handed="$emit('handed', $event)"
      />
      <li v-if="duty.loans.length < duty.n" class="member rest">
        另有 {{ duty.n - duty.loans.length }} 件未列出。<button
          type="button"
          class="link no-print"
          @click="$emit('more')"
        >
          显示更多
        </button>
      </li>
    </ul>
  </li>
</template>

<style scoped>
li + li,
.member {
  border-top: 1px solid var(--line);
}
.duty {
  display: grid;
  grid-template-columns: 118px 84px minmax(0, 1fr) 128px 128px;
  gap: 2px var(--s3);
  align-items: baseline;
  padding: 11px var(--s4) 11px 13px;
  border-left: 3px solid transparent;
  outline: 0;
}
.member {
  background: var(--sunk);
}
.member .duty {
  padding-top: 6px;
  padding-bottom: 6px;
}
.duty.cursor {
  background: var(--brand-soft);
  border-left-color: var(--brand);
}
h3 {
  font-size: 15px;
  overflow-wrap: anywhere;
}
.member h3 {
  font-size: var(--t-body);
  font-weight: 500;
}
h3 .link,
h3 .note {
  margin-left: 6px;
  font-size: var(--t-table);
  font-weight: 400;
}
.when,
.kind,
.what p,
.rest {
  font-size: var(--t-table);
}
.kind,
.what p,
.rest {
  color: var(--ink-2);
}
.date,
.label {
  display: block;
}
.rest {
  padding: 9px var(--s4);
}
.sum {
  text-align: right;
  white-space: nowrap;
}
.omitted {
  display: block;
  color: var(--warn);
  white-space: normal;
}
.el-button {
  width: 128px;
}
.owner {
  display: block;
  padding: 0;
  border: 0;
  background: none;
  color: var(--ink-3);
  font-size: 12px;
  text-align: left;
  cursor: pointer;
}
.owner::after {
  content: '';
  display: inline-block;
  margin: 0 0 3px 6px;
  padding: 2px;
  border: solid;
  border-width: 0 1.5px 1.5px 0;
  transform: rotate(45deg);
}
.nobody {
  color: var(--bad);
}
/* In the user's own list the assignee is obvious, so it appears only on hover, for reassigning. */
.duty:not(:hover):not(.cursor) .quiet:not(:focus) {
  opacity: 0;
}
@media screen and (max-width: 760px) {
  .duty {
    grid-template-columns: auto minmax(0, 1fr) auto;
  }
  .what {
    grid-area: 2 / 1 / 3 / 4;
  }
  .sum {
    display: none;
  }
}
@media print {
  li {
    break-inside: auto;
  }
  .duty,
  .duty.cursor {
    border-left: 0;
    grid-template-columns: 108px 84px minmax(0, 1fr) 128px;
    padding: 6px 8px;
    break-inside: avoid;
  }
  .owner::after {
    display: none;
  }
}
</style>
