#include "host/json_type_conversions.h"

#include "base/beijing.h"
#include "base/text.h"

json_int_t json_member_int(const json_t *object, const char *name)
{
    return json_integer_value(json_object_get(object, name));
}

bool json_member_bool(const json_t *object, const char *name)
{
    return json_is_true(json_object_get(object, name));
}

struct date json_member_date(const json_t *object, const char *name)
{
    struct date day;
    return date_decode(json_member_bytes(object, name), &day) == GZ_OK ? day : (struct date){0};
}

struct money json_member_money(const json_t *object, const char *name)
{
    struct money sum;
    return money_decode(json_member_bytes(object, name), &sum) == GZ_OK ? sum : money_of_fen(0);
}

struct bytes json_string_bytes(const json_t *value)
{
    return (struct bytes){(const uint8_t *)json_string_value(value), json_string_length(value)};
}

bool json_array_contains(const json_t *array, const json_t *value)
{
    JSON_EACH(item, array)
        if (json_equal(item, value)) return true;
    return false;
}

json_t *json_of_bytes(struct bytes text)
{
    return json_stringn(text.n == 0 ? "" : (const char *)text.p, text.n);
}

json_t *json_of_date(struct date day)
{
    char text[DATE_TEXT_SIZE];
    return json_string_nocheck(date_encode(day, text));
}

json_t *json_of_time(struct time moment)
{
    char text[TIME_TEXT_SIZE];
    return json_string_nocheck(time_encode(moment, BEIJING_MINUTES, text));
}

json_t *json_of_money(struct money amount)
{
    char text[MONEY_TEXT_SIZE];
    return json_string_nocheck(money_encode(amount, text));
}

json_t *json_of_hash(struct hash digest)
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(digest.b), hex);
    return json_string_nocheck(hex);
}

json_t *json_of_bytes_or_null(struct bytes text)
{
    return text.n == 0 ? json_null() : json_of_bytes(text);
}

json_t *json_of_date_or_null(struct date day)
{
    return day.year == 0 ? json_null() : json_of_date(day);
}

json_t *json_of_epoch_ms_or_null(int64_t ms)
{
    if (ms == 0) return json_null();
    return json_of_time((struct time){ms / 1000, (int32_t)(ms % 1000) * 1000000});
}

json_t *json_of_bytes_unless_empty(struct bytes text)
{
    return text.n == 0 ? NULL : json_of_bytes(text);
}

json_t *json_of_date_unless_unset(struct date day)
{
    return day.year == 0 ? NULL : json_of_date(day);
}

enum gz_err json_append(json_t *array, json_t *value)
{
    return json_array_append_new(array, value) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err json_put(json_t *object, const char *name, json_t *value)
{
    return json_object_set_new(object, name, value) == 0 ? GZ_OK : GZ_MEMORY;
}
