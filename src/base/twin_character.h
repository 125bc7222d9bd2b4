/* Characters that look like another one and are not: text that is copied out of a PDF has the
 * radical U+2F45 for 方, since its font draws both alike. No search, court or register finds a name
 * that is written so. Pure. */
#pragma once
#include "base/arena.h"
#include "base/err.h"

/* The usual character for a radical (Equivalent_Unified_Ideograph of Unicode 14), a compatibility
 * ideograph (NFC), one at its old code point (old_character.h), and a dot between two Chinese
 * characters, which is the · of names; else rune itself. 0: a soft hyphen, which is no character.
 * before, after: its neighbours, or 0. */
uint32_t    twin_character_usual(uint32_t before, uint32_t rune, uint32_t after);
/* *text (well-formed UTF-8) in usual characters, in the arena, of which it needs 4/3 of its bytes
 * and 8 more; untouched where it has no others. GZ_MEMORY. */
enum gz_err twin_character_replace(struct bytes *text, struct arena *arena);
