#include "app/litigation/deadline/property_entry.h"

#include "app/litigation/deadline/property_naming.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/property_fields.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static bool tells_of_a_day(const struct manual_entry_form *form)
{
    return form == &property_forms[PROPERTY_FORM_OUTCOME] ||
           form == &property_forms[PROPERTY_FORM_RULING] ||
           form == &property_forms[PROPERTY_FORM_FIRST];
}

/* A stored result has no sale of its own that a correction could keep. */
bool property_entry_may_be_corrected(const struct manual_entry *entry)
{
    return tells_of_a_day(entry->form) && entry->state == ENTERED_IN_FORCE &&
           property_fields_has_identifiers(entry->field_values);
}

static enum gz_err find_corrected_entry(const struct deadline_action_request *x,
                                        const struct manual_entry_form       *form,
                                        const struct manual_entry           **out)
{
    const char *record = json_member_str(x->input, "replaces");
    *out = loan_deadlines_find_manual_entry(x->deadlines, record);
    if (record[0] == 0 ||
        (*out != NULL && (*out)->form == form && property_entry_may_be_corrected(*out)))
        return GZ_OK;
    return refuse(x->why, GZ_CONFLICT, "该条记录已更正或撤销：请刷新页面");
}

enum gz_err property_entry_enter(struct deadline_action_request *x)
{
    const struct loan_history      *h = x->deadlines->history;
    DEFER(json_unref) json_t       *typed = json_deep_copy(x->input);
    const struct manual_entry_form *form = manual_entry_form_of_event(property_fields_event(typed));
    struct property_naming          naming = {h, x->deadlines->today, x->input, .why = x->why};
    if (!manual_entry_form_is_about_property(form))
        return refuse(x->why, GZ_MALFORMED, "事项类型不存在：请从财产的菜单中选择");
    TRY(find_corrected_entry(x, form, &naming.old));
    if (!tells_of_a_day(form)) TRY(json_put(typed, "on", json_of_date(x->deadlines->today)));
    json_object_del(typed, "same_as"); /* It may be a long label, and the naming sets it. */
    TRY(manual_entry_parse(h, typed, &x->entry, x->why));
    if (naming.old != NULL) TRY(require_reason_in_entry(x));
    TRY(property_naming_complete(&naming, x->entry));
    if (naming.old != NULL) json_member_set(x->entry, "about", bytes_str(naming.old->record));
    return record_checked_manual_entry(x, form->title);
}
