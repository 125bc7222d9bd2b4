#include "document/recognition/page_classifier.h"

#include "base/check_digit.h"
#include "base/text.h"
#include "document/recognition/id_card_row_layout.h"
#include "document/recognition/assign_labels_to_payer_or_payee.h"
#include "document/recognition/substring_search.h"
#include "document/recognition/chinese_variant_characters.h"

/* A page needs this percentage of a document type's keywords to match that type. */
enum { HALF = 50 };

static unsigned count_keywords_found(struct bytes text, const struct yaml_node *keywords,
                                     unsigned *keywords_n)
{
    unsigned found = 0;
    *keywords_n = 0;
    for (const struct yaml_node *n = keywords == NULL ? NULL : keywords->first; n != NULL;
         n = n->next) {
        found += text_find_substring(text, n->text) != NULL;
        (*keywords_n)++;
    }
    return found;
}

struct page_title {
    uint8_t text[72]; /* The title's UTF-8 text. Anything longer does not count as a title. */
    size_t  n;
};

/* Joins lines [from, to) into a title and removes bracketed remarks, such as （2026年版） ("2026
 * edition"). Returns false if the text is too long or has sentence punctuation. */
static bool join_lines_into_title(const struct page_ocr_text *t, size_t from, size_t to,
                                  struct page_title *out)
{
    bool is_remark = false;
    out->n = 0;
    for (size_t i = from; i < to; i++) {
        const struct bytes line = buf_bytes(&t->lines[i].text);
        for (size_t at = 0, next = 0; at < line.n; at = next) {
            const uint32_t rune = text_next_rune(line, &next);
            const bool     ends = rune == ')' || rune == 0xff09;
            is_remark = rune == '(' || rune == 0xff08 || (is_remark && !ends);
            /* A title may contain a slash, as in 借款/担保合同 (loan/guarantee contract). */
            if (is_remark || ends || rune == ' ' || rune == '/') continue;
            if (rune_is_punctuation_or_space(rune) || out->n + next - at > sizeof out->text)
                return false;
            memcpy(out->text + out->n, line.p + at, next - at);
            out->n += next - at;
        }
    }
    return true;
}

/* How a page's heading matches a document type's titles. TITLE_OTHER means a different title with
 * the same ending, such as 合同 ("contract"). */
enum page_title_match_result { TITLE_NONE, TITLE_OTHER, TITLE_MATCHES };

static enum page_title_match_result match_lines_against_titles(const struct page_ocr_text *t,
                                                               size_t from, size_t to,
                                                               const struct yaml_node *titles)
{
    /* A title that is not listed still counts as a title if it ends like a listed one. This many
     * bytes (two Chinese characters) are compared. */
    enum { ENDING = 6 };
    struct page_title            title;
    enum page_title_match_result match = TITLE_NONE;
    if (!join_lines_into_title(t, from, to, &title)) return TITLE_NONE;
    const struct bytes text = {title.text, title.n};
    for (const struct yaml_node *n = titles->first; n != NULL; n = n->next) {
        const size_t ending = n->text.n < ENDING ? 0 : n->text.n - ENDING;
        if (bytes_ends(text, n->text)) return TITLE_MATCHES;
        if (bytes_ends(text, bytes_slice(n->text, ending, n->text.n))) match = TITLE_OTHER;
    }
    return match;
}

/* Returns true if the page's title is one of `titles`. Only the topmost text that looks like a
 * title is examined, because a guarantee contract mentions the loan contract's title further
 * down. */
static bool page_has_one_of_titles(const struct page_ocr_text *t, const struct yaml_node *titles)
{
    for (size_t i = 0, end = 0; i < t->n; i++) {
        while (end < t->n && t->places[end].row == t->places[i].row) end++;
        const enum page_title_match_result row = match_lines_against_titles(t, i, end, titles);
        const enum page_title_match_result line = match_lines_against_titles(t, i, i + 1, titles);
        if (row == TITLE_MATCHES || line == TITLE_MATCHES) return true;
        if (row == TITLE_OTHER || line == TITLE_OTHER) return false;
    }
    return false;
}

/* Returns true if a line contains one of `keywords`, which rule out a document type. Lines are
 * tested separately, because joining them could form a keyword by accident. */
static bool has_keyword_that_excludes_type(const struct page_ocr_text *t,
                                           const struct yaml_node     *keywords)
{
    unsigned of;
    for (size_t i = 0; i < t->n; i++)
        if (count_keywords_found(buf_bytes(&t->lines[i].text), keywords, &of) > 0) return true;
    return false;
}

/* Returns true if a row above the first of `labels` ends in one of `titles`. Further down, a
 * licence itself speaks of permits and reports. */
static bool has_title_above_labels(const struct page_ocr_text *t, const struct yaml_node *titles,
                                   const struct yaml_node *labels)
{
    unsigned of;
    for (size_t i = 0, end = 0; titles != NULL && i < t->n; i++) {
        while (end < t->n && t->places[end].row == t->places[i].row) end++;
        if (match_lines_against_titles(t, i, end, titles) == TITLE_MATCHES ||
            match_lines_against_titles(t, i, i + 1, titles) == TITLE_MATCHES)
            return true;
        if (count_keywords_found(buf_bytes(&t->lines[i].text), labels, &of) > 0) break;
    }
    return false;
}

/* Glare often takes a character from a licence's golden title, so its labels may stand in. */
static bool has_required_words(const struct page_ocr_text *t, struct bytes text,
                               const struct document_type_rules *k)
{
    unsigned       of;
    const unsigned required = count_keywords_found(text, k->required_words, &of);
    if (required == of) return true;
    const unsigned substitutes = count_keywords_found(text, k->substitute_words, &of);
    return of > 0 && substitutes == of &&
           !has_title_above_labels(t, k->foreign_titles, k->substitute_words);
}

/* Returns the percentage of a document type's keywords that are on the page, or 0 if the page lacks
 * a required word or title, or has a forbidden word. A cover page has few words besides its title,
 * so it scores at least 50. */
static unsigned keyword_match_percent(const struct page_ocr_text *t, struct bytes text,
                                      const struct document_type_rules *k)
{
    enum { COVER_SIGNS = 2 };
    unsigned       all;
    const unsigned found = count_keywords_found(text, k->keywords, &all);
    if (found == 0 || !has_required_words(t, text, k) ||
        has_keyword_that_excludes_type(t, k->excluding_words))
        return 0;
    const unsigned percent = 100 * found / all;
    if (k->titles == NULL) return percent;
    if (!page_has_one_of_titles(t, k->titles)) return 0;
    return percent < HALF && found >= COVER_SIGNS ? HALF : percent;
}

/* Joins all lines of a page into one text, because OCR often splits large print, such as a title,
 * into several lines. */
static enum gz_err concatenate_page_lines(const struct page_ocr_text *t, struct buf *text)
{
    for (size_t i = 0; i < t->n; i++) TRY(buf_add(text, page_text_of_line(t, i)));
    variant_characters_replace(text->p, text->n);
    return GZ_OK;
}

/* For each "payer" or "payee" heading found on a bank slip, appends its standard spelling to
 * `text`. The keyword search then also finds headings that are spelled differently or printed
 * vertically. */
static enum gz_err append_standard_payer_payee_headings(const struct page_ocr_text       *t,
                                                        const struct document_type_rules *k,
                                                        struct buf *text, bool *has_all_headings)
{
    *has_all_headings = true;
    for (const struct yaml_node *p = k->party_headings == NULL ? NULL : k->party_headings->first;
         p != NULL; p = p->next) {
        bool is_there = false;
        for (size_t i = 0; i < t->n && !is_there; i++)
            is_there = line_matches_payer_or_payee_heading(k, p, page_text_of_line(t, i));
        if (is_there) TRY(buf_add(text, p->key));
        *has_all_headings &= is_there;
    }
    return GZ_OK;
}

/* Recognises the back of an identity card whose title is hidden by a stamp: it has few lines and
 * names the police (公安) as issuer. */
static bool looks_like_id_card_back(const struct page_ocr_text *t, struct bytes text)
{
    enum { LINES_MAX = 12 };
    static const char police[] = "公安";
    return t->n <= LINES_MAX && text.n > 0 && text_contains_substring(text, police);
}

enum gz_err page_detect_document_type(const struct ocr_rules *rules, const struct page_ocr_text *t,
                                      struct detected_document_type *out)
{
    /* The match score, in percent, of an identity card that is recognised by its layout and not by
     * keywords. */
    enum { ROWS_PERCENT = 80 };
    DEFER(buf_fini) struct buf text = {0};
    *out = (struct detected_document_type){RECOGNITION_UNKNOWN, HALF - 1, false};
    TRY(concatenate_page_lines(t, &text));
    const size_t printed = text.n;
    for (enum ocr_document_type k = RECOGNITION_UNKNOWN + 1; k < RECOGNITION_KINDS_N; k++) {
        struct document_type_rules    its = ocr_rules_for_type(rules, k);
        struct detected_document_type found = {.kind = k};
        text.n = printed;
        TRY(append_standard_payer_payee_headings(t, &its, &text, &found.has_all_headings));
        if (k == RECOGNITION_ID_BACK && looks_like_id_card_back(t, buf_bytes(&text)))
            its.required_words = NULL;
        found.keyword_percent = keyword_match_percent(t, buf_bytes(&text), &its);
        if (k == RECOGNITION_ID_FRONT && its.fields != NULL &&
            found.keyword_percent < ROWS_PERCENT &&
            !has_keyword_that_excludes_type(t, its.excluding_words) &&
            id_card_rows_have_front_side_layout(t))
            found.keyword_percent = ROWS_PERCENT;
        if (found.keyword_percent > out->keyword_percent) *out = found;
    }
    return GZ_OK;
}

/* Counts the OCR lines that hold an identity number or credit code (as `form` selects) with a valid
 * check digit. Such numbers survive photocopying better than labels and titles. */
static enum gz_err count_valid_checksum_numbers(const struct page_ocr_text *t,
                                                enum value_format form, struct date today,
                                                unsigned *n)
{
    for (size_t i = 0; i < t->n; i++) {
        DEFER(value_found_in_text_fini) struct value_found_in_text found = {0};
        const enum gz_err e = find_value_of_format(form, page_text_of_line(t, i), &found);
        if (e == GZ_MISSING) continue;
        TRY(e);
        const struct bytes number = buf_bytes(&found.text);
        *n += check_digit_passes(form == VALUE_ID_NUMBER ? id_number_check(number, today)
                                                         : credit_code_check(number));
    }
    return GZ_OK;
}

enum gz_err page_find_second_document(const struct ocr_rules *rules, const struct page_ocr_text *t,
                                      enum ocr_document_type main_kind, struct date today,
                                      struct second_document_on_page *out)
{
    DEFER(buf_fini) struct buf text = {0};
    unsigned                   cards = 0, licences = 0;
    *out = (struct second_document_on_page){0};
    if (!ocr_rules_for_type(rules, main_kind).has_no_colons) return GZ_OK;
    TRY(concatenate_page_lines(t, &text));
    for (enum ocr_document_type k = RECOGNITION_UNKNOWN + 1; k < RECOGNITION_KINDS_N; k++) {
        struct document_type_rules its = ocr_rules_for_type(rules, k);
        /* Do not insist on the document type's required keywords here. A second document on the
         * page is small, so OCR may have misread them. */
        its.required_words = NULL;
        if (!its.has_no_colons || k == main_kind) continue;
        if (keyword_match_percent(t, buf_bytes(&text), &its) < HALF) continue;
        out->is_back =
            out->label == NULL && main_kind == RECOGNITION_ID_FRONT && k == RECOGNITION_ID_BACK;
        out->label = ocr_document_type_chinese_name(k);
    }
    TRY(count_valid_checksum_numbers(t, VALUE_CREDIT_CODE, today, &licences));
    if (main_kind == RECOGNITION_LICENCE && licences > 1)
        *out = (struct second_document_on_page){ocr_document_type_chinese_name(main_kind), false};
    TRY(count_valid_checksum_numbers(t, VALUE_ID_NUMBER, today, &cards));
    if (cards > (main_kind == RECOGNITION_ID_FRONT ? 1 : 0))
        *out = (struct second_document_on_page){
            ocr_document_type_chinese_name(RECOGNITION_ID_FRONT), false};
    return GZ_OK;
}
