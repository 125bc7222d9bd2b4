/* Normalises variant characters in documents, such as 號 for 号, 帐号 for 账号, and full-width
 * digits. Pure. */
#pragma once
#include "base/bytes.h"

/* Returns the standard form of a variant character that occurs in labels, dates, amounts or house
 * numbers, or else `rune` itself. A full-width character stays full-width. Do not use this on
 * names, which must keep their exact characters. */
uint32_t variant_character_canonical(uint32_t rune);
/* Replaces variants in place. Each standard form has the same byte length as its variant. */
void     variant_characters_replace(uint8_t *text, size_t n);
/* Returns true if two characters are equal apart from variants and the width of brackets and
 * colons. */
bool     variant_characters_match(uint32_t a, uint32_t b);
/* If `word` occurs at offset `at`, allowing variants, returns its end offset. Otherwise returns
 * 0. */
size_t   match_word_allowing_variants(struct bytes text, size_t at, struct bytes word);
