/* Claims and court fees against the published vectors, and the examples that were worked by hand,
 * in which other code fills the structs. */
#include "litigation/claim_result_json.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

#include "check.h"
#include "litigation/court_fee.h"

static const char *folder;

/* --- vectors ---------------------------------------------------------------------------------- */

static void write_claim(const struct claim_result *result, struct buf *out)
{
    struct claim_json_writer writer = {.steps = {.result = result}};
    for (bool more = true; more;) assert_ok(claim_json_write_next_chunk(&writer, out, &more));
}

static json_t *answer(struct bytes question, bool is_fee)
{
    DEFER(buf_fini) struct buf memory = {0}, out = {0};
    struct json_input_errors   refusals;
    struct claim_result        result;
    struct court_fee           fee;

    const enum gz_err e = is_fee ? court_fee_calculate_from_json(question, &memory, &refusals, &fee)
                                 : claim_calculate_from_json(question, &memory, &refusals, &result);
    if (e == GZ_MALFORMED) assert_ok(json_input_errors_encode(&refusals, &out));
    else assert_ok(e);
    if (e == GZ_OK && is_fee) assert_ok(court_fee_encode(&fee, &out));
    if (e == GZ_OK && !is_fee) write_claim(&result, &out);
    json_t *json = json_loadb((const char *)out.p, out.n, JSON_REJECT_DUPLICATES, NULL);
    assert_non_null(json);
    return json;
}

/* A vector states the members that matter to it, and of a warning its code. */
static bool holds(json_t *got, json_t *stated)
{
    const char *name;
    json_t     *value;
    size_t      i;
    if (json_is_object(stated)) {
        json_object_foreach(stated, name, value)
            if (!holds(json_object_get(got, name), value)) return false;
        return json_is_object(got);
    }
    if (!json_is_array(stated)) return json_equal(got, stated);
    if (json_array_size(got) != json_array_size(stated)) return false;
    json_array_foreach(stated, i, value)
        if (!holds(json_array_get(got, i), value)) return false;
    return true;
}

/* The same pairs of pointer and code, in any order. */
static bool is_refused_so(json_t *got, json_t *stated)
{
    json_t *errors = json_object_get(got, "errors"), *a, *b;
    size_t  i, k, found = 0;
    if (json_array_size(errors) != json_array_size(stated)) return false;
    json_array_foreach(stated, i, a)
        json_array_foreach(errors, k, b) found += holds(b, a);
    json_array_foreach(errors, k, b)
        if (json_string_length(json_object_get(b, "detail")) == 0) return false;
    return found == json_array_size(stated);
}

static void check_vector(json_t *row)
{
    const char *about = json_string_value(json_object_get(row, "about"));
    const char *raw = json_string_value(json_object_get(row, "raw"));
    json_t     *error = json_object_get(row, "error");
    char       *text = raw != NULL ? strdup(raw) : json_dumps(json_object_get(row, "input"), 0);
    json_t     *got = answer(bytes_str(text), strncmp(about, "fee", 3) == 0);
    if (error != NULL ? !is_refused_so(got, error) : !holds(got, json_object_get(row, "output")))
        fail_msg("%s: %s", about, json_dumps(got, 0));
    json_decref(got);
    free(text);
}

static void published_vectors(void **)
{
    char   path[512];
    size_t rows = 0;
    snprintf(path, sizeof path, "%s/calc.jsonl", folder);
    FILE *f = fopen(path, "rb");
    assert_non_null(f);
    for (json_t *row; (row = json_loadf(f, JSON_DISABLE_EOF_CHECK, NULL)) != NULL; rows++) {
        check_vector(row);
        json_decref(row);
    }
    assert_true(feof(f) && rows >= 120);
    fclose(f);
}

/* --- worked by hand, without JSON ------------------------------------------------------------- */

static uint8_t space[1024 * 1024];

static void calculate(const struct claim_input *in, struct claim_result *out)
{
    static struct arena arena;
    arena = (struct arena){space, 0, sizeof space};
    struct json_input_errors refusals = {.arena = &arena};
    assert_ok(claim_calculate(in, &refusals, out));
}

static struct money yuan(int64_t v)
{
    return money_of_fen(v * 100);
}

static struct claim_loan_note note(int64_t principal, int64_t rate_ppm, struct date from,
                                   struct date maturity)
{
    struct claim_loan_note n = claim_note_defaults;
    n.principal = yuan(principal);
    n.annual_rate = rate_ppm * PPM;
    n.interest_from = from;
    n.maturity = maturity;
    return n;
}

static void is_text(fen amount, const char *text)
{
    char out[FEN_TEXT_SIZE];
    assert_string_equal(fen_format_as_yuan(amount, out), text);
}

static void example_of_a_simple_loan(void **)
{
    const struct claim_loan_note n =
        note(500000, 43500, (struct date){2024, 3, 21}, (struct date){2024, 7, 1});
    const struct claim_input in = {.notes_n = 1, .notes = &n, .cutoff = {2024, 12, 31}};
    struct claim_result      r;
    char                     rate[RATE_TEXT_SIZE];
    calculate(&in, &r);
    is_text(r.interest, "6162.51");
    is_text(r.penalty, "16584.38");
    is_text(r.compound, "231.72");
    is_text(r.total, "522978.61");
    is_text(r.effective_rate, "5.81");
    assert_string_equal(rate_format_as_percent(r.notes[0].penalty_rate, rate), "6.525");
}

static void example_of_instalments(void **)
{
    static const struct claim_instalment schedule[] = {
        {{2025, 2, 21}, {2000000}}, {{2025, 3, 21}, {2000000}}, {{2025, 4, 21}, {2000000}}};
    static const struct claim_payment payments[] = {{{2025, 2, 21}, {2037200}},
                                                    {{2025, 4, 1}, {500000}}};
    struct claim_loan_note            n =
        note(120000, 36000, (struct date){2025, 1, 21}, (struct date){2025, 6, 21});
    const struct claim_input in = {.notes_n = 1, .notes = &n, .cutoff = {2025, 6, 10}};
    struct claim_result      r;
    n.schedule = schedule;
    n.schedule_n = COUNT_OF(schedule);
    n.payments = payments;
    n.payments_n = COUNT_OF(payments);
    n.accelerated_on = (struct date){2025, 5, 10};
    calculate(&in, &r);
    is_text(r.principal, "95313.31");
    is_text(r.interest, "362.00");
    is_text(r.penalty, "589.79");
    is_text(r.compound, "2.15");
    is_text(r.total, "96267.25");
}

static void example_of_two_notes(void **)
{
    static const struct claim_payment       payment = {{2025, 4, 10}, {6000000}};
    static const struct claim_recovery_cost cost = {.name = BYTES_LIT("律师费"),
                                                    .amount = {200000}};
    struct claim_loan_note                  notes[] = {
        note(50000, 48000, (struct date){2025, 3, 1}, (struct date){2025, 3, 1}),
        note(80000, 36000, (struct date){2025, 3, 1}, (struct date){2025, 12, 1})};
    const struct claim_input in = {.notes_n = 2,
                                   .payments_n = 1,
                                   .costs_n = 1,
                                   .notes = notes,
                                   .payments = &payment,
                                   .costs = &cost,
                                   .cutoff = {2025, 7, 1},
                                   .bankruptcy_on = {2025, 6, 1}};
    struct claim_result      r;
    notes[1].posting = POSTING_AT_MATURITY;
    calculate(&in, &r);
    is_text(r.principal, "72720.00");
    is_text(r.interest, "378.14");
    is_text(r.total, "73098.14");
    assert_int_equal(r.warnings, WARNING_UNDATED_COST_PAID);
    is_text(r.payment_shares->split.costs, "2000.00");
    is_text(r.payment_shares->next->split.interest, "320.00");
}

/* --- what other code may fill in wrongly ------------------------------------------------------ */

static void refuse_note(const struct claim_loan_note *n, const char *pointer,
                        enum json_input_error_code code)
{
    const struct claim_input in = {.notes_n = 1, .notes = n, .cutoff = {2024, 12, 31}};
    struct arena             arena = {space, 0, sizeof space};
    struct json_input_errors refusals = {.arena = &arena};
    struct claim_result      r;
    assert_int_equal(claim_calculate(&in, &refusals, &r), GZ_MALFORMED);
    assert_int_equal(refusals.n, 1);
    assert_int_equal(refusals.first->code, code);
    assert_true(bytes_eq(refusals.first->pointer, bytes_str(pointer)));
}

static void values_out_of_bounds(void **)
{
    const struct claim_loan_note good =
        note(500000, 43500, (struct date){2024, 3, 21}, (struct date){2024, 7, 1});
    const struct claim_instalment instalment = {.due = {2024, 5, 1}};
    struct claim_loan_note        bad = good;
    bad.principal = (struct money){0};
    refuse_note(&bad, "/notes/0/principal", REFUSAL_POSITIVE);
    bad = good;
    bad.annual_rate = CLAIM_RATE_NONE;
    refuse_note(&bad, "/notes/0/annual_rate", REFUSAL_RATE);
    bad = good;
    bad.interest_from = (struct date){0};
    refuse_note(&bad, "/notes/0/interest_from", REFUSAL_REQUIRED);
    bad = good;
    bad.maturity = (struct date){2100, 1, 1};
    refuse_note(&bad, "/notes/0/maturity", REFUSAL_DATE);
    bad = good;
    bad.day_base = 0;
    refuse_note(&bad, "/notes/0/day_base", REFUSAL_ENUM);
    bad = good;
    bad.interest_order[0] = CLAIM_COMPOUND;
    refuse_note(&bad, "/notes/0/interest_order", REFUSAL_ENUM);
    bad = good;
    bad.schedule = &instalment;
    bad.schedule_n = 1;
    refuse_note(&bad, "/notes/0/schedule/0/principal", REFUSAL_POSITIVE);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(published_vectors),      cmocka_unit_test(example_of_a_simple_loan),
        cmocka_unit_test(example_of_instalments), cmocka_unit_test(example_of_two_notes),
        cmocka_unit_test(values_out_of_bounds),
    };
    if (argc != 2) return 1;
    folder = argv[1];
    RUN_TESTS(tests);
}
