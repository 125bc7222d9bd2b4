/* A defendant's view of a suit, which exists only once the suit has been served on that defendant
 * (docket_shown_to_defendant.h). */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/docket_decoding.h"
#include "app/litigation/filing/defendant_deadlines.h"
#include "app/litigation/history/state/history.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/loan/loan_party_roles.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"

/* Identifies the person who wants to view a suit as its defendant, and holds the date of
 * viewing. */
struct person_viewing_suit {
    /* The person's identity number, and the credit code of the person's firm or shop. Either may be
     * empty. */
    struct bytes               id_number, credit_code;
    struct date                today;
    /* The person's role in the loan (borrower, guarantor or owner of collateral). It is used if the
     * person became a defendant through an amendment. */
    const char                *defendant_role;
    /* The loan's history, which supplies the procedural steps that staff have entered manually. If
     * NULL, only the court's docket is used. */
    const struct loan_history *history;
};
/* Returns the identity number, credit code and role by which a party to the loan is matched to a
 * suit's defendants. The caller must still set the result's field `today`. */
struct person_viewing_suit suit_viewer_from_loan_party(const struct loan_facts          *f,
                                                       const struct person_role_in_loan *person);

/* Returns true if the suit's defendant is this person, or this person's firm or shop. */
bool suit_viewer_is_defendant(const struct person_viewing_suit *who, const json_t *defendant);

struct suit_served_on_defendant {
    char                         reference[SUIT_REFERENCE_MAX + 1];
    json_t                      *suit; /* the suit's JSON; owned */
    struct suit_as_filed         on_file;
    /* The defendant's current stage in the suit. It points to docket entries that `on_file`
     * owns. */
    struct defendant_case_status party_status;
    struct defendant_deadlines   deadlines;
    /* The procedural steps and the bank's requests that are shown to the defendant
     * (case_updates_for_defendant.h). This struct owns the JSON. */
    json_t                      *case_updates;
    /* Bit n is set if the person has the number n in the court's list of participants. */
    uint64_t                     participant_bits;
    /* The day on which the previous suit about this loan was served on the person. The year is 0 if
     * there is no such suit. */
    struct date                  earlier_served_on;
    enum defendant_case_stage    earlier_stage;
};
void suit_served_on_defendant_fini(
    struct suit_served_on_defendant *s); /* Frees its contents. Use with DEFER. */

/* Finds the loan's newest suit that was served on the person. GZ_MISSING: there is none.
 * GZ_CORRUPT: a status is unreadable, so the answer is unknown. */
enum gz_err find_suit_served_on_defendant(const struct bank *bank, struct db *db, int64_t matter_id,
                                          const struct person_viewing_suit *who,
                                          struct suit_served_on_defendant  *out);

/* Whether the bank's information from the courts is current, which means at most a day old. */
struct court_data_freshness {
    bool    is_current;
    /* When the bank last finished reading the courts' list of its filings, in Unix milliseconds; 0
     * if never. */
    int64_t last_sync_ms;
};
enum gz_err court_data_freshness_get(struct db *db, struct time now,
                                     struct court_data_freshness *out);
/* Sets freshness->is_current to false if this loan has a suit whose progress the bank cannot learn
 * from the courts' list of filings. */
enum gz_err mark_court_data_stale_if_updates_missing(struct db *db, int64_t loan_id,
                                                     struct court_data_freshness *freshness);
