#include "app/litigation/correction/correct_suit.h"

#include <string.h>

#include "app/litigation/correction/collateral_form.h"
#include "app/litigation/correction/suit_correction_builder.h"
#include "app/litigation/draft/shrink_oversized_evidence_file.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/loan_paper.h"
#include "base/beijing.h"
#include "base/identity_document.h"
#include "base/refusal.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/security_wording.h"
#include "litigation/suit_check_rules.h"

static struct party_namesake_suffix name_suffix_to_distinguish_defendant(
    const struct suit_correction_builder *x)
{
    return defendant_disambiguating_suffix(json_object_get(x->next_draft.suit, "defendants"),
                                           x->party);
}

static json_t *display_name_of_defendant_being_edited(const struct suit_correction_builder *x)
{
    return json_sprintf("%s%s", defendant_name(x->party),
                        name_suffix_to_distinguish_defendant(x).text);
}

/* --- correcting a single field of a defendant or of the suit ---------------------------------- */

/* Checks an identity number or credit code. A wrong check digit sets *is_as_printed, and is
 * accepted only if the user confirms that the identity document prints the number that way. */
static enum gz_err check_id_or_credit_code(const struct suit_correction_builder *x,
                                           const char *member, const char *number,
                                           bool *is_as_printed)
{
    const bool             is_code = strcmp(member, "credit_code") == 0;
    const enum check_digit found =
        is_code ? credit_code_check(bytes_str(number))
                : identity_document_check(DOCUMENTS, bytes_str(number), x->next_draft.today);
    *is_as_printed = found == CHECK_DIGIT_WRONG;
    if (check_digit_passes(found) ||
        (*is_as_printed && correction_form_value(x, "as_printed")[0] != 0))
        return GZ_OK;
    if (*is_as_printed)
        return refuse(x->why, GZ_MALFORMED,
                      "号码校验位有误：请对照证件逐位核对。确与证件一致的，请选择“与证件一致，"
                      "按原样录入”");
    return refuse(x->why, GZ_MALFORMED,
                  is_code ? "统一社会信用代码应为 18 位数字和大写字母：请对照营业执照核对"
                          : "证件号码无效，位数或出生日期有误：请对照证件核对");
}

static enum gz_err check_corrected_id_number(const struct suit_correction_builder *x,
                                             bool                                 *is_as_printed)
{
    const json_t *other =
        next_draft_find_defendant(&x->next_draft, correction_form_value(x, "value"));
    TRY(check_id_or_credit_code(x, x->fact->suit_field, correction_form_value(x, "value"),
                                is_as_printed));
    if (*is_as_printed && x->request->files_n == 0)
        return refuse(x->why, GZ_MALFORMED, "按原样录入的，请上传证件照片或扫描件作为证明材料");
    /* Refuse an identity number that another defendant has. The number of a shop's operator or a
     * firm's head is exempt, because that person may also be sued himself. */
    if (other == NULL || other == x->party || strchr(x->fact->suit_field, '/') != NULL ||
        strcmp(defendant_id_number_or_name(other), correction_form_value(x, "value")) != 0)
        return GZ_OK;
    return refuse(x->why, GZ_MALFORMED, "该号码属于另一被告：确为同一人的，请点击“不列为被告”");
}

static enum gz_err correct_party_record(const struct suit_correction_builder *x,
                                        const struct voucher_record          *record)
{
    const struct manual_record_context entering = correction_make_manual_record_context(x);
    char                               reason[CORRECTION_REASON_SIZE], id[ENTRY_ID_SIZE + 1];

    struct entered_correction c = {.record = record->id,
                                   .field = bytes_str(x->fact->record_field),
                                   .value = bytes_str(correction_form_value(x, "value")),
                                   .reason = bytes_str(correction_format_reason(x, reason)),
                                   .proof = x->request->files[0]};
    TRY(enter_correction(&entering, &c, id, x->why));
    x->litigation->on_new_records(x->litigation->ctx);
    /* A shop without a trade name is recorded under its operator's name, so its `name` field must
     * be corrected too. */
    if (strcmp(x->fact->suit_field, "operator/name") != 0 ||
        json_object_get(x->party, "name") != NULL)
        return GZ_OK;
    c.field = BYTES_LIT("name");
    c.proof = (struct bytes){0};
    TRY(enter_correction(&entering, &c, id, x->why));
    x->litigation->on_new_records(x->litigation->ctx);
    return GZ_OK;
}

/* Whether a corrected value must be written to the party's evidence record. That is not so if the
 * record already has the value, or if it is a landline number, because records accept only mobile
 * numbers. */
static bool should_correct_party_record(const struct suit_correction_builder *x,
                                        const struct voucher_record          *record)
{
    const char *value = correction_form_value(x, "value");
    return record != NULL && x->fact->record_field != NULL &&
           (x->fact->type != TYPED_PHONE || value[0] == '1') &&
           !bytes_eq(loan_field_value(&x->next_draft.facts, record, x->fact->record_field),
                     bytes_str(value));
}

static enum gz_err store_corrected_party_or_suit_field(struct suit_correction_builder *x,
                                                       const json_t                   *before,
                                                       bool is_invalid_number_confirmed)
{
    const struct correctable_party_or_suit_field *f = x->fact;
    const char                                   *kind = json_member_str(x->party, "kind");
    json_t                                       *value = json_object_get(x->values, "value");
    char                                          proof[ENTRY_ID_SIZE + 1];
    const char *suit_row = strcmp(f->suit_field, "court") == 0 ? "" : "D1";
    if (x->request->files_n > 0)
        TRY(correction_record_uploaded_file(x, "other", "", x->request->files[0], proof));
    if (is_invalid_number_confirmed) TRY(correction_add_step_setting_field(x, "as_printed", value));
    if (f->type == TYPED_PHONE && strcmp(kind, "firm") == 0)
        TRY(correction_add_step_setting_field(x, "head/phone", value));
    TRY(correction_add_step_setting_field(x, f->suit_field, value));
    TRY(correction_set_summary(
        x,
        (struct correction_summary){
            f->history_category,
            x->party == NULL ? suit_row : complaint_form_row_for_party_kind(kind),
            x->party == NULL ? json_string(f->label)
                             : json_sprintf("被告%s%s的%s", defendant_name(x->party),
                                            name_suffix_to_distinguish_defendant(x).text, f->label),
            correction_field_display_text(x->form.fields, before),
            json_sprintf("%s%s", json_string_value(value),
                         is_invalid_number_confirmed ? "（按原样录入）" : ""),
            correction_history_key_for_field(x, f->suit_field)}));
    /* The correction history identifies a defendant by his identity number. If that is the
     * corrected field, use the new number. */
    const bool  is_key = f->type == TYPED_NUMBER && strchr(f->suit_field, '/') == NULL;
    const char *key = x->party == NULL ? "" : defendant_id_number_or_name(x->party);
    return correction_set_corrected_field_name(x, is_key ? json_string_value(value) : key,
                                               f->suit_field);
}

/* Supplements and motions must go to the court that has the suit. */
static enum gz_err check_corrected_court(const struct suit_correction_builder *x)
{
    const struct litigation_context           *l = x->litigation;
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &s);
    struct suit_at_court                       at_court;
    if (!bytes_ends(bytes_str(correction_form_value(x, "value")), BYTES_LIT("法院")))
        return refuse(x->why, GZ_MALFORMED, "请填写法院全称，例如“云汀市青棠区人民法院”");
    const enum gz_err e = suit_get_newest_of_loan(l->db, x->next_draft.facts.matter_id, &s);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(suit_at_court_read(l, &loaded, &at_court));
    if (!at_court.has_arrived || suit_at_court_is_over(&at_court)) return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "法院已收到本案，不能更正受诉法院：请申请移送，或撤诉后重新起诉");
}

static enum gz_err correct_party_or_suit_field(struct suit_correction_builder *x)
{
    const json_t *before =
        json_path_get(x->party != NULL ? x->party : x->next_draft.suit, x->fact->suit_field);
    const json_t *value = json_object_get(x->values, "value");
    bool          is_as_printed = false;
    if (x->request->files_n > 1)
        return refuse(x->why, GZ_MALFORMED, "证明材料只能上传一个文件：其余请在“证据”中补充");
    if (strcmp(x->fact->suit_field, "court") == 0) TRY(check_corrected_court(x));
    if (x->fact->type == TYPED_NUMBER) TRY(check_corrected_id_number(x, &is_as_printed));
    if (json_equal(is_as_printed ? json_object_get(x->party, "as_printed") : before, value))
        return correction_refuse_as_unchanged(x);
    const struct voucher_record *record =
        x->party == NULL ? NULL : next_draft_party_record(&x->next_draft, x->party);
    if (should_correct_party_record(x, record) && !is_as_printed)
        return correct_party_record(x, record);
    return store_corrected_party_or_suit_field(x, before, is_as_printed);
}

/* --- adding and removing defendants ----------------------------------------------------------- */

static const char *defendant_role_label(const json_t *defendant)
{
    const char *role = json_member_str(defendant, "role");
    return strcmp(role, "borrower") == 0    ? "借款人"
           : strcmp(role, "guarantor") == 0 ? "保证人"
                                            : "抵押人或出质人";
}

static enum gz_err build_defendant_from_form(const struct suit_correction_builder *x, json_t **out)
{
    const char *kind = correction_form_value(x, "kind");
    const bool  is_person = strcmp(kind, "person") == 0, is_firm = strcmp(kind, "firm") == 0;
    const char *member = is_person ? "id_number" : "credit_code";
    json_t     *number = json_object_get(x->values, "number");
    bool        is_as_printed = false;
    TRY(correction_check_list_below_item_limit(x,
                                               json_object_get(x->next_draft.suit, "defendants")));
    TRY(check_id_or_credit_code(x, member, json_string_value(number), &is_as_printed));
    if (!is_person && correction_form_value(x, "head")[0] == 0)
        return refuse(x->why, GZ_MALFORMED, "“法定代表人”未填写：请填写法定代表人或经营者的姓名");
    if (json_equal(number, json_path_get(x->next_draft.suit, "plaintiff/credit_code")))
        return refuse(x->why, GZ_MALFORMED, "该号码为原告的信用代码：请对照被告的营业执照核对");
    json_t *d = *out = TYPED_MEMBERS(x, "role", "kind", "name", "address", "phone");
    json_object_set(d, member, number);
    json_object_set_new(d, "sued", json_true());
    if (is_as_printed) json_object_set(d, "as_printed", number);
    if (is_person) return GZ_OK;
    json_t *head = json_pack("{s:s, s:O*}", "name", correction_form_value(x, "head"), "phone",
                             json_object_get(x->values, "phone"));
    return json_put(d, is_firm ? "head" : "operator", head);
}

/* Adds the defendant to the suit. Takes ownership of `role_description`. */
static enum gz_err add_defendant_to_suit(struct suit_correction_builder *x, json_t *defendant,
                                         json_t *role_description)
{
    DEFER(json_unref) json_t *owned = role_description;
    const char               *number = correction_form_value(x, "number");
    if (owned == NULL) return GZ_MEMORY;
    TRY(correction_append_edit_step(x,
                                    json_pack("{s:s, s:O}", "party", number, "joins", defendant)));
    json_t *after = json_sprintf("%s；%s，住所地%s%s%s", json_string_value(owned), number,
                                 correction_form_value(x, "address"),
                                 correction_form_value(x, "phone")[0] != 0 ? "，电话" : "",
                                 correction_form_value(x, "phone"));
    TRY(correction_set_summary(
        x, (struct correction_summary){
               "party", complaint_form_row_for_party_kind(correction_form_value(x, "kind")),
               json_sprintf("被告%s", defendant_name(defendant)), json_string(""), after,
               json_sprintf("%s/joins", number)}));
    return correction_set_corrected_field_name(x, number, "joins");
}

static enum gz_err add_defendant_by_hand(struct suit_correction_builder *x)
{
    DEFER(json_unref) json_t *d = NULL;
    TRY(build_defendant_from_form(x, &d));
    if (next_draft_find_defendant(&x->next_draft, correction_form_value(x, "number")) != NULL)
        return refuse(x->why, GZ_MALFORMED, "该当事人已是被告：如需修改其信息，请点击“更正”");
    return add_defendant_to_suit(x, d, json_string(defendant_role_label(d)));
}

struct ground_to_inherit {
    const char *role;
    json_t     *guarantee;
};

/* A further heir gets the ground of the original party, and nothing that the first heir signed. */
static struct ground_to_inherit find_ground_to_inherit(const json_t *defendant)
{
    json_t                  *party = (json_t *)(uintptr_t)defendant;
    struct ground_to_inherit own = {.role = ""}, before = {0};
    (void)json_unpack(party, "{s?s, s?o, s?{s?s, s?o}}", "role", &own.role, "guarantee",
                      &own.guarantee, "stands_for", "debtor_role", &before.role, "debtor_guarantee",
                      &before.guarantee);
    if (before.role == NULL) return own;
    if (before.guarantee == NULL && strcmp(before.role, "guarantor") == 0)
        before.guarantee = own.guarantee;
    return before;
}

/* Adds a successor, such as an heir, who takes over the role and guarantee of the defendant
 * concerned. If that defendant is himself a successor, the new one is a further heir of the same
 * original party. */
static enum gz_err add_successor_defendant(struct suit_correction_builder *x)
{
    DEFER(json_unref) json_t *d = NULL;
    const json_t             *known =
        next_draft_find_defendant(&x->next_draft, correction_form_value(x, "number"));
    const char               *other = json_member_str(json_object_get(known, "stands_for"), "name");
    const json_t             *earlier = json_object_get(x->party, "stands_for");
    DEFER(json_unref) json_t *label = display_name_of_defendant_being_edited(x);
    if (label == NULL) return GZ_MEMORY;
    const char *name =
        earlier != NULL ? json_member_str(earlier, "name") : json_string_value(label);
    TRY(build_defendant_from_form(x, &d));
    if (known == x->party)
        return refuse(x->why, GZ_MALFORMED, "该号码为其本人的号码：请填写其债务的承担人");
    if (other[0] != 0 && strcmp(other, name) != 0)
        return refuse(x->why, GZ_CONFLICT,
                      "该当事人已承担另一人的债务，起诉状中一名被告只能承担一人的债务："
                      "请由其承担借款人的债务，对另一人点击“不列为被告”，"
                      "并在“文书”中添加补充内容说明；仍无法表述清楚的，请由律师起草");
    const char                    *own_role = json_member_str(known, "role");
    const struct ground_to_inherit ground = find_ground_to_inherit(x->party);
    if (strcmp(own_role, "borrower") != 0) TRY(json_put(d, "role", json_string(ground.role)));
    if (json_object_get(known, "guarantee") == NULL && strcmp(own_role, "guarantor") != 0)
        (void)json_object_set(d, "guarantee", ground.guarantee);
    json_object_set_new(d, "stands_for",
                        json_pack("{s:s, s:s, s:s}", "name", name, "why",
                                  correction_form_value(x, "cause"), "on",
                                  correction_form_value(x, "on")));
    DEFER(json_unref) json_t *cause =
        correction_field_display_text(x->form.fields, json_object_get(x->values, "cause"));
    return add_defendant_to_suit(x, d,
                                 json_sprintf("承担%s的债务（%s，%s）", name,
                                              correction_form_value(x, "on"),
                                              json_string_value(cause)));
}

static bool is_among_owners(const json_t *defendant, struct bytes owners)
{
    if (defendant_matches_name(defendant, owners)) return true;
    for (struct bytes one; security_wording_take_owner(&owners, &one);)
        if (defendant_matches_name(defendant, one)) return true;
    return false;
}

/* Notes in the step just added that the person or the collateral was entered by mistake. The
 * complaint then neither names it nor reserves a right. */
static bool note_mistake_in_last_step(const struct suit_correction_builder *x)
{
    json_t *step = json_array_get(x->edit_steps, json_array_size(x->edit_steps) - 1);
    return correction_form_value(x, "mistake")[0] != 0 &&
           json_object_set(step, "is_mistaken", json_true()) == 0;
}

static enum gz_err check_party_removable(const struct suit_correction_builder *x)
{
    size_t borrowers = 0;
    JSON_EACH(other, json_object_get(x->next_draft.suit, "collateral"))
        if (is_among_owners(x->party, json_member_bytes(other, "owner")))
            return refuse(x->why, GZ_CONFLICT, "仍在对该被告的担保物主张权利：请先删除该担保物");
    JSON_EACH(other, json_object_get(x->next_draft.suit, "defendants"))
        borrowers += other != x->party && strcmp(json_member_str(other, "role"), "borrower") == 0;
    /* A borrower's successor may always be removed, because the original borrower then becomes a
     * defendant again. */
    if (borrowers > 0 || strcmp(json_member_str(x->party, "role"), "borrower") != 0 ||
        json_object_get(x->party, "stands_for") != NULL)
        return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "该被告是唯一的借款人，必须列为被告。已死亡或注销的，"
                  "请点击“已死亡或注销，变更被告”；仅起诉保证人的，请由律师起草");
}

static enum gz_err exclude_party_from_suit(struct suit_correction_builder *x)
{
    TRY(check_party_removable(x));
    TRY(correction_add_step_setting_field(x, "sued", json_false()));
    const bool is_mistaken = note_mistake_in_last_step(x);
    TRY(correction_set_summary(
        x, (struct correction_summary){
               "party", complaint_form_row_for_party_kind(json_member_str(x->party, "kind")),
               json_sprintf("%s%s%s", defendant_role_label(x->party), defendant_name(x->party),
                            name_suffix_to_distinguish_defendant(x).text),
               json_string("列为被告"),
               json_string(is_mistaken ? "不列为被告（录入有误）" : "不列为被告"),
               correction_history_key_for_field(x, "sued")}));
    return correction_set_corrected_field_name(x, defendant_id_number_or_name(x->party), "sued");
}

static enum gz_err restore_excluded_party(struct suit_correction_builder *x)
{
    const char   *key = correction_raw_request_value(x, "party");
    const json_t *left = NULL;
    JSON_EACH(correction, x->next_draft.corrections)
        if (strcmp(json_member_str(correction, "party"), key) == 0 &&
            strcmp(json_member_str(correction, "member"), "sued") == 0)
            left = correction;
    if (left == NULL || x->party != NULL) return correction_refuse_concurrent_edit(x);
    TRY(correction_append_edit_step(
        x, json_pack("{s:s, s:s, s:b}", "party", key, "member", "sued", "value", true)));
    return correction_set_summary(
        x, (struct correction_summary){"party", json_member_str(left, "row"),
                                       json_incref(json_object_get(left, "name")),
                                       json_string("不列为被告"), json_string("列为被告"),
                                       json_incref(json_object_get(left, "slot"))});
}

/* --- correcting guarantees, collateral and requests to freeze assets -------------------------- */

static enum gz_err correct_guarantee(struct suit_correction_builder *x)
{
    const json_t             *before = json_object_get(x->party, "guarantee");
    DEFER(json_unref) json_t *label = display_name_of_defendant_being_edited(x);
    if (label == NULL) return GZ_MEMORY;
    const char *name = json_string_value(label),
               *demanded = correction_form_value(x, "demanded_on");
    DEFER(json_unref) json_t *g =
        TYPED_MEMBERS(x, "mode", "title", "signed_on", "months", "max", "demanded_on");
    if (json_object_get(g, "title") == NULL)
        (void)json_object_set(g, "title", json_path_get(x->next_draft.suit, "contract/title"));
    if (demanded[0] != 0 && strcmp(demanded, correction_form_value(x, "signed_on")) < 0)
        return refuse(x->why, GZ_MALFORMED, "“请求日”早于签订日：请核对这两个日期");
    if (json_equal(before, g) && x->request->files_n == 0) return correction_refuse_as_unchanged(x);
    TRY(correction_add_files_as_evidence(
        x, json_pack("{s:s, s:s}", "kind", "guarantee", "about", name),
        correction_form_value(x, "signed_on")));
    TRY(correction_add_step_setting_field(x, "guarantee", g));
    TRY(correction_set_summary(
        x, (struct correction_summary){"guarantee", "D14", json_sprintf("%s的保证合同", name),
                                       correction_form_display_text("guarantee", before),
                                       correction_append_file_count_to_text(
                                           x, correction_form_display_text("guarantee", g)),
                                       correction_history_key_for_field(x, "guarantee")}));
    return correction_set_corrected_field_name(x, defendant_id_number_or_name(x->party),
                                               "guarantee");
}

/* Removes the evidence that staff uploaded when they added or later edited this item of collateral
 * or this cost. */
static enum gz_err remove_evidence_of_collateral_or_cost(const struct suit_correction_builder *x,
                                                         const json_t                         *item)
{
    const json_t *slot =
        json_object_get(suit_manual_edit_that_added_item(x->next_draft.corrections, item), "slot");
    JSON_EACH(correction, x->next_draft.corrections) {
        if (!json_equal(json_object_get(correction, "slot"), slot)) continue;
        JSON_EACH(step, json_object_get(correction, "steps"))
            if (json_is_true(json_path_get(step, "add/is_added")))
                TRY(correction_add_step_editing_list(x, "evidence", "drop",
                                                     json_object_get(step, "add")));
    }
    return GZ_OK;
}

static enum gz_err remove_collateral_from_suit(struct suit_correction_builder *x)
{
    json_t *asset;
    TRY(correction_find_list_item_named_in_request(
        x, json_object_get(x->next_draft.suit, "collateral"), &asset));
    TRY(correction_add_step_editing_list(x, "collateral", "drop", asset));
    (void)note_mistake_in_last_step(x);
    TRY(remove_evidence_of_collateral_or_cost(x, asset));
    return correction_set_summary(
        x,
        (struct correction_summary){"security", "D11", json_string("担保物"),
                                    correction_form_display_text("thing", asset), json_string(""),
                                    correction_history_key_for_list_item(x, asset)});
}

/* Replaces one field of the suit with the values entered in a correction form, or removes the field
 * if `values` is empty. Takes ownership of `values`. */
static enum gz_err replace_suit_field_with_form_values(struct suit_correction_builder *x,
                                                       const char *member, const char *form,
                                                       const char *name, json_t *values)
{
    DEFER(json_unref) json_t *owned = values;
    const json_t             *before = json_object_get(x->next_draft.suit, member);
    json_t                   *after = json_object_size(owned) == 0 ? NULL : owned;
    if (before == NULL && after == NULL) return correction_refuse_concurrent_edit(x);
    if (json_equal(before, after)) return correction_refuse_as_unchanged(x);
    TRY(correction_add_step_setting_field(x, member, after));
    return correction_set_summary(
        x, (struct correction_summary){"security", "C2", json_string(name),
                                       correction_form_display_text(form, before),
                                       correction_form_display_text(form, after),
                                       correction_history_key_for_field(x, member)});
}

static enum gz_err correct_pre_suit_asset_freeze(struct suit_correction_builder *x)
{
    return replace_suit_field_with_form_values(x, "preserved", "preserved", "诉前保全",
                                               TYPED_MEMBERS(x, "court", "on", "case_no"));
}

static enum gz_err correct_asset_freeze_request(struct suit_correction_builder *x)
{
    return replace_suit_field_with_form_values(x, "preserve", "property", "财产保全申请",
                                               TYPED_MEMBERS(x, "property"));
}

/* --- correcting the suit's evidence and costs ------------------------------------------------- */

static json_t *name_of_evidence(const json_t *item)
{
    DEFER(json_unref) json_t *shown =
        evidence_display_name(json_member_str(item, "kind"), json_member_str(item, "about"));
    return shown == NULL ? NULL : json_sprintf("证据：%s", json_string_value(shown));
}

/* Adds uploaded evidence. Each addition is listed as a separate correction, so that it can be
 * removed separately. */
static enum gz_err add_evidence_by_hand(struct suit_correction_builder *x)
{
    DEFER(json_unref) json_t *item = TYPED_MEMBERS(x, "kind", "about", "called", "proves");
    const char               *kind = correction_form_value(x, "kind"),
               *proves = correction_form_value(x, "proves");
    const struct bytes about = bytes_str(correction_form_value(x, "about"));
    if (evidence_kind_is_of_party(kind) && about.n == 0)
        return refuse(x->why, GZ_MALFORMED, "该类证据须写明属于哪位被告：请选择“所涉当事人”");
    if (evidence_kind_is_of_party(kind)) TRY(collateral_form_check_owner(x, about));
    /* If the user said what the evidence proves but gave no title, use the name of its kind as the
     * title. The form "slot" does not ask what an item proves, and the evidence list generates the
     * title of such an item. */
    if (proves[0] != 0 && json_object_get(item, "called") == NULL)
        json_object_set_new(item, "called", evidence_display_name(kind, ""));
    if (proves[0] == 0 && strcmp(kind, "other") == 0)
        return refuse(x->why, GZ_MALFORMED, "其他材料须写明证明目的：请在“证据”中点击“补充证据”");
    TRY(correction_add_files_as_evidence(x, json_incref(item), correction_form_value(x, "on")));
    json_t *after = json_sprintf("补充%s%s%s", correction_form_value(x, "called"),
                                 proves[0] != 0 ? "，证明" : "", proves);
    return correction_set_summary(
        x, (struct correction_summary){"evidence", "", name_of_evidence(item), json_string(""),
                                       correction_append_file_count_to_text(x, after), NULL});
}

/* Finds an ID for the requested item of evidence that stays the same across drafts. A reduced-size
 * copy uses its original's ID. A generated exhibit gets an empty ID, because it is recreated for
 * every draft. */
static enum gz_err find_stable_id_of_evidence_item(const struct suit_correction_builder *x,
                                                   struct bytes                         *id)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};

    const struct voucher_record *r = loan_record_by_evidence_number(
        &x->next_draft.facts, bytes_str(correction_raw_request_value(x, "record")));
    if (r == NULL || strcmp(correction_raw_request_value(x, "kind"), "calculation") == 0)
        return correction_refuse_concurrent_edit(x);
    TRY(cited_records_find(&x->next_draft.facts, r, &cited));
    const bool is_copy =
        bytes_eq(voucher_recorded(r, BYTES_LIT("title")), BYTES_LIT(SMALLER_COPY_TITLE));
    const bool is_lasting = cited.n == 0 || loan_paper_is_binding(r);
    *id = is_lasting ? r->id : is_copy ? cited.rows[0]->id : (struct bytes){0};
    return GZ_OK;
}

/* Finds the item of evidence that the correction request names, and returns a new reference in
 * *out. For an automatically selected item, *out is instead a placeholder that marks the item as
 * excluded. */
static enum gz_err find_requested_evidence_item(const struct suit_correction_builder *x,
                                                json_t                              **out)
{
    const char  *about = correction_raw_request_value(x, "about");
    struct bytes id = {0};
    TRY(find_stable_id_of_evidence_item(x, &id));
    DEFER(json_unref) json_t *mark = json_pack(
        "{s:s, s:s*, s:o*, s:b}", "kind", correction_raw_request_value(x, "kind"), "about",
        about[0] != 0 ? about : NULL, "id", json_of_bytes_unless_empty(id), "is_unused", true);
    JSON_EACH(item, json_object_get(x->next_draft.suit, "evidence")) {
        if (json_equal(item, mark)) return correction_refuse_concurrent_edit(x);
        if (json_member_bool(item, "is_added") && bytes_eq(json_member_bytes(item, "id"), id))
            return (*out = json_incref(item)) == NULL ? GZ_MEMORY : GZ_OK;
    }
    *out = json_incref(mark);
    return mark == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err add_edit_excluding_evidence(const struct suit_correction_builder *x,
                                               json_t                               *item)
{
    const bool is_added = json_member_bool(item, "is_added");
    return correction_add_step_editing_list(x, "evidence", is_added ? "drop" : "add", item);
}

/* Excludes an item of evidence from the suit. If this just undoes an earlier manual addition, the
 * correction history shows neither step. */
static enum gz_err exclude_evidence_from_suit(struct suit_correction_builder *x)
{
    DEFER(json_unref) json_t *item = NULL;
    TRY(find_requested_evidence_item(x, &item));
    TRY(add_edit_excluding_evidence(x, item));
    const json_t *first = suit_manual_edit_that_added_item(x->next_draft.corrections, item);
    const bool    is_undone =
        json_member_bool(item, "is_added") && json_array_size(json_object_get(first, "steps")) == 1;
    return correction_set_summary(
        x, (struct correction_summary){
               "evidence", "", name_of_evidence(item), json_string("列为证据"),
               json_string(is_undone ? "" : "不予采用"),
               is_undone ? correction_history_key_for_list_item(x, item) : NULL});
}

static enum gz_err restore_excluded_evidence(struct suit_correction_builder *x)
{
    json_t *mark;
    TRY(correction_find_list_item_named_in_request(
        x, json_object_get(x->next_draft.suit, "evidence"), &mark));
    if (!json_member_bool(mark, "is_unused")) return correction_refuse_concurrent_edit(x);
    TRY(correction_add_step_editing_list(x, "evidence", "drop", mark));
    const bool is_undone =
        json_array_size(json_object_get(
            suit_manual_edit_that_added_item(x->next_draft.corrections, mark), "steps")) == 1;
    return correction_set_summary(
        x, (struct correction_summary){"evidence", "", name_of_evidence(mark),
                                       json_string("不予采用"), json_string("列为证据"),
                                       is_undone ? correction_history_key_for_list_item(x, mark)
                                                 : NULL});
}

static enum gz_err replace_evidence_in_suit(struct suit_correction_builder *x)
{
    DEFER(json_unref) json_t *item = NULL;
    TRY(find_requested_evidence_item(x, &item));
    json_t *like = json_copy(item);
    (void)json_object_del(like, "is_unused");
    TRY(correction_add_files_as_evidence(x, like, correction_form_value(x, "on")));
    TRY(add_edit_excluding_evidence(x, item));
    return correction_set_summary(
        x, (struct correction_summary){
               "evidence", "", name_of_evidence(item), json_string("原文件"),
               correction_append_file_count_to_text(x, json_string("已替换")), NULL});
}

static enum gz_err add_cost_to_suit(struct suit_correction_builder *x)
{
    DEFER(json_unref) json_t  *cost = TYPED_MEMBERS(x, "name", "amount", "date");
    DEFER(buf_fini) struct buf proves = {0};
    struct money               amount;
    const char                *name = correction_form_value(x, "name");
    TRY(correction_check_list_below_item_limit(x, x->next_draft.costs));
    if (suit_cost_is_court_fee(bytes_str(name)))
        return refuse(x->why, GZ_MALFORMED, "法院收取的费用不计入标的额：起诉状已请求由被告负担");
    JSON_EACH(other, x->next_draft.costs)
        if (json_equal(other, cost))
            return refuse(x->why, GZ_MALFORMED, "该笔费用已存在：同日同额的两笔，请合并为一笔");
    TRY(money_decode(bytes_str(correction_form_value(x, "amount")), &amount));
    TRY(buf_add_all(&proves, "原告支出", name));
    TRY(money_add_grouped(amount, &proves));
    TRY(buf_add_str(&proves, "元"));
    json_t *voucher = json_pack("{s:s, s:s+, s:s%}", "kind", "cost", "called", name, "凭证",
                                "proves", proves.p, proves.n);
    TRY(correction_add_files_as_evidence(x, voucher, correction_form_value(x, "date")));
    TRY(correction_add_step_editing_list(x, "costs", "add", cost));
    return correction_set_summary(
        x, (struct correction_summary){"cost", "B5", json_string("费用"), json_string(""),
                                       correction_form_display_text("cost", cost), NULL});
}

static enum gz_err remove_cost_from_suit(struct suit_correction_builder *x)
{
    json_t *cost;
    TRY(correction_find_list_item_named_in_request(x, x->next_draft.costs, &cost));
    TRY(correction_add_step_editing_list(x, "costs", "drop", cost));
    TRY(remove_evidence_of_collateral_or_cost(x, cost));
    return correction_set_summary(
        x, (struct correction_summary){"cost", "B5", json_string("费用"),
                                       correction_form_display_text("cost", cost), json_string(""),
                                       correction_history_key_for_list_item(x, cost)});
}

/* --- adding staff's own sentences to the complaint -------------------------------------------- */

static bool strip_trailing_punctuation(struct bytes *line, const char *mark)
{
    const size_t n = strlen(mark);
    if (line->n <= n || memcmp(line->p + line->n - n, mark, n) != 0) return false;
    line->n -= n;
    return true;
}

/* Normalises the closing punctuation of each line. Facts are joined into one paragraph, so each
 * ends with 。. Claims and remarks get none, because the complaint adds its own separators. */
static json_t *normalise_line_end_punctuation(const struct complaint_custom_section *section,
                                              const json_t                          *lines)
{
    json_t *list = lines == NULL ? NULL : json_array();
    JSON_EACH(typed, lines) {
        struct bytes line = bytes_str(json_string_value(typed));
        while (strip_trailing_punctuation(&line, "。") || strip_trailing_punctuation(&line, "；") ||
               strip_trailing_punctuation(&line, ";"))
            continue;
        json_array_append_new(list, json_sprintf("%.*s%s", (int)line.n, (const char *)line.p,
                                                 section == own_parts ? "。" : ""));
    }
    return list;
}

static enum gz_err set_custom_complaint_text(struct suit_correction_builder *x)
{
    const struct complaint_custom_section *part =
        complaint_custom_section_find(correction_raw_request_value(x, "part"));
    if (part == NULL) return correction_refuse_concurrent_edit(x);
    const json_t             *before = json_object_get(x->next_draft.suit, part->suit_field);
    DEFER(json_unref) json_t *lines =
        normalise_line_end_punctuation(part, json_object_get(x->values, "text"));
    if (before == lines || json_equal(before, lines)) return correction_refuse_as_unchanged(x);
    TRY(correction_add_step_setting_field(x, part->suit_field, lines));
    TRY(correction_set_summary(
        x, (struct correction_summary){"own",
                                       complaint_custom_section_form_row(part, x->next_draft.suit),
                                       json_sprintf("“%s”的补充内容", part->name),
                                       correction_field_display_text(x->form.fields, before),
                                       correction_field_display_text(x->form.fields, lines),
                                       correction_history_key_for_field(x, part->suit_field)}));
    return correction_set_corrected_field_name(x, "", part->suit_field);
}

/* --- choosing the handler for a correction form ----------------------------------------------- */

enum correction_target_kind { CORRECTS_SUIT, CORRECTS_PARTY, CORRECTS_EITHER };
static const struct correction_form_handler {
    const char *form;
    enum gz_err (*apply)(struct suit_correction_builder *x);
    enum correction_target_kind subject;
} handlers[] = {
    {"fact", correct_party_or_suit_field, CORRECTS_EITHER},
    {"defendant", add_defendant_by_hand, CORRECTS_SUIT},
    {"successor", add_successor_defendant, CORRECTS_PARTY},
    {"unsued", exclude_party_from_suit, CORRECTS_PARTY},
    {"sued", restore_excluded_party, CORRECTS_EITHER},
    {"guarantee", correct_guarantee, CORRECTS_PARTY},
    {"thing", collateral_form_apply, CORRECTS_SUIT},
    {"no_thing", remove_collateral_from_suit, CORRECTS_SUIT},
    {"preserved", correct_pre_suit_asset_freeze, CORRECTS_SUIT},
    {"no_preserved", correct_pre_suit_asset_freeze, CORRECTS_SUIT},
    {"property", correct_asset_freeze_request, CORRECTS_SUIT},
    {"no_property", correct_asset_freeze_request, CORRECTS_SUIT},
    {"evidence", add_evidence_by_hand, CORRECTS_SUIT},
    {"slot", add_evidence_by_hand, CORRECTS_SUIT},
    {"party_slot", add_evidence_by_hand, CORRECTS_SUIT},
    {"exchange", replace_evidence_in_suit, CORRECTS_SUIT},
    {"unused", exclude_evidence_from_suit, CORRECTS_SUIT},
    {"used", restore_excluded_evidence, CORRECTS_SUIT},
    {"cost", add_cost_to_suit, CORRECTS_SUIT},
    {"no_cost", remove_cost_from_suit, CORRECTS_SUIT},
    {"own", set_custom_complaint_text, CORRECTS_SUIT},
};

static enum gz_err find_handler_for_correction_form(struct suit_correction_builder        *x,
                                                    const struct correction_form_handler **out)
{
    const struct correction_form_handler *m = handlers;
    while (m < handlers + COUNT_OF(handlers) &&
           strcmp(m->form, correction_raw_request_value(x, "form")) != 0)
        m++;
    if (m == handlers + COUNT_OF(handlers))
        return refuse(x->why, GZ_MALFORMED, "不支持该修改方式：请刷新页面，使用页面上的按钮");
    if (x->next_draft.suit == NULL)
        return refuse(x->why, GZ_CONFLICT, "该笔贷款暂无法生成起诉状：请先处理页面上方列出的问题");
    if (m->subject != CORRECTS_SUIT)
        x->party =
            next_draft_find_defendant(&x->next_draft, correction_raw_request_value(x, "party"));
    x->fact = party_fact_find_by_suit_field(json_member_str(x->party, "kind"),
                                            correction_raw_request_value(x, "member"));
    if ((m->subject == CORRECTS_PARTY && x->party == NULL) ||
        !correction_form_get(m->form, x->fact, &x->form))
        return correction_refuse_concurrent_edit(x);
    correction_form_fit_to_loan(&x->form, &x->next_draft.facts);
    *out = m;
    return strcmp(x->form.event, correction_raw_request_value(x, "act")) == 0
               ? GZ_OK
               : correction_refuse_concurrent_edit(x);
}

enum gz_err suit_apply_correction(const struct litigation_context *l,
                                  const struct correction_request *r, struct buf *why)
{
    DEFER(suit_correction_builder_fini) struct suit_correction_builder x = {
        .litigation = l, .request = r, .why = why, .edit_steps = json_array()};
    const struct correction_form_handler *handler = handlers;
    TRY(next_draft_preview_open(l, r->loan, NULL, date_in_beijing(r->now), &x.next_draft));
    TRY(find_handler_for_correction_form(&x, &handler));
    const json_t *shown = json_object_get(r->body, "shown");
    if (shown != NULL &&
        !json_equal(shown, draft_value_replaced_by_correction(&x.next_draft, r->body)))
        return correction_refuse_concurrent_edit(&x);
    DEFER(form_fini) struct form typed = {
        .body = r->body, .today = x.next_draft.today, .fonts = l->fonts};
    TRY(form_read(&typed, x.form.fields, why));
    x.values = json_incref(typed.values);
    TRY(correction_check_uploaded_files(&x));
    TRY(handler->apply(&x));
    /* The handler has corrected the evidence record itself, so there is no manual edit of the suit
     * to store. */
    if (x.correction == NULL) return GZ_OK;
    return suit_manual_edits_add(l->bank, l->db, &x.next_draft.facts, r->by, r->now, x.correction);
}
