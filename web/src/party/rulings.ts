/** Chooses which of the served rulings appear at the top of the defendant's home page. */
import { computed } from 'vue'
import type { Schemas } from './client'
import { served, suit } from './suit'
import { OUTCOME_HEADINGS } from './display-text'

type Ruling = Schemas['Ruling']
/** For each case stage that results from a court ruling, the kind of that ruling. */
const RULING_KIND_BY_STAGE: Partial<Record<Schemas['ServedSuit']['stage'], Ruling['kind']>> = {
  dismissed: 'dismissal',
  withdrawn: 'withdrawal',
  deemed_withdrawn: 'deemed_withdrawal',
}

const canStillAppealRuling = ({ appeal_by, appealed_on }: Ruling): boolean =>
  !!appeal_by && appeal_by >= suit.value.today && !appealed_on

/**
 * The rulings to show first. In an open case, these are the newest, the one on jurisdiction, and
 * any that the defendant can still appeal. In a closed case, it is only the one that ended the
 * case.
 */
export const leadingRulings = computed(() => {
  const { rulings, stage } = served.value
  const forum = rulings.find((r) => r.kind.startsWith('jurisdiction'))
  if (stage === 'concluded' && forum?.result === 'transferred') return [forum]
  if (OUTCOME_HEADINGS[stage])
    return rulings.filter(
      (r) => r.kind === RULING_KIND_BY_STAGE[stage] || r.kind.startsWith('appeal_'),
    )
  return rulings.filter((r, i) => i === 0 || r === forum || canStillAppealRuling(r))
})
/**
 * The rulings that are not shown at the top of the home page. Dismissals are left out, because
 * CaseOutcome.vue shows a dismissal that is under appeal. It shows correcting rulings too.
 */
export const earlierRulings = computed(() =>
  served.value.rulings.filter(
    (r) => !leadingRulings.value.includes(r) && !['dismissal', 'correction'].includes(r.kind),
  ),
)
