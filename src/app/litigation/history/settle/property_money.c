#include "app/litigation/history/settle/property_money.h"

#include <string.h>

#include "app/litigation/history/gather/property_entries.h"
#include "app/litigation/history/gather/stored_things.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "litigation/security_wording.h"

/* The owner may be a party of the case's other loans alone. Of several owners, none is the payer.
 */
static void take_payer(const struct loan_history *h, const char *owner,
                       struct received_payment *paid)
{
    if (owner[0] == 0) return;
    if (loan_history_find_party_key(h, bytes_str(owner)) != NULL ||
        (paid->payer[0] == 0 && strstr(owner, SECURITY_OWNERS_SEPARATOR) == NULL))
        paid->payer = owner;
}

bool property_money_is_from_security(const struct received_payment *paid, const char *loan)
{
    return identifier_list_contains(paid->secured_loans, bytes_str(loan));
}

/* LAW 法释〔2014〕8号#3 */
void property_money_follow_sources(const struct property_list *list, const struct loan_history *h,
                                   struct suit_in_history *suit)
{
    POOL_EACH(paid, suit->received_payments) {
        if (paid->source == NULL || paid->source[0] == 0) continue;
        const struct property_measure *m = property_measure_by_id(list, paid->source);
        const struct property         *row =
            m != NULL ? property_by_row(list, m->row) : property_by_id(list, paid->source_thing);
        if (row != NULL) paid->secured_loans = row->secured_loans;
        paid->target.is_outside_limit =
            !paid->has_one_limit && property_money_is_from_security(paid, h->id);
        if (m == NULL) continue;
        take_payer(h, property_measure_owner(list, m), paid);
        paid->seized_on = property_measure_interest_end(m);
        paid->lacks_ruling = !date_is_known(paid->seized_on) && !date_is_known(m->lifted_on);
    }
}

static void add_own_payment(struct loan_history *h, struct property_payment paid)
{
    if (case_property_open(h) == NULL) return;
    POOL_APPEND(&h->pool, h->property->payments, &paid);
    property_list_add_payment(&h->property->list, paid);
}

void property_money_add_named(struct loan_history *h)
{
    const struct property_loans loans = property_entries_list_loans(h);
    for (size_t i = 0; i < loans.n; i++) {
        const struct loan_history *other = loans.all[i]->alone;
        if (h->property == NULL || other->property == NULL || case_property_is_own(h, other->id))
            continue;
        POOL_EACH(paid, other->property->payments)
            property_list_add_payment(&h->property->list, *paid);
    }
    POOL_EACH(suit, h->suits)
        POOL_EACH(e, suit->entries)
            if (judgment_entry_is_in_force(e, ENTRY_IS_MONEY_RECEIVED) && e->source[0] != 0)
                add_own_payment(
                    h, (struct property_payment){e->source, e->source_thing, e->amount,
                                                 strcmp(e->payment_channel, PAID_IN_KIND) == 0});
}

void property_money_add_stored(struct loan_history *h, const struct suit_in_history *suit)
{
    const struct stored_payments stored = stored_things_guess_payments(h, suit, &h->pool);
    POOL_EACH(paid, stored) add_own_payment(h, *paid);
}

static void stop_for_value(struct loan_history *h, struct suit_in_history *suit,
                           const struct property_measure *m)
{
    const struct property *row = property_by_row(case_property_list(h), m->row);
    if (property_measure_task(m).wants == TASK_VALUE)
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_IN_KIND, m->on, m->record, row == NULL ? "" : row->name});
    if (date_is_known(m->lifted_on) && m->is_paid)
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_MEASURE_LIFTED, m->lifted_on, m->lifting_record,
                               .detail = "不再以物抵债的，请在“案件动态”中撤销抵债金额。"});
}

void property_money_add_stops(struct loan_history *h, struct suit_in_history *suit)
{
    POOL_EACH(m, case_property_list(h)->measures)
        if (m->kind == MEASURE_IN_KIND && case_property_is_own(h, m->loan) &&
            case_property_suit_of(h, m) == suit)
            stop_for_value(h, suit, m);
    POOL_EACH(paid, suit->received_payments)
        if (paid->lacks_ruling && paid->amount > 0)
            debt_stop_add(
                h, suit,
                (struct debt_stop){STOP_SALE_UNRULED, paid->on, paid->record,
                                   "该款的利息计至成交裁定生效日：请在“财产”中登记成交裁定。"});
}
