/* Where a line of a Chinese form may end: not before a closing mark or behind an opening one, and
 * not within an amount, a date, a rate, a number, the number of an article, a short title in 《》,
 * or between an option and its box. Pure. */
#pragma once
#include "base/bytes.h"

enum text_mark { MARK_NONE, MARK_OPENING, MARK_CLOSING };

/* Of the marks that fill a square of their own, half of it empty: 《 （ ， 。 */
enum text_mark text_wide_mark(uint32_t rune);
/* □ ☐ ☑ */
bool           text_is_box(uint32_t rune);
/* tied[i]: no line ends before runes[i]. tied[0] is false. */
void           text_ties(const uint32_t *runes, size_t n, bool *tied);
