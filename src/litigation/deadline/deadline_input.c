#include "litigation/deadline/deadline_input.h"

#include <stdlib.h>

#include "base/text.h"
#include "litigation/deadline/event_form.h"

/* A name in an event, which gets its number once all of them are known. */
struct mention {
    struct bytes    text;
    uint32_t       *number;
    struct mention *next;
};
struct event_reader {
    struct refusals     *refusals;
    enum deadline_source source;
    struct mention      *mentions;
    size_t               mentions_n;
};
enum name_use { NAME_OF_ANY, NAME_OF_DEFENDANT };

/* --- texts ------------------------------------------------------------------------------------ */

static bool name_fits(const struct event_reader *r, struct bytes text)
{
    size_t runes = 0;
    for (size_t at = 0; at < text.n; runes++) (void)text_next_rune(text, &at);
    return runes > 0 && (runes <= DEADLINE_NAME_MAX || r->source == DEADLINE_RECORDED);
}

static bool is_hour(struct bytes text)
{
    if (text.n != sizeof "09:00" - 1) return false;
    for (size_t i = 0; i < text.n; i++)
        if (i == 2 ? text.p[i] != ':' : text.p[i] < '0' || text.p[i] > '9') return false;
    return memcmp(text.p, "24", 2) < 0 && text.p[3] < '6';
}

static enum gz_err read_name(struct event_reader *r, const struct json_node *node,
                             const struct place *at, enum name_use use, uint32_t *out)
{
    if (node->kind != JSON_STRING)
        return refusals_add(r->refusals, at, REFUSAL_TYPE, "请写成带引号的文字");
    if (!name_fits(r, node->text))
        return refusals_add(r->refusals, at, REFUSAL_LENGTH, "请写 1 至 64 个字符");
    if (use == NAME_OF_DEFENDANT && bytes_eq(node->text, BYTES_LIT("bank")))
        return refusals_add(r->refusals, at, REFUSAL_ENUM, "这里不能是银行：请写借款人或保证人");
    if (out == NULL) return GZ_OK;
    struct mention *m = arena_alloc(r->refusals->arena, sizeof *m);
    if (m == NULL) return GZ_MEMORY;
    *m = (struct mention){node->text, out, r->mentions};
    r->mentions = m;
    r->mentions_n++;
    return GZ_OK;
}

/* node may be NULL, and so may out for a text that needs no number. */
static enum gz_err read_named_member(struct event_reader *r, const struct json_node *node,
                                     const struct place *event, enum name_use use, uint32_t *out)
{
    if (node == NULL) return GZ_OK;
    return read_name(r, node, &(struct place){.up = event, .name = node->key}, use, out);
}

static enum gz_err read_name_set(struct event_reader *r, const struct json_node *node,
                                 const struct place *event, enum name_use use, struct name_set *out)
{
    if (node == NULL) return GZ_OK;
    const struct place at = {.up = event, .name = node->key};
    if (node->kind != JSON_ARRAY) return refusals_add(r->refusals, &at, REFUSAL_TYPE, "请写成数组");
    if (node->count > DEADLINE_NAMES_MAX && r->source == DEADLINE_ASKED)
        return refusals_add(r->refusals, &at, REFUSAL_LENGTH, "最多写 100 个");
    out->names = arena_array(r->refusals->arena, node->count, sizeof *out->names);
    if (out->names == NULL) return GZ_MEMORY;
    for (const struct json_node *n = node->first; n != NULL; n = n->next, out->n++)
        TRY(read_name(r, n, &(struct place){.up = &at, .index = out->n}, use, &out->names[out->n]));
    return GZ_OK;
}

static enum gz_err check_hour(struct event_reader *r, const struct json_node *node,
                              const struct place *event)
{
    const struct place at = {.up = event, .name = node->key};
    if (node->kind != JSON_STRING)
        return refusals_add(r->refusals, &at, REFUSAL_TYPE, "请写成带引号的文字");
    return is_hour(node->text) ? GZ_OK : refusals_add(r->refusals, &at, REFUSAL_TIME, NULL);
}

/* --- events ----------------------------------------------------------------------------------- */

static int32_t day_of_date(struct date d)
{
    return d.year == 0 ? NO_DAY : (int32_t)date_to_days(d);
}

static enum gz_err read_event(struct event_reader *r, const struct json_node *node,
                              const struct place *at, struct past_event *e)
{
    struct written_event w;
    TRY(event_form_read(node, at, r->refusals, &w));
    *e = (struct past_event){.kind = w.kind,
                             .on = day_of_date(w.on),
                             .until = day_of_date(w.until),
                             .choice = w.choice,
                             .number = w.number,
                             .is_sure = w.is_sure,
                             .is_each = w.is_each,
                             .is_max = w.is_max,
                             .index = at->index};
    const enum name_use party = w.may_name_bank ? NAME_OF_ANY : NAME_OF_DEFENDANT;
    TRY(read_named_member(r, w.party, at, party, &e->party));
    TRY(read_named_member(r, w.note, at, NAME_OF_ANY, &e->note));
    TRY(read_named_member(r, w.suit, at, NAME_OF_ANY, &e->suit));
    TRY(read_named_member(r, w.thing, at, NAME_OF_ANY, &e->thing));
    TRY(read_named_member(r, w.code, at, NAME_OF_ANY, NULL));
    TRY(read_name_set(r, w.parties, at, NAME_OF_DEFENDANT, &e->parties));
    TRY(read_name_set(r, w.agreed, at, NAME_OF_DEFENDANT, &e->parties));
    TRY(read_name_set(r, w.notes, at, NAME_OF_ANY, &e->notes));
    TRY(read_name_set(r, w.things, at, NAME_OF_ANY, &e->things));
    if (w.code != NULL) e->text = w.code->text;
    if (w.time == NULL) return GZ_OK;
    e->text = w.time->text;
    return check_hour(r, w.time, at);
}

static enum gz_err read_events(struct event_reader *r, const struct json_node *list,
                               struct deadline_input *in)
{
    const struct place at = {.name = list->key};
    if (list->kind != JSON_ARRAY) return refusals_add(r->refusals, &at, REFUSAL_TYPE, "请写成数组");
    if (list->count > DEADLINE_EVENTS_MAX && r->source == DEADLINE_ASKED)
        return refusals_add(r->refusals, &at, REFUSAL_LENGTH, "最多写 10000 个事件");
    in->events = arena_array(r->refusals->arena, list->count, sizeof *in->events);
    if (in->events == NULL) return GZ_MEMORY;
    for (const struct json_node *n = list->first; n != NULL; n = n->next, in->events_n++) {
        const struct place here = {.up = &at, .index = in->events_n};
        TRY(read_event(r, n, &here, &in->events[in->events_n]));
    }
    return GZ_OK;
}

static enum gz_err read_years(const struct json_node *list, struct refusals *refusals,
                              struct used_years *out)
{
    const struct place at = {.name = BYTES_LIT("years")};
    size_t             i = 0;
    for (size_t y = 0; y < COUNT_OF(out->is_used); y++) out->is_used[y] = list == NULL;
    if (list == NULL) return GZ_OK;
    if (list->kind != JSON_ARRAY) return refusals_add(refusals, &at, REFUSAL_TYPE, "请写成数组");
    for (const struct json_node *n = list->first; n != NULL; n = n->next, i++) {
        int64_t year = 0;
        if (n->kind != JSON_NUMBER || !input_whole_decode(n->text, &year))
            TRY(refusals_add(refusals, &(struct place){.up = &at, .index = i}, REFUSAL_TYPE,
                             "请把年份写成不带引号的整数"));
        if (year >= INPUT_YEAR_FIRST && year <= INPUT_YEAR_LAST)
            out->is_used[year - INPUT_YEAR_FIRST] = true;
    }
    return GZ_OK;
}

/* --- names as numbers ------------------------------------------------------------------------- */

static int compare_mentions(const void *a, const void *b)
{
    return bytes_cmp(((const struct mention *)a)->text, ((const struct mention *)b)->text);
}

static int compare_numbers(const void *a, const void *b)
{
    const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

bool name_set_has(struct name_set set, uint32_t name)
{
    return set.n > 0 && bsearch(&name, set.names, set.n, sizeof name, compare_numbers) != NULL;
}

static void sort_name_set(struct name_set set)
{
    if (set.n > 1) qsort(set.names, set.n, sizeof *set.names, compare_numbers);
}

static enum gz_err number_names(const struct event_reader *r, struct deadline_input *in)
{
    struct mention *all = arena_array(r->refusals->arena, r->mentions_n, sizeof *all);
    size_t          n = 0;
    in->names = arena_array(r->refusals->arena, r->mentions_n + 1, sizeof *in->names);
    if (all == NULL || in->names == NULL) return GZ_MEMORY;
    for (const struct mention *m = r->mentions; m != NULL; m = m->next) all[n++] = *m;
    qsort(all, n, sizeof *all, compare_mentions);
    in->names_n = 1;
    for (const struct mention *m = all; m < all + n; m++) {
        if (!bytes_eq(m->text, in->names[in->names_n - 1])) in->names[in->names_n++] = m->text;
        *m->number = (uint32_t)in->names_n - 1;
        if (bytes_eq(m->text, BYTES_LIT("bank"))) in->bank = *m->number;
    }
    for (size_t i = 0; i < in->events_n; i++) {
        sort_name_set(in->events[i].parties);
        sort_name_set(in->events[i].notes);
        sort_name_set(in->events[i].things);
    }
    return GZ_OK;
}

/* --- the question ----------------------------------------------------------------------------- */

struct written_question {
    struct date             day;
    const struct json_node *events, *years;
};
static const struct json_member question_members[] = {
    {"day", FORM_DATE, .required = true, .at = offsetof(struct written_question, day)},
    {"events", FORM_NODE, .required = true, .at = offsetof(struct written_question, events)},
    {"years", FORM_NODE, .at = offsetof(struct written_question, years)},
};
static const struct json_form question_form = {question_members, COUNT_OF(question_members),
                                               sizeof(struct written_question), NULL};

static enum gz_err open_question(struct bytes text, enum deadline_source source,
                                 struct refusals *refusals, const struct json_node **root)
{
    const struct json_limits limits = {.nodes_max = text.n, .depth_max = JSON_DEPTH_MAX};
    if (source == DEADLINE_ASKED) return json_form_open(text, refusals, root);
    return json_tree_read_within(text, &limits, refusals->arena, root);
}

enum gz_err deadline_input_read(struct bytes question, enum deadline_source source,
                                struct refusals *refusals, struct deadline_input *out)
{
    struct event_reader     reader = {.refusals = refusals, .source = source};
    struct written_question written = {0};
    const struct json_node *root = NULL;
    TRY(open_question(question, source, refusals, &root));
    TRY(json_form_read(&question_form, root, NULL, refusals, &written));
    *out = (struct deadline_input){.day = day_of_date(written.day)};
    TRY(read_years(written.years, refusals, &out->years));
    if (written.events != NULL) TRY(read_events(&reader, written.events, out));
    return refusals->n > 0 ? GZ_MALFORMED : number_names(&reader, out);
}
