/* Adds one synonym to the YAML file of page labels, as a person would. Everything else stays
 * unchanged, including comments, line endings and the byte order mark. This module does no I/O. */
#pragma once
#include "base/buf.h"

enum { DICTIONARY_EDIT_WORD_MAX = 200 }; /* The longest synonym, in bytes. */

struct label_synonym_file_edit {
    /* The whole edited file. A file in another encoding is converted to UTF-8 with a byte order
     * mark. */
    struct buf   text;
    unsigned     line;             /* The changed or new line, counted from 1. */
    bool         is_line_inserted; /* True if a line was inserted, false if one was changed. */
    /* The changed or new line without its line ending. It points into the edited file's text. */
    struct bytes line_text;
};
/* Destructor, for scope-exit cleanup with DEFER. */
void        label_synonym_file_edit_fini(struct label_synonym_file_edit *e);
/* Adds `synonym` for the label `name` to the synonyms file. GZ_CONFLICT: it is already listed.
 * GZ_MALFORMED: the file is invalid, the synonym is empty, too long or has control characters, or
 * the edit would change anything else. */
enum gz_err label_dictionary_add_synonym(struct bytes file_text, struct bytes name,
                                         struct bytes synonym, struct label_synonym_file_edit *out);
