#include "app/litigation/history/state/member_json.h"

#include "app/litigation/history/acts/manual_entries.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

// clang-format off
#define EVENT(name, type, field) {name, AS_##type, offsetof(struct loan_event, field)}

static const struct json_field_to_member_mapping event_members[] = {
    EVENT("on", DATE, on), EVENT("suit", NAME, suit), EVENT("note", NAME, note),
    EVENT("party", NAME, party), EVENT("parties", NAMES, parties), EVENT("notes", NAMES, notes),
    EVENT("things", NAMES, assets), EVENT("thing", NAME, asset), EVENT("code", NAME, code),
    EVENT("choice", CHOICE, choice), EVENT("until", DATE, until), EVENT("time", NAME, time),
    EVENT("undated_at", DATE, place), {0}};
static const struct json_field_to_member_mapping event_flags[] = {
    EVENT("sure", FLAG, is_delivered), EVENT("each", FLAG, is_per_instalment),
    EVENT("max", FLAG, has_max_amount), {0}};

// clang-format on

static const char *json_field_name_for_event_duration(enum loan_event_kind kind)
{
    return kind == EVENT_GUARANTEE ? "months" : "days";
}

static json_t *encode_name_list(struct identifier_list names)
{
    json_t *list = json_array();
    POOL_EACH(name, names)
        json_array_append_new(list, json_string(loan_event_text_as_c_string(*name)));
    return list;
}

/* Encodes the struct member at `value_ptr` as a field of the JSON object `to`. An empty or zero
 * value is omitted. Returns 0, or -1 if out of memory. */
static int encode_mapped_member_as_json(const struct json_field_to_member_mapping *m,
                                        const void *value_ptr, json_t *to)
{
    const struct bytes                          *name = value_ptr;
    const struct identifier_list                *names = value_ptr;
    const struct date                           *day = value_ptr;
    const struct optional_amount                *sum = value_ptr;
    const char *const                           *text = value_ptr;
    const int64_t                               *number = value_ptr;
    const int32_t                               *small = value_ptr;
    const enum loan_event_multiple_choice_value *choice = value_ptr;
#define SET_IF(is_present, value) ((is_present) ? json_object_set_new(to, m->name, value) : 0)
    switch (m->type) {
    case AS_TEXT: return SET_IF(*text != NULL && **text != 0, json_string(*text));
    case AS_NAME: return SET_IF(name->n > 0, json_stringn((const char *)name->p, name->n));
    case AS_NAMES: return SET_IF(names->all != NULL, encode_name_list(*names));
    case AS_DATE: return SET_IF(day->year != 0, json_of_date(*day));
    case AS_FLAG: return SET_IF(*(const bool *)value_ptr, json_true());
    case AS_NUMBER: return SET_IF(*number != 0, json_integer(*number));
    case AS_SMALL: return SET_IF(*small != 0, json_integer(*small));
    case AS_SUM: return SET_IF(sum->is_known, json_of_money(sum->sum));
    default:
        return *choice == CHOICE_NONE
                   ? 0
                   : json_object_set_new(to, event_choices[*choice].json_field,
                                         json_string(event_choices[*choice].json_value));
    }
#undef SET_IF
}

json_t *encode_mapped_members_as_json(const struct json_field_to_member_mapping *table,
                                      const void *from, json_t *to)
{
    DEFER(json_unref) json_t *object = to;
    for (const struct json_field_to_member_mapping *m = table; m->name != NULL; m++)
        if (encode_mapped_member_as_json(m, (const char *)from + m->offset, object) != 0)
            return NULL;
    return json_incref(object);
}

json_t *loan_event_encode(const struct loan_event *e)
{
    json_t *json = encode_mapped_members_as_json(
        event_members, e, json_pack("{s:s}", "event", event_shapes[e->kind].name));
    if (e->has_number)
        json_object_set_new(json, json_field_name_for_event_duration(e->kind),
                            json_integer(e->number));
    if (e->kind == EVENT_DEMAND) json_object_set_new(json, "sure", json_boolean(e->is_delivered));
    return encode_mapped_members_as_json(event_flags, e, json);
}

static struct bytes decode_string_into_pool(const json_t *value, struct memory_pool *pool)
{
    return json_string_length(value) == 0
               ? (struct bytes){0}
               : bytes_str(pool_copy_string(pool, json_string_bytes(value)));
}

static struct identifier_list decode_name_list(const json_t *list, struct memory_pool *pool)
{
    const size_t           n = json_array_size(list);
    struct identifier_list names = {
        json_is_array(list) ? pool_alloc(pool, (n + 1) * sizeof *names.all) : NULL, 0};
    for (; names.all != NULL && names.n < n; names.n++)
        names.all[names.n] = decode_string_into_pool(json_array_get(list, names.n), pool);
    return names;
}

static enum loan_event_multiple_choice_value decode_event_choice_value(const json_t *from)
{
    enum loan_event_multiple_choice_value c = EVENT_CHOICES - 1;
    while (c > CHOICE_NONE &&
           !json_member_is(from, event_choices[c].json_field, event_choices[c].json_value))
        c--;
    return c;
}

void decode_json_into_mapped_members(const struct json_field_to_member_mapping *table,
                                     const json_t *from, struct memory_pool *pool, void *to)
{
    for (const struct json_field_to_member_mapping *m = table; m->name != NULL; m++) {
        const json_t           *value = json_object_get(from, m->name);
        void                   *at = (char *)to + m->offset;
        struct optional_amount *sum = at;
        switch (m->type) {
        case AS_TEXT: *(const char **)at = pool_copy_string(pool, json_string_bytes(value)); break;
        case AS_NAME: *(struct bytes *)at = decode_string_into_pool(value, pool); break;
        case AS_NAMES: *(struct identifier_list *)at = decode_name_list(value, pool); break;
        case AS_DATE: (void)(date_decode(json_string_bytes(value), at) == GZ_OK); break;
        case AS_FLAG: *(bool *)at = json_is_true(value); break;
        case AS_NUMBER: *(int64_t *)at = json_integer_value(value); break;
        case AS_SMALL: *(int32_t *)at = (int32_t)json_integer_value(value); break;
        case AS_SUM:
            sum->is_known = money_decode(json_string_bytes(value), &sum->sum) == GZ_OK;
            break;
        case AS_CHOICE:
            *(enum loan_event_multiple_choice_value *)at = decode_event_choice_value(from);
            break;
        }
    }
}

struct loan_event loan_event_decode(const json_t *json, struct memory_pool *pool)
{
    struct loan_event e = {.kind = loan_event_kind_from_name(json_member_bytes(json, "event"))};
    const json_t     *number = json_object_get(json, json_field_name_for_event_duration(e.kind));
    decode_json_into_mapped_members(event_members, json, pool, &e);
    decode_json_into_mapped_members(event_flags, json, pool, &e);
    e.has_number = json_is_integer(number);
    e.number = (int)json_integer_value(number);
    return e;
}

void unknown_days_mark_event(struct loan_event *event)
{
    event->place = event->on;
    event->on = (struct date){0};
    if (event->code.n == 0) event->code = BYTES_LIT(UNKNOWN_DAY_CODE);
}
