/** Texts that come from files are shown as text, with nothing in them that cannot be seen. */

// As text_is_hidden_rune of src/base/text.c.
const HIDDEN =
  /[\p{Cc}\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\u{e0000}-\u{e007f}]/gu

export const shown = (text: string): string =>
  text.replace(HIDDEN, (rune) => `\\u{${rune.codePointAt(0)!.toString(16)}}`)
