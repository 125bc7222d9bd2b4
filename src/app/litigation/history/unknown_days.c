#include "app/litigation/history/unknown_days.h"

#include "app/litigation/history/suit_progress.h"
#include "host/json_type_conversions.h"

#define DECISION_DAY "裁判日"
#define EFFECT_DAY   "生效日"
#define END_DAY      "执行结束日"
#define ON_DECISION  (ON(DECIDED) | ON(SETTLEMENT_SERVED) | ON(EFFECTIVE))

static bool has_placeholder(const struct manual_entry *e)
{
    return strcmp(e->code, UNKNOWN_DAY_CODE) == 0;
}

bool unknown_days_hide_entry(const struct manual_entry *e)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    if (!has_placeholder(e)) return false;
    const struct loan_event event = manual_entry_to_event(e->field_values, &pool);
    return e->kind == EVENT_PRESERVED ? event.until.year == 0
                                      : loan_event_kind_is_in(&event, ON_DECISION);
}

static void remark_on_suit(const struct manual_entries *entries, struct loan_history *h,
                           const char *suit)
{
    uint64_t dated = 0, undated = 0;
    POOL_EACH(e, *entries) {
        if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, suit) != 0) continue;
        const bool is_undated =
            e->kind == EVENT_PRESERVED ? unknown_days_hide_entry(e) : has_placeholder(e);
        *(is_undated ? &undated : &dated) |= UINT64_C(1) << e->kind;
    }
    const bool is_decided = (dated | undated) & (ON_DECISION | ON(ENFORCEMENT));
    const struct {
        const char *label;
        bool        is_unknown;
    } days[] = {{"立案日",
                 !is_decided && (undated & (ON(FILED) | ON(ACCEPTED))) && !(dated & ON(ACCEPTED))},
                {DECISION_DAY, is_decided && !(dated & (ON(DECIDED) | ON(SETTLEMENT_SERVED)))},
                {EFFECT_DAY, is_decided && !(dated & (ON(EFFECTIVE) | ON(DECISION_SERVED) |
                                                      ON(APPEALED) | ON(FINAL_SERVED)))},
                {"申请执行日", (undated & ON(ENFORCEMENT)) &&
                                   !(dated & (ON(ENFORCEMENT_NUMBERED) | ON(ENFORCEMENT_ENDED)))},
                {END_DAY, undated & ~dated & ON(ENFORCEMENT_ENDED)},
                {"查封到期日", undated & ON(PRESERVED)}};
    for (size_t i = 0; i < COUNT_OF(days); i++)
        if (days[i].is_unknown)
            loan_event_list_add(&h->remarks,
                                (struct loan_event){EVENT_ASKED, entries->all[0].on,
                                                    .suit = bytes_str(suit),
                                                    .code = BYTES_LIT(UNKNOWN_DAY_CODE),
                                                    .asset = bytes_str(days[i].label)});
}

void unknown_days_find(const struct manual_entries *entries, struct loan_history *h)
{
    POOL_EACH(suit, h->suits)
        if (suit_reference_is_imported(suit->reference) &&
            suit_event_ending_without_judgment(h, suit->reference) == NULL &&
            suit_enforcement_completed_event(h, suit->reference) == NULL)
            remark_on_suit(entries, h, suit->reference);
}

static bool names_unknown_day(const struct loan_event *remark, const char *suit)
{
    return bytes_equal_c_string(remark->code, UNKNOWN_DAY_CODE) &&
           bytes_equal_c_string(remark->suit, suit);
}

bool unknown_days_exist(const struct loan_history *h, const char *suit)
{
    POOL_EACH(remark, h->remarks)
        if (names_unknown_day(remark, suit)) return true;
    return false;
}

const char *unknown_days_in_application(const struct loan_history *h, const char *suit)
{
    static const char *const printed[] = {DECISION_DAY, EFFECT_DAY, END_DAY};
    POOL_EACH(remark, h->remarks)
        for (size_t i = 0; i < COUNT_OF(printed) && names_unknown_day(remark, suit); i++)
            if (bytes_equal_c_string(remark->asset, printed[i])) return printed[i];
    return NULL;
}

json_t *unknown_days_labels(const struct loan_history *h, const char *suit)
{
    json_t *list = json_array();
    POOL_EACH(remark, h->remarks)
        if (names_unknown_day(remark, suit))
            json_array_append_new(list, json_of_bytes(remark->asset));
    return list;
}
