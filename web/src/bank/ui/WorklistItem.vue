<script setup lang="ts">
import type { components } from '../../api/bank'
import StatusBadge from '../../common/StatusBadge.vue'
import DeadlineBadge from './DeadlineBadge.vue'
import RevealMasked from './RevealMasked.vue'
import EventHistory from './EventHistory.vue'

/** One item of a worklist: its state, facts and history. The slot holds its actions. */
defineProps<{ item: components['schemas']['ProcessItem'] }>()
</script>

<template>
  <article class="panel">
    <section>
      <div class="name">
        <h2>{{ item.title }}</h2>
        <StatusBadge :tone="item.tone">{{ item.state }}</StatusBadge>
        <span class="note num push">{{ item.number }}</span>
      </div>
      <dl class="standing">
        <div v-if="item.due">
          <dt>截止日期</dt>
          <dd><DeadlineBadge :on="item.due" :hour="item.hour" long /></dd>
        </div>
        <div v-if="item.who">
          <dt>处理人</dt>
          <dd>{{ item.who }}</dd>
        </div>
        <div>
          <dt>下一环节</dt>
          <dd>{{ item.next }}</dd>
        </div>
      </dl>
      <slot />
    </section>
    <section v-if="item.facts.length">
      <dl class="pairs">
        <template v-for="(fact, i) in item.facts" :key="item.key + i">
          <dt>{{ fact.name }}</dt>
          <dd v-if="fact.href">
            <a :href="fact.href" target="_blank">{{ fact.says }}</a>
          </dd>
          <dd v-else-if="fact.draft">
            <details>
              <summary>{{ fact.says }}（查看草稿）</summary>
              <p class="draft">{{ fact.draft }}</p>
            </details>
          </dd>
          <dd v-else>
            {{ fact.says }}<RevealMasked v-if="fact.reveal" :key="item.key" :field="fact.reveal" />
          </dd>
        </template>
      </dl>
    </section>
    <section v-if="item.story.length"><EventHistory :events="item.story" /></section>
  </article>
</template>

<style scoped>
article > section {
  display: grid;
  gap: 14px;
  padding: 14px 18px;
}
article > section + section {
  border-top: 1px solid var(--line);
}
.name {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
}
.pairs dd {
  white-space: pre-line;
}
summary {
  cursor: pointer;
}
.draft {
  margin: 8px 0;
  padding: 12px;
  border: 1px solid var(--line);
  user-select: all;
}
.standing {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 32px;
  font-size: var(--t-table);
}
.standing dt {
  color: var(--ink-3);
}
</style>
