/* A motion (申请) is a request to a court that has the bank's suit. This module covers what differs
 * between the kinds: form, text and attachments. All kinds share one workflow (stored_motion.h). */
#pragma once
#include <jansson.h>

#include "app/litigation/filing/filing_package.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/history/state/history.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "store/people/user_account.h"

enum motion_kind {
    MOTION_AMENDMENT,
    MOTION_EVIDENCE,
    MOTION_WITHDRAWAL,
    MOTION_PRESERVATION, /* the motion to freeze assets, or to renew a freeze */
    MOTION_APPEAL,
    MOTION_ENFORCEMENT,
    MOTION_SETTLEMENT, /* The request to confirm a repayment plan in a court settlement (调解书). */
    MOTION_OPINION,    /* The bank's comments (质证意见) on the defendants' exhibits. */
    MOTION_REPLY,      /* the reply to a challenge of jurisdiction */
    MOTION_STATEMENT,  /* The statement of payments (履行情况说明) for the enforcing court. */
    MOTION_KINDS
};
/* Returns the code under which this kind of motion is filed, such as "appeal". motion_kind_title
 * returns the Chinese title of the motion's document. */
const char *motion_kind_code(enum motion_kind kind);
const char *motion_kind_title(enum motion_kind kind);
bool        motion_kind_from_code(struct bytes code, enum motion_kind *out);

/* The suit that a motion is about. All fields are borrowed. Use it outside a transaction. */
struct motion_suit_context {
    const struct litigation_context *l;
    const struct suit               *suit;
    /* The same suit, with its filings and decrypted content */
    struct loaded_suit              *loaded;
    const struct loan_facts         *facts; /* the loan's records */
    const struct loan_history       *history;
    struct date                      today;
    const json_t *previous_answers; /* a previous draft's answers, to prefill the form; or NULL */
    int64_t       drafted_ms;       /* when the motion that is being checked was drafted; or 0 */
};

/* Builds the web form for a motion of this kind, as a new JSON object {"name", "says" (a
 * description), "fields"}. GZ_CONFLICT: the suit's stage allows no such motion; *why has the
 * reason. */
enum gz_err motion_build_form(const struct motion_suit_context *m, enum motion_kind kind,
                              json_t **out, struct buf *why);
/* Like motion_build_form, but caches the court's case file in *file, which speeds up building
 * several forms. The caller zeroes *file before the first call and frees it afterwards. */
struct court_case_file;
enum gz_err motion_build_form_reusing_case_file(const struct motion_suit_context *m,
                                                enum motion_kind kind, struct court_case_file *file,
                                                json_t **out, struct buf *why);
/* Builds the motion's text, all that its documents and filing will say, from the form's answers.
 * *motion_json is a new reference:
 *
 *   says: a one-sentence summary for lists
 *   amount: the amount claimed, if any
 *   figures: [{"name", "before"?, "after"}], which the reviewer reads first
 *   notices: warnings for the reviewer
 *
 * The other fields are private to the kind. GZ_MALFORMED: an answer is invalid; GZ_CONFLICT: as for
 * motion_build_form; GZ_BUSY: records await cosigning. *why says what to do. */
enum gz_err motion_compose(const struct motion_suit_context *m, enum motion_kind kind,
                           const json_t *answers, json_t **motion_json, struct buf *why);
/* Checks that a draft is still current. GZ_CONFLICT, with *why: a payment, an edit or a court event
 * has made it outdated, and it must be redrafted. */
enum gz_err motion_check_up_to_date(const struct motion_suit_context *m, enum motion_kind kind,
                                    const json_t *motion_json, struct buf *why);

struct motion_document_pdf {
    /* The court's category for the document, and the document's file name. */
    const char  *court_category, *name;
    bool         needs_seal;
    struct bytes pdf;
};
typedef enum gz_err (*motion_paper_visitor)(void *ctx, const struct motion_document_pdf *paper);
/* Renders each of the motion's documents as a PDF and passes it to `visit`, the written request
 * first. Rendering the same motion again gives identical bytes. */
enum gz_err motion_render_each_document(const struct litigation_context *l,
                                        const json_t *motion_json, motion_paper_visitor visit,
                                        void *ctx);
/* Adds the motion's structured data and its evidence files to a filing that already has the fields
 * "reference", "kind", "court" and "about". The documents are added separately. */
enum gz_err motion_add_data_to_package(const struct litigation_context *l,
                                       const json_t *motion_json, struct filing_package *p);
