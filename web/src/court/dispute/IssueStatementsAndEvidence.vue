<script setup lang="ts">
import {
  describeDefendantOpinion,
  describeUnproved,
  type CaseDispute,
  type DisputeIssue,
} from './disputed-issues'
import DisputeExhibits from './DisputeExhibits.vue'

/**
 * Shows one issue in a case: both sides' statements and evidence, and what the technical
 * verification of that evidence does and does not prove.
 */
defineProps<{ dispute: CaseDispute; issue: DisputeIssue }>()
</script>

<template>
  <div class="sides">
    <div>
      <h3>原告主张</h3>
      <p v-for="(claim, i) in issue.claims" :key="i">
        <span class="soft">{{ claim.what }}：</span>{{ claim.text }}
      </p>
      <p v-if="!issue.claims.length" class="soft">未主张</p>
    </div>
    <div>
      <template v-for="opinion in issue.opinions" :key="opinion.place">
        <h3>{{ opinion.name }}的意见</h3>
        <p
          v-for="(line, i) in describeDefendantOpinion(opinion)"
          :key="i"
          :class="{ soft: opinion.silence }"
        >
          {{ line }}
        </p>
      </template>
    </div>
  </div>
  <DisputeExhibits :dispute="dispute" :exhibits="issue.evidence" />
  <dl>
    <dt>核验可证明</dt>
    <dd>{{ issue.verification.proved.join('；') || '无' }}。</dd>
    <dt>核验不能证明</dt>
    <dd>{{ describeUnproved(issue) }}。</dd>
  </dl>
</template>

<style scoped>
.sides {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  padding-bottom: 12px;
}
.sides > div {
  padding: 0 18px;
}
.sides > div + div {
  border-left: 1px solid var(--line);
}
p {
  white-space: pre-line;
}
h3 {
  color: var(--ink-3);
  font-size: 12px;
  font-weight: 500;
}
p + h3 {
  margin-top: 8px;
}
dl {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 2px 12px;
  padding: 12px 18px;
  font-size: 13px;
}
dt {
  color: var(--ink-3);
}
</style>
