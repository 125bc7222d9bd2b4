/* One suit as its page shows it, or a loan without a suit as one that could be drafted: its text,
 * what it lacks, and the records behind it. */
#pragma once
#include "api/litigation/case_json.h"
#include "app/litigation/board/suit_standing.h"
#include "app/litigation/filing/change_task.h"
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"
#include "base/time.h"
#include "store/people/account.h"

enum { SUIT_REFUSAL_SIZE = 256 };
struct suit_permission {
    bool is_given;
    char why_not[SUIT_REFUSAL_SIZE]; /* for people; "" if it is given */
};

/* It points into itself, so it must not be copied. */
struct suit_view {
    struct suit          s; /* id 0: the loan has none */
    struct loaded_suit   loaded;
    struct suit_standing at;
    struct loan_facts    facts;
    struct date          today;
    /* Without a suit, these two describe what could be drafted today; JSON null: nothing. */
    json_t              *suit;
    struct case_check    check;

    /* suit_view_json sets the rest, for the person who looks. */
    struct change_task task; /* `from` is 0 unless the court must be told of a change */
    struct {
        struct suit_permission approve, give_back, drop, draft, file;
    } may;
};
void suit_view_fini(struct suit_view *v); /* for DEFER: wipes */

/* id: a suit's reference, or the matter's handle. GZ_MISSING: there is none, or the permit does not
 * reach it. *out is zeroed before, and needs suit_view_fini after an error too. */
enum gz_err suit_view_open(const struct litigation *l, const struct permit *permit, struct bytes id,
                           struct time now, struct suit_view *out, struct buf *why);
/* Is it a record of this loan? */
bool        suit_view_has_record(const struct suit_view *v, struct bytes id);

/* The whole page: data/api/pages/bank/suit.json, SuitPage. A new reference. */
enum gz_err suit_view_json(const struct litigation *l, const struct account *who,
                           struct suit_view *v, json_t **out);
/* Appends {"papers":[{"name","paper"}],"sources":{…}}; no papers where the suit lacks too much. */
enum gz_err suit_view_papers(const struct litigation *l, struct suit_view *v, struct buf *out);
#define COMPLAINT_DOCX "complaint.docx"
/* Appends the PDF of this name, or COMPLAINT_DOCX. GZ_MISSING. */
enum gz_err suit_view_file(const struct litigation *l, struct suit_view *v, struct bytes name,
                           struct buf *out);
