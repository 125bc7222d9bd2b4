/* Which sums of a judgment a defendant is told. The contract's sums are tested through the running
 * bank (e2e/served_people.py). */
#include "app/litigation/filing/debt_shown_to_defendant.h"

#include "check.h"
#include "host/json_member.h"
#include "host/json_path.h"
#include "host/json_ref.h"

static struct judgment_debtor liable[] = {
    {{"shop", .liability = LIABLE_DEBTOR}, .name = "甲"},
    {{"joint", LIABLE_JOINT, .limit = 5000}, .name = "乙"},
    {{"free", .liability = LIABLE_NONE}, .name = "乙"},
    {{"quit", LIABLE_JOINT, .limit = 900}, .name = "乙", .has_used_part_of_cap = true},
    {{"bankrupt", .liability = LIABLE_JOINT}, .name = "乙", .bankrupt_on = {2026, 5, 1}}};
static struct received_payment paid = {{2026, 5, 1}, 900, "还款", .payer = "丁"};
static struct judgment_entry lead = {ENTRY_IS_ASSET_LEAD, .is_in_force = true, .asset_lead = "丙"};
static const struct suit_in_history suit = {.entries = {&lead, 1}};
static const struct operative_part  part = {
    .sums = {.principal = 9000, .fee = 200}, .other = "乙", .further_orders = ""};
static const struct judgment_debt_summary not_entered = {&suit, .claim.total = 10000};
static const struct judgment_debt_summary entered = {&suit,
                                                     .claim.total = 10000,
                                                     .received = {&paid, 1},
                                                     .operative_part = &part,
                                                     .owed = {.total = 8500, .delay_interest = 50},
                                                     .liable = {liable, COUNT_OF(liable)}};

/* His part, the sum judged, and the sums of today and tomorrow; "-" where one is not told. */
static void assert_sums(const json_t *debt, const char *expected)
{
    static const char *const paths[] = {"judged/part", "judged/limit",  "judged/total",
                                        "owed/today",  "owed/tomorrow", "payments/0/amount"};
    char                     text[128] = "";
    size_t                   n = 0;
    for (size_t i = 0; i < COUNT_OF(paths); i++) {
        const char *value = json_string_value(json_path_get(debt, paths[i]));
        n += (size_t)snprintf(text + n, sizeof text - n, "%s%s", i == 0 ? "" : " ",
                              value == NULL ? "-" : value);
    }
    assert_string_equal(text, expected);
}

static void each_reads_his_own_part_and_no_more(void **)
{
    static const struct {
        const struct judgment_debt_summary *debt;
        struct party_keys_of_person         keys;
        bool                                has_decision;
        const char                         *end, *told; /* end: of the enforcement */
    } rows[] = {
        {&entered, {{"shop"}, 1}, true, "", "debtor - 90.00 85.00 85.10 9.00"},
        {&entered, {{"joint"}, 1}, true, "", "joint 50.00 90.00 85.00 85.10 9.00"},
        {&entered, {{"free"}, 1}, true, "", "none - 90.00 - - -"},
        {&entered, {{"quit"}, 1}, true, "", "joint 9.00 90.00 - - 9.00"},
        {&entered, {{"bankrupt"}, 1}, true, "", "joint - 90.00 - - 9.00"},
        {&entered, {{"free", "shop"}, 2}, true, "", "debtor - 90.00 85.00 85.10 9.00"},
        /* He is not told that he is free if the judgment has not reached him, is not entered, or is
         * silent on him or on his shop */
        {&entered, {{"free"}, 1}, false, "", "- - - - - -"},
        {&not_entered, {{"free"}, 1}, true, "", "- - - - - -"},
        {&entered, {{"heir"}, 1}, true, "", "- - - - - -"},
        {&entered, {{"free", ""}, 2}, true, "", "- - - - - -"},
        {&entered, {.n = 0}, true, "", "- - - - - -"},
        {&entered, {{"shop"}, 1}, true, "none", "debtor - 90.00 85.00 85.10 9.00"},
        {&entered, {{"shop"}, 1}, true, "paid", "debtor - 90.00 - - 9.00"},
    };
    const struct money tomorrow = money_of_fen(8510);
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(json_unref) json_t *debt = json_object();
        const struct docket_entry entry = {.result = docket_outcome_from_name(rows[i].end)};
        const struct defendant_case_status at = {
            .stage = rows[i].end[0] == 0 ? PARTY_IN_FORCE : PARTY_ENFORCEMENT_ENDED,
            .entry = &entry,
            .may_see_decision = rows[i].has_decision};
        assert_ok(defendant_debt_set_judgment_fields(
            &(struct defendant_judgment_debt){rows[i].debt, tomorrow, rows[i].keys}, &at, debt));
        assert_sums(debt, rows[i].told);
        /* Names, leads and who has paid are all the text here that is not ASCII. */
        char *all = json_dumps(debt, JSON_ENSURE_ASCII);
        assert_null(strstr(all, "\\u"));
        free(all);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_reads_his_own_part_and_no_more)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
