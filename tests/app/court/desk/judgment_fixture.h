/* A trial, and the draft of its judgment as read back from the DOCX. With GUZHENG_DRAFTS set to a
 * folder, the files are kept there for reading. All people are invented. */
#pragma once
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
    bool                                 lacks_amounts;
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

static inline void drafted_fini(struct drafted *d)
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

static inline json_t *read_joined(const char *a, const char *b, const char *c)
{
    DEFER(json_unref) json_t *text = json_sprintf("%s%s%s", a, b == NULL ? "" : b, c);
    return read_quoted(json_string_value(text));
}

static inline void open_suit(const struct trial *t, struct drafted *d)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *roll = json_sprintf("[%s", parties);
    DEFER(json_unref) json_t  *more = read_joined("{", t->elements, "}");
    DEFER(json_unref) json_t  *line = json_pack(
        "{s:s, s:o, s:o, s:o}", "cause", "金融借款合同纠纷", "participants",
        read_joined(json_string_value(roll), t->more_parties, "]"), "elements",
        read_quoted(usual_elements), "evidence", read_quoted("[{'number':1,'name':'借款合同'}]"));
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

static inline void list_issues(const struct trial *t, struct drafted *d)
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
static inline void decide_trial(const struct trial *t, struct drafted *d)
{
    const struct case_dispute     *c = &d->contest;
    struct case_award_calculation *a = &d->judgment.award;
    DEFER(json_unref) json_t      *question = read_quoted(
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
    assert_true(d->judgment.has_operative_part != t->lacks_amounts);
    d->judgment.is_ready = !t->lacks_amounts;
    d->judgment.is_ready_but_for_amounts = t->lacks_amounts;
}

static inline void derive_again(struct proposed_judgment *j)
{
    j->questions.n = j->collateral.n = 0;
    assert_ok(proposed_judgment_derive_operative_part(j));
}

static inline enum gz_err answer_questions(const char *answers, struct proposed_judgment *j)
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
static inline void read_docx(struct bytes file, struct buf *out)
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

static inline void keep_file(const char *name, struct bytes file)
{
    char path[4096];
    if (name == NULL || getenv("GUZHENG_DRAFTS") == NULL) return;
    (void)snprintf(path, sizeof path, "%s/%s.docx", getenv("GUZHENG_DRAFTS"), name);
    FILE *kept = fopen(path, "wb");
    assert_non_null(kept);
    assert_int_equal(fwrite(file.p, 1, file.n, kept), file.n);
    assert_int_equal(fclose(kept), 0);
}

static inline enum orders_verdict compare_with_orders(const struct drafted *d)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct orders_comparison            result;
    assert_ok(decision_orders_compare(&d->contest.court_case, &d->judgment.operative_part,
                                      (struct bytes){d->text.p, d->text.n - 1}, &pool, &result));
    return result.verdict;
}

/* Every draft that has its amounts must pass the comparison with its own operative part. */
static inline void draft_judgment(struct trial t, struct drafted *d)
{
    DEFER(buf_fini) struct buf file = {0}, why = {0};
    drafted_fini(d);
    open_suit(&t, d);
    list_issues(&t, d);
    decide_trial(&t, d);
    if (t.answers != NULL) assert_ok(answer_questions(t.answers, &d->judgment));
    DEFER(judgment_signing_fini) struct judgment_signing signing = {0};
    DEFER(json_unref) json_t                            *body =
        read_joined("{'on':'2026-12-20','clerk':'安然'", t.signing, "}");
    assert_ok(judgment_signing_read(body, (struct date){2026, 12, 31}, &signing, &why));
    assert_ok(t.signing == NULL ? judgment_draft_write(&d->judgment, &file, &why)
                                : judgment_draft_write_signed(&d->judgment, &signing, &file,
                                                              &(bool){false}, &why));
    keep_file(t.name, buf_bytes(&file));
    read_docx(buf_bytes(&file), &d->text);
    if ((compare_with_orders(d) == ORDERS_EQUAL) == t.lacks_amounts)
        fail_msg("the comparison fails on %s", d->text.p);
}

/* The phrases must occur in this order. One that begins with ! must not occur at all. */
#define ASSERT_SAYS(d, ...) assert_phrases(d, (const char *const[]){__VA_ARGS__, NULL})
static inline void assert_phrases(const struct drafted *d, const char *const *phrases)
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
