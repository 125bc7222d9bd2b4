/* Computes the digest of the records that a claim is based on. Their compact JSON is hashed as it
 * is generated. */
#include <stdlib.h>

#include "base/text.h"
#include "litigation/loan/parsed_loan_record.h"

static void hash_text(struct hasher *h, const char *text)
{
    hasher_add(h, bytes_str(text));
}

/* Uses the shortest escape, as RFC 8785 requires. json_add_string differs: it writes a line feed as
 * \u000a. */
static void hash_json_escaped_byte(struct hasher *h, uint8_t c)
{
    static const char plain[] = "\"\\\b\f\n\r\t", letters[] = "\"\\bfnrt";
    const char       *at = memchr(plain, c, sizeof plain - 1);
    char              escape[] = "\\u00xx";
    text_to_hex((struct bytes){&c, 1}, escape + strlen("\\u00"));
    if (at != NULL) memcpy(escape + 1, (char[]){letters[at - plain], 0}, 2);
    hash_text(h, escape);
}

static void hash_json_string(struct hasher *h, const char *prefix, struct bytes text)
{
    size_t from = 0;
    hash_text(h, prefix);
    hash_text(h, "\"");
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] >= ' ' && text.p[i] != '"' && text.p[i] != '\\') continue;
        hasher_add(h, bytes_slice(text, from, i));
        hash_json_escaped_byte(h, text.p[i]);
        from = i + 1;
    }
    hasher_add(h, bytes_slice(text, from, text.n));
    hash_text(h, "\"");
}

/* Stored digests leave these fields out, and must still match. */
static bool is_unknown_to_older_courts(const struct loan_entry *e, enum loan_field field)
{
    const uint64_t of_balance =
        LOAN_FIELD_BIT(LOAN_BALANCE_OVERDUE) | LOAN_FIELD_BIT(LOAN_OVERDUE_SINCE) |
        LOAN_FIELD_BIT(LOAN_OVERDUE_DAYS) | LOAN_FIELD_BIT(LOAN_INTEREST_COMPLETE);
    if (e->kind == LOAN_KIND_BALANCE) return (of_balance & LOAN_FIELD_BIT(field)) != 0;
    return field == LOAN_PARTY_NUMBER;
}

static void hash_loan_record_as_json(struct hasher *h, const struct loan_entry *e)
{
    const char *join = "";
    hash_json_string(h, "[", e->record->source);
    hash_json_string(h, ",", e->record->event_id);
    hash_json_string(h, ",", e->record->kind);
    hash_text(h, ",{");
    for (uint64_t left = loan_kinds[e->kind].required_fields | loan_kinds[e->kind].optional_fields;
         left != 0; left &= left - 1) {
        const enum loan_field field = (enum loan_field)__builtin_ctzll(left);
        const struct bytes    text = loan_entry_text(e, field);
        if (text.n == 0 || is_unknown_to_older_courts(e, field)) continue;
        hash_json_string(h, join, bytes_str(loan_field_name(field)));
        hash_json_string(h, ":", text);
        join = ",";
    }
    hash_text(h, "}]");
}

static int compare_entries_for_digest(const void *a, const void *b)
{
    const struct loan_entry *x = *(const struct loan_entry *const *)a;
    const struct loan_entry *y = *(const struct loan_entry *const *)b;
    int                      order = bytes_cmp(x->record->source, y->record->source);
    if (order == 0) order = bytes_cmp(x->record->event_id, y->record->event_id);
    if (order == 0) order = bytes_cmp(x->record->kind, y->record->kind);
    return order != 0 ? order : (x > y) - (x < y);
}

enum gz_err loan_hash_records_affecting_claim(const struct loan_entry *entries, size_t n,
                                              struct arena *arena, struct hash *out)
{
    const struct loan_entry **sorted = arena_array(arena, n, sizeof(void *));
    size_t                    sorted_n = 0;
    struct hasher             h;
    if (sorted == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++)
        if (entries[i].kind < LOAN_KIND_CORRECTION) sorted[sorted_n++] = &entries[i];
    qsort(sorted, sorted_n, sizeof(void *), compare_entries_for_digest);
    hasher_init(&h, SUITE_GM);
    hash_text(&h, "[");
    for (size_t i = 0; i < sorted_n; i++) {
        if (i > 0) hash_text(&h, ",");
        hash_loan_record_as_json(&h, sorted[i]);
    }
    hash_text(&h, "]");
    *out = hasher_end(&h);
    return GZ_OK;
}
