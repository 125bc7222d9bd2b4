/* Files as core banking systems export them: keys of several columns, the day and the time of day
 * in two columns, a day alone, padded rates; and the units and quotation marks that people add. */
#include "intake/json_item.h"
#include "saved_fixture.h"

static const char dated_kind[] =
    "kind: loan.test\nlabel: 试验\nlegal_ground: 法\nlate_after: 60\nbasis: contract\n"
    "consent: none\nretention_days: 3650\nfields:\n"
    "  - {name: no, label: 号, type: text, max: 90, class: C2, mask: last6, required: true}\n"
    "  - {name: occurred_at, label: 时, type: time, class: C2, mask: none, required: true}\n"
    "  - {name: occurred_on, label: 日, type: date, class: C2, mask: none, required: false}\n"
    "  - {name: rate, label: 率, type: rate, class: C2, mask: none, required: false}\n"
    "  - {name: phone, label: 话, type: phone, class: C2, mask: phone, required: false}\n";

#define HEAD "kind: loan.test\nfile: test\nsource: core\nmatter: no\ncharset: utf-8\n"
#define DAY  "columns:\n  NO: no\n  DT: {field: occurred_on, date: YYYYMMDD}\n"
#define CLOCK(form)                                                                                \
    HEAD "event_number: ID\ncolumns:\n  NO: no\n  TM: {field: occurred_at, time: " form "}\n"      \
         "  DT: {field: occurred_at, date: YYYYMMDD}\n"

/* want: each row's values or defects, or a part of what is said of a wrong mapping. */
static void expect_export(const char *mapping, const char *content, const char *want)
{
    DEFER(buf_fini) struct buf                 out = {0};
    DEFER(catalog_close) struct catalog       *c = NULL;
    DEFER(batch_text_fini) struct batch_text   text = {0};
    DEFER(batch_file_close) struct batch_file *f = NULL;
    struct batch_refusal                       why = {0};
    struct intake_item                         row;
    if (catalog_of("loan.test", dated_kind, mapping, &c, &out) == GZ_OK)
        assert_ok(
            open_batch(catalog_mapping(c, "test_1"), bytes_str(content), "/", &text, &f, &why));
    while (f != NULL && batch_file_next(f, &row) == GZ_OK) {
        if (row.event_number.n == 0) row.event_number = BYTES_LIT("-");
        add_item(&row, &out);
    }
    assert_ok(buf_add_byte(&out, 0));
    const char *got = (const char *)out.p;
    if (content[0] == 0 ? strstr(got, want) == NULL : strcmp(got, want) != 0)
        fail_msg("%s\ninstead of\n%s", got, want);
}

static void a_key_of_several_columns(void **)
{
    expect_export(HEAD "event_number: [DT, {column: SEQ, digits: 3}]\n" DAY,
                  "NO|SEQ|DT\nA|001|20250921\nA|001|20250922\nA|1|20250922\nA||20250922\n",
                  "2 loan.test+2025-09-21+001 \"A\" \"2025-09-21\"\n"
                  "3 loan.test+2025-09-22+001 \"A\" \"2025-09-22\"\n"
                  "4 - \"A\" \"2025-09-22\" digits:SEQ\n"
                  "5 - \"A\" \"2025-09-22\" event_number:SEQ\n");
    /* Another spelling of the day is the same event. */
    expect_export(HEAD "spreadsheet: true\nevent_number: [DT, SEQ]\n" DAY,
                  "标题\nSEQ|NO|DT\n001|A|2025/9/21\n",
                  "3 loan.test+2025-09-21+001 \"A\" \"2025-09-21\"\n");
    expect_export(HEAD "format: json_lines\nevent_number: [NO, SEQ]\n" DAY,
                  "{\"NO\":\"A\",\"SEQ\":\"7\",\"DT\":\"20250921\"}\n",
                  "1 loan.test+A+7 \"A\" \"2025-09-21\"\n");
    expect_export(HEAD "format: xml\nrow: /b/r\nevent_number: [NO, SEQ]\n" DAY,
                  "<b><r><NO>A</NO><SEQ>7</SEQ><DT>20250921</DT></r></b>",
                  "1 loan.test+A+7 \"A\" \"2025-09-21\"\n");
    expect_export(HEAD "without_header: [DT, SEQ, NO]\nevent_number: [NO, SEQ]\n" DAY,
                  "20250921|7|A\n", "1 loan.test+A+7 \"A\" \"2025-09-21\"\n");
}

/* The digests were computed with `openssl dgst -sm3`. */
static void a_key_that_cannot_be_written_out_is_a_digest(void **)
{
    expect_export(HEAD "event_number: [NO, SEQ]\n" DAY,
                  "NO|SEQ|DT\nA+B|C|20250921\nA|B+C|20250921\n借字第1号|1|20250921\n",
                  "2 sm3-264b5599a24b34b2e0f62f321c387f1421b7e0c9 \"A+B\" \"2025-09-21\"\n"
                  "3 sm3-6e88d48c80e8247e02b41e64ff42ed1eee4fb9cc \"A\" \"2025-09-21\"\n"
                  "4 sm3-d6b1515b7bd11ba869b7f69a2e6eb063ccb844a4 \"借字第1号\" \"2025-09-21\"\n");
    expect_export(
        HEAD "event_number: [NO, TEL]\n" DAY "  TEL: phone\n",
        "NO|TEL|DT\nA|15410000001|20250921\n",
        "2 sm3-9eda4a1c6c16a186565cbb9c89df9f358f466b72 \"A\" \"2025-09-21\" \"15410000001\"\n");
    expect_export(HEAD "event_number: [NO, SEQ]\n" DAY,
                  "NO|SEQ|DT\nA|XXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXXX|20250921\n",
                  "2 sm3-f372a8f4f3ce200348ed567dd44678c525bc7ae5 \"A\" \"2025-09-21\"\n");
}

static void a_column_is_key_and_field(void **)
{
    expect_export(HEAD "event_number: NO\n" DAY, "DT|NO\n20250921|JJ-1\n20250921|借字1\n",
                  "2 JJ-1 \"JJ-1\" \"2025-09-21\"\n"
                  "3 sm3-a3c306db6895193536dfb3cba68b74e38e75dc7a \"借字1\" \"2025-09-21\"\n");
}

static void day_and_time_in_two_columns(void **)
{
    expect_export(CLOCK("hhmmss"),
                  "ID|NO|DT|TM\n1|A|20250921|230512\n2|A|20250921|93005\n3|A|20250921|5\n"
                  "4|A|20250921|9:30:05\n5|A|20250921|\n6|A|20250921|0930\n7|A|20250921|256000\n"
                  "8|A||230512\n9|A|20261125|170000\n",
                  "2 1 \"A\" \"2025-09-21T23:05:12+08:00\"\n"
                  "3 2 \"A\" \"2025-09-21T09:30:05+08:00\"\n"
                  "4 3 \"A\" \"2025-09-21T00:00:05+08:00\"\n"
                  "5 4 \"A\" \"2025-09-21T09:30:05+08:00\"\n"
                  "6 5 \"A\" \"2025-09-21\"\n"
                  "7 6 \"A\" time:TM\n8 7 \"A\" time:TM\n9 8 \"A\" required:DT\n"
                  "10 9 \"A\" future:DT\n");
    expect_export(CLOCK("hhmm"), "ID|NO|DT|TM\n1|A|20250921|930\n2|A|20250921|93005\n",
                  "2 1 \"A\" \"2025-09-21T09:30:00+08:00\" time?TM\n3 2 \"A\" time:TM\n");
    expect_export(CLOCK("hhmmss") "spreadsheet: true\n", "ID|NO|DT|TM\n1|A|2026/4/7|93005\n",
                  "2 1 \"A\" \"2026-04-07T09:30:05+08:00\"\n");
}

static void a_day_alone_is_no_time(void **)
{
    expect_export(HEAD "event_number: ID\n" DAY, "ID|NO|DT\n1|A|20261125\n2|A|20261126\n3|A|\n",
                  "2 1 \"A\" \"2026-11-25\"\n3 2 \"A\" future:DT\n4 3 \"A\" required:DT\n");
    expect_export(HEAD "event_number: ID\ncolumns:\n  NO: no\n"
                       "  DT: {field: occurred_at, date: YYYYMMDD}\n",
                  "", "map a day alone to occurred_on");
    expect_export(HEAD "event_number: ID\n" DAY "  AT: occurred_at\n", "",
                  "occurred_at: not together with occurred_on");
}

static void a_pushed_record_has_a_time_or_a_day(void **)
{
    static const char *const all[][2] = {
        {"\"occurred_on\":\"2025-09-21\"", ""},
        {"\"occurred_on\":\"\"", "required"},
        {"\"occurred_on\":\"2025-09-21\",\"occurred_at\":\"2025-09-22 09:30:00\"", "time"}};
    DEFER(buf_fini) struct buf                      text = {0};
    DEFER(catalog_close) struct catalog            *c = NULL;
    DEFER(json_item_close) struct json_item_reader *reader = NULL;
    struct intake_item                              item;
    assert_ok(catalog_of("loan.test", dated_kind, HEAD "event_number: ID\n" DAY, &c, &text));
    assert_ok(json_item_open(c, &reader));
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        text.n = 0;
        assert_ok(buf_add_all(&text,
                              "{\"source\":\"core\",\"event_number\":\"1\",\"kind\":\"loan.test\","
                              "\"matter\":\"A\",\"fields\":{\"no\":\"A\",",
                              all[i][0], "}}"));
        assert_ok(json_item_read(reader, buf_bytes(&text), 0, batch_now, NULL, &item));
        assert_string_equal(item.defects_n == 0 ? "" : item.defects[0].code, all[i][1]);
    }
}

static void a_rate_loses_its_padding_and_nothing_else(void **)
{
    expect_export(
        HEAD "event_number: ID\n" DAY "  RT: rate\n",
        "ID|NO|DT|RT\n1|A|20250921|5.220000\n2|A|20250921|5.2200\n3|A|20250921|5.220010\n",
        "2 1 \"A\" \"2025-09-21\" \"5.22\"\n3 2 \"A\" \"2025-09-21\" \"5.2200\"\n"
        "4 3 \"A\" \"2025-09-21\" \"5.22001\"\n");
}

static void a_labelled_unit_is_read_exactly_or_refused(void **)
{
    expect_saved("单位：10万元\n编号,号,名,额,时\nU0,A,周梅,0.25,\n",
                 "3 U0 \"A\" \"周梅\" \"25000.00\"\n");
    expect_refused(STRICT SAVED, "单位：5万元\n编号,号,名,额,时\nU0,A,周梅,0.25,\n",
                   "第 1 行的金额单位“5万元”无法识别");
    expect_refused(STRICT SAVED, "单位：元\n编号,号,名,额,时\nU0,A,周梅,0.25,\n单位：5万元\n",
                   "unit");
    expect_refused(STRICT SAVED "ignored: [单位]\n",
                   "编号,号,名,额,时,单位\nU0,A,周梅,0.25,,10万元\n", "2 U0 unit:");
}

static void quotation_marks_around_a_name_or_number(void **)
{
    expect_saved("编号,号,名,额,时\n1,“A”,‘林秀英’,1,\n2,A,「林秀英」,『1』,\n3,A,“小王”饭店,1,\n"
                 "4,A,“甲”和“乙”,1,\n",
                 "2 1 \"A\" \"林秀英\" \"1.00\"\n3 2 \"A\" \"林秀英\" \"1.00\"\n"
                 "4 3 \"A\" \"“小王”饭店\" \"1.00\"\n5 4 \"A\" \"“甲”和“乙”\" \"1.00\"\n");
    expect_rows(STRICT "utf-8\n", BYTES_LIT("编号,号,名,额,时\n1,A,「林秀英」,1.00,\n"),
                "2 1 \"A\" \"「林秀英」\" \"1.00\" quoted?名\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_of_several_columns),
        cmocka_unit_test(a_key_that_cannot_be_written_out_is_a_digest),
        cmocka_unit_test(a_column_is_key_and_field),
        cmocka_unit_test(day_and_time_in_two_columns),
        cmocka_unit_test(a_day_alone_is_no_time),
        cmocka_unit_test(a_pushed_record_has_a_time_or_a_day),
        cmocka_unit_test(a_rate_loses_its_padding_and_nothing_else),
        cmocka_unit_test(a_labelled_unit_is_read_exactly_or_refused),
        cmocka_unit_test(quotation_marks_around_a_name_or_number),
    };
    RUN_TESTS(tests);
}
