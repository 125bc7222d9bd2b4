#include "intake/column_mapping_guess.h"

#include <stdlib.h>
#include <string.h>

#include "compliance/tripwire.h"
#include "intake/header_text.h"
#include "intake/kind_file.h"
#include "intake/header_to_field_match_score.h"
#include "litigation/loan_chain.h"

enum {
    /* When guessing a sample file's record type, a candidate type loses this many points for each
     * required field that has no column. */
    LACKING_WEIGHT = 60,
    /* Two record types count as equally good guesses for a sample file if their scores differ by
     * less than this. */
    NEAR_WEIGHT = 50,
};

struct column_guess_context {
    const struct sample           *sample;
    struct time                    now;
    struct guessed_column_mapping *guess;
    const char *const             *usual; /* Further names for each field, or NULL. */
};

static size_t find_column_of_field(const struct guessed_column_mapping *g,
                                   const struct kind_field *f, bool is_time_of_day)
{
    size_t i = 0;
    while (i < GUESS_NONE &&
           (g->columns[i].field != f || g->columns[i].is_time_of_day != is_time_of_day))
        i++;
    return i;
}

size_t mapping_guess_get_column_of_field(const struct guessed_column_mapping *g,
                                         const struct kind_field             *f)
{
    return find_column_of_field(g, f, false);
}

size_t mapping_guess_get_time_of_day_column(const struct guessed_column_mapping *g,
                                            const struct kind_field             *f)
{
    return find_column_of_field(g, f, true);
}

/* Some record types accept a plain date in place of a timestamp. Returns the date field that can
 * replace the timestamp field `f`, or NULL. */
static const struct kind_field *find_date_only_variant_of_time_field(const struct kind       *k,
                                                                     const struct kind_field *f)
{
    const size_t day = kind_day_field(k, (size_t)(f - k->fields));
    return day < k->fields_n ? &k->fields[day] : NULL;
}

bool mapping_guess_has_column_for_field(const struct guessed_column_mapping *g,
                                        const struct kind_field             *f)
{
    const struct kind_field *day = find_date_only_variant_of_time_field(g->kind, f);
    return mapping_guess_get_column_of_field(g, f) != GUESS_NONE ||
           (day != NULL && mapping_guess_get_column_of_field(g, day) != GUESS_NONE);
}

bool mapping_guess_is_column_unassigned(const struct sample                 *s,
                                        const struct guessed_column_mapping *g, size_t column)
{
    const struct bytes header = s->headers[column];
    return !mapping_guess_is_row_id_column(g, column) && g->columns[column].field == NULL &&
           header.n > 0 && tripwire_name(header) == TRIPWIRE_NONE &&
           !header_text_counts_rows(header);
}

static bool is_unassigned_column(const struct column_guess_context *t, size_t column)
{
    return mapping_guess_is_column_unassigned(t->sample, t->guess, column);
}

/* Returns true if the field still needs a column. The event's date (`occurred_on`) never does here,
 * because it gets the event time's column later if that holds only dates. */
static bool field_needs_column(const struct guessed_column_mapping *g, const struct kind_field *f)
{
    return !f->derived && mapping_guess_get_column_of_field(g, f) == GUESS_NONE &&
           !bytes_eq(f->name, BYTES_LIT("occurred_on"));
}

/* --- assigning columns to fields by their headers --------------------------------------------- */

static enum gz_err test_column_values_with_lenient_parsing(const struct column_guess_context *t,
                                                           size_t                           column,
                                                           const struct kind_field         *f,
                                                           struct column_value_test_result *out)
{
    return column_test_values_against_field(
        t->sample, column, f,
        (struct column_value_test_options){.now = t->now, .is_spreadsheet = true}, out);
}

struct column_field_match {
    unsigned score;
    size_t   column, field;
    bool     is_preferred; /* it has the first of the field's further names */
};

static int compare_column_matches(const void *one, const void *other)
{
    const struct column_field_match *a = one, *b = other;
    if (a->score != b->score) return a->score > b->score ? -1 : 1;
    if (a->field != b->field) return a->field < b->field ? -1 : 1;
    if (a->is_preferred != b->is_preferred) return a->is_preferred ? -1 : 1;
    return a->column < b->column ? -1 : a->column > b->column;
}

static bool is_first_of_names(const char *names, struct bytes header)
{
    return header_text_is(header_text_read(header).name,
                          bytes_slice(bytes_str(names), 0, strcspn(names, " ")));
}

static enum gz_err list_column_field_matches(const struct column_guess_context *t, struct buf *out)
{
    const struct kind *k = t->guess->kind;
    for (size_t column = 0; column < t->sample->columns_n; column++)
        for (size_t field = 0; field < k->fields_n && is_unassigned_column(t, column); field++) {
            const struct bytes header = t->sample->headers[column];
            const unsigned     own = header_score_for_field(k, &k->fields[field], header);
            const unsigned     usual =
                t->usual == NULL
                    ? NAME_NONE
                    : header_score_among_names(t->usual[field], k->fields[field].type, header);
            const struct column_field_match p = {own > usual ? own : usual, column, field,
                                                 usual > NAME_NONE &&
                                                     is_first_of_names(t->usual[field], header)};
            if (p.score > NAME_NONE)
                TRY(buf_add(out, (struct bytes){(const uint8_t *)&p, sizeof p}));
        }
    return GZ_OK;
}

/* Assigns columns to fields by header, best score first. A partial match is weak evidence: 应还本金
 * (principal due) is not the principal repaid. So a partial match is used only for required fields,
 * and only if the values fit. */
static enum gz_err assign_columns_to_fields_by_header(const struct column_guess_context *t)
{
    DEFER(buf_fini) struct buf list = {0};
    TRY(list_column_field_matches(t, &list));
    struct column_field_match *all = (void *)list.p;
    const size_t               n = list.n / sizeof *all;
    if (n > 0) qsort(all, n, sizeof *all, compare_column_matches);
    for (size_t i = 0; i < n; i++) {
        const struct kind_field        *f = &t->guess->kind->fields[all[i].field];
        struct column_value_test_result fit = {0};
        if (!is_unassigned_column(t, all[i].column) || !field_needs_column(t->guess, f)) continue;
        if (all[i].score < NAME_PINYIN_INITIALS && !f->required) continue;
        if (all[i].score < NAME_SYNONYM)
            TRY(test_column_values_with_lenient_parsing(t, all[i].column, f, &fit));
        if (column_values_mostly_fit_field(&fit) || fit.ambiguity == FIT_UNKNOWN_CODES)
            t->guess->columns[all[i].column] =
                (struct field_guess_for_column){.field = f, .score = all[i].score};
    }
    return GZ_OK;
}

/* --- assigning columns to fields by their values ---------------------------------------------- */

/* Returns true if a column can be recognised as this field from its values alone, as with phone or
 * identity numbers. */
static bool field_is_recognisable_by_its_values(const struct kind_field *f)
{
    return f->type == FIELD_ID_NUMBER || f->type == FIELD_CREDIT_CODE || f->type == FIELD_PHONE ||
           f->type == FIELD_FILE || f->type == FIELD_ENUM || f->type == FIELD_TIME;
}

static enum gz_err assign_first_valid_column_to_field(const struct column_guess_context *t,
                                                      const struct kind_field           *f)
{
    for (size_t column = 0; column < t->sample->columns_n && field_needs_column(t->guess, f);
         column++) {
        struct column_value_test_result fit = {0};
        if (is_unassigned_column(t, column))
            TRY(test_column_values_with_lenient_parsing(t, column, f, &fit));
        if (fit.valid_cells > 0 && 10 * fit.valid_cells >= 9 * fit.filled_cells)
            t->guess->columns[column].field = f;
    }
    return GZ_OK;
}

/* Fills the remaining required fields with columns whose values fit. Normally this is done only for
 * distinctive types, such as phone numbers. A file without headers gets its other fields assigned
 * this way too, with free text last. */
static enum gz_err assign_columns_to_fields_by_values(const struct column_guess_context *t)
{
    static const enum field_type order[] = {FIELD_DATE, FIELD_ACCOUNT, FIELD_MONEY, FIELD_RATE,
                                            FIELD_TEXT};
    const struct kind           *k = t->guess->kind;
    for (const struct kind_field *f = k->fields; f < k->fields + k->fields_n; f++)
        if (f->required && field_is_recognisable_by_its_values(f))
            TRY(assign_first_valid_column_to_field(t, f));
    for (size_t i = 0; i < COUNT_OF(order) && !t->sample->has_header; i++)
        for (const struct kind_field *f = k->fields; f < k->fields + k->fields_n; f++)
            if (f->required && f->type == order[i]) TRY(assign_first_valid_column_to_field(t, f));
    return GZ_OK;
}

/* --- pairing date columns with time-of-day columns -------------------------------------------- */

static enum gz_err holds_times_of_day(const struct column_guess_context *t, size_t column,
                                      bool *out)
{
    struct column_value_test_result fit;
    TRY(column_test_values_as_times_of_day(t->sample, column, &fit));
    *out = fit.filled_cells > 0 && column_values_mostly_fit_field(&fit);
    return GZ_OK;
}

/* Pairs a date column with the column that holds its time of day, or the reverse. The headers must
 * show that both columns describe the same event, or the combined timestamp would be false. */
static enum gz_err pair_date_and_time_columns(const struct column_guess_context *t, size_t column,
                                              bool is_date_column)
{
    struct field_guess_for_column *own = &t->guess->columns[column];
    size_t                         best = GUESS_NONE;
    bool                           is_matched = false;
    for (size_t i = 0; i < t->sample->columns_n && !is_matched; i++) {
        const struct bytes a = t->sample->headers[column], b = t->sample->headers[i];
        const bool         matches = is_date_column ? headers_are_time_and_date_pair(b, a)
                                                    : headers_are_time_and_date_pair(a, b);
        bool               fits = false;
        if (is_unassigned_column(t, i) &&
            (matches || header_score_for_field(t->guess->kind, own->field, b) >= NAME_SYNONYM))
            TRY(is_date_column ? holds_times_of_day(t, i, &fits)
                               : column_holds_only_dates(t->sample, i, t->now, &fits));
        if (!fits) continue;
        best = i;
        is_matched = matches;
    }
    if (best == GUESS_NONE) return GZ_OK;
    t->guess->columns[best] =
        (struct field_guess_for_column){.field = own->field,
                                        .score = is_matched ? own->score : NAME_PARTIAL,
                                        .is_time_of_day = is_date_column};
    own->is_time_of_day = !is_date_column;
    return GZ_OK;
}

/* Handles a timestamp field whose column holds only dates or only times of day, by looking for a
 * second column with the rest. If the file has only dates, the column goes to the record's date
 * field, if it has one. */
static enum gz_err map_timestamp_field_to_date_and_time_columns(
    const struct column_guess_context *t, const struct kind_field *f)
{
    const size_t column = mapping_guess_get_column_of_field(t->guess, f);
    bool         is_day = false, is_clock = false;
    if (f->type != FIELD_TIME || column == GUESS_NONE) return GZ_OK;
    TRY(column_holds_only_dates(t->sample, column, t->now, &is_day));
    TRY(holds_times_of_day(t, column, &is_clock));
    if (is_day || is_clock) TRY(pair_date_and_time_columns(t, column, is_day));
    const struct kind_field *day = find_date_only_variant_of_time_field(t->guess->kind, f);
    if (is_day && day != NULL && mapping_guess_get_time_of_day_column(t->guess, f) == GUESS_NONE)
        t->guess->columns[column].field = day;
    return GZ_OK;
}

/* --- finding other columns that could hold the same field ------------------------------------- */

/* Returns true if `other_column` is a plausible alternative to `column` for field `f`. Either its
 * header matches the field too, or it names an actual amount or date where `column` may hold a
 * scheduled one. */
static bool could_other_column_hold_same_field(const struct column_guess_context *t, size_t column,
                                               size_t other_column, const struct kind_field *f)
{
    const struct bytes header = t->sample->headers[other_column];
    const bool         may_be_due =
        f->type == FIELD_MONEY || f->type == FIELD_TIME || f->type == FIELD_DATE;
    return header_score_for_field(t->guess->kind, f, header) > NAME_NONE ||
           (may_be_due && header_names_actual_not_scheduled_value(header) &&
            !header_names_actual_not_scheduled_value(t->sample->headers[column]));
}

static enum gz_err find_second_candidate_column_for_field(const struct column_guess_context *t,
                                                          const struct kind_field           *f)
{
    const struct kind_field *day = find_date_only_variant_of_time_field(t->guess->kind, f);
    size_t                   column = mapping_guess_get_column_of_field(t->guess, f);
    if (column == GUESS_NONE && day != NULL)
        column = mapping_guess_get_column_of_field(t->guess, day);
    if (column == GUESS_NONE) return GZ_OK;
    struct field_guess_for_column *own = &t->guess->columns[column];
    for (size_t i = 0; i < t->sample->columns_n && !own->has_alternative; i++) {
        struct column_value_test_result fit;
        if (!is_unassigned_column(t, i) || !could_other_column_hold_same_field(t, column, i, f))
            continue;
        TRY(test_column_values_with_lenient_parsing(t, i, f, &fit));
        own->has_alternative =
            column_values_mostly_fit_field(&fit) || fit.ambiguity == FIT_UNKNOWN_CODES;
        own->alternative_column = i;
    }
    return GZ_OK;
}

/* --- guessing all columns and the record type ------------------------------------------------- */

static long score_mapping_guess(const struct guessed_column_mapping *g)
{
    long weight = 0;
    for (const struct kind_field *f = g->kind->fields; f < g->kind->fields + g->kind->fields_n;
         f++) {
        const size_t column = mapping_guess_get_column_of_field(g, f);
        if (column != GUESS_NONE) weight += g->columns[column].score;
        else if (f->required) weight -= LACKING_WEIGHT;
    }
    return weight;
}

enum gz_err guess_fields_by_headers(const struct sample *s, const struct kind *k,
                                    const char *const *usual, struct time now,
                                    struct guessed_column_mapping *out)
{
    *out = (struct guessed_column_mapping){.kind = k};
    return assign_columns_to_fields_by_header(&(struct column_guess_context){s, now, out, usual});
}

enum gz_err guess_fields_of_columns(const struct sample *s, const struct kind *k, struct time now,
                                    struct guessed_column_mapping *out)
{
    const struct column_guess_context t = {s, now, .guess = out};
    *out = (struct guessed_column_mapping){.kind = k};
    TRY(guess_row_id_column_by_header(s, now, out));
    if (s->has_header) TRY(assign_columns_to_fields_by_header(&t));
    TRY(assign_columns_to_fields_by_values(&t));
    out->weight = score_mapping_guess(out);
    for (size_t i = 0; i < k->fields_n; i++)
        TRY(map_timestamp_field_to_date_and_time_columns(&t, &k->fields[i]));
    for (size_t i = 0; i < k->fields_n; i++)
        TRY(find_second_candidate_column_for_field(&t, &k->fields[i]));
    return guess_fallback_row_id_columns(s, now, out);
}

enum gz_err guess_record_kind(const struct sample *s, const struct catalog *c, struct time now,
                              struct guessed_column_mapping *out, const struct kind **runner_up)
{
    struct guessed_column_mapping other, next = {0};
    *out = next;
    for (size_t i = 0; i < catalog_count_kinds(c) && s->has_header; i++) {
        const struct kind *kind = catalog_kind_at(c, i);
        /* Skip the record type that states how many records a loan has. Only this program writes
         * such records, so no imported file can contain them. */
        if (bytes_eq(kind->name, BYTES_LIT(LOAN_TALLY_KIND))) continue;
        TRY(guess_fields_of_columns(s, kind, now, &other));
        if (other.weight > next.weight) next = other.weight > out->weight ? *out : other;
        if (other.weight > out->weight) *out = other;
    }
    *runner_up = out->weight - next.weight < NEAR_WEIGHT ? next.kind : NULL;
    return out->weight > NAME_EXACT ? GZ_OK : GZ_MISSING;
}
