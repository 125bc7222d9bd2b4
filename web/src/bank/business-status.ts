import { shallowRef } from 'vue'
import type { components } from '../api/bank'
import { session } from '../common/session'

type BusinessStatus = components['schemas']['Business']
/**
 * The status that all pages share: whether new business is suspended, the deadlines of work items,
 * and the open customer complaints.
 */
export const businessStatus = shallowRef<BusinessStatus>()

/**
 * Reloads `businessStatus` without extending the session. After a failure it keeps the last value.
 */
export const reloadBusinessStatus = async (): Promise<void> => {
  if (!session.value) return
  const headers = { 'X-Unattended': '1' }
  businessStatus.value = await fetch('/api/business', { headers })
    .then(async (answer) =>
      answer.ok ? ((await answer.json()) as BusinessStatus) : businessStatus.value,
    )
    .catch(() => businessStatus.value)
}
