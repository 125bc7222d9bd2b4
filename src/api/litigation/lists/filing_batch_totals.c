#include "api/litigation/lists/filing_batch_totals.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/unix_time_to_date.h"
#include "host/json_type_conversions.h"

void filing_batches_fini(struct filing_batch_totals_list *b)
{
    for (size_t i = 0; i < b->n; i++) json_decref(b->list[i].courts);
    free(b->list);
}

static struct filing_batch_totals *find_batch(struct filing_batch_totals_list *b, const char *name)
{
    /* Searches backwards, because a batch's suits mostly follow one another. */
    for (size_t i = b->n; i-- > 0;)
        if (strcmp(b->list[i].name, name) == 0) return &b->list[i];
    struct filing_batch_totals *list = reallocarray(b->list, b->n + 1, sizeof *list);
    if (list == NULL) return NULL;
    b->list = list;
    struct filing_batch_totals *new = &list[b->n++];
    *new = (struct filing_batch_totals){.courts = json_array()};
    (void)snprintf(new->name, sizeof new->name, "%s", name);
    return new;
}

static bool json_array_has_string(const json_t *list, const json_t *text)
{
    JSON_EACH(item, list)
        if (json_equal(item, text)) return true;
    return false;
}

enum gz_err filing_batch_totals_add_suit(struct filing_batch_totals_list *b,
                                         const struct cached_suit        *s)
{
    const struct cached_suit_state *c = &s->derived;
    struct filing_batch_totals     *batch = find_batch(b, c->batch);
    if (batch == NULL) return GZ_MEMORY;
    batch->count_by_stage[filed_suit_stage_as_shown_in_api(c->progress)]++;
    if (batch->filed_s == 0 || (c->submitted_s > 0 && c->submitted_s < batch->filed_s))
        batch->filed_s = c->submitted_s;
    if (s->court != NULL && !json_array_has_string(batch->courts, s->court))
        json_array_append_new(batch->courts, json_copy(s->court));
    return money_add(batch->total_claimed, c->task_facts.total, &batch->total_claimed);
}

static json_t *filing_batch_totals_json(const struct filing_batch_totals *b)
{
    json_t *counts = json_array();
    size_t  open = 0;
    for (size_t s = 0; s < CASE_STAGES_N; s++) {
        if (b->count_by_stage[s] == 0) continue;
        if (s < CASE_FILED) open += b->count_by_stage[s];
        json_array_append_new(
            counts, json_pack("{s:s, s:I}", "stage",
                              name_of_suit_stage_shown_in_api((enum suit_stage_shown_in_api)s), "n",
                              (json_int_t)b->count_by_stage[s]));
    }
    return json_pack("{s:s, s:O, s:o, s:b, s:o, s:o}", "name", b->name, "courts", b->courts,
                     "handed_in", json_of_date_or_null(beijing_date_or_none(b->filed_s)), "is_open",
                     open > 0, "counts", counts, "total", json_of_money(b->total_claimed));
}

json_t *filing_batches_json(const struct filing_batch_totals_list *b)
{
    json_t *list = json_array();
    for (size_t i = 0; i < b->n; i++)
        json_array_append_new(list, filing_batch_totals_json(&b->list[i]));
    return list;
}

json_t *filing_batches_suggest_name(const struct filing_batch_totals_list *b, struct date today)
{
    char name[FILING_BATCH_MAX + 1];
    for (size_t n = 1;; n++) {
        size_t i = 0;
        (void)snprintf(name, sizeof name, "%d年第 %zu 批", today.year, n);
        while (i < b->n && strcmp(b->list[i].name, name) != 0) i++;
        if (i == b->n) return json_string(name);
    }
}
