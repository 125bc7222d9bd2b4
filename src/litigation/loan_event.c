#include "litigation/loan_event.h"

#include "litigation/json_value_parsers.h"

#define M(member) (1U << MEMBER_##member)

const struct loan_event_kind_schema event_shapes[EVENT_UNKNOWN + 1] = {
    [EVENT_IN_FORCE] = {.name = "in_force"},
    [EVENT_ASKED] = {.name = "asked"},
    [EVENT_ENFORCEMENT_NUMBERED] = {.name = "enforcement_numbered"},
    [EVENT_MEASURE] = {.name = "measure"},
    [EVENT_MEASURE_LIFTED] = {.name = "measure_lifted"},
    [EVENT_UNKNOWN] = {.name = ""},
#define LOAN_EVENT_SHAPE(constant, ...) [EVENT_##constant] = {__VA_ARGS__},
    LOAN_EVENTS(LOAN_EVENT_SHAPE)
#undef LOAN_EVENT_SHAPE
};

#define MEASURE_NAME(constant, code, words) {"measure", code},
const struct json_field_and_value_of_event_choice event_choices[EVENT_CHOICES] = {
    {"", ""},
    {"mode", "joint"},
    {"mode", "general"},
    {"way", "ordinary"},
    {"way", "simple"},
    {"way", "small"},
    {"how", "paid"},
    {"how", "none"},
    {"how", "withdrawn"},
    {"kind", "deposit"},
    {"kind", "movable"},
    {"kind", "other"},
    // clang-format off
    ENFORCEMENT_MEASURES(MEASURE_NAME)
    {"result", "remanded"}, {"result", "upheld"}, {"result", "changed"}, {"result", "settled"},
    {"result", "suit_dismissed"}, {"result", "suit_withdrawn"}};
// clang-format on

enum loan_event_kind loan_event_kind_from_name(struct bytes name)
{
    enum loan_event_kind kind = 0;
    while (kind < EVENT_UNKNOWN && !bytes_equal_c_string(name, event_shapes[kind].name)) kind++;
    return kind;
}

bool loan_event_is_valid(const struct loan_event *e)
{
    const unsigned present = (e->until.year != 0 ? M(UNTIL) : 0) | (e->note.n > 0 ? M(NOTE) : 0) |
                             (e->party.n > 0 ? M(PARTY) : 0) | (e->suit.n > 0 ? M(SUIT) : 0) |
                             (e->asset.n > 0 ? M(THING) : 0) | (e->code.n > 0 ? M(CODE) : 0) |
                             (e->parties.all != NULL ? M(PARTIES) : 0) | M(SURE) |
                             (e->choice >= FROZEN_DEPOSIT         ? M(KIND)
                              : e->choice >= ENFORCEMENT_END_PAID ? M(HOW)
                                                                  : 0);
    const struct loan_event_kind_schema *shape = &event_shapes[e->kind];
    const struct date                    day = e->on.year != 0 ? e->on : e->place;
    return e->kind < EVENT_KINDS && (shape->required_field_mask & ~present) == 0 && day.year != 0 &&
           input_date_is_in_accepted_years(day) &&
           (e->until.year == 0 || input_date_is_in_accepted_years(e->until)) &&
           (e->kind != EVENT_ACCEPTED || e->choice == CHOICE_NONE ||
            (e->choice >= PROCEDURE_TYPE_ORDINARY && e->choice <= PROCEDURE_TYPE_SMALL_CLAIM)) &&
           e->number >= 0 && e->number <= EVENT_NUMBER_LIMIT &&
           (shape->party_may_be_bank || !bytes_equal_c_string(e->party, EVENT_BANK));
}

static bool identifier_lists_are_equal(struct identifier_list a, struct identifier_list b)
{
    if (a.n != b.n) return false;
    for (size_t i = 0; i < a.n; i++)
        if (!bytes_eq(a.all[i], b.all[i])) return false;
    return (a.all == NULL) == (b.all == NULL);
}

bool loan_events_are_equal(const struct loan_event *a, const struct loan_event *b)
{
    return a->kind == b->kind && days_since_1970_or_zero(a->on) == days_since_1970_or_zero(b->on) &&
           days_since_1970_or_zero(a->until) == days_since_1970_or_zero(b->until) &&
           bytes_eq(a->note, b->note) && bytes_eq(a->party, b->party) &&
           bytes_eq(a->suit, b->suit) && bytes_eq(a->asset, b->asset) &&
           bytes_eq(a->code, b->code) && bytes_eq(a->time, b->time) &&
           identifier_lists_are_equal(a->parties, b->parties) &&
           identifier_lists_are_equal(a->notes, b->notes) &&
           identifier_lists_are_equal(a->assets, b->assets) && a->choice == b->choice &&
           a->has_number == b->has_number && a->number == b->number &&
           a->is_delivered == b->is_delivered && a->is_per_instalment == b->is_per_instalment &&
           a->has_max_amount == b->has_max_amount;
}

bool identifier_list_contains(struct identifier_list list, struct bytes name)
{
    POOL_EACH(own, list)
        if (bytes_eq(*own, name)) return true;
    return false;
}

struct iso_date_text iso_date_text_of(struct date d)
{
    struct iso_date_text t = {""};
    if (d.year != 0) (void)date_encode(d, t.text);
    return t;
}

/* --- building and freeing lists of loan events ------------------------------------------------ */

void loan_event_list_fini(struct loan_event_list *list)
{
    pool_fini(&list->pool);
    *list = (struct loan_event_list){0};
}

static struct bytes copy_identifier_to_pool(struct memory_pool *pool, struct bytes name)
{
    const char *copy = pool_copy_string(pool, name);
    return copy[0] == 0 ? (struct bytes){0} : (struct bytes){(const uint8_t *)copy, name.n};
}

static struct identifier_list copy_identifier_list_to_pool(struct memory_pool    *pool,
                                                           struct identifier_list names)
{
    struct bytes *all = names.all == NULL ? NULL : pool_alloc(pool, (names.n + 1) * sizeof *all);
    if (all == NULL) return (struct identifier_list){0};
    for (size_t i = 0; i < names.n; i++) all[i] = copy_identifier_to_pool(pool, names.all[i]);
    return (struct identifier_list){all, names.n};
}

void loan_event_list_insert(struct loan_event_list *list, size_t index, struct loan_event e)
{
    struct bytes *const names[] = {&e.note, &e.party, &e.suit, &e.asset, &e.code, &e.time};
    struct identifier_list *const lists[] = {&e.parties, &e.notes, &e.assets};
    for (size_t i = 0; i < COUNT_OF(names); i++)
        *names[i] = copy_identifier_to_pool(&list->pool, *names[i]);
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        *lists[i] = copy_identifier_list_to_pool(&list->pool, *lists[i]);
    POOL_APPEND(&list->pool, *list, &e);
    if (index + 1 >= list->n) return;
    memmove(&list->all[index + 1], &list->all[index], (list->n - 1 - index) * sizeof e);
    list->all[index] = e;
}

void loan_event_list_add(struct loan_event_list *list, struct loan_event e)
{
    loan_event_list_insert(list, list->n, e);
}
