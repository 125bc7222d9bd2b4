#include "litigation/remand_for_retrial.h"

#include "litigation/loan_event.h"

#define DECISION_STEPS                                                                             \
    (DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(CONCLUDED) | DOCKET_BIT(APPEAL) |                    \
     DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(APPEAL_ANSWERED) | DOCKET_BIT(APPEAL_ACCEPTED) |       \
     DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED) | DOCKET_BIT(EFFECTIVE) |              \
     DOCKET_BIT(APPEAL_WITHDRAWN))

bool docket_entry_is_remand(const struct docket_entry *e)
{
    return e->code == DOCKET_APPEAL_DECISION && !e->is_interlocutory &&
           e->result == RESULT_REMANDED;
}

static bool ends_first_instance(const struct docket_entry *e)
{
    return docket_entry_has_code(e, DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED)) &&
           e->result != RESULT_RULING;
}

struct remand_and_retrial_docket_entries remand_find_newest_in_docket(const struct docket *d)
{
    struct remand_and_retrial_docket_entries r = {0};
    DOCKET_EACH(e, d) {
        if (docket_entry_is_remand(e))
            r = (struct remand_and_retrial_docket_entries){.remand_entry = e};
        if (r.remand_entry != NULL && r.new_decision == NULL && ends_first_instance(e))
            r.new_decision = e;
    }
    return r;
}

const struct docket_entry *remand_find_voided_decision(const struct docket *d)
{
    const struct docket_entry *last = NULL, *voided = NULL;
    DOCKET_EACH(e, d) {
        if (ends_first_instance(e)) last = e;
        if (docket_entry_is_remand(e)) voided = last;
    }
    return voided;
}

struct remand_case_numbers remand_case_numbers(const struct docket *d, const char *case_number)
{
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    struct remand_case_numbers numbers = {case_number, "", ""};
    if (remand == NULL) return numbers;
    const struct appeal_citation cited = case_decisions_cite_appeal(d, remand);
    memcpy(numbers.appeal, cited.number, sizeof cited.number);
    DOCKET_EACH(e, d) {
        if (e->former_number[0] == 0 || !docket_entry_precedes(remand, e)) continue;
        if (numbers.retrial[0] == 0) numbers.first = e->former_number;
        numbers.retrial = e->case_number;
    }
    return numbers;
}

bool remand_is_former_number(const struct docket *d, const char *number)
{
    for (size_t i = 0; i < d->stored_entries_n; i++) {
        const char *former = d->stored_entries[i].former_number;
        if (former[0] != 0 && case_number_is_same(former, number)) return true;
    }
    return false;
}

bool remand_is_pending(const struct docket *d)
{
    return case_decisions_read(d).result == RESULT_REMANDED;
}

const struct docket_entry *remand_find_service_on_party(const struct docket       *d,
                                                        const struct docket_entry *remand,
                                                        int                        party_number)
{
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_FINAL_SERVED && !e->is_interlocutory && e->party == party_number &&
            e->trial == remand->trial &&
            days_since_1970_or_zero(e->on) >= days_since_1970_or_zero(remand->on))
            return e;
    return NULL;
}

bool remand_sets_aside_entry(struct remand_and_retrial_docket_entries r,
                             const struct docket_entry               *e)
{
    if (r.remand_entry == NULL || e->is_interlocutory) return false;
    return e->trial <= r.remand_entry->trial &&
           (ends_first_instance(e) || docket_entry_has_code(e, DECISION_STEPS));
}

void remand_drop_void_entries(struct docket *d)
{
    const struct remand_and_retrial_docket_entries r = remand_find_newest_in_docket(d);
    size_t                                         kept = 0;
    if (r.remand_entry == NULL) return;
    const struct docket_entry remand = *r.remand_entry;
    for (struct docket_entry *e = d->entries; e < d->entries + d->n; e++) {
        const bool is_earlier = docket_entry_precedes(e, &remand);
        const bool is_void =
            (e->code == DOCKET_HEARING && e < r.remand_entry) ||
            (is_earlier && docket_entry_has_code(e, DOCKET_BIT(ASSIGNED) | DOCKET_BIT(HEARD))) ||
            (e->code == DOCKET_EFFECTIVE && remand_sets_aside_entry(r, e));
        /* A retrial is never a small claim, whatever was entered, so it can be appealed. */
        if (e->code == DOCKET_ACCEPTED && (is_earlier || e->result == RESULT_SMALL)) {
            e->result = is_earlier ? RESULT_ABSENT : RESULT_SIMPLE;
            e->result_name = is_earlier ? "" : e->result_name;
        }
        if (!is_void) d->entries[kept++] = *e;
    }
    d->n = kept;
}
