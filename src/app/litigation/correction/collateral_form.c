#include "app/litigation/correction/collateral_form.h"

#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/security_wording.h"

enum gz_err collateral_form_check_owner(const struct suit_correction_builder *x, struct bytes name)
{
    DEFER(json_unref) json_t *text = json_of_bytes(name);
    if (text == NULL) return GZ_MEMORY;
    if (next_draft_find_defendant(&x->next_draft, json_string_value(text)) != NULL) return GZ_OK;
    JSON_EACH(d, json_object_get(x->next_draft.suit, "defendants"))
        if (defendant_matches_name(d, name))
            return refuse(x->why, GZ_MALFORMED, "有多名被告同名：请按证件尾号选择所有人");
    /* Also accept the current owner of any collateral, who may no longer be a defendant because the
     * heirs are sued instead. */
    JSON_EACH(asset, json_object_get(x->next_draft.suit, "collateral"))
        if (security_wording_has_owner(bytes_str(loan_obligations_decode_collateral(asset).owners),
                                       name))
            return GZ_OK;
    return refuse(x->why, GZ_MALFORMED,
                  "请选择担保物所属的被告；所有人尚未列为被告的，请先添加被告");
}

/* Appends the typed names to the list `owners`, each once. */
static enum gz_err add_owners(const struct suit_correction_builder *x, const char *typed,
                              struct buf *owners)
{
    const bool   is_one_name = next_draft_find_defendant(&x->next_draft, typed) != NULL;
    struct bytes rest = bytes_str(typed);
    for (struct bytes one = rest; rest.n > 0;) {
        if (is_one_name) rest.n = 0;
        else (void)security_wording_take_owner(&rest, &one);
        one = form_trim_whitespace(one);
        TRY(collateral_form_check_owner(x, one));
        if (security_wording_has_owner(buf_bytes(owners), one)) continue;
        TRY(buf_add_str(owners, owners->n == 0 ? "" : SECURITY_OWNERS_SEPARATOR));
        TRY(buf_add(owners, one));
    }
    return GZ_OK;
}

/* Finds the item that differs from `asset` at most in its owners, and sets *owners to those. */
static json_t *find_same_collateral(const json_t *list, const json_t *asset, const char **owners)
{
    JSON_EACH(known, list) {
        DEFER(json_unref) json_t *rest = json_copy(known);
        (void)json_object_del(rest, "owner");
        if (!json_equal(rest, asset)) continue;
        *owners = loan_obligations_decode_collateral(known).owners;
        return known;
    }
    return NULL;
}

/* The form has no field for these. An uploaded contract shows that the security has its own. */
static void keep_recorded_terms(const struct suit_correction_builder *x, json_t *before,
                                json_t *asset)
{
    (void)json_object_set(asset, "is_max_shared", json_object_get(before, "is_max_shared"));
    if (x->request->files_n == 0 && loan_obligations_decode_collateral(before).is_in_contract)
        json_object_set_new(asset, "in_contract", json_true());
}

/* A ledger may know the limit without its day. */
static bool lacks_half_of_maximum(const struct suit_correction_builder *x)
{
    const bool has_max = correction_form_value(x, "max")[0] != 0,
               has_day = correction_form_value(x, "fixed_on")[0] != 0;
    return has_max != has_day &&
           (has_day || loan_newest_record_of_kind(&x->next_draft.facts, LEDGER_KIND, 0) == NULL);
}

/* The same collateral entered for a second owner stays one item, with one claim to priority. */
enum gz_err collateral_form_apply(struct suit_correction_builder *x)
{
    DEFER(wiped_buf_fini) struct buf owners = {0};
    const json_t                    *list = json_object_get(x->next_draft.suit, "collateral");
    const char                      *known_owners = "";
    DEFER(json_unref) json_t        *asset =
        TYPED_MEMBERS(x, "kind", "object", "signed_on", "registered", "max", "fixed_on", "is_max");
    if (correction_form_value(x, "max")[0] != 0) (void)json_object_del(asset, "is_max");
    json_t *before = NULL;
    if (json_object_get(x->request->body, "item") != NULL)
        TRY(correction_find_list_item_named_in_request(x, list, &before));
    else before = find_same_collateral(list, asset, &known_owners);
    if (before == NULL) TRY(correction_check_list_below_item_limit(x, list));
    TRY(buf_add_str(&owners, known_owners));
    TRY(add_owners(x, correction_form_value(x, "owner"), &owners));
    TRY(add_owners(x, correction_form_value(x, "co_owners"), &owners));
    TRY(json_put(asset, "owner", json_of_bytes(buf_bytes(&owners))));
    if (lacks_half_of_maximum(x))
        return refuse(x->why, GZ_MALFORMED,
                      "最高额担保须有“最高债权额”和“债权确定日”：请同时填写，或均不填写");
    keep_recorded_terms(x, before, asset);
    if (json_equal(before, asset) && x->request->files_n == 0)
        return correction_refuse_as_unchanged(x);
    TRY(correction_add_files_as_evidence(
        x, json_pack("{s:s, s:o}", "kind", "security", "about", json_of_bytes(buf_bytes(&owners))),
        correction_form_value(x, "signed_on")));
    if (before != NULL) TRY(correction_add_step_editing_list(x, "collateral", "drop", before));
    TRY(correction_add_step_editing_list(x, "collateral", "add", asset));
    return correction_set_summary(
        x,
        (struct correction_summary){
            "security", "D11", json_string("担保物"), correction_form_display_text("thing", before),
            correction_append_file_count_to_text(x, correction_form_display_text("thing", asset)),
            correction_history_key_for_list_item(x, before)});
}
