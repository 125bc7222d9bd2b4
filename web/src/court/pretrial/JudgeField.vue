<script setup lang="ts">
import { computed, ref } from 'vue'

/** Offers the court's judges, because a judge finds his cases by the name in his account. */
const props = defineProps<{ label: string; judges: string[] }>()
const name = defineModel<string | number>()
const OTHER = '*'
const hasChosenOther = ref(false)
const isUnlisted = () => !!name.value && !props.judges.includes(`${name.value}`)
const isOther = computed(() => hasChosenOther.value || isUnlisted())
const choice = computed({
  get: () => (isOther.value ? OTHER : (name.value ?? '')),
  set: (value) => {
    hasChosenOther.value = value === OTHER
    name.value = hasChosenOther.value ? '' : value
  },
})
</script>

<template>
  <label
    >{{ label
    }}<select v-model="choice">
      <option value="">请选择</option>
      <option v-for="judge in judges" :key="judge">{{ judge }}</option>
      <option :value="OTHER">其他（尚无账号）</option>
    </select></label
  >
  <label v-if="isOther"
    >法官姓名<input v-model="name" type="text" maxlength="30" @input="hasChosenOther = true"
  /></label>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
