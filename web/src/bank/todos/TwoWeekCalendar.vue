<script setup lang="ts">
import type { TodoOverview } from '../menu-counts'

/**
 * A two-week calendar with the number of items due on each day. Clicking a day filters the list.
 */
defineProps<{ today: TodoOverview; chosen?: string }>()
defineEmits<{ choose: [day: string | undefined] }>()
</script>

<template>
  <section class="panel no-print" aria-label="近两周">
    <h2 class="band">近两周</h2>
    <ol>
      <li v-for="name in '一二三四五六日'" :key="name" class="dow">{{ name }}</li>
      <li v-for="day in today.days" :key="day.date">
        <button
          type="button"
          :class="{ rest: day.is_rest, now: day.date === today.today }"
          :disabled="!day.n && chosen !== day.date"
          :aria-pressed="chosen === day.date"
          @click="$emit('choose', chosen === day.date ? undefined : day.date)"
        >
          <span class="sr">{{ +day.date.slice(5, 7) }}月</span
          ><span class="num">{{ +day.date.slice(8) }}</span
          ><span class="sr">日{{ day.is_rest ? '，休息日' : '' }}</span
          ><b class="num">{{ day.n || '' }}</b
          ><span v-if="day.n" class="sr">件到期</span>
        </button>
      </li>
    </ol>
  </section>
</template>

<style scoped>
ol {
  display: grid;
  grid-template-columns: repeat(7, 1fr);
  gap: 2px;
  padding: 6px;
  text-align: center;
}
.dow {
  font-size: 12px;
  color: var(--ink-3);
}
button {
  width: 100%;
  height: 42px;
  padding: 3px 0 0;
  border: 0;
  border-radius: var(--radius);
  background: none;
  color: var(--ink-2);
  font-size: 13px;
  line-height: 17px;
}
button:enabled {
  cursor: pointer;
}
button:hover:enabled {
  background: var(--brand-soft);
}
b {
  display: block;
  height: 17px;
  font-size: 12px;
  color: var(--warn);
}
.rest {
  background: var(--sunk);
  color: var(--ink-3);
}
.now {
  background: var(--brand-soft);
  color: var(--brand-dark);
  font-weight: 600;
}
.now:enabled {
  background: var(--bad-soft);
  color: var(--bad);
}
.now b {
  color: inherit;
}
[aria-pressed='true'] {
  box-shadow: inset 0 0 0 2px var(--brand);
}
@media (max-width: 1300px) {
  h2,
  .dow {
    display: none;
  }
  ol {
    grid-template-columns: repeat(14, 1fr);
    padding: 6px;
  }
}
</style>
