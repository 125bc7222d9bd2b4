#include "app/court/desk/top_n_rows.h"

#include <stdlib.h>

#include "host/json_ref.h"

struct retained_list_row {
    size_t  arrival, sort_key_n, json_n;
    uint8_t text[]; /* the row's sort key, directly followed by its JSON */
};

static struct retained_list_row **retained_row_array(const struct top_n_rows *l)
{
    return (void *)l->rows.p;
}

static size_t count_retained_rows(const struct top_n_rows *l)
{
    return l->rows.n / sizeof(struct retained_list_row *);
}

static struct bytes row_sort_key(const struct retained_list_row *row)
{
    return (struct bytes){row->text, row->sort_key_n};
}

static void drop_rows_after(struct top_n_rows *l, size_t n)
{
    while (count_retained_rows(l) > n) {
        struct retained_list_row *row = retained_row_array(l)[count_retained_rows(l) - 1];
        explicit_bzero(row->text, row->sort_key_n + row->json_n);
        free(row);
        l->rows.n -= sizeof row;
    }
}

void top_n_rows_fini(struct top_n_rows *l)
{
    drop_rows_after(l, 0);
    buf_fini(&l->rows);
}

static int compare_rows_by_sort_key(const void *a, const void *b)
{
    const struct retained_list_row *x = *(void *const *)a, *y = *(void *const *)b;
    const int                       order = bytes_cmp(row_sort_key(x), row_sort_key(y));
    return order != 0 ? order : (x->arrival > y->arrival) - (x->arrival < y->arrival);
}

static void sort_and_truncate_rows(struct top_n_rows *l)
{
    if (l->rows.n > 0)
        qsort(retained_row_array(l), count_retained_rows(l), sizeof *retained_row_array(l),
              compare_rows_by_sort_key);
    drop_rows_after(l, l->max);
}

enum gz_err top_n_rows_add(struct top_n_rows *l, struct bytes sort_key, struct bytes json)
{
    assert(l->max > 0);
    const bool was_cut = l->total++ > count_retained_rows(l);
    if (was_cut && bytes_cmp(sort_key, row_sort_key(retained_row_array(l)[l->max - 1])) >= 0)
        return GZ_OK;
    TRY(buf_reserve(&l->rows, sizeof *retained_row_array(l)));
    struct retained_list_row *row = malloc(sizeof *row + sort_key.n + json.n);
    if (row == NULL) return GZ_MEMORY;
    *row = (struct retained_list_row){l->total, sort_key.n, json.n};
    memcpy(mempcpy(row->text, sort_key.p, sort_key.n), json.p, json.n);
    retained_row_array(l)[count_retained_rows(l)] = row;
    l->rows.n += sizeof row;
    if (count_retained_rows(l) / 2 >= l->max) sort_and_truncate_rows(l);
    return GZ_OK;
}

json_t *top_n_rows_json(struct top_n_rows *l)
{
    DEFER(json_unref) json_t *rows = json_array();
    sort_and_truncate_rows(l);
    for (size_t i = 0; i < count_retained_rows(l); i++) {
        const struct retained_list_row *row = retained_row_array(l)[i];
        const char                     *json = (const char *)row->text + row->sort_key_n;
        if (json_array_append_new(rows, json_loadb(json, row->json_n, 0, NULL)) != 0) return NULL;
    }
    return json_pack("{s:I, s:O}", "total", (json_int_t)l->total, "rows", rows);
}
