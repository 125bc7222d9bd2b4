#include "api/litigation/progress/judged_stages.h"

#include "host/json_ref.h"
#include "host/json_value.h"

enum gz_err judged_stages_add(const struct judged_offer *o, json_t *stages)
{
    static const struct {
        const char *key, *name;
        void (*fill)(const struct judged_offer *o, json_t *stage);
    } all[] = {{"money", "回款", judged_stage_of_money},
               {"enforcement", "申请执行", judged_stage_of_enforcement},
               {"appeal", "上诉", judged_stage_of_appeal},
               {"judgment", "判决", judged_stage_of_judgment}};
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        DEFER(json_unref)
        json_t *stage = json_pack("{s:s, s:s, s:[], s:[], s:[], s:[]}", "key", all[i].key, "name",
                                  all[i].name, "says", "facts", "items", "acts");
        if (stage == NULL) return GZ_MEMORY;
        all[i].fill(o, stage);
        if (json_object_get(stage, "state") != NULL && json_array_append(stages, stage) != 0)
            return GZ_MEMORY;
    }
    return GZ_OK;
}

bool judged_is_untouched(const struct judged_offer *o)
{
    const json_t *debt = o->suit.debt;
    return !json_member_flag(debt, "is_entered") && !json_member_flag(debt, "is_paid") &&
           json_object_get(debt, "effective_on") == NULL &&
           json_array_size(json_object_get(debt, "leads")) == 0;
}

void judged_stage_set(json_t *stage, const char *tone, const char *state, const char *on)
{
    json_object_update_new(stage, json_pack("{s:s, s:s, s:s*}", "tone", tone, "state", state, "on",
                                            on == NULL || on[0] == 0 ? NULL : on));
}

void judged_stage_say(json_t *stage, json_t *words)
{
    json_array_append_new(json_object_get(stage, "says"), words);
}

void judged_stage_fact(json_t *stage, const char *name, json_t *words)
{
    json_array_append_new(json_object_get(stage, "facts"),
                          json_pack("{s:s, s:o}", "name", name, "says", words));
}

void judged_offer_act(const struct judged_offer *o, json_t *to, struct page_act act, json_t *form)
{
    DEFER(json_unref) json_t *made = page_act_json(&act);
    json_object_set_new(made, "fields", form);
    if (account_may(o->who, ACT_SUIT_ENTER)) json_array_append(json_object_get(to, "acts"), made);
}

void judged_offer_undo(const struct judged_offer *o, json_t *to, const char *name,
                       const char *record)
{
    const struct page_act act = {.key = "take_back",
                                 .with = json_pack("{s:s}", "record", record),
                                 .name = name,
                                 .says = "原记录保留，不再计入。"};
    judged_offer_act(o, to, act, judged_form_json(judged_ask_reason, &o->suit));
}

json_t *judged_yuan_words(const char *before, int64_t amount_fen, const char *after)
{
    DEFER(buf_fini) struct buf sum = {0};
    if (money_add_grouped(money_of_fen(amount_fen), &sum) != GZ_OK) return NULL;
    return json_sprintf("%s%.*s 元%s", before, (int)sum.n, (const char *)sum.p, after);
}

json_t *judged_day_words(const char *before, const char *day, const char *after)
{
    struct date d;
    if (date_decode(bytes_str(day), &d) != GZ_OK) return NULL;
    return json_sprintf("%s%d年%d月%d日%s", before, d.year, d.month, d.day, after);
}

json_t *judged_person_words(const struct judged_offer *o, const char *account)
{
    struct account a;
    return json_string(account_get(o->db, bytes_str(account), &a) == GZ_OK ? a.person : account);
}
