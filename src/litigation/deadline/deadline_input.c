#include "litigation/deadline/deadline_input.h"

#include <stdlib.h>

#include "litigation/deadline/loan_event_json_decode.h"

/* One occurrence of the name of a party, loan note, suit or asset in an event. Names are replaced
 * by numbers, which are filled in once all names are known. */
struct identifier_occurrence_in_event {
    struct bytes                           text;
    uint32_t                              *id_out;
    struct identifier_occurrence_in_event *next;
};
struct identifier_numbering_state {
    struct arena                          *arena;
    struct identifier_occurrence_in_event *name_occurrences;
    size_t                                 name_occurrences_n;
};

/* --- converting loan events to the form that the deadline rules use --------------------------- */

static int32_t day_number_of_date(struct date d)
{
    return d.year == 0 ? NO_DAY : (int32_t)date_to_days(d);
}

static enum gz_err queue_name_for_numeric_id(struct identifier_numbering_state *r,
                                             struct bytes name, uint32_t *id_out)
{
    if (name.n == 0) return GZ_OK;
    struct identifier_occurrence_in_event *m = arena_alloc(r->arena, sizeof *m);
    if (m == NULL) return GZ_MEMORY;
    *m = (struct identifier_occurrence_in_event){name, id_out, r->name_occurrences};
    r->name_occurrences = m;
    r->name_occurrences_n++;
    return GZ_OK;
}

static enum gz_err queue_name_list_for_numeric_ids(struct identifier_numbering_state *r,
                                                   struct identifier_list             names,
                                                   struct entity_id_set              *out)
{
    if (names.all == NULL) return GZ_OK;
    *out = (struct entity_id_set){arena_array(r->arena, names.n, sizeof *out->ids), names.n};
    if (out->ids == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < names.n; i++)
        TRY(queue_name_for_numeric_id(r, names.all[i], &out->ids[i]));
    return GZ_OK;
}

static enum gz_err add_event_to_input(struct identifier_numbering_state *r,
                                      const struct loan_event *event, struct deadline_input *in)
{
    struct past_event *e = &in->events[in->events_n];
    *e = (struct past_event){
        .kind = event->kind,
        .on = day_number_of_date(event->on.year != 0 ? event->on : event->place),
        .until = day_number_of_date(event->until),
        .choice = event->choice,
        .period_length = event->has_number ? event->number : NO_NUMBER,
        .is_delivered = event->is_delivered,
        .is_per_instalment = event->is_per_instalment,
        .has_max_amount = event->has_max_amount,
        .index = in->events_n++,
        .text = loan_event_kind_is_in(event, ON(WAIVED) | ON(ENFORCEMENT_ENDED)) ? event->code
                                                                                 : event->time};
    TRY(queue_name_for_numeric_id(r, event->party, &e->party));
    TRY(queue_name_for_numeric_id(r, event->note, &e->note));
    TRY(queue_name_for_numeric_id(r, event->suit, &e->suit));
    TRY(queue_name_for_numeric_id(r, event->asset, &e->asset));
    TRY(queue_name_list_for_numeric_ids(r, event->parties, &e->parties));
    TRY(queue_name_list_for_numeric_ids(r, event->notes, &e->notes));
    return queue_name_list_for_numeric_ids(r, event->assets, &e->assets);
}

static enum gz_err read_events_from_json(struct identifier_numbering_state *r,
                                         const struct json_node            *list,
                                         struct json_input_errors          *refusals,
                                         struct deadline_input             *in)
{
    const struct json_location at = {.name = list->key};
    if (list->kind != JSON_ARRAY)
        return json_input_errors_add(refusals, &at, REFUSAL_TYPE, "请写成数组");
    if (list->count > DEADLINE_EVENTS_MAX)
        return json_input_errors_add(refusals, &at, REFUSAL_LENGTH, "最多写 10000 个事件");
    in->events = arena_array(r->arena, list->count, sizeof *in->events);
    if (in->events == NULL) return GZ_MEMORY;
    for (const struct json_node *n = list->first; n != NULL; n = n->next) {
        struct loan_event e = {0};
        TRY(deadline_event_decode(n, &(struct json_location){.parent = &at, .index = in->events_n},
                                  refusals, &e));
        TRY(add_event_to_input(r, &e, in));
    }
    return GZ_OK;
}

static enum gz_err read_holiday_years(const struct json_node        *list,
                                      struct json_input_errors      *refusals,
                                      struct holiday_calendar_years *out)
{
    const struct json_location at = {.name = BYTES_LIT("years")};
    size_t                     i = 0;
    for (size_t y = 0; y < COUNT_OF(out->is_used); y++) out->is_used[y] = list == NULL;
    if (list == NULL) return GZ_OK;
    if (list->kind != JSON_ARRAY)
        return json_input_errors_add(refusals, &at, REFUSAL_TYPE, "请写成数组");
    for (const struct json_node *n = list->first; n != NULL; n = n->next, i++) {
        int64_t year = 0;
        if (n->kind != JSON_NUMBER || !input_integer_decode(n->text, &year))
            TRY(json_input_errors_add(refusals, &(struct json_location){.parent = &at, .index = i},
                                      REFUSAL_TYPE, "请把年份写成不带引号的整数"));
        if (year >= INPUT_YEAR_FIRST && year <= INPUT_YEAR_LAST)
            out->is_used[year - INPUT_YEAR_FIRST] = true;
    }
    return GZ_OK;
}

/* --- replacing the names of parties, notes, suits and assets by numeric ids ------------------- */

static int compare_name_occurrences(const void *a, const void *b)
{
    return bytes_cmp(((const struct identifier_occurrence_in_event *)a)->text,
                     ((const struct identifier_occurrence_in_event *)b)->text);
}

static int compare_entity_ids(const void *a, const void *b)
{
    const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

bool entity_id_set_has(struct entity_id_set set, uint32_t id)
{
    return set.n > 0 && bsearch(&id, set.ids, set.n, sizeof id, compare_entity_ids) != NULL;
}

static void sort_entity_id_set(struct entity_id_set set)
{
    if (set.n > 1) qsort(set.ids, set.n, sizeof *set.ids, compare_entity_ids);
}

static enum gz_err assign_ids_to_collected_names(const struct identifier_numbering_state *r,
                                                 struct deadline_input                   *in)
{
    struct identifier_occurrence_in_event *all =
        arena_array(r->arena, r->name_occurrences_n, sizeof *all);
    size_t n = 0;
    in->names = arena_array(r->arena, r->name_occurrences_n + 1, sizeof *in->names);
    if (all == NULL || in->names == NULL) return GZ_MEMORY;
    for (const struct identifier_occurrence_in_event *m = r->name_occurrences; m != NULL;
         m = m->next)
        all[n++] = *m;
    qsort(all, n, sizeof *all, compare_name_occurrences);
    in->names_n = 1;
    for (const struct identifier_occurrence_in_event *m = all; m < all + n; m++) {
        if (!bytes_eq(m->text, in->names[in->names_n - 1])) in->names[in->names_n++] = m->text;
        *m->id_out = (uint32_t)in->names_n - 1;
        if (bytes_equal_c_string(m->text, EVENT_BANK)) in->bank = *m->id_out;
    }
    for (size_t i = 0; i < in->events_n; i++) {
        sort_entity_id_set(in->events[i].parties);
        sort_entity_id_set(in->events[i].notes);
        sort_entity_id_set(in->events[i].assets);
    }
    return GZ_OK;
}

/* --- parsing a deadline request --------------------------------------------------------------- */

struct parsed_deadline_request {
    struct date             day;
    const struct json_node *events, *years;
};
static const struct json_field_schema question_members[] = {
    {"day", FORM_DATE, .required = true, .at = offsetof(struct parsed_deadline_request, day)},
    {"events", FORM_NODE, .required = true, .at = offsetof(struct parsed_deadline_request, events)},
    {"years", FORM_NODE, .at = offsetof(struct parsed_deadline_request, years)},
};
static const struct json_struct_schema question_form = {
    question_members, COUNT_OF(question_members), sizeof(struct parsed_deadline_request), NULL};

enum gz_err deadline_input_read(struct bytes request_json, struct json_input_errors *refusals,
                                struct deadline_input *out)
{
    struct identifier_numbering_state names = {.arena = refusals->arena};
    struct parsed_deadline_request    written = {0};
    const struct json_node           *root = NULL;
    TRY(json_input_parse_tree(request_json, refusals, &root));
    TRY(json_schema_read_struct(&question_form, root, NULL, refusals, &written));
    *out = (struct deadline_input){.day = day_number_of_date(written.day)};
    TRY(read_holiday_years(written.years, refusals, &out->years));
    if (written.events != NULL) TRY(read_events_from_json(&names, written.events, refusals, out));
    return refusals->n > 0 ? GZ_MALFORMED : assign_ids_to_collected_names(&names, out);
}

enum gz_err deadline_input_make(const struct deadline_query *q, struct arena *arena,
                                struct deadline_input *out)
{
    struct identifier_numbering_state names = {.arena = arena};
    const size_t                      n = q->events->n + (q->extra_event != NULL);
    if (!input_date_is_in_accepted_years(q->day)) return GZ_MALFORMED;
    *out = (struct deadline_input){.day = day_number_of_date(q->day),
                                   .events = arena_array(arena, n, sizeof *out->events)};
    if (out->events == NULL) return GZ_MEMORY;
    memset(out->years.is_used, true, sizeof out->years.is_used);
    for (size_t i = 0; i < n; i++) {
        const struct loan_event *e = i < q->events->n ? &q->events->all[i] : q->extra_event;
        if (q->suit != NULL && !bytes_equal_c_string(e->suit, q->suit)) continue;
        TRY(loan_event_is_valid(e) ? add_event_to_input(&names, e, out) : GZ_MALFORMED);
    }
    return assign_ids_to_collected_names(&names, out);
}
