/** The number of leading bytes that decide a file's type, as in src/base/content_type.c. */
const FRONT_SIZE = 1024 + 5

const BEGINNINGS: [string, string][] = [
  ['\xff\xd8\xff', 'image/jpeg'],
  ['\x89PNG\r\n\x1a\n', 'image/png'],
  ['PK\x03\x04', ''],
  ['Rar!', ''],
  ['7z\xbc\xaf', ''],
]

/** Returns a file's first bytes as a string with one character for each byte. */
export const readLeadingBytes = async (file: Blob): Promise<string> =>
  String.fromCharCode(...new Uint8Array(await file.slice(0, FRONT_SIZE).arrayBuffer()))

/** Returns the MIME type of a JPEG, PNG or PDF, and '' for any other file. */
export const contentTypeOf = (leadingBytes: string): string =>
  BEGINNINGS.find(([begin]) => leadingBytes.startsWith(begin))?.[1] ??
  (leadingBytes.includes('%PDF-') ? 'application/pdf' : '')
