#include "litigation/loan/parsed_loan_record.h"

#include <stdlib.h>

#include "litigation/import_source.h"
#include "litigation/loan/imported_fields.h"

static uint64_t field_mask_of_record_kind(enum loan_record_kind kind)
{
    return kind == LOAN_KINDS ? 0
                              : loan_kinds[kind].required_fields | loan_kinds[kind].optional_fields;
}

static size_t count_fields_in_mask(uint64_t mask)
{
    return (size_t)__builtin_popcountll(mask);
}

/* Returns the entry's value for this field, or NULL if the entry's kind has no such field. */
static struct parsed_loan_field *find_entry_field_value(const struct loan_entry *e,
                                                        enum loan_field          field)
{
    const uint64_t all = field_mask_of_record_kind(e->kind), bit = LOAN_FIELD_BIT(field);
    return (all & bit) == 0 ? NULL : &e->values[count_fields_in_mask(all & (bit - 1))];
}

struct bytes loan_entry_text(const struct loan_entry *e, enum loan_field field)
{
    const struct parsed_loan_field *v = find_entry_field_value(e, field);
    return v == NULL ? (struct bytes){0} : v->text;
}

int64_t loan_entry_numeric_value(const struct loan_entry *e, enum loan_field field)
{
    const struct parsed_loan_field *v = find_entry_field_value(e, field);
    return v == NULL ? 0 : v->number;
}

bool loan_entry_has_field(const struct loan_entry *e, enum loan_field field)
{
    return loan_entry_text(e, field).n > 0;
}

bool loan_entry_text_is(const struct loan_entry *e, enum loan_field field, const char *word)
{
    return bytes_eq(loan_entry_text(e, field), bytes_str(word));
}

int32_t loan_entry_day(const struct loan_entry *e, enum loan_field field)
{
    return loan_entry_has_field(e, field) ? (int32_t)loan_entry_numeric_value(e, field) : e->day;
}

bool loan_entry_is_imported(const struct loan_entry *e)
{
    for (size_t i = 0; i < e->record->fields_n; i++)
        if (bytes_eq(e->record->fields[i].name, BYTES_LIT("source_system")))
            return bytes_eq(e->record->fields[i].value, BYTES_LIT(IMPORT_SOURCE_SYSTEM));
    return false;
}

bool loan_entry_is_acceleration(const struct loan_entry *e)
{
    return loan_entry_text_is(e, LOAN_NOTICE_KIND, "宣布提前到期") ||
           loan_entry_text_is(e, LOAN_NOTICE_KIND, "解除合同");
}

bool loan_entry_is_payment_reminder(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_NOTICE && !loan_entry_is_acceleration(e) &&
           !loan_entry_has_field(e, LOAN_OVERDUE_SINCE);
}

bool loan_entry_set_field(struct loan_entry *e, enum loan_field field, struct bytes text)
{
    struct parsed_loan_field *v = find_entry_field_value(e, field);
    assert(v != NULL);
    *v = (struct parsed_loan_field){.text = text};
    return text.n == 0 || loan_field_decode(field, text, &v->number);
}

void loan_entry_set_number(struct loan_entry *e, enum loan_field field, int64_t number)
{
    struct parsed_loan_field *v = find_entry_field_value(e, field);
    assert(v != NULL);
    v->number = number;
}

enum gz_err loan_entry_copy(const struct loan_entry *e, struct arena *arena, struct loan_entry *out)
{
    const size_t size =
        count_fields_in_mask(field_mask_of_record_kind(e->kind)) * sizeof *e->values;
    struct parsed_loan_field *values = arena_alloc(arena, size);
    if (values == NULL) return GZ_MEMORY;
    *out = *e;
    out->values = memcpy(values, e->values, size);
    return GZ_OK;
}

/* --- applying correction records to the records that they correct ----------------------------- */

static int compare_source_and_event_id(const struct loan_entry *e, struct bytes source,
                                       struct bytes event)
{
    const int order = bytes_cmp(e->record->source, source);
    return order != 0 ? order : bytes_cmp(e->record->event_id, event);
}

static int compare_entries_by_event_id(const void *a, const void *b)
{
    const struct loan_entry *const *x = a, *const *y = b;
    return compare_source_and_event_id(*x, (*y)->record->source, (*y)->record->event_id);
}

/* Applies a correction record, which changes one field of the records that it names. A field that a
 * later correction has already set is left alone. */
static void apply_correction_to_records(const struct loan_entry  *correction,
                                        struct loan_entry *const *sorted_records, size_t n)
{
    const struct bytes source = correction->record->source,
                       event = loan_entry_text(correction, LOAN_CORRECTS);
    size_t             at = 0;
    for (size_t end = n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (compare_source_and_event_id(sorted_records[middle], source, event) < 0) at = middle + 1;
        else end = middle;
    }
    for (; at < n && compare_source_and_event_id(sorted_records[at], source, event) == 0; at++) {
        struct loan_entry    *e = sorted_records[at];
        const enum loan_field field =
            loan_field_from_name(e->kind, loan_entry_text(correction, LOAN_FIELD));
        if (field == LOAN_FIELDS_N || (e->corrected & LOAN_FIELD_BIT(field)) != 0) continue;
        e->corrected |= LOAN_FIELD_BIT(field);
        find_entry_field_value(e, field)->text = loan_entry_text(correction, LOAN_VALUE);
    }
}

/* Applies all correction records. The newest goes first, because a correction may itself have been
 * corrected by a later one. */
static enum gz_err apply_corrections(struct loan_entry *entries, size_t n, struct arena *arena)
{
    struct loan_entry **sorted = arena_array(arena, n, sizeof(void *));
    if (sorted == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) sorted[i] = &entries[i];
    qsort(sorted, n, sizeof(void *), compare_entries_by_event_id);
    for (size_t i = n; i-- > 0;)
        if (entries[i].kind == LOAN_KIND_CORRECTION)
            apply_correction_to_records(&entries[i], sorted, n);
    return GZ_OK;
}

/* --- parsing records into entries ------------------------------------------------------------- */

static enum gz_err load_record_field_texts(struct loan_entry *e, struct arena *arena)
{
    e->kind = loan_record_kind_from_name(e->record->kind);
    e->values = arena_array(arena, count_fields_in_mask(field_mask_of_record_kind(e->kind)),
                            sizeof *e->values);
    if (e->values == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < e->record->fields_n; i++) {
        const enum loan_field field = loan_field_from_name(e->kind, e->record->fields[i].name);
        if (field != LOAN_FIELDS_N)
            find_entry_field_value(e, field)->text = e->record->fields[i].value;
    }
    return GZ_OK;
}

static bool is_field_needed(const struct loan_entry *e, enum loan_field field)
{
    if ((loan_kinds[e->kind].required_fields & LOAN_FIELD_BIT(field)) == 0) return false;
    return (imported_fields_optional(e->kind) & LOAN_FIELD_BIT(field)) == 0 ||
           !loan_entry_is_imported(e);
}

/* Only an import may omit a repayment's parts. Other sources write zeros beside an unsplit sum. */
static void drop_zeros_of_unsplit_repayment(struct loan_entry *e)
{
    static const enum loan_field parts[] = {LOAN_PRINCIPAL, LOAN_INTEREST, LOAN_PENALTY,
                                            LOAN_COMPOUND};
    if (!loan_entry_has_field(e, LOAN_UNSPLIT) || loan_entry_numeric_value(e, LOAN_UNSPLIT) == 0)
        return;
    if (loan_entry_is_imported(e)) return;
    for (size_t i = 0; i < COUNT_OF(parts); i++)
        if (loan_entry_numeric_value(e, parts[i]) != 0) return;
    for (size_t i = 0; i < COUNT_OF(parts); i++)
        *find_entry_field_value(e, parts[i]) = (struct parsed_loan_field){0};
}

static void parse_entry_field_values(struct loan_entry *e)
{
    struct parsed_loan_field *v = e->values;
    if (e->kind >= LOAN_KIND_CORRECTION) return;
    e->use = LOAN_USE_COUNTS;
    for (uint64_t left = field_mask_of_record_kind(e->kind); left != 0; left &= left - 1, v++) {
        const enum loan_field field = (enum loan_field)__builtin_ctzll(left);
        if (v->text.n == 0 ? is_field_needed(e, field)
                           : !loan_field_decode(field, v->text, &v->number))
            e->use = LOAN_USE_UNREADABLE;
    }
    /* A contract whose day of signing is unknown is placed at the start of its term. */
    const bool is_undated = e->use == LOAN_USE_COUNTS && !loan_entry_has_field(e, LOAN_OCCURRED_AT);
    e->day = (int32_t)loan_entry_numeric_value(e, is_undated ? LOAN_TERM_START : LOAN_OCCURRED_AT);
    drop_zeros_of_unsplit_repayment(e);
    /* It counts as interest until it is divided (unsplit_repayment.h), to keep the total. */
    if (loan_entry_has_field(e, LOAN_UNSPLIT))
        find_entry_field_value(e, LOAN_INTEREST)->number +=
            loan_entry_numeric_value(e, LOAN_UNSPLIT);
}

enum gz_err loan_entries_from_records(const struct loan_record *records, size_t n,
                                      struct arena *arena, struct loan_entry **out)
{
    struct loan_entry *entries = arena_array(arena, n, sizeof *entries);
    bool               has_correction = false;
    if (entries == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        entries[i] = (struct loan_entry){.record = &records[i], .record_index = i};
        TRY(load_record_field_texts(&entries[i], arena));
        has_correction |= entries[i].kind == LOAN_KIND_CORRECTION;
    }
    if (has_correction) TRY(apply_corrections(entries, n, arena));
    for (size_t i = 0; i < n; i++) parse_entry_field_values(&entries[i]);
    *out = entries;
    return GZ_OK;
}
