#include "litigation/remand_for_retrial.h"

#define DECISION_STEPS                                                                             \
    (DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(CONCLUDED) | DOCKET_BIT(APPEAL) |                    \
     DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(APPEAL_ANSWERED) | DOCKET_BIT(APPEAL_ACCEPTED) |       \
     DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED) | DOCKET_BIT(EFFECTIVE))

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

bool remand_is_pending(const struct docket *d)
{
    const struct remand_and_retrial_docket_entries r = remand_find_newest_in_docket(d);
    return r.remand_entry != NULL && r.new_decision == NULL;
}

/* Finds the docket entry for the service of the remand ruling on the party. The search includes
 * entries listed before the ruling, because a court may report the service first. It stops at an
 * appeal decision on the retried case, because later services belong to that decision. */
const struct docket_entry *remand_find_service_on_party(const struct docket       *d,
                                                        const struct docket_entry *remand,
                                                        int                        party_number)
{
    bool is_retried = false;
    DOCKET_EACH(e, d) {
        if (e->is_interlocutory) continue;
        is_retried |= e > remand && ends_first_instance(e);
        if (is_retried && e->code == DOCKET_APPEAL_DECISION) break;
        if (e->code == DOCKET_FINAL_SERVED && e->party == party_number &&
            docket_entry_precedes(remand, e))
            return e;
    }
    return NULL;
}

bool remand_sets_aside_entry(struct remand_and_retrial_docket_entries r,
                             const struct docket_entry               *e)
{
    if (r.remand_entry == NULL || e->is_interlocutory) return false;
    return (r.new_decision == NULL || e < r.new_decision) &&
           (ends_first_instance(e) || docket_entry_has_code(e, DECISION_STEPS));
}

void remand_drop_void_entries(struct docket *d)
{
    const struct remand_and_retrial_docket_entries r = remand_find_newest_in_docket(d);
    size_t                                         kept = 0;
    if (r.remand_entry == NULL) return;
    DOCKET_EACH(e, d) {
        const bool is_void = (e->code == DOCKET_HEARING && e < r.remand_entry) ||
                             (e->code == DOCKET_EFFECTIVE && remand_sets_aside_entry(r, e));
        if (!is_void) d->entries[kept++] = *e;
    }
    d->n = kept;
}
