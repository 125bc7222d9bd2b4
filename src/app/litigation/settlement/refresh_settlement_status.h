/* Brings a stored settlement up to date: an offer may lapse, and the repayment plan's state is
 * taken from the loan's history. Except where noted, callers must not be in a transaction or hold
 * the lock against encryption key changes (key_gate.h). */
#pragma once
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/settlement/payments_alleged_by_defendants.h"

/* Hold this lock from reading a settlement until storing it, so that no event is lost. */
extern pthread_mutex_t settlement_lock;

struct settlement_being_updated {
    const struct litigation_context *l;
    struct time                      now;
    struct date                      today;
    struct repayment_settlement      settlement;
    struct loan_debt                 debt;
    bool is_debt_mediated; /* the debt follows a 调解书, even if its sum is stopped */
    /* The loan notes and payments from which a new offer's debt is computed */
    struct notes_and_payments_behind_offer basis;
    struct alleged_payments                alleged_payments;
    enum suit_stage_at_settlement          suit_stage;
    int64_t loan_version; /* the loan's change counter, as it was before the records were read */
    /* The number of the settlement's history events that are already stored and audited. */
    size_t  stored_events_n;
    bool    must_record_agreement,
        /* These two flags mark work still to do: recording the agreement as evidence, and
         * discarding the unfiled suit. */
        must_drop_suit;
};
/* Frees its contents. Use with DEFER. */
void settlement_being_updated_fini(struct settlement_being_updated *c);

/* Whether a fulfilled repayment plan rules out a new settlement offer. A new offer is allowed only
 * after the plan's remaining debt was waived, and only for other overdue loan notes. */
bool settlement_allows_no_more_offers(const struct settlement_being_updated *c);

/* Reads the settlement and brings it up to date in memory. Stores nothing. */
enum gz_err        settlement_load_and_update(const struct litigation_context *l, int64_t loan_id,
                                              struct settlement_being_updated *out);
/* Runs an event through the settlement's state machine. If the event is accepted, `history_entry`
 * is appended to the settlement's history. The caller sets that entry's actor and text. */
enum event_refusal settlement_apply_event(struct settlement_being_updated *c,
                                          const struct settlement_event   *e,
                                          struct settlement_history_event  history_entry);
/* Both functions store the settlement and audit its new events under the name `account`. The first
 * requires an open transaction and the lock against encryption key changes. settlement_store takes
 * care of both. */
enum gz_err        settlement_store_in_transaction(const struct settlement_being_updated *c,
                                                   const char                            *account);
enum gz_err        settlement_store(const struct settlement_being_updated *c, const char *account);

/* Brings the loan's settlement up to date and stores it. The caller holds settlement_lock. */
enum gz_err settlement_refresh(const struct litigation_context *l, int64_t loan_id);
/* Refreshes the loan's stored settlement if its state or the amounts paid disagree with the loan's
 * newly built `history`. `history` is NULL if building it failed, which also causes a refresh. */
enum gz_err settlement_refresh_if_stale(const struct litigation_context *l, int64_t loan_id,
                                        const struct loan_history *history);
/* Refreshes a batch of open settlement offers whose loans have changed, or that were not checked
 * today. */
enum gz_err settlement_refresh_open_offers(const struct litigation_context *l);
