/* What each kind of motion asks, says and brings, in the prescribed words. */
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/plan_fixture.h"
#include "app/litigation/settings/change_suit_settings.h"
#include "app/litigation/settings_shelf.h"
#include "document/court_document_pdf.h"
#include "host/json_type_conversions.h"

#define LETTER "papers/0/rows/0/1"
#define PAID   "{'reason':'被告已经还清欠款'}"
#define APPEAL "{'request':'撤销原判第二项。','reason':'罚息有约定。\\n原判认定有误。'}"

static void judge_case(struct sued *x)
{
    court_enters(x, "decision", "2025-04-01", ",'result':'judgment','days':10");
    for (int party = 1; party <= 3; party++) {
        char more[32];
        (void)snprintf(more, sizeof more, ",'party':%d", party);
        court_enters(x, "decision_served", "2025-04-03", more);
    }
    x->today = "2025-04-10";
}

#define ACCOUNT "户名云汀分行清收专户，账号6200000000000001，开户行云汀分行营业部"
static void set_account(struct sued *x)
{
    json_object_set_new(
        json_path_get(x->settings, "branches/0"), "account",
        json_of_quoted(
            "{'name':'云汀分行清收专户','number':'6200000000000001','bank':'云汀分行营业部'}"));
}

/* --- withdrawal ------------------------------------------------------------------------------- */

static void a_withdrawal_tells_what_becomes_of_rights_and_fee(void **state)
{
    struct sued *x = sued_open(state);
    court_sets(x, "{'fee':{'amount':'2400.70','paid':'2400.70'}}");
    court_enters(x, "fee_paid", "2025-03-06", "");
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_string_equal(text_at(x, LETTER),
                        "申请人：" WHO "\n" CASE
                        "，因被告已经还清欠款，依照《中华人民共和国民事诉讼法》"
                        "第一百四十八条申请撤回起诉，请予准许。" CLOSING("2025年3月20日"));
    assert_says(shown_at(x->text, "notices"), "记录显示该笔贷款尚未还清");
    assert_says(shown_at(x->text, "notices"), "撤诉后，保证人周建对借据JJ-1的保证期间：");
    assert_says(shown_at(x->text, "notices"), "可以申请退回1,200.35元");
    assert_string_equal(why_stale(x, MOTION_WITHDRAWAL), "");
    court_enters(x, "served", "2025-03-10", ",'party':3");
    assert_says(why_stale(x, MOTION_WITHDRAWAL), "起诉状的送达");

    set_account(x);
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_says(text_at(x, LETTER), "已预交诉讼费2,400.70元，应予退还的部分请退至：" ACCOUNT "。");
    REPAY_ALL(x);
    assert_says(why_stale(x, MOTION_WITHDRAWAL), "还款记录");
    compose_motion(x, MOTION_WITHDRAWAL, "{}");
    assert_string_equal(shown_at(x->text, "notices"),
                        "['撤诉的诉讼费减半：已交2,400.70元，可以申请退回1,200.35元。']");
    json_decref(batch_upload_submit(x, MOTION_WITHDRAWAL, "refused"));
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    json_decref(batch_upload_submit(x, MOTION_WITHDRAWAL, "received"));
    assert_refused(x, MOTION_WITHDRAWAL, "已提交");
}

static void a_withdrawal_names_the_fee_that_was_paid_not_the_lowered_one(void **state)
{
    struct sued *x = sued_open(state);
    set_account(x);
    court_sets(x, "{'fee':{'amount':'1200.35','paid':'2400.70'}}");
    court_enters(x, "fee_paid", "2025-03-06", "");
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_says(text_at(x, LETTER), "已预交诉讼费2,400.70元");
    assert_says(shown_at(x->text, "notices"), "已交2,400.70元，可以申请退回1,200.35元");
}

/* The paper that is printed from the suit itself, to be filled in by hand. */
static void assert_leaves_a_blank(struct sued *x)
{
    static uint8_t                              memory[1024 * 1024];
    DEFER(buf_fini) struct buf                  text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    struct arena                                arena = {.p = memory, .cap = sizeof memory};
    const struct motion_template_values         asked = {.reason = BYTES_LIT("other")};
    struct paper                                p;
    assert_ok(suit_content_decrypt_suit_json(x->l.bank, x->l.db, &x->suit, &text));
    assert_ok(suit_parse(buf_bytes(&text), &suit));
    assert_ok(motion_document_make("forms/motion-withdrawal", parsed_suit_get_facts(suit), &asked,
                                   &arena, &p));
    assert_true(bytes_starts(
        p.rows[0].cells[1],
        BYTES_LIT("申请人：" WHO "\n申请人与林晓岚、周建金融借款合同纠纷一案，因＿＿")));
}

static void a_withdrawal_takes_words_of_ones_own_as_text(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{}");
    assert_leaves_a_blank(x);
    assert_misanswered(x, MOTION_WITHDRAWAL, "{}", "“撤诉理由”未填写");
    assert_misanswered(x, MOTION_WITHDRAWAL, "{'reason':'其他原因'}", "写明");
    assert_misanswered(x, MOTION_WITHDRAWAL, "{'reason':7,'words':'a|b'}", "须为文本。“理由表述");
    assert_misanswered(x, MOTION_WITHDRAWAL, "{'reason':'other','words':'甲（盖章）：'}", "落款");
    assert_misanswered(x, MOTION_WITHDRAWAL, "{'reason':'other','words':'（盖\u200d章）：'}",
                       "落款");
    assert_misanswered(x, MOTION_WITHDRAWAL, "{'reason':'other','words':'a|👍'}", "“|”“👍”：");
    compose_motion(x, MOTION_WITHDRAWAL, "{'reason':'other','words':'已还3000\\t200\ufe0f元'}");
    assert_says(text_at(x, LETTER), "因已还3000　200元，");
    compose_motion(x, MOTION_WITHDRAWAL, "{'reason':'other','words':'{court}[另行: 起诉]。'}");
    assert_says(text_at(x, LETTER), "金融借款合同纠纷一案，因{court}[另行: 起诉]，依照");
    court_accepts(x, "ordinary");
    assert_says(why_stale(x, MOTION_WITHDRAWAL), "案号");
    judge_case(x);
    assert_refused(x, MOTION_WITHDRAWAL, "宣判前");
    court_enters(x, "appeal", "2025-04-08", ",'party':2");
    assert_refused(x, MOTION_WITHDRAWAL, "二审中撤回起诉后不能再起诉");
}

static void motions_follow_the_state_of_a_plan(void **state)
{
    struct sued *x = sued_open(state);
    store_old_plan(&x->l, x->suit.matter_id, SETTLEMENT_AGREED, "2025-03-10", "2025-03-21",
                   2424500);
    compose_motion(x, MOTION_SETTLEMENT, "{}");
    x->today = "2025-03-24";
    assert_says(why_stale(x, MOTION_SETTLEMENT), "没有履行中的和解方案");
    x->today = "2025-03-20";
    compose_motion(x, MOTION_WITHDRAWAL, "{'reason':'双方已经达成和解'}");
    x->today = "2025-03-24";
    assert_says(why_stale(x, MOTION_WITHDRAWAL), "和解方案的履行情况");
    judge_case(x);
    x->today = "2025-06-03";
    court_enters(x, "effective", "2025-04-21", "");
    assert_refused(x, MOTION_ENFORCEMENT, "判项尚未登记");
    store_old_plan(&x->l, x->suit.matter_id, SETTLEMENT_AGREED, "2025-06-03", "2025-07-01", 100);
    assert_refused(x, MOTION_ENFORCEMENT, "和解方案履行中");
}

/* --- amendment -------------------------------------------------------------------------------- */

static void an_amendment_counts_anew_after_a_payment(void **state)
{
    struct sued *x = sued_open(state);
    assert_refused(x, MOTION_AMENDMENT, "无需变更");
    record_note(x, "JJ-2", "2025-03-10", "3740.00"); /* overdue too by now, but not sued upon */
    assert_refused(x, MOTION_AMENDMENT, "无需变更");
    assert_refused(x, MOTION_EVIDENCE, "全部证据均已提交法院");
    REPAY_PART(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_string_equal(
        text_at(x, LETTER),
        "申请人：" WHO "\n" CASE "，因被告在起诉后归还了部分欠款，诉讼请求变更为：\n"
        "1. 判令被告林晓岚偿还原告借款本金80,000.00元；\n"
        "2. 判令被告林晓岚支付截至2025年3月19日的罚息84.00元，以及自2025年3月20日起至实际清偿之日止，"
        "以尚欠本金80,000.00元为基数、按年利率5.4%计算的罚息（一年按360日计，其间还款的自还款日起相应减少基数）；\n"
        "3. 判令被告周建对上述第1项、第2项债务承担连带清偿责任；\n4. 本案诉讼费用由各被告负担。\n"
        "标的总额由105,035.00元变更为80,084.00元（大写：人民币捌万零捌拾肆元整）。"
        "逐段算式见所附《利息计算表》。" CLOSING("2025年3月20日"));
    assert_string_equal(shown_at(x->text, "figures/0"),
                        "{'name':'标的总额','before':'105,035.00元','after':'80,084.00元'}");
    x->today = "2025-03-24";
    assert_string_equal(why_stale(x, MOTION_AMENDMENT), "");

    DEFER(json_unref) json_t *line = batch_upload_submit(x, MOTION_AMENDMENT, "received");
    const json_t             *items = json_object_get(line, "evidence");
    const json_t             *last = json_array_get(items, json_array_size(items) - 1);
    assert_string_equal(shown_at(line, "amount"), "'80084.00'");
    assert_string_equal(shown_at(line, "elements/principal"), "'80000.00'");
    assert_string_equal(shown_at(line, "documents/1/slot"), "'interest_table'");
    assert_null(json_object_get(line, "participants"));
    assert_string_equal(shown_at(items, "0/number"), "5");
    assert_string_equal(json_member_str(last, "name"), "利息计算表");
    assert_non_null(json_object_get(last, "certificate"));
    assert_int_equal(json_array_size(json_object_get(last, "records")), 6);
    assert_refused(x, MOTION_AMENDMENT, "无需变更");
    assert_refused(x, MOTION_EVIDENCE, "全部证据均已提交法院");

    repay_note(x, "2025-03-24", "10000.00", "132.00");
    compose_motion(x, MOTION_AMENDMENT, "{'reason':'保证人代偿。'}");
    assert_says(text_at(x, LETTER), "，因保证人代偿，诉讼请求变更为");
    assert_string_equal(shown_at(x->text, "figures/0"),
                        "{'name':'标的总额','before':'80,084.00元','after':'70,010.50元'}");
    json_decref(batch_upload_submit(x, MOTION_AMENDMENT, "accepted"));
    repay_note(x, "2025-03-24", "5000.00",
               "0.00"); /* on a day that the court's claim counts already */
    assert_says(why_stale(x, MOTION_AMENDMENT), "还款记录");
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER), "，因被告在起诉后归还了部分欠款，");
    judge_case(x);
    assert_says(why_stale(x, MOTION_AMENDMENT), "已作出裁判");
}

static void a_sweep_leaves_a_drafted_amendment_as_it_is(void **state)
{
    struct sued *x = sued_open(state);
    REPAY_PART(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    repay_note(x, x->today, "0.00", "0.18");
    assert_string_equal(why_stale(x, MOTION_AMENDMENT), "");
    repay_note(x, x->today, "0.00", "0.83");
    assert_says(why_stale(x, MOTION_AMENDMENT), "还款记录");
}

/* The form of 2024 has no claims in full, and the paper needs them. */
static void a_correction_amends_a_suit_of_the_older_form(void **state)
{
    struct sued   *x = *state;
    const unsigned contract = life_events_sent - 4;
    file_suit(x, "{'form':'2024-03'}");
    assert_refused(x, MOTION_AMENDMENT, "无需变更");
    record_on(x->loan, "2025-03-10", "evidence.correction",
              "'corrects':'E%u','field':'penalty_rate','value':'4.68','reason':'对照合同'",
              contract);
    publish_all(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER),
                "一案，因申请人核对账目后更正了欠款金额，诉讼请求变更为：\n1. 判令被告");
    assert_says(shown_at(x->text, "figures"),
                "{'name':'罚息','before':'4,095.00元','after':'3,770.00元'}");
}

static void an_amendment_adds_and_drops_defendants(void **state)
{
    struct sued *x = sued_open(state);
    mend_case(x, "{'party':'" ZHOU "','member':'sued','value':false}");
    mend_case(
        x,
        "{'party':'379999198008250717','joins':{'role':'borrower','kind':'person','name':'吴国栋',"
        "'id_number':'379999198008250717','address':'清风路9号'}}");
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER), CASE "，因应当承担责任的当事人有变化，");
    assert_says(text_at(x, LETTER),
                "\n同时申请追加被告：吴国栋，公民身份号码379999198008250717，住清风路9号。"
                "\n同时申请撤回对周建的起诉。\n此致");
    assert_says(shown_at(x->text, "figures"), "'before':'林晓岚、周建','after':'林晓岚、吴国栋'");
    assert_says(shown_at(x->text, "notices"), "不再起诉周建");
    json_decref(batch_upload_submit(x, MOTION_AMENDMENT, "received"));
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_says(text_at(x, LETTER), "申请人与林晓岚、周建金融");

    court_enters(x, "dropped", "2025-03-20", ",'party':3");
    assert_says(why_stale(x, MOTION_WITHDRAWAL), "法院登记的被告");
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_says(text_at(x, LETTER), "申请人与林晓岚金融");
}

static void who_was_left_out_of_the_suit_is_not_added_unasked(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{'defendants':[{'id_number':'" ZHOU "','sued':false}]}");
    court_accepts(x, "ordinary");
    x->suit.drafted_ms = time_to_ms(clock_now());
    assert_refused(x, MOTION_AMENDMENT, "无需变更");
    REPAY_PART(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_null(strstr(text_at(x, LETTER), "周建"));
    mend_case(x, "{'party':'" ZHOU "','member':'sued','value':true}");
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER), "同时申请追加被告：周建");
}

static void a_new_address_is_told_without_a_new_claim(void **state)
{
    struct sued *x = sued_open(state);
    mend_case(x, "{'party':'" LIN "','member':'address','value':'明镜路8号'}");
    mend_case(x, "{'party':'" ZHOU "','member':'service_address','value':'公正街3号'}");
    compose_motion(x, MOTION_AMENDMENT, "{'reason':'原地址没有送到'}");
    assert_says(
        text_at(x, LETTER), CASE
        "，因原地址没有送到，申请变更被告的下列信息，请据此送达：\n"
        "1. 林晓岚的住所由“同心路211号”变更为“明镜路8号”；\n2. 周建的送达地址为“公正街3号”。\n诉讼请求不变。\n");
    DEFER(json_unref) json_t *line = batch_upload_submit(x, MOTION_AMENDMENT, "accepted");
    assert_string_equal(shown_at(line, "amount"), "'105035.00'");
    assert_string_equal(shown_at(line, "participants/1/address"), "'明镜路8号'");
    assert_says(shown_at(line, "elements/other_facts"), "被告周建的送达地址变更为：公正街3号");
    assert_null(json_object_get(line, "evidence"));
    assert_refused(x, MOTION_AMENDMENT, "无需变更");

    mend_case(x, "{'party':'" ZHOU "','member':'service_address','value':'法治路1号'}");
    REPAY_PART(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER),
                "\n同时申请变更被告的信息：周建的送达地址由“公正街3号”变更为“法治路1号”。\n");
}

static void an_amendment_keeps_the_costs_that_are_left(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{'costs':[{'name':'律师费','amount':'8000.00'}]}");
    court_accepts(x, "ordinary");
    assert_refused(x, MOTION_AMENDMENT, "无需变更");
    REPAY_ALL(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(
        text_at(x, LETTER),
        "因被告在起诉后还清了借款本息，诉讼请求变更为：\n1. 判令被告林晓岚支付律师费8,000.00元；\n"
        "2. 判令被告周建对上述第1项债务承担连带清偿责任；\n3. 本案诉讼费用由各被告负担。\n"
        "标的总额由113,035.00元变更为8,000.00元（大写：人民币捌仟元整）。\n此致");
    assert_string_equal(text_at(x, "amount"), "8000.00");
    assert_string_equal(text_at(x, "line/evidence/0/proves"), "借款本息已经还清");
    json_decref(batch_upload_submit(x, MOTION_AMENDMENT, "accepted"));
    assert_refused(x, MOTION_AMENDMENT, "无需变更");

    mend_case(x, "{'list':'costs','drop':{'name':'律师费','amount':'8000.00'}}");
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER), "诉讼请求变更为：\n本案诉讼费用由被告负担。\n此致");
    assert_says(shown_at(x->text, "notices"), "也可以撤诉");
}

/* --- evidence --------------------------------------------------------------------------------- */

static void add_paper(struct sued *x, const char *called)
{
    char                                                   step[512];
    DEFER(loan_facts_fini) struct loan_facts               f = {0};
    DEFER(generated_exhibit_fini) struct generated_exhibit paper = {.title = called};
    DEFER(buf_fini) struct buf                             why = {0};
    assert_ok(loan_facts_read_contract(x->l.bank, x->l.db, true, BYTES_LIT("HT-1"), &f));
    assert_ok(buf_add_str(&paper.pdf, "%PDF-1.7 a"));
    assert_ok(exhibits_record_as_evidence(x->l.bank, x->l.db, &f, "S", &paper, 1, &why));
    (void)snprintf(step, sizeof step,
                   "{'list':'evidence','add':{'kind':'other','called':'%s','proves':'被告承认欠款',"
                   "'is_added':true,'id':'%s'}}",
                   called, paper.id);
    mend_case(x, step);
    publish_all(x);
}

static void evidence_is_what_the_court_does_not_have(void **state)
{
    struct sued *x = sued_open(state);
    assert_refused(x, MOTION_EVIDENCE, "全部证据均已提交法院");
    add_paper(x, "还款承诺书");
    compose_motion(x, MOTION_EVIDENCE, "{}");
    assert_string_equal(shown_at(x->text, "notices"), "[]");
    /* Drafts that the released version stored have this key. */
    assert_non_null(json_path_get(x->text, "basis/法院还没有的证据"));
    record_notice(x->loan, "2025-03-11", "催收函", "已签收",
                  ",'delivered_at':'2025-03-12 10:00:00'");
    assert_says(why_stale(x, MOTION_EVIDENCE), "尚未提交法院的证据");
    publish_all(x);
    court_enters(x, "proof_due", "2025-03-06", ",'until':'2025-03-19'");
    DEFER(json_unref) json_t *form = form_of(x, MOTION_EVIDENCE);
    assert_says(json_member_str(form, "says"), "尚未提交法院：催收记录、还款承诺书。");
    compose_motion(x, MOTION_EVIDENCE, "{'remark':'回执昨天才寄回。'}");
    assert_string_equal(text_at(x, "papers/0/title"), "补充证据清单");
    assert_says(text_at(x, "papers/0/head"), "\n说明：回执昨天才寄回。");
    assert_says(shown_at(x->text, "papers/0/rows/1"),
                "['6','还款承诺书','原告提供','被告承认欠款',");
    assert_says(shown_at(x->text, "notices"), "举证期限已于2025年3月19日届满");

    DEFER(json_unref) json_t *line = batch_upload_submit(x, MOTION_EVIDENCE, "");
    assert_string_equal(shown_at(line, "documents/0/slot"), "'evidence_list'");
    assert_non_null(json_path_get(line, "evidence/1/certificate"));
    assert_null(json_path_get(line, "evidence/1/id"));
    assert_string_equal(why_stale(x, MOTION_EVIDENCE), "");
    json_decref(batch_upload_submit(x, MOTION_EVIDENCE, "accepted"));
    assert_refused(x, MOTION_EVIDENCE, "全部证据均已提交法院");
}

static void two_motions_do_not_share_a_number(void **state)
{
    struct sued *x = sued_open(state);
    x->suit.drafted_ms = time_to_ms(clock_now()); /* who is recorded from now on was not left out */
    add_paper(x, "还款承诺书");
    compose_motion(x, MOTION_EVIDENCE, "{}");
    json_t *earlier = json_incref(x->text);
    mend_case(x, "{'member':'own_claims','value':['公告费由被告负担']}");
    record_on(
        x->loan, "2024-03-01", "loan.party",
        "'role':'保证人','name':'吴国栋','id_type':'居民身份证','id_number':'379999198008250717',"
        "'guarantee.mode':'一般保证','guarantee.months':'24','address':'清风路9号'");
    publish_all(x);
    compose_motion(x, MOTION_AMENDMENT, "{}");
    assert_says(text_at(x, LETTER), "公告费由被告负担。");
    assert_says(shown_at(x->text, "notices"), "追加前，保证人吴国栋对借据JJ-1的保证期间：");
    json_decref(batch_upload_submit(x, MOTION_AMENDMENT, ""));
    json_decref(x->text);
    x->text = earlier;
    assert_says(why_stale(x, MOTION_EVIDENCE), "证据的序号");
    judge_case(x);
    compose_motion(x, MOTION_EVIDENCE, "{}");
    assert_says(shown_at(x->text, "notices"), "只能在二审中提出");
    x->today = "2025-04-19";
    assert_refused(x, MOTION_EVIDENCE, "已生效");
}

/* --- preservation ----------------------------------------------------------------------------- */

static void things_are_numbered_on_and_renewed_by_their_numbers(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{'preserve':{'property':['林晓岚在本行的存款']}}");
    court_accepts(x, "ordinary");
    assert_misanswered(x, MOTION_PRESERVATION, "{}", "未填写需保全的财产");
    assert_misanswered(x, MOTION_PRESERVATION, "{'amount':'200000','other':'房'}",
                       "最多105,290.00元");
    compose_motion(x, MOTION_PRESERVATION, "{'movable':'周建的货车。','other':'同心路211号房屋'}");
    assert_string_equal(
        text_at(x, LETTER),
        "申请人：" WHO "\n被申请人：" LIN_IN_FULL "\n被申请人：" ZHOU_IN_FULL
        "\n请求事项：查封、扣押、冻结被申请人价值105,035.00元"
        "（大写：人民币壹拾万零伍仟零叁拾伍元整）的财产。\n事实与理由：申请人已就双方金融借款合同纠纷向贵院起诉，案号" NUMBER
        "。截至2025年3月2日，被申请人尚欠105,035.00元。为保证判决能够执行，依照《中华人民共和国民事诉讼法》"
        "第一百零三条申请保全。申请人系商业银行分支机构，依照《最高人民法院关于人民法院办理财产保全案件若干问题的规定》"
        "第九条第六项，请准予不提供担保。\n财产线索：2. 周建的货车；3. 同心路211号房屋" CLOSING(
            "2025年3月20日"));
    json_decref(batch_upload_submit(x, MOTION_PRESERVATION, "accepted"));

    court_enters(x, "preserved", "2025-03-21",
                 ",'thing':'1','result':'deposit','until':'2026-03-20'");
    court_enters(x, "preserved", "2025-03-21",
                 ",'thing':'2','result':'movable','until':'2027-03-20'");
    x->today = "2026-03-02";
    compose_motion(x, MOTION_PRESERVATION, "{}");
    assert_string_equal(
        shown_at(x->text, "line/things"),
        "[{'number':1,'name':'林晓岚在本行的存款','kind':'deposit','is_renewal':true}]");
    assert_string_equal(text_at(x, "papers/0/name"), "01_续行保全申请书.pdf");
    assert_says(text_at(x, LETTER), "\n1. 林晓岚在本行的存款，保全期限至2026年3月20日届满。\n");
    assert_says(shown_at(x->text, "notices"), "最迟2026年3月13日申请续行");
    x->today = "2026-03-16";
    compose_motion(x, MOTION_PRESERVATION, "{'renew_2':'续行','deposit':'周建的存款'}");
    assert_says(shown_at(x->text, "notices"), "本应在2026年3月13日前申请");
    assert_string_equal(shown_at(x->text, "line/things/2/number"), "4");
    assert_int_equal(json_array_size(json_object_get(x->text, "papers")), 2);
    json_decref(batch_upload_submit(x, MOTION_PRESERVATION, ""));
    assert_string_equal(why_stale(x, MOTION_PRESERVATION), "");
    x->today = "2026-03-21";
    assert_says(why_stale(x, MOTION_PRESERVATION), "法院保全的财产");
    assert_misanswered(x, MOTION_PRESERVATION, "{'renew_1':'续行'}", "不能续行");
}

/* --- appeal ----------------------------------------------------------------------------------- */

static void an_appeal_goes_to_the_court_above(void **state)
{
    struct sued *x = sued_open(state);
    assert_refused(x, MOTION_APPEAL, "无可上诉的裁判");
    judge_case(x);
    assert_misanswered(x, MOTION_APPEAL, "{}", "“上诉请求”未填写。“事实与理由”未填写");
    compose_motion(x, MOTION_APPEAL, APPEAL);
    assert_string_equal(
        text_at(x, LETTER),
        "上诉人（原审原告）：" WHO "\n被上诉人（原审被告）：" LIN_IN_FULL
        "\n被上诉人（原审被告）：" ZHOU_IN_FULL "\n上诉人因金融借款合同纠纷一案，不服" COURT
        "于2025年4月1日作出的" NUMBER "民事判决，提起上诉。\n"
        "上诉请求：撤销原判第二项。\n事实与理由：罚息有约定。\n原判认定有误。\n此致\n"
        "云汀市中级人民法院\n上诉人（签字、盖章）：" BANK "　日期：2025年4月10日");
    assert_string_equal(shown_at(x->text, "notices"), "['上诉状最迟须于2025年4月18日提交法院。']");
    assert_null(json_object_get(x->text, "amount"));
    court_enters(x, "appeal", "2025-04-10", ",'party':2");
    assert_string_equal(why_stale(x, MOTION_APPEAL), "");
    x->today = "2025-04-19";
    assert_says(why_stale(x, MOTION_APPEAL), "上诉期");
    compose_motion(x, MOTION_APPEAL, "{'request':'改判','reason':'有误','amount':'4,095'}");
    assert_says(shown_at(x->text, "notices"), "上诉期已于2025年4月18日届满");
    assert_string_equal(text_at(x, "line/amount"), "4095.00");
    court_enters(x, "appeal", "2025-04-19", ",'party':1");
    assert_refused(x, MOTION_APPEAL, "本行已上诉");
}

static void not_every_decision_can_be_appealed(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{}");
    court_sets(x, "{'state':'refused'}");
    court_enters(x, "refused", "2025-03-14", "");
    compose_motion(x, MOTION_APPEAL, APPEAL);
    assert_says(text_at(x, LETTER), "不服" COURT "民事裁定，提起上诉。");
    assert_says(shown_at(x->text, "notices"), "最迟须于2025年3月24日");
    assert_refused(x, MOTION_PRESERVATION, "已了结");

    court_sets(x, "{'docket':[]}");
    court_accepts(x, "small");
    judge_case(x);
    assert_refused(x, MOTION_APPEAL, "小额诉讼");

    court_sets(x, "{'docket':[]}");
    court_accepts(x, "simple");
    court_enters(x, "decision", "2025-04-01", ",'result':'mediation'");
    court_enters(x, "decision_served", "2025-04-01", ",'party':1");
    assert_refused(x, MOTION_APPEAL, "调解书不能上诉");
}

static void an_appeal_against_a_ruling_leaves_that_against_the_judgment(void **state)
{
    struct sued *x = sued_open(state);
    court_enters(x, "jurisdiction_ruled", "2025-03-18", ",'party':1");
    compose_motion(x, MOTION_APPEAL, APPEAL);
    assert_string_equal(text_at(x, "says"), "不服管辖权的裁定，向云汀市中级人民法院上诉");
    json_decref(batch_upload_submit(x, MOTION_APPEAL, "received"));
    assert_refused(x, MOTION_APPEAL, "本行已上诉");
    judge_case(x);
    compose_motion(x, MOTION_APPEAL, APPEAL);
    assert_says(text_at(x, LETTER), "民事判决，提起上诉");
}

static json_t *repeat_lines(const char *line, size_t n)
{
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 0; i < n; i++) assert_ok(buf_add_all(&text, line, "\n"));
    return json_stringn((const char *)text.p, text.n);
}

static void long_reasons_fill_pages_up_to_a_limit(void **state)
{
    static const char line[] =
        "日期：借款合同第九条约定了罚息的计算方式，原判没有说明不予支持的理由，"
        "上诉人提交的还款明细和利息计算表也都经过质证，被上诉人没有提出异议。";
    struct sued *x = sued_open(state);
    judge_case(x);
    DEFER(json_unref)
    json_t *answers = json_pack("{s:s, s:o}", "request", "改判", "reason", repeat_lines(line, 101));
    assert_int_equal(compose_of(x, MOTION_APPEAL, answers), GZ_MALFORMED);
    assert_says(x->why, "最多 100 行");
    json_object_set_new(answers, "reason", repeat_lines(line, 100));
    assert_ok(compose_of(x, MOTION_APPEAL, answers));
    DEFER(json_unref)
    json_t *first = batch_upload_submit(x, MOTION_APPEAL, ""),
           *again = batch_upload_submit(x, MOTION_APPEAL, "");
    assert_true(json_equal(first, again));
    /* Lines that begin like a date would fill more pages in the narrow place of the seal. */
    assert_int_equal(last_paper_pages, 7);
}

/* --- enforcement ------------------------------------------------------------------------------ */

static void enter_judged(struct sued *x, enum gz_err (*step)(struct judgment_entry_request *),
                         const char  *answers)
{
    const struct motion_suit_context m = suit_today(x);
    const struct permission_request  permit =
        account_build_permission_request(&x->officer, ACT_SUIT_ENTER);
    DEFER(json_unref) json_t *said = json_of_quoted(answers);
    loan_facts_fini((struct loan_facts *)m.facts);
    DEFER(loan_history_free) struct loan_history *history = (struct loan_history *)m.history;
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    DEFER(buf_fini) struct buf                                     why = {0};
    DEFER(loaded_suit_fini)
    struct loaded_suit loaded = loaded_suit_init(x->l.bank, x->l.db, &x->suit);
    assert_ok(judgment_debt_summary_read(&x->l, &loaded, history, m.today, &debt));
    struct judgment_entry_request entering = {
        .by = {x->l.bank, x->l.db, &x->officer, &permit, clock_now()},
        .suit = {.history = history,
                 .reference = "S",
                 .debt = &debt,
                 .today = m.today,
                 .bank = x->l.bank,
                 .db = x->l.db},
        .loan_id = x->suit.matter_id,
        .form = said,
        .why = &why};
    assert_ok(step(&entering));
}

static int64_t fen_of_cell(const char *cell)
{
    int64_t sum = 0;
    for (const char *c = cell; *c != 0; c++)
        if (*c >= '0' && *c <= '9') sum = sum * 10 + *c - '0';
    return cell[0] == '-' ? -sum : sum;
}

/* Each row without a number is the sum of the numbered rows above, and the last is applied for. */
static void assert_sheet_adds_up(const struct sued *x)
{
    int64_t sum = 0;
    JSON_EACH(row, json_path_get(x->text, "papers/1/rows")) {
        const int64_t amount = fen_of_cell(json_string_value(json_array_get(row, 5)));
        if (json_string_length(json_array_get(row, 0)) > 0) sum += amount;
        else assert_int_equal(amount, sum);
    }
    assert_int_equal(sum, fen_of_cell(text_at(x, "line/amount")));
}

/* The court attaches a PDF to its decision, and the bank fetches it. Returns its SM3. */
static struct hash attach_decision(struct sued *x)
{
    DEFER(filing_fini) struct filing f = {0};
    DEFER(court_document_fini)
    struct court_document           paper = {.slot = "judgment", .name = "判决书.pdf"};
    DEFER(buf_fini) struct buf      pdf = {0};
    const struct court_document_row row = {
        2, .cells = {BYTES_LIT("民事判决书"), BYTES_LIT("判决如下。")}};
    assert_ok(court_document_render_pdf(
        x->l.fonts, &(struct paper){PAPER_LETTER, .rows = &row, .rows_n = 1}, &pdf));
    paper.sm3 = hash_of(SUITE_GM, buf_bytes(&pdf));
    assert_ok(filing_get(x->l.db, BYTES_LIT("S"), &f));
    paper.filing_id = f.id;
    assert_ok(court_issued_document_encrypt(x->l.bank, x->l.db, &f, buf_bytes(&pdf), &paper));
    assert_ok(db_begin(x->l.db));
    assert_ok(court_document_add(x->l.db, &paper));
    assert_ok(db_commit(x->l.db));
    JSON_EACH(entry, json_object_get(x->status, "docket"))
        if (json_member_is(entry, "code", "decision"))
            json_object_set_new(
                entry, "files",
                json_pack("[{s:s, s:o}]", "slot", "judgment", "sm3", json_of_hash(paper.sm3)));
    court_sets(x, "{}");
    return paper.sm3;
}

static void enforcement_asks_for_what_was_judged_less_what_was_paid(void **state)
{
    struct sued *x = sued_open(state);
    assert_refused(x, MOTION_ENFORCEMENT, "尚无判决书");
    judge_case(x);
    assert_refused(x, MOTION_ENFORCEMENT, "尚未生效");
    x->today = "2025-04-29";
    assert_refused(x, MOTION_ENFORCEMENT, "2025年4月30日起可以申请执行");
    x->today = "2025-04-30";
    assert_refused(x, MOTION_ENFORCEMENT, "判项尚未登记");
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "\n1. 林晓岚偿还借款本金100,000.00元；\n");
    assert_says(text_at(x, LETTER), "被申请人林晓岚、周建没有履行。\n依照");
    assert_says(text_at(x, LETTER), "\n收款账户：由申请人另行书面确认\n");
    assert_says(shown_at(x->text, "notices"), "未设置收款账户");
    set_account(x);
    assert_says(why_stale(x, MOTION_ENFORCEMENT), "收款账户");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_null(strstr(shown_at(x->text, "notices"), "收款账户"));
    x->today = "2025-05-06";
    assert_string_equal(why_stale(x, MOTION_ENFORCEMENT), "");
    /* Drafts that the released version stored have this key. */
    assert_non_null(json_path_get(x->text, "basis/判项或者收回的钱"));
    repay_note(x, "2025-05-06", "30000.00", "0.00");
    assert_says(why_stale(x, MOTION_ENFORCEMENT), "还款记录");

    const struct hash judgment = attach_decision(x);
    enter_judged(x, enter_tip_on_debtor_assets, "{'party':'周建','lead':'有一辆货车。'}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(
        text_at(x, LETTER),
        "申请人：" WHO "，联系电话15410000001\n被申请人：" LIN_IN_FULL "\n被申请人：" ZHOU_IN_FULL
        "\n执行依据：" COURT "于2025年4月1日作出的" NUMBER "民事判决书\n"
        "请求事项：请求强制执行下列款项，暂计至2025年5月6日合计76,117.50元"
        "（大写：人民币柒万陆仟壹佰壹拾柒元伍角整）：\n1. 林晓岚偿还借款本金75,995.00元；\n");
    assert_says(text_at(x, LETTER),
                "\n计息标准：一般债务利息以未还本金为基数，按年利率5.4%，自2025年3月3日起");
    assert_says(
        text_at(x, LETTER),
        "确定应付本金100,000.00元、利息940.00元、罚息4,095.00元，共计105,035.00元（利息计至2025年3月2日）。"
        "履行期限已于2025年4月29日届满，被申请人林晓岚、周建未全部履行。"
        "申请人已收到30,000.00元：2025年5月6日收到30,000.00元。");
    assert_says(text_at(x, LETTER),
                "\n财产线索：周建：有一辆货车\n收款账户：" ACCOUNT
                "\n附件：\n1. 执行标的计算表\n2. 民事判决书\n"
                "3. 负责人身份证明书\n4. 送达地址确认书\n5. 生效证明材料（另行提交）\n");
    assert_string_equal(text_at(x, "line/amount"), "76117.50");
    assert_sheet_adds_up(x);
    assert_string_equal(
        shown_at(x->text, "papers/1/rows/4"),
        "['4','一般债务利息','2025年3月3日至2025年5月5日','64','100,000.00×5.4%×64÷360','960.00元']");
    assert_null(strstr(shown_at(x->text, "notices"), "申请执行时效"));
    x->today = "2027-04-20";
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(shown_at(x->text, "notices"), "申请执行时效：按2027年5月6日办理");
    x->today = "2025-05-06";
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    DEFER(json_unref) json_t *line = batch_upload_submit(x, MOTION_ENFORCEMENT, "accepted");
    DEFER(json_unref) json_t *sm3 = json_of_hash(judgment);
    assert_string_equal(shown_at(line, "documents/2/name"), "'03_民事判决书.pdf'");
    assert_true(json_equal(json_path_get(line, "documents/2/sm3"), sm3));
    assert_int_equal(json_array_size(json_object_get(line, "documents")), 5);
    court_enters(x, "enforcement", "2025-05-06", "");
    assert_refused(x, MOTION_ENFORCEMENT, "已申请执行");

    court_enters(x, "enforcement_ended", "2025-10-09", ",'result':'none'");
    x->today = "2028-03-01";
    assert_misanswered(x, MOTION_ENFORCEMENT, "{'property':''}", "“财产线索”未填写");
    compose_motion(x, MOTION_ENFORCEMENT, "{'property':'林晓岚新购房屋一套\\n周建的工资'}");
    assert_string_equal(text_at(x, "papers/0/name"), "01_恢复执行申请书.pdf");
    assert_says(text_at(x, LETTER), "贵院于2025年10月9日终结本次执行程序。");
    assert_says(text_at(x, LETTER), "财产线索：1. 林晓岚新购房屋一套；2. 周建的工资\n");
    json_decref(batch_upload_submit(x, MOTION_ENFORCEMENT, ""));
    repay_note(x, "2026-01-05", "200000.00", "0.00");
    assert_says(why_stale(x, MOTION_ENFORCEMENT), "已全部履行");
}

static void nothing_is_enforced_while_the_days_to_pay_are_unknown(void **state)
{
    struct sued *x = sued_open(state);
    court_enters(x, "decision", "2025-04-01", ",'result':'judgment'");
    court_enters(x, "effective", "2025-04-21", "");
    x->today = "2025-06-03";
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    assert_refused(x, MOTION_ENFORCEMENT, "履行期限不详");
}

static void enforcement_is_provisional_while_a_correcting_ruling_is_open(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_null(strstr(shown_at(x->text, "notices"), "暂计金额"));
    court_enters(x, "correcting_ruling", "2025-04-15", "");
    assert_string_not_equal(why_stale(x, MOTION_ENFORCEMENT), "");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "，以及2025年4月15日作出的补正裁定");
    assert_says(text_at(x, LETTER), "暂计至2025年4月15日合计");
    assert_null(strstr(text_at(x, LETTER), "确定应付"));
    assert_says(shown_at(x->text, "notices"), "补正裁定");
    assert_says(shown_at(x->text, "notices"), "申请书按暂计金额起草，可能与实际欠款不符。");
}

static void nothing_is_enforced_against_the_dead_or_for_a_sold_claim(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    record_on(x->loan, "2025-05-01", "loan.status", "'status':'死亡'");
    publish_all(x);
    assert_string_not_equal(why_stale(x, MOTION_ENFORCEMENT), "");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "被申请人周建没有履行");
    assert_says(shown_at(x->text, "notices"), "林晓岚已死亡或注销");
    record_on(x->loan, "2025-05-02", "loan.status", "'status':'死亡','party.name':'周建'");
    publish_all(x);
    assert_refused(x, MOTION_ENFORCEMENT, "继承人");
    record_on(x->loan, "2025-05-03", "loan.status", "'status':'债权转让'");
    publish_all(x);
    assert_refused(x, MOTION_ENFORCEMENT, "受让人");
}

#define SUMS                                                                                       \
    "'principal':'100000','interest':'940','penalty':'4095','compound':'0','costs':'3000',"        \
    "'fee':'1200','counted_until':'2025-03-02',"

static void enforcement_names_each_rate_and_keeps_to_a_limit(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    x->today = "2025-06-06";
    enter_judged(
        x, enter_judgment,
        "{" SUMS
        "'runs':'按另定的年利率','rates':'本金 60000 LPR的1.5倍\\n本金 40000 6.525%\\n利息 940 5.4%',"
        "'days':'10','liable.1':'还款','liable.2':'连带责任','max.2':'50000'}");
    enter_judged(x, enter_received_enforcement_money,
                 "{'on':'2025-05-10','amount':'20000','way':'法院执行款','party':'周建'}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "（文书所定的40,000.00元部分）为基数，按年利率6.525%");
    assert_says(text_at(x, LETTER),
                "在最高额50,000.00元内承担连带清偿责任，扣除其已经支付的，尚余30,000.00元");
    assert_says(text_at(x, LETTER), "申请人已收到20,000.00元：2025年5月10日周建支付20,000.00元。");
    assert_says(text_at(x, LETTER), ". 民事判决书（另行提交）\n");
    assert_says(text_at(x, "papers/1/foot"), "加权平均");
    assert_sheet_adds_up(x);
    json_decref(batch_upload_submit(x, MOTION_ENFORCEMENT, "refused"));

    record_on(x->loan, "2025-06-01", "loan.status", "'status':'死亡'");
    publish_all(x);
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_string_equal(text_at(x, "line/amount"), "30000.00");
    assert_says(text_at(x, LETTER),
                "下列款项中被申请人责任限额以内的部分，暂计至2025年6月6日合计30,000.00元");
    assert_says(text_at(x, LETTER), "\n被申请人：" ZHOU_IN_FULL "\n执行依据");
    assert_null(strstr(text_at(x, LETTER), LIN));
    assert_sheet_adds_up(x);
}

static void enforcement_asks_once_for_a_shared_limit(void **state)
{
    struct sued *x = *state;
    record_on(
        x->loan, "2024-03-01", "loan.party",
        "'role':'保证人','name':'沈思近','id_type':'居民身份证','id_number':'379999198603020289',"
        "'guarantee.mode':'连带责任保证','guarantee.months':'10','address':'望海街62号'");
    judge_case(sued_open(state));
    court_enters(x, "effective", "2025-04-19", "");
    x->today = "2025-06-06";
    enter_judged(x, enter_judgment,
                 "{'principal':'100000','interest':'0','penalty':'0','compound':'0','costs':'0',"
                 "'fee':'1200','runs':'按合同约定','days':'10','liable.1':'还款',"
                 "'liable.2':'连带责任','max.2':'50000','liable.3':'连带责任','max.3':'50000',"
                 "'limit_use':'合计适用','fee_bearers':'仅借款人'}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER),
                "周建对上述债务（诉讼费除外）在与沈思近共用的最高额50,000.00元内");
    assert_says(text_at(x, LETTER),
                "共计101,200.00元，另按文书确定的标准支付利息，其金额由申请人计算");
    enter_judged(x, enter_received_enforcement_money,
                 "{'on':'2025-05-10','amount':'20000','way':'法院执行款','party':'周建'}");
    record_on(x->loan, "2025-06-01", "loan.status", "'status':'死亡'");
    publish_all(x);
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER),
                "与周建共用的最高额50,000.00元内承担连带清偿责任，扣除已经支付的，尚余30,000.00元");
    assert_string_equal(text_at(x, "line/amount"), "30000.00");
    assert_sheet_adds_up(x);
}

static void enforcement_says_when_seized_money_arrived_and_interest_stopped(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    x->today = "2025-06-06";
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    enter_judged(x, enter_received_enforcement_money,
                 "{'on':'2025-05-20','seized_on':'2025-05-08','amount':'900','way':'法院执行款'}");
    record_on(x->loan, "2025-06-01", "loan.status", "'status':'破产受理'");
    repay_note(x, "2025-05-12", "20000.00", "0.00");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "申请人已收到20,900.00元：2025年5月12日收到20,000.00元；"
                                    "2025年5月20日收到900.00元（按2025年5月8日抵充）。");
    assert_says(text_at(x, LETTER), "计算（借款人破产，自2025年6月1日起停止计算）。\n事实与理由");
    assert_says(text_at(x, "papers/1/foot"), "自2025年6月1日起停止计算");
    assert_sheet_adds_up(x);
}

static void a_mediation_is_enforced_for_the_instalments_that_are_due(void **state)
{
    struct sued *x = sued_open(state);
    court_enters(x, "decision", "2025-04-01", ",'result':'mediation'");
    court_enters(x, "effective", "2025-04-03", "");
    x->today = "2025-07-10";
    enter_judged(
        x, enter_court_settlement,
        "{" SUMS
        "'runs':'不再计息','instalments':'2025-04-30 30000\\n2025-06-29 30000\\n2025-09-30 49235',"
        "'on_default':'只能执行到期的各期','delay':'不计，另有违约责任','late_sum':'500','late_rate':'日万分之五',"
        "'liable.1':'还款','liable.2':'连带责任'}");
    repay_note(x, "2025-04-28", "30000.00", "0.00");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(
        text_at(x, LETTER),
        "\n1. 林晓岚支付已经到期未付的分期款项30,650.00元（含迟延履行的利息、违约金650.00元");
    assert_null(strstr(text_at(x, LETTER), "偿还借款本金"));
    assert_says(text_at(x, LETTER),
                "（该日为休息日，顺延至2025年6月30日）；2025年9月30日前支付49,235.00元。");
    assert_says(text_at(x, LETTER), "\n2. 法院生效登记摘录\n");
    assert_says(text_at(x, "papers/2/rows/0/1"), "生效日期：2025年4月3日");
    assert_says(text_at(x, LETTER),
                "2025年6月30日到期的一期未按期足额支付，被申请人林晓岚、周建未全部履行。");
    assert_sheet_adds_up(x);
    json_decref(batch_upload_submit(x, MOTION_ENFORCEMENT, "accepted"));
}

static void set_plaintiff(struct sued *x, const char *members)
{
    DEFER(json_unref) json_t *patch = json_of_quoted(members);
    assert_int_equal(
        json_object_update_recursive(json_path_get(x->settings, "branches/0/plaintiff"), patch), 0);
}

static void a_new_paper_has_todays_head_agents_and_address(void **state)
{
    struct sued *x = sued_open(state);
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    json_object_del(json_object_get(x->text, "basis"), "本行的负责人、代理人或地址");
    assert_string_equal(why_stale(x, MOTION_WITHDRAWAL), "");
    set_plaintiff(x, "{'address':'云汀市新街1号','head':{'name':'梁振宇'},"
                     "'service':{'receiver':'孙丽'},'agents':[{'name':'何平','employer':'本行',"
                     "'post':'职员','phone':'15410000013','id_number':'" LIN "','special':true}]}");
    assert_says(why_stale(x, MOTION_WITHDRAWAL), "本行的负责人");
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_says(text_at(x, LETTER), "住所地云汀市新街1号，负责人梁振宇");
    assert_says(text_at(x, "papers/2/rows/0/1"), "受委托人：何平");
    assert_says(text_at(x, "papers/3/rows/0/1"), "收件人：孙丽");
    assert_says(shown_at(x->text, "notices"), "与起诉时不同");

    judge_case(x);
    court_enters(x, "effective", "2025-04-19", "");
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "3. 负责人身份证明书\n4. 授权委托书\n5. 送达地址确认书\n");
    assert_says(text_at(x, "papers/3/rows/0/1"), "梁振宇，男");
    assert_says(text_at(x, "papers/3/rows/0/1"), "日期：2025年5月6日");
    assert_true(json_is_true(json_path_get(x->text, "papers/3/needs_seal")));
    set_plaintiff(x, "{'name':'新名称银行'}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "申请人：" BANK);
    assert_says(shown_at(x->text, "notices"), "名称变更证明");
    set_plaintiff(x, "{'head':{'name':''}}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "申请人：" WHO);
    assert_says(shown_at(x->text, "notices"), "原告信息不全");
}

static void enforcement_brings_the_licence_from_the_settings(void **state)
{
    struct sued                                       *x = sued_open(state);
    DEFER(settings_shelf_close) struct settings_shelf *shelf = NULL;
    DEFER(json_unref) json_t  *names = json_of_quoted("{'lender':'','sub_branch':''}");
    DEFER(buf_fini) struct buf pdf = {0}, why = {0};
    judge_case(x);
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment_granting_full_claim, "{}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_ok(motion_document_to_pdf(x->l.fonts, json_path_get(x->text, "papers/1"), &pdf));
    assert_ok(settings_shelf_open(x->l.bank, x->l.db, x->settings, &shelf));
    x->l.settings_store = shelf;
    struct settings_change_request c = {&x->officer,
                                        setting_form_named("licence"),
                                        names,
                                        true,
                                        .values = names,
                                        .reason = BYTES_LIT("换照"),
                                        .licence = BYTES_LIT("no scan")};
    assert_int_equal(settings_apply_change(&x->l, &c, &why), GZ_MALFORMED);
    c.licence = buf_bytes(&pdf);
    assert_ok(settings_apply_change(&x->l, &c, &why));
    settings_shelf_close(&shelf);
    assert_ok(settings_shelf_open(x->l.bank, x->l.db, x->settings, &shelf));
    x->l.settings_store = shelf;
    x->l.settings = settings_shelf_now(shelf);
    assert_says(why_stale(x, MOTION_ENFORCEMENT), "营业执照");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "\n4. 申请人营业执照复印件\n");
    DEFER(json_unref) json_t *line = batch_upload_submit(x, MOTION_ENFORCEMENT, "accepted");
    DEFER(json_unref) json_t *sm3 = json_of_hash(hash_of(SUITE_GM, c.licence));
    assert_true(json_equal(json_path_get(line, "documents/4/sm3"), sm3));
}

static void a_shop_and_a_firm_are_named_as_in_the_complaint(void **state)
{
    DEFER(json_unref) json_t *paper = NULL;
    DEFER(json_unref)
    json_t *facts = json_of_quoted(
        "{'plaintiff':{},'respondents':[{'type':'organisation','name':'岚记面馆',"
        "'id_number':'92A','address':'东街1号',"
        "'phone':'15400000001','elements':{'representative':'林晓岚','representative_title':'经营者'},"
        "'operator':{'id_number':'" LIN "','people':'汉族','address':'同心路211号'}},"
        "{'type':'organisation','name':'建达公司','id_number':'91B','address':'西街2号',"
        "'elements':{'representative':'周建','representative_title':'执行董事'}}]}");
    (void)state;
    assert_ok(motion_document_from_template("forms/motion-enforcement", facts, &paper));
    const char *text = json_string_value(json_path_get(paper, "rows/0/1"));
    assert_says(text, "被申请人：岚记面馆，统一社会信用代码92A，住所地东街1号，经营者林晓岚，女，");
    assert_says(
        text,
        "出生，汉族，公民身份号码" LIN "，住同心路211号，联系电话15400000001\n"
        "被申请人：建达公司，统一社会信用代码91B，住所地西街2号，法定代表人周建（执行董事），联系电话不详\n");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(nothing_is_enforced_while_the_days_to_pay_are_unknown),
        SUED_TEST(enforcement_is_provisional_while_a_correcting_ruling_is_open),
        SUED_TEST(nothing_is_enforced_against_the_dead_or_for_a_sold_claim),
        SUED_TEST(a_withdrawal_tells_what_becomes_of_rights_and_fee),
        SUED_TEST(a_withdrawal_names_the_fee_that_was_paid_not_the_lowered_one),
        SUED_TEST(a_withdrawal_takes_words_of_ones_own_as_text),
        SUED_TEST(motions_follow_the_state_of_a_plan),
        SUED_TEST(an_amendment_counts_anew_after_a_payment),
        SUED_TEST(a_sweep_leaves_a_drafted_amendment_as_it_is),
        SUED_TEST(a_correction_amends_a_suit_of_the_older_form),
        SUED_TEST(an_amendment_adds_and_drops_defendants),
        SUED_TEST(who_was_left_out_of_the_suit_is_not_added_unasked),
        SUED_TEST(a_new_address_is_told_without_a_new_claim),
        SUED_TEST(an_amendment_keeps_the_costs_that_are_left),
        SUED_TEST(evidence_is_what_the_court_does_not_have),
        SUED_TEST(two_motions_do_not_share_a_number),
        SUED_TEST(things_are_numbered_on_and_renewed_by_their_numbers),
        SUED_TEST(an_appeal_goes_to_the_court_above),
        SUED_TEST(not_every_decision_can_be_appealed),
        SUED_TEST(an_appeal_against_a_ruling_leaves_that_against_the_judgment),
        SUED_TEST(long_reasons_fill_pages_up_to_a_limit),
        SUED_TEST(enforcement_asks_for_what_was_judged_less_what_was_paid),
        SUED_TEST(enforcement_names_each_rate_and_keeps_to_a_limit),
        SUED_TEST(enforcement_asks_once_for_a_shared_limit),
        SUED_TEST(enforcement_says_when_seized_money_arrived_and_interest_stopped),
        SUED_TEST(a_mediation_is_enforced_for_the_instalments_that_are_due),
        SUED_TEST(a_new_paper_has_todays_head_agents_and_address),
        SUED_TEST(enforcement_brings_the_licence_from_the_settings),
        cmocka_unit_test(a_shop_and_a_firm_are_named_as_in_the_complaint),
    };
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
