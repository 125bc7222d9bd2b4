/* A defendant's answer (答辩), with a reply to each row of the complaint. In JSON, every field is
 * optional:
 *
 *   {"rows": {"D1": {"agrees": true},
 *             "D8": {"agrees": false, "text": "…",
 *                    "paid": [{"on": "2026-10-28", "amount": "5000.00"}]}},
 *    "notice": {"agrees": true}, "other": {"agrees": false, "text": "…"},
 *    "grounds": "…", "remarks": "…", "mediation": "yes"} */
#pragma once
#include <jansson.h>

#include "app/form/input_form.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/memory_pool.h"

enum { DEFENCE_ROWS = 23, DEFENCE_TEXT_MAX = 2000, DEFENCE_PAID_MAX = 20 };
/* The key of the complaint form's row in which a defendant lists repayments that the bank
 * omitted. */
#define DEFENCE_PAID_ROW "D8"
/* The label "delivery of the acceleration notice". A defendant can dispute this fact although the
 * complaint form has no row for it. */
#define DEFENCE_NOTICE "提前到期通知的送达"

/* One row of the complaint form that a defendant can reply to. Rows are listed in the form's
 * order. */
struct answerable_complaint_row {
    const char *key;   /* the row's ID in the complaint form, such as "D8" */
    const char *label; /* the complaint row's label, such as "还款情况" (repayments) */
    /* The topic of the dispute (enum loan_dispute_topic) under which the judge sees this complaint
     * row. */
    int         dispute_topic;
};
extern const struct answerable_complaint_row defence_rows[DEFENCE_ROWS];
/* Returns the row's index in defence_rows, or -1 if there is no such row. */
int                                          defence_find_complaint_row_index(const char *key);
/* Whether the row with this index is one of the plaintiff's claims (诉讼请求), and not a fact. */
bool                                         defence_row_is_claim_for_relief(int row_index);

/* A defendant's stance on one statement of the complaint. Giving no reply (DEFENCE_SILENT) does not
 * count as agreement. */
enum defence_stance { DEFENCE_SILENT, DEFENCE_AGREES, DEFENCE_OBJECTS };
struct defence_reply_to_allegation {
    enum defence_stance stance;
    const char         *text; /* the reason for an objection, else "" */
};
/* A repayment that the defendant says is missing from the complaint. */
struct repayment_alleged_by_defendant {
    struct date  on;
    struct money amount;
};
enum defence_mediation_choice {
    DEFENCE_MEDIATION_UNSTATED,
    DEFENCE_MEDIATION_YES,
    DEFENCE_MEDIATION_NO,
    DEFENCE_MEDIATION_UNSURE,
};
/* Returns the defendant's choice on mediation as "yes", "no" or "unsure", or NULL if he made
 * none. */
const char *defence_mediation_code(enum defence_mediation_choice m);

struct statement_of_defence {
    /* the reply to each row of the complaint, indexed like defence_rows */
    struct defence_reply_to_allegation    row_replies[DEFENCE_ROWS];
    /* The defendant's reply on whether the acceleration notice reached him as the complaint says */
    struct defence_reply_to_allegation    acceleration_notice;
    /* Whether the defendant raises any further defence (DEFENCE_OBJECTS if so). */
    struct defence_reply_to_allegation    further_defences;
    struct repayment_alleged_by_defendant alleged_repayments[DEFENCE_PAID_MAX];
    size_t                                alleged_repayments_n;
    /* the answer's grounds and further remarks; "" if not given */
    const char                           *grounds, *remarks;
    enum defence_mediation_choice         mediation;
    struct memory_pool                    pool;
};
void defence_fini(struct statement_of_defence *d); /* Frees its contents. Use with DEFER. */

/* Reads and validates what a defendant or clerk has typed into *out, which starts as {0}.
 * GZ_MALFORMED: Chinese sentences that name the wrong fields are appended to why. */
enum gz_err defence_parse_input(const json_t *typed, struct date today, enum form_author author,
                                struct statement_of_defence *out, struct buf *why);
/* Returns the defendant's answer as normalised JSON for storing and forwarding, without the
 * unanswered rows. NULL: out of memory. */
json_t     *defence_encode(const struct statement_of_defence *d);
/* Whether a defendant's answer in JSON, validated or not, expressly admits the complaint's row
 * `row_key`. */
bool        defence_json_admits_complaint_row(const json_t *answer, const char *row_key);
/* Reads a defendant's stored answer, as written by defence_encode, without validating it again. */
enum gz_err defence_decode(const json_t *stored, struct statement_of_defence *out);
