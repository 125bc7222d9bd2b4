/* One suit as its page shows it, or a loan without a suit as one that could be drafted: its text,
 * what it lacks, and the records behind it. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"
#include "base/time.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

struct suit_view {
    struct suit       s; /* id 0: the loan has none */
    struct loan_facts facts;
    struct date       today;
    json_t           *row; /* as case_show_json, with "suit" and "findings"; without a suit what
                              could be drafted today */
};
void suit_view_fini(struct suit_view *v); /* for DEFER: wipes */

/* id: a suit's reference, or the matter's handle. GZ_MISSING: there is none, or he does not reach
 * it. */
enum gz_err suit_view_open(const struct litigation *l, const struct permit *permit, struct bytes id,
                           struct time now, struct suit_view *out, struct buf *why);
/* Is it a record of this loan? */
bool        suit_view_has_record(const struct suit_view *v, struct bytes id);

/* The whole page: data/api/pages/bank/suit.json, SuitPage. A new reference. */
enum gz_err suit_view_json(const struct litigation *l, const struct account *who,
                           const struct suit_view *v, json_t **out);
/* Appends {"papers":[{"name","paper"}],"sources":{…}}; no papers where the suit lacks too much. */
enum gz_err suit_view_papers(const struct litigation *l, const struct suit_view *v,
                             struct buf *out);
#define COMPLAINT_DOCX "complaint.docx"
/* Appends the PDF of this name, or COMPLAINT_DOCX. GZ_MISSING. */
enum gz_err suit_view_file(const struct litigation *l, const struct suit_view *v, struct bytes name,
                           struct buf *out);
