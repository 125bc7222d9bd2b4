#include "host/json_object_builder.h"

json_t *json_object_from_members(const struct json_object_member_spec *entries)
{
    json_t *object = json_object();
    bool    has_failed = object == NULL;
    for (const struct json_object_member_spec *e = entries; e->name != NULL; e++) {
        if (e->value == NULL && e->if_absent == ABSENT_IS_LEFT_OUT) continue;
        json_t *value = e->value == NULL && e->if_absent == ABSENT_IS_NULL ? json_null() : e->value;
        /* jansson releases the value when it cannot add it, so the loop goes on after a failure. */
        has_failed |= json_object_set_new_nocheck(object, e->name, value) != 0;
    }
    if (!has_failed) return object;
    json_decref(object);
    return NULL;
}
