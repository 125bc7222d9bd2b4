#include "document/voucher_rows.h"

#include <stdlib.h>

const char *voucher_day_field(struct bytes time_field)
{
    if (bytes_eq(time_field, BYTES_LIT("occurred_at"))) return "occurred_on";
    return bytes_eq(time_field, BYTES_LIT("delivered_at")) ? "delivered_on" : NULL;
}

static bool is_day_field_of(struct bytes day_field, struct bytes time_field)
{
    const char *day = voucher_day_field(time_field);
    return day != NULL && bytes_eq(day_field, bytes_str(day));
}

bool voucher_is_same_field(struct bytes a, struct bytes b)
{
    return a.n == b.n && (bytes_eq(a, b) || is_day_field_of(a, b) || is_day_field_of(b, a));
}

static const struct voucher_field *field_of(const struct voucher_record *r, struct bytes name)
{
    for (size_t i = 0; r != NULL && i < r->fields_n; i++)
        if (voucher_is_same_field(r->fields[i].name, name)) return &r->fields[i];
    return NULL;
}

static struct bytes text_of(const struct voucher_record *r, const char *name)
{
    const struct voucher_field *f = field_of(r, bytes_str(name));
    return f == NULL ? (struct bytes){NULL, 0} : f->text;
}

struct bytes voucher_recorded(const struct voucher_record *r, struct bytes name_or_label)
{
    for (size_t i = 0; r != NULL && i < r->fields_n; i++)
        if (voucher_is_same_field(r->fields[i].name, name_or_label) ||
            bytes_eq(r->fields[i].label, name_or_label))
            return r->fields[i].text;
    return (struct bytes){NULL, 0};
}

static bool corrects_field(const struct voucher_record *c, const struct voucher_record *r,
                           struct bytes name)
{
    return name.n > 0 && voucher_is_same_field(c->corrected_name, name) &&
           bytes_eq(c->corrects, r->id);
}

static size_t skip_uncorrected(const struct voucher *v, size_t at)
{
    return at + 1 + v->records[at].uncorrected_after;
}

static struct voucher_text corrected_value(const struct voucher *v, const struct voucher_record *r,
                                           const char *name)
{
    struct voucher_text out = {.text = text_of(r, name)};
    if (r == NULL || r->corrected_by.n == 0) return out;
    for (size_t i = 0; i < v->records_n; i = skip_uncorrected(v, i)) /* the last counts */
        if (corrects_field(&v->records[i], r, bytes_str(name))) out.by = &v->records[i];
    if (out.by == NULL) return out;
    out.original = out.text;
    out.text = text_of(out.by, "value");
    return out;
}

/* How a record came about is its own, and so is how it divides a repayment. */
bool voucher_takes_from_twin(struct bytes name)
{
    static const char *const own[] = {"source_system", "gen_mechanism", "collected_by",
                                      "principal",     "interest",      "penalty",
                                      "compound",      "unsplit",       "from_note"};
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (bytes_eq(name, bytes_str(own[i]))) return false;
    return !bytes_starts(name, BYTES_LIT("signature."));
}

struct voucher_text voucher_value(const struct voucher *v, const struct voucher_record *r,
                                  const char *name)
{
    if (r != NULL && r->renumbered_by != NULL && strcmp(name, "note_no") == 0)
        return corrected_value(v, r->renumbered_by, name);
    const struct voucher_text own = corrected_value(v, r, name);
    if (own.text.n > 0 || r == NULL || r->twin == NULL) return own;
    return voucher_takes_from_twin(bytes_str(name)) ? corrected_value(v, r->twin, name) : own;
}

struct bytes voucher_label(const struct voucher *v, const struct voucher_record *r,
                           const char *name)
{
    const struct voucher_field  *f = field_of(r, bytes_str(name));
    const struct voucher_record *by = voucher_value(v, r, name).by;
    if (f == NULL && r != NULL) f = field_of(r->twin, bytes_str(name));
    return f != NULL ? f->label : by != NULL ? by->corrected_label : (struct bytes){NULL, 0};
}

void voucher_join_notes(struct voucher_record *records, size_t n)
{
    const struct voucher v = {.records_n = n, .records = records};
    uint32_t             skip = 0;
    for (size_t i = n; i-- > 0;) {
        records[i].uncorrected_after = skip;
        skip = records[i].corrects.n > 0 || records[i].corrected_by.n > 0 ? 0 : skip + 1;
    }
    for (size_t i = 0; i < n; i++) {
        const struct voucher_record *by = voucher_value(&v, &records[i], "note_no").by;
        if (by != NULL) records[i].note = by->note;
    }
}

const struct voucher_record *voucher_corrected_record(const struct voucher        *v,
                                                      const struct voucher_record *correction)
{
    for (size_t i = 0; i < v->records_n; i = skip_uncorrected(v, i))
        if (bytes_eq(v->records[i].id, correction->corrects)) return &v->records[i];
    return NULL;
}

bool voucher_is_replaced(const struct voucher *v, const struct voucher_record *r)
{
    for (size_t i = 0; r->corrected_by.n > 0 && i < v->records_n; i = skip_uncorrected(v, i))
        if (bytes_eq(v->records[i].corrects, r->id) && bytes_eq(v->records[i].kind, r->kind))
            return true;
    return r->is_outranked;
}

static bool is_wanted(const struct voucher *v, const struct voucher_record *r, const char *kind,
                      uint64_t note)
{
    return bytes_eq(r->kind, bytes_str(kind)) && (note == 0 || r->note == note) &&
           !voucher_is_replaced(v, r);
}

const struct voucher_record *voucher_find(const struct voucher *v, const char *kind, uint64_t note)
{
    const struct voucher_record *found = NULL;
    for (size_t i = 0; i < v->records_n; i++)
        if (is_wanted(v, &v->records[i], kind, note)) found = &v->records[i];
    return found;
}

struct order {
    const struct voucher *v;
    const char           *by;
};
static int compare(const void *a, const void *b, void *ctx)
{
    const struct voucher_record *const *x = a, *const *y = b;
    const struct order                 *o = ctx;
    const int                           by =
        bytes_cmp(voucher_value(o->v, *x, o->by).text, voucher_value(o->v, *y, o->by).text);
    return by != 0 ? by : ((*x)->seq > (*y)->seq) - ((*x)->seq < (*y)->seq);
}

size_t voucher_list(const struct voucher *v, const char *kind, uint64_t note, const char *by,
                    const struct voucher_record **rows)
{
    struct order o = {v, by};
    size_t       n = 0;
    for (size_t i = 0; i < v->records_n; i++)
        if (is_wanted(v, &v->records[i], kind, note)) rows[n++] = &v->records[i];
    qsort_r(rows, n, sizeof *rows, compare, &o);
    return n;
}

static uint64_t place_of(const struct voucher *v, const struct voucher_record *r)
{
    uint64_t place = r->seq;
    for (size_t i = v->records_n; r->corrects.n > 0 && i > 0;
         i--) { /* each replaces an earlier one */
        const struct voucher_record *before = &v->records[i - 1];
        if (!bytes_eq(before->id, r->corrects) || !bytes_eq(before->kind, r->kind)) continue;
        r = before;
        place = r->seq;
    }
    return place;
}

const struct voucher_record *voucher_newest(const struct voucher               *v,
                                            const struct voucher_record *const *rows, size_t n)
{
    const struct voucher_record *newest = rows[0];
    for (size_t i = 1; i < n; i++)
        if (place_of(v, rows[i]) > place_of(v, newest)) newest = rows[i];
    return newest;
}

enum gz_err voucher_amount(const struct voucher *v, const struct voucher_record *r,
                           const char *name, struct money *out)
{
    const struct bytes text = voucher_value(v, r, name).text;
    if (text.n > 0) return money_decode(text, out);
    *out = (struct money){0};
    return GZ_OK;
}
