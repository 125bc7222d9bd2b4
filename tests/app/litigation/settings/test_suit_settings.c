/* What staff type into the settings of suits fits its loan and its defendants all the same. */
#include "app/litigation/settings/suit_settings.h"

#include <stdlib.h>
#include <unistd.h>

#include "app/litigation/suit/compose_suit.h"
#include "check.h"
#include "host/json_ref.h"

#define FIELD(n, t) {.name = BYTES_LIT(n), .label = BYTES_LIT(n), .text = BYTES_LIT(t)}
#define CODE        "91379999MA0YTFH131"

static struct voucher_field contract[] = {
    FIELD("contract_no", "LS-2026-01"), FIELD("lender", "甲银行（云汀）分行"),
    FIELD("sub_branch", "青棠支行"),    FIELD("template_id", "JK-1"),
    FIELD("template_version", "2"),     FIELD("occurred_at", "2025-03-05T09:30:00+08:00"),
    FIELD("term.start", "2025-03-05"),  FIELD("term.end", "2026-03-05")};
static struct voucher_field firm[] = {FIELD("role", "小微企业"), FIELD("name", "甲公司"),
                                      FIELD("id_type", "营业执照"), FIELD("credit_code", CODE),
                                      FIELD("enterprise.name", "甲公司")};
static const struct voucher_record records[] = {
    {.kind = BYTES_LIT("loan.contract"), .fields_n = COUNT_OF(contract), .fields = contract},
    {.kind = BYTES_LIT("loan.party"), .fields_n = COUNT_OF(firm), .fields = firm}};
static const struct loan_facts facts = {
    .rows = {.records_n = COUNT_OF(records), .records = records}};

static enum gz_err read_settings(const char *text, json_t **out, struct buf *why)
{
    char      path[] = "/tmp/suits-XXXXXX";
    const int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    (void)close(fd);
    const enum gz_err e = suit_settings_read(path, out, why);
    (void)unlink(path);
    return e;
}

static json_t *settings_of(const char *text)
{
    json_t                    *settings = NULL;
    DEFER(buf_fini) struct buf why = {0};
    if (read_settings(text, &settings, &why) != GZ_OK)
        fail_msg("%.*s", (int)why.n, (const char *)why.p);
    return settings;
}

static void a_loan_is_found_by_what_people_type(void **)
{
    static const char *const same[] = {"LS-2026-01",      "LS-2026-01 ",    " LS-2026-01　",
                                       "ls-2026-01",      "ＬＳ－2026－01", "LS-2026-01\u200b",
                                       "LS-2026-01\u00a0"};
    static const char *const others[] = {"LS-2026-011", "LS-2026-0", "", "LS-2026-10"};
    for (size_t i = 0; i < COUNT_OF(same) + COUNT_OF(others); i++) {
        const bool                 is_same = i < COUNT_OF(same);
        const char                *no = is_same ? same[i] : others[i - COUNT_OF(same)];
        DEFER(buf_fini) struct buf text = {0};
        assert_ok(buf_addf(&text, "{\"matters\": [{\"contract_no\": \"%s\"}]}%c", no, 0));
        DEFER(json_unref) json_t *settings = settings_of((const char *)text.p);
        if ((suit_settings_for_loan(settings, &facts) != NULL) != is_same) fail_msg("“%s”", no);
    }
}

static void a_list_of_the_lpr_is_refused(void **)
{
    static const char          text[] = "{\"lpr\":[{\"on\":\"2025-06-20\",\"one_year\":\"3\"}]}";
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *settings = NULL;
    assert_int_equal(read_settings(text, &settings, &why), GZ_MALFORMED);
    assert_non_null(memmem(why.p, why.n, "reference load", strlen("reference load")));
}

/* Where two loans have almost one number, each has its own answers. */
static void the_very_number_comes_first(void **)
{
    DEFER(json_unref) json_t *settings =
        settings_of("{\"matters\": [{\"contract_no\": \"ls-2026-01\", \"a\": 1},"
                    "{\"contract_no\": \"LS-2026-01\", \"a\": 2}]}");
    const json_t *row = suit_settings_for_loan(settings, &facts);
    assert_int_equal(json_integer_value(json_object_get(row, "a")), 2);
}

static void a_branch_is_found_and_a_text_stays_as_it_was_signed(void **)
{
    DEFER(json_unref) json_t *settings = settings_of(
        "{\"branches\": [{\"lender\": \"甲银行(云汀)分行 \", \"sub_branch\": \"青棠支行\","
        "\"court\": \"云汀市法院 \"}], \"texts\": [{\"template_id\": \"JK-1 \","
        "\"template_version\": \"2\", \"contract\": {\"clauses\": \"第一条 \"}}]}");
    const json_t *branch = suit_settings_for_branch(settings, &facts),
                 *text = suit_settings_contract_template(settings, &facts);
    assert_string_equal(json_string_value(json_object_get(branch, "court")), "云汀市法院");
    assert_string_equal(json_string_value(json_object_get(text, "clauses")), "第一条 ");
}

static void a_code_in_small_letters_is_no_other_defendant(void **)
{
    DEFER(json_unref) json_t *settings = settings_of(
        "{\"branches\": [{}], \"matters\": [{\"contract_no\": \"LS-2026-01\", \"defendants\": ["
        "{\"credit_code\": \"91379999ma0ytfh131\", \"phone\": \"15410000001\"},"
        "{\"credit_code\": \"91379999MA0YTFH999\", \"role\": \"guarantor\"}]}]}");
    DEFER(json_unref) json_t  *suit = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const struct date          today = {2026, 3, 5};
    const struct loan_claim    claim = {0};
    assert_ok(suit_compose(&facts, &claim, settings, NULL, NULL, today, &suit, &why));
    const json_t *list = json_object_get(suit, "defendants"), *first = json_array_get(list, 0);
    assert_int_equal(json_array_size(list), 2);
    assert_string_equal(json_string_value(json_object_get(first, "credit_code")), CODE);
    assert_string_equal(json_string_value(json_object_get(first, "phone")), "15410000001");
}

static void a_slip_in_the_lenders_terms_is_no_default(void **)
{
    static const char *const wrong[] = {"{\"rest_day\": \"不顺延\"}", "{\"rest_days\": \"不顺\"}",
                                        "{\"grace_days\": 3}", "{\"penalty_rate\": \"9\"}", "[]"};
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        DEFER(buf_fini) struct buf text = {0}, why = {0};
        json_t                    *settings = NULL;
        assert_ok(buf_addf(&text, "{\"branches\": [{\"terms\": %s}]}%c", wrong[i], 0));
        assert_int_equal(read_settings((const char *)text.p, &settings, &why), GZ_MALFORMED);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_loan_is_found_by_what_people_type),
        cmocka_unit_test(a_slip_in_the_lenders_terms_is_no_default),
        cmocka_unit_test(the_very_number_comes_first),
        cmocka_unit_test(a_list_of_the_lpr_is_refused),
        cmocka_unit_test(a_branch_is_found_and_a_text_stays_as_it_was_signed),
        cmocka_unit_test(a_code_in_small_letters_is_no_other_defendant),
    };
    RUN_TESTS(tests);
}
