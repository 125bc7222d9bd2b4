/* Follows a complaint that declares the loan due (以起诉状宣布提前到期). No record says that the
 * loan has fallen due: that follows from the filed complaint and its service, so it ends when the
 * service is struck. Every calculation of the loan must therefore be told of the service. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan_event.h"

struct loaded_suit;
struct loan_history;
/* What one filed suit declares due. Only `awaits_service` is cached. */
struct complaint_declaration {
    struct identifier_list notes;          /* by their numbers */
    bool                   awaits_service; /* the suit stands, and the day of service is unknown */
};

/* Returns the day on which the suit's complaint reached the borrower. It is absent if that is
 * unknown, or if the suit had ended by then. */
struct date due_by_complaint_service_day(const struct loan_history *h, const char *suit);
/* Sets h->served_complaints and each suit's `awaits_service`. Call it once the suits' events are
 * final. */
void        due_by_complaint_follow_suits(struct loan_history *h);

/* Tells calculations on `f` of the served complaints in `h`, which may be NULL. */
enum gz_err due_by_complaint_apply(const struct loan_history *h, struct loan_facts *f);
/* Does the same for a caller without a history. It builds one only if a suit speaks of such a
 * complaint, and has the same conditions as loan_history_read. `opened` is a suit that the caller
 * has loaded already, or NULL. */
enum gz_err due_by_complaint_load(const struct litigation_context *l, struct loaded_suit *opened,
                                  struct date today, struct loan_facts *f);
