/** Escapes invisible characters in untrusted text from files, so that the reader can see them. */

// The invisible characters. They are the same as in text_is_hidden_rune (src/base/text.c).
const HIDDEN =
  /[\p{Cc}\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\u{e0000}-\u{e007f}]/gu

export const escapeInvisible = (text: string): string =>
  text.replace(HIDDEN, (rune) => `\\u{${rune.codePointAt(0)!.toString(16)}}`)
