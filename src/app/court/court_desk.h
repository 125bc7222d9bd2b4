/* A clerk or judge at work: who he is, and how he finds and reads the filings of his own court. */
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
    bool          is_same_person; /* a changed identity number only mends a typing error */
    const json_t *said;           /* of docket: see docket_by_hand.h */
    bool can_give_reason; /* of docket: the caller's form has the field for an unusual decision */
    bool names_nobody;    /* the program wrote the text, so it needs no masking */
};

/* The filing of this name. GZ_MISSING: this court has none. GZ_CONFLICT: several filers have. */
enum gz_err desk_find(const struct court_desk *d, struct bytes reference, struct filing_row *out,
                      struct buf *why);
/* What was handed in: a new reference. */
enum gz_err desk_read_line(const struct court_desk *d, const struct filing_row *f, json_t **out);
