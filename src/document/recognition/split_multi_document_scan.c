#include "document/recognition/split_multi_document_scan.h"

#include <math.h>

#include "document/recognition/page_classifier.h"
#include "document/recognition/substring_search.h"

/* The most blank bands to try as cutting lines on one piece of a scanned sheet. */
enum { BANDS_MAX = 64 };

void documents_on_scanned_sheet_fini(struct documents_on_scanned_sheet *s)
{
    for (size_t i = 0; i < s->n; i++) page_ocr_text_fini(&s->list[i]);
    s->n = 0;
}

/* A horizontal or vertical blank band across the sheet. */
struct blank_strip_across_sheet {
    bool  is_vertical;
    float from, width;
};

static float left_or_top_edge(const struct deskewed_line_position *p, bool is_vertical)
{
    return is_vertical ? p->left : p->top;
}

static float right_or_bottom_edge(const struct deskewed_line_position *p, bool is_vertical)
{
    return is_vertical ? p->right : p->bottom;
}

/* Returns the blank band across the sheet that starts where the text line `line` ends. The band's
 * width is not positive if another line crosses that position. */
static struct blank_strip_across_sheet blank_strip_after_line(const struct page_ocr_text *t,
                                                              size_t line, bool is_vertical)
{
    struct blank_strip_across_sheet b = {is_vertical,
                                         right_or_bottom_edge(&t->places[line], is_vertical), 1e9f};
    for (size_t i = 0; i < t->n && b.width > 0; i++)
        if (right_or_bottom_edge(&t->places[i], is_vertical) > b.from)
            b.width = fminf(b.width, left_or_top_edge(&t->places[i], is_vertical) - b.from);
    if (b.width == 1e9f) b.width = 0;
    return b;
}

/* Returns the typical line height. It is the geometric mean, which seals and specks barely
 * affect. */
static float typical_line_height(const struct page_ocr_text *t)
{
    float sum = 0;
    for (size_t i = 0; i < t->n; i++) sum += logf(fmaxf(line_position_height(&t->places[i]), 1));
    return t->n == 0 ? 1 : expf(sum / (float)t->n);
}

static enum gz_err split_lines_at_blank_strip(struct page_ocr_text           *t,
                                              struct blank_strip_across_sheet b,
                                              struct page_ocr_text           *first,
                                              struct page_ocr_text           *second)
{
    *first = *second = editable_page_new_empty(t);
    for (size_t i = 0; i < t->n; i++)
        TRY(editable_page_append_line(
            right_or_bottom_edge(&t->places[i], b.is_vertical) > b.from ? second : first, t, i));
    return GZ_OK;
}

/* Drops the footnote of an electronic business licence, which repeats the licence's title
 * (营业执照) and would look like a second document. */
static void drop_licence_footnote(struct page_ocr_text *side)
{
    for (size_t i = side->n; i-- > 0;)
        if (text_contains_substring(page_text_of_line(side, i), "本营业执照"))
            editable_page_remove_line(side, i);
}

/* Scores how likely the blank strip `b` is to separate two documents on a scanned sheet. The score
 * adds up how well each side matches a document type's keywords, and is 0 unless both sides are
 * documents. A bank slip must be complete, because even half of one has most of the keywords. */
static enum gz_err score_blank_strip_as_document_boundary(struct page_ocr_text           *t,
                                                          struct blank_strip_across_sheet b,
                                                          const struct ocr_rules         *rules,
                                                          unsigned                       *score)
{
    enum { WHOLE_PERCENT = 80 };
    DEFER(page_ocr_text_fini) struct page_ocr_text first = {0}, second = {0};
    struct detected_document_type                  kinds[2];
    TRY(split_lines_at_blank_strip(t, b, &first, &second));
    drop_licence_footnote(&first);
    drop_licence_footnote(&second);
    TRY(page_detect_document_type(rules, &first, &kinds[0]));
    TRY(page_detect_document_type(rules, &second, &kinds[1]));
    *score = kinds[0].keyword_percent + kinds[1].keyword_percent;
    for (int i = 0; i < 2; i++) {
        const struct document_type_rules its = ocr_rules_for_type(rules, kinds[i].kind);
        const bool                       is_whole =
            kinds[i].keyword_percent >= WHOLE_PERCENT && kinds[i].has_all_headings;
        if (!its.has_no_colons && !(its.party_headings != NULL && is_whole)) *score = 0;
    }
    return GZ_OK;
}

/* Finds the blank strip that best separates two documents on a scanned sheet. In a tie, the widest
 * wins. best->width stays 0 if there is no such strip. */
static enum gz_err find_best_gap_between_documents(struct page_ocr_text            *t,
                                                   const struct ocr_rules          *rules,
                                                   struct blank_strip_across_sheet *best)
{
    const float height = typical_line_height(t);
    unsigned    most = 1, tried = 0;
    for (size_t i = 0; i < 2 * t->n && tried < BANDS_MAX; i++) {
        const struct blank_strip_across_sheet b = blank_strip_after_line(t, i / 2, i % 2 == 1);
        unsigned                              worth;
        if (b.width < 0.8f * height) continue;
        TRY(score_blank_strip_as_document_boundary(t, b, rules, &worth));
        tried++;
        if (worth > most || (worth == most && b.width > best->width)) most = worth, *best = b;
    }
    return GZ_OK;
}

enum gz_err split_sheet_at_blank_strips(struct page_ocr_text *draft, const struct ocr_rules *rules,
                                        struct documents_on_scanned_sheet *out)
{
    out->list[0] = *draft, out->n = 1;
    *draft = (struct page_ocr_text){0};
    for (size_t i = 0; i < out->n && out->n < SHEET_DOCUMENTS_MAX;) {
        struct blank_strip_across_sheet best = {0};
        TRY(find_best_gap_between_documents(&out->list[i], rules, &best));
        if (best.width == 0) {
            i++;
            continue;
        }
        DEFER(page_ocr_text_fini) struct page_ocr_text whole = out->list[i];
        memmove(out->list + i + 1, out->list + i, (out->n++ - i) * sizeof out->list[0]);
        TRY(split_lines_at_blank_strip(&whole, best, &out->list[i], &out->list[i + 1]));
    }
    return GZ_OK;
}

/* --- Finding a document of unknown type on the same scanned sheet ----------------------------- */

/* Returns true if one part of a scanned sheet has enough text to be a separate document. A
 * signature with a date is too little, and a business licence's small print does not count. */
static bool has_enough_text_for_separate_document(const struct page_ocr_text       *sheet_part,
                                                  const struct page_ocr_text       *whole_sheet,
                                                  const struct document_type_rules *kind)
{
    /* A document needs LINES_MIN lines of at least LINE_MIN bytes each. */
    enum { LINES_MIN = 5, LINE_MIN = 4 };
    size_t lines = 0;
    bool   has_figure = false;
    for (size_t i = 0; i < sheet_part->n; i++) {
        const struct bytes text = page_text_of_line(sheet_part, i);
        for (size_t k = 0; k < whole_sheet->n; k++)
            if (whole_sheet->lines[k].is_used &&
                whole_sheet->lines[k].origin == sheet_part->lines[i].origin)
                return false;
        for (const struct yaml_node *sign = kind->keywords->first; sign != NULL; sign = sign->next)
            if (text_contains_substring(text, (const char *)sign->text.p)) return false;
        if (text.n < LINE_MIN || text_contains_substring(text, "公示") ||
            text_contains_substring(text, "监"))
            continue;
        for (size_t at = 0; at < text.n; at++) has_figure |= text.p[at] >= '0' && text.p[at] <= '9';
        lines++;
    }
    return lines >= LINES_MIN && has_figure;
}

enum gz_err find_unknown_document_on_scanned_sheet(struct page_ocr_text             *draft,
                                                   const struct document_type_rules *kind,
                                                   struct page_ocr_text             *out)
{
    const float height = typical_line_height(draft);
    for (size_t i = 0, tried = 0; i < 2 * draft->n && tried < BANDS_MAX; i++) {
        DEFER(page_ocr_text_fini) struct page_ocr_text first = {0}, second = {0};
        const struct blank_strip_across_sheet b = blank_strip_after_line(draft, i / 2, i % 2 == 1);
        if (b.width < 2.5f * height) continue;
        TRY(split_lines_at_blank_strip(draft, b, &first, &second));
        tried++;
        for (int k = 0; k < 2; k++) {
            struct page_ocr_text *side = k == 0 ? &first : &second;
            if (side->n <= out->n || !has_enough_text_for_separate_document(side, draft, kind))
                continue;
            page_ocr_text_fini(out);
            *out = *side, *side = (struct page_ocr_text){0};
        }
    }
    return GZ_OK;
}
