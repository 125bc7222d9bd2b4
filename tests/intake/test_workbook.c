/* What is written is read again, text for text; files as spreadsheets save them are read too. */
#include "intake/workbook.h"

#include <zip.h>

#include "check.h"

static const struct mapping               mapping = {.event_header = {(const uint8_t *)"event", 5}};
static const struct workbook_read_options wish = {.mapping = &mapping,
                                                  .omitted_column = {(const uint8_t *)"note", 4}};

static void expect_rows(struct bytes workbook, const char *wanted)
{
    DEFER(buf_fini) struct buf csv = {0};
    enum cell_defect           what;
    assert_ok(workbook_read(workbook, &wish, &csv, &what));
    if (!bytes_eq(buf_bytes(&csv), bytes_str(wanted)))
        fail_msg("%.*s", (int)csv.n, (const char *)csv.p);
}

static void texts_stay_what_they_are(void **)
{
    static const char *const   cells[][3] = {{"event", "name", "note"},
                                             {"=1+1", " 6200990001100773670", "mend it"},
                                             {"<a> & \"b\"", "00123", ""},
                                             {"", "", "far"}};
    DEFER(buf_fini) struct buf sheet = {0}, out = {0};
    assert_ok(workbook_begin_sheet(&sheet, 3));
    for (size_t i = 0; i < COUNT_OF(cells); i++) {
        for (size_t k = 0; k < 3; k++)
            assert_ok(workbook_add_cell(&sheet, bytes_str(cells[i][k]), WORKBOOK_INVALID));
        assert_ok(workbook_end_row(&sheet));
    }
    assert_ok(
        workbook_write_xlsx(&sheet, (struct workbook_write_options){.sheet_name = "待改"}, &out));
    assert_true(workbook_is_one(buf_bytes(&out)));
    expect_rows(buf_bytes(&out), "\"event\",\"name\"\n\"=1+1\",\" 6200990001100773670\"\n"
                                 "\"<a> & \"\"b\"\"\",\"00123\"\n\"\",\"\"\n\n");
}

/* Names and contents, not compressed. */
static void pack_parts(struct buf *out, const char *const (*parts)[2], size_t n)
{
    zip_source_t *s = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_stat_t    stat;
    zip_source_keep(s);
    zip_t *zip = zip_open_from_source(s, ZIP_TRUNCATE, NULL);
    for (size_t i = 0; i < n; i++) {
        zip_file_add(zip, parts[i][0], zip_source_buffer(zip, parts[i][1], strlen(parts[i][1]), 0),
                     0);
        zip_set_file_compression(zip, i, ZIP_CM_STORE, 0);
    }
    assert_int_equal(zip_close(zip), 0);
    assert_int_equal(zip_source_stat(s, &stat), 0);
    assert_int_equal(zip_source_open(s), 0);
    out->n = 0;
    assert_ok(buf_reserve(out, stat.size));
    out->n = (size_t)zip_source_read(s, out->p, stat.size);
    zip_source_close(s);
    zip_source_free(s);
}

static void pack_workbook(struct buf *out, const char *strings, const char *sheet)
{
    const char *const parts[][2] = {{"xl/sharedStrings.xml", strings},
                                    {"xl/worksheets/sheet1.xml", sheet}};
    pack_parts(out, parts, COUNT_OF(parts));
}

static const char *const odd_parts[][2] = {
    {"_rels\\.rels", "<R><Relationship Type='x/officeDocument' Target='/book/main.xml'/></R>"},
    {"Book\\Main.xml", "<workbook><sheet name='a' id='r1'/></workbook>"},
    {"book/_rels/main.xml.rels",
     "<R><Relationship Id='r1' Type='x/worksheet' Target='./my%20rows.xml'/>"
     "<Relationship Id='r2' Type='x/sharedStrings' Target='../texts.xml'/>"
     "<Relationship Id='r3' Type='x/styles' Target='looks.xml'/></R>"},
    {"/TEXTS.xml", "<sst><si><t>event</t></si><si><t>rate</t></si></sst>"},
    {"book/my rows.xml", "<w><row><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c></row>"
                         "<row><c r='A2' s='2' t='d'><v>2026-03-05T00:00:00</v></c>"
                         "<c r='B2' s='1'><v>0.0435</v></c></row></w>"},
    {"book/looks.xml",
     "<s><cellXfs><xf numFmtId='0'/><xf numFmtId='10'/><xf numFmtId='14'/></cellXfs></s>"}};
static const char odd_rows[] = "\"event\",\"rate\"\n\"2026-03-05\",\"4.35%\"\n";

static void parts_are_found_by_their_relations(void **)
{
    DEFER(buf_fini) struct buf out = {0}, csv = {0};
    enum cell_defect           what;
    pack_parts(&out, odd_parts, COUNT_OF(odd_parts));
    expect_rows(buf_bytes(&out), odd_rows);
    pack_parts(&out, odd_parts, COUNT_OF(odd_parts) - 1); /* its formats are lost */
    assert_int_equal(workbook_read(buf_bytes(&out), &wish, &csv, &what), GZ_MALFORMED);
}

static void no_damaged_byte_changes_a_value(void **)
{
    DEFER(buf_fini) struct buf out = {0};
    size_t                     refused = 0;
    pack_parts(&out, odd_parts, COUNT_OF(odd_parts));
    for (size_t i = 0; i < out.n; i++) {
        DEFER(buf_fini) struct buf csv = {0};
        enum cell_defect           what;
        out.p[i] ^= 1;
        if (workbook_read(buf_bytes(&out), &wish, &csv, &what) != GZ_OK) refused++;
        else if (!bytes_eq(buf_bytes(&csv), bytes_str(odd_rows))) fail_msg("byte %zu", i);
        out.p[i] ^= 1;
    }
    assert_true(refused > out.n / 2);
}

static void as_spreadsheets_save_it(void **)
{
    static const char strings[] =
        "<sst xmlns='x'><si><t>event</t></si><si><r><t>na</t></r><r><t>me</t></r></si>"
        "<si><t>曾</t><rPh sb='0' eb='1'><t>zeng</t></rPh></si></sst>";
    static const char sheet[] =
        "<x:worksheet xmlns:x='x'><x:sheetData><x:row r='1'><x:c r='A1' t='s'><x:v>0</x:v></x:c>"
        "<x:c r='B1' t='s'><x:v>1</x:v></x:c></x:row><x:row r='3'><x:c r='B3' t='s'><x:v>2</x:v>"
        "</x:c><x:c r='C3' s='1'/></x:row><x:row r='4'><x:c r='A4'><x:f>1+1</x:f><x:v>2</x:v></x:c>"
        "<x:c r='C4'><x:v>7</x:v></x:c></x:row></x:sheetData></x:worksheet>";
    DEFER(buf_fini) struct buf out = {0};
    pack_workbook(&out, strings, sheet);
    expect_rows(buf_bytes(&out), "\"event\",\"name\"\n\n\"\",\"曾\"\n\"2\",\"\",\"7\"\n");
}

/* IF(B2="","",…) is filled down as far as rows may come. */
static void formulas_that_came_to_an_empty_text(void **)
{
    static const char sheet[] = "<worksheet><sheetData><row><c t='str'><v>event</v></c></row>"
                                "<row><c t='str'><f>A1</f><v></v></c></row>"
                                "<row><c t='str'><f>A1</f><v/></c></row>"
                                "<row><c t='str'><f>A1</f></c></row>"
                                "<row><c><f>A1</f><v></v></c></row></sheetData></worksheet>";
    DEFER(buf_fini) struct buf out = {0};
    pack_workbook(&out, "<sst/>", sheet);
    expect_rows(buf_bytes(&out), "\"event\"\n\n\n\"=\"\n\"=\"\n");
}

/* Whoever mends rows may widen a header, and the note is still left out. */
static void a_note_under_a_changed_header(void **)
{
    static const char          sheet[] = "<worksheet><sheetData><row><c t='str'><v>event </v></c>"
                                         "<c t='str'><v>no\nte</v></c></row><row><c><v>1</v></c>"
                                         "<c t='str'><v>done</v></c></row></sheetData></worksheet>";
    DEFER(buf_fini) struct buf out = {0};
    pack_workbook(&out, "<sst/>", sheet);
    expect_rows(buf_bytes(&out), "\"event \"\n\"1\"\n");
}

static void what_is_none_is_refused(void **)
{
    static const char *const sheets[] = {
        "<worksheet><sheetData><row><c t='s'><v>9</v></c></row></sheetData></worksheet>",
        "<worksheet><sheetData><row r='x'/></sheetData></worksheet>",
        "<worksheet><sheetData><row>",
        "<!DOCTYPE a [<!ENTITY b 'c'>]><worksheet><row><c><v>&b;</v></c></row></worksheet>",
    };
    DEFER(buf_fini) struct buf out = {0}, csv = {0};
    enum cell_defect           what;
    for (size_t i = 0; i < COUNT_OF(sheets); i++) {
        pack_workbook(&out, "<sst/>", sheets[i]);
        assert_int_equal(workbook_read(buf_bytes(&out), &wish, &csv, &what), GZ_MALFORMED);
    }
    assert_int_equal(workbook_read(BYTES_LIT("PK\x03\x04 and no more"), &wish, &csv, &what),
                     GZ_MALFORMED);
    for (size_t n = 1; n < out.n; n += 7) /* cut off anywhere */
        assert_int_equal(workbook_read(bytes_slice(buf_bytes(&out), 0, n), &wish, &csv, &what),
                         GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(texts_stay_what_they_are),
        cmocka_unit_test(as_spreadsheets_save_it),
        cmocka_unit_test(formulas_that_came_to_an_empty_text),
        cmocka_unit_test(a_note_under_a_changed_header),
        cmocka_unit_test(parts_are_found_by_their_relations),
        cmocka_unit_test(no_damaged_byte_changes_a_value),
        cmocka_unit_test(what_is_none_is_refused),
    };
    RUN_TESTS(tests);
}
