/**
 * Opens and saves files without using `blob:` URLs, new windows or a PDF viewer, because a mobile
 * app's web view does not support them.
 */
import { getJson } from '../common/client'
import { downloadUrl, fileMetadataUrl, type FileMetadata } from '../common/file-view-urls'

export const fetchFileMetadata = (url: string, title: string) =>
  getJson(fileMetadataUrl(url, title)) as Promise<FileMetadata>
export const isPhoto = ({ type }: FileMetadata): boolean => type.startsWith('image/')
export const isPhotoOrPdf = (metadata: FileMetadata): boolean =>
  isPhoto(metadata) || metadata.type === 'application/pdf'

export interface StartedDownload {
  name: string
  url: string
  /** How long the URL stays valid. Absent if it never expires. */
  validMinutes?: number
  /**
   * True if the page runs inside WeChat, which blocks downloads. No download was started in that
   * case.
   */
  isBlockedByWeChat: boolean
}

/**
 * Starts a download by navigating to the file's URL. The page stays open, because the response is
 * an attachment, but it cannot tell whether the download succeeds.
 */
export const startDownload = (
  url: string,
  title: string,
  metadata: FileMetadata,
): StartedDownload => {
  const downloadHref = location.origin + downloadUrl(url, title, metadata.token)
  const isBlockedByWeChat = /MicroMessenger/i.test(navigator.userAgent)
  if (!isBlockedByWeChat) location.assign(downloadHref)
  const validMinutes = metadata.token ? Math.floor(metadata.token_s / 60) : undefined
  return { name: metadata.name, url: downloadHref, validMinutes, isBlockedByWeChat }
}
