<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { ApiSchemas } from './labels'

/**
 * Lists the field labels that a robot did not find on a web page, and the labels that the page does
 * have. It also shows which line to change in the robot's dictionary of labels.
 */
defineProps<{ lacking: ApiSchemas['LackingName'][] }>()
</script>

<template>
  <section class="panel" aria-labelledby="lacking">
    <h2 id="lacking">
      <StatusBadge tone="warn" plain>页面上未找到 {{ lacking.length }} 个名称</StatusBadge>
    </h2>
    <ul>
      <li v-for="one in lacking" :key="`${one.line} ${one.name}`">
        <p>
          <b>{{ one.sort }}“{{ one.name }}”</b>
          <template v-if="one.likely"
            >，最接近的是<b>“{{ one.likely }}”</b></template
          >
          <span class="note"
            >{{ one.page }}{{ one.stops ? '' : '（机器人已继续处理，结果中不含该项）' }}</span
          >
        </p>
        <p v-if="one.words.length" class="soft">页面现有名称：{{ one.words.join('、') }}</p>
        <p v-if="one.parts">
          页面上的“{{ one.parts.join('”“') }}”只是{{ one.name }}的一部分，不可作为别名。请人工核对。
        </p>
        <p v-if="one.change" class="change">
          {{ one.likely ? '对照截图确认无误后' : '如该项另有名称' }}，请将
          <span translate="no">{{ one.change.file }}</span> 第 {{ one.change.line }} 行{{
            one.change.is_new ? '补充为' : '修改为'
          }}
          <code>{{ one.change.text }}</code>
        </p>
      </li>
    </ul>
    <p class="note">
      机器人不会推测名称。缺失较多时，运维人员可运行
      <code>guzheng robot learn</code> 逐项选择，无需手工输入。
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
