/* The motion to submit further evidence (补充证据). LAW 民事诉讼法#68 */
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/motion/kinds/unsubmitted_evidence.h"
#include "base/refusal.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const struct form_field remark_field = {
    "remark", "说明", TYPED_LINES, .is_optional = true,
    .hint = "列于清单之前，最多 1000 个字。超过举证期限的，请写明逾期提交的原因。"};
static const char nothing_new[] = "全部证据均已提交法院：如有新证据，请先在“证据”中补充";

/* Returns a warning about the deadline for evidence as a new reference, or NULL if the court has
 * set none. */
static json_t *describe_evidence_deadline(const struct motion_builder *d)
{
    const struct loan_event *set = motion_latest_suit_event(d, ON(PROOF_DUE));
    if (motion_has_court_decided_suit(d))
        return json_string("一审已裁判：这些证据只能在二审中提出，并须说明一审未提交的原因。");
    if (set == NULL) return NULL;
    if (!motion_is_date_before_today(d, set->until))
        return json_sprintf("举证期限至%s。", format_date_for_display(set->until).text);
    return json_sprintf("举证期限已于%s届满：须说明理由，理由不成立的，法院可以不予采纳"
                        "（《中华人民共和国民事诉讼法》第68条）。",
                        format_date_for_display(set->until).text);
}

static enum gz_err build_further_evidence_form(struct motion_builder *d)
{
    DEFER(recalculated_suit_fini) struct recalculated_suit now = {0};
    DEFER(json_unref) json_t *items = NULL, *time = describe_evidence_deadline(d);
    TRY(motion_check_suit_not_ended(d));
    struct loan_debt judged = {0};
    if (suit_has_known_decision(d->context->history, d->context->suit->reference))
        TRY(loan_debt_on_day(
            d->context->history,
            (struct debt_suit_and_party_filter){.suit = d->context->suit->reference},
            d->context->today, &judged));
    if (judged.is_in_force)
        return refuse(d->why, GZ_CONFLICT, "裁判已生效，不能再补充证据：有新证据的，可以申请再审");
    TRY(suit_recalculate(d, &now));
    TRY(unsubmitted_evidence_find(d, &now, &items));
    if (json_array_size(items) == 0) return refuse(d->why, GZ_CONFLICT, nothing_new);
    motion_watch_fact_for_changes(d, "法院还没有的证据", json_incref(items));
    motion_watch_fact_for_changes(d, "法院的裁判", json_boolean(motion_has_court_decided_suit(d)));
    DEFER(json_unref) json_t *names = motion_join_texts(items, "name", "、");
    json_object_set_new(d->form, "says",
                        json_sprintf("尚未提交法院：%s。%s", json_string_value(names),
                                     time == NULL ? "" : json_string_value(time)));
    return motion_add_form_field(d, &remark_field, NULL);
}

static enum gz_err compose_further_evidence_motion(struct motion_builder *d)
{
    DEFER(recalculated_suit_fini) struct recalculated_suit now = {0};
    TRY(suit_recalculate_and_await_cosigning(d, &now));
    TRY(unsubmitted_evidence_add_to_motion(d, &now, WITHOUT_CALCULATION,
                                           json_object_get(d->values, "remark")));
    const json_t *items = json_path_get(d->text, "line/evidence");
    if (items == NULL) return refuse(d->why, GZ_CONFLICT, nothing_new);
    json_object_set_new(d->text, "says", json_sprintf("补充证据 %zu 项", json_array_size(items)));
    JSON_EACH(item, items) {
        DEFER(json_unref) json_t *name =
            json_sprintf("证据%lld", (long long)json_member_int(item, "number"));
        motion_show_figure_to_reviewer(
            d, json_string_value(name), NULL,
            json_sprintf("%s：%s", json_member_str(item, "name"), json_member_str(item, "proves")));
    }
    motion_add_reviewer_warning(d, describe_evidence_deadline(d));
    return GZ_OK;
}

const struct motion_kind_definition evidence_rules = {"evidence", "补充证据清单", "提交补充证据",
                                                      build_further_evidence_form,
                                                      compose_further_evidence_motion};
