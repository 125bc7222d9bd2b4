<script setup lang="ts">
/** The placeholder for missing data: a loading skeleton, or an error with a retry button. */
defineProps<{ error: string }>()
defineEmits<{ again: [] }>()
</script>

<template>
  <section v-if="error" class="card broken" role="alert">
    <h2>暂时无法显示</h2>
    <p>{{ error }}</p>
    <button type="button" class="button quiet" @click="$emit('again')">再试一次</button>
  </section>
  <section v-else class="card bones" role="status">
    <span class="sr">正在加载</span><i v-for="n in 4" :key="n" />
  </section>
</template>

<style scoped>
.broken {
  padding: 0 16px 16px;
  border-left: 4px solid var(--bad);
}
.broken h2 {
  padding-inline: 0;
}
.broken p {
  margin-bottom: 12px;
}
/* The skeleton appears after a delay, so that a fast response causes no flicker. */
.bones {
  padding: 10px 16px;
  animation: appear 0s 0.3s backwards;
}
.bones i {
  display: block;
  width: 72%;
  height: 1rem;
  margin: 1rem 0;
  border-radius: 2px;
  background: var(--wait-soft);
}
.bones i:nth-of-type(even) {
  width: 90%;
}
@keyframes appear {
  from {
    visibility: hidden;
  }
}
</style>
