<script setup lang="ts">
import { useRouter } from 'vue-router'
import Blank from '../common/Blank.vue'
import { menu } from './menu'

/** Each lands on the first entry of his menu. Who he is, is known only once a page is shown. */
void useRouter().replace(menu()[0]?.to ?? '/today')
</script>

<template>
  <Blank kind="loading" />
</template>
