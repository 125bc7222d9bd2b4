/* A loan's settlement as it is stored: the state of compliance/settlement_step.h, its history, and
 * what the last check found in the loan, so that lists need not read any records. */
#pragma once
#include "app/bank.h"
#include "litigation/judged/terms_standing.h"
#include "litigation/loan_event.h"
#include "store/litigation/settlement_row.h"
#include "store/people/account.h"
#include "store/people/loan_branch.h"

/* An accepted event. */
struct settlement_move {
    enum settlement_event_kind kind;
    struct time                at;
    int64_t                    number; /* of the offer */
    bool                       is_by_customer;
    const char                *by, *says; /* a person's name; the plan or a reason; "": none */
};

/* What the debt of an offer was counted from. */
struct offer_basis {
    struct name_list notes; /* the keys of the notes that it is about; none in earlier versions */
    /* The fen that were known to be paid on these notes: in all, and on the offer's day. Earlier
     * versions stored only the second. */
    int64_t          paid, paid_that_day;
    bool             has_paid;
};

/* Texts are never NULL. */
struct loan_settlement {
    int64_t                 loan_id;
    struct settlement       machine;
    struct settlement_offer agreed; /* the last agreed plan, also after it was kept or broken */
    struct date             agreed_on;
    struct offer_basis      newest_basis, agreed_basis;
    int64_t                 officer, approver; /* accounts; 0: none */
    const char             *customer;          /* who last agreed for the borrower */
    bool                    was_mediated;      /* a 调解书 existed before the plan was agreed */
    bool                    has_news; /* no officer has noted the last refusal, lapse or breach */
    struct {
        struct settlement_move *all; /* the oldest first */
        size_t                  n;
    } moves;

    /* The results of the last check. */
    const char  *handle, *borrower, *contract_no, *suit;
    struct money paid;          /* towards the agreed plan */
    bool         needs_request; /* a case is pending, and no request for a 调解书 is drafted */
    bool         is_mediated;   /* the terms of a 调解书 have replaced the plan */

    struct pool pool;
};
void loan_settlement_fini(struct loan_settlement *s); /* for DEFER; wipes */

/* Call this outside of the key gate. A loan without an offer has the state SETTLEMENT_NONE. */
enum gz_err loan_settlement_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                 struct loan_settlement *out);
/* Call this inside the key gate and a transaction. */
enum gz_err loan_settlement_write(const struct bank *bank, struct db *db,
                                  const struct loan_settlement *s, int64_t checked_day,
                                  int64_t checked_version);

typedef enum gz_err (*loan_settlement_visitor)(void *ctx, const struct loan_settlement *s,
                                               const struct loan_branch *lent_by);
/* Visits the settlements within this person's reach that had not ended before the day. */
enum gz_err loan_settlements_each(const struct bank *bank, struct db *db, const struct permit *who,
                                  int64_t day, loan_settlement_visitor visit, void *ctx);

/* The offer as terms of the kind that a 调解书 has. They borrow `days`. */
struct owed_terms settlement_offer_terms(const struct settlement_offer *o,
                                         struct dated_sum               days[OWED_INSTALMENTS_MAX]);
/* Yesterday's repayments arrive in the night's files, so yesterday is open until those are due. */
struct date       settlement_open_day(const struct bank *bank, struct time now);

bool              settlement_has_offer(const struct loan_settlement *s);
/* Whether the bank watches the instalments of an agreed plan. */
bool              settlement_is_running(const struct loan_settlement *s);
/* What the rules would answer if this person did this with the waiting offer. */
enum step_refusal settlement_try(const struct loan_settlement *s, const struct account *who,
                                 enum settlement_event_kind kind);
/* The actor of an event. Without an account it is the program itself. */
struct step_actor settlement_actor(const struct account *person, struct time at);
