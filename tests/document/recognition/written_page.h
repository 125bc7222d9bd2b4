/* Pages for tests without any network. Lines are written as "x y width text", 20 high. */
#pragma once
#include "check.h"

#include <stdlib.h>

#include "base/text.h"
#include "document/recognition/field_extraction.h"
#include "host/json_ref.h"

enum { HEIGHT = 20 };
static const struct date today = {2026, 12, 21};

struct line {
    float       x, y, width;
    const char *text;
    uint8_t     percent; /* 0: 100 */
};

struct page {
    const struct line *lines;
    size_t             n;
};

static inline void write_page(const struct page *page, struct page_ocr_text *t)
{
    *t = (struct page_ocr_text){.width = 1000, .height = 700};
    t->lines = calloc(page->n + 1, sizeof *t->lines);
    for (size_t i = 0; i < page->n; i++) {
        const struct line    *from = &page->lines[i];
        struct ocr_text_line *l = &t->lines[t->n++];
        l->place =
            (struct slanted_box){from->x + from->width / 2, from->y, 1, 0, from->width, HEIGHT};
        assert_ok(buf_add_str(&l->text, from->text));
        for (size_t k = 0; k < l->text.n; k++)
            assert_ok(buf_add_byte(&l->sure, from->percent == 0 ? 100 : from->percent));
    }
    assert_ok(page_text_sort_lines(t));
}

static inline json_t *read_pages(const struct page *pages, unsigned n, enum ocr_document_type kind)
{
    DEFER(ocr_rules_free) struct ocr_rules           *rules = NULL;
    DEFER(scanned_pages_fini) struct ocr_scanned_file p = {.pages_n = n};
    DEFER(buf_fini) struct buf                        why = {0};
    json_t                                           *out = NULL;
    assert_ok(ocr_rules_new((struct bytes){0}, &rules, &why));
    p.pages = calloc(n, sizeof *p.pages);
    for (unsigned i = 0; i < n; i++) write_page(&pages[i], &p.pages[i]);
    assert_ok(extract_scanned_fields(&p, rules, kind, today, &out));
    return out;
}

static inline json_t *read_lines(const struct line *lines, size_t n, enum ocr_document_type kind)
{
    const struct page page = {lines, n};
    return read_pages(&page, 1, kind);
}

static inline const json_t *field_of(const json_t *paper, const char *name)
{
    const json_t *f;
    size_t        i;
    json_array_foreach(json_object_get(paper, "fields"), i, f) {
        if (strcmp(json_string_value(json_object_get(f, "name")), name) == 0) return f;
    }
    return NULL;
}

static inline void expect(const json_t *paper, const char *name, const char *text,
                          const char *check)
{
    const json_t *f = field_of(paper, name);
    assert_non_null(f);
    assert_string_equal(json_string_value(json_object_get(f, "text")), text);
    const char *said = json_string_value(json_object_get(f, "check"));
    if (check == NULL) assert_string_equal(said, "");
    else assert_non_null(strstr(said, check));
    const json_int_t percent = json_integer_value(json_object_get(f, "confidence"));
    assert_int_equal(percent >= RECOGNITION_SURE_PERCENT, check == NULL);
}

#define CARD(number, number_percent)                                                               \
    {                                                                                              \
        {50, 60, 60, "姓名", 0},    {120, 60, 90, "王思远", 0},                                    \
        {50, 110, 80, "性别男", 0}, {160, 110, 90, "民族汉", 0},                                   \
        {50, 160, 60, "出生", 0},   {120, 160, 200, "1968年10月12日", 0},                          \
        {50, 210, 60, "住址", 0},   {120, 210, 300, "山东省云汀市云汀开发区建设路", 0},            \
        {120, 238, 60, "283号", 0}, {50, 400, 500, "公民身份号码" number, number_percent},         \
    }
