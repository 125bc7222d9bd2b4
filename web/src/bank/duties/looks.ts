import { onMounted, onUnmounted, watch } from 'vue'
import { taken } from '../../common/client'
import type { Loaded } from '../../common/load'
import { bank } from '../client'
import type { Today } from '../today'

const KEYS_AT_ONCE = 5000
const SIGNS_OF_LIFE = ['keydown', 'pointerdown', 'wheel']

/** Tells the server which last days a person has had before him, so that no message goes out about
 * them. He has those that he asked for, and those that stand there when he touches the page: what a
 * page fetches by itself may be seen by nobody. Returns what to call before he asks again. */
export const useLooks = ({ data, error }: Loaded<Today>): (() => void) => {
  let isAskedFor = true
  let told = ''
  const look = async () => {
    const rows = data.value?.duties?.filter((duty) => duty.level) ?? []
    const shown = JSON.stringify(rows.map((row) => [row.key, row.level, row.n, row.owner_id]))
    if (document.hidden || shown === told) return
    told = shown
    try {
      for (let at = 0; at < rows.length; at += KEYS_AT_ONCE) {
        const keys = rows.slice(at, at + KEYS_AT_ONCE).map((row) => row.key)
        await taken(bank.POST('/api/today/seen', { body: { keys } }))
      }
    } catch {
      told = '' // his next touch tries again
    }
  }
  const touched = () => void look()
  watch([data, error], () => {
    if (isAskedFor && !error.value) void look()
    isAskedFor = false
  })
  onMounted(() => SIGNS_OF_LIFE.forEach((sign) => addEventListener(sign, touched)))
  onUnmounted(() => SIGNS_OF_LIFE.forEach((sign) => removeEventListener(sign, touched)))
  return () => void (isAskedFor = true)
}
