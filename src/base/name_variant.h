/* The spellings of a name that a search treats as one: 𠮷 and 吉, or any dot between the parts of a
 * name. Stored names stay as their owners write them. Pure. */
#pragma once
#include "base/buf.h"

/* The character as it is compared: the usual form of a variant or a twin (twin_character.h), '.'
 * for each kind of dot, and 0 for what is invisible, such as a variation selector. */
uint32_t    name_variant_usual(uint32_t rune);
/* Appends the text (UTF-8) in such characters. */
enum gz_err name_variant_add_usual(struct bytes text, struct buf *out);
/* The nth way to write a usual character, of which number 0 is itself. 0: there are no more. */
uint32_t    name_variant_at(uint32_t usual, size_t n);
