/* Replaces look-alike characters (twins). For example, text copied from a PDF may have the radical
 * U+2F45 instead of 方, because the font draws both alike. Searches, including those of courts and
 * registers, would not find a name written with a look-alike. */
#pragma once
#include "base/arena.h"
#include "base/err.h"

/* Replaces a look-alike Unicode character by the usual one. This covers CJK radicals (Unicode 14),
 * compatibility ideographs and obsolete code points. A dot between two Chinese characters becomes
 * the middle dot (·) of names, and a soft hyphen becomes 0. `before` and `after` are the
 * neighbouring characters, or 0. */
uint32_t    lookalike_to_usual_character(uint32_t before, uint32_t code_point, uint32_t after);
/* Replaces look-alike Unicode characters in *text (valid UTF-8) by the usual ones. A changed text
 * is allocated in the arena, and needs 4/3 of the original size plus 8 bytes. GZ_MEMORY: the arena
 * is full. */
enum gz_err twin_character_replace(struct bytes *text, struct arena *arena);
