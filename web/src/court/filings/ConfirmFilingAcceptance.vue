<script setup lang="ts">
import { useKeyboardShortcuts } from '../../common/keyboard'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/** Asks the clerk to confirm registering a filing that still has open problems. */
defineProps<{ openProblems: string[]; canRequestSupplement: boolean }>()
const emit = defineEmits<{ send: []; ask: []; close: [] }>()
useKeyboardShortcuts({ Enter: () => emit('send'), Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="仍登记立案"
    :title="`尚有 ${openProblems.length} 处问题待审查，是否仍登记立案？`"
    says="登记立案后，上述问题随案保留，供承办法官查阅。"
    @send="$emit('send')"
  >
    <ul>
      <li v-for="(line, i) in openProblems" :key="i">{{ line }}</li>
    </ul>
    <template #send>
      <el-button type="primary" native-type="submit">仍登记立案<kbd>Enter</kbd></el-button>
      <el-button v-if="canRequestSupplement" @click="$emit('ask')"
        >先要求补正<kbd>S</kbd></el-button
      >
      <el-button @click="$emit('close')">返回</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped>
ul {
  margin: 10px 0 14px;
  padding-left: 20px;
  list-style: disc;
  overflow-wrap: anywhere;
}
</style>
