/** tools/verifier-texts.ts generates this module from the sources of the C program. */
declare module 'virtual:verifier-texts' {
  /** The name and the advised next step of checks 1 to 9, each in Chinese and English. */
  export const checks: [zh: string, en: string, nextZh: string, nextEn: string][]
  /** Maps each English failure reason to its Chinese text. */
  export const reasons: Record<string, string>
  /** Advice in Chinese and English, for the failure reasons that do not imply tampering. */
  export const remedies: Record<string, [zh: string, en: string]>
  /** The record kinds of data/kinds. "common" has the fields that all kinds share. */
  export const kinds: Record<
    string,
    {
      label: string
      /** The recording delay, in seconds, above which a record is late. Null means never. */
      lateAfter: number | null
      fields: Record<string, string>
      /** The types of the fields that are formatted for display. */
      types: Record<string, 'money' | 'rate' | 'date' | 'time'>
    }
  >
}
