<script setup lang="ts">
import { computed, onUnmounted, ref } from 'vue'
import { useRoute } from 'vue-router'
import { longDate } from '../common/format'
import { useLoad } from '../common/use-load'
import StatusBadge from '../common/StatusBadge.vue'
import { createRecordVerifier, fetchLoanRecords, hasPassed, verdicts } from './loan-records'
import LoadingOrError from './LoadingOrError.vue'
import { tellBankText } from './hotline'
import SelfSignedNote from './SelfSignedNote.vue'

const loan = String(useRoute().params.loan)
const { data, error, reload } = useLoad(() => fetchLoanRecords(loan))
const records = computed(() => data.value?.records ?? [])
const open = computed(() => records.value.filter(({ id }) => !verdicts.has(id)))
const failed = computed(() =>
  records.value.filter(({ id }) => verdicts.has(id) && !hasPassed(verdicts.get(id))),
)
const isSelfSigned = computed(() =>
  records.value.some(({ id }) => verdicts.get(id)?.result === 'self_signed'),
)
const late = computed(() => records.value.filter(({ id }) => verdicts.get(id)?.tone !== 'ok'))
const groups = computed(() =>
  Object.entries(data.value?.kinds ?? {}).map(([kind, { label }]) => ({
    label,
    rows: records.value.filter((row) => row.kind === kind),
    hasFailed: failed.value.some((row) => row.kind === kind),
  })),
)

const isBusy = ref(false)
const why = ref('')
onUnmounted(() => (isBusy.value = false))
/** Verifies all unchecked records. A failure to fetch one record does not stop the others. */
const verifyUncheckedRecords = async () => {
  const note = (e: unknown) => void (why.value = (e as Error).message)
  isBusy.value = true
  why.value = ''
  const checker = await createRecordVerifier(loan).catch(note)
  for (const { id } of open.value) if (isBusy.value) await checker?.check(id).catch(note)
  isBusy.value = false
}
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card">
      <h2 class="answer" aria-live="polite">
        <template v-if="failed.length">{{ failed.length }} 条记录没有通过核对</template>
        <template v-else-if="open.length || !records.length"
          >和您有关的记录有 {{ records.length }} 条</template
        >
        <template v-else-if="isSelfSigned"
          >{{ records.length }} 条记录都和银行自己的记录一样</template
        >
        <template v-else>{{ records.length }} 条记录，存证以后都没有改过</template>
      </h2>
      <div class="body">
        <p>
          银行为每笔贷款都留下记录（存证），您可以核对内容是否一样。核对在您的手机上完成，不收费。
        </p>
        <p v-if="failed.length" class="why">
          请点开下面标出的记录，保存证书，再{{ tellBankText }}。
        </p>
        <SelfSignedNote v-else-if="isSelfSigned" />
        <p v-else-if="!open.length && late.length" class="partial">
          其中 {{ late.length }} 条不是当天存证的，存证以前有没有改过，不能证明。
        </p>
        <p v-if="why" class="why" role="alert">{{ why }}</p>
        <button
          v-if="open.length"
          type="button"
          class="button"
          :disabled="isBusy"
          @click="verifyUncheckedRecords"
        >
          {{ isBusy ? `正在核对，还有 ${open.length} 条` : '核对全部记录' }}
        </button>
      </div>
    </section>
    <details v-for="g in groups" :key="g.label" class="card" :open="g.hasFailed">
      <summary>{{ g.label }}（{{ g.rows.length }} 条）</summary>
      <RouterLink
        v-for="row in g.rows"
        :key="row.id"
        class="link line"
        :to="`/loans/${loan}/records/${row.id}`"
      >
        <span>
          {{ row.at ? longDate(row.at) : g.label }}<i class="small">{{ row.about }}</i>
          <StatusBadge :tone="verdicts.get(row.id)?.tone ?? 'wait'" plain>{{
            verdicts.get(row.id)?.label ?? '未核对'
          }}</StatusBadge>
        </span>
      </RouterLink>
    </details>
  </template>
</template>

<style scoped src="./loan.css" />
<style scoped>
.card > summary {
  padding: 0.75rem 16px;
}
</style>
