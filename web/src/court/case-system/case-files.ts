import { ref } from 'vue'
import type { components } from '../../api/court'
import { getDataOrThrow } from '../../common/client'
import { court } from '../client'
import type { CasePath } from '../defendants/defendants'

type Schemas = components['schemas']
export type FileItem = Schemas['FileItem']
export type FileDownload = Schemas['FileDownload']

export const DOWNLOAD_CASES_MAX = 50
export const IMPORTS_AT = '/cases/imports'

export const sizeOf = (bytes: number): string => {
  const kb = bytes / 1024
  if (kb < 1024) return `${Math.ceil(kb)} KB`
  return kb < 1024 ** 2 ? `${(kb / 1024).toFixed(1)} MB` : `${(kb / 1024 ** 2).toFixed(2)} GB`
}

/** The browser's own downloader writes the ZIP to disk, so the page never holds it. */
export const zipDownloadUrl = ({ id }: FileDownload): string => `/api/downloads/${id}`

/** Runs one request at a time, and keeps its refusal for the page to show. */
export const useFileRequest = () => {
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

export const startDownload = async (
  cases: CasePath[],
  scope: Schemas['FileDownloadOrder']['scope'],
): Promise<FileDownload> => {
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
