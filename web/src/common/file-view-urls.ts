/** The server's description of a customer's or defendant's file (data/api/file-views.json). */
export interface FileMetadata {
  type: string
  name: string
  pages?: number
  token?: string
  token_s: number
}

const appendQuery = (url: string, query: string): string =>
  `${url}${url.includes('?') ? '&' : '?'}${query}`

export const fileMetadataUrl = (url: string, title: string): string =>
  appendQuery(url, `view=facts&name=${encodeURIComponent(title)}`)
export const pageImageUrl = (url: string, page: number): string =>
  appendQuery(url, `view=page&page=${page}`)
export const fileTextUrl = (url: string): string => appendQuery(url, 'view=text')
/** Returns a download URL that works without a cookie. A public file needs no token either. */
export const downloadUrl = (url: string, title: string, token?: string): string =>
  appendQuery(
    url,
    `view=download&name=${encodeURIComponent(title)}${token ? `&token=${token}` : ''}`,
  )
