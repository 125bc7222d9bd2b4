/* The room `acts` reads and decodes what is stored about a loan. It may ask the database, the keys
 * and the clock, but it knows no history and concludes nothing. A new kind of stored fact is read
 * here, into struct loan_sources, because the rooms from `state` to `doubts` may not read.
 *
 * Suppose that staff enter a judgment of 10 March, correct its day to 11 March, and enter a
 * transfer of 5,000 yuan. The sources then have two manual entries, of which the first is marked as
 * replaced, and the transfer's record. They do not say that the suit is decided, or what is owed.
 *
 * A history takes up to four passes (loan_history.h). They share the sources, and change none. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/acts/stored_papers.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "litigation/loan/loan_claim.h"

/* A thing that the bank has asked a court to freeze, with its complaint or in a motion. */
struct requested_thing {
    struct bytes name;
    int64_t number; /* by which the court's notice of a freeze names it; 0 if that is unknown */
};

/* One of the loan's stored suits, in whatever state. */
struct suit_sources {
    const char *reference;
    struct {
        struct requested_thing *all;
        size_t                  n;
    } requests;
    /* The next three members are NULL unless a court has reported on the suit. */
    const struct suit_as_filed *on_file;
    const struct docket        *whole_docket; /* with the entries that the court has struck */
    const char                 *court_name;
    /* If staff have entered the filing of a drafted suit: the version that they have handed in. If
     * nobody knows which that was, it is the current one. */
    const json_t               *handed_in;
    bool                        is_version_unknown;
};

struct loan_sources {
    /* These four members are borrowed. */
    const struct loan_facts       *facts;
    const json_t                  *settings;
    const struct loan_calc_input  *input;       /* Its day is the history's. */
    const struct loan_calc_result *calculation; /* the debt under the contract; may be incomplete */

    int32_t                 open_day; /* the earliest due day that is not yet overdue */
    bool                    is_intake_closed;
    struct date             intake_closed_on;
    struct loan_obligations obligations;
    struct manual_entries   entries;
    struct {
        struct suit_sources *all; /* newest first */
        size_t               n;
    } suits;
    struct repayment_settlement settlement;
    /* The history that the previous release had cached (upgrade_mark.h), and the newest record that
     * it had seen. The text is empty if there is none, or if nothing is entered about a decision.
     */
    struct buf                  earlier_history;
    uint64_t                    earlier_seq;

    /* What is slow to read, and seldom needed, is read on demand. */
    struct paper_reader papers;
    /* The papers are read once, and live as long as the sources. GZ_MISSING: no such suit. */
    enum gz_err (*read_claim)(const struct loan_sources *s, const char *suit,
                              const struct claim_papers **out);
    /* Does what loan_facts_read_up_to_record does. */
    enum gz_err (*read_records)(const struct loan_sources *s, uint64_t last_seq,
                                struct loan_facts *out);
    /* Reads the obligations as they stood when the record with this number was made. */
    enum gz_err (*read_obligations)(const struct loan_sources *s, uint64_t seq,
                                    struct loan_obligations *out);
    struct source_store *store; /* Only loan_sources.c uses it. */
};
void        loan_sources_fini(struct loan_sources *s); /* Use with DEFER, also if reading fails. */
/* Fills `s`, of which the borrowed members are set and the others zeroed. `already_loaded` is a
 * suit to reuse, or NULL. Call this outside a transaction and the key lock. */
enum gz_err loan_sources_read(const struct litigation_context *l,
                              struct loaded_suit *already_loaded, struct loan_sources *s);
/* Reports that the earlier history cannot be read. The loan then has none. */
void        loan_sources_log_unreadable_history(const struct loan_sources *s);

/* A security of unstated kind may be a guarantee, which ends first, unless somebody has only
 * provided collateral. */
static inline bool loan_security_may_be_guarantee(const struct loan_security *s)
{
    return s->kind == SECURED_BY_GUARANTEE || (s->kind == SECURED_OTHERWISE && s->owners[0] == 0);
}

/* Reads the loan's obligations from all stored sources, including its newest draft. */
enum gz_err liable_parties_read(const struct litigation_context *l, const struct loan_facts *f,
                                struct loaded_suit *already_loaded, struct loan_obligations *out);

/* Reads all the loan's records, also those that are not cosigned yet. */
enum gz_err loan_history_read_records(const struct litigation_context *l, int64_t loan_id,
                                      struct loan_facts *out);

#define TOTALS_KIND "case.totals"
