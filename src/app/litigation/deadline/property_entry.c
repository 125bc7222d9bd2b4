#include "app/litigation/deadline/property_entry.h"

#include <string.h>

#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/settle/property_rows.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

json_t *property_entry_label(const struct loan_history *h, const struct property *row)
{
    const struct properties rows = case_property_rows(h);
    const char             *colon = row->owners[0] == 0 ? "" : "：";
    size_t                  place = 1;
    POOL_EACH(other, rows)
        place += other < row && strcmp(other->name, row->name) == 0 &&
                 strcmp(other->owners, row->owners) == 0;
    return place == 1 ? json_sprintf("%s%s%s", row->owners, colon, row->name)
                      : json_sprintf("%s%s%s（%zu）", row->owners, colon, row->name, place);
}

bool property_entry_awaits_outcome(const struct loan_history *h, const struct property *row,
                                   struct date day)
{
    const struct loan_event *listing = property_auction_listing(h, row, day);
    return listing != NULL && property_auction_outcome(h, listing) == NULL &&
           enforcement_measure_lifting(h, listing) == NULL;
}

static enum gz_err replace_label_with_key(const struct deadline_action_request *x,
                                          const struct property *row, json_t *typed)
{
    const struct properties rows = case_property_rows(x->deadlines->history);
    const struct bytes      chosen = json_member_bytes(typed, "same_as");
    POOL_EACH(other, rows) {
        DEFER(json_unref) json_t *label = property_entry_label(x->deadlines->history, other);
        if (other != row && bytes_eq(json_string_bytes(label), chosen))
            return json_put(typed, "same_as", json_string(other->key));
    }
    return refuse(x->why, GZ_MALFORMED, "“同一财产”须为本案的另一项财产：请刷新页面后选择");
}

static enum gz_err check_outcome(const struct deadline_action_request *x,
                                 const struct property                *row)
{
    const struct date on = json_member_date(x->entry, "on");
    if (date_to_days(on) > date_to_days(x->deadlines->today))
        return refuse(x->why, GZ_MALFORMED, "“结束日”晚于今日：请在拍卖结束后登记");
    if (property_entry_awaits_outcome(x->deadlines->history, row, on)) return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "截至“结束日”，该财产没有待登记结果的拍卖或变卖：请核对日期，或先登记挂拍");
}

enum gz_err property_entry_enter(struct deadline_action_request *x)
{
    const struct loan_history      *h = x->deadlines->history;
    DEFER(json_unref) json_t       *typed = json_deep_copy(x->input);
    const struct manual_entry_form *form =
        manual_entry_form_of_event(json_member_str(typed, "event"));
    const struct property *row = case_property_find(h, json_member_str(typed, "thing"));
    const bool             is_outcome = form == &property_forms[PROPERTY_FORM_OUTCOME];
    if (!manual_entry_form_is_about_property(form))
        return refuse(x->why, GZ_MALFORMED, "事项类型不存在：请从财产的菜单中选择");
    if (row == NULL) return refuse(x->why, GZ_CONFLICT, "本案已没有该项财产：请刷新页面");
    /* The other two entries tell of nothing that happened on a day of its own. */
    if (!is_outcome) TRY(json_put(typed, "on", json_of_date(x->deadlines->today)));
    if (form == &property_forms[PROPERTY_FORM_SAME]) TRY(replace_label_with_key(x, row, typed));
    TRY(manual_entry_parse(h, typed, &x->entry, x->why));
    if (is_outcome) TRY(check_outcome(x, row));
    return record_checked_manual_entry(x, form->title);
}
