/* What a suit says of which only the line is left. */
#include "app/litigation/suit/rebuild_suit_from_filing.h"

#include <string.h>

#include "app/loan/loan_claim_calculation.h"
#include "check.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static const char line[] =
    "{\"amount\":\"1050.00\",\"subject\":[\"J-1\"],\"participants\":["
    "{\"role\":\"plaintiff\",\"type\":\"organisation\",\"name\":\"甲行\",\"id_number\":\"1\"},"
    "{\"role\":\"defendant\",\"type\":\"person\",\"name\":\"乙\",\"id_number\":\"2\"},"
    "{\"role\":\"defendant\",\"type\":\"person\",\"name\":\"丙\",\"id_number\":\"3\"},"
    "{\"role\":\"agent\",\"type\":\"person\",\"name\":\"丁\",\"id_number\":\"4\"}],"
    "\"elements\":{\"contract_number\":\"HT-1\",\"principal\":\"1000.00\",\"guarantor\":\"丙\","
    "\"interest_until\":\"2026-12-31\",\"penalty_rate\":\"7.2\",\"drawdown_amount\":\"1200.00\"}}";

static void it_says_what_the_line_says(void **)
{
    DEFER(json_unref) json_t *said = json_loads(line, 0, NULL);
    DEFER(json_unref) json_t *suit = suit_rebuild_from_filing(said, "青棠区人民法院");
    const json_t             *defendants = json_object_get(suit, "defendants");
    const json_t             *result = json_object_get(suit, "result");
    struct money              daily;
    assert_true(suit_is_rebuilt_from_filing(suit) && !suit_is_rebuilt_from_filing(said));
    assert_string_equal(json_member_str(json_object_get(suit, "contract"), "no"), "HT-1");
    assert_int_equal(json_array_size(defendants), 2); /* and no agent */
    assert_string_equal(json_member_str(json_array_get(defendants, 0), "role"), "borrower");
    assert_string_equal(json_member_str(json_array_get(defendants, 1), "role"), "guarantor");
    assert_string_equal(json_member_str(result, "total"), "1050.00");
    assert_string_equal(json_member_str(result, "compound"), "0.00");
    assert_string_equal(json_member_str(json_object_get(suit, "claim"), "cutoff"), "2027-01-01");
    assert_ok(claim_calculate_daily_penalty(suit, &daily));
    assert_int_equal(money_fen(daily), 20); /* 1,000.00 at 7.2 % over 360 days */
    assert_err(claim_calculate_daily_interest(suit, &daily),
               GZ_MALFORMED); /* it has no compound rate */
}

static void a_day_adds_compound_interest_too(void **)
{
    DEFER(json_unref) json_t *suit =
        json_pack("{s:{s:[{s:s, s:s, s:s, s:s}]}}", "result", "notes", "overdue", "240000.00",
                  "penalty_rate", "6.525", "interest", "349.00", "compound_rate", "6.525");
    struct money daily;
    assert_ok(claim_calculate_daily_penalty(suit, &daily));
    assert_int_equal(money_fen(daily), 4350);
    assert_ok(claim_calculate_daily_interest(suit, &daily));
    assert_int_equal(money_fen(daily), 4356);
}

/* Rates of their own for each note: nothing is said rather than something wrong. */
static void what_the_line_does_not_say_is_left_out(void **)
{
    DEFER(json_unref) json_t *said = json_loads(line, 0, NULL);
    DEFER(json_unref) json_t *bare = json_object();
    json_object_set_new(json_object_get(said, "elements"), "penalty_rate.2", json_string("9"));
    DEFER(json_unref) json_t *suit = suit_rebuild_from_filing(said, "x");
    DEFER(json_unref) json_t *none = suit_rebuild_from_filing(bare, "x");
    assert_null(json_object_get(json_object_get(suit, "result"), "notes"));
    assert_true(suit_is_rebuilt_from_filing(none));
    assert_int_equal(json_array_size(json_object_get(none, "defendants")), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(it_says_what_the_line_says),
                                       cmocka_unit_test(a_day_adds_compound_interest_too),
                                       cmocka_unit_test(what_the_line_does_not_say_is_left_out)};
    RUN_TESTS(tests);
}
