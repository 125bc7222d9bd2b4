/* The context of a logged-in clerk or judge: the account, and which filings it may access. Staff
 * work on their own court's filings, and may read the cases that a lower court has sent up on
 * appeal. */
#pragma once
#include <jansson.h>

#include "app/court/court_platform_context.h"
#include "litigation/case/court_case_progress.h"
#include "store/court/filing_row.h"
#include "store/people/user_account.h"

enum { DESK_REASONS_MAX = 32, DESK_TEXT_MAX = 2000, DESK_DAYS_MAX = 90 };

struct court_filer;
struct court_staff_context {
    const struct court *court;
    struct db          *db;
    struct account      user;
    struct permission_request
        permit; /* what the user asks to do, for permission checks within the user's court */
    struct time               now;
    /* A plaintiff organisation whose decryption key is already loaded, so that listing its filings
     * is faster. May be NULL. */
    const struct court_filer *filer;
};
struct staff_action_request {
    const char  *action; /* accept, supplement, return, transfer, refuse, withdraw, … */
    /* The filing's reference, or ORGANISATION/REFERENCE if several filers use it. */
    struct bytes reference;
    /* The number of entries in `reasons`, which are codes for why the filer must supply more
     * material. */
    size_t       reasons_n;
    struct bytes reasons[DESK_REASONS_MAX];
    int supplement_days;        /* days that the filer gets to supply missing material; 0 means 7 */
    struct bytes  text;         /* the staff member's remark or reason; may be empty */
    struct bytes  target_court; /* for a transfer: the receiving court */
    struct bytes  pdf;          /* a PDF: the judge's ruling, or the clerk's notice */
    const char   *paper_reason; /* why a doubted ruling's PDF is the right one, or NULL */
    uint64_t      version;      /* the filing version that the user saw; 0: any version */
    /* The ID of the docket entry to re-enter after it was lost in a database restore. 0 selects the
     * first lost entry that this user may re-enter. */
    int64_t       entry_id;
    /* Used when staff accept a suit again after a database restore: the case number that the
     * court's case management system already gave the suit, or "new" if it gave none. */
    struct bytes  case_number;
    /* A clerk's corrections to a registered case, as {JSON pointer: new text}. Instead of these, a
     * correction request may set `target_court` (transfer the case) or `is_for_judge` (ask a judge
     * to review its acceptance). */
    const json_t *changes;
    bool          is_for_judge;
    /* True if a corrected identity number only fixes a typo, so the defendant stays the same */
    bool          is_same_person;
    /* For the action `docket`: the fields that the user typed (manual_docket_entry.h). */
    const json_t *docket_fields;
    bool          text_has_no_names; /* the program wrote `text`, so no names need masking */
};

/* Finds a filing by its reference and checks the user's access, so every request that names a
 * filing must use this function. GZ_MISSING: this court has no such filing. GZ_CONFLICT: several
 * filers use the reference. GZ_DENIED: the user's court only hears the appeal, and the requested
 * action is more than reading. */
enum gz_err staff_find_accessible_filing(const struct court_staff_context *d,
                                         struct bytes reference, struct filing_row *out,
                                         struct buf *why);
/* Finds a filing by its reference, and checks that the user may add a docket entry with this code.
 * Staff of the appellate court may add only certain codes. */
enum gz_err staff_find_filing_for_docket_entry(const struct court_staff_context *d,
                                               struct bytes reference, enum docket_entry_code code,
                                               struct filing_row *out, struct buf *why);
/* Whether the user's court is the appellate court for `court`. This alone does not let the user
 * read that court's filings. */
bool        staff_court_hears_appeals_from(const struct court_staff_context *d, struct bytes court);
bool        staff_court_is_appeal_court_for(const struct court_staff_context *d,
                                            const struct filing_row          *f);
/* Returns, as a bit set, the kinds of docket entries that the user's court may add to this suit. An
 * appellate court may add only entries about the appeal. */
docket_code_set staff_allowed_docket_codes(const struct court_staff_context *d,
                                           const struct filing_row          *suit,
                                           const struct court_case_progress *progress);
/* Whether the entry is the user's court's to strike. An appellate court has only its appeal's. */
bool            staff_court_may_strike_entry(const struct court_staff_context *d,
                                             const struct filing_row          *suit,
                                             const struct court_case_progress *progress,
                                             const struct docket_entry        *entry);
/* Decrypts the filing's JSON as it was submitted. *out is a new reference. */
enum gz_err     staff_decrypt_filing_json(const struct court_staff_context *d,
                                          const struct filing_row *f, json_t **out);
