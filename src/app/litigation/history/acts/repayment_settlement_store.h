/* Stores a loan's repayment offers, their acceptance, and the agreed plan's status, cached so that
 * lists need no records. Code with a loan history should use agreed_repayment_plan.h. */
#pragma once
#include "app/bank.h"
#include "compliance/settlement_state_machine.h"
#include "litigation/judged/instalment_plan_status.h"
#include "litigation/judged/judgment_debt.h"
#include "litigation/loan_event.h"
#include "store/db/statement.h"
#include "store/people/user_account.h"

/* An event that the settlement's state machine has accepted. */
struct settlement_history_event {
    enum settlement_event_kind kind;
    struct time                at;
    int64_t                    offer_number;
    bool                       is_by_customer;
    /* The name of the person who acted, and the plan or reason as text. Each is "" if absent. */
    const char                *by, *text;
};

/* The loan notes and payments from which the debt in a settlement offer was calculated. */
struct notes_and_payments_behind_offer {
    struct identifier_list notes; /* the covered loan notes' keys; older releases stored none */
    /* The fen known to be paid on the offer's loan notes: in total, and on the day of the offer.
     * Older releases did not store the total. */
    int64_t                paid_fen, paid_on_offer_day;
    bool                   is_total_paid_known;
};

/* The days (since 1970) during which the bank wrongly saw a plan as fulfilled or breached. */
struct period_with_wrong_repayment_plan_state {
    enum instalment_plan_state assumed_state; /* NONE if there is nothing to acknowledge */
    int64_t                    from_day, until_day;
    bool was_acted_on; /* a letter, suit, motion or waiver was issued in this period */
};

/* A loan's settlement: its offers, agreed repayment plan and progress. Texts are never NULL. */
struct repayment_settlement {
    int64_t                 loan_id;
    struct loan_settlement  state_machine;
    struct settlement_offer agreed; /* the last agreed plan, even if fulfilled or breached */
    struct date             agreed_on;
    struct notes_and_payments_behind_offer newest_basis, agreed_basis;
    /* The plan that the current one replaced. It is kept because records that arrive late may show
     * that it was already fulfilled, in which case it is restored. */
    struct replaced_repayment_plan {
        struct settlement_offer                offer;
        struct notes_and_payments_behind_offer basis;
        struct date                            agreed_on;
    } previous;
    int64_t     officer, approver;   /* account IDs; 0 if none */
    const char *consenting_customer; /* the person who last agreed on behalf of the borrower */
    bool        was_mediated; /* a court settlement (调解书) existed before the plan was agreed */
    bool has_unacknowledged_outcome; /* staff have yet to acknowledge a refusal, lapse or breach */
    struct {
        struct settlement_history_event *all; /* the settlement's events, oldest first */
        size_t                           n;
    } events;

    /* The fields below are cached from the last comparison of the plan with the loan's records. */
    const char *handle, *borrower, *contract_no, *suit;
    const char *claimed_payments_text;      /* the payments that defendants say they have made */
    struct instalment_plan_status progress; /* without the dates of missed instalments */
    int64_t remainder_to_waive;             /* the fen to waive once the plan is fulfilled */
    bool    needs_confirmation_motion; /* the bank has yet to ask the court to confirm the plan */
    bool    is_mediated; /* the terms of a court settlement (调解书) have replaced the plan */
    /* How often the agreed plan's state has changed, and the day of the last change. */
    int64_t state_change_count, state_changed_day;
    int64_t total_changed_s; /* when a reversed payment last changed the plan's total; 0: never */
    struct period_with_wrong_repayment_plan_state misjudged;

    struct memory_pool pool;
};
void repayment_settlement_fini(struct repayment_settlement *s);

/* Reads the loan's settlement, whose state is SETTLEMENT_NONE if there was never an offer. The
 * caller must not hold the lock on the encryption keys (key_gate.h). */
enum gz_err repayment_settlement_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                      struct repayment_settlement *out);
/* Decrypts and decodes the text of a settlement row. The caller must set out->loan_id first. */
enum gz_err repayment_settlement_decrypt(const struct bank *bank, struct db *db,
                                         struct bytes ciphertext, struct repayment_settlement *out);
/* Encrypts and stores the settlement. Requires a transaction and the key lock (key_gate.h). */
enum gz_err repayment_settlement_write(const struct bank *bank, struct db *db,
                                       const struct repayment_settlement *s, int64_t checked_day,
                                       int64_t checked_version);

/* Copies the offer's instalments, dates unchanged, to `buffer` (size OWED_INSTALMENTS_MAX). */
struct dated_sums          settlement_offer_instalments(const struct settlement_offer *o,
                                                        struct dated_sum              *buffer);
/* Converts the offer to debt terms. They borrow `buffer` (OWED_INSTALMENTS_MAX items). */
struct judgment_debt_terms settlement_offer_to_debt_terms(const struct settlement_offer *o,
                                                          struct dated_sum              *buffer);
/* Returns a copy of the offer with any positive `extra_fen` added to its last instalment.
 * `buffer` receives the instalments, and holds OWED_INSTALMENTS_MAX items. */
struct settlement_offer    settlement_offer_raise_last_instalment(
    const struct settlement_offer *o, int64_t extra_fen, struct settlement_instalment *buffer);
/* Returns the offer with `paid` fen deducted from its first instalments, omitting paid ones. */
struct settlement_offer settlement_offer_deduct_paid(const struct settlement_offer *o, int64_t paid,
                                                     struct settlement_instalment *buffer);
/* Returns the agreed plan, adding payments that were later reversed to its last instalment. */
struct settlement_offer add_reversed_payments_to_agreed_plan(const struct repayment_settlement *s,
                                                             struct settlement_instalment *buffer);
void                    swap_agreed_plan_with_previous_plan(struct repayment_settlement *s);
/* Returns which of the offer's instalments `paid_fen` covers, ignoring the dates of payment. */
struct instalment_plan_status settlement_offer_payment_status(const struct settlement_offer *o,
                                                              int64_t                   paid_fen,
                                                              struct instalment_status *statuses);
/* Returns the earliest due date that is not overdue yet. That is today, or yesterday before the
 * hour by which the core banking system reports yesterday's payments. */
struct date earliest_due_date_not_overdue(const struct bank *bank, struct time now);

bool               settlement_has_open_offer(const struct repayment_settlement *s);
/* Whether an agreed plan is in progress: neither fulfilled nor breached. */
bool               settlement_plan_is_running(const struct repayment_settlement *s);
/* Checks whether `who` may trigger this event on the open offer, without changing anything. */
enum event_refusal settlement_check_event_allowed(const struct repayment_settlement *s,
                                                  const struct account              *who,
                                                  enum settlement_event_kind         kind);
/* Describes who triggers a settlement event, and when. A NULL person means the program's timer. */
struct event_actor make_settlement_event_actor(const struct account *person, struct time at);

/* Returns the earliest due date, in days since 1970, that is not yet overdue on `day`. That is
 * normally `day` itself. If `day` is today, it is yesterday until the hour by which the core
 * banking system reports yesterday's payments. */
int32_t earliest_due_day_not_overdue(const struct bank *bank, struct date day);
