/* What the court has on file for a suit: the suit's filing data, updated by later supplements and
 * motions, whether they went through the API, a website or the counter. All JSON uses the field
 * names of the courts' API. */
#pragma once
#include "app/litigation/motion/motion_kind_dispatch.h"

struct court_case_file {
    json_t  *sent; /* the suit's JSON in the version that was filed (docs/dev/documents.md) */
    /* The suit was entered, or its filed version is unknown. `sent` then gives only the parties. */
    bool     lacks_complaint;
    /* The ID of the newest manual edit that the filed version of the suit includes. */
    int64_t  last_edit_id;
    /* The sequence number of the loan's newest record when the filed version was drafted; 0 if
     * unknown. */
    uint64_t seen_seq;
    /* The court and the parties as the court has them on file: {"court", "case_number"?,
     * "plaintiff", "defendants"}. */
    json_t  *parties;
    /* The newest claim, with the fields "amount", "subject", "elements" and "participants". */
    json_t  *claim;
    /* The set of evidence records that the court already has, as a JSON object keyed by record
     * ID. */
    json_t  *filed_evidence;
    /* `evidence` and `assets` are JSON objects, keyed by each item's serial number in the case.
     * They include items that are still being sent, and items that a judge has refused. */
    json_t  *evidence; /* the SM3 hash of each item of evidence, or "" */
    json_t  *assets;   /* the assets to freeze, each {"name", "kind"?} */

    bool is_motion_pending[MOTION_KINDS]; /* a motion of this kind awaits the court's answer */
    /* For each kind of motion, the day on which the court received the last one that it did not
     * refuse; year 0 if there is none. */
    struct date motion_received_on[MOTION_KINDS];
};
/* Frees its contents. Use with DEFER. */
void        court_case_file_fini(struct court_case_file *f);
enum gz_err court_case_file_of_suit(const struct motion_suit_context *m,
                                    struct court_case_file           *out);

/* Returns the next free number in an object that is keyed by the numbers of evidence or assets. */
json_int_t court_case_file_next_item_number(const json_t *items_by_number);
/* Whether the suit claims the loan note with this number. */
bool    court_case_file_claims_loan_note(const struct court_case_file *f, struct bytes note_number);
/* Returns a new array of the defendants among the participants. */
json_t *defendants_of_participants(const json_t *participants);
/* Builds the suit's filing data (court_filing_json.h) as a new reference. GZ_MALFORMED: the suit is
 * incomplete. */
enum gz_err suit_to_court_filing_json(const json_t *suit, json_t **out);
