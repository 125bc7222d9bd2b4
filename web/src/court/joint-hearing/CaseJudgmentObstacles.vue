<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { casePagePath } from '../cases/case-actions'
import { panelIdForJudgmentObstacle } from '../dispute/disputed-issues'
import { publicationText } from '../cases/service'
import { defendantsPagePath } from '../defendants/defendant-actions'
import {
  isAwaitingJudgment,
  hasUnconfirmedOperativePart,
  listedObstacles,
  needsJudgmentUpload,
  type JointHearingCase,
} from './joint-hearing-cases'

/**
 * Lists what must still be done before a case's judgment is issued and served. Each item links to
 * the page where the user can do it.
 */
const props = defineProps<{ courtCase: JointHearingCase }>()
type JudgmentObstacle = JointHearingCase['obstacles'][number]

const linkToResolveObstacle = (obstacle: JudgmentObstacle): [name: string, to: string] => {
  const { code, party } = obstacle
  const panel = panelIdForJudgmentObstacle(obstacle)
  const here = casePagePath(props.courtCase)
  if (panel) return ['前往认定', `${here}/contest#${panel}`]
  if (code === 'no_sum') return ['查看争议焦点', `${here}/contest`]
  if (code === 'pending') return ['前往决定', party ? defendantsPagePath(props.courtCase) : here]
  if (code === 'unforwarded') return ['查看被告材料', defendantsPagePath(props.courtCase)]
  if (code === 'question') return ['前往决定', here]
  if (code === 'unserved') return ['登记送达', here]
  return [code === 'unheard' && party ? '前往登记' : '查看案件', here]
}
const needs = computed(() => {
  const { courtCase } = props
  const need = (text: string, remedy: [string, string], isWarning = false) => ({
    text,
    remedy,
    isWarning,
  })
  if (!courtCase.judgment) {
    // Each party whose attendance is not yet recorded is a separate obstacle. Show them as one
    // line, because the user records them all in the same table.
    const unheard = courtCase.obstacles.filter((o) => o.code === 'unheard' && o.party)
    return listedObstacles(courtCase)
      .filter((o) => !unheard.slice(1).includes(o))
      .map((o) =>
        need(
          o === unheard[0] ? `${unheard.length} 人的出庭情况未登记` : o.text,
          linkToResolveObstacle(o),
          o.is_warning,
        ),
      )
  }
  const unserved = courtCase.judgment.parties.filter((party) => !party.served_on)
  return [
    needsJudgmentUpload(courtCase) && '判决书未上传',
    hasUnconfirmedOperativePart(courtCase) && '判项待确认',
    unserved.length &&
      `判决书未送达${unserved.map(({ label, publication }) => (publication ? `${label}（${publicationText(publication)}）` : label)).join('、')}`,
  ].flatMap((text) => (text ? [need(text, ['前往办理', casePagePath(courtCase)])] : []))
})
</script>

<template>
  <ul v-if="needs.length">
    <li v-for="({ text, remedy: [name, to], isWarning }, i) in needs" :key="i">
      <StatusBadge :tone="isWarning ? 'wait' : 'warn'" plain>{{ text }}</StatusBadge>
      <RouterLink class="nowrap" :to="to">{{ name }}</RouterLink>
    </li>
  </ul>
  <StatusBadge v-else-if="courtCase.judgment" tone="ok" plain>判项已确认，判决书已送达</StatusBadge>
  <StatusBadge v-else-if="!isAwaitingJudgment(courtCase)" tone="wait" plain
    >未排期开庭，或已以其他方式结案</StatusBadge
  >
  <span v-else-if="courtCase.draft" class="num"
    >可生成草稿，拟判 {{ formatYuan(courtCase.draft.total) }} 元</span
  >
  <span v-else>待法官判决</span>
</template>

<style scoped>
li {
  display: flex;
  justify-content: space-between;
  gap: 12px;
}
.mark {
  white-space: normal;
}
</style>
