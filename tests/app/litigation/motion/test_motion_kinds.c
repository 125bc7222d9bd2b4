/* What each kind of motion asks, says and brings, in the prescribed words. */
#include "app/litigation/motion/motion_kinds_fixture.h"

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

/* The request attaches this record of the plan. */
static void record_agreement(struct sued *x)
{
    DEFER(buf_fini) struct buf why = {0};
    char                       id[ENTRY_ID_SIZE + 1];
    DEFER(json_unref) json_t  *terms = json_of_quoted(
        "{'offer_no':'1','owed':'24245.00','amount':'24245.00','party.name':'林晓岚',"
        "'plan':'2025-03-21 24245.00','occurred_at':'2025-03-10'}");
    const struct permission_request permit =
        account_build_permission_request(&x->officer, ACT_SUIT_AMEND);
    const struct manual_record_context by = {x->l.bank, x->l.db, &x->officer, &permit, clock_now()};
    const struct manual_loan_record    agreement = {x->suit.matter_id, "loan.settlement",
                                                    .fields = terms};
    assert_ok(enter_loan_record_by_hand(&by, &agreement, id, &why));
    publish_all(x);
}

static void motions_follow_the_state_of_a_plan(void **state)
{
    struct sued *x = sued_open(state);
    store_old_plan(&x->l, x->suit.matter_id, SETTLEMENT_AGREED, "2025-03-10", "2025-03-21",
                   2424500);
    record_agreement(x);
    assert_misanswered(x, MOTION_SETTLEMENT, "{}", "周建的责任");
    compose_motion(x, MOTION_SETTLEMENT, "{'liable.3':'连带责任'}");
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
        "申请人：" WHO "\n" CASE "，因被告已归还部分欠款，诉讼请求变更为：\n"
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
    assert_says(text_at(x, LETTER), "，因被告已归还部分欠款，");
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
    assert_says(text_at(x, LETTER),
                "因被告已还清借款本息，诉讼请求变更为：\n1. 判令被告林晓岚支付律师费8,000.00元；\n"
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
    DEFER(json_unref) json_t *answers =
        json_pack("{s:s, s:o}", "request", "改判", "reason", repeat_lines(line, 101));
    assert_int_equal(compose_of(x, MOTION_APPEAL, answers), GZ_MALFORMED);
    assert_says(x->why, "最多 100 行");
    json_object_set_new(answers, "reason", repeat_lines(line, 100));
    assert_ok(compose_of(x, MOTION_APPEAL, answers));
    DEFER(json_unref) json_t *first = batch_upload_submit(x, MOTION_APPEAL, ""),
                             *again = batch_upload_submit(x, MOTION_APPEAL, "");
    assert_true(json_equal(first, again));
    /* Lines that begin like a date would fill more pages in the narrow place of the seal. */
    assert_int_equal(last_paper_pages, 7);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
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
    };
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
