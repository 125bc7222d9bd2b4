<script setup lang="ts">
import type { components } from '../../api/court'
import { downloadResponseAsFile } from '../../common/client'
import LoanRecordsCompleteness from '../../common/LoanRecordsCompleteness.vue'
import { casePagePath, mayActInCase } from './case-actions'
import type { CaseKey } from '../defendants/defendant-actions'
import { useFormSubmission } from '../ui/form-submission'

/**
 * Shows whether the loan's repayment records are complete, and lets a judge download the
 * certificates of all the loan's records. A parent can replace the list of repayments through the
 * slot.
 */
const props = defineProps<{
  courtCase: CaseKey & { case_number?: string; is_above?: boolean }
  records: components['schemas']['FilingApiRecords']
}>()
const { isSending, refusal, attempt } = useFormSubmission()
const downloadLoanRecordsZip = () =>
  attempt(() => {
    const name = `${props.courtCase.case_number ?? props.courtCase.reference}贷款全部记录.zip`
    return downloadResponseAsFile(
      `/api${casePagePath(props.courtCase)}/deliveries.zip`,
      undefined,
      name,
    )
  })
</script>

<template>
  <section class="panel" aria-label="还款记录完整性">
    <h2>还款记录完整性</h2>
    <LoanRecordsCompleteness :records="records"><slot /></LoanRecordsCompleteness>
    <p v-if="records.uncovered.length && mayActInCase(courtCase, 'desk.rule')" class="note">
      请向当事人核实上述期间有无还款。
    </p>
    <p
      v-if="records.result !== 'none' && mayActInCase(courtCase, 'desk.rule')"
      class="choices no-print"
    >
      <el-button :loading="isSending" @click="downloadLoanRecordsZip">下载全部记录的证书</el-button>
      <span class="note">含每条记录的类别和时间，仅供法官查阅。下载记入操作日志。</span>
    </p>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
  </section>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
section {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  padding: 12px 18px;
  scroll-margin-top: 68px;
}
</style>
