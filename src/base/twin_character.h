/* Replaces look-alike characters (twins). For example, text copied from a PDF may have the radical
 * U+2F45 instead of 方, because the font draws both alike. Searches, including those of courts and
 * registers, would not find a name written with a look-alike. */
#pragma once
#include "base/arena.h"
#include "base/err.h"

/* Returns the usual character for a look-alike: a radical (Equivalent_Unified_Ideograph of Unicode
 * 14), a compatibility ideograph (NFC) or an obsolete code point (old_character.h).
 * A dot between two Chinese characters becomes the middle dot (·) of names, and a soft hyphen
 * becomes 0. Anything else is unchanged. `before` and `after` are the neighbouring characters, or
 * 0. */
uint32_t    lookalike_to_usual_character(uint32_t before, uint32_t code_point, uint32_t after);
/* Replaces the look-alikes in *text, which must be well-formed UTF-8. A copy, if needed, takes 4/3
 * of the text's size plus 8 bytes from the arena. GZ_MEMORY: the arena is full. */
enum gz_err twin_character_replace(struct bytes *text, struct arena *arena);
