#include "app/docket_text.h"

#include <string.h>

#include "app/case_participant_roster.h"
#include "base/buf.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case_registration_correction.h"
#include "litigation/case/service.h"
#include "litigation/judged/appeal_paper.h"

const char *docket_entry_label(const json_t *labels, const struct docket_entry *e)
{
    const char *label = registration_correction_label(e->code_name, e->result_name);
    if (e->code == DOCKET_ENFORCEMENT && e->actor == BY_FILER) return "申请执行";
    if (label == NULL) label = docket_code_label(e->code);
    return label[0] != 0 ? label : json_member_str(labels, e->code_name);
}

const char *docket_entry_suffix_if_cancelled(const struct docket_entry *e)
{
    return e->is_struck ? "（已撤销）" : "";
}

static enum gz_err add_detail_separator(struct buf *out)
{
    return out->n == 0 ? GZ_OK : buf_add_str(out, "；");
}

static enum gz_err append_detail_if_set(struct buf *out, const char *prefix, const char *text,
                                        const char *suffix)
{
    if (text == NULL || text[0] == 0) return GZ_OK;
    TRY(add_detail_separator(out));
    return buf_add_all(out, prefix, text, suffix);
}

static enum gz_err append_docket_entry_time_limits(const struct docket_entry *e, struct buf *out)
{
    if (e->days > 0) TRY(add_detail_separator(out));
    if (e->days > 0) TRY(buf_addf(out, "生效后%d日内履行", e->days));
    if (e->until.year == 0) return GZ_OK;
    TRY(add_detail_separator(out));
    if (e->first_instalment_due.year != 0 &&
        date_to_days(e->first_instalment_due) < date_to_days(e->until))
        TRY(buf_addf(out, "分期履行，首期%s，", date_in_chinese(e->first_instalment_due).text));
    if (e->code == DOCKET_EFFECTIVE) TRY(buf_add_str(out, "履行期"));
    return buf_addf(out, "至%s止", date_in_chinese(e->until).text);
}

static enum gz_err append_way_of_service(const struct docket_entry *e, struct buf *out)
{
    if (e->code == DOCKET_PUBLISHED)
        TRY(append_detail_if_set(out, "期满视为", docket_code_label(e->published_service), ""));
    if (docket_entry_has_code(e, SERVICE_CODES))
        TRY(append_detail_if_set(
            out, "", service_method_label(service_method_from_text(e->service_method)), "送达"));
    if (e->code == DOCKET_HEARD && e->received_on.year != 0 && strstr(e->text, "传票于") == NULL) {
        TRY(append_detail_if_set(out, "传票于", date_in_chinese(e->received_on).text, ""));
        TRY(buf_add_all(out, service_method_label(service_method_from_text(e->service_method)),
                        "送达"));
    }
    if (e->published_on.year != 0)
        TRY(append_detail_if_set(out, "公告于", date_in_chinese(e->published_on).text, "刊登"));
    return append_detail_if_set(out, "", e->is_too_early ? "所登记的送达日期早于公告期满" : "", "");
}

static const char *docket_field_label(const char *name)
{
    static const char *const members[][2] = {
        {"party", "当事人"}, {"thing", "财产"}, {"until", "期限"}, {"result", "结果"},
        {"days", "履行期"},  {"room", "法庭"},  {"judge", "法官"}, {"when", "时间"}};
    for (size_t i = 0; name != NULL && i < COUNT_OF(members); i++)
        if (strcmp(members[i][0], name) == 0) return members[i][1];
    return NULL;
}

/* Whether the docket entry's text already states the outcome, which then need not be shown twice.
 * Many stored entries have such a text. */
static bool docket_entry_text_states_result(const struct docket_entry *e, const char *result)
{
    const docket_code_set worded =
        DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(JURISDICTION_FINAL) | DOCKET_BIT(HEARD);
    if (e->code == DOCKET_APPEAL_DECISION) return strstr(e->text, result) != NULL;
    if (e->code == DOCKET_CORRECTED) return true; /* Its label does. */
    if (e->code == DOCKET_NOTICE && e->is_entered) return true;
    if (!docket_entry_has_code(e, worded)) return strcmp(result, e->text) == 0;
    return bytes_starts(bytes_str(e->text), bytes_str(result)) && strstr(e->text, e->court) != NULL;
}

static enum gz_err append_docket_entry_details(const struct docket_entry *e,
                                               const char *party_label, const json_t *set_aside,
                                               struct buf *out)
{
    /* Show the result as the court stated it, not the one inferred in e->result. For a
     * cancellation, show the kind of entry that it cancels. */
    const char *result = e->code == DOCKET_STRUCK
                             ? docket_code_label(docket_code_from_name(e->result_name))
                             : docket_outcome_label(docket_outcome_from_name(e->result_name));
    TRY(append_detail_if_set(out, "", party_label, ""));
    TRY(append_detail_if_set(out, "第", e->asset_number, "项财产"));
    if (!docket_entry_text_states_result(e, result))
        TRY(append_detail_if_set(out, "", result,
                                 e->code == DOCKET_APPEAL_DECISION ? "" : e->court));
    TRY(append_detail_if_set(out, "案号", e->case_number, ""));
    TRY(append_detail_if_set(out, "原案号", e->former_number, ""));
    TRY(append_way_of_service(e, out));
    if (e->code != DOCKET_PUBLISHED || strcmp(e->text, docket_code_label(e->code)) != 0)
        TRY(append_detail_if_set(out, "", e->text, ""));
    if (e->is_contradicted)
        TRY(append_detail_if_set(out, "文书是“", appeal_paper_label(e->paper_says),
                                 "”，与此不符，该结果暂不采用"));
    if (e->is_void) TRY(append_detail_if_set(out, "", "因案件移送而失效", ""));
    TRY(append_docket_entry_time_limits(e, out));
    TRY(append_detail_if_set(out, "法官", e->judge, ""));
    JSON_EACH(item, set_aside)
        TRY(append_detail_if_set(out, "办案系统所载的", docket_field_label(json_string_value(item)),
                                 "无法识别，请核对"));
    return GZ_OK;
}

json_t *docket_entry_details(const json_t *status, const struct docket_entry *e,
                             const json_t *participants)
{
    DEFER(buf_fini) struct buf text = {0};
    const json_t *party = e->party < 1 ? NULL : json_array_get(participants, (size_t)e->party - 1);
    const json_t *set_aside = json_object_get(docket_entry_stored_json(status, e), "set_aside");
    DEFER(json_unref) json_t *who = case_participant_display_name(participants, party);
    if (who == NULL ||
        append_docket_entry_details(e, json_string_value(who), set_aside, &text) != GZ_OK)
        return NULL;
    return json_of_bytes(buf_bytes(&text));
}
