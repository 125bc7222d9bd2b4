<script setup lang="ts">
import { computed } from 'vue'
import { longDate } from '../../common/format'
import { defendantLabel } from './edit-helpers'
import { buildTimeline } from './timeline'
import { defendantName, type Defendant, type SuitEdit, type SuitPageData } from './types'

/**
 * The side panel of a suit's page. It lists the parties, and a timeline of the loan's events and of
 * the steps taken by the bank and the court.
 */
const props = defineProps<{ page: SuitPageData; story?: SuitEdit[]; hasParties: boolean }>()

const ROLES = { borrower: '借款人', guarantor: '保证人', owner: '担保物所有人' }
const KINDS = { person: '自然人', firm: '企业', trader: '个体工商户' }
const defendantLabelAt = (index: number) =>
  defendantLabel(index, props.page.suit?.defendants?.length ?? 0)
const describeLegalRepresentative = (d: Defendant) => {
  const head = d.head?.name ?? (d.name ? d.operator?.name : undefined)
  return head ? `\u3000${d.kind === 'trader' ? '经营者' : '法定代表人'} ${head}` : ''
}
const defendantPhone = (d: Defendant) => d.phone ?? d.head?.phone ?? d.operator?.phone
const defendantRoleLabel = (d: Defendant) =>
  d.guarantee?.mode === 'joint' ? '连带责任保证人' : ROLES[d.role]

const editEvents = computed(() =>
  (props.story ?? []).map(({ at, name, by }) => ({
    at,
    what: `修改${name}`,
    by,
    tone: '' as const,
  })),
)
const events = computed(() => buildTimeline([...props.page.history, ...editEvents.value]))
</script>

<template>
  <aside>
    <section v-if="hasParties" class="panel side">
      <h2>当事人</h2>
      <div v-if="page.suit?.plaintiff" class="party">
        <span class="role">原告</span>
        <div>
          <b>{{ page.suit.plaintiff.name }}</b>
          <p v-if="page.suit.plaintiff.head?.name">负责人 {{ page.suit.plaintiff.head.name }}</p>
        </div>
      </div>
      <div v-for="(d, i) in page.suit?.defendants" :key="i" class="party">
        <span class="role">{{ defendantLabelAt(i) }}</span>
        <div>
          <b>{{ defendantName(d) }}</b>
          <p>
            {{ KINDS[d.kind] }}，{{ defendantRoleLabel(d) }}{{ describeLegalRepresentative(d) }}
          </p>
          <p v-if="d.address ?? d.operator?.address">{{ d.address ?? d.operator?.address }}</p>
          <p v-if="defendantPhone(d)" class="num">{{ defendantPhone(d) }}</p>
        </div>
      </div>
      <p v-if="!page.suit" class="nobody note">现有记录不足以确定被告。</p>
    </section>
    <section v-if="events.length" class="panel side">
      <h2>流程记录</h2>
      <ol class="time">
        <li v-for="(event, i) in events" :key="i" :class="{ warn: event.tone === 'warn' }">
          <time class="num" :datetime="event.on" :title="longDate(event.on)">{{ event.on }}</time>
          <p>
            {{ event.what }}{{ event.count > 1 ? `（${event.count} 条）` : ''
            }}<span v-if="event.by" class="note">&emsp;{{ event.by }}</span>
          </p>
        </li>
      </ol>
    </section>
  </aside>
</template>

<style scoped>
aside {
  display: grid;
  gap: var(--s4);
}
.side {
  padding-bottom: 10px;
}
h2 {
  font-size: 14px;
  padding: 12px 16px 8px;
}
.party {
  display: grid;
  grid-template-columns: 48px minmax(0, 1fr);
  padding: 6px 16px;
  font-size: 13px;
  overflow-wrap: anywhere;
}
.party b {
  font-weight: 600;
}
.party p,
.role {
  color: var(--ink-2);
}
.nobody {
  padding: 0 16px 6px;
}
.time {
  padding: 0 16px;
  font-size: 13px;
}
.time li {
  position: relative;
  display: grid;
  grid-template-columns: 84px minmax(0, 1fr);
  padding: 5px 0 5px 14px;
}
.time li::before {
  content: '';
  position: absolute;
  left: 1px;
  top: 13px;
  width: 7px;
  height: 7px;
  border-radius: 50%;
  background: var(--line-strong);
}
.time li::after {
  content: '';
  position: absolute;
  left: 4px;
  top: 22px;
  bottom: -12px;
  width: 1px;
  background: var(--line);
}
.time li:last-child::after {
  display: none;
}
.time .warn::before {
  background: #c98a1b;
}
.time time {
  color: var(--ink-3);
}
</style>
