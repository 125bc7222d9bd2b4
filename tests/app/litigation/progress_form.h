/* Completes a test's entry of an event as a person completes the page's form. */
#pragma once
#include "app/litigation/history/acts/manual_event_forms.h"
#include "host/json_type_conversions.h"

/* A service came by post, unless the entry names its way. */
static inline void progress_form_complete(json_t *entry)
{
    const struct manual_entry_form *form =
        manual_entry_form_of_event(json_member_str(entry, "event"));
    if (form != NULL && strstr(form->field_list, "served_by") != NULL &&
        json_object_get(entry, "served_by") == NULL)
        json_object_set_new(entry, "served_by", json_string("邮寄"));
}
