#include "app/court/desk/decision_papers.h"

#include "app/docket_decoding.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/ruling_status_for_party.h"
#include "litigation/loan_event.h"
#include "host/json_object_builder.h"
#include "base/chinese_date.h"

static struct case_decision decision_served_by(const struct court_case_progress *c,
                                               enum docket_entry_code            code)
{
    const struct case_decisions list = case_decisions_read(&c->docket);
    return code == DOCKET_FINAL_SERVED ? list.appeal : list.first;
}

static bool may_be_served(const struct court_case_progress *c, const struct docket_entry *decision,
                          const struct docket_entry *e)
{
    return decision != NULL &&
           (e == decision || (ruling_follows_decision(c, e) && docket_entry_precedes(decision, e)));
}

int decision_papers_number(const struct court_case_progress *c, enum docket_entry_code code)
{
    const struct docket_entry *decision = decision_served_by(c, code).newest_entry;
    return decision == NULL ? 0 : (int)decision->index + 1;
}

json_t *decision_papers_choices(const struct court_case_progress *c, enum docket_entry_code code)
{
    const struct docket_entry *decision = decision_served_by(c, code).newest_entry;
    DEFER(json_unref) json_t  *choices = json_array();
    DOCKET_EACH(e, &c->docket) {
        if (!may_be_served(c, decision, e)) continue;
        const char *name = e->code == DOCKET_DECISION ? docket_outcome_label(e->result)
                                                      : docket_code_label(e->code);
        json_array_append_new(
            choices, JSON_OBJECT_OF(
                         PUT("value", json_sprintf("%zu", e->index + 1)),
                         PUT("label", json_sprintf("%s的%s",
                                                   date_in_chinese(docket_entry_event_date(e)).text,
                                                   name[0] != 0 ? name : "裁判"))));
    }
    return json_array_size(choices) > 1 ? json_incref(choices) : NULL;
}

enum gz_err decision_papers_name_served(const struct court_case_progress *c,
                                        struct docket_entry_draft *entry, json_t *fields,
                                        struct buf *why)
{
    DEFER(json_unref) json_t *stored = docket_entry_json(entry);
    const struct docket_entry service = docket_entry_decode(stored);
    if (service.code != DOCKET_DECISION_SERVED && service.code != DOCKET_FINAL_SERVED) return GZ_OK;
    const struct case_decision decision = decision_served_by(c, service.code);
    const size_t               chosen = (size_t)json_member_int(fields, "paper");
    const struct docket_entry *paper = chosen == 0 ? decision.newest_entry : NULL;
    (void)json_object_del(fields, "paper");
    DOCKET_EACH(e, &c->docket)
        if (e->index + 1 == chosen && may_be_served(c, decision.newest_entry, e)) paper = e;
    if (paper == NULL || days_since_1970_or_zero(service.on) < days_since_1970_or_zero(paper->on))
        return chosen == 0
                   ? GZ_OK
                   : refuse(why, GZ_MALFORMED,
                            "“所送达的文书”须为送达日及此前作出的裁判或裁定：请核对文书和日期");
    if (paper == decision.newest_entry) paper = decision.paper;
    else if (paper->result != RESULT_RESTARTS) entry->code = docket_code_name(DOCKET_RULING_SERVED);
    return json_put(fields, "serves", json_string(docket_entry_file_hash(paper)));
}

/* --- striking --------------------------------------------------------------------------------- */

/* Returns the decision that goes with the struck entry. It stays if that entry has no PDF and only
 * repeats another. */
static const struct case_decision *find_struck_decision(const struct case_decisions *list,
                                                        const struct docket_entry   *struck)
{
    for (const struct case_decision *one = list->all; one < list->all + list->n; one++)
        if ((one->paper != NULL && one->paper->index == struck->index) ||
            (one->first_entry_index == struck->index && one->newest_entry->index == struck->index))
            return one;
    return NULL;
}

/* Whether another correcting ruling was entered between the two entries. */
static bool is_corrected_again(const struct docket *d, const struct docket_entry *struck,
                               const struct docket_entry *e)
{
    DOCKET_EACH(other, d)
        if (other->code == DOCKET_CORRECTING_RULING && other->index > struck->index &&
            other->index < e->index)
            return true;
    return false;
}

/* The case system names no paper. Its service was that of the ruling if the party already had the
 * decision, or else the newest other ruling that restarted the time to appeal. */
static bool is_reported_service_of(const struct docket *d, const struct docket_entry *restart,
                                   const struct docket_entry *service)
{
    bool was_served = false;
    if (service->code != DOCKET_DECISION_SERVED || service->is_entered || service->names_paper ||
        days_since_1970_or_zero(service->on) < days_since_1970_or_zero(restart->on))
        return false;
    DOCKET_EACH(e, d) {
        if (!docket_entry_precedes(e, service) || e->trial != service->trial) continue;
        if (e->result == RESULT_RESTARTS && e->index != restart->index) was_served = false;
        was_served |= e->code == service->code && e->party == service->party &&
                      (e->party > 0 || docket_entry_precedes(e, restart));
    }
    return was_served;
}

/* The orders and their corrections stay the first judgment's when it is upheld. */
static bool rests_on(const struct docket *d, const struct case_decisions *list,
                     const struct docket_entry *struck, const struct docket_entry *e)
{
    const docket_code_set of_orders =
        DOCKET_BIT(OPERATIVE) | DOCKET_BIT(CORRECTING_RULING) | DOCKET_BIT(RULING_SERVED);
    const struct case_decision *decision = find_struck_decision(list, struck);
    if (struck->result == RESULT_UPHELD && docket_entry_has_code(e, of_orders)) return false;
    if (decision != NULL)
        return e->code != DOCKET_DECISION && case_decisions_owner(list, e) == decision;
    if (struck->result == RESULT_RESTARTS && is_reported_service_of(d, struck, e))
        return case_decisions_owner(list, e) == case_decisions_owner(list, struck);
    if (e->index < struck->index ||
        (struck->code != DOCKET_CORRECTING_RULING && struck->result != RESULT_RULING))
        return false;
    if (e->served_paper[0] != 0)
        return strcmp(e->served_paper, struck->file_hash) == 0 &&
               (e->code == DOCKET_RULING_SERVED || struck->result == RESULT_RESTARTS);
    if (is_corrected_again(d, struck, e)) return false;
    return e->code == DOCKET_RULING_SERVED ||
           (e->code == DOCKET_OPERATIVE && struck->code == DOCKET_CORRECTING_RULING &&
            case_decisions_owner(list, e) == case_decisions_owner(list, struck));
}

/* A publication would otherwise give the struck service again. */
static bool is_publication_of(const struct docket_entry *e, const struct docket_entry *service)
{
    return e->code == DOCKET_PUBLISHED && e->index < service->index && e->party == service->party &&
           e->published_service == docket_code_from_name(service->code_name) &&
           e->published_on.year != 0 &&
           date_to_days(e->published_on) == days_since_1970_or_zero(service->published_on);
}

enum gz_err decision_papers_strike_dependents(const struct decoded_suit *c, struct filing_row *suit,
                                              const struct docket_entry       *struck,
                                              const struct docket_entry_draft *strike)
{
    const struct case_decisions list = case_decisions_read(&c->status.progress.docket);
    DOCKET_EACH(e, &c->status.progress.docket) {
        struct docket_entry step = *e;
        if (e->code == DOCKET_PUBLISHED) step.code = e->published_service;
        const bool is_its_publication = is_publication_of(e, struck);
        if (!is_its_publication && !rests_on(&c->status.progress.docket, &list, struck, &step))
            continue;
        DEFER(json_unref) json_t *members =
            docket_fields_to_cancel_entry(docket_entry_stored_json(c->status.stored, e));
        struct docket_entry_draft own = *strike;
        own.text = is_its_publication ? "其送达的登记已撤销" : "所属裁判的登记已撤销";
        own.extra_fields = members;
        TRY(members == NULL ? GZ_MEMORY : filing_status_apply_change(suit, c->status.stored, &own));
    }
    return GZ_OK;
}
