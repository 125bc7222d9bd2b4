<script setup lang="ts">
import { useTranslations } from './language'
import { isServed } from './verify/verifier_source'
import { pageDigest, policy } from './verify/trust_policy'

/** Shows the hashes of the trust policy and the page, to compare with those a court published. */
const props = withDefaults(defineProps<{ isSelfSigned?: boolean }>(), { isSelfSigned: undefined })
defineEmits<{ servedPolicy: [] }>()
const t = useTranslations(() => props.isSelfSigned)
const splitDigestIntoGroups = (digest: string) => digest.match(/.{8}/g)?.join(' ')
</script>

<template>
  <section class="trust">
    <h2>{{ t.trust }}</h2>
    <p v-if="isServed">{{ t.trustWhy }}</p>
    <dl>
      <dt v-if="isServed">{{ t.page }}</dt>
      <dd v-if="isServed" class="mono" translate="no">
        {{ splitDigestIntoGroups(pageDigest) ?? t.noPage }}
      </dd>
      <dt>{{ policy?.isUserSupplied ? t.keysOwn : t.keys }}</dt>
      <dd class="mono" translate="no">{{ policy && splitDigestIntoGroups(policy.digest) }}</dd>
    </dl>
    <button
      v-if="policy?.isUserSupplied"
      type="button"
      class="no-print"
      @click="$emit('servedPolicy')"
    >
      {{ t.keysBack }}
    </button>
  </section>
</template>

<style scoped>
h2 {
  margin: 28px 0 8px;
}
p {
  color: var(--ink-2);
  font-size: 14px;
}
dl {
  display: grid;
  grid-template-columns: 72px minmax(0, 1fr);
  margin-top: 8px;
  font-size: 13px;
}
dt,
dd {
  padding: 8px 0;
  border-top: 1px solid var(--line);
}
dt {
  color: var(--ink-2);
}
button {
  padding: 0;
  border: 0;
  background: none;
  color: var(--brand);
  text-decoration: underline;
  font-size: 14px;
  cursor: pointer;
}
</style>
