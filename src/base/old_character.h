/* Replaces obsolete private-use code points. GBK-era fonts put characters there that Unicode added
 * later: 䶮 was U+E863 and is now U+4DAE. Older systems still send the old code points, which would
 * give one borrower two names. */
#pragma once
#include "base/arena.h"
#include "base/err.h"

/* Returns the current code point for an obsolete one, or 0 for any other. The pairs are those in
 * which Microsoft's code page 936 and GB 18030-2005 decode the same two bytes differently. */
uint32_t    obsolete_code_point_replacement(uint32_t rune);
/* Replaces the obsolete code points in *text, which must be well-formed UTF-8. A copy, if needed,
 * takes 4/3 of the text's size plus 8 bytes from the arena. GZ_MEMORY: the arena is full. */
enum gz_err old_character_replace(struct bytes *text, struct arena *arena);
/* Whether the code point is in a private use area, where its meaning depends on the font. */
bool        old_character_is_private(uint32_t rune);
