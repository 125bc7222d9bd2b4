<script setup lang="ts">
import { useId } from 'vue'

/**
 * Asks the user whether a party is domiciled outside mainland China. It is shown when the party's
 * ID or address suggests so.
 */
defineProps<{ name: string; why: string }>()
const answer = defineModel<string>({ required: true })
const group = useId()
const CHOICES = {
  abroad: '没有：答辩期、上诉期均为 30 日',
  mainland: '有',
  '': '暂不能确定',
}
</script>

<template>
  <fieldset class="wide">
    <legend>{{ name }}在内地有无住所？（{{ why }}）</legend>
    <div class="choices">
      <label v-for="(says, value) in CHOICES" :key="value"
        ><input v-model="answer" type="radio" :name="group" :value="value" /> {{ says }}</label
      >
    </div>
  </fieldset>
</template>

<style scoped src="../ui/form-fields.css"></style>
