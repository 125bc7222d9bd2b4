#include "app/litigation/motion/kinds/routine_balances.h"

#include <string.h>

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"

static const struct suit_in_history *suit_of(const struct motion_suit_context *m)
{
    return loan_history_suit_by_reference(m->history, m->suit->reference);
}

bool routine_balances_is_later_approval(const struct motion_suit_context *m,
                                        const struct judgment_entry      *entry)
{
    if (m->drafted_ms == 0 || entry->kind != ENTRY_IS_BALANCE_APPROVAL) return false;
    const struct voucher_record *r =
        loan_record_by_evidence_number(m->facts, bytes_str(entry->record));
    if (r == NULL || r->received_ms <= m->drafted_ms) return false;
    POOL_EACH(balance, suit_of(m)->entries)
        if (strcmp(balance->record, entry->related_record) == 0)
            return confirmed_balance_is_from_sheet(balance);
    return false;
}

bool routine_balances_may_exist(const struct motion_suit_context *m)
{
    POOL_EACH(e, suit_of(m)->entries)
        if (routine_balances_is_later_approval(m, e)) return true;
    return false;
}

/* The verdict compares only sums, but an application also states how interest runs on. */
static bool has_same_terms(const struct confirmed_balance *a, const struct confirmed_balance *b)
{
    return a->restart.interest == b->restart.interest &&
           a->restart.has_delay == b->restart.has_delay &&
           strcmp(a->rate_text, b->rate_text) == 0 &&
           strcmp(a->compound_text, b->compound_text) == 0;
}

static bool is_routine(const struct judged_balance *b)
{
    return b->verdict == BALANCE_IS_ROUTINE && balance_verdict_doubt(b) == BALANCE_UNDOUBTED &&
           has_same_terms(b->source, b->last->source);
}

void routine_balances_overlook(const struct motion_suit_context *m, struct loan_history *h)
{
    POOL_EACH(suit, h->suits) {
        if (suit != suit_of(m) || suit->judged.balance == NULL) continue;
        struct debt_restarts        *restarts = &suit->judged.terms.restarts;
        const struct judged_balance *b =
            balance_verdict_of_day(&suit->judged.balances, suit->judged.balance->restart.day);
        for (; b != NULL && is_routine(b); b = b->last) {
            if (!routine_balances_is_later_approval(m, suit->judged.balance->approval)) return;
            while (restarts->n > 0 && restarts->all[restarts->n - 1].day >= b->day) restarts->n--;
            suit->judged.balance = b->last->source;
        }
    }
}
