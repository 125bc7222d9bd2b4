<script setup lang="ts">
import { SELF_SIGNED_LABEL } from '../common/recording-time'

/** Explains what a check is worth while no court has joined the bank's log. */
defineProps<{ bank?: string }>()
</script>

<template>
  <p>
    {{ bank ? `${bank}：` : ''
    }}{{ SELF_SIGNED_LABEL }}。记录只有银行自己保存，核对不能证明银行没有重新制作过。
  </p>
</template>
