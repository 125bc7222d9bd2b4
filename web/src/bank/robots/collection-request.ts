import { ref, type Ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { bank } from '../api-client'
import type { ApiSchemas } from './labels'

type RefusedContract = ApiSchemas['RefusedContract']

export interface RobotCollectionRequest {
  isSending: Ref<boolean>
  statusMessage: Ref<string>
  refused: Ref<RefusedContract[]>
  /**
   * Asks the robots to collect these contracts' data, not before the time `from` (such as 20:00; by
   * default now). Returns false if no contract was accepted.
   */
  collect: (contracts: string[], from?: string) => Promise<boolean>
  clearOutcome: () => void
}

/** Submits contracts to the robots, and keeps the outcome until `clearOutcome` is called. */
export const useRobotCollection = (): RobotCollectionRequest => {
  const isSending = ref(false)
  const statusMessage = ref('')
  const refused = ref<RefusedContract[]>([])
  const collect = async (contracts: string[], from?: string): Promise<boolean> => {
    isSending.value = true
    refused.value = []
    try {
      const answer = await getDataOrThrow(
        bank.POST('/api/robots/collect', { body: { contracts, from } }),
      )
      refused.value = answer.refused.map((row) => ({ ...row, why: stripErrorCode(row.why) }))
      statusMessage.value = [
        answer.asked &&
          `${answer.asked} 份合同已提交机器人采集${answer.begins && `，${answer.begins}`}`,
        answer.refused.length && `${answer.refused.length} 份未能提交`,
      ]
        .filter(Boolean)
        .join('；')
      return answer.asked > 0
    } catch (why) {
      statusMessage.value = (why as Error).message
      return false
    } finally {
      isSending.value = false
    }
  }
  const clearOutcome = () => {
    statusMessage.value = ''
    refused.value = []
  }
  return { isSending, statusMessage, refused, collect, clearOutcome }
}
