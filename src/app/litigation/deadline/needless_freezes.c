#include "app/litigation/deadline/needless_freezes.h"

#include "app/litigation/history/case_identity.h"
#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/omitted_delay.h"
#include "app/litigation/history/suit_progress.h"

static const struct deadline_wording lifting = {
    "renew", "保全", .required_action = "申请解除查封、冻结",
    .consequence = "未及时申请解除的，须赔偿对方损失", .legal_source = "保全规定23"};

bool needless_freezes_include(const struct deadline *row)
{
    return row->wording == &lifting;
}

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

/* A refusal or dismissal may yet be reversed on appeal, unless a later suit has taken its place.
 * The other loans of a case may still need its freeze. *withdrawn_on is set if the last suit is
 * withdrawn. LAW 保全规定#23 */
static bool are_all_suits_over(const struct loan_history *h, struct date day,
                               struct date *withdrawn_on)
{
    bool is_over = false;
    POOL_EACH(suit, h->suits) {
        if (suit_last_event_of_kinds(h, suit->reference, ON(FILED)) == NULL) continue;
        const struct loan_event *end = suit_event_ending_without_judgment(h, suit->reference);
        if (case_identity_is_shared(suit)) return false;
        if (end == NULL && !is_wholly_paid(h, suit, day)) return false;
        is_over = end == NULL || is_claim_withdrawn(h, suit->reference, end);
        *withdrawn_on = loan_event_date(end);
    }
    return is_over && !awaits_review_of_payment(h);
}

/* Such a freeze may be meant for the next suit. */
static bool follows_withdrawal(const struct deadline *row, struct date withdrawn_on)
{
    return date_is_known(withdrawn_on) &&
           days_since_1970_or_zero(row->from) > date_to_days(withdrawn_on);
}

void needless_freezes_revise_rows(const struct loan_history *h, struct date day,
                                  struct deadline_rows *rows)
{
    const bool  prepares_suit = deadline_rows_find(rows, LAST_DAY_SUE, NULL) != NULL;
    size_t      kept_n = 0;
    struct date withdrawn_on = {0};
    if (deadline_rows_find(rows, LAST_DAY_RENEW, NULL) == NULL || prepares_suit ||
        !are_all_suits_over(h, day, &withdrawn_on))
        return;
    POOL_EACH(row, *rows) {
        if (row->code == LAST_DAY_RENEW && !follows_withdrawal(row, withdrawn_on)) {
            if (row->state == DEADLINE_EXPIRED) continue;
            row->wording = &lifting;
            row->state = DEADLINE_RUNNING;
            row->level = DEADLINE_QUIET;
            row->last = row->latest = (struct date){0};
            row->is_earliest = false;
        }
        rows->all[kept_n++] = *row;
    }
    rows->n = kept_n;
}
