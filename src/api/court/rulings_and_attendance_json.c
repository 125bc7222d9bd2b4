#include "api/court/rulings_and_attendance_json.h"

#include "app/court/desk/judgment_obstacles.h"
#include "app/court/desk/jurisdiction_docket_entry.h"
#include "app/court/party/rulings_for_defendant.h"
#include "app/court_ruling_json.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/loan_event.h"

/* Sets *out to the case's common header fields together with the fields of `fields`. Takes
 * ownership of `fields`. */
static enum gz_err add_case_header_to_page_json(const struct case_with_defendants *c,
                                                json_t *fields, json_t **out)
{
    DEFER(json_unref) json_t *own = fields, *page = NULL;
    TRY(case_page_header_json(c, &page));
    if (json_object_update(page, own) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}

/* --- a case's rulings and objections to jurisdiction ------------------------------------------ */

static json_t *jurisdiction_objections_json(const struct case_with_defendants *c)
{
    json_t *list = json_array();
    for (int place = 0; place <= c->decoded.status.progress.participants_n; place++) {
        struct case_jurisdiction_challenge objection;
        if (!case_jurisdiction_challenge_find(c, place, &objection) || !objection.is_pending)
            continue;
        const struct submitted_document *p = objection.document;
        (void)json_array_append_new(
            list,
            JSON_OBJECT_OF(
                PUT_IF(place > 0, "party", json_integer(place)),
                PUT("label", place > 0 ? decoded_suit_party_name(&c->decoded, place) : "被告"),
                PUT("came_on", objection.challenge.received_on),
                PUT_IF(p != NULL, "paper", p->machine_state.number),
                PUT("text", p != NULL ? p->content.text : ""),
                PUT("is_late", (bool)(p != NULL && p->machine_state.is_late)),
                PUT("is_after_answer", (bool)(p != NULL && p->machine_state.is_after_answer)),
                PUT("is_forwarded", (bool)(p == NULL || p->machine_state.is_sent))));
    }
    return list;
}

static json_t *ruling_service_dates_json(const struct decoded_suit *c,
                                         const struct docket_entry *ruling)
{
    json_t *list = json_array();
    for (int place = 1; place <= c->status.progress.participants_n; place++) {
        if (!court_case_has_party(&c->status.progress, place)) continue;
        const struct party_ruling_status r =
            ruling_status_for_party(&c->status.progress, ruling, place);
        (void)json_array_append_new(
            list,
            JSON_OBJECT_OF(PUT("place", json_integer(place)),
                           PUT("label", decoded_suit_party_name(c, place)),
                           PUT("is_appealable", r.is_appealable),
                           PUT_IF_ANY("served_on", json_of_date_unless_unset(r.served_on)),
                           PUT_IF_ANY("appeal_by", json_of_date_unless_unset(r.appeal_by)),
                           PUT_IF_ANY("appealed_on", json_of_date_unless_unset(r.appealed_on))));
    }
    return list;
}

static json_t *ruling_with_service_json(const struct decoded_suit *c, const struct docket_entry *e,
                                        enum ruling_kind kind)
{
    const bool  is_jurisdiction = kind <= RULING_JURISDICTION_FINAL;
    const char *paper = e->file_hash[0] != 0 ? e->file_hash : NULL;
    return JSON_OBJECT_OF(
        PUT("kind", ruling_kind_name(kind)), PUT("on", docket_entry_event_date(e)),
        PUT_IF_ANY("result", court_ruling_outcome_name(e)),
        PUT_IF(e->court[0] != 0, "court", e->court),
        PUT_IF(e->code == DOCKET_JURISDICTION_DECIDED && e->party > 0, "party",
               json_integer(e->party)),
        PUT_IF(ruling_follows_decision(&c->status.progress, e), "paper", e->index + 1),
        PUT("text", kind >= RULING_CORRECTION ? e->text : ""), PUT_IF_ANY("sm3", paper),
        PUT("is_complete", (bool)(!is_jurisdiction || jurisdiction_ruling_has_outcome_and_pdf(e))),
        PUT("service",
            docket_code_name(is_jurisdiction ? DOCKET_JURISDICTION_RULED : DOCKET_DECISION_SERVED)),
        PUT("parties", ruling_service_dates_json(c, e)));
}

/* Lists an undecided case's rulings, newest first, each with the dates on which the parties were
 * served. Of a decided case, only the later rulings are listed. Remands are left out, because the
 * appeal court serves them. Of the miscellaneous rulings (RULING_OTHER) only the newest is listed,
 * because service is not tracked for older ones. */
static json_t *rulings_with_service_json(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    const struct docket_entry        *last =
        docket_find_last_entry(&progress->docket, DOCKET_BIT(DECISION), 0);
    json_t *list = json_array();
    DOCKET_EACH(e, &progress->docket) {
        const enum ruling_kind kind = ruling_kind_of(progress, e);
        if (progress->decision != NULL ? ruling_follows_decision(progress, e)
                                       : kind != RULING_NONE && !ruling_is_of_appeal_court(kind) &&
                                             (kind != RULING_OTHER || e == last))
            (void)json_array_insert_new(list, 0, ruling_with_service_json(c, e, kind));
    }
    return list;
}

static json_t *jurisdiction_status_json(const struct decoded_suit *c)
{
    static const char *const stages[] = {
        [JURISDICTION_SETTLED] = "settled",        [JURISDICTION_UNKNOWN] = "unknown",
        [JURISDICTION_UNSERVED] = "unserved",      [JURISDICTION_APPEALABLE] = "appealable",
        [JURISDICTION_APPEALED] = "appealed",      [JURISDICTION_TO_TRANSFER] = "to_transfer",
        [JURISDICTION_MOVED_OFF_PLATFORM] = "left"};
    const struct jurisdiction_dispute_status j =
        jurisdiction_dispute_status_on_day(&c->status.progress, c->today);
    const bool                has_court = j.ruling != NULL && j.ruling->court[0] != 0;
    struct filing_rules_court row;
    return JSON_OBJECT_OF(PUT("stage", stages[j.stage]),
                          PUT_IF(j.stage == JURISDICTION_APPEALABLE, "until", j.appeal_deadline),
                          PUT_IF(has_court, "court", j.ruling->court),
                          PUT_IF(has_court, "is_on_platform",
                                 court_find_by_name_or_code(c->desk, j.ruling->court, &row)));
}

enum gz_err rulings_page_build_json(const struct case_with_defendants *c, json_t **out)
{
    return add_case_header_to_page_json(
        c,
        JSON_OBJECT_OF(PUT("challenges", jurisdiction_objections_json(c)),
                       PUT("rulings", rulings_with_service_json(&c->decoded)),
                       PUT("jurisdiction", jurisdiction_status_json(&c->decoded)),
                       PUT("courts", transfer_target_courts_json(&c->decoded))),
        out);
}

/* --- showing which parties attended the hearing ----------------------------------------------- */

/* Guesses whether a party attends the hearing, to prefill the attendance form. A defendant who has
 * submitted nothing seldom comes. Staff confirm or change the guess. */
static bool is_expected_at_hearing(const struct case_with_defendants *c, int party_number)
{
    const docket_code_set papers = DOCKET_BIT(DEFENCE) | DOCKET_BIT(OBJECTION) |
                                   DOCKET_BIT(PARTY_EVIDENCE) | DOCKET_BIT(JURISDICTION_OBJECTION) |
                                   DOCKET_BIT(SETTLEMENT_OFFER) | DOCKET_BIT(PARTY_REQUEST);
    const struct case_defendant *d = case_defendant_at_position(c, party_number);
    return d == NULL || d->papers_n > 0 ||
           docket_find_last_entry(&c->decoded.status.progress.docket, papers, party_number) != NULL;
}

static json_t *attendance_rows_json(const struct case_with_defendants *c,
                                    const struct docket_entry         *hearing)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    json_t                           *list = json_array();
    POOL_EACH(party, c->decoded.filing.parties) {
        if (hearing == NULL || !court_case_has_party(progress, party->position)) continue;
        const struct docket_entry *heard =
            hearing_find_attendance_entry(&progress->docket, hearing->occurs_on, party->position);
        const struct summons_service summons =
            hearing_find_summons_service(&progress->docket, hearing, party->position);
        const bool is_present = heard != NULL ? heard->result == RESULT_PRESENT
                                              : is_expected_at_hearing(c, party->position);
        (void)json_array_append_new(
            list, JSON_OBJECT_OF(
                      PUT("party", json_integer(party->position)), PUT("label", party->label),
                      PUT("role", party->role_name), PUT("is_entered", (bool)(heard != NULL)),
                      PUT("result", is_present ? "present" : "absent"),
                      PUT_IF_ANY("came_on", json_of_date_unless_unset(summons.received_on)),
                      PUT_IF(summons.received_on.year != 0 && summons.entry->published_on.year != 0,
                             "published_on", summons.entry->published_on),
                      PUT_IF(summons.method != SERVICE_UNSTATED, "way",
                             service_method_name(summons.method))));
    }
    return list;
}

enum gz_err attendance_page_build_json(const struct case_with_defendants *c, json_t **out)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    const struct docket_entry        *hearing = docket_find_last_dated_hearing(&progress->docket);
    const bool is_on_trial = progress->state == COURT_ACCEPTED && progress->decision == NULL;
    DEFER(judgment_obstacles_fini) struct judgment_obstacles obstacles = {0};
    if (is_on_trial)
        TRY(judgment_obstacles_find(c, (struct inputs_missing_for_award_amount){0}, &obstacles));
    return add_case_header_to_page_json(
        c,
        JSON_OBJECT_OF(PUT_IF(hearing != NULL, "hearing_on", hearing->occurs_on),
                       PUT("is_due", (bool)(is_on_trial && hearing != NULL &&
                                            days_since_1970_or_zero(hearing->occurs_on) <=
                                                days_since_1970_or_zero(c->decoded.today))),
                       PUT("parties", attendance_rows_json(c, hearing)),
                       PUT("obstacles", judgment_obstacles_json(&obstacles))),
        out);
}
