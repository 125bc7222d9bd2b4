<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import FingerprintLookup from './FingerprintLookup.vue'
import VerificationForm from './VerificationForm.vue'

/**
 * This is the online verification page. It combines file verification with the lookup of a code
 * printed on a document, which needs the network.
 */
const route = useRoute()
const isLookedUp = ref(false)
</script>

<template>
  <VerificationForm :is-looked-up="isLookedUp">
    <template #first
      ><FingerprintLookup v-if="route.hash" class="lookup" :code="route.hash.slice(1)"
    /></template>
    <template #lookup="{ photo, isEmpty }">
      <FingerprintLookup
        v-if="!isEmpty || !route.hash"
        :class="isEmpty ? 'lookup' : 'below'"
        :photo="photo"
        @leads="isLookedUp = $event"
      />
    </template>
  </VerificationForm>
</template>

<style scoped>
.lookup {
  max-width: 720px;
  margin: 24px auto 32px;
}
.below {
  margin-top: 24px;
}
</style>
