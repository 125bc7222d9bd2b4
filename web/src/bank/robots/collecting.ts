import { ref, type Ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { bank } from '../client'
import type { Schemas } from './labels'

type Refused = Schemas['RefusedContract']

export interface RobotCollectionRequest {
  isSending: Ref<boolean>
  said: Ref<string>
  refused: Ref<Refused[]>
  /**
   * Asks the robots to collect these contracts' data, not before the time `from` (such as 20:00; by
   * default now). Returns false if no contract was accepted.
   */
  collect: (contracts: string[], from?: string) => Promise<boolean>
  close: () => void
}

/** Submits contracts to the robots, and keeps the outcome until `close` is called. */
export const useRobotCollection = (): RobotCollectionRequest => {
  const isSending = ref(false)
  const said = ref('')
  const refused = ref<Refused[]>([])
  const collect = async (contracts: string[], from?: string): Promise<boolean> => {
    isSending.value = true
    refused.value = []
    try {
      const answer = await getDataOrThrow(
        bank.POST('/api/robots/collect', { body: { contracts, from } }),
      )
      refused.value = answer.refused.map((row) => ({ ...row, why: stripErrorCode(row.why) }))
      said.value = [
        answer.asked &&
          `${answer.asked} 份合同已提交机器人采集${answer.begins && `，${answer.begins}`}`,
        answer.refused.length && `${answer.refused.length} 份未能提交`,
      ]
        .filter(Boolean)
        .join('；')
      return answer.asked > 0
    } catch (why) {
      said.value = (why as Error).message
      return false
    } finally {
      isSending.value = false
    }
  }
  const close = () => {
    said.value = ''
    refused.value = []
  }
  return { isSending, said, refused, collect, close }
}
