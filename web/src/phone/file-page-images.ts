/** The images of a document's pages, fetched one at a time as the reader scrolls near them. */
import { onUnmounted, reactive } from 'vue'
import { getBlob } from '../common/client'

export interface FilePageImage {
  url: string
  /**
   * The object URL of the loaded page image, for use in an `img` element. Empty until it has
   * loaded.
   */
  objectUrl: string
  error: string
  isNearViewport: boolean
}

export const useLazyPageImages = (urls: string[]) => {
  const pages = reactive<FilePageImage[]>(
    urls.map((url) => ({ url, objectUrl: '', error: '', isNearViewport: false })),
  )
  let isLoading = false
  let isClosed = false
  const nextWanted = () =>
    pages.find((page) => page.isNearViewport && !page.objectUrl && !page.error)

  /** Loads the pages near the viewport. Pages that the reader has already passed are skipped. */
  const loadNear = async () => {
    if (isLoading) return
    isLoading = true
    for (let page = nextWanted(); page; page = nextWanted()) {
      const got = await getBlob(page.url).catch((refused: Error) => refused.message)
      if (isClosed) return
      if (typeof got === 'string') page.error = got
      else page.objectUrl = URL.createObjectURL(got)
    }
    isLoading = false
  }
  const retry = (page: FilePageImage) => {
    URL.revokeObjectURL(page.objectUrl)
    page.objectUrl = page.error = ''
    return loadNear()
  }
  onUnmounted(() => {
    isClosed = true
    for (const { objectUrl } of pages) URL.revokeObjectURL(objectUrl)
  })
  return { pages, loadNear, retry }
}
