/* A filing's line (`Filing` in data/api/court.openapi.json), decoded once. Texts are borrowed from
 * the stored JSON, and are "" where a member is absent. */
#pragma once
#include "app/court/court_desk.h"
#include "app/response.h"
#include "litigation/pool.h"

struct filed_party {
    int            place; /* among the participants, from 1 */
    enum case_role role;  /* CASE_NO_PARTY: an agent */
    bool           is_person;
    bool           is_dropped; /* an amendment has dropped him, and he keeps his place */
    const char    *role_name, *name, *number, *address;
    const char    *label; /* what the court's pages call him (party_label.h) */
    const json_t  *elements;
};

/* A document of the line, or a file of a docket entry. */
struct filed_document {
    const char *slot, *name, *sm3;
};
struct filed_documents {
    struct filed_document *all;
    size_t                 n;
};
struct filed_document filed_document_decode(const json_t *stored);

/* An item of the plaintiff's evidence. Files are named by their SM3 in hex. */
struct filed_item {
    int64_t       number;
    const char   *name, *source, *proves, *sm3, *certificate;
    const json_t *records; /* the certificates of the records that it cites */
};

/* Something that is to be preserved. */
struct filed_thing {
    int64_t     number;
    const char *name, *kind;
    bool        is_renewal;
    json_t     *stored;
};

/* What the plaintiff says about a defendant's paper (plaintiff_response.h). */
struct filed_response {
    struct paper_key key;
    struct date      came_on;
    const char      *stances; /* in words */
    const char      *text;
    const char      *sm3; /* of the document that holds it */
};

/* clang-format off */
struct filed_line {
    json_t     *stored;   /* owned */
    json_t     *roll;     /* the stored participants; may be NULL */
    json_t     *elements; /* of the complaint, by the names in the rules; may be NULL */
    const char *kind, *cause, *amount, *earlier_suit;
    struct filed_documents                           documents;
    struct { struct filed_party *all; size_t n; }    parties;
    struct { struct filed_item *all; size_t n; }     evidence;
    struct { struct filed_thing *all; size_t n; }    things;
    struct { struct filed_response *all; size_t n; } responses; /* only from supplemented_open */
    struct pool pool;
};
/* clang-format on */
void filed_line_fini(struct filed_line *l); /* for DEFER */

/* Shares `stored`. *out starts as {0}, and needs filed_line_fini after an error too. */
enum gz_err filed_line_decode(json_t *stored, struct filed_line *out);
/* The same for the line of f as it was handed in. */
enum gz_err filed_line_read(const struct court_desk *d, const struct filing_row *f,
                            struct filed_line *out);

/* NULL: there is no item with this number. */
const struct filed_item  *filed_line_item(const struct filed_line *l, int64_t number);
/* The first participant in this role. NULL: there is none. */
const struct filed_party *filed_line_party(const struct filed_line *l, enum case_role role);
/* A new list of the names of those who have this role and were not dropped. */
json_t                   *filed_line_names_json(const struct filed_line *l, enum case_role role);
