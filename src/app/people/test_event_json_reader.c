#include "app/people/test_event_json_reader.h"

#include "base/text.h"

enum { TEXT_CHARACTERS_MAX = 500, NAME_SIZE_MAX = 32, MONEY_SIZE_MAX = 15 };

bool event_fields_all_valid(const struct event_field_reader *r)
{
    return !r->has_error && r->fields_read == json_object_size(r->object);
}

bool event_has_field(const struct event_field_reader *r, const char *name)
{
    return json_object_get(r->object, name) != NULL;
}

const json_t *event_field_take_json_value(struct event_field_reader *r, const char *name)
{
    const json_t *value = json_object_get(r->object, name);
    if (value == NULL) r->has_error = true;
    else r->fields_read++;
    return value;
}

/* Returns "" for a value that is not a string. No caller accepts an empty string. */
static const char *json_string_or_empty(const json_t *value)
{
    return json_is_string(value) ? json_string_value(value) : "";
}

static struct bytes read_name_with_allowed_characters(struct event_field_reader *r,
                                                      const json_t *value, const char *alphabet)
{
    const char  *text = json_string_or_empty(value);
    const size_t n = strspn(text, alphabet);
    r->has_error |= n == 0 || n > NAME_SIZE_MAX || text[n] != 0;
    return bytes_str(text);
}

struct bytes event_field_as_id_number(struct event_field_reader *r, const json_t *value)
{
    return read_name_with_allowed_characters(r, value, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ");
}

struct bytes event_field_as_login_name(struct event_field_reader *r, const json_t *value)
{
    return read_name_with_allowed_characters(r, value, "abcdefghijklmnopqrstuvwxyz0123456789.-");
}

unsigned event_field_as_choice_index(struct event_field_reader *r, const json_t *value,
                                     const char *const *choices)
{
    for (unsigned i = 0; choices[i] != NULL; i++)
        if (strcmp(choices[i], json_string_or_empty(value)) == 0) return i;
    r->has_error = true;
    return 0;
}

struct bytes event_field_take_text(struct event_field_reader *r, const char *name)
{
    const struct bytes text = bytes_str(json_string_or_empty(event_field_take_json_value(r, name)));
    size_t             characters = 0;
    for (size_t at = 0; at < text.n; characters++) (void)text_next_rune(text, &at);
    r->has_error |= characters == 0 || characters > TEXT_CHARACTERS_MAX;
    return text;
}

/* Rejects dates that are too late for calculating deadlines: the calendar of working days ends
 * before the year 9990. */
static bool is_within_calendar_range(struct date day)
{
    return day.year < 9990;
}

struct date event_field_take_date(struct event_field_reader *r, const char *name)
{
    struct date day = {0};
    r->has_error |= date_decode(event_field_take_text(r, name), &day) != GZ_OK ||
                    !is_within_calendar_range(day);
    return day;
}

struct time event_field_take_time(struct event_field_reader *r, const char *name)
{
    const struct bytes text = event_field_take_text(r, name);
    struct time        at = {0};
    r->has_error |= text.n != strlen("2026-03-05T09:30:00+08:00") ||
                    !bytes_ends(text, BYTES_LIT("+08:00")) || time_decode(text, &at) != GZ_OK ||
                    !is_within_calendar_range(date_in_beijing(at));
    return at;
}

struct money event_field_take_money(struct event_field_reader *r, const char *name)
{
    const struct bytes text = event_field_take_text(r, name);
    struct money       amount = money_of_fen(0);
    r->has_error |= text.n > MONEY_SIZE_MAX || money_decode(text, &amount) != GZ_OK;
    return amount;
}

int64_t event_field_take_nonnegative_integer(struct event_field_reader *r, const char *name)
{
    const json_t *value = event_field_take_json_value(r, name);
    r->has_error |= !json_is_integer(value) || json_integer_value(value) < 0;
    return json_integer_value(value);
}

bool event_field_take_flag(struct event_field_reader *r, const char *name)
{
    const json_t *value = event_field_take_json_value(r, name);
    r->has_error |= !json_is_boolean(value);
    return json_is_true(value);
}

void *event_field_take_list(struct event_field_reader *r, const char *name, size_t item_size,
                            const json_t **list)
{
    const json_t *value = event_field_take_json_value(r, name);
    void         *items = arena_array(r->arena, json_array_size(value) + 1, item_size);
    *list = json_is_array(value) && items != NULL ? value : NULL;
    r->has_error |= *list == NULL;
    return items;
}

/* An unknown role becomes ROLE_NOBODY, so the event is refused for lack of permission and not as
 * malformed. */
static enum role role_from_event_text(struct bytes role_text)
{
    if (bytes_eq(role_text, BYTES_LIT("customer"))) return ROLE_BORROWER;
    for (enum role role = ROLE_NOBODY; role < ROLES; role++)
        if (role != ROLE_BORROWER && bytes_eq(role_text, bytes_str(role_name(role)))) return role;
    return ROLE_NOBODY;
}

unsigned event_field_take_type_and_actor(struct event_field_reader             *r,
                                         const struct state_machine_event_rule *event_rules,
                                         struct event_actor                    *actor)
{
    const struct bytes event = event_field_take_text(r, "event");
    actor->at = event_field_take_time(r, "at");
    actor->account = event_field_as_login_name(r, event_field_take_json_value(r, "by"));
    actor->role = role_from_event_text(event_field_take_text(r, "role"));
    (void)event_field_take_text(r, "reason");
    for (unsigned i = 0; event_rules[i].name != NULL; i++)
        if (bytes_eq(event, bytes_str(event_rules[i].name))) return i;
    r->has_error = true;
    return 0;
}

json_t *event_refusal_to_json(enum event_refusal refusal)
{
    return json_pack("{ss}", "refused", event_refusal_code(refusal));
}

json_t *event_effects_to_json(const char *const *codes, const unsigned *effects, size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) json_array_append_new(list, json_string(codes[effects[i]]));
    return list;
}
