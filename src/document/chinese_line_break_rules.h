/* Line-breaking rules for Chinese forms. A line never breaks before closing or after opening
 * punctuation, or between an option and its checkbox. Nor does it break inside an amount, date,
 * rate, number, article number or short title in 《》. Pure. */
#pragma once
#include "base/bytes.h"

enum wide_punctuation_kind { MARK_NONE, MARK_OPENING, MARK_CLOSING };

/* Classifies full-width punctuation whose glyph is half blank, such as 《 （ ， 。 */
enum wide_punctuation_kind text_wide_punctuation_kind(uint32_t rune);
/* Returns true for a checkbox: □ ☐ ☑ */
bool                       text_is_checkbox(uint32_t rune);
/* Sets no_break_before[i] if a line must not break before runes[i]. Element 0 is false. */
void line_breaks_mark_forbidden(const uint32_t *runes, size_t n, bool *no_break_before);
