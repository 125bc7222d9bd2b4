/* Lets a search treat different spellings of a name as equal, such as the variant 𠮷 and the usual
 * 吉, or different dots between the parts of a name. Stored names are never changed. No I/O. */
#pragma once
#include "base/buf.h"

/* Returns the form in which a character is compared: the usual form of a variant or look-alike
 * (twin_character.h), '.' for any dot, and 0 for an invisible one such as a variation selector. */
uint32_t    name_character_to_canonical(uint32_t code_point);
/* Appends the UTF-8 text with name_character_to_canonical applied to each character. */
enum gz_err name_append_canonical_form(struct bytes text, struct buf *out);
/* Returns a variant of a canonical Chinese character by index, or 0 if there are no more. Index 0
 * is the character itself. */
uint32_t    name_character_variant_at(uint32_t canonical, size_t index);
