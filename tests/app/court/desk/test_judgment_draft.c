/* The draft of a judgment, read back from its DOCX. With GUZHENG_DRAFTS set to a folder, the test
 * keeps the files there for reading. All people are invented. */
#include "app/court/desk/judgment_draft.h"

#include <stdio.h>

#include "app/court/court_filing_rules.h"
#include "app/court/desk/complaint_service.h"
#include "app/court/desk/decision_orders.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/filing_status.h"
#include "app/court/quoted_json.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

#define BANK "云汀银行股份有限公司青棠支行"
#define FIRM "云汀市禾丰食品有限公司"
/* clang-format off */
#define PERSON(name, number)                                                                       \
    ",{'role':'defendant','type':'person','name':'" name "','id_number':'" number "',"             \
    "'address':'云汀市青棠区槐安路8号','elements':{'gender':'女',"                                 \
    "'birth_date':'1980-05-06','ethnicity':'汉'}}"
#define STEP(day, code, more) ",{'at':'2026-" day "T09:00:00.000+08:00','code':'" code "'" more "}"
#define ON_THE_DAY            ",'when':'2026-12-17T09:00:00+08:00'"
#define HEARD(place, result)                                                                       \
    STEP("12-17", "heard", ON_THE_DAY ",'party':" #place ",'result':" result)
#define HEARING               STEP("11-20", "hearing", ON_THE_DAY) HEARD(1, "'present'")
#define ABSENT(place)         HEARD(place, "'absent','came_on':'2026-12-01','way':'post'")
#define PROCEDURE(way)        STEP("10-12", "accepted", ",'result':'" way "'")
#define FOUND(topic, members) "'topic-" #topic "':{'result':'partly'," members "}"
#define REPAID(on, amount)                                                                         \
    FOUND(5, "'text':'被告提交的转账凭证与原告的账户流水相符','repayments':[{'on':'" on            \
             "','amount':'" amount "'}]")

#define LOAN(rates)                                                                                \
    "{'principal':'300000.00'," rates ",'interest_from':'2026-03-21','maturity':'2026-07-01',"     \
    "'cutoff':'2026-10-01'}"
static const char parties[] =
    "{'role':'plaintiff','type':'organisation','name':'" BANK "','id_number':'91379900MA0000001X',"
    "'address':'云汀市青棠区金融街1号','elements':{'representative':'周明远',"
    "'representative_title':'行长'}},"
    "{'role':'agent','type':'person','name':'于静','id_number':'2','elements':{"
    "'employer':'" BANK "','occupation':'客户经理'}},"
    "{'role':'defendant','type':'organisation','name':'" FIRM "','id_number':'91379900MA0000002Y',"
    "'address':'云汀市青棠区工业路12号','elements':{'representative':'李芳',"
    "'representative_title':'执行董事'}}";
static const char usual_elements[] =
    "{'contract_name':'小微快贷借款合同','contract_number':'XW2025-0701','borrower':'" FIRM "',"
    "'contract_date':'2025-07-01','agreed_amount':'300000.00','lent_amount':'300000.00',"
    "'term_from':'2025-07-01','term_until':'2026-07-01','annual_rate':'4.35',"
    "'penalty_rate':'6.525','repayment_method':'按季计息、到期一次性还本',"
    "'drawdown_date':'2025-07-01','drawdown_amount':'300000.00','principal_paid':'0.00',"
    "'interest_paid':'9533.75','overdue_from':'2026-06-21','principal':'300000.00',"
    "'interest':'8778.04','interest_until':'2026-09-30','interest_until_paid':'是',"
    "'court_fee_claimed':'是','other_claims':'无','day_base':'360',"
    "'penalty_clause':'第四条','compound_clause':'第五条',"
    "'facts_text':'原告依约发放借款300,000.00元。\\n借款人自2026年6月21日起未按约还款。'}";
#define SURETIES                                                                                   \
    PERSON("李芳", "379999198005060021") PERSON("赵敏", "379999198005060048")                      \
    PERSON("孙丽", "379999198005060064")
#define SECURITY                                                                                   \
    "'guarantor':'李芳','guarantee_date':'2025-07-01','guarantee_mode':'连带责任保证',"           \
    "'guarantee_content':'《最高额保证合同》，连带责任保证，最高债权额500,000.00元，"             \
    "保证期间为主债务履行期限届满之日起三年','guarantor.2':'赵敏','guarantee_date.2':'2025-07-01',"\
    "'guarantee_mode.2':'一般保证','guarantee_content.2':'《保证合同》，一般保证，保证期间未约定',"\
    "'collateral':'青棠区槐安路8号房屋','collateral_provider':'孙丽',"                             \
    "'collateral_contract_date':'2025-06-30','collateral_limit':'200000.00',"                      \
    "'collateral_registration':'正式','security_claim':'被告李芳承担连带清偿责任，被告赵敏承担"    \
    "一般保证责任，原告就孙丽提供抵押的青棠区槐安路8号房屋优先受偿'"
#define SECURED                                                                                    \
    "'topic-7':{'result':'proved'},'party-4':{'result':'joint'},'party-5':{'result':'general'},"   \
    "'party-6':{'result':'limited'}"
static const char accelerated[] =
    "{'principal':'120000.00','annual_rate':'3.6','penalty_rate':'5.4','compound_mode':'none',"
    "'interest_from':'2026-06-21','maturity':'2027-01-21','accelerated_on':'2026-09-01',"
    "'schedule':[{'due':'2026-07-21','principal':'30000.00'},{'due':'2026-09-21',"
    "'principal':'30000.00'},{'due':'2026-11-21','principal':'30000.00'}],'cutoff':'2026-10-01'}";
/* clang-format on */

/* NULL stands for the first example: an absent borrower in simple procedure. */
struct trial {
    const char                          *name; /* of the file that is kept */
    const char                          *question, *more_parties, *elements, *steps, *findings;
    const char                          *answer;  /* of the borrower */
    struct claim_payment_split           claimed; /* {0}: all that the question gives */
    struct judge_payment_and_fee_choices choices;
    const char                          *answers; /* to the questions of the draft's page */
    const char                          *signing;
};

enum { DEFENDANTS_MAX = 4 };
struct drafted {
    struct court                       court;
    struct court_filing_rule_versions *rules;
    json_t                            *status, *answer;
    struct submitted_document          paper;
    struct case_defendant              defendants[DEFENDANTS_MAX];
    struct statement_of_defence        answers[DEFENDANTS_MAX];
    struct disputed_issue              issues[TOPIC_COSTS + DEFENDANTS_MAX];
    struct case_dispute                contest;
    struct proposed_judgment           judgment;
    struct buf                         text; /* ends with a NUL */
};

static void drafted_fini(struct drafted *d)
{
    buf_fini(&d->text);
    proposed_judgment_fini(&d->judgment);
    defence_fini(d->answers);
    court_progress_fini(&d->contest.court_case.decoded.status.progress);
    filing_content_fini(&d->contest.court_case.decoded.filing);
    json_decref(d->status);
    json_decref(d->answer);
    court_rules_close(&d->rules);
    *d = (struct drafted){0};
}

static json_t *read_joined(const char *a, const char *b, const char *c)
{
    DEFER(json_unref) json_t *text = json_sprintf("%s%s%s", a, b == NULL ? "" : b, c);
    return read_quoted(json_string_value(text));
}

static void open_suit(const struct trial *t, struct drafted *d)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *roll = json_sprintf("[%s", parties);
    DEFER(json_unref) json_t  *more = read_joined("{", t->elements, "}");
    DEFER(json_unref)
    json_t *line = json_pack("{s:s, s:o, s:o, s:o}", "cause", "金融借款合同纠纷", "participants",
                             read_joined(json_string_value(roll), t->more_parties, "]"), "elements",
                             read_quoted(usual_elements), "evidence",
                             read_quoted("[{'number':1,'name':'借款合同'}]"));
    struct case_with_defendants *c = &d->contest.court_case;
    assert_int_equal(json_object_update(json_object_get(line, "elements"), more), 0);
    assert_ok(filing_content_decode(line, &c->decoded.filing));
    assert_ok(court_rules_open("", &d->rules, &why));
    d->court.rules = d->rules;
    d->status = read_joined("{'state':'accepted','docket':[{'code':'received'}",
                            t->steps ? t->steps : PROCEDURE("simple") HEARING ABSENT(3), "]}");
    assert_ok(filing_status_decode_case_progress(d->status, c->decoded.filing.participants_json,
                                                 &c->decoded.status.progress));
    c->desk = (struct court_staff_context){&d->court, .user.person = "钟衡"};
    c->suit = (struct filing_row){.state = COURT_ACCEPTED, .court = "鲁9902"};
    c->decoded.today = (struct date){2026, 12, 17};
    c->decoded.status.received_on = (struct date){2026, 10, 9};
    c->decoded.status.case_number = "（2026）鲁9902民初1234号";
    c->decoded.filing.amount = "308778.04";
    strcpy(c->court_name, "云汀市青棠区人民法院");
}

static void list_issues(const struct trial *t, struct drafted *d)
{
    static const char *const titles[] = {
        "合同签订", "借款发放",      "借款期限、还款方式和提前到期",
        "借款利率", "还款和逾期",    "欠款金额",
        "担保",     "费用和其他事项"};
    struct case_dispute *c = &d->contest;
    c->issues = d->issues;
    c->answers = d->answers;
    c->court_case.defendants = d->defendants;
    for (int topic = TOPIC_CONTRACT; topic <= TOPIC_COSTS; topic++) {
        struct disputed_issue *issue = &d->issues[c->issues_n++];
        *issue = (struct disputed_issue){ISSUE_TOPIC, .number = topic};
        (void)snprintf(issue->key, sizeof issue->key, "topic-%d", topic);
        (void)snprintf(issue->title, sizeof issue->title, "%s", titles[topic - 1]);
    }
    POOL_EACH(p, c->court_case.decoded.filing.parties) {
        if (p->role != CASE_DEFENDANT) continue;
        d->defendants[c->court_case.defendants_n++] =
            (struct case_defendant){p->position, p, p->name, .id_number = p->id_number};
        if (!court_case_has_party(&c->court_case.decoded.status.progress, p->position)) continue;
        struct disputed_issue *issue = &d->issues[c->issues_n++];
        *issue = (struct disputed_issue){ISSUE_LIABILITY, .number = p->position};
        (void)snprintf(issue->key, sizeof issue->key, "party-%d", p->position);
    }
    if (t->answer == NULL) return;
    d->answer = read_quoted(t->answer);
    d->paper = (struct submitted_document){
        .machine_state = {.kind = PARTY_PAPER_ANSWER, .received_on = {2026, 12, 5}},
        .content.answer = d->answer};
    d->defendants->papers = &d->paper;
    d->defendants->papers_n = 1;
    assert_ok(defence_decode(d->answer, d->answers));
}

/* Where the judge has found nothing, the assertion is upheld and the defendant is a debtor. */
static void decide(const struct trial *t, struct drafted *d)
{
    const struct case_dispute     *c = &d->contest;
    struct case_award_calculation *a = &d->judgment.award;
    DEFER(json_unref)
    json_t *question = read_quoted(
        t->question ? t->question : LOAN("'annual_rate':'4.35','penalty_rate':'6.525'"));
    DEFER(recalculated_claim_fini) struct recalculated_claim recorded = {0};
    struct claimed_sums claimed = {.claims_interest_until_paid = true};
    *a = (struct case_award_calculation){
        c, .findings = {read_joined("{", t->findings, "}"), .choices = t->choices},
        .outcomes = calloc(c->issues_n, sizeof *a->outcomes),
        .parties = calloc(DEFENDANTS_MAX, sizeof *a->parties), .has_claim = true};
    struct award_decision_input in = {&a->claim, .parties = a->parties};
    assert_ok(json_add_text(question, &a->calculation_input));
    assert_ok(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &claimed,
                                              &(struct judge_findings_of_fact){0}, &recorded));
    claimed.parts = t->claimed.principal > 0
                        ? t->claimed
                        : claim_result_amounts_by_component(&recorded.calculated);
    claimed.total = claim_payment_split_total(claimed.parts);
    const struct judge_findings_of_fact facts =
        findings_to_calculation_inputs(c, &a->findings, &a->compared.repayment_review.repayments);
    assert_ok(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &claimed, &facts,
                                              &a->claim));
    for (size_t i = 0; i < c->issues_n; i++) {
        const struct issue_finding found = findings_decode_for_issue(&a->findings, &c->issues[i]);
        a->outcomes[i].result = found.result == RESULT_ABSENT ? RESULT_PROVED : found.result;
        if (c->issues[i].kind == ISSUE_LIABILITY)
            a->parties[in.parties_n++] = defendant_liability_as_found_by_judge(
                c, case_defendant_at_position(&c->court_case, c->issues[i].number),
                found.result == RESULT_ABSENT ? LIABLE_DEBTOR : found.liability);
    }
    in.procedure = docket_find_last_entry(&c->court_case.decoded.status.progress.docket,
                                          DOCKET_BIT(ACCEPTED), 0)
                       ->result;
    award_compute_amounts_and_fee(&in, &a->award);
    assert_ok(proposed_judgment_derive_operative_part(&d->judgment));
    assert_true(d->judgment.has_operative_part);
    d->judgment.is_ready = true;
}

static void derive_again(struct proposed_judgment *j)
{
    j->questions.n = j->collateral.n = 0;
    assert_ok(proposed_judgment_derive_operative_part(j));
}

static enum gz_err answer_questions(const char *answers, struct proposed_judgment *j)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *body = read_joined("{", answers, "}");
    json_t                    *stored = NULL;
    TRY(judgment_questions_read(&j->questions, body, &stored, &why));
    json_decref(j->award.findings.answers);
    j->award.findings.answers = stored;
    derive_again(j);
    return GZ_OK;
}

/* The ZIP is not packed, so the document's XML can be read in place. */
static void read_docx(struct bytes file, struct buf *out)
{
    const char *at = memmem(file.p, file.n, "<w:body>", strlen("<w:body>"));
    assert_non_null(at);
    while (strncmp(at, "</w:body>", strlen("</w:body>")) != 0) {
        if (strncmp(at, "</w:p>", strlen("</w:p>")) == 0) assert_ok(buf_add_byte(out, '\n'));
        if (*at == '<') at = strchr(at, '>');
        else assert_ok(buf_add_byte(out, (uint8_t)*at));
        at++;
    }
    assert_ok(buf_add_byte(out, 0));
}

static void keep_file(const char *name, struct bytes file)
{
    char path[4096];
    if (name == NULL || getenv("GUZHENG_DRAFTS") == NULL) return;
    (void)snprintf(path, sizeof path, "%s/%s.docx", getenv("GUZHENG_DRAFTS"), name);
    FILE *kept = fopen(path, "wb");
    assert_non_null(kept);
    assert_int_equal(fwrite(file.p, 1, file.n, kept), file.n);
    assert_int_equal(fclose(kept), 0);
}

static enum orders_verdict compare(const struct drafted *d)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct orders_comparison            result;
    assert_ok(decision_orders_compare(&d->contest.court_case, &d->judgment.operative_part,
                                      (struct bytes){d->text.p, d->text.n - 1}, &pool, &result));
    return result.verdict;
}

/* Every draft must pass the comparison with its own operative part. */
static void draft(struct trial t, struct drafted *d)
{
    DEFER(buf_fini) struct buf file = {0}, why = {0};
    drafted_fini(d);
    open_suit(&t, d);
    list_issues(&t, d);
    decide(&t, d);
    if (t.answers != NULL) assert_ok(answer_questions(t.answers, &d->judgment));
    DEFER(judgment_signing_fini) struct judgment_signing signing = {0};
    DEFER(json_unref)
    json_t *body = read_joined("{'on':'2026-12-20','clerk':'安然'", t.signing, "}");
    assert_ok(judgment_signing_read(body, (struct date){2026, 12, 31}, &signing, &why));
    assert_ok(judgment_draft_write_signed(&d->judgment, t.signing == NULL ? NULL : &signing, &file,
                                          &(bool){false}, &why));
    keep_file(t.name, buf_bytes(&file));
    read_docx(buf_bytes(&file), &d->text);
    if (compare(d) != ORDERS_EQUAL) fail_msg("the comparison fails on %s", d->text.p);
}

/* The phrases must occur in this order. One that begins with ! must not occur at all. */
#define ASSERT_SAYS(d, ...) assert_phrases(d, (const char *const[]){__VA_ARGS__, NULL})
static void assert_phrases(const struct drafted *d, const char *const *phrases)
{
    const char *text = (const char *)d->text.p, *at = text;
    for (; *phrases != NULL; phrases++) {
        const bool  is_barred = **phrases == '!';
        const char *found = is_barred ? strstr(text, *phrases + 1) : strstr(at, *phrases);
        if ((found != NULL) == is_barred) {
            (void)fputs(text, stderr);
            fail_msg("wrong: %s", *phrases);
        }
        if (!is_barred) at = found;
    }
}

static void an_absent_borrower_gets_all_nine_parts(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    (void)state;
    draft((struct trial){.name = "absent-borrower"}, &d);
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
    assert_int_equal(compare(&d), ORDERS_DIFFER);
}

static void the_other_examples_pass_the_comparison(void **state)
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
    (void)state;
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        draft(examples[i].trial, &d);
        ASSERT_SAYS(&d, "判决如下", examples[i].order, examples[i].fee);
    }
}

static void sureties_answer_as_found(void **state)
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
    (void)state;
    draft(t, &d);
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
    draft(t, &d);
    ASSERT_SAYS(&d, "原告撤回对孙丽的起诉", "签名不是本人所签\n鉴定意见可以采信。",
                "关于被告赵敏的责任。【请补充】", "三、驳回原告" BANK "对被告李芳的诉讼请求；",
                "由被告" FIRM "负担", "!被告：孙丽", "!追偿", "!第六百九十一条", "!有权在");
    assert_int_equal(d.judgment.operative_part.liable.n, 3);

    t.name = "borrower-not-sued";
    t.steps = PROCEDURE("simple") STEP("11-03", "dropped", ",'party':3") HEARING;
    t.findings = SECURED;
    draft(t, &d);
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

static void things_and_estates_limit_the_orders(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    struct trial t = {"things-and-heir", .more_parties = SURETIES, .elements = things_and_heir,
                      .answers = "'max.4':'500000'",
                      .findings = "'party-4':{'result':'joint'},'party-5':{'result':'limited'},"
                                  "'party-6':{'result':'limited'}"};
    (void)state;
    draft(t, &d);
    ASSERT_SAYS(&d, "关于保证期间，【请补充】", "保证人承担责任的顺序，【请补充】",
                "第四百二十五条", "第一千一百六十一条",
                "被告孙丽（在所得遗产实际价值范围内）于本判决", "质押的存单",
                "合计以250,000.00元为限", "被告李芳在最高债权额500,000.00元范围内", "!驳回");
    t.name = t.answers = NULL;
    t.findings = "'topic-7':{'result':'not_proved','text':'未交付'},'party-4':{'result':'none'},"
                 "'party-5':{'result':'none'},'party-6':{'result':'limited'}";
    draft(t, &d);
    ASSERT_SAYS(&d, "原告就存单优先受偿的请求，本院不予支持", "三、驳回", "!有权在");
}

static void agents_and_amendments_are_named(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    DEFER(buf_fini) struct buf         file = {0}, why = {0};
    (void)state;
    draft((struct trial){.answer = "{'rows':{'B1':{'agrees':true}},'grounds':'利率过高'}"}, &d);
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
    DEFER(json_unref)
    json_t *checks = read_quoted("[{'at':'/elements/annual_rate','result':'matches'}]");
    struct case_award_calculation *a = &d->judgment.award;
    issue_outcomes_determine(&(struct inputs_for_deciding_issues){&d->contest, &a->evidence,
                                                                  &a->findings, checks, &a->claim,
                                                                  &a->compared.repayment_review},
                             a->outcomes);
    return a->outcomes[TOPIC_RATE - TOPIC_CONTRACT];
}

static void interest_above_24_per_cent_needs_a_finding(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    struct trial t = {.question = LOAN("'annual_rate':'18','penalty_rate':'27'")};
    (void)state;
    draft((struct trial){0}, &d);
    assert_int_equal(find_rate_outcome(&d).source, OUTCOME_PROPOSED);
    draft(t, &d);
    assert_int_equal(find_rate_outcome(&d).source, OUTCOME_OPEN);
    ASSERT_SAYS(&d, "是否调整，【请补充】");
    t.findings = "'topic-4':{'result':'proved','text':'被告未请求调减'}";
    draft(t, &d);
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
        draft(cases[i].trial, &d);
        assert_int_equal(d.judgment.operative_part.days_to_pay, cases[i].days);
    }
}

static void a_small_claim_is_short_and_final(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    (void)state;
    draft((struct trial){"small-claim", .steps = PROCEDURE("small") HEARING ABSENT(3),
                         .choices = {true, 15, 100000, 593167, true}},
          &d);
    ASSERT_SAYS(&d, "小额诉讼程序", "第一百六十五条", "十五日内向原告", "负担2,465.84元",
                "负担500.00元", "直接向原告支付", "本判决为终审判决。", "!上诉", "!事实和理由");
    assert_true(d.judgment.operative_part.days_to_pay == 15 &&
                d.judgment.operative_part.is_fee_paid_to_plaintiff);
}

static void every_claim_is_answered(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    (void)state;
    draft((struct trial){"rejected-acceleration", accelerated,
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
    draft((struct trial){.elements = "'other_claims':'被告登报道歉','termination':'是'",
                         .steps = PROCEDURE("simple")},
          &d);
    ASSERT_SAYS(&d, "于【请补充】公开开庭", "到庭情况：【请补充】", "判决如下", "三、解除", "!四、",
                "!第一百四十七条");
    draft((struct trial){"dismissed",
                         .findings = "'party-3':{'result':'none','text':'已过诉讼时效'}"},
          &d);
    ASSERT_SAYS(&d, "判决如下：\n驳回原告" BANK "的诉讼请求。", "由原告" BANK "负担。",
                "!第二百六十四条", "!利息计算表");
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

static void an_open_question_grants_nothing(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    const struct operative_part       *p = &d.judgment.operative_part;
    (void)state;
    draft((struct trial){0}, &d);
    assert_int_equal(d.judgment.questions.n, 0);
    draft(doubtful, &d);
    ASSERT_SAYS(&d, "草稿【尚未决定：李芳的最高额、一年的计息天数、存单的优先受偿权、解除合同、"
                    "其他判项、保全费、公告费。");
    assert_null(operative_part_find_liable_party(p, 4));
    assert_true(p->priorities.n == 0 && !p->terminates_contract && p->fee_total == 593167);
    assert_int_equal(answer_questions("'max.4':'1','max_principal.4':'2'", &d.judgment),
                     GZ_MALFORMED);
    assert_int_equal(answer_questions("'day_base':'366'", &d.judgment), GZ_MALFORMED);
    assert_int_equal(answer_questions("'priority.2':'支持'", &d.judgment), GZ_MALFORMED);
}

static void the_answers_fill_the_operative_part(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};
    const struct operative_part       *p = &d.judgment.operative_part;
    struct trial                       t = doubtful;
    (void)state;
    t.answers = "'max.4':'0','priority.1':'不予支持','termination':'不予支持','other':'无'";
    draft(t, &d);
    ASSERT_SAYS(&d, "解除合同的请求，本院不予支持", "优先受偿的请求，本院不予支持", "!的顺序");
    assert_true(p->dismisses_rest && !p->priorities.all->is_granted && p->other[0] == 0);
    assert_int_equal(operative_part_find_liable_party(p, 4)->limit, 0);

    t.answers =
        "'max_principal.4':'500000','day_base':'365','priority.1':'支持',"
        "'termination':'支持','other':'被告李芳交还证书。\\n注销登记。','fee_preservation':'2000',"
        "'fee_publication':'260'";
    draft(t, &d);
    ASSERT_SAYS(&d, "【尚未决定：实现担保的顺序。", "解除合同的请求，本院予以支持",
                "第三百九十二条");
    assert_int_equal(d.judgment.award.award.day_base, 365); /* for the appended sheet */
    assert_true(operative_part_find_liable_party(p, 4)->is_principal_limit);
    assert_true(p->day_base == 365 && p->terminates_contract && p->priorities.all->is_granted);
    assert_true(p->preservation_fee == 200000 && p->publication_fee == 26000);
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
    draft(t, &d);
    ASSERT_SAYS(&d, "判决如下", "就李芳、孙丽抵押的房屋折价",
                "优先受偿，被告李芳、被告孙丽承担担保责任后，有权向", "!担保物为限，", "!合计以");
    t.findings = OWNERS("none");
    draft(t, &d);
    ASSERT_SAYS(&d, "尚未决定：房屋的优先受偿权", "!抵押的房屋折价");
    t.answers = "'priority.1':'支持'";
    draft(t, &d);
    ASSERT_SAYS(&d, "仅就被告李芳享有的份额予以支持", "就被告李芳抵押的房屋中其享有的份额折价",
                "优先受偿，被告李芳承担担保责任后", "对被告孙丽的诉讼请求");
}

static void the_facts_carry_each_order(void **state)
{
#define CALLED "'early_maturity':'是','acceleration_notice_date':'2026-09-01'"
#define COSTS  "'costs':'8000.00','costs_detail':'律师费8,000.00元'"
    DEFER(drafted_fini) struct drafted d = {0};

    struct trial t = {"final-costs", .claimed = {800000, 369750, 500250, 7804, 30000000},
                      .elements = COSTS ",'costs_clause':'第九条'",
                      .findings = FOUND(8, "'text':'酌定','costs':'3000.00'"), .signing = ""};
    (void)state;
    draft(t, &d);
    ASSERT_SAYS(&d, "认定事实", "对未按期支付的利息计收复利（第五条）",
                "费用由借款人负担（第九条）", "支出律师费8,000.00元", "本院认为",
                "计收复利，有合同依据", "!草稿");
    t.name = NULL;
    t.elements = COSTS;
    draft(t, &d);
    ASSERT_SAYS(&d, "草稿", "费用由借款人负担（【请补充】）");
    t = (struct trial){"final-accelerated", accelerated,
                       .elements = CALLED ",'acceleration_clause':'第六条'", .signing = ""};
    draft(t, &d);
    ASSERT_SAYS(&d, "认定事实", "提前到期（第六条）",
                "通知于2026年9月1日送达借款人。借款于2026年9月1日提前到期", "本院认为", "!草稿",
                "!第五条");
    t.name = NULL;
    t.elements = "'acceleration_clause':'第六条','acceleration_notice_date':'2026-09-02'";
    draft(t, &d);
    ASSERT_SAYS(&d, "草稿", "通知于【请补充】送达");
    t.elements = CALLED;
    t.findings = "'topic-3':{'result':'not_proved','text':'回执上没有签名'}";
    draft(t, &d);
    ASSERT_SAYS(&d, "原告主张，其已宣布借款提前到期，通知于2026年9月1日", "!通知已经送达");
}

static void the_order_of_recourse_is_found_reasoned_and_ordered(void **state)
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
    (void)state;
    draft(t, &d);
    ASSERT_SAYS(&d, "为上述借款提供连带责任保证", "当事人未就实现担保的顺序", "本院认为",
                "被告李芳应当就借款人的担保物清偿后仍不足的部分", "\n被告李芳未到庭",
                "第三百九十二条", "判决如下", "清偿后仍不足的部分承担连带", "!草稿");
    t.name = NULL;
    t.answers = "'recourse':'no'";
    draft(t, &d);
    ASSERT_SAYS(&d, "当事人约定，原告可以不先", "本院认为", "第三百九十二条", "!不足");
}

static void a_final_text_names_only_who_is_known(void **state)
{
    DEFER(drafted_fini) struct drafted d = {0};

    struct trial t = {.more_parties =
                          ",{'role':'agent','type':'person','name':'韩律','id_number':'9'}",
                      .steps = PROCEDURE("ordinary") HEARING ABSENT(3),
                      .signing = ""};
    (void)state;
    draft(t, &d);
    ASSERT_SAYS(&d, "草稿", "由【请补充】审理", BANK "到庭参加", "!合议庭");
    t.signing = ",'sits_alone':true,'attendees':'韩律'";
    draft(t, &d);
    ASSERT_SAYS(&d, "独任审理", "的委托诉讼代理人韩律到庭",
                "审　判　员　　钟衡\n二〇二六年十二月二十日\n书　记　员　　安然", "!草稿", "!＿");
}

static void a_text_that_an_appeal_would_overturn_stays_a_draft(void **state)
{
#define THING(claim)                                                                               \
    "'collateral':'存单','collateral_provider':'" FIRM "','collateral_registration':'无',"        \
    "'security_claim':'就" FIRM claim "的存单优先受偿'"
#define TOO_LATE "{'rows':{},'grounds':'已过诉讼时效'}"
#define FAR_AWAY                                                                                   \
    .more_parties = ",{'role':'defendant','type':'person','name':'李芳','id_number':'3',"        \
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
        draft(t, &d);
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
        cmocka_unit_test(an_absent_borrower_gets_all_nine_parts),
        cmocka_unit_test(the_other_examples_pass_the_comparison),
        cmocka_unit_test(sureties_answer_as_found),
        cmocka_unit_test(a_guarantor_who_inherits_is_served_in_the_borrowers_place),
        cmocka_unit_test(each_owner_of_one_house_answers_once_and_for_his_share),
        cmocka_unit_test(things_and_estates_limit_the_orders),
        cmocka_unit_test(agents_and_amendments_are_named),
        cmocka_unit_test(interest_above_24_per_cent_needs_a_finding),
        cmocka_unit_test(the_judges_last_word_gives_the_days),
        cmocka_unit_test(a_small_claim_is_short_and_final),
        cmocka_unit_test(the_facts_carry_each_order),
        cmocka_unit_test(the_order_of_recourse_is_found_reasoned_and_ordered),
        cmocka_unit_test(a_final_text_names_only_who_is_known),
        cmocka_unit_test(a_text_that_an_appeal_would_overturn_stays_a_draft),
        cmocka_unit_test(every_claim_is_answered),
        cmocka_unit_test(an_open_question_grants_nothing),
        cmocka_unit_test(the_answers_fill_the_operative_part),
    };
    RUN_TESTS(tests);
}
