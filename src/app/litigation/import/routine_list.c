#include "app/litigation/import/routine_list.h"

#include <stdlib.h>

#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/memory.h"

enum { LARGE_LIST_ROWS = 1000 };

enum gz_err routine_list_new(struct hash digest, struct routine_list **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    (*out)->holders = 1;
    (*out)->digest = digest;
    return GZ_OK;
}

struct routine_list *routine_list_hold(struct routine_list *list)
{
    list->holders++;
    return list;
}

void routine_list_release(struct routine_list **list)
{
    struct routine_list *released = *list;
    *list = NULL;
    if (released == NULL || --released->holders > 0) return;
    const bool is_large = released->rows.n >= LARGE_LIST_ROWS;
    POOL_EACH(row, released->rows) routine_row_release(row);
    pool_fini(&released->pool);
    free(released);
    if (is_large) memory_give_back();
}

enum gz_err routine_list_add(struct routine_list *list, struct routine_row *row)
{
    POOL_APPEND(&list->pool, list->rows, &row);
    TRY(pool_check_for_failed_allocation(&list->pool));
    row->holders++;
    return GZ_OK;
}

static int compare_with_index(const void *index, const void *row)
{
    const size_t wanted = *(const size_t *)index, own = (*(struct routine_row *const *)row)->index;
    return (wanted > own) - (wanted < own);
}

enum gz_err routine_list_find_current(const struct routine_list   *list,
                                      const struct import_reading *r, size_t index,
                                      struct routine_row **out)
{
    bool is_current = false;
    *out = NULL;
    if (list == NULL || list->rows.n == 0) return GZ_OK;
    struct routine_row *const *found = (struct routine_row *const *)bsearch(
        &index, (const void *)list->rows.all, list->rows.n, sizeof(void *), compare_with_index);
    if (found != NULL) TRY(routine_row_is_current(*found, r, &is_current));
    if (is_current) *out = *found;
    return GZ_OK;
}

/* --- showing the rows ------------------------------------------------------------------------- */

static bool has_sentence(struct import_sentences sentences, const char *text)
{
    POOL_EACH(sentence, sentences)
        if (strcmp(*sentence, text) == 0) return true;
    return false;
}

static bool matches_query(const struct routine_row *row, struct routine_query q)
{
    if (strstr(row->contract_no, q.text) == NULL && strstr(row->borrower, q.text) == NULL)
        return false;
    return q.remark[0] == 0 || has_sentence(row->stops, q.remark) ||
           has_sentence(row->notices, q.remark);
}

static json_t *decode_item(const struct routine_row *row)
{
    return json_parse(bytes_str(row->json));
}

enum gz_err routine_list_search(const struct routine_list *list, struct routine_query query,
                                json_t **answer)
{
    DEFER(json_unref) json_t *rows = json_array();
    size_t                    total = 0;
    POOL_EACH(row, list->rows) {
        if (!matches_query(*row, query)) continue;
        if (total++ < query.skip || json_array_size(rows) == ROUTINE_PAGE_ROWS) continue;
        TRY(json_append(
            rows, JSON_OBJECT_OF(PUT("index", (*row)->index), PUT("item", decode_item(*row)))));
    }
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("total", total), PUT("rows", json_incref(rows))));
}

json_t *routine_list_unfold(const struct routine_list *list, const json_t *others)
{
    DEFER(json_unref) json_t *items = json_array();
    size_t                    taken = 0;
    for (size_t i = 0; i < list->rows.n + json_array_size(others); i++) {
        const bool is_routine = taken < list->rows.n && list->rows.all[taken]->index == i;
        json_t    *item = is_routine ? decode_item(list->rows.all[taken++])
                                     : json_incref(json_array_get(others, i - taken));
        if (json_append(items, item) != GZ_OK) return NULL;
    }
    return json_incref(items);
}
