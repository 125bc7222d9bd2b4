#include "app/court/desk/cases_heard_together.h"

#include "app/court/desk/mainland_domicile_check.h"
#include "app/court/filing/confirmed_operative_part.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/loan_event.h"

const char *hearing_stage_name(enum hearing_stage stage)
{
    static const char *const names[] = {"scheduled",  "heard", "judged",
                                        "effect_due", "done",  "apart"};
    return names[stage];
}

const struct docket_entry *docket_find_current_judgment(const struct docket *d)
{
    const struct docket_entry *e = docket_find_standing_court_decision(d).newest_entry;
    return docket_entry_has_code(e, DOCKET_BIT(DECISION)) && e->result != RESULT_MEDIATION ? e
                                                                                           : NULL;
}

/* One party may appeal before the judgment has reached another. */
static bool is_judgment_still_to_serve(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    if (c->case_status.finality.stage != FINALITY_APPEALED)
        return c->case_status.finality.stage == FINALITY_UNSERVED;
    for (int party = 1; party <= progress->participants_n; party++)
        if (court_case_has_party(progress, party) &&
            court_case_find_entry_since_decision(progress, DOCKET_BIT(DECISION_SERVED), party) ==
                NULL)
            return true;
    return false;
}

bool case_effect_awaits_confirmation(const struct decoded_suit *c)
{
    return c->case_status.finality.stage == FINALITY_COMPUTED &&
           !case_decisions_ends_suit(c->status.progress.appeal_result) &&
           first_party_with_unchecked_domicile(c) == 0 && c->waiting_appeals == 0 &&
           date_to_days(c->case_status.finality.effective_on) <= date_to_days(c->today);
}

enum hearing_stage hearing_stage_of_case(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    const struct docket_entry        *hearing = docket_find_last_dated_hearing(&progress->docket);
    if (progress->state > COURT_CONCLUDED) return HEARING_STAGE_NONE;
    if (docket_find_current_judgment(&progress->docket) != NULL)
        return case_operative_part_needs_confirming(c) || is_judgment_still_to_serve(c)
                   ? HEARING_STAGE_JUDGED
               : case_effect_awaits_confirmation(c) ? HEARING_STAGE_EFFECT_DUE
                                                    : HEARING_STAGE_DONE;
    if (progress->state != COURT_ACCEPTED || progress->decision != NULL || hearing == NULL)
        return HEARING_STAGE_NONE;
    return days_since_1970_or_zero(hearing->occurs_on) > days_since_1970_or_zero(c->today)
               ? HEARING_STAGE_SCHEDULED
               : HEARING_STAGE_HEARD;
}

static enum gz_err add_to_cases_heard_together(const struct court_staff_context *d,
                                               const json_t                     *suit_name,
                                               struct cases_heard_together *s, struct buf *why)
{
    DEFER(buf_fini) struct buf               name = {0};
    DEFER(filing_row_fini) struct filing_row suit = {0};
    const char                              *reference = json_member_str(suit_name, "reference");
    TRY(buf_add_all(&name, json_member_str(suit_name, "organisation"), "/", reference));
    const enum gz_err e = staff_find_accessible_filing(d, buf_bytes(&name), &suit, why);
    if (e == GZ_MISSING) return refuse_all(why, e, "（", reference, "）：请重新选择案件");
    TRY(e);
    if (suit.parent_filing_id != 0)
        return refuse(why, GZ_CONFLICT, "该申请属于另一案件：请选择原案");
    for (size_t i = 0; i < s->n; i++)
        if (s->suits[i].id == suit.id) return GZ_OK;
    s->organisations[s->n] = json_member_str(suit_name, "organisation");
    s->suits[s->n++] = suit;
    suit = (struct filing_row){0};
    return GZ_OK;
}

enum gz_err cases_heard_together_load(const struct court_staff_context *d, const json_t *cases,
                                      size_t cases_max, struct cases_heard_together *out,
                                      struct buf *why)
{
    assert(cases_max <= COUNT_OF(out->suits));
    if (json_array_size(cases) == 0 || json_array_size(cases) > cases_max)
        return refusef(why, GZ_MALFORMED, "请选择要办理的案件，一次至多 %zu 件", cases_max);
    JSON_EACH(one, cases) TRY(add_to_cases_heard_together(d, one, out, why));
    return GZ_OK;
}

void cases_heard_together_fini(struct cases_heard_together *s)
{
    for (size_t i = 0; i < s->n; i++) filing_row_fini(&s->suits[i]);
}
