/* What an application for enforcement asks, says and brings, in the prescribed words. */
#include "app/litigation/motion/motion_kinds_fixture.h"
#include "app/litigation/motion/stored_motion.h"
#include "app/litigation/officer_answers.h"
#include "app/litigation/settings/electronic_service.h"
#include "base/beijing.h"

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
    DEFER(loaded_suit_fini) struct loaded_suit                     loaded =
        loaded_suit_init(x->l.bank, x->l.db, &x->suit);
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
    answer_officer_form(&entering, step, said);
    if (step(&entering) != GZ_OK) fail_msg("%s: %.*s", answers, (int)why.n, (const char *)why.p);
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
    DEFER(filing_fini) struct filing                 f = {0};
    DEFER(court_document_fini) struct court_document paper = {.slot = "judgment",
                                                              .name = "判决书.pdf"};
    DEFER(buf_fini) struct buf                       pdf = {0};
    const struct court_document_row                  row = {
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
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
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
                "\n计息标准：一般债务利息按合同约定（含罚息、复利），自2025年3月3日起");
    assert_says(
        text_at(x, LETTER),
        "确定应付本金100,000.00元、各项利息5,035.00元，共计105,035.00元（利息计至2025年3月2日）。"
        "履行期限已于2025年4月29日届满，被申请人林晓岚、周建未全部履行。"
        "申请人已收到30,000.00元：2025年5月6日收到30,000.00元。");
    assert_says(text_at(x, LETTER),
                "\n财产线索：周建：有一辆货车\n收款账户：" ACCOUNT
                "\n附件：\n1. 执行标的计算表\n2. 民事判决书\n"
                "3. 负责人身份证明书\n4. 送达地址确认书\n5. 生效证明材料（另行提交）\n");
    assert_string_equal(text_at(x, "line/amount"), "76117.50");
    assert_sheet_adds_up(x);
    assert_string_equal(
        shown_at(x->text, "papers/1/rows/3"),
        "['3','罚息','2025年3月3日至2025年5月5日','64','借据JJ-1：100,000.00×5.4%×64÷360','960.00元']");
    assert_says(text_at(x, "papers/1/foot"), "还款先抵还款记录所载的借据。");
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
    compose_motion(x, MOTION_ENFORCEMENT, "{'property':'林晓岚新购房屋一套\\n周建的工资'}");
    assert_string_equal(text_at(x, "papers/0/name"), "01_恢复执行申请书.pdf");
    assert_says(text_at(x, LETTER), "贵院于2025年10月9日终结本次执行程序。");
    assert_says(text_at(x, LETTER),
                "财产线索：1. 周建：有一辆货车；2. 林晓岚新购房屋一套；3. 周建的工资\n");
    json_decref(batch_upload_submit(x, MOTION_ENFORCEMENT, ""));
    repay_note(x, "2026-01-05", "200000.00", "0.00");
    assert_says(why_stale(x, MOTION_ENFORCEMENT), "已全部履行");
}

static void a_resumption_needs_property_that_was_found_since(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
    court_enters(x, "enforcement", "2025-05-06", "");
    court_enters(x, "enforcement_ended", "2025-10-09", ",'result':'none'");
    x->today = "2028-03-01";
    assert_misanswered(x, MOTION_ENFORCEMENT, "{'property':''}", "“财产线索”未填写");
    enter_judged(x, enter_tip_on_debtor_assets, "{'party':'周建','lead':'有一辆货车'}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "财产线索：周建：有一辆货车\n");
}

static void nothing_is_enforced_while_the_days_to_pay_are_unknown(void **state)
{
    struct sued *x = sued_open(state);
    court_enters(x, "decision", "2025-04-01", ",'result':'judgment'");
    court_enters(x, "effective", "2025-04-21", "");
    x->today = "2025-06-03";
    enter_judged(x, enter_judgment, "{" AS_STATED ",'days':'10'}");
    enter_judged(x, enter_as_older_release, "{'days':null}");
    assert_refused(x, MOTION_ENFORCEMENT, "履行期限不详");
}

static void enforcement_is_provisional_while_a_correcting_ruling_is_open(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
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
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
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
    enter_judged(x, enter_judgment,
                 "{" SUMS "'runs':'按另定的年利率','periods':'本金 合同 60000 LPR的1.5倍\\n"
                 "本金 合同 40000 6.525%\\n利息 合同 940 5.4%',"
                 "'days':'10','liable.1':'还款','liable.2':'连带责任','max.2':'50000'}");
    enter_judged(x, enter_received_enforcement_money,
                 "{'on':'2025-05-10','amount':'20000','way':'法院执行款','party':'周建'}");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "以本金中40,000.00元的未还部分为基数，按年利率6.525%");
    assert_says(text_at(x, LETTER),
                "在最高额50,000.00元内承担连带清偿责任，扣除其已经支付的，尚余30,000.00元");
    assert_says(text_at(x, LETTER), "申请人已收到20,000.00元：2025年5月10日周建支付20,000.00元。");
    assert_says(text_at(x, LETTER), ". 民事判决书（另行提交）\n");
    assert_says(text_at(x, "papers/1/foot"), "按利率从高到低逐笔抵充");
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
                 "'limit_use':'合计适用','fee_bearers':'仅借款人','counted_until':''}");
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
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
    enter_judged(x, enter_received_enforcement_money,
                 "{'on':'2025-05-20','seized_on':'2025-05-08','amount':'900','way':'法院执行款'}");
    record_on(x->loan, "2025-06-01", "loan.status", "'status':'破产受理'");
    repay_note(x, "2025-05-12", "20000.00", "0.00");
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_says(text_at(x, LETTER), "申请人已收到20,900.00元：2025年5月12日收到20,000.00元；"
                                    "2025年5月20日收到900.00元（按2025年5月8日抵充）。");
    assert_says(text_at(x, LETTER),
                "计算（借款人破产，自2025年6月1日起停止计算）；付款依次抵充费用、利息、本金");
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
    assert_says(text_at(x, "papers/3/rows/0/1"), "同意□ 不同意□");
    assert_says(shown_at(x->text, "notices"), "与起诉时不同");

    judge_case(x);
    court_enters(x, "effective", "2025-04-19", "");
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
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

static void only_another_word_on_electronic_service_needs_new_papers(void **state)
{
    struct sued *x = sued_open(state);
    assert_false(electronic_service_has_changed("", "是")); /* A release has drafted that suit. */
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_null(json_path_get(x->text, "papers/1"));
    set_plaintiff(x, "{'service':{'e_service':'否'}}");
    compose_motion(x, MOTION_WITHDRAWAL, PAID);
    assert_says(shown_at(x->text, "papers"), "同意□ 不同意☑");
}

static void enforcement_brings_the_licence_from_the_settings(void **state)
{
    struct sued                                       *x = sued_open(state);
    DEFER(settings_shelf_close) struct settings_shelf *shelf = NULL;
    DEFER(json_unref) json_t  *names = json_of_quoted("{'lender':'','sub_branch':''}");
    DEFER(buf_fini) struct buf pdf = {0}, why = {0};
    judge_case(x);
    x->today = "2025-05-06";
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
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

static void a_shop_and_a_firm_are_named_as_in_the_complaint(void **)
{
    DEFER(json_unref) json_t *paper = NULL;
    DEFER(json_unref) json_t *facts = json_of_quoted(
        "{'plaintiff':{},'respondents':[{'type':'organisation','name':'岚记面馆',"
        "'id_number':'92A','address':'东街1号',"
        "'phone':'15400000001','elements':{'representative':'林晓岚','representative_title':'经营者'},"
        "'operator':{'id_number':'" LIN "','people':'汉族','address':'同心路211号'}},"
        "{'type':'organisation','name':'建达公司','id_number':'91B','address':'西街2号',"
        "'elements':{'representative':'周建','representative_title':'执行董事'}}]}");
    assert_ok(motion_document_from_template("forms/motion-enforcement", facts, &paper));
    const char *text = json_string_value(json_path_get(paper, "rows/0/1"));
    assert_says(text, "被申请人：岚记面馆，统一社会信用代码92A，住所地东街1号，经营者林晓岚，女，");
    assert_says(
        text,
        "出生，汉族，公民身份号码" LIN "，住同心路211号，联系电话15400000001\n"
        "被申请人：建达公司，统一社会信用代码91B，住所地西街2号，法定代表人周建（执行董事），联系电话不详\n");
}

/* Stores x->text as an application that was handed in today. */
static void hand_in_application(struct sued *x)
{
    DEFER(motion_fini) struct motion m = {
        .row = {.suit_id = x->suit.id,
                .reference = "S-M1",
                .kind = "enforcement",
                .state = MOTION_COUNTER,
                .drafted_by = x->officer.id,
                .drafted_ms = time_to_ms(beijing_midnight(day_of_text(x->today))) + 36000000},
        .drafted = json_pack("{s:O}", "text", x->text),
        .history = json_pack("[{s:s}]", "on", x->today)};
    assert_ok(motion_encrypt_text(&x->l, &x->suit, &m));
    assert_ok(motion_encrypt_history(&x->l, &x->suit, &m));
    assert_ok(db_begin(x->l.db));
    assert_ok(motion_row_put(x->l.db, &m.row));
    assert_ok(db_commit(x->l.db));
    court_enters(x, "enforcement", x->today, "");
}

/* Returns what the check of this kind says, or "", until the next call. */
static const char *task_says(struct sued *x, enum discrepancy_kind kind)
{
    struct motion_suit_context          m = suit_today(x);
    struct buf                          says = {0};
    const struct discrepancy_to_verify *task = discrepancy_find_in_history(m.history, kind, "");
    if (task != NULL) assert_ok(buf_add_str(&says, task->says));
    assert_ok(keep_why(x, &m, GZ_OK, &says));
    return x->why;
}

/* Such an application has no list of payments. Its sheet ends with this total. */
static void apply_under_earlier_release(struct sued *x, const char *total)
{
    judge_case(x);
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
    x->today = "2025-05-06";
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    assert_string_equal(text_at(x, "line/amount"), "106117.50");
    json_object_del(x->text, "told");
    json_object_set_new(json_path_get(x->text, "papers/1"), "rows",
                        json_pack("[[ssssss]]", "", "申请执行的合计", "", "", "", total));
    hand_in_application(x);
    x->today = "2025-06-06";
}

static void an_application_that_todays_rules_confirm_raises_no_task(void **state)
{
    struct sued *x = sued_open(state);
    apply_under_earlier_release(x, "106,118.50元");
    assert_string_equal(task_says(x, CHECK_UPGRADE_SUM), "");
    repay_note(x, "2025-05-20", "900.00", "0.00");
    assert_string_equal(task_says(x, CHECK_UPGRADE_SUM), "");
    assert_string_equal(task_says(x, CHECK_COURT_UNTOLD), "");
    repay_note(x, "2025-05-21", "200.00", "0.00");
    assert_string_equal(task_says(x, CHECK_COURT_UNTOLD), "还款 1,100.00 元尚未告知法院。");
}

static void an_application_that_todays_rules_correct_joins_the_upgrades_list(void **state)
{
    struct sued *x = sued_open(state);
    apply_under_earlier_release(x, "106,150.00元");
    assert_string_equal(task_says(x, CHECK_UPGRADE_SUM),
                        "按升级后的规则，执行申请书多算 32.50 元。");
    assert_string_equal(task_says(x, CHECK_COURT_UNTOLD), "");
    compose_motion(x, MOTION_STATEMENT, "{}");
    assert_says(text_at(x, LETTER), "经申请人重新核算，截至2025年6月6日，");
    assert_sheet_adds_up(x);
    repay_note(x, "2025-05-20", "200000.00", "0.00");
    assert_string_equal(task_says(x, CHECK_UPGRADE_SUM), "");
    assert_says(task_says(x, CHECK_COURT_UNTOLD), "欠款已结清");
}

static void guarantor_pays_part(struct sued *x, const char *note, const char *yuan)
{
    record_on(x->loan, "2025-05-20", "loan.repayment",
              "'note_no':'%s','principal':'%s','interest':'0.00','penalty':'0.00',"
              "'transaction_no':'T1','party.name':'周建'",
              note, yuan);
}

static void a_statement_and_its_sheet_show_a_payment_once(void **state)
{
    record_note(*state, "JJ-2", "2024-06-03", "940.00");
    struct sued *x = sued_open(state);
    judge_case(x);
    enter_judged(x, enter_judgment, "{" AS_STATED "}");
    x->today = "2025-05-06";
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    hand_in_application(x);
    x->today = "2025-06-06";
    guarantor_pays_part(x, "JJ-1", "20000.00");
    repay_note(x, "2025-05-20", "900.00", "0.00");
    guarantor_pays_part(x, "JJ-2", "10000.00");
    publish_all(x);
    compose_motion(x, MOTION_STATEMENT, "{}");
    char paid[128] = "";
    JSON_EACH(row, json_path_get(x->text, "papers/1/rows"))
        if (strcmp(json_string_value(json_array_get(row, 1)), "已付款") == 0)
            (void)snprintf(paid + strlen(paid), sizeof paid - strlen(paid), "%s",
                           json_string_value(json_array_get(row, 5)));
    assert_string_equal(paid, "-30,000.00元-900.00元");
    assert_sheet_adds_up(x);
    assert_says(text_at(x, LETTER),
                "共计30,900.00元，此前未告知贵院：2025年5月20日收到30,000.00元（周建支付，"
                "其中借据JJ-1项下20,000.00元、借据JJ-2项下10,000.00元）；"
                "2025年5月20日收到900.00元。");
}

static void a_doubt_hides_only_its_share_of_a_payment_from_the_court(void **state)
{
    struct sued *x = sued_open(state);
    apply_under_earlier_release(x, "106,117.50元");
    enter_judged(x, enter_received_enforcement_money,
                 "{'on':'2025-05-10','amount':'5000','way':'法院执行款'}");
    repay_note(x, "2025-05-20", "50000.00", "0.00");
    assert_string_equal(task_says(x, CHECK_COURT_UNTOLD), "还款 45,000.00 元尚未告知法院。");
    compose_motion(x, MOTION_STATEMENT, "{}");
    assert_says(text_at(x, LETTER), "2025年5月20日收到45,000.00元");
    assert_null(strstr(text_at(x, LETTER), "责任范围以内"));
}

static void a_statement_keeps_to_the_limit_of_its_only_respondent(void **state)
{
    struct sued *x = sued_open(state);
    judge_case(x);
    x->today = "2025-06-06";
    enter_judged(x, enter_judgment,
                 "{" SUMS "'runs':'按合同约定','days':'10','liable.1':'还款',"
                 "'liable.2':'连带责任','max.2':'50000'}");
    record_on(x->loan, "2025-06-01", "loan.status", "'status':'死亡'");
    publish_all(x);
    compose_motion(x, MOTION_ENFORCEMENT, "{}");
    hand_in_application(x);
    x->today = "2025-06-20";
    repay_note(x, "2025-06-10", "2000.00", "0.00");
    compose_motion(x, MOTION_STATEMENT, "{}");
    assert_says(shown_at(x->text, "papers/1/rows"), "'申请执行的合计','','','','50,000.00元'");
    assert_says(text_at(x, LETTER), "，在被申请人责任范围以内申请执行50,000.00元，");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_doubt_hides_only_its_share_of_a_payment_from_the_court),
        SUED_TEST(a_statement_keeps_to_the_limit_of_its_only_respondent),
        SUED_TEST(a_resumption_needs_property_that_was_found_since),
        SUED_TEST(nothing_is_enforced_while_the_days_to_pay_are_unknown),
        SUED_TEST(enforcement_is_provisional_while_a_correcting_ruling_is_open),
        SUED_TEST(nothing_is_enforced_against_the_dead_or_for_a_sold_claim),
        SUED_TEST(enforcement_asks_for_what_was_judged_less_what_was_paid),
        SUED_TEST(enforcement_names_each_rate_and_keeps_to_a_limit),
        SUED_TEST(enforcement_asks_once_for_a_shared_limit),
        SUED_TEST(enforcement_says_when_seized_money_arrived_and_interest_stopped),
        SUED_TEST(a_mediation_is_enforced_for_the_instalments_that_are_due),
        SUED_TEST(a_new_paper_has_todays_head_agents_and_address),
        SUED_TEST(only_another_word_on_electronic_service_needs_new_papers),
        SUED_TEST(enforcement_brings_the_licence_from_the_settings),
        SUED_TEST(an_application_that_todays_rules_confirm_raises_no_task),
        SUED_TEST(an_application_that_todays_rules_correct_joins_the_upgrades_list),
        SUED_TEST(a_statement_and_its_sheet_show_a_payment_once),
        cmocka_unit_test(a_shop_and_a_firm_are_named_as_in_the_complaint),
    };
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
