/* Files as people save them, read to a transcript of each row's values, defects and notices. */
#pragma once
#include "batch_fixture.h"
#include "catalog_fixture.h"

static const char kind[] =
    "kind: loan.test\nlabel: 试验\nlegal_ground: 法\nlate_after: 60\nbasis: contract\n"
    "consent: none\nretention_days: 3650\nfields:\n"
    "  - {name: no, label: 号, type: text, max: 40, class: C2, mask: last6, required: true}\n"
    "  - {name: name, label: 名, type: text, max: 40, class: C2, mask: name, required: true}\n"
    "  - {name: amount, label: 额, type: money, class: C2, mask: hidden, required: true}\n"
    "  - {name: at, label: 时, type: time, class: C2, mask: none, required: false}\n";

#define STRICT                                                                                     \
    "kind: loan.test\nfile: test\nsource: core\nmatter: no\nevent_number: 编号\nformat: csv\n"     \
    "columns:\n  号: no\n  名: name\n  额: amount\n  时: at\ncharset: "
#define DELIMITED                                                                                  \
    "kind: loan.test\nfile: test\nsource: core\nmatter: no\nevent_number: 编号\n"                  \
    "columns:\n  号: no\n  名: name\n  额: amount\n  时: at\ncharset: gb18030\n"
#define SAVED "gb18030\nspreadsheet: true\n"

static inline void add_item(const struct intake_item *r, struct buf *out)
{
    assert_ok(
        buf_addf(out, "%u %.*s", r->line, (int)r->event_number.n, (const char *)r->event_number.p));
    for (size_t i = 0; i < r->values_n; i++)
        assert_ok(
            buf_addf(out, " %.*s", (int)r->values[i].json.n, (const char *)r->values[i].json.p));
    for (size_t i = 0; i < r->defects_n; i++)
        assert_ok(buf_addf(out, " %s:%.*s", r->defects[i].code, (int)r->defects[i].column.n,
                           (const char *)r->defects[i].column.p));
    for (size_t i = 0; i < r->notices_n; i++)
        assert_ok(buf_addf(out, " %s?%.*s", r->notices[i].code, (int)r->notices[i].column.n,
                           (const char *)r->notices[i].column.p));
    assert_ok(buf_add_str(out, "\n"));
}

/* Each row's values or defects; of a file that is refused its code and the sentence. */
static inline void read_saved(const char *mapping, struct bytes content, struct buf *out)
{
    DEFER(buf_fini) struct buf                 told = {0};
    DEFER(catalog_close) struct catalog       *c = NULL;
    DEFER(batch_text_fini) struct batch_text   text = {0};
    DEFER(batch_file_close) struct batch_file *f = NULL;
    struct batch_refusal                       why = {0};
    struct intake_item                         r;
    if (catalog_of("loan.test", kind, mapping, &c, &told) != GZ_OK)
        fail_msg("%.*s", (int)told.n, (const char *)told.p);
    if (open_batch(catalog_mapping(c, "test_1"), content, "/", &text, &f, &why) != GZ_OK)
        assert_ok(buf_addf(out, "%s %.*s %s", why.code, (int)why.column.n,
                           (const char *)why.column.p, why.hint));
    while (f != NULL && batch_file_next(f, &r) == GZ_OK) add_item(&r, out);
    assert_ok(buf_add_byte(out, 0));
}

static inline void expect_rows(const char *mapping, struct bytes content, const char *want)
{
    DEFER(buf_fini) struct buf out = {0};
    read_saved(mapping, content, &out);
    if (strcmp((const char *)out.p, want) != 0) fail_msg("%s\ninstead of\n%s", out.p, want);
}

/* text is saved in GB 18030. */
static inline void expect_saved(const char *text, const char *want)
{
    DEFER(buf_fini) struct buf content = {0};
    add_gb18030(text, &content);
    expect_rows(STRICT SAVED, buf_bytes(&content), want);
}

static inline void expect_refused(const char *mapping, const char *text, const char *part)
{
    DEFER(buf_fini) struct buf content = {0}, out = {0};
    add_gb18030(text, &content);
    read_saved(mapping, buf_bytes(&content), &out);
    if (strstr((const char *)out.p, part) == NULL) fail_msg("%s\nlacks\n%s", out.p, part);
}
