/**
 * Everything that the defendant types into any form goes into one draft, which is saved on the
 * court's server.
 */
import { computed, ref, watch } from 'vue'
import { postJson, getDataOrThrow } from '../common/client'
import { party } from './client'
import { currentDefendantParams, currentDefendantApiUrl } from './suit'

const SAVE_AFTER_MS = 800

export type FormDraft = Record<string, unknown>
export const draft = ref<FormDraft>({})
export const saveError = ref('')
/** The characters in the saved draft that cannot be printed in court documents. */
export const unprintable = ref<string[]>([])
let saved = '{}'
let timer = 0
let queue: Promise<unknown> = Promise.resolve()

export const hasUnsavedChanges = () => JSON.stringify(draft.value) !== saved

const saveDraftIfChanged = async () => {
  const text = JSON.stringify(draft.value)
  try {
    if (text !== saved) {
      const answer = await postJson(currentDefendantApiUrl('draft'), { draft: draft.value })
      unprintable.value = (answer as { unprintable?: string[] }).unprintable ?? []
    }
    saved = text
    saveError.value = ''
  } catch (refused) {
    saveError.value = (refused as Error).message
    throw refused
  }
}
/**
 * Saves the draft on the court's server. Saves run one after another, so that an older draft never
 * replaces a newer one.
 */
export const saveDraft = () => (queue = queue.then(saveDraftIfChanged, saveDraftIfChanged))
export const saveDraftIgnoringErrors = () => void saveDraft().catch(() => undefined)

export const clearLocalDraft = () => {
  draft.value = {}
  saved = '{}'
}
export const loadDraft = async () => {
  const answer = await getDataOrThrow(party.GET('/party/api/draft', currentDefendantParams()))
  draft.value = answer.draft
  unprintable.value = answer.unprintable ?? []
  saved = JSON.stringify(draft.value)
}

/**
 * Returns the reactive fields of one form. They are stored in the draft under `key` as soon as one
 * of them changes.
 */
export const useDraftFields = <T extends object>(key: string, empty: () => T) => {
  const fields = ref((draft.value[key] as T | undefined) ?? empty())
  watch(fields, (now) => (draft.value[key] = now), { deep: true, flush: 'sync' })
  const clear = () => {
    fields.value = empty()
    delete draft.value[key]
  }
  return { typed: computed(() => fields.value as T), clear }
}

const scheduleDraftSave = () => {
  clearTimeout(timer)
  timer = window.setTimeout(saveDraftIgnoringErrors, SAVE_AFTER_MS)
}
watch(draft, scheduleDraftSave, { deep: true })
document.addEventListener('visibilitychange', saveDraftIgnoringErrors)
addEventListener('pagehide', saveDraftIgnoringErrors)
addEventListener('online', saveDraftIgnoringErrors)
