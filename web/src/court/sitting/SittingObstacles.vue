<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { casePagePath } from '../cases/cases'
import { panelForObstacle } from '../contest/contest'
import { defendantsAt } from '../defendants/defendants'
import { isUndecided, lacksConfirmation, lacksPaper, type SittingCase } from './sitting'

/** What a case still needs, each with a link to the page that resolves it. */
const props = defineProps<{ one: SittingCase }>()
type Obstacle = SittingCase['obstacles'][number]

const remedyOf = (obstacle: Obstacle): [name: string, to: string] => {
  const { code, party } = obstacle
  const panel = panelForObstacle(obstacle)
  const here = casePagePath(props.one)
  if (panel) return ['前往认定', `${here}/contest#${panel}`]
  if (code === 'no_sum') return ['查看争议焦点', `${here}/contest`]
  if (code === 'pending') return ['前往决定', party ? defendantsAt(props.one) : here]
  if (code === 'unserved') return ['登记送达', here]
  return [code === 'unheard' && party ? '前往登记' : '查看案件', here]
}
const needs = computed(() => {
  const { one } = props
  const need = (text: string, remedy: [string, string], isWarning = false) => ({
    text,
    remedy,
    isWarning,
  })
  if (!one.judgment) {
    // All parties' attendance is entered in one table, so one line stands for them.
    const unheard = one.obstacles.filter((o) => o.code === 'unheard' && o.party)
    return one.obstacles
      .filter((o) => !unheard.slice(1).includes(o))
      .map((o) =>
        need(
          o === unheard[0] ? `${unheard.length} 人的出庭情况未登记` : o.text,
          remedyOf(o),
          o.is_warning,
        ),
      )
  }
  const unserved = one.judgment.parties.filter((party) => !party.served_on)
  return [
    lacksPaper(one) && '判决书未上传',
    lacksConfirmation(one) && '判项待确认',
    unserved.length && `判决书未送达${unserved.map((party) => party.label).join('、')}`,
  ].flatMap((text) => (text ? [need(text, ['前往办理', casePagePath(one)])] : []))
})
</script>

<template>
  <ul v-if="needs.length">
    <li v-for="({ text, remedy: [name, to], isWarning }, i) in needs" :key="i">
      <StatusBadge :tone="isWarning ? 'wait' : 'warn'" plain>{{ text }}</StatusBadge>
      <RouterLink class="nowrap" :to="to">{{ name }}</RouterLink>
    </li>
  </ul>
  <StatusBadge v-else-if="one.judgment" tone="ok" plain>判项已确认，判决书已送达</StatusBadge>
  <StatusBadge v-else-if="!isUndecided(one)" tone="wait" plain
    >未排期开庭，或已以其他方式结案</StatusBadge
  >
  <span v-else-if="one.draft" class="num"
    >可生成草稿，拟判 {{ formatYuan(one.draft.total) }} 元</span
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
