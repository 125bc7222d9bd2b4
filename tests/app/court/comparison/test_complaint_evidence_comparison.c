/* A complaint beside its evidence: what is forged differs, what is not disclosed never matches. */
#include "app/court/comparison/complaint_evidence_comparison.h"

#include "app/court/filing_json_helpers.h"
#include "app/loan/claim_from_disclosed_records.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "app/court/quoted_json.h"
#include "never_says.h"

#define CONTRACT                                                                                   \
    "'id':'c','seq':2,'kind':'loan.contract','kind_label':'借款合同','fields':{"               \
    "'contract_no':'HT-1','borrower.name':'恒润五金店','borrower.credit_code':'92X',"         \
    "'amount':'100000.00','rate':'4.60','penalty_rate':'6.90','term.end':'2026-07-01',"            \
    "'term.start':'2026-01-01','borrower.id_number':'11',"                                         \
    "'repayment_method':'利随本清','guarantor.name':'罗春燕',"                              \
    "'occurred_at':'2025-12-31T16:30:00Z'}"
static const char evidence_text[] =
    "[{'number':1,'id':'l','seq':1,'kind':'image.recognition','fields':{'contract_no':'HT-1',"
    "'image_kind':'营业执照','read.name':'恒润五金店','read.credit_code':'92X'}},"
    "{'number':2," CONTRACT "},"
    "{'number':3,'fixing':{'basis':{'checked':true}},'records':[{" CONTRACT "},"
    "{'id':'d','seq':3,'kind':'loan.drawdown','fields':{'contract_no':'HT-1','note_no':'JJ-1',"
    "'amount':'100000.00','rate':'4.60','term.end':'2026-07-01',"
    "'occurred_at':'2026-01-01T10:00:00+08:00'}}]}]";
/* By hand: 181 days at 4.6 %, then 30 days at 6.9 % of principal and of that interest. */
static const char line_text[] =
    "{'participants':[{'role':'defendant','type':'organisation','name':'恒润五金店',"
    "'id_number':'92x'},{'role':'defendant','type':'person','name':'罗春燕','id_number':'37'}],"
    "'elements':{'contract_number':'HT-1','contract_date':'2026-01-01','agreed_amount':'100000.00',"
    "'lent_amount':'100000.00','term_until':'2026-07-01','annual_rate':'4.6','penalty_rate':'6.9',"
    "'guarantor':'罗春燕','interest_until':'2026-07-30','principal':'100000.00',"
    "'term_interest':'2312.78','penalty_interest':'575.00','compound_interest':'13.30'}}";

static json_t                          *line, *evidence, *delivered;
static struct loan_records_completeness standing;

static int read_suit(void **state)
{
    (void)state;
    line = read_quoted(line_text);
    evidence = read_quoted(evidence_text);
    return 0;
}

static int free_suit(void **state)
{
    (void)state;
    json_decref(line);
    json_decref(evidence);
    json_decref(delivered);
    delivered = NULL;
    standing = (struct loan_records_completeness){0};
    return 0;
}

static void set_text(json_t *object, const char *name, const char *text)
{
    assert_int_equal(json_object_set_new(object, name, json_string(text)), 0);
}

static void set_element(const char *name, const char *text)
{
    set_text(json_object_get(line, "elements"), name, text);
}

static json_t *cited_records(void)
{
    return json_object_get(json_array_get(evidence, 2), "records");
}

static void compare_filing(struct complaint_comparison_outcome *out)
{
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence proved = {0};
    DEFER(loan_records_fini)
    struct sued_loan_records_and_completeness held = {.completeness = standing};
    assert_ok(proved_records_from_evidence(evidence, &proved));
    assert_ok(proved_records_from_json_array(delivered, &held.counted));
    assert_ok(comparison_run_all_checks(
        &(struct complaint_comparison_input){line, &proved, &held, claim_from_disclosed_records},
        out));
}

/* The rows with this result, each followed by a blank. */
static void assert_rows(const char *result, const char *wanted)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    compare_filing(&compared);
    JSON_EACH(check, compared.checks)
        if (json_member_is(check, "result", result))
            assert_ok(buf_add_all(&found, json_member_str(check, "what"), " "));
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, wanted);
}

static void an_honest_suit_matches(void **state)
{
    (void)state;
    assert_rows("differs", "");
    assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 还款记录完整性 ");
}

/* "unchecked warn": result and tone of the row with this name. "": there is none. */
static void assert_row(const char *what, const char *wanted)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    char                                                                         found[64] = "";
    compare_filing(&compared);
    const json_t *row = find_json_row_by_field(compared.checks, "what", what);
    if (row != NULL)
        (void)snprintf(found, sizeof found, "%s %s", json_member_str(row, "result"),
                       json_member_str(row, "tone"));
    assert_string_equal(found, wanted);
}

static void add_check(int seq, const char *number, const char *result)
{
    char text[512];
    (void)snprintf(
        text, sizeof text,
        "{'id':'k%d','seq':%d,'kind':'identity.check','fields':{'subject.id_number':'%s',"
        "'occasion':'签署借款合同','result':'%s'}}",
        seq, seq, number, result);
    json_array_append_new(cited_records(), read_quoted(text));
}

static void who_signed_always_has_a_row(void **state)
{
    (void)state;
    assert_row("借款人本人签署", "unchecked wait");
    add_check(10, "37", "通过");
    assert_row("借款人本人签署", "unchecked wait");
    add_check(11, "11", "通过");
    assert_row("借款人本人签署", "matches ok");
    add_check(12, "11", "不通过");
    assert_row("借款人本人签署", "unchecked warn");
    assert_row("其他签署人的身份核验", "");
    add_check(13, "37", "不通过");
    assert_row("其他签署人的身份核验", "unchecked warn");
}

static void add_call(int number, const char *id, const char *file, const char *delivery)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{'number':%d,'id':'%s','seq':9,'file':'%s','kind':'loan.notice','fields':{"
                   "'notice_kind':'宣布提前到期','delivery':'%s',"
                   "'delivered_at':'2026-05-06T10:00:00+08:00'}}",
                   number, id, file, delivery);
    json_array_append_new(evidence, read_quoted(text));
}

static void a_delivery_matches_only_with_its_receipt(void **state)
{
    static const char what[] = "提前到期通知的送达";
    (void)state;
    assert_row(what, "");
    set_element("early_maturity", "是");
    set_element("facts_text", "原告宣布借款提前到期，通知于2026年5月6日送达。");
    assert_row(what, "unchecked wait");
    add_call(4, "n", "file/1", "已签收");
    assert_row(what, "unchecked wait");
    add_call(5, "n", "file/2", "已签收");
    assert_row(what, "matches ok");
    add_call(6, "m", "file/1", "未送达");
    assert_row(what, "unchecked warn");
    set_element("facts_text", "提前到期通知于2026年4月6日送达。");
    assert_row(what, "differs bad");
}

static json_t *fields_of_item(size_t place)
{
    return json_object_get(json_array_get(evidence, place), "fields");
}

static void a_guarantors_receipt_is_not_the_borrowers(void **state)
{
    (void)state;
    set_element("early_maturity", "是");
    set_element("facts_text", "提前到期通知于2026年5月6日送达。");
    add_call(4, "g", "file/2", "已签收");
    set_text(fields_of_item(3), "party.name", "罗春燕");
    assert_row("提前到期通知的送达", "unchecked wait");
    add_call(5, "n", "file/2", "已签收");
    set_text(fields_of_item(4), "party.name", "恒润五金店");
    assert_row("提前到期通知的送达", "matches ok");
}

static void replace_time_by_day(json_t *fields, const char *time, const char *name, const char *day)
{
    assert_int_equal(json_object_del(fields, time), 0);
    set_text(fields, name, day);
}

static void records_with_a_day_alone_are_compared(void **state)
{
    replace_time_by_day(fields_of_item(1), "occurred_at", "occurred_on", "2026-01-01");
    for (size_t i = 0; i < 2; i++)
        replace_time_by_day(json_object_get(json_array_get(cited_records(), i), "fields"),
                            "occurred_at", "occurred_on", "2026-01-01");
    an_honest_suit_matches(state);
    set_element("contract_date", "2026-01-02");
    assert_rows("differs", "签订日期 ");
    set_element("early_maturity", "是");
    set_element("facts_text", "提前到期通知于2026年5月6日送达。");
    add_call(4, "n", "file/2", "已签收");
    replace_time_by_day(fields_of_item(3), "delivered_at", "delivered_on", "2026-05-06");
    assert_row("提前到期通知的送达", "matches ok");
}

static void another_shop_differs(void **state)
{
    json_t *shop = json_array_get(json_object_get(line, "participants"), 0);
    (void)state;
    set_text(shop, "id_number", "92Y");
    /* A defendant with the name of the licence and another shop's number. */
    NEVER_SAYS("相符", assert_rows("differs", "名称、号码（被告一） 借款人是否列为被告 "));
    set_text(shop, "name", "鑫源便利店");
    assert_rows("differs", "名称、号码（被告一） 借款人是否列为被告 ");
}

static void forged_terms_and_sums_differ(void **state)
{
    (void)state;
    set_element("penalty_interest", "20575.00");
    set_element("penalty_rate.2", "36");
    set_element("term_until", "2026-06-01");
    /* Penalty interest that is 20,000 higher than the records give. */
    NEVER_SAYS("本院重算", assert_rows("differs", "罚息 到期日 罚息年利率（%） "));
}

/* The complaint's costs are what the repayment has left of them, so it must not count twice. */
static void a_repayment_may_have_gone_to_the_costs(void **state)
{
    (void)state;
    json_array_append_new(
        cited_records(),
        read_quoted("{'id':'r','seq':4,'kind':'loan.repayment','fields':{'contract_no':'HT-1',"
                    "'note_no':'JJ-1','principal':'0.00','interest':'1000.00','penalty':'0.00',"
                    "'occurred_at':'2026-07-10T10:00:00+08:00'}}"));
    set_text(line, "amount", "109901.08");
    set_element("costs", "7000.00");
    assert_rows("differs", "期内利息 复利 ");
    set_element("costs_detail", "律师费7,500.00元、2026年的公证费500.00元");
    assert_rows("differs", "");
}

static void a_repayment_and_a_correction_count(void **state)
{
    (void)state;
    json_array_append_new(
        cited_records(),
        read_quoted("{'id':'x','seq':5,'kind':'evidence.correction','corrects':'c','fields':{"
                    "'contract_no':'HT-1','field':'合同金额','value':'120000.00'}}"));
    assert_rows("differs", "合同金额 ");
    set_element("agreed_amount", "120000.00");
    json_array_append_new(
        cited_records(),
        read_quoted("{'id':'r','seq':4,'kind':'loan.repayment','fields':{'contract_no':'HT-1',"
                    "'note_no':'JJ-1','principal':'5000.00','interest':'2312.78','penalty':'0.00',"
                    "'occurred_at':'2026-07-01T10:00:00+08:00'}}"));
    assert_rows("differs", "本金 期内利息 罚息 复利 ");
}

/* By hand: after two days of grace 183 days at 4 %, then 28 days at 6 % of 99,000. */
static void the_court_counts_by_the_banks_rules(void **state)
{
    static const char *const more[] = {
        "{'id':'s','seq':4,'kind':'loan.contract','fields':{'contract_no':'ht 1','rate':'4',"
        "'amount':'120000.00','term.start':'2026-01-01','term.end':'2026-07-01',"
        "'occurred_at':'2026-01-01T09:00:00+08:00'}}",
        "{'id':'z','seq':5,'kind':'evidence.correction','corrects':'d','fields':{"
        "'contract_no':'HT-1','field':'rate','value':'4'}}",
        "{'id':'r','seq':6,'kind':'loan.repayment','fields':{'contract_no':'HT-1','note_no':'JJ01',"
        "'principal':'1000.00','interest':'2033.33','penalty':'0.00',"
        "'occurred_at':'2026-07-03T10:00:00+08:00'}}",
        "{'id':'t','seq':7,'kind':'case.exhibit','fields':{'contract_no':'HT-1',"
        "'title':'利息计算表','terms':'rest_days=不顺延 grace_days=2'}}"};
    static const char *const filed[][2] = {
        {"agreed_amount", "120000.00"}, {"annual_rate", "4"},      {"penalty_rate", "6"},
        {"principal", "99000.00"},      {"term_interest", "0.00"}, {"penalty_interest", "462.00"},
        {"compound_interest", "0.00"}};
    (void)state;
    json_object_set_new(line, "subject", read_quoted("['JJ-1']"));
    for (size_t i = 0; i < COUNT_OF(more); i++)
        json_array_append_new(cited_records(), read_quoted(more[i]));
    for (size_t i = 0; i < COUNT_OF(filed); i++) set_element(filed[i][0], filed[i][1]);
    assert_rows("differs", "");
    assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 还款记录完整性 ");
    json_array_remove(cited_records(), json_array_size(cited_records()) - 1);
    assert_rows("differs", "本金 罚息 ");
}

static void what_is_not_disclosed_is_unchecked(void **state)
{
    (void)state;
    json_object_del(json_object_get(json_array_get(evidence, 1), "fields"), "penalty_rate");
    /* The contract discloses no penalty rate, and the usual one would fit. */
    NEVER_SAYS("本院重算", assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 罚息 复利 "
                                                    "还款记录完整性 罚息年利率（%） "));
    json_object_del(json_array_get(evidence, 2), "fixing");
    /* Not all records that the paper cites were brought. */
    NEVER_SAYS("本院重算",
               assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 放款金额 "
                                        "本金 利息、罚息、复利 还款记录完整性 罚息年利率（%） "));
    json_array_clear(evidence);
    /* No evidence has passed the gate. */
    NEVER_SAYS("相符", assert_rows("matches", ""));
}

/* --- all records of the loan ------------------------------------------------------------------ */

#define WHOLE "截至2026年8月20日记录连续，共9条"

static void deliver_cited_records(enum loan_records_completeness_verdict result)
{
    json_decref(delivered);
    delivered = json_deep_copy(cited_records());
    standing = (struct loan_records_completeness){result, {2026, 8, 20}, .entries_n = 9};
}

static void add_repayment(json_t *list, const char *id, const char *day, const char *more)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{'id':'%s','seq':%zu,'kind':'loan.repayment','fields':{'contract_no':'HT-1',"
                   "'note_no':'JJ-1','principal':'10000.00','interest':'0.00','penalty':'0.00',"
                   "'occurred_at':'2026-%sT10:00:00+08:00',%s}}",
                   id, 10 + json_array_size(list), day, more);
    json_array_append_new(list, read_quoted(text));
}

static void deliver_correction(const char *id, const char *field, const char *value)
{
    json_array_append_new(delivered, json_pack("{s:o, s:s, s:s, s:{s:s, s:s}}", "id",
                                               json_sprintf("z%zu", json_array_size(delivered)),
                                               "kind", "evidence.correction", "corrects", id,
                                               "fields", "field", field, "value", value));
}

/* `listed` has "kind ruling day amount;" for each repayment that the complaint lacks. */
static void assert_review(const char *says, const char *listed)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    compare_filing(&compared);
    POOL_EACH(r, compared.repayment_review.repayments)
        if (r->relation != REPAYMENT_IN_COMPLAINT)
            assert_ok(buf_addf(&found, "%s %s %s;", repayment_relation_name(r->relation),
                               repayment_ruling_name(r->ruling), r->key));
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, listed);
    if (says != NULL)
        assert_string_equal(
            json_member_str(find_json_row_by_field(compared.checks, "what", RECORDS_TITLE), "says"),
            says);
}

/* Dates the delivered records that have no proven day yet. */
static void prove_on(const char *day)
{
    JSON_EACH(record, delivered)
        json_object_update_missing_new(record, json_pack("{s:s+}", "fixed", "2026-", day));
}

/* `listed` has "cause ruling day yuan;" for each uncounted repayment. */
static void assert_uncounted(const char *listed)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    compare_filing(&compared);
    POOL_EACH(r, compared.repayment_review.repayments) {
        DEFER(json_unref) json_t *row = recorded_repayment_json(r);
        if (r->relation != REPAYMENT_UNCOUNTED) continue;
        assert_ok(buf_addf(&found, "%s %s %s %d;", json_member_str(row, "cause"),
                           repayment_ruling_name(r->ruling), json_member_str(row, "on") + 5,
                           (int)(money_fen(r->paid.amount) / 100)));
    }
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, listed);
}

static void only_whole_records_without_a_period_match(void **state)
{
    static const char *const rows[] = {
        [CHAIN_NONE] = "unchecked wait",  [CHAIN_CONTRADICTED] = "differs bad",
        [CHAIN_GAP] = "differs bad",      [CHAIN_WITHHELD] = "differs bad",
        [CHAIN_STALE] = "unchecked wait", [CHAIN_COMPLETE] = "matches ok"};
    (void)state;
    for (enum loan_records_completeness_verdict result = CHAIN_NONE; result < CHAIN_RESULTS;
         result++) {
        deliver_cited_records(result);
        assert_row(RECORDS_TITLE, rows[result]);
        assert_row("本金", "matches ok");
    }
    standing.periods_without_records[standing.periods_n++] =
        (struct period_without_records){{2026, 7, 2}, {2026, 8, 20}, 49};
    NEVER_SAYS("相符", assert_row(RECORDS_TITLE, "unchecked wait"));
    assert_review(WHOLE "；2026年7月2日至2026年8月20日（49天），该期间无法排除遗漏", "");
}

static void deliver_rate(const char *from, const char *rate)
{
    char text[256];
    (void)snprintf(text, sizeof text,
                   "{'id':'%s','seq':%zu,'kind':'loan.rate','fields':{'contract_no':'HT-1',"
                   "'rate':'%s','from':'%s','occurred_at':'%sT10:00:00+08:00'}}",
                   from, 10 + json_array_size(delivered), rate, from, from);
    json_array_append_new(delivered, read_quoted(text));
}

static void a_judge_counts_on_with_later_rates_up_to_the_claimed_one(void **state)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(json_unref)
    json_t *wanted = read_quoted("[{'from':'2026-08-03','annual_rate':'4.1'},"
                                 "{'from':'2026-08-10','annual_rate':'4.6'}]");
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    deliver_rate("2026-08-03", "4.1");
    deliver_rate("2026-08-10", "5");
    compare_filing(&compared);
    assert_true(json_equal(
        json_path_get(compared.recalculated_claim, "question/notes/0/rate_steps"), wanted));
}

/* By hand: 10,000.00 on 07-21 pays 2,312.78, 383.33 and 8.87 of interest. The principal left,
 * 92,704.98, bears 177.68 in ten more days. */
static void an_omitted_repayment_counts_once_and_is_a_mismatch(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1'");
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T1'");
    assert_review(WHOLE "；起诉状未计入的还款1笔，共10,000.00元；"
                        "按全部记录重算，本息为92,882.66元，起诉状多计10,018.42元",
                  "omitted counted a/2026-07-21/10000.00;");
    assert_rows("differs", "本金 期内利息 罚息 复利 还款记录完整性 ");
    standing.verdict = CHAIN_GAP;
    assert_review(NULL, "omitted open a/2026-07-21/10000.00;");
    assert_rows("differs", "还款记录完整性 ");
    standing.verdict = CHAIN_COMPLETE;
    add_repayment(delivered, "c", "08-05", "'transaction_no':'T2','reverses':'T1'");
    prove_on("08-05");
    assert_uncounted("reversed open 07-21 10000;");
    assert_rows("differs", "");
}

static void a_later_repayment_is_listed_until_an_amendment_includes_it(void **state)
{
    static const char *const amended[][2] = {{"interest_until", "2026-07-31"},
                                             {"principal", "92901.08"},
                                             {"term_interest", "0.00"},
                                             {"penalty_interest", "17.81"},
                                             {"compound_interest", "0.00"}};
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-31", "'transaction_no':'T1'");
    assert_review(WHOLE "；起诉后还款1笔，共10,000.00元", "later open a/2026-07-31/10000.00;");
    assert_rows("differs", "");
    for (size_t i = 0; i < COUNT_OF(amended); i++) set_element(amended[i][0], amended[i][1]);
    assert_review(WHOLE, "");
    set_element("principal", "92901.09");
    assert_review(NULL, "omitted counted a/2026-07-31/10000.00;");
    json_array_append(cited_records(), json_array_get(delivered, 2));
    assert_review(NULL, "");
}

static void a_correction_gives_a_repayment_another_key(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_STALE);
    add_repayment(delivered, "a", "08-03", "'transaction_no':'T1'");
    deliver_correction("a", "principal", "1000.00");
    prove_on("08-03");
    assert_review(NULL, "later open a/2026-08-03/1000.00;"
                        "uncounted cancelled a/2026-08-03/9000.00/2.20668;");
}

static void another_notes_repayment_is_not_listed(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    json_t *other = json_deep_copy(json_array_get(delivered, 1));
    set_text(other, "id", "e");
    set_text(json_object_get(other, "fields"), "note_no", "JJ-2");
    json_array_append_new(delivered, other);
    add_repayment(delivered, "a", "07-21", "'note_no':'JJ-2'");
    json_object_set_new(line, "subject", read_quoted("['JJ-1']"));
    assert_review(WHOLE, "");
    assert_rows("differs", "");
    add_repayment(delivered, "b", "07-22", "'transaction_no':'T1'");
    prove_on("07-22");
    deliver_correction("b", "note_no", "JJ-2");
    prove_on("08-05");
    assert_uncounted("moved open 07-22 10000;");
    set_text(other, "fixed", "2026-08-05");
    assert_uncounted("unknown_note open 07-21 10000;moved open 07-22 10000;");
}

static void assert_unproved(const char *words)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   text = {0};
    compare_filing(&compared);
    assert_ok(repayment_review_describe_doubts(&compared.repayment_review, &text));
    assert_ok(buf_add_byte(&text, 0));
    if (strstr((const char *)text.p, words) == NULL) fail_msg("%s", (const char *)text.p);
}

static void deliver_one_repayment(void)
{
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1'");
    prove_on("07-21");
}

static void a_repayment_does_not_vanish_without_a_word(void **state)
{
    static const char *const changes[][3] = {
        {"principal", "0.00", "corrected open 07-21 10000;"},
        {"还本金额", "4000.00", "corrected open 07-21 6000;"},
        {"principal", "12000.00", ""},
        {"channel", "柜面", ""},
        {"note_no", "XX-9", "moved open 07-21 10000;"},
        {"reverses", "T9", "corrected open 07-21 10000;"},
        {"occurred_at", "2026-07-25T10:00:00+08:00", "redated open 07-21 10000;"},
        {"balance", "不详", "unreadable open 07-21 10000;"}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(changes); i++) {
        deliver_one_repayment();
        deliver_correction("a", changes[i][0], changes[i][1]);
        prove_on("07-25");
        assert_uncounted(changes[i][2]);
    }
    assert_row(RECORDS_TITLE, "differs bad");
    deliver_one_repayment();
    deliver_correction("a", "interest", "10000.00");
    deliver_correction("a", "principal", "0.00");
    prove_on("07-25");
    assert_uncounted("split open 07-21 10000;");
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'principal':'1000.00'");
    set_text(json_array_get(delivered, 3), "corrects", "a");
    prove_on("07-25");
    assert_uncounted("corrected open 07-21 9000;");
}

static void only_an_act_within_three_days_needs_no_ruling(void **state)
{
    (void)state;
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'reverses':'T1'");
    prove_on("07-24");
    assert_uncounted("reversed cancelled 07-21 10000;");
    assert_row(RECORDS_TITLE, "matches ok");
    set_text(json_array_get(delivered, 3), "fixed", "2026-07-25");
    NEVER_SAYS("相符", assert_row(RECORDS_TITLE, "unchecked warn"));
    deliver_one_repayment();
    deliver_correction("a", "principal", "1000.00");
    add_repayment(delivered, "b", "07-21", "'principal':'1000.00','reverses':'T7'");
    prove_on("07-22");
    deliver_correction("b", "reverses", "T1");
    prove_on("08-05");
    assert_uncounted("reversed open 07-21 1000;corrected cancelled 07-21 9000;");
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T2','note_no':'XX-9'");
    prove_on("07-21");
    assert_uncounted("unknown_note open 07-21 10000;");
    deliver_correction("b", "note_no", "JJ-1");
    prove_on("08-05");
    assert_uncounted("");
    deliver_correction("a", "transaction_no", "T2");
    prove_on("08-05");
    assert_uncounted("corrected open 07-21 10000;");
}

static void the_evidence_counts_where_the_delivery_does_not(void **state)
{
    (void)state;
    add_repayment(cited_records(), "a", "07-21", "'transaction_no':'T1','channel':'柜面'");
    deliver_cited_records(CHAIN_GAP);
    add_repayment(delivered, "b", "08-05", "'reverses':'T1'");
    prove_on("08-05");
    assert_uncounted(""); /* The recalculation from the evidence still counts it. */
    json_array_append(cited_records(), json_array_get(delivered, 3));
    json_array_clear(delivered);
    standing = (struct loan_records_completeness){0};
    assert_uncounted("reversed open 07-21 10000;");
}

/* The judge's adoption is stored under the key, and must not deduct the money a second time. */
static void booking_a_repayment_anew_voids_its_ruling(void **state)
{
    (void)state;
    deliver_one_repayment();
    add_repayment(delivered, "b", "08-05", "'reverses':'T1'");
    add_repayment(delivered, "f", "07-21", "'principal':'4000.00'");
    prove_on("08-05");
    assert_review(NULL, "omitted counted f/2026-07-21/4000.00;"
                        "uncounted open a/2026-07-21/10000.00/1.20670;");
    add_repayment(delivered, "e", "07-21", "'principal':'6000.00'");
    assert_review(NULL, "omitted counted f/2026-07-21/4000.00;omitted counted e/2026-07-21/6000.00;"
                        "uncounted open a/2026-07-21/10000.00/1.20670.1;");
}

static void a_duplicate_is_not_listed_twice(void **state)
{
    (void)state;
    deliver_one_repayment();
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T1'");
    add_repayment(delivered, "f", "07-21", "'transaction_no':'T1'");
    deliver_correction("a", "principal", "0.00");
    prove_on("07-21");
    deliver_correction("b", "principal", "0.00");
    deliver_correction("f", "principal", "0.00");
    prove_on("08-05");
    assert_uncounted("corrected cancelled 07-21 10000;corrected open 07-21 10000;");
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1','note_no':'XX-9'");
    add_repayment(delivered, "b", "07-21", "'transaction_no':'T1','note_no':'XX-9'");
    add_repayment(delivered, "f", "07-21", "'transaction_no':'T2','note_no':'XX-9'");
    assert_uncounted("unknown_note open 07-21 10000;unknown_note open 07-21 10000;");
}

static void a_gap_does_not_hide_that_a_repayment_was_raised(void **state)
{
    (void)state;
    add_repayment(cited_records(), "a", "07-21", "'transaction_no':'T1'");
    deliver_cited_records(CHAIN_GAP);
    deliver_correction("a", "principal", "40000.00");
    prove_on("07-22");
    assert_review(NULL, "omitted open a/2026-07-21/30000.00;");
}

static void interest_rebooked_as_penalty_is_listed(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'principal':'0.00','interest':'2000.00'");
    prove_on("07-21");
    deliver_correction("a", "penalty", "2000.00");
    deliver_correction("a", "interest", "0.00");
    prove_on("08-05");
    assert_uncounted("split open 07-21 2000;");
}

static void the_days_after_the_last_tally_are_uncovered(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    standing.as_of = (struct date){2026, 7, 30};
    assert_row(RECORDS_TITLE, "matches ok");
    standing.as_of.day--;
    NEVER_SAYS("相符", assert_row(RECORDS_TITLE, "unchecked wait"));
}

static void a_complaint_gains_nothing_by_leaving_out_its_basis(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    add_repayment(delivered, "a", "07-21", "'transaction_no':'T1'");
    json_object_del(json_object_get(line, "elements"), "interest_until");
    assert_review(NULL, "omitted open a/2026-07-21/10000.00;");
    set_element("interest_until", "2026-07-30");
    json_object_del(json_array_get(evidence, 2), "fixing");
    assert_row(RECORDS_TITLE, "differs bad");
    assert_unproved("起诉状计入了哪些还款");
    standing.verdict = CHAIN_NONE;
    assert_uncounted("uncited open 07-21 10000;");
}

/* The principal fell due on 07-01. */
static void a_later_claimed_default_hides_no_period(void **state)
{
    (void)state;
    deliver_cited_records(CHAIN_COMPLETE);
    standing.default_on = (struct date){2026, 7, 10};
    assert_row(RECORDS_TITLE, "matches ok");
    standing.default_on = (struct date){2027, 1, 1};
    assert_review(WHOLE "；2026年7月2日至2026年8月20日（49天），该期间无法排除遗漏", "");
    standing.default_on = (struct date){2026, 8, 1};
    standing.periods_without_records[standing.periods_n++] =
        (struct period_without_records){{2026, 8, 1}, {2026, 8, 15}, 14};
    assert_review(WHOLE "；2026年7月2日至2026年8月15日（44天），该期间无法排除遗漏", "");
}

static void a_second_contracts_cited_repayment_is_not_omitted(void **state)
{
    (void)state;
    add_repayment(cited_records(), "a", "07-21", "'contract_no':'HT-2'");
    deliver_cited_records(CHAIN_COMPLETE);
    set_element("contract_number.2", "HT-2");
    assert_review(WHOLE, "");
    add_repayment(delivered, "b", "07-22", "'contract_no':'HT-2'");
    assert_review(NULL, "omitted open b/2026-07-22/10000.00;");
}

/* --- values that occur in the evidence, but do not govern this claim -------------------------- */

static void cite(const char *quoted)
{
    json_array_append_new(cited_records(), read_quoted(quoted));
}

static void superseded_terms_do_not_match(void **state)
{
    (void)state;
    cite("{'id':'s','seq':4,'kind':'loan.contract','fields':{'contract_no':'HT-1','rate':'4',"
         "'penalty_rate':'6','amount':'120000.00','term.start':'2026-01-01',"
         "'term.end':'2026-07-10','occurred_at':'2026-03-01T09:00:00+08:00'}}");
    NEVER_SAYS("相符", assert_row("到期日", "unchecked warn"));
    NEVER_SAYS("相符", assert_row("合同金额", "unchecked warn"));
    NEVER_SAYS("相符", assert_row("罚息年利率（%）", "unchecked warn"));
    assert_row("签订日期", "matches ok");
    set_element("term_until", "2026-07-10");
    set_element("penalty_rate", "6");
    assert_row("到期日", "matches ok");
    assert_row("罚息年利率（%）", "matches ok");
}

static void one_notes_penalty_rate_is_not_every_notes(void **state)
{
    (void)state;
    cite("{'id':'e','seq':4,'kind':'loan.drawdown','fields':{'contract_no':'HT-1','rate':'4',"
         "'note_no':'JJ-2','amount':'50000.00','term.end':'2026-07-01',"
         "'occurred_at':'2026-02-01T10:00:00+08:00'}}");
    NEVER_SAYS("相符", assert_row("罚息年利率（%）", "unchecked warn"));
    set_element("penalty_rate.2", "6");
    assert_row("罚息年利率（%）", "matches ok");
}

static void another_contracts_rate_does_not_match(void **state)
{
    (void)state;
    cite("{'id':'o','seq':4,'kind':'loan.rate','fields':{'contract_no':'HT-9','rate':'18'}}");
    set_element("annual_rate", "18");
    NEVER_SAYS("相符", assert_row("年利率（%）", "differs bad"));
}

static void another_contracts_signing_does_not_match(void **state)
{
    (void)state;
    add_check(10, "11", "通过");
    set_text(json_object_get(json_array_get(cited_records(), 2), "fields"), "contract_no", "HT-9");
    NEVER_SAYS("相符", assert_row("借款人本人签署", "unchecked wait"));
}

static void another_contracts_notice_does_not_match(void **state)
{
    (void)state;
    set_element("early_maturity", "是");
    set_element("facts_text", "通知于2026年5月6日送达。");
    add_call(4, "n", "file/2", "已签收");
    set_text(fields_of_item(3), "contract_no", "HT-9");
    NEVER_SAYS("相符", assert_row("提前到期通知的送达", "unchecked wait"));
}

static void a_second_contract_is_not_proved_by_the_first(void **state)
{
    (void)state;
    set_element("contract_number.2", "HT-2");
    set_element("agreed_amount.3", "900000.00");
    NEVER_SAYS("相符", assert_row("合同编号", "unchecked wait"));
    NEVER_SAYS("相符", assert_row("合同金额", "unchecked wait"));
    set_text(fields_of_item(0), "contract_no", "ht 2");
    assert_row("证据所属合同", "");
    set_text(fields_of_item(0), "contract_no", "HT-9");
    assert_row("证据所属合同", "differs bad");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(superseded_terms_do_not_match, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(one_notes_penalty_rate_is_not_every_notes, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_contracts_rate_does_not_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_contracts_signing_does_not_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_contracts_notice_does_not_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_second_contract_is_not_proved_by_the_first, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(only_an_act_within_three_days_needs_no_ruling, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(the_evidence_counts_where_the_delivery_does_not, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(the_days_after_the_last_tally_are_uncovered, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(booking_a_repayment_anew_voids_its_ruling, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_duplicate_is_not_listed_twice, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_gap_does_not_hide_that_a_repayment_was_raised, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(interest_rebooked_as_penalty_is_listed, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(an_honest_suit_matches, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(only_whole_records_without_a_period_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(an_omitted_repayment_counts_once_and_is_a_mismatch,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_judge_counts_on_with_later_rates_up_to_the_claimed_one,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_later_repayment_is_listed_until_an_amendment_includes_it,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_correction_gives_a_repayment_another_key, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_notes_repayment_is_not_listed, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_repayment_does_not_vanish_without_a_word, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_complaint_gains_nothing_by_leaving_out_its_basis,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_later_claimed_default_hides_no_period, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_second_contracts_cited_repayment_is_not_omitted,
                                        read_suit, free_suit),
        cmocka_unit_test_setup_teardown(who_signed_always_has_a_row, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_delivery_matches_only_with_its_receipt, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_guarantors_receipt_is_not_the_borrowers, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(records_with_a_day_alone_are_compared, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_shop_differs, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(forged_terms_and_sums_differ, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_repayment_may_have_gone_to_the_costs, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_repayment_and_a_correction_count, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(the_court_counts_by_the_banks_rules, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(what_is_not_disclosed_is_unchecked, read_suit, free_suit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
