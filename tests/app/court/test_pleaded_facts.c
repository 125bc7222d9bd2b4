/* The facts that feed the award, from the bank's real templates and from other filers' wording. */
#include "app/court/pleaded_facts.h"

#include "app/court/quoted_json.h"
#include "app/litigation/motion/kinds/court_case_file.h"
#include "app/litigation/filing/court_filing_json.h"
#include "app/pleaded_declaration.h"
#include "check.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/award_elements.h"

enum { BORROWER = 4, GUARANTOR, LIMITED_GUARANTOR };
static const char *vectors;

/* The borrower and the second guarantor have died, and their heirs are sued. */
static json_t *file_with_bank_template(void)
{
    DEFER(json_unref) json_t *path = json_sprintf("%s/papers/firm-accelerated.json", vectors);
    DEFER(json_unref) json_t *suit = json_load_file(json_string_value(path), 0, NULL);
    json_t                   *filing = NULL;
    assert_ok(json_put(json_path_get(suit, "defendants/0"), "stands_for",
                       read_quoted("{'name':'王某','why':'died','on':'2026-08-01'}")));
    assert_ok(json_put(json_path_get(suit, "defendants/2"), "stands_for",
                       read_quoted("{'name':'何某','why':'died','on':'2026-08-02'}")));
    assert_ok(json_put(json_path_get(suit, "defendants/1/guarantee"), "months", json_null()));
    assert_ok(json_put(json_path_get(suit, "claim/notes/0"), "day_base", json_integer(365)));
    assert_ok(suit_to_court_filing_json(suit, &filing));
    return filing;
}

static void remove_award_elements(json_t *filing)
{
    json_t     *elements = json_object_get(filing, "elements"), *value;
    const char *key;
    void       *next;
    json_object_foreach_safe(elements, next, key, value)
    {
        if (award_elements_find(bytes_str(key)) != AWARD_ELEMENTS) json_object_del(elements, key);
    }
}

static void set_elements(json_t *filing, const char *quoted)
{
    assert_int_equal(
        json_object_update_new(json_object_get(filing, "elements"), read_quoted(quoted)), 0);
}

#define PARTY(position)                                                                            \
    (&(struct filed_suit_defendant_view){filing, .defendant_position = (position)})

static void assert_all_facts(const json_t *filing)
{
    const json_t *elements = json_object_get(filing, "elements");
    char          day[DATE_TEXT_SIZE];
    assert_int_equal(pleaded_facts_limit(PARTY(GUARANTOR)).amount_fen, 0);
    assert_int_equal(pleaded_facts_limit(PARTY(LIMITED_GUARANTOR)).amount_fen, 60000000);
    assert_false(pleaded_facts_limit(PARTY(LIMITED_GUARANTOR)).is_principal);
    assert_int_equal(pleaded_facts_months(PARTY(GUARANTOR)), 0);
    assert_int_equal(pleaded_facts_months(PARTY(LIMITED_GUARANTOR)), 36);
    assert_int_equal(pleaded_facts_heirship(PARTY(BORROWER)), PLEADED_HEIR);
    assert_int_equal(pleaded_facts_heirship(PARTY(GUARANTOR)), PLEADED_NO_HEIR);
    assert_int_equal(pleaded_facts_heirship(PARTY(LIMITED_GUARANTOR)), PLEADED_HEIR);
    assert_int_equal(pleaded_facts_day_base(elements), 365);
    assert_string_equal(date_encode(pleaded_facts_notice_day(elements), day), "2026-10-12");
}

static void the_elements_survive_any_wording(void **)
{
    DEFER(json_unref) json_t *filing = file_with_bank_template();
    assert_all_facts(filing);
    set_elements(
        filing,
        "{'claims_text':'略','security_claim':'略','facts_text':'略','other_facts':'略',"
        "'interest_method':'略','guarantee_content':'略','guarantee_content.2':'以陆拾万元为限'}");
    assert_all_facts(filing);
    set_elements(filing, "{'guarantee_limit.2':'','guarantee_principal_limit.2':'600000.00'}");
    assert_true(pleaded_facts_limit(PARTY(LIMITED_GUARANTOR)).is_principal);
    set_elements(filing, "{'heirs':'何丽化'}");
    assert_int_equal(pleaded_facts_heirship(PARTY(LIMITED_GUARANTOR)), PLEADED_HEIR_UNREAD);
}

static void the_sentences_alone_give_the_same_facts(void **)
{
    DEFER(json_unref) json_t *filing = file_with_bank_template();
    remove_award_elements(filing);
    assert_all_facts(filing);
    set_elements(filing,
                 "{'guarantee_content.2':'连带责任保证'}"); /* The claim still has a limit. */
    assert_int_equal(pleaded_facts_limit(PARTY(LIMITED_GUARANTOR)).amount_fen, PLEADED_UNREAD);
}

static void an_element_that_contradicts_the_sentence_is_unread(void **)
{
    DEFER(json_unref) json_t *filing = file_with_bank_template();
    const json_t             *elements = json_object_get(filing, "elements");
    set_elements(filing, "{'guarantee_limit.2':'900000.00','guarantee_months.2':'48','heirs':'无',"
                         "'day_base':'360','acceleration_notice_date':'2026-10-01',"
                         "'guarantee_content':'《最高额保证合同》'}");
    assert_int_equal(pleaded_facts_limit(PARTY(GUARANTOR)).amount_fen, PLEADED_UNREAD);
    assert_int_equal(pleaded_facts_limit(PARTY(LIMITED_GUARANTOR)).amount_fen, PLEADED_UNREAD);
    assert_int_equal(pleaded_facts_months(PARTY(LIMITED_GUARANTOR)), PLEADED_UNREAD);
    assert_int_equal(pleaded_facts_heirship(PARTY(BORROWER)), PLEADED_HEIR_UNREAD);
    assert_int_equal(pleaded_facts_day_base(elements), 0);
    assert_int_equal(pleaded_facts_notice_day(elements).year, 0);
}

static void an_upgrade_alone_is_no_supplement(void **)
{
    DEFER(json_unref) json_t *newer = file_with_bank_template(), *older = json_deep_copy(newer);
    remove_award_elements(older);
    DEFER(json_unref) json_t *upgraded = filing_json_parts_not_yet_sent(older, newer);
    DEFER(json_unref) json_t *rolled_back = filing_json_parts_not_yet_sent(newer, older);
    set_elements(newer, "{'principal':'1.00'}");
    DEFER(json_unref) json_t *changed = filing_json_parts_not_yet_sent(older, newer);
    assert_int_equal(json_object_size(upgraded), 0);
    assert_non_null(json_object_get(rolled_back, "elements"));
    assert_non_null(json_path_get(changed, "elements/heirs"));
}

static void doubtful_wording_is_never_guessed(void **)
{
    static const char *const limits[] = {
        "以500,000元为限",    "最高额为伍拾万元，违约金5,000元",  "最高额1亿5000万元",
        "最高额50万美元",     "担保本金及利息，最高债权额50万元", "最高额50万元，后变更为30万元",
        "对债务的50%提供保证"};
    static const char *const periods[] = {"", "保证期间为届满之日起两年六个月",
                                          "保证期间为届满之日起一年半",
                                          "保证期间至2027年，自届满之日起三个月内通知"};
    static const char *const heirs[] = {"被告孙丽以其继承的财产为限清偿",
                                        "各被告在继承遗产范围内清偿",
                                        "被告孙丽对被告李芳在所得遗产范围内的债务负责",
                                        "孙丽系其继承人", "被告孙丽华在所得遗产范围内清偿"};
    for (size_t i = 0; i < COUNT_OF(limits); i++)
        if (complaint_prose_limit(limits[i]).amount_fen != PLEADED_UNREAD)
            fail_msg("%s", limits[i]);
    for (size_t i = 0; i < COUNT_OF(periods); i++)
        if (complaint_prose_months(periods[i]) != PLEADED_UNREAD) fail_msg("%s", periods[i]);
    for (size_t i = 0; i < COUNT_OF(heirs); i++)
        if (complaint_prose_heirship(heirs[i], "孙丽") != PLEADED_HEIR_UNREAD)
            fail_msg("%s", heirs[i]);
    assert_int_equal(complaint_prose_heirship("被告孙丽、李芳（在所得王某遗产范围内）偿还", "孙丽"),
                     PLEADED_NO_HEIR);
    assert_int_equal(complaint_prose_heirship("被告孙丽、李芳在所得王某遗产范围内偿还", "孙丽"),
                     PLEADED_HEIR);
    assert_int_equal(complaint_prose_day_base("已逾期365日"), PLEADED_UNREAD);
    assert_int_equal(complaint_prose_notice_day("催收通知于2026年5月6日送达"), PLEADED_UNREAD);
}

/* `day` is the note's day of acceleration as JSON, or NULL while the complaint is unserved. */
static json_t *file_declaration(const char *form, json_t *day)
{
    DEFER(json_unref) json_t *path = json_sprintf("%s/papers/firm-accelerated.json", vectors);
    DEFER(json_unref) json_t *suit = json_load_file(json_string_value(path), 0, NULL);
    json_t                   *filing = NULL, *terms = json_path_get(suit, "claim/notes/0");
    assert_ok(json_put(suit, "form", json_string(form)));
    assert_ok(json_put(json_path_get(suit, "notes/0"), "due_by_complaint", json_true()));
    json_object_del(terms, "accelerated_on");
    if (day != NULL) assert_ok(json_put(terms, "accelerated_on", day));
    assert_ok(suit_to_court_filing_json(suit, &filing));
    return filing;
}

static void a_declaration_is_read_from_its_elements_or_its_sentence(void **)
{
    DEFER(json_unref) json_t *notified = file_with_bank_template();
    char                      day[DATE_TEXT_SIZE];
    assert_false(pleaded_declaration_exists(
        pleaded_declaration_read(json_object_get(notified, "elements"))));
    for (int i = 0; i < 4; i++) {
        const char               *form = i % 2 == 0 ? "2025-07" : "2024-03";
        DEFER(json_unref) json_t *now = file_declaration(form, NULL);
        DEFER(json_unref) json_t *served = file_declaration(form, json_string("2026-04-02"));
        json_t *const             both[] = {now, served};
        for (size_t k = 0; k < COUNT_OF(both); k++) {
            const json_t *elements = json_object_get(both[k], "elements");
            if (i < 2) remove_award_elements(both[k]);
            else set_elements(both[k], "{'interest_method':'略'}");
            const struct pleaded_declaration d = pleaded_declaration_read(elements);
            assert_int_equal(d.is_made_now, k == 0);
            assert_string_equal(d.served_on.year == 0 ? "" : date_encode(d.served_on, day),
                                k == 0 ? "" : "2026-04-02");
            assert_int_equal(pleaded_facts_notice_day(elements).year, 0);
        }
    }
}

static void the_last_debtor_served_makes_the_loan_due(void **)
{
    /* Each has: is a party, is a debtor, the day of service, the day of joining. */
    struct {
        struct declaration_addressee all[3];
        int32_t                      day;
    } rows[] = {
        /* Two borrowers, and a guarantor who does not count. */
        {{{true, true, 10, 0}, {true, true, 40, 0}, {true, false, 50, 0}}, 40},
        {{{true, true, 10, 0}, {true, true, 0, 0}}, 0},
        /* The second is dropped before his service, and then his heir is joined. */
        {{{true, true, 10, 0}, {false, true, 0, 0}}, 10},
        {{{true, true, 10, 0}, {false, true, 0, 0}, {true, true, 30, 20}}, 30},
        /* An heir who is joined after the borrower's service changes nothing. */
        {{{false, true, 10, 0}, {true, true, 0, 20}}, 10},
        /* A second borrower is joined before the first is served. */
        {{{true, true, 25, 0}, {true, true, 30, 20}}, 30},
    };
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        const struct declaration_addressees list = {rows[i].all, COUNT_OF(rows[i].all)};
        assert_int_equal(days_since_1970_or_zero(pleaded_declaration_service_day(list)),
                         rows[i].day);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_elements_survive_any_wording),
        cmocka_unit_test(the_sentences_alone_give_the_same_facts),
        cmocka_unit_test(a_declaration_is_read_from_its_elements_or_its_sentence),
        cmocka_unit_test(the_last_debtor_served_makes_the_loan_due),
        cmocka_unit_test(an_element_that_contradicts_the_sentence_is_unread),
        cmocka_unit_test(an_upgrade_alone_is_no_supplement),
        cmocka_unit_test(doubtful_wording_is_never_guessed),
    };
    assert(argc > 1);
    vectors = argv[1];
    RUN_TESTS(tests);
}
