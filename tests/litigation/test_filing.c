/* A line that is handed in: whatever it holds, all its defects find room; who may move a filing. */
#include "litigation/court_filing_json.h"

#include <stdlib.h>

#include "check.h"
#include "litigation/court_filing_state.h"

/* How many defects. */
static size_t read_line(struct bytes line, struct filing *out)
{
    const size_t                    room = filing_decode_arena_size(line.n);
    struct arena                    arena = {.p = malloc(room), .cap = room};
    struct filing_validation_errors defects = {.arena = &arena};
    assert_non_null(arena.p);
    assert_ok(filing_decode_json(line, &defects, out));
    free(arena.p);
    return defects.n;
}

/* front, then piece again and again, then end, up to the largest line. A piece that is a quote
 * stands for members of ever new names. */
static struct buf repeat(const char *front, const char *piece, size_t most, const char *end)
{
    struct buf b = {0};
    assert_ok(buf_add_str(&b, front));
    for (size_t i = 0; i < most && b.n + 32 < FILING_LINE_MAX; i++) {
        if (piece[0] == '"') {
            assert_ok(buf_addf(&b, "%s\"%zx\":0", i == 0 ? "" : ",", i));
            continue;
        }
        assert_ok(buf_add_all(&b, i == 0 ? "" : ",", piece));
    }
    assert_ok(buf_add_str(&b, end));
    return b;
}

static void all_defects_have_room(void **)
{
    static const struct {
        const char *front, *piece, *end;
        size_t      most;
    } lines[] = {
        {"{", "\"", "}", FILING_LINE_MAX}, /* names that it does not know */
        {"{\"evidence\":[", "{}", "]}", FILING_EVIDENCE_MAX},
        {"{\"evidence\":[", "{\"a\":0,\"b\":0,\"c\":0,\"d\":0,\"e\":0,\"f\":0,\"g\":0,\"h\":0}",
         "]}", FILING_EVIDENCE_MAX},
        {"{\"participants\":[", "{\"elements\":{\"A\":0}}", "]}", FILING_PARTIES_MAX},
        {"{\"subject\":[", "0", "]}", FILING_LINE_MAX},
        {"[", "[]", "]", FILING_LINE_MAX},
    };
    for (size_t i = 0; i < COUNT_OF(lines); i++) {
        DEFER(buf_fini) struct buf line =
            repeat(lines[i].front, lines[i].piece, lines[i].most, lines[i].end);
        struct filing f;
        assert_true(read_line(buf_bytes(&line), &f) > 0);
    }
}

static void a_line_is_strict(void **)
{
    static const char *const wrong[] = {"",
                                        "null",
                                        "{\"reference\":\"A\",}",
                                        "{\"reference\":\"\xff\"}",
                                        "{} {}",
                                        "{\"kind\":\"a\",\"kind\":\"a\"}",
                                        "{\"elements\":{\"a\":\"\",\"a\":\"\"}}"};
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        struct filing f;
        assert_int_equal(read_line(bytes_str(wrong[i]), &f), 1);
        assert_null(f.root);
    }
}

/* The whole table, as the specification has it. */
static void who_may_move_what(void **)
{
    static const char          wanted[] = "received: supplement_due by clerk\n"
                                          "received: accepted by case_system\n"
                                          "received: refused by judge\n"
                                          "received: withdrawn by platform\n"
                                          "supplement_due: received by platform\n"
                                          "supplement_due: accepted by case_system\n"
                                          "supplement_due: returned by clerk\n"
                                          "supplement_due: refused by judge\n"
                                          "supplement_due: withdrawn by platform\n"
                                          "accepted: concluded by judge\n"
                                          "accepted: concluded by case_system\n"
                                          "accepted: withdrawn by judge\n"
                                          "accepted: deemed_withdrawn by judge\n"
                                          "returned: refused by judge\n";
    DEFER(buf_fini) struct buf seen = {0};
    for (enum court_filing_state from = COURT_RECEIVED; from <= COURT_DEEMED_WITHDRAWN; from++)
        for (enum court_filing_state to = COURT_RECEIVED; to <= COURT_DEEMED_WITHDRAWN; to++)
            for (enum court_step_actor by = 0; by < COURT_ACTORS; by++) {
                enum court_filing_state s = from;
                if (court_filing_state_transition(&s, by, to) != GZ_OK) continue;
                assert_ok(buf_addf(&seen, "%s: %s by %s\n", court_filing_state_name(from),
                                   court_filing_state_name(to), court_actor_name(by)));
            }
    assert_ok(buf_add_byte(&seen, 0));
    assert_string_equal((const char *)seen.p, wanted);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(all_defects_have_room),
                                       cmocka_unit_test(a_line_is_strict),
                                       cmocka_unit_test(who_may_move_what)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
