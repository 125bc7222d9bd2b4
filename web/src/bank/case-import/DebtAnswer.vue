<script setup lang="ts">
import { ref } from 'vue'

/** One text that a person types about a sheet's debt, and sends with a button or with Enter. */
const props = defineProps<{ label: string; value?: string; action: string; isWide?: boolean }>()
const emit = defineEmits<{ finish: [text: string] }>()
const text = ref(props.value ?? '')
</script>

<template>
  <form @submit.prevent="emit('finish', text.trim())">
    <label>
      {{ label }}
      <input
        v-model="text"
        type="text"
        maxlength="80"
        autocomplete="off"
        :class="{ wide: isWide }"
      />
    </label>
    <el-button native-type="submit" :disabled="!text.trim()">{{ action }}</el-button>
  </form>
</template>

<style scoped>
form,
label {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
  min-width: 0;
}
input {
  width: 160px;
}
.wide {
  width: 360px;
}
</style>
