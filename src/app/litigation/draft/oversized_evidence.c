/* Replaces the selected files (select_suit_evidence.h) that exceed the court's size limit. */
#include <stdio.h>

#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/draft/shrink_oversized_evidence_file.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/verify_evidence.h"

/* Renders a smaller copy of an oversized evidence file. The original is first verified against its
 * record, because a copy would hide an alteration. */
static enum gz_err render_smaller_copy_of_evidence(const struct litigation_context *l,
                                                   struct evidence_file file, uint64_t file_max,
                                                   struct buf *pdf)
{
    DEFER(buf_fini) struct buf original = {0}, certificate = {0};
    TRY(evidence_read_file(l->bank, l->db, file.record_id, file.file_number, &original));
    TRY(evidence_issue_court_certificate(l->bank, l->db, file, buf_bytes(&original), &certificate));
    const struct oversized_original o = {file.record_id, buf_bytes(&original)};
    return shrink_original_to_pdf(l->fonts, &o, file_max, pdf);
}

/* Replaces an oversized file with its smaller copy, `pdf`, in every evidence item that shows the
 * file. Several items may show the same file, such as a contract. */
static enum gz_err replace_file_with_smaller_copy(struct suit_evidence_list   *list,
                                                  const struct loan_facts     *f,
                                                  const struct voucher_record *r,
                                                  unsigned file_number, struct buf *pdf)
{
    struct generated_exhibit *e;
    TRY(suit_evidence_list_start_exhibit(list, f, SMALLER_COPY_TITLE, &r, 1, &e));
    e->pdf = *pdf;
    *pdf = (struct buf){0};
    for (struct suit_evidence_item *l = list->list; l < list->list + list->n; l++) {
        if (!bytes_eq(l->id, r->id) || l->file_number != file_number) continue;
        l->exhibit = e;
        l->is_smaller_copy = true;
    }
    return GZ_OK;
}

static enum gz_err report_oversized_file(const struct voucher_record *r, uint64_t size,
                                         uint64_t file_max, bool has_copy,
                                         struct screening_results *findings)
{
    enum { MB = 1024 * 1024 };
    char size_text[24], limit_text[24];
    (void)snprintf(size_text, sizeof size_text, "%llu", (unsigned long long)((size + MB - 1) / MB));
    (void)snprintf(limit_text, sizeof limit_text, "%llu", (unsigned long long)(file_max / MB));
    const struct bytes fill[] = {r->kind_label, bytes_str(size_text), bytes_str(limit_text)};
    return screening_results_add(findings,
                                 has_copy ? SCREENING_DRAFT_COPY : SCREENING_DRAFT_TOO_LARGE, fill);
}

static bool is_first_evidence_item_with_this_file(const struct suit_evidence_list *l, size_t index)
{
    size_t first = 0;
    while (first < index && !evidence_items_show_same_file(&l->list[first], &l->list[index]))
        first++;
    return first == index;
}

enum gz_err evidence_shrink_oversized_files(const struct litigation_context *litigation,
                                            const struct loan_facts *f, uint64_t file_max,
                                            struct suit_evidence_list *l,
                                            struct screening_results  *findings)
{
    for (size_t i = 0; i < l->n; i++) {
        DEFER(buf_fini) struct buf pdf = {0};
        uint64_t                   size = 0;
        if (l->list[i].exhibit != NULL || !is_first_evidence_item_with_this_file(l, i)) continue;
        const struct evidence_file file = {l->list[i].id, l->list[i].file_number};
        TRY(evidence_file_size(litigation->db, file, &size));
        if (size <= file_max) continue;
        const struct voucher_record *r = loan_record_by_evidence_number(f, l->list[i].id);
        const enum gz_err drawn = render_smaller_copy_of_evidence(litigation, file, file_max, &pdf);
        if (drawn == GZ_MEMORY) return drawn;
        if (drawn == GZ_OK) TRY(replace_file_with_smaller_copy(l, f, r, file.file_number, &pdf));
        TRY(report_oversized_file(r, size, file_max, drawn == GZ_OK, findings));
    }
    return GZ_OK;
}
