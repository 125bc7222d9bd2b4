<script setup lang="ts">
/** Shows what is unusual about an assignment or a hearing, and asks whether it is meant. */
defineProps<{ code: string; doubts: string[] }>()
const isAccepted = defineModel<boolean>({ required: true })
</script>

<template>
  <p v-if="doubts.length" class="doubts" role="status">
    {{ doubts.join('；') }}。
    <label
      ><input v-model="isAccepted" type="checkbox" />
      {{ code === 'hearing' ? '仍按该日排期' : '仍按该姓名分案' }}</label
    >
  </p>
</template>

<style scoped>
.doubts {
  margin-bottom: 10px;
  color: var(--bad);
}
label {
  white-space: nowrap;
}
</style>
