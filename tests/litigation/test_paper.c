/* A paper's rows as lines. */
#include "litigation/court_document_rows.h"

#include "check.h"

static void cells_and_their_lines(void **)
{
    static const struct court_document_row rows[] = {
        {.cells_n = 2, .cells = {BYTES_LIT("A1"), BYTES_LIT("一\n二")}},
        {.cells_n = 3, .cells = {BYTES_LIT(""), BYTES_LIT("无"), BYTES_LIT("")}},
    };
    const struct paper         p = {.kind = PAPER_ELEMENTS, .rows_n = 2, .rows = rows};
    DEFER(buf_fini) struct buf out = {0};
    assert_ok(court_document_to_plain_text(&p, &out));
    assert_true(bytes_eq(buf_bytes(&out), BYTES_LIT("A1|一⏎二\n|无|\n")));
}

static void as_json(void **)
{
    static const struct suit_value_location_in_cell mark = {1, 0, 1, BYTES_LIT("/date")};
    static const struct court_document_row          row = {
        .cells_n = 2,
        .cells = {BYTES_LIT("A1"), BYTES_LIT("一\n\"二\"")},
        .source_json_pointers = BYTES_LIT("/date\n/court\n"),
        .evidence_numbers = BYTES_LIT("2,5"),
        .value_origins_n = 1,
        .value_origins = &mark,
    };
    const struct paper         p = {.title = BYTES_LIT("表"), .rows_n = 1, .rows = &row};
    DEFER(buf_fini) struct buf out = {0};
    assert_ok(court_document_to_json(&p, &out));
    assert_true(bytes_eq(
        buf_bytes(&out),
        BYTES_LIT("{\"title\":\"表\",\"head\":\"\",\"foot\":\"\",\"columns\":[],\"rows\":[\n"
                  "{\"cells\":[\"A1\",\"一\\u000a\\\"二\\\"\"],\"sources\":[\"/date\",\"/court\"],"
                  "\"evidence\":[2,5],\"marks\":[{\"cell\":1,\"from\":0,\"to\":1,"
                  "\"sources\":\"/date\"}]}]}\n")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(cells_and_their_lines),
        cmocka_unit_test(as_json),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
