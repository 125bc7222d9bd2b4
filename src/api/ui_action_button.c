#include "api/ui_action_button.h"

#include "host/json_object_builder.h"
#include "host/json_ref.h"

json_t *ui_action_button_json(const struct ui_action_button *a)
{
    DEFER(json_unref) json_t *fields = a->fields_json != NULL ? a->fields_json : json_array();
    for (const struct form_field *f = a->fields; f != NULL && f->key != NULL; f++) {
        json_t *field = form_field_to_json(f);
        if (!f->is_optional && !f->is_marked_required) json_object_del(field, "optional");
        json_array_append_new(fields, field);
    }
    return JSON_OBJECT_OF(PUT("key", a->key), PUT_IF_ANY("event", a->event),
                          PUT_IF_ANY("with", a->extra_body_fields), PUT("name", a->name),
                          PUT_IF_ANY("says", a->says), PUT_IF_ANY("done", a->success_text),
                          PUT_IF_ANY("to", a->link_path), PUT_IF_ANY("not", a->disabled_reason),
                          PUT_IF(a->is_primary, "main", a->is_primary),
                          PUT_IF(json_array_size(fields) > 0, "fields", json_incref(fields)),
                          PUT_IF(a->has_preview, "has_preview", a->has_preview));
}
