/* Decodes a filing's JSON (`Filing` in data/api/court.openapi.json) into structs. Strings are
 * borrowed from the stored JSON, and are "" if the field is absent. */
#pragma once
#include "app/court/court_staff_context.h"
#include "app/plaintiff_response_to_defendant.h"
#include "litigation/memory_pool.h"

struct filed_party {
    int                  position; /* 1-based position among the participants */
    /* CASE_NO_PARTY if the participant is only a party's legal agent. */
    enum case_party_role role;
    bool                 is_person;
    /* An amendment has dropped the party, who keeps his position in the list. */
    bool                 is_dropped;
    const char          *role_name, *name, *id_number, *address;
    const char   *label; /* the party's name on the court's pages (namesake_party_labels.h) */
    const json_t *elements;
};

/* A document of the filing, or a file of a docket entry. */
struct filed_document {
    const char *document_type, *name, *sm3;
};
struct filed_documents {
    struct filed_document *all;
    size_t                 n;
};
struct filed_document filed_document_decode(const json_t *stored);

struct filed_scan {
    const char *sm3, *certificate;
};

/* An item of the plaintiff's evidence. Files are identified by their SM3 in hex. */
struct filed_evidence_item {
    int64_t       number;
    const char   *name, *source, *proves, *sm3, *certificate;
    const json_t *records; /* the evidence certificates of the chain records that this item cites */
    struct {
        struct filed_scan *all;
        size_t             n;
    } scans; /* those that were bound into this item */
};

/* An asset that the plaintiff asks the court to preserve (freeze). */
struct asset_to_freeze {
    int64_t     number;
    const char *name, *kind;
    bool        is_renewal;
    json_t     *stored;
};

/* The plaintiff's response to a defendant's document (receive_plaintiff_responses.h). */
struct filed_response {
    struct defendant_document_ref key;
    struct date                   received_on;
    /* Whether the plaintiff accepts the document's authenticity, legality and relevance, as display
     * text */
    const char                   *stances;
    const char                   *text;
    const char                   *sm3; /* the hash of the document that holds the response */
};

/* clang-format off */
struct filing_content {
    json_t     *stored; /* the filing's JSON; an owned reference */
    json_t     *participants_json;     /* the stored participants; may be NULL */
    json_t     *elements; /* the complaint's elements by name; may be NULL */
    const char *kind, *cause, *amount, *earlier_suit;
    struct filed_documents                           documents;
    struct { struct filed_party *all; size_t n; }    parties;
    struct { struct filed_evidence_item *all; size_t n; }     evidence;
    struct { struct asset_to_freeze *all; size_t n; }    assets;
    /* The plaintiff's responses to defendants' documents; filled only by merged_filing_decode. */
    struct { struct filed_response *all; size_t n; } responses;
    struct memory_pool pool;
};
/* clang-format on */
void filing_content_fini(struct filing_content *l);

/* Decodes a filing's JSON, and takes its own reference to `stored`. *out starts as {0}, and needs
 * filing_content_fini even after an error. */
enum gz_err filing_content_decode(json_t *stored, struct filing_content *out);
/* Decrypts and decodes the filing `f` as it was submitted, without supplements. */
enum gz_err filing_content_read(const struct court_staff_context *d, const struct filing_row *f,
                                struct filing_content *out);

/* Returns the item of evidence with this number, or NULL. */
const struct filed_evidence_item *filing_content_evidence_item(const struct filing_content *l,
                                                               int64_t                      number);
/* Returns the filing's first participant in this role, or NULL if there is none. */
const struct filed_party         *filing_content_first_party(const struct filing_content *l,
                                                             enum case_party_role         role);
/* Returns a new array of the names of the parties in this role who were not dropped. */
json_t *filing_content_party_names(const struct filing_content *l, enum case_party_role role);
