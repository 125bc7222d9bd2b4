#include "app/litigation/history/build/finished_suits.h"

#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/enforcement_news.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/state/case_property.h"

/* The freeze also secures what an appeal may add, and interest that is reserved or unknown. */
static bool is_wholly_paid(const struct loan_history *h, const struct suit_in_history *suit,
                           struct date day)
{
    const struct debt_suit_and_party_filter scope = {.suit = suit->reference};
    const struct confirmed_balance         *balance = suit->judged.balance;
    struct loan_debt                        debt;
    if (!date_is_known(suit->paid_on)) return false;
    if (suit_enforcement_completed_event(h, suit->reference) != NULL) return true;
    if (balance != NULL && confirmed_balance_lacks_interest(balance)) return false;
    return loan_debt_on_day(h, scope, day, &debt) == GZ_OK && debt.is_in_force &&
           !omitted_delay_exists(suit, &debt);
}

/* After a decision, what was withdrawn may well be an appeal or an application for enforcement. */
static bool is_claim_withdrawn(const struct loan_history *h, const char *suit,
                               const struct loan_event *end)
{
    const loan_event_set decision =
        ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) | ON(EFFECTIVE) | ON(ENFORCEMENT);
    return loan_event_kind_is_in(end, ON(WITHDRAWN) | ON(DEEMED_WITHDRAWN)) &&
           (end->choice == APPEAL_SUIT_WITHDRAWN ||
            suit_last_event_of_kinds(h, suit, decision) == NULL);
}

/* A lapsed freeze cannot be had back, so a typed payment counts only after its review. */
static bool awaits_review_of_payment(const struct loan_history *h)
{
    POOL_EACH(check, h->checks)
        if (check->kind == CHECK_SETTLED || check->kind == CHECK_ENFORCEMENT_ENDED) return true;
    return false;
}

/* A refusal or dismissal may yet be reversed on appeal, unless a later suit has taken its place. */
static bool are_own_suits_over(const struct loan_history *h, struct date day,
                               struct date *withdrawn_on)
{
    bool is_over = false;
    POOL_EACH(suit, h->suits) {
        if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) continue;
        const struct loan_event *end = suit_event_ending_without_judgment(h, suit->reference);
        if (end == NULL && !is_wholly_paid(h, suit, day)) return false;
        is_over = end == NULL || is_claim_withdrawn(h, suit->reference, end);
        *withdrawn_on = loan_event_date(end);
    }
    return is_over && !awaits_review_of_payment(h);
}

bool finished_suits_are_all(const struct loan_history *h, struct date day,
                            struct date *withdrawn_on)
{
    POOL_EACH(suit, h->suits)
        if (case_identity_is_shared(suit) && !suit->in_case.are_others_over) return false;
    return are_own_suits_over(h, day, withdrawn_on);
}

/* --- the other loans of a case ---------------------------------------------------------------- */

struct other_loans {
    const struct litigation_context *l;
    const struct loan_history       *asker;
    int64_t                          asker_id;
    struct {
        int64_t *all;
        size_t   n;
    } asked;
    bool               are_over;
    struct memory_pool pool;
};

static void other_loans_fini(struct other_loans *x)
{
    pool_fini(&x->pool);
}

/* A loan that cannot be read may still need the freeze. `cases` spares reading its case again. */
static enum gz_err ask_loan(struct other_loans *x, int64_t id, struct shared_cases *cases)
{
    DEFER(loan_history_free) struct loan_history *h = NULL;
    struct date                                   withdrawn_on;
    if (id == x->asker_id || !x->are_over) return GZ_OK;
    POOL_EACH(asked, x->asked)
        if (*asked == id) return GZ_OK;
    POOL_APPEND(&x->pool, x->asked, &id);
    const enum gz_err e = loan_history_build_unasked(x->l, id, cases, x->asker->day, &h);
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    x->are_over = e == GZ_OK && are_own_suits_over(h, h->day, &withdrawn_on);
    return pool_check_for_failed_allocation(&x->pool);
}

/* The index also has the suits that were drafted here and then joined by the court. */
static enum gz_err ask_loans_of_case(struct other_loans *x, const struct suit_in_history *suit)
{
    const struct shared_case *c = shared_case_of_suit(x->asker, suit->reference);
    struct case_identity      id;
    x->are_over = !shared_case_is_too_large(x->asker, suit->reference);
    if (c != NULL) {
        x->are_over = !c->lacks_a_loan;
        POOL_EACH(loan, c->loans) TRY(ask_loan(x, loan->id, x->asker->built->shared_cases));
    }
    TRY(case_identity_of_suit(x->l->bank, x->asker, suit, &id));
    POOL_EACH(number, id.numbers) {
        DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
        TRY(case_number_index_find(x->l->db, *number, &rows));
        if (rows.n > CASE_LOANS_MAX) x->are_over = false;
        POOL_EACH(row, rows) TRY(ask_loan(x, row->loan_id, NULL));
    }
    return GZ_OK;
}

static bool has_unreleased_freeze(const struct loan_history *h)
{
    POOL_EACH(f, case_property_list(h)->freezes)
        if (f->end != FREEZE_END_RELEASED) return true;
    return false;
}

enum gz_err finished_suits_ask_other_loans(const struct litigation_context *l, int64_t loan_id,
                                           struct loan_history *h)
{
    struct date withdrawn_on;
    POOL_EACH(suit, h->suits) {
        DEFER(other_loans_fini) struct other_loans x = {l, h, .asker_id = loan_id};
        if (!case_identity_is_shared(suit) ||
            !(has_unreleased_freeze(h) || enforcement_news_are_wanted(h, suit->reference)) ||
            !are_own_suits_over(h, h->day, &withdrawn_on))
            continue;
        TRY(ask_loans_of_case(&x, suit));
        suit->in_case.are_others_over = x.are_over;
    }
    return GZ_OK;
}
