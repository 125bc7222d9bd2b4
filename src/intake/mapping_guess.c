#include "intake/mapping_guess.h"

#include <stdlib.h>

#include "compliance/tripwire.h"
#include "intake/header_text.h"
#include "intake/item_builder.h"
#include "intake/mapping_names.h"

enum {
    LACKING_WEIGHT = 60, /* against a kind, for each field that it requires in vain */
    NEAR_WEIGHT = 50,    /* kinds that differ by less suit alike */
};

struct guessing {
    const struct sample *s;
    struct time          now;
    struct guess        *g;
};

size_t guess_column_of(const struct guess *g, const struct kind_field *f)
{
    size_t i = 0;
    while (i < GUESS_NONE && g->columns[i].field != f) i++;
    return i;
}

static bool is_free_column(const struct guessing *t, size_t column)
{
    const struct bytes header = t->s->headers[column];
    return column != t->g->event && t->g->columns[column].field == NULL && header.n > 0 &&
           tripwire_name(header) == TRIPWIRE_NONE && !header_text_counts_rows(header);
}

static bool is_free_field(const struct guess *g, const struct kind_field *f)
{
    return !f->derived && guess_column_of(g, f) == GUESS_NONE;
}

/* --- the event number ------------------------------------------------------------------------- */

static bool is_unique_column(const struct sample *s, size_t column)
{
    for (size_t i = 0; i < s->rows_n; i++) {
        if (s->cells[i][column].n == 0) return false;
        for (size_t k = 0; k < i; k++)
            if (bytes_eq(s->cells[i][column], s->cells[k][column])) return false;
    }
    return true;
}

/* Without a header row intake wants it first. */
static void find_named_event(const struct guessing *t)
{
    struct guess *g = t->g;
    g->event = t->s->has_header ? GUESS_NONE : 0;
    for (size_t i = 0; i < t->s->columns_n && t->s->has_header; i++) {
        const unsigned score = name_score_event(t->s->headers[i]);
        if (score <= g->event_score || (score < NAME_KNOWN && !is_unique_column(t->s, i))) continue;
        g->event = i;
        g->event_score = score;
    }
}

/* Of the columns that no field wants, the first whose values could be such numbers. */
static void find_unnamed_event(const struct guessing *t)
{
    for (size_t i = 0; i < t->s->columns_n && t->g->event == GUESS_NONE; i++)
        if (is_free_column(t, i) && item_is_event_number(t->s->cells[0][i]) &&
            is_unique_column(t->s, i))
            t->g->event = i;
}

/* --- by headers ------------------------------------------------------------------------------- */

static enum gz_err fit_leniently(const struct guessing *t, size_t column,
                                 const struct kind_field *f, struct column_fit *out)
{
    return column_fit_find(t->s, column, f, (struct fit_options){.now = t->now, .is_saved = true},
                           out);
}

struct pairing {
    unsigned score;
    size_t   column, field;
};

static int compare_pairings(const void *one, const void *other)
{
    const struct pairing *a = one, *b = other;
    if (a->score != b->score) return a->score > b->score ? -1 : 1;
    if (a->field != b->field) return a->field < b->field ? -1 : 1;
    return a->column < b->column ? -1 : a->column > b->column;
}

static enum gz_err list_pairings(const struct guessing *t, struct buf *out)
{
    const struct kind *k = t->g->kind;
    for (size_t column = 0; column < t->s->columns_n; column++)
        for (size_t field = 0; field < k->fields_n && is_free_column(t, column); field++) {
            const struct pairing p = {name_score_field(k, &k->fields[field], t->s->headers[column]),
                                      column, field};
            if (p.score > NAME_NONE)
                TRY(buf_add(out, (struct bytes){(const uint8_t *)&p, sizeof p}));
        }
    return GZ_OK;
}

/* A part of a name says little: 应还本金 is not what was repaid. So it places only what the kind
 * cannot do without, where the values agree. */
static enum gz_err place_by_headers(const struct guessing *t)
{
    DEFER(buf_fini) struct buf list = {0};
    TRY(list_pairings(t, &list));
    struct pairing *all = (void *)list.p;
    const size_t    n = list.n / sizeof *all;
    if (n > 0) qsort(all, n, sizeof *all, compare_pairings);
    for (size_t i = 0; i < n; i++) {
        const struct kind_field *f = &t->g->kind->fields[all[i].field];
        struct column_fit        fit = {0};
        if (!is_free_column(t, all[i].column) || !is_free_field(t->g, f)) continue;
        if (all[i].score < NAME_INITIALS && !f->required) continue;
        if (all[i].score < NAME_KNOWN) TRY(fit_leniently(t, all[i].column, f, &fit));
        if (column_fit_is_good(&fit) || fit.doubt == FIT_CODES)
            t->g->columns[all[i].column] = (struct guessed_column){f, all[i].score};
    }
    return GZ_OK;
}

/* --- by values -------------------------------------------------------------------------------- */

/* Values that hardly anything else has. */
static bool is_telling(const struct kind_field *f)
{
    return f->type == FIELD_ID_NUMBER || f->type == FIELD_CREDIT_CODE || f->type == FIELD_PHONE ||
           f->type == FIELD_FILE || f->type == FIELD_ENUM || f->type == FIELD_TIME;
}

static enum gz_err place_first_fitting(const struct guessing *t, const struct kind_field *f)
{
    for (size_t column = 0; column < t->s->columns_n && is_free_field(t->g, f); column++) {
        struct column_fit fit = {0};
        if (is_free_column(t, column)) TRY(fit_leniently(t, column, f, &fit));
        if (fit.good > 0 && 10 * fit.good >= 9 * fit.filled) t->g->columns[column].field = f;
    }
    return GZ_OK;
}

/* Without headers there is only the order: texts, which any cell is, are placed last. */
static enum gz_err place_by_values(const struct guessing *t)
{
    static const enum field_type order[] = {FIELD_DATE, FIELD_ACCOUNT, FIELD_MONEY, FIELD_RATE,
                                            FIELD_TEXT};
    const struct kind           *k = t->g->kind;
    for (const struct kind_field *f = k->fields; f < k->fields + k->fields_n; f++)
        if (f->required && is_telling(f)) TRY(place_first_fitting(t, f));
    for (size_t i = 0; i < COUNT_OF(order) && !t->s->has_header; i++)
        for (const struct kind_field *f = k->fields; f < k->fields + k->fields_n; f++)
            if (f->required && f->type == order[i]) TRY(place_first_fitting(t, f));
    return GZ_OK;
}

/* --- the whole -------------------------------------------------------------------------------- */

static long weigh_guess(const struct guess *g)
{
    long weight = 0;
    for (const struct kind_field *f = g->kind->fields; f < g->kind->fields + g->kind->fields_n;
         f++) {
        const size_t column = guess_column_of(g, f);
        if (column != GUESS_NONE) weight += g->columns[column].score;
        else if (f->required) weight -= LACKING_WEIGHT;
    }
    return weight;
}

enum gz_err guess_columns(const struct sample *s, const struct kind *k, struct time now,
                          struct guess *out)
{
    const struct guessing t = {s, now, out};
    *out = (struct guess){.kind = k};
    find_named_event(&t);
    if (s->has_header) TRY(place_by_headers(&t));
    TRY(place_by_values(&t));
    find_unnamed_event(&t);
    out->is_event_unique = out->event != GUESS_NONE && is_unique_column(s, out->event);
    out->weight = weigh_guess(out);
    return GZ_OK;
}

enum gz_err guess_kind(const struct sample *s, const struct catalog *c, struct time now,
                       struct guess *out, const struct kind **second)
{
    struct guess other, next = {0};
    *out = next;
    for (size_t i = 0; i < catalog_count_kinds(c) && s->has_header; i++) {
        TRY(guess_columns(s, catalog_kind_at(c, i), now, &other));
        if (other.weight > next.weight) next = other.weight > out->weight ? *out : other;
        if (other.weight > out->weight) *out = other;
    }
    *second = out->weight - next.weight < NEAR_WEIGHT ? next.kind : NULL;
    return out->weight > NAME_OWN ? GZ_OK : GZ_MISSING;
}
