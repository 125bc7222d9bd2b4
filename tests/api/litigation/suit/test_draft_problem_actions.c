/* Whatever the program finds has a way to mend it, and no page names a command or a file. */
#include "api/litigation/suit/buttons_to_fix_suit_draft.h"

#include <string.h>

#include "api/litigation/suit/suit_correction_buttons.h"
#include "app/error_advice_texts.h"
#include "check.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/prefiling_screening_results.h"

static const struct loan_facts facts = {.matter = "m1"};

static void assert_for_pages(const char *sentence)
{
    static const char *const words[] = {"guzheng", "--", ".yaml", "matters", "branches", "配置"};
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (strstr(sentence, words[i]) != NULL) fail_msg("%s", sentence);
}

static void each_finding_that_asks_something_has_an_act(void **)
{
    for (enum screening_finding_code f = 0; f < SCREENING_CODES_N; f++) {
        const struct screening_finding_definition *r = screening_finding_definition_of(f);
        const struct draft_problem_context         p = {
            .facts = &facts, .reference = "S1", .problem_key = "k"};
        DEFER(json_unref) json_t *acts = json_array();
        const bool asks = r->level != SCREENING_FIXED && strcmp(r->ui_actions, "wait") != 0;
        if (!draft_problem_add_fix_buttons(&p, r->ui_actions, acts) ||
            asks != (json_array_size(acts) > 0))
            fail_msg("%s: %s", r->code, r->ui_actions);
        assert_for_pages(r->message);
        assert_for_pages(r->remedy);
    }
}

static void a_link_leads_to_the_record_and_back(void **)
{
    DEFER(json_unref) json_t          *records = json_pack("[s]", "r7");
    DEFER(json_unref) json_t          *acts = json_array();
    const struct draft_problem_context p = {.facts = &facts, .reference = "", .records = records};
    assert_true(draft_problem_add_fix_buttons(&p, "record", acts));
    assert_string_equal(json_member_str(json_array_get(acts, 0), "to"),
                        "/loans/m1?record=r7&back=/suits/m1");
    assert_false(draft_problem_add_fix_buttons(&p, "add:loan.nothing", acts));
    assert_false(draft_problem_add_fix_buttons(&p, "guess", acts));
}

static void a_finding_offers_nothing_for_a_defendant_with_part_of_the_name(void **)
{
    DEFER(json_unref) json_t *acts = json_array();
    DEFER(json_unref) json_t *suit =
        json_pack("{s:[{s:s, s:s}, {s:s, s:s}]}", "defendants", "name", "王伟", "role", "guarantor",
                  "name", "王伟明", "role", "guarantor");
    const struct screening_result ending = {.id = SCREENING_SCREEN_GUARANTEE_SOON,
                                            .place = "",
                                            .reason = "王伟明的保证期间即将届满",
                                            .party = "王伟明"};
    correction_add_buttons_for_failed_check(&(struct next_draft_preview){.suit = suit}, suit,
                                            &ending, acts);
    assert_int_equal(json_array_size(acts), 1);
    assert_string_equal(json_member_str(json_array_get(acts, 0), "name"), "填写王伟明的保证合同");
}

static void assert_meant(const char *words, json_t *unnamed, json_t *all, json_t *expected)
{
    DEFER(json_unref) json_t *meant = select_edits_answering_request(words, unnamed, all);
    assert_true(json_equal(meant, expected));
}

static void each_point_gets_the_changes_on_its_subject(void **)
{
    DEFER(json_unref) json_t *phone = json_pack("[{s:s}]", "what", "林晓岚的电话"),
                             *none = json_array(),
                             *address = json_pack("[{s:s}]", "what", "林晓岚的住址"),
                             *both = json_copy(phone);
    assert_int_equal(json_array_extend(both, address), 0);
    assert_meant("被告手机是空号", both, both, phone);
    assert_meant("门牌号不全", address, both, address);
    assert_meant("门牌号不全", none, both, address);
    assert_meant("请再核一遍", both, both, both);
}

static void commands_alone_are_told_of_commands(void **)
{
    DEFER(buf_fini) struct buf refusal = {0}, said = {0};
    for (enum error_advice a = 0; a < ADVICES_N; a++) assert_for_pages(advice_text_for_web(a));
    assert_ok(buf_add_all(&refusal, "S1 ", advice_text_for_web(ADVICE_DROP_INSTEAD)));
    assert_ok(advice_reword_for_command_line(buf_bytes(&refusal), &said));
    assert_true(bytes_eq(buf_bytes(&said),
                         BYTES_LIT("S1 法院尚未收件：无需撤诉，请用 guzheng case drop 放弃")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_finding_that_asks_something_has_an_act),
        cmocka_unit_test(a_link_leads_to_the_record_and_back),
        cmocka_unit_test(a_finding_offers_nothing_for_a_defendant_with_part_of_the_name),
        cmocka_unit_test(each_point_gets_the_changes_on_its_subject),
        cmocka_unit_test(commands_alone_are_told_of_commands)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
