<script setup lang="ts">
import Mark from '../../common/Mark.vue'
import type { Schemas } from './words'

/** Names that a page did not have: what it has instead, and the line of the dictionary to change. */
defineProps<{ lacking: Schemas['LackingName'][] }>()
</script>

<template>
  <section class="panel" aria-labelledby="lacking">
    <h2 id="lacking">
      <Mark tone="warn" plain>{{ lacking.length }} 个名称在页面上没有找到</Mark>
    </h2>
    <ul>
      <li v-for="one in lacking" :key="`${one.line} ${one.name}`">
        <p>
          <b>{{ one.sort }}“{{ one.name }}”</b>
          <template v-if="one.likely"
            >，最像的是<b>“{{ one.likely }}”</b></template
          >
          <span class="note"
            >{{ one.page }}{{ one.stops ? '' : '（机器人接着办了，结果里没有这一项）' }}</span
          >
        </p>
        <p v-if="one.words.length" class="soft">页面上有：{{ one.words.join('、') }}</p>
        <p v-if="one.change" class="change">
          {{ one.likely ? '对照截图无误的' : '它另有叫法的' }}，把 {{ one.change.file }} 第
          {{ one.change.line }} 行{{ one.change.is_new ? '添上' : '改成' }}
          <code>{{ one.change.text }}</code>
        </p>
      </li>
    </ul>
    <p class="note">
      机器人不凭猜测办事。缺得多的，运维人员可以用 guzheng robot learn 逐个选，不用打字。
    </p>
  </section>
</template>

<style scoped>
section {
  margin-bottom: var(--s4);
}
h2,
li,
section > .note {
  padding: 10px var(--s4);
}
h2 {
  font-size: var(--t-body);
}
li,
section > .note {
  border-top: 1px solid var(--line);
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
li .note {
  margin-left: 12px;
}
code {
  display: block;
  margin-top: 4px;
  padding: 4px 8px;
  background: var(--sunk);
  font: 12px/1.9 var(--mono);
  white-space: pre-wrap;
  user-select: all;
}
</style>
