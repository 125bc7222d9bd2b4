#include "app/litigation/suit/records_cited_by_exhibit.h"

#include <stdint.h>
#include <stdlib.h>

#include "app/loan/court_visible_fields.h"
#include "app/verify/report_fixing.h"
#include "base/text.h"
#include "litigation/exhibit_source_citation.h"

const struct voucher_record *loan_record_by_evidence_number(const struct loan_facts *f,
                                                            struct bytes             id)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (bytes_eq(f->rows.records[i].id, id)) return &f->rows.records[i];
    return NULL;
}

static struct cited_record citation_entry_for_record(int64_t                      matter_id,
                                                     const struct voucher_record *r)
{
    return (struct cited_record){r->id, r->matter_id == matter_id ? r->entry_seq : 0};
}

/* Whether the record `correction` corrects a field of the record `corrected` that a court may see.
 * Other corrections are not cited, because they may hold an account number. */
static bool does_correction_change_court_visible_field(const struct voucher_record *correction,
                                                       const struct voucher_record *corrected)
{
    return bytes_eq(correction->corrects, corrected->id) && correction->corrected_name.n > 0 &&
           court_may_see_record_field(corrected->kind, correction->corrected_name);
}

/* A twin is cited only where the record's values depend on it, so that a court which knows no twins
 * does not count it as well. */
static bool depends_on_twin(const struct loan_facts *f, const struct voucher_record *r)
{
    if (r->twin == NULL) return false;
    if (r->twin->corrected_by.n > 0 || r->renumbered_by == r->twin) return true;
    for (const struct voucher_field *x = r->twin->fields; x < r->twin->fields + r->twin->fields_n;
         x++)
        if (voucher_takes_from_twin(x->name) && court_may_see_record_field(r->kind, x->name) &&
            voucher_recorded(r, x->name).n == 0)
            return true;
    for (size_t i = 0; bytes_eq(r->kind, BYTES_LIT("loan.drawdown")) && i < f->rows.records_n; i++)
        if (f->rows.records[i].renumbered_by == r) return true;
    return false;
}

/* The records that an exhibit shows, and the twins that they depend on. They are sorted by address,
 * because a loan may have tens of thousands. */
struct shown_records {
    const struct voucher_record **rows;
    size_t                        n;
};

static void shown_records_fini(struct shown_records *shown)
{
    free((void *)shown->rows);
}

static int compare_addresses(const void *left, const void *right)
{
    const uintptr_t a = (uintptr_t)*(const struct voucher_record *const *)left;
    const uintptr_t b = (uintptr_t)*(const struct voucher_record *const *)right;
    return (a > b) - (a < b);
}

static enum gz_err shown_records_collect(const struct loan_facts            *f,
                                         const struct voucher_record *const *records, size_t n,
                                         struct shown_records *out)
{
    out->rows = (const struct voucher_record **)calloc(2 * n + 1, sizeof(void *));
    if (out->rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        out->rows[out->n++] = records[i];
        if (depends_on_twin(f, records[i])) out->rows[out->n++] = records[i]->twin;
    }
    qsort((void *)out->rows, out->n, sizeof(void *), compare_addresses);
    return GZ_OK;
}

static bool is_needed_to_read(const struct shown_records *shown, const struct voucher_record *r)
{
    if (bsearch((const void *)&r, (const void *)shown->rows, shown->n, sizeof(void *),
                compare_addresses) != NULL)
        return true;
    if (r->corrected_name.n == 0) return false;
    for (size_t i = 0; i < shown->n; i++)
        if (does_correction_change_court_visible_field(r, shown->rows[i])) return true;
    return false;
}

enum gz_err write_citation_of_records(const struct loan_facts            *f,
                                      const struct voucher_record *const *records, size_t n,
                                      struct buf *out, size_t *cited_n)
{
    DEFER(shown_records_fini) struct shown_records shown = {0};
    TRY(shown_records_collect(f, records, n, &shown));
    struct cited_record *list = calloc(f->rows.records_n + 1, sizeof *list);
    size_t               found = 0;
    if (list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (is_needed_to_read(&shown, r))
            list[found++] = citation_entry_for_record(f->matter_id, r);
    }
    const enum gz_err e = exhibit_citation_encode(list, found, out);
    free(list);
    *cited_n = found;
    return e;
}

void cited_records_fini(struct cited_records *c)
{
    free((void *)c->rows);
    *c = (struct cited_records){0};
}

enum gz_err cited_records_find(const struct loan_facts *f, const struct voucher_record *exhibit,
                               struct cited_records *out)
{
    const struct bytes citation = voucher_recorded(exhibit, BYTES_LIT("records"));
    uint64_t           stated_n = 0;
    if (!is_record_kind_suit_exhibit(exhibit->kind)) return GZ_OK;
    out->rows = (const struct voucher_record **)calloc(f->rows.records_n + 1, sizeof(void *));
    if (out->rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (exhibit_citation_includes_record(citation,
                                             citation_entry_for_record(exhibit->matter_id, r)))
            out->rows[out->n++] = r;
    }
    (void)!text_to_u64(voucher_recorded(exhibit, BYTES_LIT("records_n")), UINT64_MAX, &stated_n);
    out->is_complete = out->n == stated_n;
    return GZ_OK;
}
