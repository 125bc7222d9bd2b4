#include "app/court/desk/docket_entry_form.h"

#include <limits.h>

#include "app/court/case_event_to_docket.h"
#include "app/court/desk/appeal_docket_entry.h"
#include "app/court/desk/jurisdiction_docket_entry.h"
#include "app/case_participant_roster.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/hearing_attendance.h"
#include "litigation/case/service.h"
#include "litigation/case/trial_panel.h"
#include "litigation/suit_field_schema.h"
#include "litigation/remand_for_retrial.h"
#include "app/court/desk/decision_papers.h"

#define DECIDED "decision dismissed concluded"

/* The forms for manual docket entries, in the order in which a case proceeds. The web page lists
 * them in this order. */
static const struct docket_entry_form forms[] = {
    {"assigned", "judge", "panel", "", NULL, 0},
    {"fee_paid", "", "", "", NULL, 0},
    {"accepted", "result", "case_number", "ordinary simple small", NULL, 0},
    {"served", "party way", "published_on", "", NULL, FORM_DEFENDANT},
    {"domicile", "party result", "", "abroad mainland", NULL,
     FORM_DEFENDANT | FORM_AFTER_CASE_ENDED},
    {"service_failed", "party", "", "", NULL, FORM_AFTER_CASE_ENDED},
    {"defence", "party", "", "", NULL, 0},
    {"jurisdiction_objection", "party", "", "", NULL, FORM_DEFENDANT},
    {"jurisdiction_withdrawn", "party", "", "", NULL, FORM_DEFENDANT},
    {"jurisdiction_decided", "result", "party court", "rejected transferred", NULL,
     FORM_JUDGE_ONLY | FORM_NEEDS_PDF | FORM_DEFENDANT},
    {"jurisdiction_final", "result", "court", "rejected transferred",
     "appeal appeal_accepted appeal_decision", FORM_NEEDS_PDF},
    {"jurisdiction_ruled", "party way", "published_on", "", NULL, 0},
    {"objection", "party", "", "", NULL, 0},
    {"party_evidence", "party", "", "", NULL, 0},
    {"settlement_offer", "party", "", "", NULL, 0},
    {"party_request", "party", "", "", NULL, 0},
    {"joined", "party", "", "", "dropped", FORM_JUDGE_ONLY | FORM_DEFENDANT},
    {"dropped", "party", "", "", NULL, FORM_JUDGE_ONLY | FORM_DEFENDANT},
    {"preserved", "thing result until", "", "deposit movable other", NULL, FORM_BEFORE_CASE_NUMBER},
    {"released", "thing", "", "", "preserved", FORM_BEFORE_CASE_NUMBER | FORM_AFTER_CASE_ENDED},
    {"mediation", "", "", "", NULL, FORM_BEFORE_CASE_NUMBER},
    {"settlement_consent", "", "", "", NULL, FORM_NEEDS_PDF},
    {"proof_due", "until", "", "", NULL, 0},
    {"hearing", "time room", "judge", "", NULL, 0},
    {"heard", "party result", "came_on way published_on", "present absent", "hearing", 0},
    {"decision", "result", "days reason", "judgment ruling mediation", NULL,
     FORM_JUDGE_ONLY | FORM_NEEDS_PDF},
    {"dismissed", "", "reason", "", NULL, FORM_JUDGE_ONLY | FORM_NEEDS_PDF},
    {"finding", "result text", "rows items", "proved partly not_proved", "decision",
     FORM_JUDGE_ONLY},
    {"correcting_ruling", "", "result", "restarts", "decision dismissed",
     FORM_JUDGE_ONLY | FORM_NEEDS_PDF},
    {"decision_served", "party way", "paper published_on", "",
     DECIDED " refused withdrawn deemed_withdrawn", FORM_AFTER_CASE_ENDED},
    {"appeal", "party", "", "", DECIDED " refused jurisdiction_decided jurisdiction_ruled",
     FORM_AFTER_CASE_ENDED},
    {"appeal_served", "party way", "published_on", "", "appeal", FORM_AFTER_CASE_ENDED},
    {"appeal_answered", "party", "", "", "appeal", FORM_AFTER_CASE_ENDED},
    {"sent_up", "", "", "", "appeal", FORM_AFTER_CASE_ENDED},
    {"appeal_withdrawn", "party", "", "", "appeal", FORM_AFTER_CASE_ENDED},
    {"appeal_accepted", "", "", "", "appeal", FORM_AFTER_CASE_ENDED},
    {"appeal_decision", "", "result case_number",
     "upheld changed settled remanded suit_dismissed suit_withdrawn", "appeal appeal_accepted",
     FORM_AFTER_CASE_ENDED},
    {"final_served", "party way", "paper published_on", "", "appeal_decision",
     FORM_AFTER_CASE_ENDED},
    {"effective", "", "until", "", DECIDED, FORM_JUDGE_ONLY},
    {"concluded", "", "", "", "decision dismissed", FORM_JUDGE_ONLY},
    {"enforcement", "", "", "", "decision concluded", 0},
    {"enforcement_ended", "result", "", "paid none withdrawn", "enforcement", 0},
    {"notice", "text", "", "", NULL,
     FORM_NEEDS_PDF | FORM_BEFORE_CASE_NUMBER | FORM_AFTER_CASE_ENDED},
};

const struct docket_entry_form *docket_form_for_code(const char *code)
{
    for (size_t i = 0; i < COUNT_OF(forms); i++)
        if (strcmp(forms[i].code, code) == 0) return &forms[i];
    return NULL;
}

static bool word_is_in_list(const char *list, const char *word)
{
    return word[0] != 0 && spaced_list_contains_word(bytes_str(list), bytes_str(word));
}

const char *docket_form_blocking_reason(const struct docket_entry_form   *f,
                                        const struct court_case_progress *c)
{
    if (c->state < COURT_ACCEPTED && (f->flags & FORM_BEFORE_CASE_NUMBER) == 0)
        return "尚未立案：取得案号后方可登记该节点";
    if (c->state > COURT_CONCLUDED && (f->flags & FORM_AFTER_CASE_ENDED) == 0)
        return "本案已终结，不能再登记该节点";
    if (word_is_in_list("accepted dismissed concluded", f->code) && c->state == COURT_CONCLUDED)
        return "本案已结案，不能再登记该节点";
    if (f->prerequisite_codes != NULL &&
        docket_find_last_entry(&c->docket, docket_code_mask_of_names(f->prerequisite_codes), 0) ==
            NULL)
        return "前序节点尚未登记：请按顺序登记";
    const char *obstacle = appeal_docket_entry_blocking_reason(docket_code_from_name(f->code), c);
    return obstacle != NULL ? obstacle
                            : jurisdiction_entry_blocking_reason(docket_code_from_name(f->code), c);
}

/* --- validating the fields of a docket entry form --------------------------------------------- */

struct docket_form_context {
    const struct docket_entry_form        *form;
    const struct docket_form_case_context *court_case;
    struct date                            entry_date;
    bool                                   is_date_typed;
};

static bool is_party_allowed_in_docket_entry(const struct docket_form_context *r,
                                             size_t                            party_position)
{
    if (party_position < 1 || party_position > (size_t)r->court_case->progress->participants_n)
        return false;
    const enum case_party_role role = r->court_case->progress->roles[party_position - 1];
    if ((r->form->flags & FORM_DEFENDANT) != 0 && role != CASE_DEFENDANT &&
        role != CASE_THIRD_PARTY)
        return false;
    if (!appeal_docket_entry_may_name_party(docket_code_from_name(r->form->code),
                                            r->court_case->progress, (int)party_position))
        return false;
    return court_case_has_party(r->court_case->progress, (int)party_position) ==
           (strcmp(r->form->code, "joined") != 0);
}

static enum gz_err refuse_field_unless_valid(struct form_value *v, bool is_valid)
{
    return is_valid ? GZ_OK : form_reject_value(v, v->field->error_message);
}

static enum gz_err store_field_as_integer(struct form_value *v)
{
    return form_set_value(v, json_integer(v->number));
}

static enum gz_err read_party_field(struct form_value *v)
{
    TRY(refuse_field_unless_valid(
        v, is_party_allowed_in_docket_entry(v->form->ctx, (size_t)v->number)));
    return store_field_as_integer(v);
}

static enum gz_err check_deadline_field(struct form_value *v)
{
    const int64_t ahead =
        v->number - date_to_days(((const struct docket_form_context *)v->form->ctx)->entry_date);
    return refuse_field_unless_valid(v, ahead >= 0 && ahead <= DOCKET_AHEAD_DAYS_MAX);
}

static bool is_judged(const struct docket_form_context *r)
{
    return docket_entry_has_code(r->court_case->progress->decision, DOCKET_BIT(DECISION));
}

/* An appeal against a ruling has no other result than a remand. LAW 民事诉讼法#178 */
static const char *allowed_results(const struct docket_form_context *r)
{
    const bool is_of_appeal = strcmp(r->form->code, "appeal_decision") == 0;
    return is_of_appeal && !is_judged(r) ? "remanded" : r->form->allowed_results;
}

static enum gz_err check_outcome_is_allowed_for_entry(struct form_value *v)
{
    const struct docket_form_context *r = v->form->ctx;
    return refuse_field_unless_valid(
        v, bytes_find(v->text, ' ') == v->text.n &&
               spaced_list_contains_word(bytes_str(allowed_results(r)), v->text));
}

static enum gz_err check_summons_not_before_filing(struct form_value *v)
{
    const struct docket *d =
        &((const struct docket_form_context *)v->form->ctx)->court_case->progress->docket;
    return v->number >= date_to_days(docket_entry_event_date(&d->entries[0]))
               ? GZ_OK
               : form_reject_value(v, "早于收件日期，请核对");
}

static enum gz_err read_service_method(struct form_value *v)
{
    const enum service_method method = service_method_from_text(json_string_value(v->json));
    TRY(refuse_field_unless_valid(v, method != SERVICE_UNSTATED));
    return form_set_value(v, json_string(service_method_name(method)));
}

/* A page may send back the day on which a summons came, which is then calculated again. */
static enum gz_err check_no_day_of_service(struct form_value *v)
{
    const struct docket_form_context *r = v->form->ctx;
    if (strcmp(r->form->code, "heard") == 0) return GZ_OK;
    if (r->is_date_typed && v->number != date_to_days(r->entry_date))
        return form_reject_value(v, "与“日期”不同：公告送达的只填本项，送达日期由系统计算");
    return json_put(v->form->values, "on", json_of_date(date_of_days((int32_t)v->number)));
}

static bool was_asset_preserved(const struct court_case_progress *c, const json_t *asset_number)
{
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_PRESERVED && asset_number != NULL &&
            strcmp(e->asset_number, json_string_value(asset_number)) == 0)
            return true;
    return false;
}

static enum gz_err check_asset_number(struct form_value *v)
{
    const struct docket_form_context *r = v->form->ctx;
    return refuse_field_unless_valid(
        v, v->number > 0 && (strcmp(r->form->code, "released") != 0 ||
                             was_asset_preserved(r->court_case->progress, v->json)));
}

/* Rejects a form field that has invisible characters or exceeds its maximum length in bytes. */
static enum gz_err check_plain_text(struct form_value *v)
{
    for (size_t at = 0; at < v->text.n;)
        TRY(refuse_field_unless_valid(v, !text_is_hidden_rune(text_next_rune(v->text, &at))));
    return refuse_field_unless_valid(v, v->text.n <= v->field->max);
}

static enum gz_err check_panel(struct form_value *v)
{
    const struct trial_panel panel = trial_panel_decode(v->text);
    TRY(check_plain_text(v));
    return refuse_field_unless_valid(
        v, trial_panel_has_member(&panel, json_member_bytes(v->form->values, "judge")));
}

/* Parses a word as the number of an item of evidence if `key` is "items", and else as a row of the
 * complaint, such as "D5". Returns NULL if the word is invalid. */
static json_t *parse_complaint_row_or_evidence_number(const char *key, struct bytes word)
{
    uint64_t n = 0;
    if (strcmp(key, "items") == 0)
        return text_to_u64(word, DOCKET_NUMBER_MAX, &n) == GZ_OK && n > 0
                   ? json_integer((json_int_t)n)
                   : NULL;
    if (word.p[0] < 'A' || word.p[0] > 'F') return NULL;
    if (text_to_u64(bytes_slice(word, 1, word.n), 99, &n) != GZ_OK) return NULL;
    return json_sprintf("%c%u", word.p[0], (unsigned)n);
}

static enum gz_err parse_list_of_disputed_rows_or_exhibits(struct form_value *v)
{
    enum { LIST_ITEMS_MAX = 100 };
    TRY(form_set_value(v, json_array()));
    for (struct bytes text = v->text; text.n > 0;) {
        const size_t       n = bytes_find(text, ' ');
        const struct bytes word = bytes_slice(text, 0, n);
        if (n > 0 && json_array_append_new(
                         v->json, parse_complaint_row_or_evidence_number(v->field->key, word)) != 0)
            return refuse_field_unless_valid(v, false);
        text = bytes_slice(text, n < text.n ? n + 1 : n, text.n);
    }
    return refuse_field_unless_valid(v, json_array_size(v->json) <= LIST_ITEMS_MAX);
}

static enum gz_err check_case_number(struct form_value *v)
{
    TRY(check_plain_text(v));
    return refuse_field_unless_valid(v, case_number_find(v->text).n == v->text.n);
}

static enum gz_err refuse_unexpected_field(struct form_value *v)
{
    return form_reject_value(v, "该节点无此项，请勿填写");
}

/* Every field that a docket entry form can have. `kind` is the type of input control on the web
 * page. The caller limits the length of the field `text` and stores it. */
// clang-format off
static const struct docket_field_spec {
    const char       *kind;
    struct form_field field;
} member_rows[] = {
    {"time", {"time", "时间", .type = TYPED_HOUR}},
    {"choice", {"party", "当事人", TYPED_WHOLE, .max = DOCKET_NUMBER_MAX, .check = read_party_field,
                .error_message = "请填写该节点所涉当事人的序号，从 1 起"}},
    {"number", {"thing", "财产序号", TYPED_WHOLE, .max = DOCKET_NUMBER_MAX, .check = check_asset_number,
                .error_message = "请填写保全申请中的序号；解除保全的，须为已保全的财产"}},
    {"choice", {"result", "结果", TYPED_TEXT, .check = check_outcome_is_allowed_for_entry,
                .error_message = "请从该节点的可选结果中选择一项"}},
    {"text", {"case_number", "案号", TYPED_TEXT, .max = CASE_NUMBER_SIZE, .check = check_case_number,
              .error_message = "请照文书填写，如（2027）鲁99民终1号"}},
    {"choice", {"paper", "所送达的文书", TYPED_WHOLE, .max = DOCKET_NUMBER_MAX,
                .check = store_field_as_integer}},
    {"date", {"until", "截止日期", TYPED_ANY_DAY, .check = check_deadline_field,
              .error_message = "格式应为 2027-03-05，且不早于该节点的日期"}},
    {"number", {"days", "履行期限（生效后日数）", TYPED_WHOLE, .max = DOCKET_DAYS_MAX,
                .check = store_field_as_integer}},
    {"text", {"room", "法庭", TYPED_TEXT, .max = CASE_ROOM_MAX, .check = check_plain_text,
              .error_message = "内容过长或含有不可见字符"}},
    {"text", {"judge", "承办法官", TYPED_TEXT, .max = CASE_JUDGE_MAX, .check = check_plain_text,
              .error_message = "内容过长或含有不可见字符"}},
    {"text", {"panel", "合议庭", TYPED_TEXT, .max = PANEL_TEXT_MAX, .check = check_panel,
              .error_message = "须为包括承办法官在内的三、五或七人，"
                               "如“审判长张三、审判员李四、人民陪审员王五”"}},
    {"text", {"court", "受移送法院", TYPED_TEXT, .max = CASE_COURT_MAX, .check = check_plain_text,
              .error_message = "内容过长或含有不可见字符"}},
    {"date", {"came_on", "传票送达日期", TYPED_DAY, .check = check_summons_not_before_filing}},
    {"choice", {"way", "送达方式", TYPED_TEXT, .check = read_service_method,
                .error_message = "请从直接、邮寄、电子、公告中选择一项"}},
    {"date", {"published_on", "公告刊登日期", TYPED_DAY, .check = check_no_day_of_service}},
    {"text", {"rows", "起诉状行号", TYPED_LONG, .check = parse_list_of_disputed_rows_or_exhibits,
              .error_message = "格式应为 D5 D6，以空格分隔"}},
    {"text", {"items", "证据序号", TYPED_LONG, .check = parse_list_of_disputed_rows_or_exhibits,
              .error_message = "请填写证据序号，以空格分隔"}},
    {"text", {"reason", "代为或提前裁判的理由", TYPED_TEXT, .max = DOCKET_REASON_MAX}},
    {"text", {"text", "说明", TYPED_LONG, .max = UINT_MAX}},
};
// clang-format on

static bool form_has_field_key(const struct docket_entry_form *f, const char *key)
{
    return word_is_in_list(f->required_fields, key) || word_is_in_list(f->optional_fields, key) ||
           strcmp(key, "text") == 0;
}

/* A service names its paper if the case has several, and an appeal against a judgment ends with a
 * result. Periods and sums follow from both. */
static bool is_field_needed(const struct docket_form_context *r, const char *key)
{
    const enum docket_entry_code code = docket_code_from_name(r->form->code);
    if (word_is_in_list(r->form->required_fields, key)) return true;
    if (code == DOCKET_APPEAL_DECISION && strcmp(key, "result") == 0) return is_judged(r);
    if (strcmp(key, "paper") != 0 || !form_has_field_key(r->form, key)) return false;
    DEFER(json_unref) json_t *papers = decision_papers_choices(r->court_case->progress, code);
    return papers != NULL;
}

const struct form_field *docket_form_field_at(size_t i)
{
    return i < COUNT_OF(member_rows) ? &member_rows[i].field : NULL;
}

/* --- validating the docket entry's date ------------------------------------------------------- */

/* Returns the earliest date allowed for a docket entry: that of its prerequisite step, or else of
 * the docket's first entry. Only a preservation (freeze) of assets may predate the suit, by up to a
 * year. */
static int64_t earliest_allowed_entry_day(const struct docket_form_context *r)
{
    enum { BEFORE_SUIT_DAYS = 366 };
    const docket_code_set after = r->form->prerequisite_codes == NULL
                                      ? 0
                                      : docket_code_mask_of_names(r->form->prerequisite_codes);
    int64_t               day = INT64_MAX;
    DOCKET_EACH(entry, &r->court_case->progress->docket) {
        if (after != 0 ? !docket_entry_has_code(entry, after)
                       : entry != r->court_case->progress->docket.entries)
            continue;
        const int64_t own = date_to_days(docket_entry_event_date(entry));
        if (own < day) day = own;
    }
    return strcmp(r->form->code, "preserved") == 0 ? day - BEFORE_SUIT_DAYS : day;
}

/* Checks the entry's date. Only a hearing may be in the future. */
static enum gz_err check_docket_entry_date(struct form_value *v)
{
    struct docket_form_context *r = v->form->ctx;
    r->entry_date = date_of_days((int32_t)v->number);
    if (v->number - date_to_days(r->court_case->today) > DOCKET_AHEAD_DAYS_MAX)
        return form_reject_value(v, "距今过远，请核对年份");
    return v->number < earliest_allowed_entry_day(r)
               ? form_reject_value(v, "早于收件日期或前序节点，请核对")
               : GZ_OK;
}

/* Periods run from the day of a service, so it is typed from its receipt. A publication has its own
 * day instead. */
static bool may_default_to_today(const struct docket_entry_form *f, const json_t *input)
{
    const enum docket_entry_code code = docket_code_from_name(f->code);
    if ((SERVICE_CODES & DOCKET_BIT_OF(code)) == 0) return code != DOCKET_HEARING;
    return json_member_bytes(input, "published_on").n > 0 ||
           service_method_from_text(json_member_str(input, "way")) == SERVICE_PUBLICATION;
}

static void read_entry_date_field(struct form *form, struct docket_form_context *r)
{
    const bool                is_hearing = strcmp(r->form->code, "hearing") == 0;
    const json_t             *input = form->body, *on = json_object_get(input, "on");
    char                      text[DATE_TEXT_SIZE];
    DEFER(json_unref) json_t *today =
        json_pack("{s:s}", "on", date_encode(r->court_case->today, text));
    if (may_default_to_today(r->form, input) &&
        (on == NULL || (json_is_string(on) && form_trim_whitespace(json_string_bytes(on)).n == 0)))
        form->body = today;
    r->is_date_typed = form->body == input;
    form_read_field(form, &(struct form_field){"on", "日期", is_hearing ? TYPED_ANY_DAY : TYPED_DAY,
                                               .check = check_docket_entry_date});
    form->body = input;
}

enum gz_err docket_form_parse_input(const struct docket_entry_form        *f,
                                    const struct docket_form_case_context *c, const json_t *input,
                                    json_t **fields, struct buf *why)
{
    struct docket_form_context   r = {.form = f, .court_case = c, .entry_date = c->today};
    DEFER(form_fini) struct form form = {
        .body = input, .today = c->today, .ctx = &r, .accepts_json_integers = true};
    read_entry_date_field(&form, &r);
    for (const struct docket_field_spec *m = member_rows; m < member_rows + COUNT_OF(member_rows);
         m++) {
        struct form_field field = m->field;
        if (!form_has_field_key(f, field.key))
            field = (struct form_field){field.key, field.label, .check = refuse_unexpected_field};
        field.is_optional = !is_field_needed(&r, field.key);
        form_read_field(&form, &field);
    }
    TRY(form_finish_and_report_errors(&form, why));
    const char *hour = json_member_str(form.values, "time");
    json_t     *when = json_sprintf("%sT%s:00.000+08:00", json_member_str(form.values, "on"),
                                    hour[0] == 0 ? "00:00" : hour);
    TRY(json_put(form.values, "when", when));
    json_object_del(form.values, "on");
    json_object_del(form.values, "time");
    json_object_del(form.values, "text");
    *fields = json_incref(form.values);
    return GZ_OK;
}

/* --- encoding the docket entry forms as JSON for the web page --------------------------------- */

static json_t *party_choices_json(const struct docket_form_context *r)
{
    json_t       *choices = json_array();
    const json_t *one;
    size_t        i;
    json_array_foreach(r->court_case->parties_json, i, one) {
        char room[TEXT_U64_SIZE];
        if (is_party_allowed_in_docket_entry(r, i + 1))
            (void)json_array_append_new(
                choices,
                json_pack("{s:s, s:o}", "value", text_of_u64(i + 1, room), "label",
                          case_participant_display_name(r->court_case->parties_json, one)));
    }
    return choices;
}

static json_t *outcome_choices_json(const struct docket_form_context *r)
{
    json_t *choices = json_array();
    for (const char *rest = allowed_results(r); rest[0] != 0;) {
        const size_t n = strcspn(rest, " ");
        json_t      *value = json_stringn(rest, n);
        const char  *label =
            docket_outcome_label(docket_outcome_from_name(json_string_value(value)));
        (void)json_array_append_new(choices,
                                    json_pack("{s:o, s:s}", "value", value, "label", label));
        rest += n + (rest[n] != 0);
    }
    return choices;
}

static json_t *service_method_choices_json(void)
{
    json_t *choices = json_array();
    for (enum service_method method = SERVICE_DIRECT; method < SERVICE_METHODS; method++)
        (void)json_array_append_new(choices,
                                    json_pack("{s:s, s:s}", "value", service_method_name(method),
                                              "label", service_method_label(method)));
    return choices;
}

static json_t *form_fields_json(const struct docket_form_context *r)
{
    const struct court_case_progress *progress = r->court_case->progress;
    const enum docket_entry_code      code = docket_code_from_name(r->form->code);
    const bool was_remanded = remand_find_newest_in_docket(&progress->docket).remand_entry != NULL;
    json_t    *fields = json_array();
    for (const struct docket_field_spec *m = member_rows; m < member_rows + COUNT_OF(member_rows);
         m++) {
        const struct form_field *f = &m->field;
        if (!form_has_field_key(r->form, f->key)) continue;
        const bool is_paper = strcmp(f->key, "paper") == 0;
        json_t    *papers = is_paper ? decision_papers_choices(progress, code) : NULL;
        if ((is_paper && papers == NULL) ||
            (f->check == check_case_number && code == DOCKET_ACCEPTED && !was_remanded))
            continue;
        json_t *choices = is_paper                                         ? papers
                          : f->check == read_party_field                   ? party_choices_json(r)
                          : f->check == check_outcome_is_allowed_for_entry ? outcome_choices_json(r)
                          : f->check == read_service_method ? service_method_choices_json()
                                                            : NULL;
        (void)json_array_append_new(fields,
                                    json_pack("{s:s, s:s, s:s, s:b, s:o*}", "name", f->key, "label",
                                              f->label, "kind", m->kind, "is_needed",
                                              is_field_needed(r, f->key), "choices", choices));
    }
    return fields;
}

/* Returns the title of a docket entry form. It is normally the label of the docket code, but a few
 * forms have their own title because the label would not make clear what is being entered. */
static const char *form_label(const struct docket_entry_form   *f,
                              const struct court_case_progress *c)
{
    static const char *const labels[][2] = {
        {"accepted", "变更审理程序"},  {"appeal", "收到上诉状"}, {"enforcement", "执行立案"},
        {"dismissed", "裁定驳回起诉"}, {"finding", "法官认定"},  {"joined", "恢复列为被告"},
        {"notice", "其他文书"}};
    if (strcmp(f->code, "accepted") == 0 && c->appeal_result == RESULT_REMANDED) return "重审立案";
    for (size_t i = 0; i < COUNT_OF(labels); i++)
        if (strcmp(labels[i][0], f->code) == 0) return labels[i][1];
    return docket_code_label(docket_code_from_name(f->code));
}

json_t *docket_available_forms_json(const struct docket_form_case_context *c,
                                    unsigned excluded_flags, docket_code_set allowed_codes)
{
    json_t *list = json_array();
    for (const struct docket_entry_form *f = forms; f < forms + COUNT_OF(forms); f++) {
        const struct docket_form_context r = {.form = f, .court_case = c};
        if ((f->flags & excluded_flags) != 0 ||
            docket_form_blocking_reason(f, c->progress) != NULL ||
            (allowed_codes >> docket_code_from_name(f->code) & 1) == 0)
            continue;
        (void)json_array_append_new(list, json_pack("{s:s, s:s, s:b, s:o}", "code", f->code,
                                                    "label", form_label(f, c->progress),
                                                    "needs_paper", (f->flags & FORM_NEEDS_PDF) != 0,
                                                    "fields", form_fields_json(&r)));
    }
    return list;
}
