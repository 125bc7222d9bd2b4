#include "api/litigation/progress/post_judgment_stage_views.h"

#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum gz_err post_judgment_append_stages(const struct post_judgment_context *o, json_t *stages)
{
    static const struct {
        const char *key, *name;
        void (*fill)(const struct post_judgment_context *o, struct post_judgment_stage *stage);
        bool needs_decision;
    } all[] = {{"balance", "余额核定", post_judgment_fill_balance_stage, false},
               {"agreement", "执行和解", post_judgment_fill_agreement_stage, true},
               {"money", "回款", post_judgment_fill_recovery_stage, false},
               {"enforcement", "申请执行", post_judgment_fill_enforcement_stage, true},
               {"appeal", "上诉", post_judgment_fill_appeal_stage, true},
               {"judgment", "判决", post_judgment_fill_judgment_stage, true}};
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        if (all[i].needs_decision && o->suit.debt->lacks_decision) continue;
        struct post_judgment_stage s = {.texts = json_array(),
                                        .facts = json_array(),
                                        .items = json_array(),
                                        .actions = json_array()};
        DEFER(json_unref) json_t  *json = s.json =
            JSON_OBJECT_OF(PUT("key", all[i].key), PUT("name", all[i].name), PUT("says", s.texts),
                           PUT("facts", s.facts), PUT("items", s.items), PUT("acts", s.actions));
        if (json == NULL) return GZ_MEMORY;
        all[i].fill(o, &s);
        if (s.has_state && json_array_append(stages, json) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

bool judgment_is_neither_final_nor_recorded(const struct post_judgment_context *o)
{
    const struct judgment_debt_summary *debt = o->suit.debt;
    if (debt->lacks_decision) return false;
    POOL_EACH(e, debt->suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_ASSET_LEAD)) return false;
    return debt->operative_part == NULL && !debt->is_paid && !debt->calculated.is_in_force &&
           !debt->calculated.is_enforced_with_shortfall;
}

void post_judgment_stage_set_status(struct post_judgment_stage *stage, const char *colour,
                                    const char *status_label, const char *date_text)
{
    stage->has_state = true;
    json_object_update_new(
        stage->json, json_pack("{s:s, s:s, s:s*}", "tone", colour, "state", status_label, "on",
                               date_text == NULL || date_text[0] == 0 ? NULL : date_text));
}

void post_judgment_stage_add_text(struct post_judgment_stage *stage, json_t *text)
{
    json_array_append_new(stage->texts, text);
}

void post_judgment_stage_add_labelled_row(struct post_judgment_stage *stage, const char *label,
                                          json_t *text)
{
    json_array_append_new(stage->facts, json_pack("{s:s, s:o}", "name", label, "says", text));
}

void post_judgment_add_action_button(const struct post_judgment_context *o, json_t *actions,
                                     struct ui_action_button act, json_t *form)
{
    act.fields_json = form;
    DEFER(json_unref) json_t *made = ui_action_button_json(&act);
    if (account_role_allows(o->who, ACT_SUIT_ENTER)) json_array_append(actions, made);
}

void post_judgment_add_button_to_revoke_entry(const struct post_judgment_context *o,
                                              json_t *actions, const char *button_label,
                                              const char *record_id)
{
    const struct ui_action_button act = {.key = "take_back",
                                         .extra_body_fields =
                                             json_pack("{s:s}", "record", record_id),
                                         .name = button_label,
                                         .says = "原记录保留，不再计入。"};
    post_judgment_add_action_button(o, actions, act,
                                    judgment_form_fields_json(define_reason_only_form, &o->suit));
}

json_t *sentence_with_yuan_json(const char *before, int64_t amount_fen, const char *after)
{
    DEFER(buf_fini) struct buf sum = {0};
    if (money_add_grouped(money_of_fen(amount_fen), &sum) != GZ_OK) return NULL;
    return json_sprintf("%s%.*s 元%s", before, (int)sum.n, (const char *)sum.p, after);
}

json_t *sentence_with_date_json(const char *before, struct date d, const char *after)
{
    if (d.year == 0) return NULL;
    return json_sprintf("%s%s%s", before, date_in_chinese(d).text, after);
}

json_t *post_judgment_staff_name_json(const struct post_judgment_context *o, const char *account)
{
    struct account a;
    return json_string(account_get(o->db, bytes_str(account), &a) == GZ_OK ? a.person : account);
}
