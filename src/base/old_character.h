/* Replaces obsolete private-use code points. GBK-era fonts put characters there that Unicode added
 * later: 䶮 was U+E863 and is now U+4DAE. Older systems still send the old code points, which would
 * give one borrower two names. */
#pragma once
#include "base/arena.h"
#include "base/err.h"

/* Returns the current Unicode code point for an obsolete one, or else 0. Obsolete code points arise
 * where Microsoft's code page 936 decodes a character differently from GB 18030-2005. */
uint32_t    obsolete_code_point_replacement(uint32_t rune);
/* Replaces obsolete Unicode code points in *text (valid UTF-8) by their current equivalents. A
 * changed text is allocated in the arena, and needs 4/3 of the original size plus 8 bytes.
 * GZ_MEMORY: the arena is full. */
enum gz_err old_character_replace(struct bytes *text, struct arena *arena);
/* Whether the code point is in a private use area, where its meaning depends on the font. */
bool        old_character_is_private(uint32_t rune);
