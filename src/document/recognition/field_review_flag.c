/* Reads and clears the flag that says a person must review an OCR field. The flag alone decides
 * whether a field is in doubt. These functions need no OCR engine. */
#include "document/recognition/recognition.h"
#include "host/json_type_conversions.h"

bool recognition_field_is_confident(const json_t *field)
{
    return json_string_length(json_object_get(field, "check")) == 0;
}

unsigned recognition_field_confidence(const json_t *field)
{
    const json_int_t percent = json_member_int(field, "confidence");
    if (recognition_field_is_confident(field))
        return percent < RECOGNITION_SURE_PERCENT ? RECOGNITION_SURE_PERCENT : (unsigned)percent;
    return percent < RECOGNITION_SURE_PERCENT ? (unsigned)percent : RECOGNITION_SURE_PERCENT - 1;
}

void recognition_field_mark_confirmed(json_t *field)
{
    (void)json_object_set_new(field, "check", json_string(""));
    (void)json_object_del(field, "settled_by_name");
    (void)json_object_set_new(field, "confidence",
                              json_integer(recognition_field_confidence(field)));
}

void recognition_drop_doubtful_scope(json_t *result)
{
    json_t *fields = json_object_get(result, "fields");
    for (size_t i = json_array_size(fields); i > 0; i--) {
        const json_t *field = json_array_get(fields, i - 1);
        if (json_member_is(field, "name", "经营范围") && !recognition_field_is_confident(field))
            (void)json_array_remove(fields, i - 1);
    }
}
