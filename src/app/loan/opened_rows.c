#include "app/loan/opened_rows.h"

#include <stdlib.h>

enum { OPENED_ROWS_MAX = 1000, SLOTS = 2048 };

/* One decrypted record in the cache. The same allocation holds the record's values and then their
 * texts. */
struct cached_decrypted_record {
    struct hash         fingerprint;
    size_t              size;
    struct opened_row   opened;
    struct issued_value values[];
};

static thread_local struct decrypted_record_cache *current;

static void wipe_cached_records(void)
{
    for (struct cached_decrypted_record **slot = current->slots; current->n > 0; slot++) {
        if (*slot == NULL) continue;
        explicit_bzero(*slot, (*slot)->size);
        free(*slot);
        current->n--;
    }
    free((void *)current->slots);
    *current = (struct decrypted_record_cache){0};
}

void decrypted_record_cache_start_for_thread(struct decrypted_record_cache *cache)
{
    if (current == NULL) current = cache;
}

void decrypted_record_cache_stop_and_wipe(struct decrypted_record_cache *cache)
{
    if (current != cache) return;
    wipe_cached_records();
    current = NULL;
}

/* Returns the slot that holds this record, or the empty slot where it belongs. */
static struct cached_decrypted_record **slot_of_record(struct hash fingerprint)
{
    size_t at = read_be64(fingerprint.b) % SLOTS;
    while (current->slots[at] != NULL && !hash_eq(current->slots[at]->fingerprint, fingerprint))
        at = (at + 1) % SLOTS;
    return &current->slots[at];
}

const struct opened_row *opened_row_find(struct hash fingerprint)
{
    if (current == NULL || current->n == 0) return NULL;
    const struct cached_decrypted_record *kept = *slot_of_record(fingerprint);
    return kept == NULL ? NULL : &kept->opened;
}

static size_t size_of_cached_record(const struct issued_row *row)
{
    size_t size = sizeof(struct cached_decrypted_record) + row->kind_label.n + row->corrects.n +
                  row->corrected_name.n + row->corrected_label.n;
    for (const struct issued_value *v = row->values; v < row->values + row->values_n; v++)
        size += sizeof *v + v->name.n + v->label.n + v->text.n;
    return size;
}

static struct bytes copy_text_and_advance_cursor(struct bytes text, uint8_t **at)
{
    const struct bytes copy = {*at, text.n};
    if (text.n > 0) *at = mempcpy(*at, text.p, text.n);
    return copy;
}

static void copy_record_into_cache(const struct issued_row        *row,
                                   struct cached_decrypted_record *cached)
{
    uint8_t *at = (uint8_t *)&cached->values[row->values_n];
    cached->opened.row = (struct issued_row){
        .kind_label = copy_text_and_advance_cursor(row->kind_label, &at),
        .values_n = row->values_n,
        .values = cached->values,
        .corrects = copy_text_and_advance_cursor(row->corrects, &at),
        .corrected_name = copy_text_and_advance_cursor(row->corrected_name, &at),
        .corrected_label = copy_text_and_advance_cursor(row->corrected_label, &at)};
    for (size_t i = 0; i < row->values_n; i++)
        cached->values[i] =
            (struct issued_value){.name = copy_text_and_advance_cursor(row->values[i].name, &at),
                                  .label = copy_text_and_advance_cursor(row->values[i].label, &at),
                                  .text = copy_text_and_advance_cursor(row->values[i].text, &at)};
}

enum gz_err opened_row_keep(int64_t loan_id, struct hash fingerprint, const struct opened_row *row)
{
    if (current == NULL) return GZ_OK;
    if (current->loan_id != loan_id) wipe_cached_records();
    current->loan_id = loan_id;
    if (current->slots == NULL)
        current->slots = (struct cached_decrypted_record **)calloc(SLOTS, sizeof(void *));
    if (current->slots == NULL) return GZ_MEMORY;
    struct cached_decrypted_record **slot = slot_of_record(fingerprint);
    if (current->n == OPENED_ROWS_MAX || *slot != NULL) return GZ_OK;
    const size_t                    size = size_of_cached_record(&row->row);
    struct cached_decrypted_record *kept = malloc(size);
    if (kept == NULL) return GZ_MEMORY;
    *kept = (struct cached_decrypted_record){fingerprint, size, *row};
    copy_record_into_cache(&row->row, kept);
    *slot = kept;
    current->n++;
    return GZ_OK;
}
