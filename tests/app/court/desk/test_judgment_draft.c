/* The parts and orders of a drafted judgment, and the questions that it leaves to the judge. */
#include "app/court/desk/judgment_fixture.h"

static void an_absent_borrower_gets_all_nine_parts(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    draft_judgment((struct trial){.name = "absent-borrower"}, &d);
    ASSERT_SAYS(&d, "草稿\n演示省云汀市青棠区人民法院\n民事判决书\n（2026）鲁9902民初1234号",
                "负责人：周明远", "委托诉讼代理人：于静", "被告：" FIRM, "法定代表人：李芳",
                "本院于2026年10月12日立案后，依法适用简易程序，于2026年12月17日公开开庭",
                "原告" BANK "的委托诉讼代理人于静到庭参加诉讼。被告" FIRM
                "经传票传唤，无正当理由拒不到庭",
                "诉讼请求：1. 判令被告" FIRM "偿还原告借款本金", "2. 判令被告" FIRM "支付",
                "未作答辩", "本院经审理", "原告提交了借款合同等证据", "本院认为", "综上所述，依照",
                "第六百六十七条、第六百七十四条、第六百七十五条、第六百七十六条，"
                "《中华人民共和国民事诉讼法》第一百四十七条规定，判决如下：",
                "一、被告" FIRM "于本判决生效之日起十日内向原告" BANK "偿还借款本金300,000.00元",
                "自2026年10月1日起", "以利息3,697.50元为基数、按年利率6.525%计算的复利",
                "第二百六十四条", "减半收取计2,965.84元，由被告" FIRM "负担。", "向本院交纳",
                "十五日内", "上诉于演示省云汀市中级人民法院", "钟衡", "利息计算表", "!驳回",
                "!请补充", "!审　判　长", "!终审");
    /* The appended sheet has the figures too, and must not vouch for orders that were edited. */
    strstr(strstr((char *)d.text.p, "判决如下"), "5,002.50")[0] = '4';
    assert_int_equal(compare_with_orders(&d), ORDERS_DIFFER);
}

static void the_other_examples_pass_the_comparison(void **)
{
    const struct {
        struct trial trial;
        const char  *order, *fee;
    } examples[] = {
        {{.steps = PROCEDURE("ordinary") HEARING ABSENT(3)}, "!驳回", "受理费5,931.67元，由被告"},
        {{.findings = REPAID("2026-08-10", "50000.00")}, "本金255,915.70元", "负担2,481.26元"},
        {{.findings = REPAID("2026-11-16", "20000.00")}, "截至2026年11月16日的罚息52.80元", "驳回"},
        {{.claimed = {800000, 369750, 500250, 7804, 30000000},
          .elements = "'costs':'8000.00'",
          .findings = FOUND(8, "'text':'酌定','costs':'3000.00'")},
         "支付实现债权的费用3,000.00元",
         "负担2,978.08元"},
        {{.findings = FOUND(4, "'compound':'refused'")}, "!的复利", "负担2,965.09元"},
        {{.question = LOAN("'annual_rate':'18','penalty_rate':'27'"),
          .findings = FOUND(4, "'penalty_rate':'24'")},
         "以利息15,300.00元为基数、按年利率24%",
         "负担3,157.23元"},
        {{.claimed = {0, 369750, 490000, 7804, 30000000}}, "罚息4,900.00元", "!驳回"},
    };
    DEFER(drafted_fini) struct drafted d = {0};
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        draft_judgment(examples[i].trial, &d);
        ASSERT_SAYS(&d, "判决如下", examples[i].order, examples[i].fee);
    }
}

static void sureties_answer_as_found(void **)
{
    struct trial t = {
        "guarantors-mortgage-repayment",
        .more_parties = SURETIES,
        .elements = SECURITY,
        .steps = PROCEDURE("simple") STEP("11-02", "accepted", ",'result':'ordinary'")
            STEP("11-02", "assigned", ",'panel':'审判长钟衡、审判员吴平、人民陪审员郑直'")
                STEP("11-03", "domicile", ",'party':5,'result':'abroad'")
                    HEARING HEARD(3, "'present'") ABSENT(4)
                        HEARD(5, "'absent','came_on':'2026-12-01','way':'publication'") ABSENT(6),
        .findings = SECURED "," REPAID("2026-08-10", "50000.00"),
        .answer = "{'rows':{'D1':{'agrees':true},'D8':{'agrees':false,'text':'另还过{一笔}<款>',"
                  "'paid':[{'on':'2026-08-10','amount':'50000.00'}]}}}"};
    DEFER(drafted_fini) struct drafted d = {0};
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "简易程序，后转为普通程序", "于静，被告" FIRM "的法定代表人李芳到庭",
                "被告赵敏经公告送达传票", "另还过{一笔}&#60;款&#62;。", "对合同签订情况无异议",
                "本院认为", "被告提交的转账凭证与原告的账户流水相符。", "第三百九十四条",
                "第六百八十七条、第六百八十八条、第六百九十条、第六百九十一条、第七百条",
                "孙丽抵押的青棠区槐安路8号房屋", "200,000.00元范围内优先受偿",
                "被告李芳在最高债权额500,000.00元范围内对本判决第一项、第二项确定的债务承担连带",
                "追偿", "被告赵敏对", "强制执行后仍不能履行的部分", "六、驳回",
                "被告孙丽可以在判决书送达之日起十五日内，被告赵敏可以在判决书送达之日起三十日内",
                "审　判　长", "!请补充");
    ASSERT_SAYS(&d, "!未到庭质证", "!相互印证");

    t.name = "released-and-dropped";
    t.steps = PROCEDURE("simple") STEP("11-03", "dropped", ",'party':6") HEARING;
    t.findings = "'party-4':{'result':'none','text':'签名不是本人所签\\n鉴定意见可以采信'},"
                 "'party-5':{'result':'none'}";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "原告撤回对孙丽的起诉", "签名不是本人所签\n鉴定意见可以采信。",
                "关于被告赵敏的责任。【请补充】", "三、驳回原告" BANK "对被告李芳的诉讼请求；",
                "由被告" FIRM "负担", "!被告：孙丽", "!追偿", "!第六百九十一条", "!有权在");
    assert_int_equal(d.judgment.operative_part.liable.n, 3);

    t.name = "borrower-not-sued";
    t.steps = PROCEDURE("simple") STEP("11-03", "dropped", ",'party':3") HEARING;
    t.findings = SECURED;
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "1. 判令被告偿还原告", "一、确认借款人" FIRM,
                "被告李芳于本判决生效之日起十日内");
}

/* clang-format off */
static const char things_and_heir[] =
    "'claims_text':'1. 判令被告孙丽在所得王某遗产实际价值范围内偿还本金',"
    "'security_claim':'就" FIRM "提供质押的存单优先受偿',"
    "'collateral':'存单','collateral_provider':'" FIRM "',"
    "'collateral.2':'甲房屋','collateral_provider.2':'赵敏','collateral_limit.2':'100000.00',"
    "'collateral.3':'乙房屋','collateral_provider.3':'赵敏','collateral_limit.3':'150000.00',"
    "'guarantor':'李芳','guarantee_mode':'连带责任保证','guarantee_content':'最高额为伍拾万元'";
/* clang-format on */

static void things_and_estates_limit_the_orders(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    struct trial t = {"things-and-heir", .more_parties = SURETIES, .elements = things_and_heir,
                      .answers = "'max.4':'500000'",
                      .findings = "'party-4':{'result':'joint'},'party-5':{'result':'limited'},"
                                  "'party-6':{'result':'limited'}"};
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "关于保证期间，【请补充】", "保证人承担责任的顺序，【请补充】",
                "第四百二十五条", "第一千一百六十一条",
                "被告孙丽（在所得遗产实际价值范围内）于本判决", "质押的存单",
                "合计以250,000.00元为限", "被告李芳在最高债权额500,000.00元范围内", "!驳回");
    t.name = t.answers = NULL;
    t.findings = "'topic-7':{'result':'not_proved','text':'未交付'},'party-4':{'result':'none'},"
                 "'party-5':{'result':'none'},'party-6':{'result':'limited'}";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "原告就存单优先受偿的请求，本院不予支持", "三、驳回", "!有权在");
}

static void agents_and_amendments_are_named(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    DEFER(buf_fini) struct buf         file = {0}, why = {0};
    draft_judgment((struct trial){.answer = "{'rows':{'B1':{'agrees':true}},'grounds':'利率过高'}"},
                   &d);
    d.contest.amended_ms = INT64_C(1797000000000); /* after the answer */
    d.defendants->agents[0] =
        (struct party_agent){1, AGENT_ACTIVE, .until = {2027, 1, 1}, "韩律", .relation = "律师"};
    d.defendants->agents[1] =
        (struct party_agent){2, AGENT_PENDING, .until = {2027, 1, 1}, "吴某", .relation = "员工"};
    d.defendants->agents_n = 2;
    d.text.n = 0;
    assert_ok(judgment_draft_write(&d.judgment, &file, &why));
    read_docx(buf_bytes(&file), &d.text);
    ASSERT_SAYS(&d, "执行董事。\n委托诉讼代理人：韩律，律师。", "诉讼请求（经变更后）",
                "在诉讼请求变更前辩称，利率过高。", "!吴某", "!无异议");
}

/* How the undisputed rate stands if the comparison matches. */
static struct issue_outcome find_rate_outcome(struct drafted *d)
{
    DEFER(json_unref) json_t *checks =
        read_quoted("[{'at':'/elements/annual_rate','result':'matches'}]");
    struct case_award_calculation *a = &d->judgment.award;
    issue_outcomes_determine(&(struct inputs_for_deciding_issues){&d->contest, &a->evidence,
                                                                  &a->findings, checks, &a->claim,
                                                                  &a->compared.repayment_review},
                             a->outcomes);
    return a->outcomes[TOPIC_RATE - TOPIC_CONTRACT];
}

static void interest_above_24_per_cent_needs_a_finding(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    struct trial t = {.question = LOAN("'annual_rate':'18','penalty_rate':'27'")};
    draft_judgment((struct trial){0}, &d);
    assert_int_equal(find_rate_outcome(&d).source, OUTCOME_PROPOSED);
    draft_judgment(t, &d);
    assert_int_equal(find_rate_outcome(&d).source, OUTCOME_OPEN);
    ASSERT_SAYS(&d, "是否调整，【请补充】");
    t.findings = "'topic-4':{'result':'proved','text':'被告未请求调减'}";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "被告未请求调减。", "判决如下", "按年利率27%", "!请补充");
}

static void the_judges_last_word_gives_the_days(void **state)
{
#define DECIDED(more)                                                                              \
    PROCEDURE("simple") STEP("12-17", "decision", ",'result':'judgment','days':20" more)
    const struct {
        struct trial trial;
        int          days;
    } cases[] = {{{.steps = DECIDED("")}, 20},
                 {{.steps = DECIDED(""), .choices = {true, .days_to_pay = 15}}, 15},
                 {{.steps = DECIDED(",'entered':true"), .choices = {true, .days_to_pay = 15}}, 20}};
    DEFER(drafted_fini) struct drafted d = {0};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        draft_judgment(cases[i].trial, &d);
        assert_int_equal(d.judgment.operative_part.days_to_pay, cases[i].days);
    }
}

static void a_small_claim_is_short_and_final(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    draft_judgment((struct trial){"small-claim", .steps = PROCEDURE("small") HEARING ABSENT(3),
                                  .choices = {true, 15, 100000, 593167, true}},
                   &d);
    ASSERT_SAYS(&d, "小额诉讼程序", "第一百六十五条", "十五日内向原告", "负担2,465.84元",
                "负担500.00元", "直接向原告支付", "本判决为终审判决。", "!上诉", "!事实和理由");
    assert_true(d.judgment.operative_part.days_to_pay == 15 &&
                d.judgment.operative_part.is_fee_paid_to_plaintiff);
}

static void every_claim_is_answered(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    draft_judgment(
        (struct trial){"rejected-acceleration", accelerated,
                       .elements =
                           "'early_maturity':'是','principal':'120000.00','interest':'1692.00',"
                           "'agreed_amount':'120000.00','drawdown_amount':'120000.00',"
                           "'annual_rate':'3.6','penalty_rate':'5.4','term_until':'2027-01-21',"
                           "'repayment_method':'等额本金','facts_text':'原告已宣布借款提前到期'",
                       .findings = "'topic-3':{'result':'not_proved','text':"
                                   "'原告未能证明提前到期通知已经送达借款人'}"},
        &d);
    ASSERT_SAYS(&d, "通知已经送达借款人。原告关于借款提前到期的主张，本院不予支持",
                "尚未到期的本金60,000.00元", "偿还借款本金60,000.00元", "驳回",
                "尚未到期的借款本金60,000.00元", "!请补充");
    draft_judgment((struct trial){.elements = "'other_claims':'被告登报道歉','termination':'是'",
                                  .steps = PROCEDURE("simple")},
                   &d);
    ASSERT_SAYS(&d, "于【请补充】公开开庭", "到庭情况：【请补充】", "判决如下", "三、解除", "!四、",
                "!第一百四十七条");
    draft_judgment((struct trial){"dismissed",
                                  .findings = "'party-3':{'result':'none','text':'已过诉讼时效'}"},
                   &d);
    ASSERT_SAYS(&d, "判决如下：\n驳回原告" BANK "的诉讼请求。", "由原告" BANK "负担。",
                "!第二百六十四条", "!利息计算表");
}

static void a_limit_is_revolving_only_if_the_complaint_says_so(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    draft_judgment((struct trial){.elements = "'facts_text':'双方约定循环借款额度300,000.00元。'"},
                   &d);
    ASSERT_SAYS(&d, "），约定循环借款额度300,000.00元，", "!约定借款金额");
    draft_judgment((struct trial){.elements = "'facts_text':'该借款不是循环借款额度。'"}, &d);
    ASSERT_SAYS(&d, "），约定借款金额300,000.00元，");
}

static void the_court_does_not_speak_as_the_defendant(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    struct submitted_document          papers[] = {
        {.machine_state.kind = PARTY_PAPER_EVIDENCE, .content.name = "我的身份证"},
        {.machine_state.kind = PARTY_PAPER_EVIDENCE, .content.name = "我和银行的聊天记录"}};
    DEFER(buf_fini) struct buf file = {0}, why = {0};
    draft_judgment((struct trial){0}, &d);
    d.defendants->papers = papers;
    d.defendants->papers_n = COUNT_OF(papers);
    assert_ok(judgment_draft_write(&d.judgment, &file, &why));
    d.text.n = 0;
    read_docx(buf_bytes(&file), &d.text);
    ASSERT_SAYS(&d, "其提交的证据有：身份证、“我和银行的聊天记录”。");
}

static const struct trial doubtful = {
    .more_parties = PERSON("李芳", "379999198005060021"),
    .elements = "'day_base':'','termination':'是','other_claims':'交还证书','collateral':'存单',"
                "'collateral_provider':'" FIRM "','guarantor':'李芳',"
                "'guarantee_mode':'连带责任保证','guarantee_content':'以伍拾万元为限'",
    .steps = PROCEDURE("ordinary") STEP("10-20", "preserved", "")
        STEP("10-21", "served", ",'party':4,'way':'publication'"),
    .findings = FOUND(3, "'text':'略'") "," FOUND(7, "'text':'略'") ",'party-4':{'result':'joint'}",
    .choices = {true, 10, 1, 2, false}};

static void an_open_question_grants_nothing(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    const struct operative_part       *p = &d.judgment.operative_part;
    draft_judgment((struct trial){0}, &d);
    assert_int_equal(d.judgment.questions.n, 0);
    draft_judgment(doubtful, &d);
    ASSERT_SAYS(&d, "草稿【尚未决定：李芳的最高额、一年的计息天数、存单的优先受偿权、解除合同、"
                    "其他判项、保全费、公告费。");
    assert_null(operative_part_find_liable_party(p, 4));
    assert_true(p->priorities.n == 0 && !p->terminates_contract && p->fee_total == 593167);
    assert_int_equal(answer_questions("'max.4':'1','max_principal.4':'2'", &d.judgment),
                     GZ_MALFORMED);
    assert_int_equal(answer_questions("'day_base':'366'", &d.judgment), GZ_MALFORMED);
    assert_int_equal(answer_questions("'priority.2':'支持'", &d.judgment), GZ_MALFORMED);
}

static void the_answers_fill_the_operative_part(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    const struct operative_part       *p = &d.judgment.operative_part;
    struct trial                       t = doubtful;
    t.answers = "'max.4':'0','priority.1':'不予支持','termination':'不予支持','other':'无'";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "解除合同的请求，本院不予支持", "优先受偿的请求，本院不予支持", "!的顺序");
    assert_true(p->dismisses_rest && !p->priorities.all->is_granted && p->other[0] == 0);
    assert_int_equal(operative_part_find_liable_party(p, 4)->limit, 0);

    t.answers =
        "'max_principal.4':'500000','day_base':'365','priority.1':'支持',"
        "'termination':'支持','other':'被告李芳交还证书。\\n注销登记。','fee_preservation':'2000',"
        "'fee_publication':'260'";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "【尚未决定：实现担保的顺序。", "解除合同的请求，本院予以支持",
                "第三百九十二条");
    assert_int_equal(d.judgment.award.award.day_base, 365); /* for the appended sheet */
    assert_true(operative_part_find_liable_party(p, 4)->is_principal_limit);
    assert_true(p->day_base == 365 && p->terminates_contract && p->priorities.all->is_granted);
    assert_true(p->preservation_fee == 200000 && p->publication_fee == 26000);
    assert_int_equal(operative_part_fee_to_plaintiff(p),
                     26000); /* Their share covers the 公告费. */
    assert_true(p->fee_total == 819167 && p->sums.fee == 409584 && p->is_collateral_first);
    assert_non_null(strstr(p->other, "被告李芳交还证书；注销登记"));
    assert_ok(answer_questions("'recourse':'不分先后'", &d.judgment));
    assert_true(!p->is_collateral_first && p->terminates_contract);

    /* After an amendment, the first item of collateral is another one. */
    assert_ok(
        json_put(d.contest.court_case.decoded.filing.elements, "collateral", json_string("汽车")));
    derive_again(&d.judgment);
    assert_int_equal(p->priorities.n, 0);
}

static void a_guarantor_who_inherits_is_served_in_the_borrowers_place(void **state)
{
#define SERVED(day, place) STEP(day, "served", ",'party':" #place ",'way':'post'")
#define SUED(debtors)                                                                              \
    SECURITY ",'borrower':'王某','claims_text':'1. 判令被告" debtors "偿还原告借款本金1元'"
    static const struct {
        const char *elements;
        int         day;
    } rows[] = {{SUED("李芳在所得王某遗产实际价值范围内"), 2},
                {SUED("孙丽"), 4},
                {SUED("李芳（在所得王某遗产实际价值范围内）、赵敏共同"), 9},
                {SUED("李芳立即"), 6}};
    const char *steps = PROCEDURE("simple") SERVED("11-02", 4) SERVED("11-04", 6) SERVED("11-06", 3)
        SERVED("11-09", 5);
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(drafted_fini) struct drafted d = {0};
        const struct trial                 t = {
            .more_parties = SURETIES, .elements = rows[i].elements, .steps = steps};
        open_suit(&t, &d);
        list_issues(&t, &d);
        assert_int_equal(complaint_service_on_borrower(&d.contest).day, rows[i].day);
    }
}

static void an_exhibit_is_timely_only_if_that_is_shown(void **)
{
    const struct date   signed_on = {2025, 2, 10}, later = {2026, 4, 20};
    const struct fixing delays[] = {
        {.happened = signed_on, .fixed = signed_on},
        {.happened = signed_on, .fixed = later},
        {.fixed = later},
        {.fixed = later, .is_made = true},
        {.happened = later, .fixed = later, .is_imported = true},
    };

    struct dispute_exhibit             exhibits[COUNT_OF(delays)];
    DEFER(drafted_fini) struct drafted d = {0};
    DEFER(buf_fini) struct buf         file = {0}, why = {0};
    draft_judgment((struct trial){0}, &d);
    for (size_t i = 0; i < COUNT_OF(exhibits); i++)
        exhibits[i] =
            (struct dispute_exhibit){.result = GATE_MATCHES, .recording_delay = delays[i]};
    d.judgment.award.evidence =
        (struct dispute_evidence){.exhibits = exhibits, .exhibits_n = COUNT_OF(exhibits)};
    assert_ok(judgment_draft_write(&d.judgment, &file, &why));
    d.judgment.award.evidence = (struct dispute_evidence){0};
    d.text.n = 0;
    read_docx(buf_bytes(&file), &d.text);
    ASSERT_SAYS(&d,
                "其中1项的全部或部分内容系原告事后从表格或扫描件导入，1项系事后存证，"
                "2项不能确认系及时存证，存证不能证明其此前的状态",
                "!相互印证");
}

static void each_owner_of_one_house_answers_once_and_for_his_share(void **state)
{
#define OWNERS(second)                                                                             \
    "'topic-7':{'result':'proved'},'party-4':{'result':'limited'},'party-5':{'result':'" second "'}"
    DEFER(drafted_fini) struct drafted d = {0};
    struct trial t = {.more_parties = PERSON("李芳", "4") PERSON("孙丽", "5"),
                      .elements = "'collateral':'房屋','collateral_provider':'李芳、孙丽',"
                                  "'collateral_limit':'200000.00','security_claim':'抵押的房屋'",
                      .findings = OWNERS("limited")};
    (void)state;
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "判决如下", "就李芳、孙丽抵押的房屋折价",
                "优先受偿，被告李芳、被告孙丽承担担保责任后，有权向", "!担保物为限，", "!合计以");
    t.findings = OWNERS("none");
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "尚未决定：房屋的优先受偿权", "!抵押的房屋折价");
    t.answers = "'priority.1':'支持'";
    draft_judgment(t, &d);
    ASSERT_SAYS(&d, "仅就被告李芳享有的份额予以支持", "就被告李芳抵押的房屋中其享有的份额折价",
                "优先受偿，被告李芳承担担保责任后", "对被告孙丽的诉讼请求");
}

static void a_draft_without_amounts_keeps_its_other_orders(void **)
{
    DEFER(drafted_fini) struct drafted d = {0};
    draft_judgment((struct trial){"金额留空", .more_parties = SURETIES, .elements = SECURITY,
                                  .findings = SECURED "," REPAID("2026-01-12", "20000.00"),
                                  .lacks_amounts = true},
                   &d);
    ASSERT_SAYS(&d, "【请补充】判决金额：认定的还款早于", "于2026年1月12日收到还款20,000.00元",
                "尚欠的款项为【请补充】", "转账凭证与原告的账户流水相符", "关于被告李芳的责任",
                "一、", "偿还借款本金【请补充】元", "二、", "以【请补充】元为基数",
                "第一项、第二项确定的债权范围内", "优先受偿", "500,000.00元", "承担连带清偿责任",
                "的其他诉讼请求", "加倍支付", "减半收取计2,965.84元，由【请补充】负担。", "!附表",
                "!已经清偿", "!1970");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_absent_borrower_gets_all_nine_parts),
        cmocka_unit_test(the_other_examples_pass_the_comparison),
        cmocka_unit_test(sureties_answer_as_found),
        cmocka_unit_test(a_draft_without_amounts_keeps_its_other_orders),
        cmocka_unit_test(things_and_estates_limit_the_orders),
        cmocka_unit_test(agents_and_amendments_are_named),
        cmocka_unit_test(interest_above_24_per_cent_needs_a_finding),
        cmocka_unit_test(the_judges_last_word_gives_the_days),
        cmocka_unit_test(a_small_claim_is_short_and_final),
        cmocka_unit_test(every_claim_is_answered),
        cmocka_unit_test(a_limit_is_revolving_only_if_the_complaint_says_so),
        cmocka_unit_test(the_court_does_not_speak_as_the_defendant),
        cmocka_unit_test(an_open_question_grants_nothing),
        cmocka_unit_test(the_answers_fill_the_operative_part),
        cmocka_unit_test(a_guarantor_who_inherits_is_served_in_the_borrowers_place),
        cmocka_unit_test(an_exhibit_is_timely_only_if_that_is_shown),
        cmocka_unit_test(each_owner_of_one_house_answers_once_and_for_his_share),
    };
    RUN_TESTS(tests);
}
