<script setup lang="ts">
import { useId } from 'vue'
import ActionButtons from '../ui/ActionButtons.vue'
import ManualEditDiff from '../ui/ManualEditDiff.vue'
import { formatEditAuthorAndTime, type SuitEditHandler } from './edit-helpers'
import type { SuitFactSection } from './types'

/** Shows the suit's facts about one party or topic, with their sources and a form to edit each. */
defineProps<{ sheet: SuitFactSection; role?: string; run: SuitEditHandler }>()
const id = useId()
</script>

<template>
  <section v-if="sheet.entries.length || sheet.acts.length" class="panel" :aria-labelledby="id">
    <header>
      <h2 :id="id">
        <span v-if="role" class="soft">{{ role }}</span> {{ sheet.title }}
        <span v-if="sheet.says" class="note">{{ sheet.says }}</span>
      </h2>
      <p v-if="sheet.changed" class="note">
        {{ formatEditAuthorAndTime(sheet.changed) }}添加，{{ sheet.changed.why }}
      </p>
    </header>
    <dl v-if="sheet.entries.length">
      <div v-for="(entry, i) in sheet.entries" :key="`${entry.label} ${i}`">
        <dt>{{ entry.label }}</dt>
        <dd class="value">
          <ManualEditDiff
            v-if="entry.changed"
            :before="entry.changed.before"
            :after="entry.changed.after"
            :by="formatEditAuthorAndTime(entry.changed)"
            :why="entry.changed.why"
          />
          <template v-else-if="entry.value"
            ><span class="said">{{ entry.value }}</span
            ><span class="note">{{ entry.source }}</span></template
          >
          <span v-else class="note">未填写</span>
        </dd>
        <dd v-if="entry.acts.length" class="act">
          <ActionButtons :acts="entry.acts" :run="run" quiet />
        </dd>
      </div>
    </dl>
    <footer v-if="sheet.acts.length"><ActionButtons :acts="sheet.acts" :run="run" small /></footer>
  </section>
</template>

<style scoped>
header {
  padding: 12px 16px 10px;
  border-bottom: 1px solid var(--line);
}
h2 {
  font-size: var(--t-body);
  overflow-wrap: anywhere;
}
h2 .soft {
  font-weight: 400;
  margin-right: 6px;
}
h2 .note {
  margin-left: 8px;
  font-weight: 400;
}
/* A form is too wide for the rest of its line, so it wraps onto a line of its own. */
dl > div {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  padding: 7px 16px;
  font-size: var(--t-table);
}
dl > div + div,
dl + footer {
  border-top: 1px solid #e8ecef;
}
dt {
  flex: 0 0 124px;
  padding-right: 12px;
  color: var(--ink-3);
}
.value {
  flex: 1 1 240px;
  min-width: 0;
  overflow-wrap: anywhere;
  white-space: pre-line;
}
.said {
  margin-right: 14px;
}
.act {
  max-width: 100%;
}
.act :deep(.row:not(.foot)) {
  justify-content: flex-end;
  padding-left: 12px;
}
.act :deep(form) {
  width: 1000px;
  max-width: 100%;
  margin-top: 6px;
}
.act :deep(.acts) {
  grid-template-columns: minmax(0, 1fr);
}
footer {
  padding: 10px 16px;
}
</style>
