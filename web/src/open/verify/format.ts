import { contentTypeOf, frontOf } from '../../common/content-type'
import type { Dropped } from './dropped'

/** The format of a given file, as src/app/verify/given_format.c tells it: a file that fits no
 * original may be one of them, altered, only if it has that one's format. */
export interface Format {
  /** Media types, by its name and by its content. */
  types: string[]
  isPicture: boolean
}

const BY_NAME: [RegExp, string][] = [
  [/\.pdf$/i, 'application/pdf'],
  [/\.ofd$/i, 'application/ofd'],
  [/\.jpe?g$/i, 'image/jpeg'],
  [/\.png$/i, 'image/png'],
  [/\.tiff?$/i, 'image/tiff'],
]
const OTHER_PICTURES = /\.(heic|heif|webp|jfif|bmp|gif)$/i
const isPictureType = (type: string) => type.startsWith('image/')

export const formatOfName = (path: string, front = ''): Format => {
  const types = [
    ...BY_NAME.filter(([suffix]) => suffix.test(path)).map(([, type]) => type),
    contentTypeOf(front),
  ].filter(Boolean)
  return { types, isPicture: OTHER_PICTURES.test(path) || types.some(isPictureType) }
}

export const formatOf = async ({ path, file }: Dropped): Promise<Format> =>
  formatOfName(path, await frontOf(file))

/** Text and sound have no mark by which they are known: any unknown file may be one of them. */
export const hasFormat = ({ types, isPicture }: Format, type: string): boolean =>
  types.includes(type) ||
  (types.length === 0 && !isPicture && !isPictureType(type) && type !== 'application/pdf')

/** In the words of src/core/wording.c. */
export const uncomparedReason = ({ isPicture }: Format, originals: number): string =>
  originals === 0
    ? 'the certificate discloses no original to compare the file with'
    : isPicture
      ? 'a photograph cannot be compared with the original'
      : 'the file has another format than the original'
