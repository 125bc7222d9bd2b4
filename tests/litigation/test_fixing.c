/* The words of lateness are those of tests/vectors/fixing.jsonl, which the pages are held to as
 * well; a paper's citation names its records and no others. */
#include "litigation/fixing.h"

#include <jansson.h>
#include <stdio.h>

#include "check.h"
#include "never_says.h"
#include "litigation/exhibit_source_citation.h"

static const char *folder;

static struct date day_of(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    struct date d = {0};
    if (text != NULL) assert_ok(date_decode(bytes_str(text), &d));
    return d;
}

static struct fixing fixing_of(const json_t *of)
{
    const json_t *basis = json_object_get(of, "basis");
    struct fixing f = {day_of(of, "happened"), day_of(of, "fixed"), .is_made = basis != NULL};
    f.is_imported = json_is_true(json_object_get(of, "is_imported"));
    f.is_bound = json_is_true(json_object_get(of, "is_bound"));
    f.is_closing_balance = json_is_true(json_object_get(of, "is_closing_balance"));
    f.scans_fixed = day_of(of, "scans_fixed");
    f.basis.next_day = (uint64_t)json_integer_value(json_object_get(basis, "next_day"));
    f.basis.is_checked = json_is_true(json_object_get(basis, "checked"));
    f.basis.records = (uint64_t)json_integer_value(json_object_get(basis, "records"));
    f.basis.at_once = (uint64_t)json_integer_value(json_object_get(basis, "at_once"));
    f.basis.days = json_integer_value(json_object_get(basis, "days"));
    return f;
}

static void the_words_are_those_of_the_vectors(void **)
{
    char   path[1024], line[1024], words[DELAY_LABEL_SIZE];
    size_t n = 0;
    (void)snprintf(path, sizeof path, "%s/fixing.jsonl", folder);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    for (; fgets(line, sizeof line, file) != NULL; n++) {
        DEFER(buf_fini) struct buf sentence = {0};
        json_t                    *row = json_loads(line, 0, NULL);
        const struct fixing        f = fixing_of(json_object_get(row, "of"));
        assert_ok(fixing_add_sentence(&f, &sentence));
        assert_ok(buf_add_byte(&sentence, 0));
        assert_string_equal(sentence.p, json_string_value(json_object_get(row, "sentence")));
        assert_string_equal(recording_delay_short_label(&f, words),
                            json_string_value(json_object_get(row, "short")));
        assert_string_equal(recording_delay_status_colour(&f),
                            json_string_value(json_object_get(row, "tone")));
        assert_int_equal(recording_delay_is_late(&f),
                         json_is_true(json_object_get(row, "is_late")));
        json_decref(row);
    }
    (void)fclose(file);
    assert_true(n >= 15);
}

static const struct date june = {2026, 6, 8}, july = {2026, 7, 21}, december = {2026, 12, 22};

/* An exhibit of December, made from two timely records and `third`. */
static struct fixing exhibit_with(enum exhibit_form form, struct fixing third)
{
    const struct fixing records[] = {
        {.happened = july, .fixed = july}, {.happened = june, .fixed = june}, third};
    return fixing_of_exhibit(&(struct fixing){.fixed = december},
                             &(struct exhibit_basis){form, true, records, COUNT_OF(records)});
}

static struct fixing printed_with(struct fixing third)
{
    return exhibit_with(EXHIBIT_PRINTED, third);
}

static void assert_label(struct fixing f, const char *label, const char *tone)
{
    char words[DELAY_LABEL_SIZE];
    assert_string_equal(recording_delay_short_label(&f, words), label);
    assert_string_equal(recording_delay_status_colour(&f), tone);
}

static void a_paper_is_as_late_as_its_latest_record(void **)
{
    const struct fixing paper = printed_with((struct fixing){.happened = july, .fixed = july});
    const struct fixing late = printed_with((struct fixing){.happened = june, .fixed = december});
    const struct fixing silent = printed_with((struct fixing){.fixed = june});
    const struct fixing imported =
        printed_with((struct fixing){.fixed = june, .is_imported = true});
    assert_label(paper, "原始记录当日存证", "ok");
    assert_int_equal(paper.basis.since.month, 6);
    /* One of three records was fixed half a year late. */
    NEVER_SAYS("原始记录当日存证", assert_label(late, "原始记录存在延迟存证", "warn"));
    assert_int_equal(fixing_days(&late), 197);
    /* One record does not disclose its day. */
    NEVER_SAYS("原始记录当日存证", assert_label(silent, "原始记录未核对", "wait"));
    /* An imported plan has no day either, but it was checked. */
    NEVER_SAYS("原始记录当日存证", assert_label(imported, "含导入的记录", "warn"));
    assert_true(fixing_days(&imported) < 0);
}

static void a_binding_is_timely_only_beside_its_dated_scans(void **)
{
    struct fixing       scan = {.happened = july, .fixed = july};
    const struct fixing bare = exhibit_with(EXHIBIT_BOUND_WITHOUT_SCANS, scan);
    assert_label(exhibit_with(EXHIBIT_BOUND, scan), "原始记录当日存证", "ok");
    assert_label(bare, "合订本未附扫描件", "warn");
    assert_true(date_is_same(bare.happened, june) && date_is_same(bare.scans_fixed, july) &&
                date_is_same(bare.fixed, december));
    assert_label(exhibit_with(EXHIBIT_BOUND, (struct fixing){.fixed = july}), "发生时间未载明",
                 "warn");
    scan.is_self_signed = true;
    assert_label(exhibit_with(EXHIBIT_BOUND, scan), "自行存证", "wait");
    scan.is_imported = true;
    assert_label(exhibit_with(EXHIBIT_BOUND, scan), "事后导入", "warn");
}

static void a_closing_balance_is_on_time_the_next_day(void **)
{
    struct fixing balance = {.happened = june, .fixed = {2026, 6, 9}, .is_closing_balance = true};
    assert_label(exhibit_with(EXHIBIT_PRINTED, balance), "原始记录按时存证", "ok");
    balance.fixed.day++;
    /* A balance was fixed on the second day. */
    NEVER_SAYS("原始记录按时存证", assert_label(exhibit_with(EXHIBIT_PRINTED, balance),
                                                "原始记录存在延迟存证", "wait"));
    NEVER_SAYS("次日存证", assert_label(balance, "延迟 2 天存证", "wait"));
}

static void few_records_are_cited_by_number(void **)
{
    const struct cited_record  list[] = {{BYTES_LIT("a-1"), 3}, {BYTES_LIT("b-2"), 4}};
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(exhibit_citation_encode(list, COUNT_OF(list), &text));
    assert_true(bytes_eq(buf_bytes(&text), BYTES_LIT("a-1、b-2")));
    assert_true(exhibit_citation_includes_record(buf_bytes(&text),
                                                 (struct cited_record){BYTES_LIT("b-2"), 9}));
    assert_false(exhibit_citation_includes_record(buf_bytes(&text),
                                                  (struct cited_record){BYTES_LIT("b"), 4}));
    assert_false(exhibit_citation_includes_record(BYTES_LIT("本事项第 "), list[0]));
    assert_false(exhibit_citation_includes_record(BYTES_LIT("本事项第 -、x-9、4- 条"), list[1]));
}

/* Places 1, 2, 4, 5, 7, 8 …: a notice stands between each two repayments. */
static void many_records_are_cited_by_place(void **)
{
    static struct cited_record list[3000];
    for (size_t i = 0; i < COUNT_OF(list); i++) list[i].seq = i + i / 2 + 1;
    DEFER(buf_fini) struct buf text = {0}, cut = {0};
    assert_ok(exhibit_citation_encode(list, 600, &text));
    assert_true(bytes_starts(buf_bytes(&text), BYTES_LIT("本事项第 1-2、4-5、")));
    for (uint64_t seq = 0; seq < 1000; seq++)
        assert_int_equal(
            exhibit_citation_includes_record(buf_bytes(&text), (struct cited_record){.seq = seq}),
            seq % 3 != 0 && seq <= list[599].seq);
    assert_ok(exhibit_citation_encode(list, COUNT_OF(list), &cut));
    assert_true(cut.n <= CITATION_SIZE_MAX);
    assert_false(exhibit_citation_includes_record(buf_bytes(&cut), list[COUNT_OF(list) - 1]));
}

/* A loan that an earlier version has parted: the second and third are of another matter. */
static void records_of_other_matters_are_cited_by_number(void **)
{
    static struct cited_record list[CITATION_IDS_MAX + 3];
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 3; i < COUNT_OF(list); i++) list[i].seq = i - 1;
    list[0].seq = 1;
    list[1].evidence_number = BYTES_LIT("a-1");
    list[2].evidence_number = BYTES_LIT("b-2");
    assert_ok(exhibit_citation_encode(list, COUNT_OF(list), &text));
    assert_true(bytes_eq(buf_bytes(&text), BYTES_LIT("a-1、b-2、本事项第 1、2-101 条")));
    for (size_t i = 0; i < COUNT_OF(list); i++)
        assert_true(exhibit_citation_includes_record(buf_bytes(&text), list[i]));
    assert_false(exhibit_citation_includes_record(buf_bytes(&text),
                                                  (struct cited_record){BYTES_LIT("c-3"), 0}));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_words_are_those_of_the_vectors),
        cmocka_unit_test(a_paper_is_as_late_as_its_latest_record),
        cmocka_unit_test(a_binding_is_timely_only_beside_its_dated_scans),
        cmocka_unit_test(a_closing_balance_is_on_time_the_next_day),
        cmocka_unit_test(few_records_are_cited_by_number),
        cmocka_unit_test(records_of_other_matters_are_cited_by_number),
        cmocka_unit_test(many_records_are_cited_by_place),
    };
    assert(argc > 1);
    folder = argv[1];
    RUN_TESTS(tests);
}
