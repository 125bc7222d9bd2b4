<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { formatYuan } from '../../common/format'
import { expandLawCitations } from '../../common/law-citation'
import { hasPermission, session } from '../../common/session'
import { formatShortDate } from '../ui/short-date'
import type { TodoItem, AssigneeFilter } from '../menu-counts'
import DueMemos from './DueMemos.vue'
import ReassignTodosForm from './ReassignTodosForm.vue'
import { actionAddress, casesAddress } from './single-todos'
import { describeWhen, lookOfWhen, subjectOf } from './todo-line'

/**
 * One line for a to-do item, or for a group of similar items. It opens to its consequence, statute
 * and assignee, and a group to its items too. `explainedKey` is the key of the open single item, and
 * `reassigningKey` that of the row whose reassignment form is open.
 */
const props = defineProps<{
  duty: TodoItem
  whose: AssigneeFilter
  cursor: string
  explainedKey: string
  isMember?: boolean
}>()
const reassigningKey = defineModel<string>('reassigningKey', { required: true })
defineEmits<{ toggle: [duty: TodoItem]; more: []; handed: [says: string] }>()

const today = computed(() => session.value!.today)
const isOpen = computed(() =>
  props.duty.n > 1 ? !!props.duty.loans : props.explainedKey === props.duty.key,
)
const name = computed(() => `${props.duty.kind} ${props.duty.who}`)
const owner = computed(() => {
  const { owner, unowned, n } = props.duty
  return owner ?? (unowned < n ? `${unowned} 件未分配` : '未分配')
})
/** Such a row only counts what another page lists. */
const isSummary = computed(() => props.duty.is_shared && !props.duty.loan && !props.duty.suit)
const isOfJudgments = computed(() => ['part_due', 'appeal'].includes(props.duty.code))
const aside = computed(
  () => props.duty.missed ?? props.duty.place ?? (props.isMember ? props.duty.contract_no : ''),
)
</script>

<template>
  <li :class="{ member: isMember }">
    <div class="duty" :class="{ cursor: cursor === duty.key }" tabindex="-1">
      <span class="when num" :class="lookOfWhen(duty, today)">{{ describeWhen(duty, today) }}</span>
      <button type="button" class="kind" :aria-expanded="isOpen" @click="$emit('toggle', duty)">
        {{ subjectOf(duty) }}<span class="sr">的详情：{{ duty.who }}</span>
      </button>
      <div class="who">
        <h3 :title="duty.first_party ?? duty.who">
          <template v-if="duty.n > 1">
            <span v-if="duty.first_party" class="party">{{ duty.first_party }} 等</span>
            <RouterLink :to="casesAddress(duty, whose)">{{ duty.who }}</RouterLink>
          </template>
          <RouterLink v-else-if="isSummary && duty.to" :to="duty.to" class="party">{{
            duty.who
          }}</RouterLink>
          <span v-else class="party">{{ duty.who }}</span>
        </h3>
        <RouterLink
          v-if="duty.n > 1 && isOfJudgments && hasPermission('suit.waive')"
          class="no-print"
          :to="{ path: '/today/judgments', query: { duties: whose } }"
          >批量办理</RouterLink
        >
        <DueMemos
          v-if="duty.code === 'memo' && duty.loan && hasPermission('suit.read')"
          :loan="duty.loan"
          @done="$emit('handed', $event)"
        />
        <span class="aside note" :class="{ soon: duty.missed }" :title="aside">{{ aside }}</span>
        <span
          v-if="!duty.is_shared && (whose === 'all' || duty.unowned)"
          class="note"
          :class="{ soon: duty.unowned }"
          >{{ owner }}</span
        >
      </div>
      <span class="sum num" :title="duty.amount_label">
        <span v-if="duty.amount_omits" class="note soon">至少</span>
        {{ duty.amount && formatYuan(duty.amount) }}
      </span>
      <RouterLink
        class="act no-print"
        :to="actionAddress(duty, whose)"
        :aria-label="`${duty.act}：${name}`"
        >{{ duty.act }}</RouterLink
      >
    </div>
    <div v-if="isOpen" class="about">
      <p>{{ duty.says }}<HolidayNote v-if="!duty.hour" :on="duty.on" /></p>
      <p v-if="duty.law" class="note">依据：{{ expandLawCitations(duty.law) }}</p>
      <p class="facts note">
        <span v-if="duty.on"
          >{{ formatShortDate(duty.on)
          }}{{ duty.last_on && `至${formatShortDate(duty.last_on)}` }}</span
        >
        <span v-if="duty.contract_no">合同 {{ duty.contract_no }}</span>
        <span v-if="duty.amount"
          >{{ duty.amount_label }} {{ formatYuan(duty.amount) }} 元{{
            duty.amount_omits ? `，另有 ${duty.amount_omits} 件金额未定` : ''
          }}</span
        >
        <span v-if="!duty.is_shared">
          处理人：{{ owner }}
          <button
            type="button"
            class="link no-print"
            :aria-label="`转办：${name}`"
            :aria-expanded="reassigningKey === duty.key"
            @click="reassigningKey = reassigningKey === duty.key ? '' : duty.key"
          >
            转办
          </button>
        </span>
      </p>
    </div>
    <ReassignTodosForm
      v-if="isOpen && reassigningKey === duty.key"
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
        :explained-key="explainedKey"
        is-member
        @toggle="$emit('toggle', $event)"
        @handed="$emit('handed', $event)"
      />
      <li v-if="duty.loans.length < duty.n" class="member rest">
        另有 {{ duty.n - duty.loans.length }} 件。<button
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
.member {
  background: var(--sunk);
}
.duty {
  position: relative;
  display: grid;
  grid-template-columns: 104px 184px minmax(0, 1fr) 124px 114px;
  gap: 0 8px;
  align-items: center;
  min-height: 36px;
  padding: 0 var(--s4) 0 13px;
  border-left: 3px solid transparent;
  outline: 0;
}
.duty.cursor {
  background: var(--brand-soft);
  border-left-color: var(--brand);
}
.when,
.about,
.rest {
  font-size: var(--t-table);
}
.kind {
  position: relative;
  min-height: 24px;
  padding: 0 0 0 14px;
  border: 0;
  background: none;
  line-height: 1.25;
  text-align: left;
  cursor: pointer;
}
.kind::before {
  content: '';
  position: absolute;
  top: calc(50% - 4px);
  left: 0;
  padding: 3px;
  border: solid var(--brand);
  border-width: 0 1.5px 1.5px 0;
  transform: rotate(-45deg);
}
.kind[aria-expanded='true']::before {
  transform: rotate(45deg);
}
.who,
h3 {
  display: flex;
  gap: 0 8px;
  align-items: baseline;
  min-width: 0;
  white-space: nowrap;
}
h3 {
  column-gap: 4px;
  font-size: var(--t-body);
  font-weight: 400;
}
.party,
.aside {
  overflow: hidden;
  text-overflow: ellipsis;
}
.aside {
  flex: 1 1 0;
}
.aside:not(:empty) {
  min-width: 7.5em;
}
.sum,
.act {
  justify-self: end;
  white-space: nowrap;
}
.about {
  display: grid;
  gap: 2px;
  padding: 0 var(--s4) 8px 142px;
  color: var(--ink-2);
}
.facts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
}
.rest {
  padding: 7px var(--s4);
  color: var(--ink-2);
}
@media screen and (max-width: 860px) {
  .duty {
    grid-template: 'kind when act' 'who who sum' / minmax(0, 1fr) auto auto;
    padding-block: 6px;
  }
  .when {
    grid-area: when;
  }
  .kind {
    grid-area: kind;
  }
  .who {
    grid-area: who;
    flex-wrap: wrap;
    padding-left: 14px;
    white-space: normal;
  }
  h3 {
    display: block;
    white-space: normal;
  }
  h3 .party + a {
    margin-left: 4px;
  }
  .sum {
    grid-area: sum;
  }
  .act {
    grid-area: act;
  }
  .about {
    padding-left: 30px;
  }
}
@media print {
  .duty,
  .duty.cursor {
    grid-template-columns: 104px 184px minmax(0, 1fr) 124px;
    border-left: 0;
    break-inside: avoid;
  }
  .who,
  h3 {
    flex-wrap: wrap;
    white-space: normal;
  }
  .duty,
  .kind {
    position: static;
  }
  .kind::before {
    display: none;
  }
}
</style>
