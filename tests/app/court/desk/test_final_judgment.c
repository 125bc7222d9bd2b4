/* The signed text of a judgment: its facts carry its orders, or else it stays a draft. */
#include "app/court/desk/judgment_fixture.h"

static void the_facts_carry_each_order(void **state)
{
#define CALLED "'early_maturity':'是','acceleration_notice_date':'2026-09-01'"
#define COSTS  "'costs':'8000.00','costs_detail':'律师费8,000.00元'"
    DEFER(drafted_fini) struct drafted d = {0};

    struct trial t = {"final-costs", .claimed = {800000, 369750, 500250, 7804, 30000000},
                      .elements = COSTS ",'costs_clause':'第九条'",
                      .findings = FOUND(8, "'text':'酌定','costs':'3000.00'"), .signing = ""};
    (void)state;
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "认定事实", "对未按期支付的利息计收复利（第五条）",
                "费用由借款人负担（第九条）", "支出律师费8,000.00元", "本院认为",
                "计收复利，有合同依据", "!草稿");
    t.name = NULL;
    t.elements = COSTS;
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "草稿", "费用由借款人负担（【请补充】）");
    t = (struct trial){"final-accelerated", accelerated,
                       .elements = CALLED ",'acceleration_clause':'第六条'", .signing = ""};
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "认定事实", "提前到期（第六条）",
                "通知于2026年9月1日送达借款人。借款于2026年9月1日提前到期", "本院认为", "!草稿",
                "!第五条");
    t.name = NULL;
    t.elements = "'acceleration_clause':'第六条','acceleration_notice_date':'2026-09-02'";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "草稿", "通知于【请补充】送达");
    t.elements = CALLED;
    t.findings = "'topic-3':{'result':'not_proved','text':'回执上没有签名'}";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "原告主张，其已宣布借款提前到期，通知于2026年9月1日", "!通知已经送达");
}

static void the_order_of_recourse_is_found_reasoned_and_ordered(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};

    struct trial t = {
        "final-recourse",
        .more_parties = PERSON("李芳", "379999198005060021"),
        .elements = "'collateral':'厂房','collateral_provider':'" FIRM "',"
                    "'security_claim':'就" FIRM "提供抵押的厂房优先受偿',"
                    "'collateral_registration':'正式','guarantor':'李芳','guarantee_months':'36',"
                    "'guarantee_mode':'连带责任保证'",
        .steps = PROCEDURE("simple") HEARING HEARD(3, "'present'") ABSENT(4),
        .findings = "'party-4':{'result':'joint'}",
        .answer = "{'rows':{'D1':{'agrees':true}}}",
        .answers = "'recourse':'yes'",
        .signing = ""};
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "为上述借款提供连带责任保证", "当事人未就实现担保的顺序", "本院认为",
                "被告李芳应当就借款人的担保物清偿后仍不足的部分", "\n被告李芳未到庭",
                "第三百九十二条", "判决如下", "清偿后仍不足的部分承担连带", "!草稿");
    t.name = NULL;
    t.answers = "'recourse':'no'";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "当事人约定，原告可以不先", "本院认为", "第三百九十二条", "!不足");
}

static void a_final_text_names_only_who_is_known(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};

    struct trial t = {.more_parties =
                          ",{'role':'agent','type':'person','name':'韩律','id_number':'9'}",
                      .steps = PROCEDURE("ordinary") HEARING ABSENT(3),
                      .signing = ""};
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "草稿", "由【请补充】审理", BANK "到庭参加", "!合议庭");
    t.signing = ",'sits_alone':true,'attendees':'韩律'";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "独任审理", "的委托诉讼代理人韩律到庭",
                "审　判　员　　钟衡\n二〇二六年十二月二十日\n书　记　员　　安然", "!草稿", "!＿");
}

static void a_text_that_an_appeal_would_overturn_stays_a_draft(void **state)
{
#define THING(claim)                                                                               \
    "'collateral':'存单','collateral_provider':'" FIRM "','collateral_registration':'无',"         \
    "'security_claim':'就" FIRM claim "的存单优先受偿'"
#define TOO_LATE "{'rows':{},'grounds':'已过诉讼时效'}"
#define FAR_AWAY                                                                                   \
    .more_parties = ",{'role':'defendant','type':'person','name':'李芳','id_number':'3',"          \
                    "'address':'香港特别行政区九龙某道1号'}",                                      \
    .findings = "'party-4':{'result':'none','text':'不是借款人'}"
    const struct {
        struct trial trial;
        const char  *gap; /* NULL: the text is final. */
    } rows[] = {
        {{.findings = FOUND(1, "'text':'印章不实'")}, "合同的成立、效力和借款的发放，【"},
        {{.findings = FOUND(2, "'text':'预扣利息'")}, "合同的成立、效力和借款的发放，【"},
        {{.elements = THING("提供质押")}, "质权的设立，【"},
        {{.elements = THING("")}, "担保物权的设立，【"},
        {{.elements = THING("提供质押"),
          .findings = "'topic-7':{'result':'proved','text':'已交付'}"},
         NULL},
        {{.answer = TOO_LATE}, "的抗辩和证据，【"},
        {{.answer = TOO_LATE, .findings = "'topic-6':{'result':'proved','text':'时效未届满'}"},
         NULL},
        {{FAR_AWAY}, "有无住所"},
        {{FAR_AWAY, .steps = PROCEDURE("simple")
                        STEP("11-03", "domicile", ",'party':4,'result':'abroad'") HEARING},
         NULL}};
    DEFER(drafted_fini) struct drafted d = {0};
    size_t                             wrong = 0;
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        struct trial t = rows[i].trial;
        t.signing = "";
        draft_judgment(t, &d);
        const char *text = (const char *)d.text.p;
        if (strstr(text, "草稿") == NULL ? rows[i].gap == NULL
                                         : rows[i].gap != NULL && strstr(text, rows[i].gap) != NULL)
            continue;
        print_error("error in row %zu: %.6s\n", i, text);
        wrong++;
    }
    assert_int_equal(wrong, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_facts_carry_each_order),
        cmocka_unit_test(the_order_of_recourse_is_found_reasoned_and_ordered),
        cmocka_unit_test(a_final_text_names_only_who_is_known),
        cmocka_unit_test(a_text_that_an_appeal_would_overturn_stays_a_draft),
    };
    RUN_TESTS(tests);
}
