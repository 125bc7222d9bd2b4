/* A filing's status, decoded into a struct. The court stores and signs it as JSON (`Status` in
 * data/api/court.openapi.json), and the bank stores the newest one as it was received. */
#pragma once
#include "app/docket_decoding.h"
#include "base/money.h"

struct charged_fee {
    /* True if the court has sent a fee notice. Otherwise the other members are empty. */
    bool         is_charged;
    /* True if the court reports that nothing of the fee has been paid. */
    bool         is_unpaid;
    struct money amount, paid;
    struct date  due_by;
    const char  *payment_code;
    json_t      *stored; /* The fee's JSON as the court sent it, kept for API responses. */
};

struct court_supplement_request {
    /* True if the court has asked for missing material. Otherwise the other members are empty. */
    bool          is_asked;
    struct date   due_by;
    const json_t *reasons;
};

/* Flags for a filing made on a court's website. For such a filing the bank writes the status
 * itself, instead of receiving it from the court. */
struct court_website_filing_flags {
    bool is_filed_on_website; /* True if the filing was made on a court's website. */
    /* True if the robot has not found the filing in the website's list of filings. */
    bool is_missing_from_site_list;
};

/* A filing's status at the court, decoded from JSON. Strings are borrowed from `stored`. An absent
 * or unreadable field is "", the year 0, the time 0 or 0.00. */
struct court_status {
    /* The status as JSON, owned and kept for API responses. NULL: there is no status. */
    json_t                           *stored;
    /* The filing's state, which is 0 if unknown, and its docket. */
    struct court_case_progress        progress;
    const char                       *court, *case_number, *receipt;
    /* The name of the filing's state as stored, even if this program does not know that state. */
    const char                       *state_name;
    struct time                       received_at;
    struct date                       received_on; /* The day of `received_at` in Beijing time. */
    struct date                       accept_by;
    struct charged_fee                fee;
    struct court_supplement_request   supplement;
    struct court_website_filing_flags website_flags;
    /* True if the court asks the judge to confirm what the case's decision orders (its operative
     * part). */
    bool                              asks_to_confirm_orders;
    /* The day on which the court found that the sealed paper contradicts the newest operative part,
     * although that is marked as compared. Otherwise the year is 0. */
    struct date                       part_differs_since;
    /* The hash of that part's file, also after a judge has replaced it. */
    const char                       *differing_part;
};
#define COURT_STATUS_NONE                                                                          \
    {.court = "",                                                                                  \
     .case_number = "",                                                                            \
     .receipt = "",                                                                                \
     .state_name = "",                                                                             \
     .differing_part = "",                                                                         \
     .fee.payment_code = ""}
void court_status_fini(struct court_status *s);

/* Decodes a status from the JSON `stored`, which may be NULL, and takes its own reference to it.
 * `roster` lists the participants, and may be NULL too. The only error is GZ_MEMORY. */
enum gz_err court_status_decode(json_t *stored, const json_t *roster, struct court_status *out);
/* Parses a filing's status from JSON text and decodes it with court_status_decode. If the text is
 * empty or invalid, out->stored is NULL. */
enum gz_err court_status_parse(struct bytes text, const json_t *roster, struct court_status *out);

/* Returns the entry of the standing decision's operative part, or NULL. After an appeal decision
 * without one it is that of the first instance, which may have been upheld. */
const struct docket_entry *court_status_newest_part(const struct court_status *s);

/* Returns the unpaid part of the fee, which may be 0.00. */
struct money court_fee_unpaid_amount(const struct charged_fee *fee);
/* Returns the unpaid part of the court fee. A dismissed case owes no fee. */
struct money court_status_unpaid_fee(const struct court_status *s);
/* Whether a judge has dismissed the suit (驳回起诉). The state stays `accepted` until the case
 * system closes the case. */
bool         court_status_is_dismissed(const struct court_status *s);
/* Whether the court has returned or refused the filing, or it is withdrawn. */
bool         court_status_is_rejected_or_withdrawn(const struct court_status *s);
/* Returns the clerk's remark on the open request for a supplement, or "". */
const char  *court_status_clerk_remark(const struct court_status *s);
/* Whether the court's request for a supplement asks only for a missing seal or signature. Then the
 * documents need no new draft. */
bool         court_status_asks_only_for_missing_seal(const struct court_status *s);
