import { contentTypeOf, readLeadingBytes } from '../../common/content-type'
import type { DroppedFile } from './dropped_files'

/**
 * A file's format, detected as in src/app/verify/given_format.c. If a supplied file matches no
 * original, it is reported as possibly altered only when it has the same format as an original.
 */
export interface FileFormat {
  /** The media types that the file's name and content suggest. */
  mediaTypes: string[]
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

export const guessFileFormat = (path: string, leadingBytes = ''): FileFormat => {
  const mediaTypes = [
    ...BY_NAME.filter(([suffix]) => suffix.test(path)).map(([, type]) => type),
    contentTypeOf(leadingBytes),
  ].filter(Boolean)
  return { mediaTypes, isPicture: OTHER_PICTURES.test(path) || mediaTypes.some(isPictureType) }
}

export const detectFileFormat = async ({ path, file }: DroppedFile): Promise<FileFormat> =>
  guessFileFormat(path, await readLeadingBytes(file))

/**
 * Whether a file of this format may have the media type `type`. Text and audio have no magic bytes,
 * so a file of unknown format may have any type except an image or PDF.
 */
export const mayHaveMediaType = ({ mediaTypes, isPicture }: FileFormat, type: string): boolean =>
  mediaTypes.includes(type) ||
  (mediaTypes.length === 0 && !isPicture && !isPictureType(type) && type !== 'application/pdf')

/** Returns why a file could not be compared, as one of the reasons in src/core/wording.c. */
export const whyFileNotComparable = ({ isPicture }: FileFormat, originalCount: number): string =>
  originalCount === 0
    ? 'the certificate discloses no original to compare the file with'
    : isPicture
      ? 'a photograph cannot be compared with the original'
      : 'the file has another format than the original'
