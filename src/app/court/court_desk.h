/* The acceptance desk: what clerks and judges of a court do with its filings, and with no other's.
 */
#pragma once
#include <jansson.h>

#include "app/court/court.h"
#include "store/court/filing_row.h"
#include "store/people/account.h"

enum { DESK_REASONS_MAX = 32, DESK_TEXT_MAX = 2000, DESK_DAYS_MAX = 90 };

struct court_filer;
struct court_desk {
    const struct court *court;
    struct db          *db;
    struct account      who;
    struct permit       permit; /* for what he has come; in no house, so he reaches his own court */
    struct time         now;
    /* One whose key is open already, for a list of many filings; may be NULL. */
    const struct court_filer *filer;
};
struct desk_order {
    const char   *act;       /* accept, supplement, return, transfer, refuse, withdraw, … */
    struct bytes  reference; /* REFERENCE, or ORGANISATION/REFERENCE where filers use the same */
    size_t        reasons_n; /* of a supplement: codes of the rules of receiving, all at once */
    struct bytes  reasons[DESK_REASONS_MAX];
    int           days;        /* for the supplement; 0: 7 */
    struct bytes  text;        /* for people; may be empty */
    struct bytes  court;       /* of a transfer: to which */
    struct bytes  paper;       /* a PDF: the ruling of a judge's act, or the clerk's notice */
    uint64_t      version;     /* that he has seen; 0: whichever it is */
    int64_t       entry;       /* of told_entries.h: which; 0: the first that is his */
    struct bytes  case_number; /* of accept: see unfiled_cases_answer */
    /* Of correct, exactly one: values {pointer: text} of registration.h, court, or that a judge is
     * asked whether it should have been accepted. */
    const json_t *changes;
    bool          is_for_judge;
    const json_t *said; /* of docket: see docket_by_hand.h */
};
/* GZ_MISSING: no such filing at this court; GZ_DENIED: another's act; GZ_CONFLICT: not from its
 * state, or not yet; GZ_MALFORMED: something is missing. Each with *why for people. *out: as it is
 * then. */
enum gz_err desk_act(struct court_desk *d, const struct desk_order *o, struct filing_row *out,
                     struct buf *why);
/* Is the act of this name for his role? */
bool        desk_may(const struct court_desk *d, const char *name);
/* Has it nothing but blanks, of either width? */
bool        desk_text_is_blank(struct bytes text);
/* Is it a PDF of a size that the desk takes? */
bool        desk_is_paper(struct bytes content);
/* In a transaction: who has done this goes into the audit trail. number: a case's; may be empty. */
enum gz_err desk_note_act(const struct court_desk *d, const struct filing_row *f, const char *code,
                          struct bytes number);
/* The filing of this name. GZ_MISSING: this court has none. GZ_CONFLICT: several filers have. */
enum gz_err desk_find(const struct court_desk *d, struct bytes reference, struct filing_row *out,
                      struct buf *why);
/* What was handed in: a new reference. */
enum gz_err desk_read_line(const struct court_desk *d, const struct filing_row *f, json_t **out);
/* {"status","line","supplements","told","trail"}: what was handed in, how far it is, what the filer
 * was told besides (told_entries.h), and the docket as desk_trail.h has it. */
enum gz_err desk_show(struct court_desk *d, struct bytes reference, json_t **out, struct buf *why);
/* Statuses of this court's filings in a state, the oldest first. */
enum gz_err desk_list(struct court_desk *d, enum court_state state, json_t **out);
/* Registered suits whose filer still lacks 受理案件通知书. */
enum gz_err desk_list_unnoticed(struct court_desk *d, json_t **out);
/* What is not decided on the last day of its review is registered first; not in the days after a
 * restore, when nobody can tell what was decided. */
enum gz_err desk_register_overdue(const struct court *c, struct db *db, struct time now);
