/* Words and numbers that people choose for a setting: UTF-8, utf8 and ＵＴＦ－８ are one word, yes
 * and 是 are true. Pure. */
#pragma once
#include "base/bytes.h"

enum { TYPED_WORD_MAX = 64 };

/* Letters and digits of the input method as those of ASCII, without blanks at the ends. Borrowed
 * from text or from out; what is too long stays as it is. */
struct bytes typed_narrow(struct bytes text, uint8_t out[TYPED_WORD_MAX]);
/* Are they one word, whatever its letters' case and the dashes within? */
bool         typed_is_word(struct bytes text, const char *word);
/* "true", "yes", "on", "是" and their contraries. False: it is neither. */
bool         typed_truth(struct bytes text, bool *out);

/* May the one be a slip of the fingers for the other? The letters that must be added, left out or
 * changed, capitals aside; TYPED_WORD_FAR where they are too many for so short a word. */
enum { TYPED_WORD_FAR = 3 };
unsigned typed_word_distance(const char *typed, const char *meant);
