/* Papers print 號 for 号, 帐号 for 账号 and figures of full width. Pure. */
#pragma once
#include "base/bytes.h"

/* The usual one of a character that labels, days, amounts and the numbered parts of addresses
 * have; else rune itself. A wide one stays wide. Names keep theirs, so it is not for them. */
uint32_t variant_character_usual(uint32_t rune);
/* In place: each usual one is as long as its variant. */
void     variant_characters_replace(uint8_t *text, size_t n);
/* The same character but for such variants, and the width of brackets and colons? */
bool     variant_characters_match(uint32_t a, uint32_t b);
/* Behind word in text if it stands at this place, variants allowed; 0: it does not. */
size_t   variant_word_end(struct bytes text, size_t at, struct bytes word);
