/* One more name in the dictionary's file, as a person would type it in: all else stays as it was,
 * with its comments, line ends and byte order mark. Pure. */
#pragma once
#include "base/buf.h"

enum { WORDS_EDIT_WORD_MAX = 200 }; /* bytes */

struct words_edit {
    struct buf   text;   /* the whole file; of another charset, now UTF-8 with its mark */
    unsigned     line;   /* that has changed or is new, from 1 */
    bool         is_new; /* the line was not there */
    struct bytes reads;  /* that line, in text, without its end */
};
void        words_edit_fini(struct words_edit *e); /* for DEFER */
/* GZ_MALFORMED: the file is no dictionary, the word is empty, too long or has control characters,
 * or the entry is written so that it would not say the same afterwards. GZ_CONFLICT: it has the
 * word. */
enum gz_err words_edit(struct bytes file, struct bytes name, struct bytes word,
                       struct words_edit *out);
