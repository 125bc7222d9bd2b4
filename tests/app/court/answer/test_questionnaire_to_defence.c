/* From a defendant's replies to the rows of his answer. The people are invented. */
#include "app/court/answer/questionnaire_to_defence.h"

#include "check.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define SUIT(elements)                                                                             \
    "{'amount':'9.00','participants':[{'role':'plaintiff','name':'甲银行'},"                       \
    "{'role':'defendant','type':'person','name':'王丙'}],"                                         \
    "'elements':{'borrower':'王丙','principal_paid':'6.00'" elements "}}"
#define EVERY_ROW                                                                                  \
    ",'drawdown_date':'2025-09-10','repayment_method':'等额本息','early_maturity':'是',"           \
    "'annual_rate':'4.35','overdue_from':'2026-07-21','guarantor':'孙己',"                         \
    "'guarantee_mode':'一般保证','collateral':'房屋','collateral_limit':'1.00',"                   \
    "'other_security':'保证金','security_claim':'清偿','costs':'1.00','other_claims':'有'"

/* Each question, a word that it must contain, and the rows that it ticks. The first GROUP are the
 * claims, and the facts that are easily taken for them. */
static const struct {
    const char *number, *word, *rows;
} table[] = {
    {"14", "同意", "B3"},   {"15", "同意", "B5"},      {"6", "同意", "B1 B2 B8"},
    {"16", "同意", "B4"},   {"17", "同意", "B7"},      {"3", "还款方式", "D4 D7"},
    {"11", "收到", ""},     {"7", "签过", "D14"},      {"1", "签过", "D1 D2"},
    {"2", "日子", "D3 D6"}, {"4", "利率", "D5"},       {"5", "算上", "D8"},
    {"10", "按时", "D9"},   {"12", "保证方式", "D15"}, {"13", "抵押", "D10 D11 D12 D13 D16"},
    {"8", "别的理由", ""},
};
enum { ACCELERATION, COSTS, SUMS, NOTICE = 6, GROUP = 8, OTHER = 15 };
enum { COMBINATIONS = 6561 }; /* three choices for each question of a group */

static void ask(const char *line, struct defence_questionnaire *out)
{
    DEFER(json_unref) json_t *filing = json_quoted(line);
    assert_ok(defence_questionnaire_build(
        &(struct filed_suit_defendant_view){filing, "某法院", NULL, 2}, "您", out));
}

static const struct defence_question *find(const struct defence_questionnaire *q,
                                           const char                         *number)
{
    for (size_t i = 0; i < q->n; i++)
        if (q->list[i].number == strtol(number, NULL, 10)) return &q->list[i];
    return NULL;
}

static enum gz_err fill(const struct defence_questionnaire *q, json_t *typed,
                        struct statement_of_defence *out, struct buf *why)
{
    DEFER(json_unref) json_t *owned = typed, *rows = NULL;
    TRY(defence_from_questionnaire_replies(q, owned, &rows, why));
    return defence_parse_input(rows, (struct date){2026, 12, 26}, FORM_BY_PARTY, out, why);
}

static bool ticks(size_t question, const char *row)
{
    char rows[64], word[8];
    (void)snprintf(rows, sizeof rows, " %s ", table[question].rows);
    (void)snprintf(word, sizeof word, " %s ", row);
    return strstr(rows, word) != NULL;
}

static enum defence_stance expected_stance(const enum defence_stance *said, const char *row)
{
    size_t i = 0;
    while (!ticks(i, row)) i++;
    /* For each claim, the numbers of the questions whose denial leaves it open. */
    static const char *const grounds[COUNT_OF(table)] = {" 1 3 10 ", " 1 ", " 1 2 3 4 5 8 10 11 ",
                                                         " 1 7 12 13 "};
    bool is_open = i == SUMS && (said[ACCELERATION] != DEFENCE_AGREES ||
                                 (strcmp(row, "B8") == 0 && said[COSTS] != DEFENCE_AGREES));
    for (size_t fact = 0; grounds[i] != NULL && fact < COUNT_OF(table); fact++) {
        char word[8];
        (void)snprintf(word, sizeof word, " %s ", table[fact].number);
        is_open |= said[fact] == DEFENCE_OBJECTS && strstr(grounds[i], word) != NULL;
    }
    return said[i] == DEFENCE_AGREES && is_open ? DEFENCE_SILENT : said[i];
}

static void assert_combination(const struct defence_questionnaire *q,
                               const enum defence_stance          *said)
{
    static const char *const                        choices[] = {"unsure", "yes", "no"};
    DEFER(defence_fini) struct statement_of_defence d = {0};
    DEFER(buf_fini) struct buf                      why = {0};
    json_t                                         *replies = json_object();
    for (size_t i = 0; i < COUNT_OF(table); i++)
        json_object_set_new(replies, table[i].number,
                            json_pack("{s:s, s:s}", "choice", choices[said[i]], "claim",
                                      find(q, table[i].number)->full_bank_statement));
    assert_ok(fill(q, json_pack("{s:o}", "replies", replies), &d, &why));
    for (size_t row = 0; row < DEFENCE_ROWS; row++)
        assert_int_equal(d.row_replies[row].stance, expected_stance(said, defence_rows[row].key));
    assert_int_equal(d.acceleration_notice.stance, said[NOTICE]);
    assert_int_equal(d.further_defences.stance, said[OTHER]);
}

/* Both groups of eight questions run through all their combinations, at different paces. */
static void each_combination_ticks_only_what_was_asked(void **)
{
    DEFER(defence_questionnaire_fini) struct defence_questionnaire q = {0};
    enum defence_stance                                            said[COUNT_OF(table)];
    ask(SUIT(EVERY_ROW), &q);
    assert_int_equal(q.n, COUNT_OF(table) + 1); /* and mediation */
    for (size_t i = 0; i < COUNT_OF(table); i++)
        assert_non_null(strstr(find(&q, table[i].number)->text, table[i].word));
    for (size_t n = 0; n < COMBINATIONS; n++) {
        size_t digits = n + n * 1234 % COMBINATIONS * COMBINATIONS;
        for (size_t i = 0; i < 2 * GROUP; i++, digits /= 3)
            said[i] = (enum defence_stance)(digits % 3);
        assert_combination(&q, said);
    }
}

static void a_matured_loan_has_no_question_about_acceleration(void **)
{
    DEFER(defence_questionnaire_fini) struct defence_questionnaire q = {0};
    DEFER(defence_fini) struct statement_of_defence                d = {0};
    DEFER(buf_fini) struct buf                                     why = {0};
    ask(SUIT(",'early_maturity':'否'"), &q);
    assert_true(find(&q, "11") == NULL && find(&q, "14") == NULL);
    assert_ok(fill(&q,
                   json_pack("{s:{s:{s:s, s:s, s:[s, s]}}}", "replies", "6", "choice", "yes",
                             "claim", find(&q, "6")->full_bank_statement, "rows", "B1", "B8"),
                   &d, &why));
    assert_int_equal(d.row_replies[defence_find_complaint_row_index("B8")].stance, DEFENCE_AGREES);
    assert_int_equal(d.row_replies[defence_find_complaint_row_index("B2")].stance, DEFENCE_SILENT);
}

static void wrong_replies_name_their_cause(void **)
{
    static const char *const cases[][2] = {
        {"{'replies':[]}", "无法识别"},
        {"{'replies':{'18':{'choice':'no'}}}", "本案没有的问题"},
        {"{'replies':{'3':{'choice':true}}}", "无法识别"},
        {"{'replies':{'3':{'choice':'no','rows':['B3']}}}", "没有所选的项目"},
        {"{'replies':{'3':{'choice':'no','rows':'D4'}}}", "没有所选的项目"},
        {"{'replies':{'14':{'choice':'yes'}}}", "已经变更"},
        {"{'replies':{'8':{'choice':'yes','text':'但是'}}}", "请选择有异议"},
        {"{'replies':{},'rows':{'B3':{'agrees':true}}}", "只用其中一种"}};
    DEFER(defence_questionnaire_fini) struct defence_questionnaire q = {0};
    ask(SUIT(EVERY_ROW), &q);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(defence_fini) struct statement_of_defence d = {0};
        DEFER(buf_fini) struct buf                      why = {0};
        assert_int_not_equal(fill(&q, json_quoted(cases[i][0]), &d, &why), GZ_OK);
        assert_ok(buf_add_byte(&why, 0));
        assert_non_null(strstr((const char *)why.p, cases[i][1]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_combination_ticks_only_what_was_asked),
        cmocka_unit_test(a_matured_loan_has_no_question_about_acceleration),
        cmocka_unit_test(wrong_replies_name_their_cause),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
