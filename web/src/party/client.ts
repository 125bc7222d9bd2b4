import { ref } from 'vue'
import type { components, paths } from '../api/party'
import { createApiClient } from '../common/client'

export const party = createApiClient<paths>()
export type Schemas = components['schemas']
export type DocumentSubmissionBody =
  paths['/party/api/papers']['post']['requestBody']['content']['application/json']

/** Runs one action at a time and keeps the reason for its failure. */
export const useAsyncActionState = () => {
  const isBusy = ref(false)
  const error = ref('')
  const run = async (action: () => Promise<unknown>) => {
    if (isBusy.value) return
    isBusy.value = true
    error.value = ''
    try {
      await action()
    } catch (refused) {
      error.value = (refused as Error).message
    } finally {
      isBusy.value = false
    }
  }
  return { isBusy, error, run }
}
