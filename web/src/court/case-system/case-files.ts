import { ref } from 'vue'
import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { court } from '../client'
import type { CaseKey } from '../defendants/defendant-actions'

type ApiSchemas = components['schemas']
export type CaseFileEntry = ApiSchemas['FileItem']
export type CaseFilesDownload = ApiSchemas['FileDownload']

export const DOWNLOAD_CASES_MAX = 50
export const IMPORTS_PAGE_PATH = '/cases/imports'

export const formatFileSize = (bytes: number): string => {
  const kb = bytes / 1024
  if (kb < 1024) return `${Math.ceil(kb)} KB`
  return kb < 1024 ** 2 ? `${(kb / 1024).toFixed(1)} MB` : `${(kb / 1024 ** 2).toFixed(2)} GB`
}

/**
 * The URL of a ZIP of case files. It is opened as a link, so that the browser writes the ZIP
 * straight to disk and the page never holds it in memory.
 */
export const zipDownloadUrl = ({ id }: CaseFilesDownload): string => `/api/downloads/${id}`

/**
 * Runs one request at a time. If a request fails, `refusal` holds the error message for the page to
 * show.
 */
export const useOneRequestAtATime = () => {
  const isBusy = ref(false)
  const refusal = ref('')
  const run = async (request: () => Promise<unknown>) => {
    if (isBusy.value) return
    isBusy.value = true
    refusal.value = ''
    try {
      await request()
    } catch (refused) {
      refusal.value = (refused as Error).message
    } finally {
      isBusy.value = false
    }
  }
  return { isBusy, refusal, run }
}

export const startCaseFilesDownload = async (
  cases: CaseKey[],
  scope: ApiSchemas['FileDownloadOrder']['scope'],
): Promise<CaseFilesDownload> => {
  const body = {
    cases: cases.map(({ organisation, reference }) => ({ organisation, reference })),
    scope,
  }
  const download = await getDataOrThrow(court.POST('/api/downloads', { body }))
  const link = document.createElement('a')
  link.href = zipDownloadUrl(download)
  link.download = download.name
  link.click()
  return download
}
