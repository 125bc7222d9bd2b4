#include "app/litigation/correction/suit_correction_builder.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/suit/suit_manual_edits.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/security_wording.h"

void suit_correction_builder_fini(struct suit_correction_builder *x)
{
    next_draft_preview_fini(&x->next_draft);
    json_decref(x->values);
    json_decref(x->correction);
    json_decref(x->edit_steps);
}

enum gz_err correction_refuse_concurrent_edit(const struct suit_correction_builder *x)
{
    return refuse(x->why, GZ_CONFLICT, "本项刚被他人修改：请刷新页面，查看当前内容");
}

enum gz_err correction_refuse_as_unchanged(const struct suit_correction_builder *x)
{
    return refuse(x->why, GZ_MALFORMED, "与当前内容相同，未作修改：无需修改的请点击“取消”");
}

const char *correction_form_value(const struct suit_correction_builder *x, const char *key)
{
    return json_member_str(x->values, key);
}

const char *correction_raw_request_value(const struct suit_correction_builder *x, const char *key)
{
    return json_member_str(x->request->body, key);
}

const char *correction_format_reason(const struct suit_correction_builder *x,
                                     char out[CORRECTION_REASON_SIZE])
{
    const char *source = correction_form_value(x, "source"), *why = correction_form_value(x, "why");
    (void)snprintf(out, CORRECTION_REASON_SIZE, "%s%s%s%s", source[0] != 0 ? "来自" : "", source,
                   source[0] != 0 && why[0] != 0 ? "，" : "", why);
    return out;
}

json_t *correction_form_values(const struct suit_correction_builder *x, const char *const *keys)
{
    json_t *object = json_object();
    for (; *keys != NULL; keys++)
        (void)json_object_set(object, *keys, json_object_get(x->values, *keys));
    return object;
}

/* --- describing the correction for its history ------------------------------------------------ */

enum gz_err correction_set_summary(struct suit_correction_builder *x, struct correction_summary t)
{
    char reason[CORRECTION_REASON_SIZE];
    x->correction = JSON_OBJECT_OF(
        PUT("topic", t.category), PUT("row", t.complaint_row), PUT("name", t.name),
        PUT("before", t.before), PUT("after", t.after), PUT_IF_ANY("slot", t.subject_key),
        PUT("why", correction_format_reason(x, reason)), PUT("steps", json_incref(x->edit_steps)));
    return x->correction == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err correction_set_corrected_field_name(const struct suit_correction_builder *x,
                                                const char *party, const char *field_name)
{
    DEFER(json_unref) json_t *place = json_pack("{s:s, s:s}", "party", party, "member", field_name);
    return json_object_update(x->correction, place) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err correction_append_edit_step(const struct suit_correction_builder *x, json_t *step)
{
    return json_append(x->edit_steps, step);
}

static const char *defendant_id_or_name_if_any(const json_t *party)
{
    return party == NULL ? NULL : defendant_id_number_or_name(party);
}

enum gz_err correction_add_step_setting_field(const struct suit_correction_builder *x,
                                              const char *field_name, json_t *value)
{
    return correction_append_edit_step(x, json_pack("{s:s*, s:s, s:O*}", "party",
                                                    defendant_id_or_name_if_any(x->party), "member",
                                                    field_name, "value", value));
}

/* Returns the keys of several owners, or NULL unless each of them is a defendant. */
static json_t *keys_of_owners(const struct suit_correction_builder *x, struct bytes owners)
{
    DEFER(json_unref) json_t *keys = json_array();
    for (struct bytes one; security_wording_take_owner(&owners, &one);) {
        DEFER(json_unref) json_t *name = json_of_bytes(one);
        if (name == NULL) return NULL;
        const json_t *d = next_draft_find_defendant(&x->next_draft, json_string_value(name));
        if (d == NULL || json_append(keys, json_string(defendant_id_number_or_name(d))) != GZ_OK)
            return NULL;
    }
    return json_array_size(keys) > 1 ? json_incref(keys) : NULL;
}

enum gz_err correction_add_step_editing_list(const struct suit_correction_builder *x,
                                             const char *list_name, const char *add_or_drop,
                                             json_t *item)
{
    const char *name =
        json_member_str(item, strcmp(list_name, "collateral") == 0 ? "owner" : "about");
    const json_t *party = next_draft_find_defendant(&x->next_draft, name);
    return correction_append_edit_step(
        x, json_pack("{s:s, s:s*, s:o*, s:O}", "list", list_name, "party",
                     defendant_id_or_name_if_any(party), "parties",
                     party == NULL ? keys_of_owners(x, bytes_str(name)) : NULL, add_or_drop, item));
}

json_t *correction_history_key_for_field(const struct suit_correction_builder *x,
                                         const char                           *field_name)
{
    return json_sprintf("%s/%s", x->party == NULL ? "" : defendant_id_number_or_name(x->party),
                        field_name);
}

json_t *correction_history_key_for_list_item(const struct suit_correction_builder *x,
                                             const json_t                         *item)
{
    return json_incref(
        json_object_get(suit_manual_edit_that_added_item(x->next_draft.corrections, item), "slot"));
}

enum gz_err correction_find_list_item_named_in_request(const struct suit_correction_builder *x,
                                                       const json_t *list, json_t **out)
{
    size_t i;
    json_array_foreach(list, i, *out)
        if (json_equal(*out, json_object_get(x->request->body, "item"))) return GZ_OK;
    return correction_refuse_concurrent_edit(x);
}

enum gz_err correction_check_list_below_item_limit(const struct suit_correction_builder *x,
                                                   const json_t                         *list)
{
    return json_array_size(list) < CORRECTION_ITEMS_MAX
               ? GZ_OK
               : refuse(x->why, GZ_MALFORMED, "已达 40 项上限：请合并同类项目，或删除不需要的项目");
}

/* --- recording uploaded files as evidence ----------------------------------------------------- */

struct manual_record_context correction_make_manual_record_context(
    const struct suit_correction_builder *x)
{
    return (struct manual_record_context){x->litigation->bank, x->litigation->db, x->request->by,
                                          x->request->permit, x->request->now};
}

enum gz_err correction_check_uploaded_files(const struct suit_correction_builder *x)
{
    const struct form_field *f = x->form.fields;
    while (f->key != NULL && f->type != TYPED_FILE) f++;
    if (f->key == NULL && x->request->files_n > 0)
        return refuse(x->why, GZ_MALFORMED, "本项不支持上传文件");
    if (f->key != NULL && !f->is_optional && x->request->files_n == 0)
        return refuse(x->why, GZ_MALFORMED, "未选择文件");
    for (size_t i = 0; i < x->request->files_n; i++)
        if (content_type_of(x->request->files[i])[0] == 0)
            return refuse(x->why, GZ_MALFORMED, "文件须为 PDF、JPG 或 PNG：请另存或扫描后上传");
    return GZ_OK;
}

enum gz_err correction_record_uploaded_file(const struct suit_correction_builder *x,
                                            const char *kind, const char *day, struct bytes file,
                                            char id[ENTRY_ID_SIZE + 1])
{
    const struct manual_record_context entering = correction_make_manual_record_context(x);
    const char                        *reference = x->request->reference;
    DEFER(json_unref) json_t          *fields = json_pack(
        "{s:s, s:o, s:s, s:s*}", "claim_no", reference[0] != 0 ? reference : "尚未起草", "title",
        evidence_display_name(kind, ""), "records_n", "0", "occurred_at", day[0] != 0 ? day : NULL);
    const struct manual_loan_record exhibit = {.loan_id = x->next_draft.facts.matter_id,
                                               .kind = "case.exhibit",
                                               .fields = fields,
                                               .files = {file}};
    if (fields == NULL) return GZ_MEMORY;
    TRY(enter_loan_record_by_hand(&entering, &exhibit, id, x->why));
    /* Drop any warning about late recording; the evidence list already reports it. */
    x->why->n = 0;
    x->litigation->on_new_records(x->litigation->ctx);
    return GZ_OK;
}

enum gz_err correction_add_files_as_evidence(const struct suit_correction_builder *x,
                                             json_t *item_template, const char *day)
{
    DEFER(json_unref) json_t *owned = item_template;
    if (x->request->files_n > 0)
        TRY(correction_check_list_below_item_limit(
            x, json_object_get(x->next_draft.suit, "evidence")));
    for (size_t i = 0; i < x->request->files_n; i++) {
        DEFER(json_unref) json_t *item = json_copy(owned);
        char                      id[ENTRY_ID_SIZE + 1];
        TRY(correction_record_uploaded_file(x, json_member_str(item, "kind"), day,
                                            x->request->files[i], id));
        json_object_set_new(item, "id", json_string(id));
        json_object_set_new(item, "is_added", json_true());
        TRY(correction_add_step_editing_list(x, "evidence", "add", item));
    }
    return GZ_OK;
}

json_t *correction_append_file_count_to_text(const struct suit_correction_builder *x,
                                             json_t                               *display_text)
{
    DEFER(json_unref) json_t *owned = display_text;
    if (x->request->files_n == 0 || owned == NULL) return json_incref(owned);
    return json_sprintf("%s（附 %zu 个文件）", json_string_value(owned), x->request->files_n);
}
