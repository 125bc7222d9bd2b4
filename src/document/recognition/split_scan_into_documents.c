#include "document/recognition/split_scan_into_documents.h"

#include <stdlib.h>

#include "document/recognition/id_card_row_layout.h"
#include "document/recognition/ocr_text_excerpt.h"
#include "document/recognition/normalise_printed_labels.h"
#include "document/recognition/page_classifier.h"
#include "document/recognition/assign_labels_to_payer_or_payee.h"
#include "document/recognition/substring_search.h"
#include "host/json_type_conversions.h"

void documents_found_in_scan_fini(struct documents_found_in_scan *d)
{
    scanned_pages_fini(&d->paper);
    json_decref(d->remarks);
}

/* --- Separating notes written on a photocopy from the document's own text --------------------- */

/* Returns true if the line starts like a note written on a photocopy, such as 仅用于 ("only for").
 * Only the start counts, because a licence's printed text may contain similar words. If a note has
 * merged into a printed line, that line is kept and its field is flagged for review. */
static bool is_photocopy_note_line(struct bytes text)
{
    /* A photocopy note's typical phrase may start up to this many bytes into the line, after words
     * such as 此件 ("this copy"). */
    enum { BEFORE_MAX = 9 };
    static const char *const phrases[] = {
        "仅用于",   "仅用作", "仅供",     "仅作",     "仅限于办", "仅限办理", "只用于",  "只限办理",
        "用于办理", "复印件", "再次复印", "复印无效", "他用无效", "与原件",   "核对一致"};
    for (size_t i = 0; i < COUNT_OF(phrases); i++) {
        const uint8_t *at = text_find_substring(text, bytes_str(phrases[i]));
        if (at == text.p) return true;
        if (at != NULL && at - text.p <= BEFORE_MAX &&
            (bytes_starts(text, bytes_str("此")) || bytes_starts(text, bytes_str("本"))))
            return true;
    }
    return false;
}

static enum gz_err add_photocopy_note_to_remarks(json_t *remarks, const struct page_ocr_text *t,
                                                 size_t line)
{
    const struct ocr_text_line  *l = &t->lines[line];
    const struct ocr_text_region s = bounding_region_of_lines(t, line, line + 1);
    json_t *remark = json_pack("{s:s%, s:i, s:[i,i,i,i]}", "text", l->text.p, l->text.n, "page",
                               (int)s.page, "box", s.box[0], s.box[1], s.box[2], s.box[3]);
    return json_append(remarks, remark);
}

/* Copies a scanned sheet's OCR lines to *out, except notes added to the photocopy, such as "only
 * for a loan application", which go to `remarks`. Such wording counts as a note only on identity
 * cards and licences, because contracts and bank slips print it themselves. */
static enum gz_err copy_lines_except_photocopy_notes(struct page_ocr_text *sheet,
                                                     bool is_card_or_licence, json_t *remarks,
                                                     struct page_ocr_text *out)
{
    *out = editable_page_new_empty(sheet);
    for (size_t i = 0; i < sheet->n; i++) {
        const struct ocr_text_line *l = &sheet->lines[i];
        /* Skip a line that the fast OCR model detected but the accurate model found to be empty. */
        if (l->text.n == 0) continue;
        if (l->is_overprint ||
            (is_card_or_licence && is_photocopy_note_line(page_text_of_line(sheet, i)))) {
            TRY(add_photocopy_note_to_remarks(remarks, sheet, i));
            continue;
        }
        TRY(editable_page_append_line(out, sheet, i));
        if (l->is_crossed) line_mark_as_low_confidence(&out->lines[out->n - 1]);
    }
    return GZ_OK;
}

/* Detects a horizontal watermark by its repeated text, and marks its area as unreadable. Such a
 * watermark cannot be removed from the image before OCR. */
static void mark_horizontal_watermark(struct page_ocr_text *sheet)
{
    enum { TIMES_MIN = 3 };
    for (size_t i = 0; i < sheet->n && sheet->unreadable_area[2] == 0; i++) {
        const struct bytes text = page_text_of_line(sheet, i);
        size_t             times = 0, last = i;
        if (text.n == 0 || !is_photocopy_note_line(text)) continue;
        for (size_t k = i; k < sheet->n; k++)
            if (!sheet->lines[k].is_overprint && bytes_eq(page_text_of_line(sheet, k), text))
                times++, last = k;
        if (times >= TIMES_MIN)
            memcpy(sheet->unreadable_area, bounding_region_of_lines(sheet, i, last + 1).box,
                   sizeof sheet->unreadable_area);
    }
}

static enum gz_err drop_leading_ocr_noise(struct page_ocr_text *d)
{
    for (size_t i = d->n; i-- > 0;) {
        const size_t end = skip_ocr_noise_characters(page_text_of_line(d, i), 0);
        if (end == 0) continue;
        const uint8_t *behind = d->lines[i].text.p + end;
        /* Keep a decimal point that was split from its number, as in "12 .50". */
        if (end < d->lines[i].text.n && *behind >= '0' && *behind <= '9') continue;
        if (end < d->lines[i].text.n) TRY(editable_page_split_line(d, i, end));
        editable_page_remove_line(d, i);
    }
    return GZ_OK;
}

/* --- Grouping scanned pages into documents ---------------------------------------------------- */

/* Classifies the documents of one sheet and appends them to `d`. A document of the `wanted` kind is
 * moved to the front, because it is the likely subject of the scan. */
static enum gz_err add_classified_documents_from_sheet(struct documents_found_in_scan    *d,
                                                       struct documents_on_scanned_sheet *s,
                                                       const struct ocr_rules            *rules,
                                                       enum ocr_document_type             wanted)
{
    struct page_ocr_text         *pages = d->paper.pages + d->paper.pages_n;
    struct page_classification   *roles = d->classifications + d->paper.pages_n;
    struct detected_document_type kinds[SHEET_DOCUMENTS_MAX];
    size_t                        first = 0;
    for (size_t i = s->n; i-- > 0;) {
        TRY(page_detect_document_type(rules, &s->list[i], &kinds[i]));
        if (kinds[i].kind == wanted) first = i;
    }
    for (size_t i = 0; i < s->n; i++) {
        const size_t from = i == 0 ? first : i - (i <= first);
        pages[i] = s->list[from];
        roles[i] =
            (struct page_classification){kinds[from].kind, true, s->n > 1 ? (unsigned)i + 1 : 0};
    }
    d->paper.pages_n += (unsigned)s->n;
    s->n = 0;
    return GZ_OK;
}

static enum gz_err split_scanned_sheet_into_documents(struct documents_found_in_scan *d,
                                                      struct page_ocr_text           *sheet,
                                                      const struct ocr_rules         *rules,
                                                      enum ocr_document_type          kind)
{
    DEFER(documents_on_scanned_sheet_fini) struct documents_on_scanned_sheet papers = {.n = 1};
    DEFER(page_ocr_text_fini) struct page_ocr_text                           draft = {0};
    struct detected_document_type                                            whole = {.kind = kind};
    if (kind == RECOGNITION_UNKNOWN) TRY(page_detect_document_type(rules, sheet, &whole));
    const struct document_type_rules its = ocr_rules_for_type(rules, whole.kind);
    const bool                       is_cut = its.clauses == NULL;
    if (its.has_no_colons) mark_horizontal_watermark(sheet);
    TRY(copy_lines_except_photocopy_notes(sheet, its.has_no_colons, d->remarks,
                                          is_cut ? &draft : &papers.list[0]));
    if (is_cut && (document_type_is_form(&its) || its.fields == NULL))
        TRY(drop_leading_ocr_noise(&draft));
    if (is_cut) TRY(split_sheet_at_blank_strips(&draft, rules, &papers));
    return add_classified_documents_from_sheet(
        d, &papers, rules, kind == RECOGNITION_UNKNOWN ? RECOGNITION_LICENCE : kind);
}

/* Groups scanned pages into documents. A page with a document type's keywords starts a new
 * document, except within a contract. Any other page continues the previous document, unless that
 * is a one-page identity card or licence. */
static void group_pages_into_documents(struct documents_found_in_scan *d,
                                       const struct ocr_rules         *rules,
                                       enum ocr_document_type          chosen_kind)
{
    /* True once the current document's type has been confirmed by keywords on one of its pages. */
    bool has_signs = false;
    for (unsigned i = 0; i < d->paper.pages_n; i++) {
        struct page_classification      *page = &d->classifications[i];
        const enum ocr_document_type     own = page->kind;
        const enum ocr_document_type     before = i == 0 ? RECOGNITION_UNKNOWN : page[-1].kind;
        const struct document_type_rules its = ocr_rules_for_type(rules, before);
        if (chosen_kind != RECOGNITION_UNKNOWN && page->number_on_sheet <= 1)
            page->kind = chosen_kind;
        const bool is_signed = own != RECOGNITION_UNKNOWN && own == page->kind;
        if (!is_signed && has_signs && its.has_no_colons) page->kind = RECOGNITION_UNKNOWN;
        else if (page->kind == RECOGNITION_UNKNOWN) page->kind = before;
        page->starts_document =
            i == 0 || page->kind != before || (is_signed && has_signs && its.clauses == NULL);
        has_signs = is_signed || (has_signs && !page->starts_document);
    }
}

enum gz_err split_scan_into_documents(struct ocr_scanned_file *file, const struct ocr_rules *rules,
                                      enum ocr_document_type          kind,
                                      struct documents_found_in_scan *out)
{
    out->paper.pages = calloc((size_t)file->pages_n * SHEET_DOCUMENTS_MAX + 1, sizeof *file->pages);
    out->remarks = json_array();
    if (out->paper.pages == NULL || out->remarks == NULL) return GZ_MEMORY;
    for (unsigned i = 0; i < file->pages_n; i++) {
        file->pages[i].sheet = i;
        TRY(split_scanned_sheet_into_documents(out, &file->pages[i], rules, kind));
    }
    group_pages_into_documents(out, rules, kind);
    for (unsigned i = 0; i < out->paper.pages_n; i++) {
        const struct document_type_rules its =
            ocr_rules_for_type(rules, out->classifications[i].kind);
        struct page_ocr_text *draft = &out->paper.pages[i];
        if (out->classifications[i].kind == RECOGNITION_ID_FRONT)
            TRY(id_card_rows_restore_labels(draft));
        TRY(put_each_label_on_own_line(draft, &its));
        TRY(prefix_labels_with_payer_or_payee(draft, &its));
    }
    return GZ_OK;
}
