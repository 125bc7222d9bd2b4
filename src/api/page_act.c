#include "api/page_act.h"

#include "host/json_object_of.h"

static json_t *true_or_none(bool is)
{
    return is ? json_true() : NULL;
}

json_t *act_field_json(const struct act_field *f)
{
    json_t *choices = f->choices == NULL ? NULL : json_array();
    for (size_t i = 0; f->choices != NULL && f->choices[i] != NULL; i++)
        json_array_append_new(choices, json_string(f->choices[i]));
    return json_pack("{s:s, s:s, s:s*, s:o*, s:s*, s:s*, s:o*}", "key", f->key, "label", f->label,
                     "kind", f->kind, "choices", choices, "known", f->known, "hint", f->hint,
                     "optional", true_or_none(f->is_optional));
}

json_t *page_act_json(const struct page_act *a)
{
    json_t *fields = a->fields_n == 0 ? NULL : json_array();
    for (size_t i = 0; i < a->fields_n; i++)
        json_array_append_new(fields, act_field_json(&a->fields[i]));
    return JSON_OBJECT_OF(
        PUT("key", a->key), PUT_IF_ANY("event", a->event), PUT_IF_ANY("with", a->with),
        PUT("name", a->name), PUT_IF_ANY("says", a->says), PUT_IF_ANY("done", a->done),
        PUT_IF_ANY("to", a->to), PUT_IF_ANY("not", a->not_yet),
        PUT_IF_ANY("main", true_or_none(a->is_main)), PUT_IF_ANY("fields", fields));
}

void act_field_ask_when(json_t *field, const char *key, const char *const *values)
{
    json_t *list = json_array();
    for (; *values != NULL; values++) json_array_append_new(list, json_string(*values));
    json_object_set_new(field, "when", json_pack("{s:s, s:o}", "key", key, "is", list));
}
