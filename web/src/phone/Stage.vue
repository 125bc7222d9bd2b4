<script setup lang="ts">
import { computed } from 'vue'
import { session } from '../common/session'
import { Kept } from '../common/Kept'
import { stageOf, type Facts } from './stage'

/** The answer of this stage, and the days that he must not miss. */
const props = defineProps<{ facts: Facts }>()
const stage = computed(() => stageOf(props.facts, session.value?.today ?? ''))
</script>

<template>
  <div class="stage">
    <h2 class="answer">{{ stage.answer }}</h2>
    <p>
      <Kept>{{ stage.says }}</Kept>
    </p>
    <slot />
    <p v-for="must in stage.musts" :key="must.what" class="must">
      <small>{{ must.what }}</small><b class="num">{{ must.on }}</b
      ><i>{{ must.left }}</i
      ><small v-if="must.where">{{ must.where }}</small>
    </p>
  </div>
</template>

<style scoped>
.must {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 12px;
  margin-top: 12px;
  padding: 10px 14px;
  border-radius: 6px;
  background: var(--warn-soft);
  color: #6b4100;
}
.must b {
  color: var(--ink);
  font-size: var(--sum);
  line-height: 1.35;
  white-space: normal;
}
.must small {
  flex: 1 0 100%;
  font-size: var(--note);
}
.must i {
  margin-left: auto;
  font-style: normal;
  font-weight: 600;
}
</style>
