#include "app/court/desk/mainland_domicile_check.h"

#include "base/identity_document.h"
#include "litigation/case/party_domicile.h"

/* Whether the defendant has confirmed an address outside the mainland that staff have not
 * considered. If staff entered a mainland domicile before that address arrived, they must decide
 * again. */
static bool has_new_non_mainland_address(const struct decoded_suit *c, int position,
                                         const struct docket_entry *domicile)
{
    if (position > PARTY_PLACE_MAX || c->outside_address_ms[position] == 0) return false;
    return domicile == NULL ||
           (domicile->result == RESULT_MAINLAND &&
            time_to_ms(domicile->recorded_at) < c->outside_address_ms[position]);
}

static bool has_non_resident_id_document(const struct filed_party *participant, struct date today)
{
    const enum identity_document d = identity_document_of(bytes_str(participant->id_number), today);
    return participant->is_person && d != DOCUMENT_RESIDENT_CARD && d != DOCUMENTS;
}

static bool can_domicile_affect_deadlines(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    if (progress->decision == NULL) return progress->state == COURT_ACCEPTED;
    return c->case_status.finality.stage != FINALITY_CONFIRMED &&
           !court_case_is_unappealable(progress) &&
           court_case_find_entry_since_decision(
               progress, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED), 0) == NULL;
}

const char *reason_to_check_domicile(const struct decoded_suit *c, int position)
{
    if (!court_case_has_party(&c->status.progress, position) ||
        c->status.progress.roles[position - 1] == CASE_PLAINTIFF)
        return NULL;
    if (!can_domicile_affect_deadlines(c)) return NULL;
    const struct docket_entry *domicile =
        docket_newest_entry_on_party_domicile(&c->status.progress.docket, position);
    if (has_new_non_mainland_address(c, position, domicile)) return "被告确认的送达地址不在内地";
    if (domicile != NULL) return NULL;
    const struct filed_party *participant = &c->filing.parties.all[position - 1];
    if (address_is_outside_mainland_china(bytes_str(participant->address)))
        return "起诉状所列地址不在内地";
    return has_non_resident_id_document(participant, c->today) ? "所持证件不是居民身份证" : NULL;
}

int first_party_with_unchecked_domicile(const struct decoded_suit *c)
{
    for (int place = 1; place <= c->status.progress.participants_n; place++)
        if (reason_to_check_domicile(c, place) != NULL) return place;
    return 0;
}

/* Only a foreign domicile entered after the judge confirmed the decision's effective date casts
 * doubt on that date. If it was entered earlier, the judge knew of it and gave a reason. */
bool foreign_domicile_invalidates_final_date(const struct decoded_suit *c, int position)
{
    const struct docket_entry *domicile =
        docket_newest_entry_on_party_domicile(&c->status.progress.docket, position);
    const struct docket_entry *effective =
        docket_find_last_entry(&c->status.progress.docket, DOCKET_BIT(EFFECTIVE), 0);
    struct date appeal_by;
    return domicile != NULL && domicile->result == RESULT_ABROAD && effective != NULL &&
           effective->index < domicile->index &&
           court_case_has_party(&c->status.progress, position) &&
           court_case_find_appeal_deadline(&c->status.progress, position, &appeal_by) &&
           date_to_days(appeal_by) >= date_to_days(docket_entry_event_date(effective));
}

json_t *domicile_add_to_party_json(const struct decoded_suit *c, int position, json_t *party)
{
    const struct docket_entry *entry =
        docket_newest_entry_on_party_domicile(&c->status.progress.docket, position);
    (void)json_object_update_new(
        party, json_pack("{s:s*, s:s*}", "domicile", entry == NULL ? NULL : entry->result_name,
                         "domicile_question", reason_to_check_domicile(c, position)));
    return party;
}
