#include "document/recognition/field_extraction.h"

#include <stdlib.h>

#include "document/recognition/ocr_field_validation.h"
#include "document/recognition/find_value_beside_label.h"
#include "document/recognition/page_classifier.h"
#include "document/recognition/split_scan_into_documents.h"
#include "document/recognition/substring_search.h"
#include "document/recognition/flag_suspicious_ocr_values.h"
#include "document/recognition/chinese_variant_characters.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

/* TAIL_MAX is how many bytes are searched for a field's value after the phrase that introduces the
 * value in running text. */
enum { VALUES_MAX = 64, TAIL_MAX = 360 };

/* One document within a scanned file. It occupies the pages [from, to). */
struct scanned_document {
    /* `file` holds the scanned pages as OCR read them. `paper` holds copies of their text lines,
     * split into documents and with the printed labels normalised. */
    struct ocr_scanned_file   *file, *paper;
    struct document_type_rules rules;
    unsigned                   from, to;
    unsigned                   number; /* The document's position in the file, from 1. */
    /* Which of the documents on one scanned sheet this is, from 1; 0 if the sheet has only one. */
    unsigned                   number_on_sheet;
    bool is_secondary; /* The document is not the file's first (main) document. */
    /* True if this is the back of an identity card, and it is unclear which of several scanned card
     * fronts it belongs to. */
    bool is_owner_ambiguous;
    bool file_has_card_or_licence; /* The file also holds an identity card or licence. */
    struct second_document_on_page second_document;
    struct ocr_excerpt             full_text; /* The document's whole text. */
};
static void scanned_document_fini(struct scanned_document *p)
{
    ocr_excerpt_fini(&p->full_text);
}

/* --- Collecting a document's OCR lines into one text ------------------------------------------ */

/* Returns true for a page number such as 第 1 页, which would interrupt a sentence that continues
 * on the next page. */
static bool is_page_number(const struct page_ocr_text *t, size_t line)
{
    const struct deskewed_line_position *p = &t->places[line];
    const struct bytes                   text = buf_bytes(&t->lines[line].text);
    const bool                           is_at_edge =
        p->top > 0.9f * (float)t->height || p->bottom < 0.08f * (float)t->height;
    return is_at_edge && (text_contains_substring(text, "页") || text.n <= 3);
}

static enum gz_err collect_document_text(struct scanned_document *p)
{
    p->full_text.paper = p->paper;
    for (unsigned page = p->from; page < p->to; page++) {
        const struct page_ocr_text *t = &p->paper->pages[page];
        for (size_t i = 0; i < t->n; i++)
            if (!is_page_number(t, i))
                TRY(ocr_excerpt_append_line_part(&p->full_text, page, i, 0, t->lines[i].text.n));
    }
    return GZ_OK;
}

/* Returns the byte length of a leading clause number such as 第六条 ("Article 6"), or 0 if there is
 * none. */
static size_t clause_number_length(struct bytes line)
{
    enum { NUMBER_MAX = 18 };
    const struct bytes end = bytes_str("条");
    if (!bytes_starts(line, bytes_str("第"))) return 0;
    const uint8_t *at = memmem(line.p, line.n < NUMBER_MAX ? line.n : NUMBER_MAX, end.p, end.n);
    return at == NULL ? 0 : (size_t)(at - line.p) + end.n;
}

/* --- Finding a field's value in a document --- */

/* Finds which of a field's allowed values (`choices`) occurs first in `text`. If two start at the
 * same offset, the longer wins. */
static enum gz_err find_first_allowed_value(const struct yaml_node *choices, struct bytes text,
                                            struct value_found_in_text *v)
{
    const struct yaml_node *best = NULL;
    size_t                  best_at = text.n;
    for (const struct yaml_node *n = choices->first; n != NULL; n = n->next) {
        const uint8_t *at = text_find_substring(text, n->text);
        if (at == NULL) continue;
        const size_t from = (size_t)(at - text.p);
        if (from > best_at || (from == best_at && best != NULL && n->text.n < best->text.n))
            continue;
        best = n, best_at = from;
    }
    if (best == NULL) return GZ_MISSING;
    v->from = best_at, v->to = best_at + best->text.n;
    return buf_add(&v->text, best->text);
}

/* Returns the end offset of the last clause heading before `at`, such as 第十条 争议解决 ("Article
 * 10 Disputes"), or 0 if there is none. */
static size_t end_of_previous_clause_heading(const struct ocr_excerpt *e, size_t at)
{
    const struct ocr_excerpt_piece *pieces =
        (const struct ocr_excerpt_piece *)(const void *)e->pieces.p;
    const size_t n = e->pieces.n / sizeof *pieces;
    size_t       end = 0;
    for (size_t i = 0; i + 1 < n && pieces[i + 1].excerpt_offset <= at; i++) {
        const struct bytes line = bytes_slice(buf_bytes(&e->text), pieces[i].excerpt_offset,
                                              pieces[i + 1].excerpt_offset);
        if (clause_number_length(line) > 0 && !text_contains_substring(line, "，"))
            end = pieces[i + 1].excerpt_offset;
    }
    return end;
}

/* Extracts the sentence around offset `at`. It starts after the previous full stop, semicolon or
 * heading, and ends at the next full stop or semicolon. */
static enum gz_err find_sentence_around(const struct ocr_excerpt *e, size_t at,
                                        struct value_found_in_text *v)
{
    static const char *const stops[] = {"。", "；"};
    const struct bytes       text = buf_bytes(&e->text);
    size_t                   from = end_of_previous_clause_heading(e, at), to = text.n;
    for (size_t s = 0; s < COUNT_OF(stops); s++) {
        for (size_t i = 0; i + 3 <= text.n; i++) {
            if (memcmp(text.p + i, stops[s], 3) != 0) continue;
            if (i + 3 <= at && i + 3 > from) from = i + 3;
            if (i >= at && i < to) to = i;
        }
    }
    v->from = from, v->to = to;
    return buf_add(&v->text, bytes_slice(text, from, to));
}

/* Returns where the bytes [from, to) of the excerpt are on the page, and marks their lines for
 * rereading by the accurate OCR model. The rereading is skipped for a confidently read value from a
 * fixed list of choices, because OCR does not misread one choice as another. */
static struct ocr_text_region locate_text_and_mark_for_accurate_ocr(const struct ocr_excerpt *e,
                                                                    size_t from, size_t to,
                                                                    bool is_from_fixed_list)
{
    const struct ocr_text_region s = ocr_excerpt_locate_on_page(e, from, to);
    if (!is_from_fixed_list || s.confidence < RECOGNITION_SURE_PERCENT)
        ocr_excerpt_mark_for_accurate_ocr(e, from, to);
    return s;
}

static enum gz_err store_found_value_in_field(struct recognised_field  *v,
                                              const struct ocr_excerpt *e, size_t begin,
                                              struct value_found_in_text *found)
{
    v->region = locate_text_and_mark_for_accurate_ocr(e, begin + found->from, begin + found->to,
                                                      v->format == VALUE_CHOICE);
    buf_fini(&v->text);
    v->text = found->text;
    found->text = (struct buf){0};
    return GZ_OK;
}

/* Returns true for value types that must keep their exact characters, such as names and document
 * numbers. In other values, variant characters (號 for 号) are normalised. */
static bool format_must_keep_variant_characters(enum value_format form)
{
    return form == VALUE_TEXT || form == VALUE_LONG_TEXT || form == VALUE_NAME ||
           form == VALUE_NUMBER || form == VALUE_PHRASE;
}

static enum gz_err find_field_value_in_text_range(const struct ocr_field_rule *f,
                                                  const struct ocr_excerpt *e, size_t from,
                                                  size_t to, struct recognised_field *v)
{
    DEFER(value_found_in_text_fini) struct value_found_in_text found = {0};
    DEFER(buf_fini) struct buf                                 copy = {0};
    TRY(buf_reserve(&copy, to - from));
    TRY(buf_add(&copy, bytes_slice(buf_bytes(&e->text), from, to)));
    if (!format_must_keep_variant_characters(f->form)) variant_characters_replace(copy.p, copy.n);
    const struct bytes text = buf_bytes(&copy);
    TRY(f->form == VALUE_CHOICE ? find_first_allowed_value(f->choices, text, &found)
                                : find_value_of_format(f->form, text, &found));
    return store_found_value_in_field(v, e, from, &found);
}

/* Finds the field's value beside its printed label, on the first page that has the label. The first
 * text beside the label that does not parse as the field's type is stored in `unparsed`. */
static enum gz_err find_value_beside_label(const struct scanned_document     *p,
                                           const struct page_label_positions *labels,
                                           const struct ocr_field_rule       *f,
                                           struct recognised_field *v, struct ocr_excerpt *unparsed)
{
    for (unsigned page = p->from; page < p->to; page++) {
        DEFER(ocr_excerpt_fini) struct ocr_excerpt cell = {.paper = p->paper};
        TRY(find_field_text_beside_label(&labels[page - p->from], &p->rules, f, &cell));
        if (cell.text.n == 0) continue;
        const enum gz_err e = find_field_value_in_text_range(f, &cell, 0, cell.text.n, v);
        if (e == GZ_OK) v->layout_warning = cell.layout_warning;
        if (e != GZ_MISSING) return e;
        if (unparsed->text.n == 0) *unparsed = cell, cell = (struct ocr_excerpt){0};
    }
    return GZ_MISSING;
}

/* Finds the field's value in running text, after one of the phrases that introduce such a value. */
static enum gz_err find_value_in_running_text(const struct scanned_document *p,
                                              const struct ocr_field_rule   *f,
                                              struct recognised_field       *v)
{
    const struct bytes all = buf_bytes(&p->full_text.text);
    for (const struct yaml_node *w = f->lead_in_phrases == NULL ? NULL : f->lead_in_phrases->first;
         w != NULL; w = w->next) {
        for (size_t from = 0; from < all.n;) {
            const uint8_t *at = memmem(all.p + from, all.n - from, w->text.p, w->text.n);
            if (at == NULL) break;
            const size_t begin = (size_t)(at - all.p);
            from = begin + w->text.n;
            if (f->form == VALUE_SENTENCE) {
                DEFER(value_found_in_text_fini) struct value_found_in_text found = {0};
                TRY(find_sentence_around(&p->full_text, begin, &found));
                return store_found_value_in_field(v, &p->full_text, 0, &found);
            }
            size_t to = from + TAIL_MAX < all.n ? from + TAIL_MAX : all.n;
            while (to < all.n && (all.p[to] & 0xc0) == 0x80) to++;
            const enum gz_err e = find_field_value_in_text_range(f, &p->full_text, from, to, v);
            if (e != GZ_MISSING) return e;
        }
    }
    return GZ_MISSING;
}

/* Falls back to the raw text beside a field's label when that text does not parse as the field's
 * type. Optional fields of contracts are left empty instead, because they often just say "none" or
 * "see annex". */
static enum gz_err use_unparsable_text_as_field_value(const struct scanned_document *p,
                                                      const struct ocr_excerpt      *cell,
                                                      struct recognised_field       *v)
{
    if (cell->text.n == 0 || !(v->is_required || document_type_is_form(&p->rules))) return GZ_OK;
    v->region = locate_text_and_mark_for_accurate_ocr(cell, 0, cell->text.n, false);
    v->is_unparsed = true;
    return buf_add(&v->text, buf_bytes(&cell->text));
}

/* Finds a field's value beside its printed label, or else after an introductory phrase in running
 * text. Identity numbers, credit codes and amounts in words can also be found anywhere by their
 * format alone. */
static enum gz_err find_field_value(const struct scanned_document     *p,
                                    const struct page_label_positions *labels,
                                    const struct ocr_field_rule *f, struct recognised_field *v)
{
    DEFER(ocr_excerpt_fini) struct ocr_excerpt strange = {0};
    const bool  has_check = f->form == VALUE_ID_NUMBER || f->form == VALUE_CREDIT_CODE;
    const bool  is_known_by_form = (has_check && f->is_required) ||
                                   (f->form == VALUE_CAPITALS && document_type_is_form(&p->rules));
    enum gz_err e = find_value_beside_label(p, labels, f, v, &strange);
    if (e == GZ_MISSING) e = find_value_in_running_text(p, f, v);
    for (size_t i = 0;
         e == GZ_MISSING && is_known_by_form && i < ocr_excerpt_piece_count(&p->full_text); i++)
        e = find_field_value_in_text_range(f, &p->full_text,
                                           ocr_excerpt_piece_offset(&p->full_text, i),
                                           ocr_excerpt_piece_offset(&p->full_text, i + 1), v);
    if (e == GZ_MISSING && is_known_by_form)
        e = find_field_value_in_text_range(f, &p->full_text, 0, p->full_text.text.n, v);
    return e == GZ_MISSING ? use_unparsable_text_as_field_value(p, &strange, v) : e;
}

/* --- Finding contract clauses by keyword --- */

/* Finds the first contract clause that contains `word`, and stores the clause's number as the value
 * of field `v`. */
static enum gz_err find_clause_with_keyword(const struct scanned_document *p, struct bytes word,
                                            struct recognised_field *v)
{
    const struct ocr_excerpt_piece *pieces =
        (const struct ocr_excerpt_piece *)(const void *)p->full_text.pieces.p;
    const size_t       n = p->full_text.pieces.n / sizeof *pieces;
    const struct bytes all = buf_bytes(&p->full_text.text);
    size_t             begin = all.n, size = 0;
    for (size_t i = 0; i < n; i++) {
        const size_t       end = i + 1 < n ? pieces[i + 1].excerpt_offset : all.n;
        const struct bytes line = bytes_slice(all, pieces[i].excerpt_offset, end);
        const size_t       number = clause_number_length(line);
        if (number > 0) begin = pieces[i].excerpt_offset, size = number;
        /* The keyword being searched for may begin in one line and end in the next. */
        const size_t   search_end = end + word.n - 1 < all.n ? end + word.n - 1 : all.n;
        const uint8_t *at = memmem(line.p, search_end - pieces[i].excerpt_offset, word.p, word.n);
        if (begin == all.n || at == NULL) continue;
        v->region = locate_text_and_mark_for_accurate_ocr(&p->full_text, begin, begin + size, true);
        return buf_add(&v->text, bytes_slice(all, begin, begin + size));
    }
    return GZ_MISSING;
}

static enum gz_err find_clause_by_keywords(const struct scanned_document *p,
                                           const struct yaml_node        *keywords,
                                           struct recognised_field       *v)
{
    enum gz_err e = GZ_MISSING;
    for (const struct yaml_node *w = keywords->first; w != NULL && e == GZ_MISSING; w = w->next)
        e = find_clause_with_keyword(p, w->text, v);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- Converting fields to the JSON result --- */

static json_t *recognised_field_to_json(const struct recognised_field *v)
{
    const struct ocr_text_region *s = &v->region;

    json_t *field = json_pack(
        "{s:s%, s:s%, s:i, s:i, s:[i,i,i,i], s:s%}", "name", v->name.p, v->name.n, "text",
        v->text.n == 0 ? "" : (const char *)v->text.p, v->text.n, "confidence",
        v->text.n == 0 ? 0 : (int)s->confidence, "page", (int)s->page, "box", s->box[0], s->box[1],
        s->box[2], s->box[3], "check",
        v->review_reason.n == 0 ? "" : (const char *)v->review_reason.p, v->review_reason.n);
    (void)json_object_set_new(field, "form", json_string(value_format_name(v->format)));
    if (v->settled_by_name) (void)json_object_set_new(field, "settled_by_name", json_true());
    return field;
}

struct document_field_values {
    struct recognised_field list[VALUES_MAX];
    size_t                  n;
};
static void field_values_fini(struct document_field_values *v)
{
    for (size_t i = 0; i < v->n; i++) recognised_field_fini(&v->list[i]);
}

struct label_positions_per_page {
    struct page_label_positions *list;
    unsigned                     n;
};
static void label_positions_per_page_fini(struct label_positions_per_page *l)
{
    for (unsigned i = 0; i < l->n; i++) page_label_positions_fini(&l->list[i]);
    free(l->list);
}

static enum gz_err extract_all_field_values(const struct scanned_document *p,
                                            struct document_field_values  *values)
{
    DEFER(label_positions_per_page_fini) struct label_positions_per_page l = {.n = p->to - p->from};
    l.list = calloc(l.n, sizeof *l.list);
    if (l.list == NULL) return GZ_MEMORY;
    for (unsigned i = 0; i < l.n; i++)
        TRY(find_label_positions_on_page(p->paper, p->from + i, &p->rules, &l.list[i]));
    for (const struct yaml_node *n = p->rules.fields->first; n != NULL && values->n < VALUES_MAX;
         n = n->next) {
        const struct ocr_field_rule f = ocr_field_rule_parse(n);
        struct recognised_field    *v = &values->list[values->n++];
        *v = (struct recognised_field){
            .name = f.name, .format = f.form, .is_required = f.is_required};
        TRY(find_field_value(p, l.list, &f, v));
    }
    const struct yaml_node *clauses = p->rules.clauses;
    for (const struct yaml_node *n = clauses == NULL ? NULL : clauses->first;
         n != NULL && values->n < VALUES_MAX; n = n->next) {
        struct recognised_field *v = &values->list[values->n++];
        *v = (struct recognised_field){.name = n->key, .format = VALUE_TEXT};
        TRY(find_clause_by_keywords(p, n, v));
    }
    return GZ_OK;
}

/* Marks all lines of the document for rereading by the accurate OCR model, because a missing value
 * could be in any of them. */
static void mark_all_lines_for_reread(struct scanned_document *p)
{
    for (unsigned page = p->from; page < p->to; page++) {
        struct page_ocr_text *t = &p->file->pages[p->paper->pages[page].sheet];
        for (size_t i = 0; i < t->n; i++)
            if (!t->lines[i].is_brought) t->lines[i].is_used = true;
    }
}

/* Appends the document's position in the file to a field name, as in 地址（第2页）, "address (page
 * 2)". If the page has several documents, the document's number follows. */
static json_t *field_name_with_page(const struct scanned_document *p, struct bytes name)
{
    const unsigned page = p->paper->pages[p->from].sheet + 1;
    const char    *text = (const char *)name.p;
    if (p->number_on_sheet == 0) return json_sprintf("%.*s（第%u页）", (int)name.n, text, page);
    return json_sprintf("%.*s（第%u页第%u份）", (int)name.n, text, page, p->number_on_sheet);
}

/* Adds the page number to a field's name, so that fields of several documents in one scanned file
 * can be told apart. If `is_first`, the field is also flagged for review. */
static void add_page_number_to_field_name(const struct scanned_document *p,
                                          const struct recognised_field *v, bool is_first,
                                          json_t *field)
{
    static const char why[] = "文件中有多份材料：请核对该份材料的类型和所属人员";
    json_object_set_new(field, "name", field_name_with_page(p, v->name));
    json_object_del(field, "settled_by_name");
    if (!is_first) return;
    json_object_set_new(field, "check",
                        json_sprintf("%s%s%s", why, v->review_reason.n > 0 ? "；" : "",
                                     json_member_str(field, "check")));
}

static enum gz_err append_field_to_json_result(const struct scanned_document *p, json_t *field,
                                               json_t *fields)
{
    json_object_set_new(field, "confidence", json_integer(recognition_field_confidence(field)));
    json_object_set_new(field, "paper", json_integer(p->number));
    return json_append(fields, field);
}

/* Flags for review the values that may belong to another document on the same scanned sheet. If
 * that document is the back of the same identity card, only the address is flagged, because OCR can
 * merge the back's text into the address. */
static enum gz_err flag_values_maybe_from_other_document(const struct scanned_document *p,
                                                         struct document_field_values  *all)
{
    for (size_t i = 0; i < all->n; i++) {
        struct recognised_field *v = &all->list[i];
        if (p->is_owner_ambiguous && !p->is_secondary)
            TRY(recognised_field_flag_for_review(v,
                                                 "文件中有多人的身份证，请核对该背面的所属人员"));
        if (p->second_document.label == NULL ||
            (p->second_document.is_back && v->format != VALUE_ADDRESS))
            continue;
        v->settled_by_name = false;
        if (v->review_reason.n > 0) continue;
        TRY(buf_addf(&v->review_reason,
                     "同一页上另有一份材料（%s），未读取：请对照图片，或分开扫描",
                     p->second_document.label));
    }
    return GZ_OK;
}

static enum gz_err flag_numbers_not_in_any_field(const struct scanned_document      *p,
                                                 const struct document_field_values *all,
                                                 struct date today, json_t *fields)
{
    for (size_t i = 0, n = 0; i < ocr_excerpt_piece_count(&p->full_text); i++) {
        DEFER(recognised_field_fini) struct recognised_field v = {.name = bytes_str("其他号码")};
        DEFER(value_found_in_text_fini) struct value_found_in_text found = {0};
        char                                                       name[48] = "其他号码";
        const size_t       from = ocr_excerpt_piece_offset(&p->full_text, i);
        const struct bytes line = bytes_slice(buf_bytes(&p->full_text.text), from,
                                              ocr_excerpt_piece_offset(&p->full_text, i + 1));
        const enum gz_err  e = find_number_not_in_any_field(
            &(struct extracted_fields_with_rules){all->list, all->n, &p->rules}, line, today,
            &found);
        if (e == GZ_MISSING) continue;
        TRY(e);
        TRY(store_found_value_in_field(&v, &p->full_text, from, &found));
        TRY(recognised_field_flag_for_review(&v, "无法确定该号码所属的栏目或材料，请对照图片"));
        if (++n > 1) (void)snprintf(name, sizeof name, "其他号码%zu", n);
        json_t *field = recognised_field_to_json(&v);
        json_object_set_new(field, "name", field_name_with_page(p, bytes_str(name)));
        TRY(append_field_to_json_result(p, field, fields));
    }
    return GZ_OK;
}

/* Adds a field to the OCR result for text that belongs to no known document type. The field quotes
 * the text's first lines and gives its position. */
static enum gz_err add_unrecognised_text_as_field(const struct scanned_document *p,
                                                  const struct page_ocr_text    *lines,
                                                  struct recognised_field *v, json_t *fields)
{
    /* Lines of the unrecognised content are quoted until the quote has this many bytes. A line is
     * never cut. */
    enum { SHOWN_MAX = 60 };
    for (size_t i = 0; i < lines->n && v->text.n < SHOWN_MAX; i++) {
        if (v->text.n > 0) TRY(buf_add_byte(&v->text, ' '));
        TRY(buf_add(&v->text, page_text_of_line(lines, i)));
    }
    if (v->text.n == 0) TRY(buf_add_str(&v->text, "（看不清）"));
    json_t *field = recognised_field_to_json(v);
    json_object_set_new(field, "name", field_name_with_page(p, v->name));
    return append_field_to_json_result(p, field, fields);
}

/* Flags for review any unrecognised text that was scanned on the same sheet as an identity card or
 * licence. */
static enum gz_err flag_unknown_text_beside_id_or_licence(const struct scanned_document *p,
                                                          json_t                        *fields)
{
    DEFER(page_ocr_text_fini) struct page_ocr_text       rest = {0};
    DEFER(recognised_field_fini) struct recognised_field v = {.name = bytes_str("其他内容")};
    if (!p->rules.has_no_colons || p->second_document.label != NULL) return GZ_OK;
    TRY(find_unknown_document_on_scanned_sheet(&p->paper->pages[p->from], &p->rules, &rest));
    if (rest.n == 0) return GZ_OK;
    /* Have the accurate OCR model reread the unrecognised lines: a better reading may identify
     * them. */
    for (size_t i = 0; i < rest.n; i++)
        if (rest.lines[i].origin != NULL) rest.lines[i].origin->is_used = true;
    v.region = bounding_region_of_lines(&rest, 0, rest.n);
    TRY(recognised_field_flag_for_review(&v, "同一页上另有未识别的材料：请对照图片，或分开扫描"));
    return add_unrecognised_text_as_field(p, &rest, &v, fields);
}

/* Flags an unreadable area of a scanned sheet for review, because it may hide another document.
 * Contracts are exempt, since other documents are not copied onto their pages. */
static enum gz_err flag_unreadable_area_for_review(const struct scanned_document *p, json_t *fields)
{
    struct page_ocr_text *sheet = &p->file->pages[p->paper->pages[p->from].sheet];
    DEFER(page_ocr_text_fini) struct page_ocr_text       aslant = editable_page_new_empty(sheet);
    DEFER(recognised_field_fini) struct recognised_field v = {.name = bytes_str("未读出的内容")};
    if (sheet->unreadable_area[2] == 0 || p->number_on_sheet > 1 ||
        !document_type_is_form(&p->rules))
        return GZ_OK;
    for (size_t i = 0; i < sheet->n; i++)
        if (sheet->lines[i].is_overprint) TRY(editable_page_append_line(&aslant, sheet, i));
    v.region.page = sheet->sheet + 1;
    memcpy(v.region.box, sheet->unreadable_area, sizeof v.region.box);
    TRY(recognised_field_flag_for_review(
        &v, "此处有无法去除的水印或倾斜的材料，可能有材料未识别：请对照图片，"
            "或摆正、分开扫描"));
    return add_unrecognised_text_as_field(p, &aslant, &v, fields);
}

/* If the file also holds an identity card or licence, flags the first page of unknown type for
 * review, because it may be another card that is too faint to classify. Nearly empty pages are
 * skipped. */
static enum gz_err flag_first_page_of_unknown_type(const struct scanned_document *p, json_t *fields)
{
    enum { LINES_MIN = 3 };
    for (unsigned page = p->from; page < p->to; page++) {
        DEFER(recognised_field_fini) struct recognised_field v = {.name = bytes_str("其他内容")};
        const struct page_ocr_text *t = &p->paper->pages[page], *sheet = &p->file->pages[t->sheet];
        struct scanned_document     own = *p;
        if (t->n < LINES_MIN && sheet->unreadable_area[2] == 0) continue;
        own.from = page;
        v.region = bounding_region_of_lines(sheet, 0, sheet->n);
        TRY(recognised_field_flag_for_review(&v, "未能识别本页的材料类型：请对照图片"));
        return add_unrecognised_text_as_field(&own, t, &v, fields);
    }
    return GZ_OK;
}

static enum gz_err add_document_fields(struct scanned_document *p, struct date today,
                                       json_t *fields)
{
    const size_t                                          before = json_array_size(fields);
    DEFER(field_values_fini) struct document_field_values all = {.n = 0};
    if (p->rules.fields == NULL) {
        mark_all_lines_for_reread(p);
        return p->file_has_card_or_licence ? flag_first_page_of_unknown_type(p, fields) : GZ_OK;
    }
    TRY(collect_document_text(p));
    TRY(extract_all_field_values(p, &all));
    TRY(recognised_fields_flag_invalid_or_doubtful(all.list, all.n, today));
    TRY(flag_suspicious_values(all.list, all.n, &p->rules));
    TRY(flag_values_maybe_from_other_document(p, &all));
    for (size_t i = 0; i < all.n; i++) {
        const struct recognised_field *v = &all.list[i];
        if (v->text.n == 0 && !v->is_required) continue;
        if (v->text.n == 0) mark_all_lines_for_reread(p);
        json_t *field = recognised_field_to_json(v);
        if (p->is_secondary)
            add_page_number_to_field_name(p, v, json_array_size(fields) == before, field);
        TRY(append_field_to_json_result(p, field, fields));
    }
    TRY(flag_numbers_not_in_any_field(p, &all, today, fields));
    TRY(flag_unreadable_area_for_review(p, fields));
    return flag_unknown_text_beside_id_or_licence(p, fields);
}

/* --- Combining all documents of a scanned file ------------------------------------------------ */

/* The document type of a whole scanned file, which is the type of its first document. The two sides
 * of an identity card count as one document, in either order. */
struct first_document_type_tracker {
    enum ocr_document_type kind;
    bool                   seen[RECOGNITION_KINDS_N];
};

static bool is_id_card_side(enum ocr_document_type kind)
{
    return kind == RECOGNITION_ID_FRONT || kind == RECOGNITION_ID_BACK;
}

/* Notes the type of the next document in a scanned file. Returns true if it belongs to the file's
 * first document, as the back of an identity card belongs to the front. */
static bool record_type_and_test_if_main_document(struct first_document_type_tracker *main_type,
                                                  enum ocr_document_type              kind)
{
    if (kind == RECOGNITION_UNKNOWN) return true;
    const bool is_first = main_type->kind == RECOGNITION_UNKNOWN;
    const bool is_its = is_first || (is_id_card_side(main_type->kind) && is_id_card_side(kind) &&
                                     !main_type->seen[kind]);
    if (is_first || (is_its && kind == RECOGNITION_ID_FRONT)) main_type->kind = kind;
    main_type->seen[kind] = true;
    return is_its;
}

/* Builds the "pages" array of the OCR result, with the size, rotation and document type of each
 * scanned page. A page with several documents gets the type of the first. */
static json_t *scanned_pages_to_json(const struct documents_found_in_scan *d)
{
    json_t *pages = json_array();
    for (unsigned i = 0; i < d->paper.pages_n; i++) {
        const struct page_ocr_text *t = &d->paper.pages[i];
        if (d->classifications[i].number_on_sheet > 1) continue;
        (void)json_array_append_new(
            pages, json_pack("{s:i, s:i, s:i, s:s}", "width", t->width, "height", t->height, "turn",
                             (int)t->rotation, "kind",
                             ocr_document_type_identifier(d->classifications[i].kind)));
    }
    return pages;
}

static json_t *document_type_and_position_to_json(const struct page_ocr_text *first,
                                                  enum ocr_document_type      kind)
{
    const struct ocr_text_region s = bounding_region_of_lines(first, 0, first->n);
    return json_pack("{s:s, s:s, s:i, s:[i,i,i,i]}", "kind", ocr_document_type_identifier(kind),
                     "label", ocr_document_type_chinese_name(kind), "page", (int)s.page, "box",
                     s.box[0], s.box[1], s.box[2], s.box[3]);
}

static unsigned count_id_card_fronts_scanned_so_far(const struct documents_found_in_scan *d,
                                                    unsigned                              sheet)
{
    unsigned n = 0;
    for (unsigned i = 0; i < d->paper.pages_n; i++)
        n += d->paper.pages[i].sheet <= sheet && d->classifications[i].kind == RECOGNITION_ID_FRONT;
    return n;
}

static bool has_id_card_or_licence(const struct documents_found_in_scan *d,
                                   const struct ocr_rules               *rules)
{
    for (unsigned i = 0; i < d->paper.pages_n; i++)
        if (ocr_rules_for_type(rules, d->classifications[i].kind).has_no_colons) return true;
    return false;
}

/* Appends the text of all pages in reading order, one output line per row. */
static enum gz_err write_all_page_text(const struct ocr_scanned_file *p, struct buf *out)
{
    for (unsigned page = 0; page < p->pages_n; page++) {
        const struct page_ocr_text *t = &p->pages[page];
        for (size_t i = 0; i < t->n; i++) {
            const bool is_in_row = i + 1 < t->n && t->places[i + 1].row == t->places[i].row;
            TRY(buf_add(out, buf_bytes(&t->lines[i].text)));
            TRY(buf_add_byte(out, is_in_row ? ' ' : '\n'));
        }
    }
    return GZ_OK;
}

enum gz_err extract_scanned_fields(struct ocr_scanned_file *p, const struct ocr_rules *rules,
                                   enum ocr_document_type kind, struct date today, json_t **out)
{
    DEFER(json_unref) json_t  *fields = json_array(), *papers = json_array();
    DEFER(buf_fini) struct buf text = {0};
    DEFER(documents_found_in_scan_fini) struct documents_found_in_scan d = {.remarks = NULL};
    struct first_document_type_tracker                                 file = {0};
    TRY(split_scan_into_documents(p, rules, kind, &d));
    for (unsigned from = 0, to; from < d.paper.pages_n; from = to) {
        DEFER(scanned_document_fini) struct scanned_document scanned_document = {
            .file = p, .paper = &d.paper, .from = from};
        const struct page_ocr_text  *first = &d.paper.pages[from];
        const enum ocr_document_type own = d.classifications[from].kind;
        for (to = from + 1; to < d.paper.pages_n && !d.classifications[to].starts_document;) to++;
        TRY(json_append(papers, document_type_and_position_to_json(first, own)));
        scanned_document.to = to, scanned_document.number = (unsigned)json_array_size(papers);
        scanned_document.number_on_sheet = d.classifications[from].number_on_sheet;
        scanned_document.rules = ocr_rules_for_type(rules, own);
        scanned_document.is_secondary = !record_type_and_test_if_main_document(&file, own);
        scanned_document.is_owner_ambiguous =
            own == RECOGNITION_ID_BACK && count_id_card_fronts_scanned_so_far(&d, first->sheet) > 1;
        scanned_document.file_has_card_or_licence = has_id_card_or_licence(&d, rules);
        TRY(page_find_second_document(rules, first, own, today, &scanned_document.second_document));
        TRY(add_document_fields(&scanned_document, today, fields));
    }
    for (unsigned i = 0; i < d.paper.pages_n; i++)
        mark_value_lines_for_accurate_ocr(&d.paper.pages[i]);
    TRY(write_all_page_text(p, &text));
    *out = JSON_OBJECT_OF(
        PUT("kind", ocr_document_type_identifier(file.kind)),
        PUT("label", ocr_document_type_chinese_name(file.kind)), PUT("fields", json_incref(fields)),
        PUT("pages", scanned_pages_to_json(&d)), PUT("more", json_integer((int)p->unread_pages_n)),
        PUT("text", buf_bytes(&text)), PUT("papers", json_incref(papers)),
        PUT("remarks", json_incref(d.remarks)));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
