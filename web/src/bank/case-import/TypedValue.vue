<script setup lang="ts">
import { ref, watch } from 'vue'

/** A text that is sent when it is finished. The server's answers do not disturb the typing. */
const props = defineProps<{ value: string; label: string; example: string }>()
const emit = defineEmits<{ finish: [text: string] }>()
const text = ref(props.value)
watch(
  () => props.value,
  (value) => (text.value = value),
)
</script>

<template>
  <input
    v-model="text"
    type="text"
    class="typed"
    maxlength="200"
    :aria-label="label"
    :placeholder="example ? `或填写，如 ${example}` : '或填写'"
    @change="emit('finish', text.trim())"
  />
</template>

<style scoped>
.typed {
  width: 220px;
  margin-left: 8px;
}
</style>
