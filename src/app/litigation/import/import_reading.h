/* One reading of an upload: its sheets, the kind of import that they make, and that kind's items.
 * The preview and the writing both begin with it. */
#pragma once
#include "app/litigation/import/import_bundle.h"
#include "app/litigation/import/import_file.h"
#include "app/litigation/import/import_kind.h"

/* The caller sets the first five members, which must outlive the reading. It must not move. */
struct import_reading {
    const struct litigation_context *l;
    const struct account            *scope_of; /* whose access decides which items are allowed */
    const struct import_bundle      *bundle;   /* unpacked */
    const json_t                    *choices;  /* SheetChoices */
    const struct sheet_choices      *remembered;

    struct memory_pool        pool;
    struct sheet_choices      chosen;
    struct import_file        file;
    struct import_source      source;
    const struct import_kind *kind;
    void                     *state;
    size_t                    items_n;
};
void        import_reading_fini(struct import_reading *r);
/* Reads the sheets. GZ_MALFORMED or GZ_LIMIT come with *why. */
enum gz_err import_reading_begin(struct import_reading *r, struct buf *why);
/* Answers with a SheetSurvey, or with NULL if there is no sheet or a mapping has assigned it. */
enum gz_err import_reading_survey(struct import_reading *r, json_t **out);
/* Sets `kind` and `items_n`. GZ_MALFORMED, with *why: the sheets are of no kind, or of two. */
enum gz_err import_reading_open_items(struct import_reading *r, struct buf *why);

enum { IMPORT_FINGERPRINT_SIZE = 16 };
struct checked_item {
    const struct import_kind *kind;
    struct import_item        item;
    /* Its first byte is the verdict. The rest is a hash of the changes. */
    uint8_t                   fingerprint[IMPORT_FINGERPRINT_SIZE];
};
void        checked_item_fini(struct checked_item *c); /* {0} needs it too, and is zeroed again. */
enum gz_err import_reading_check(struct import_reading *r, size_t index,
                                 enum import_purpose purpose, struct checked_item *out);

static inline bool import_verdict_writes(enum import_verdict verdict)
{
    return verdict == IMPORT_NEW || verdict == IMPORT_CHANGED;
}
