/* The form beside a paper proposes only what the paper says, and asks about each doubt. */
#include "app/form/paper_form.h"

#include <stdio.h>

#include "app/court/quoted_json.h"
#include "app/operative_part_json.h"
#include "app/paper_outcome_json.h"
#include "check.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define PAYS      "一、限被告林晓岚于本判决生效后三十日内归还原告示范银行本金90000元"
#define INTEREST  "及截至2026年3月2日的利息930元、罚息3195元"
#define LATER     "，此后的利息按年利率5.4%计算至付清之日止；"
#define GUARANTEE "二、被告周明远对上述债务承担连带清偿责任。"
#define FEE       "案件受理费5862元，由被告林晓岚负担。"
#define WHOLE     PAYS INTEREST LATER GUARANTEE FEE

static struct operative_part_form_defendant defendants[] = {{2, "林晓岚", "", LIABLE_UNNAMED},
                                                            {4, "周明远", "", LIABLE_UNNAMED}};
static const struct reading_case            names = {(const char *const[]){"示范银行"},
                                                     (const char *const[]){"林晓岚", "周明远"}, 1,
                                                     .defendants_n = 2};
/* It runs to 2026-03-02. */
static const struct paper_claim             claim = {
    {10000000, 93000, 319500, .compound = 990},
    .until = 20514,
    .day_base = 365,
    .penalty_rate = 54000000000,
};
static const struct form_field court_fees[] = {
    {"fee_total", "诉讼费", TYPED_MONEY, .may_be_zero = true},
    {"fee", "被告负担", TYPED_MONEY, .may_be_zero = true},
    {"fee_to_bank", "付给原告", TYPED_MONEY, .may_be_zero = true},
    {0}};
static const struct form_field bank_fees[] = {{"fee", "付给本行", TYPED_MONEY, .may_be_zero = true},
                                              {0}};

struct desk {
    struct memory_pool         pool;
    struct decision_reading    reading;
    struct operative_part_form definition;
    struct paper_form          paper;
    struct form                form;
    struct operative_part      part;
    struct buf                 why;
    json_t                    *known, *body, *page;
    bool                       has_house; /* The claim has this collateral. */
    bool                       is_settled;
};

static void desk_fini(struct desk *d)
{
    form_fini(&d->form);
    buf_fini(&d->why);
    json_decref(d->known);
    json_decref(d->body);
    json_decref(d->page);
    pool_fini(&d->pool);
}

static void open_form(struct desk *d, const char *orders, const struct form_field *fees)
{
    DEFER(form_fini) struct form form = {0};
    char                         text[2048];
    const char                  *lead = d->is_settled ? "协议如下：\n" : "判决如下：\n";
    (void)snprintf(text, sizeof text,
                   "民事%s\n（2026）鲁9902民初1号\n原告：示范银行。\n%s%s\n如不服本判决，"
                   "可以上诉。\n\f",
                   d->is_settled ? "调解书" : "判决书", orders[0] == 0 ? "" : lead, orders);
    static const char  *house = "云汀市槐安路8号房屋";
    struct reading_case suit = names;
    suit.collateral = &(struct reading_collateral){.name = house};
    suit.collateral_n = d->has_house;
    assert_ok(decision_reading_make(bytes_str(text), &suit, &d->pool, &d->reading));
    d->definition = (struct operative_part_form){
        DECIDED_BY_JUDGMENT, 20804, 360, true, .fee_fields = fees, .defendants = {defendants, 2}};
    if (d->is_settled) d->definition.document_kind = DECIDED_BY_SETTLEMENT;
    d->definition.collateral = (struct collateral_names){&house, d->has_house};
    d->paper.form = &d->definition;
    d->paper.reading = &d->reading;
    d->paper.claim = &claim;
    d->paper.has_paper = true;
    d->paper.is_at_court = fees != bank_fees && fees != fee_fields_of_bank;
    d->definition.initial_values = d->known = paper_form_propose(&d->paper);
    operative_part_form_declare_fields(&form, &d->definition);
    d->page = paper_form_json(&d->paper, &form, NULL);
    assert_non_null(d->page);
}

/* Sends the proposed values with these changes. A null leaves a value out. */
static enum gz_err confirm(struct desk *d, const char *changes)
{
    DEFER(json_unref) json_t *request = json_deep_copy(d->known);
    assert_int_equal(json_object_update_new(request, read_quoted(changes)), 0);
    form_fini(&d->form);
    json_decref(d->body);
    json_decref(d->page);
    d->why.n = 0;
    d->form.body = d->body = json_incref(request);
    operative_part_form_declare_fields(&d->form, &d->definition);
    d->part = operative_part_form_read(&d->form, &d->definition, &d->pool);
    d->page = paper_form_json(&d->paper, &d->form, &d->part);
    enum gz_err e = form_finish_and_report_errors(&d->form, &d->why);
    if (e == GZ_OK) e = paper_form_conclude(&d->paper, request, &d->pool, &d->part, &d->why);
    assert_ok(buf_add_byte(&d->why, 0));
    return e;
}

static void assert_confirmed(struct desk *d, const char *changes, size_t remarks_n)
{
    if (confirm(d, changes) != GZ_OK) fail_msg("%s: %s", changes, (const char *)d->why.p);
    if (d->part.outcome.remarks.n != remarks_n)
        fail_msg("%s", json_dumps(paper_outcome_encode(d->part.outcome), 0));
}

static void assert_refused(struct desk *d, const char *changes, const char *words)
{
    assert_int_equal(confirm(d, changes), GZ_MALFORMED);
    if (strstr((const char *)d->why.p, words) == NULL) fail_msg("%s", (const char *)d->why.p);
}

static void assert_has(const json_t *object, const char *members)
{
    DEFER(json_unref) json_t *expected = read_quoted(members);
    const char               *key;
    json_t                   *value;
    json_object_foreach(expected, key, value) {
        const json_t *found = json_object_get(object, key);
        if (json_is_null(value) ? found != NULL : !json_equal(found, value))
            fail_msg("%s in %s", key, json_dumps(object, 0));
    }
}

static void a_wholly_read_paper_needs_one_confirmation(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    DEFER(buf_fini) struct buf   joined = {0};
    open_form(&d, WHOLE, court_fees);
    assert_has(d.known, "{'principal':'90000.00','days':'30','compound':'0.00','fee':'5862.00',"
                        "'fee_to_bank':'0.00','liable.4':'连带责任','day_base':'365'}");
    assert_has(json_path_get(d.page, "fields/days"), "{'state':'read','is_folded':true}");
    assert_has(json_path_get(d.page, "fields/principal"), "{'state':'read','is_folded':false}");
    assert_has(json_path_get(d.page, "fields/costs"), "{'state':'silent','is_folded':true}");
    JSON_EACH(piece, json_object_get(d.page, "orders"))
        assert_ok(buf_add(&joined, json_member_bytes(piece, "text")));
    assert_true(bytes_eq(buf_bytes(&joined), BYTES_LIT(WHOLE)));
    assert_confirmed(&d, "{}", 0);
    assert_string_equal(paper_outcome_label(&d.part), "已人工核对");
    assert_string_equal(d.part.further_orders, "");
    assert_confirmed(&d, "{'liable.4':'还款','runs':'按合同约定','periods':''}", 0);
}

static void each_contradicted_value_needs_its_own_reason(void **)
{
    static const char *const changes[][2] = {
        {"{'days':'10'}", "reason.days"},
        {"{'days':''}", "reason.days"},
        {"{'principal':'100000'}", "reason.principal"},
        {"{'costs':'1'}", "reason.costs"},
        {"{'liable.4':'一般保证'}", "reason.liable.4"},
        {"{'max.4':'5'}", "reason.max.4"},
        {"{'fee_to_bank':'5862'}", "reason.fee_to_bank"},
        {"{'periods':'本金 合同 合同 5.5%'}", "reason.runs"},
        {"{'periods':'本金 2026-03-09 合同 5.4%'}", "reason.runs"},
        {"{'runs_until':'生效之日'}", "reason.runs_until"}};
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, WHOLE, court_fees);
    for (size_t i = 0; i < COUNT_OF(changes); i++) {
        assert_refused(&d, changes[i][0], "与文书不同的理由");
        const json_t *reasons = json_object_get(d.page, "reasons");
        assert_int_equal(json_array_size(reasons), 1);
        assert_string_equal(json_member_str(json_array_get(reasons, 0), "key"), changes[i][1]);
    }
    assert_confirmed(&d, "{'days':'10','reason.days':'文书笔误'}", 1);
    assert_non_null(strstr(d.part.outcome.remarks.all->paper, "三十日"));
    assert_string_equal(d.part.outcome.remarks.all->reason, "文书笔误");
    assert_string_equal(d.part.further_orders, "");
}

static void both_sides_have_the_same_defaults(void **)
{
    DEFER(desk_fini) struct desk bank = {0}, court = {0};
    struct operative_part        sent;
    open_form(&bank, PAYS "及截至2026年3月2日的利息、罚息、复利共计4134.90元。" FEE, bank_fees);
    assert_has(bank.known, "{'fee':'0.00','interest':'930.00','penalty':'3195.00',"
                           "'compound':'9.90','liable.4':'不承担责任'}");
    assert_confirmed(&bank, "{}", 0);
    assert_refused(&bank, "{'liable.4':'连带责任'}", "周明远与文书不同");

    open_form(&court, WHOLE, court_fees);
    assert_confirmed(&court, "{'fee_to_bank':'400','reason.fee_to_bank':'公告费'}", 1);
    DEFER(json_unref) json_t *file = operative_part_to_json(&court.part);
    assert_ok(operative_part_from_json(file, &court.pool, &sent));
    assert_int_equal(operative_part_debt_terms(&sent, (struct judged_sums){0}, 20804, &court.pool)
                         .awarded[OWED_COURT_FEE],
                     40000);
    assert_string_equal(sent.outcome.remarks.all->reason, "公告费");
    assert_refused(&court, "{'fee_to_bank':'5863'}", "多于被告负担的诉讼费");
}

static void an_unread_sentence_needs_one_of_three_answers(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, PAYS INTEREST LATER GUARANTEE "三、原告注销抵押登记。" FEE, bank_fees);
    json_object_update_missing_new(d.known, read_quoted("{'costs':'0','compound':'0'}"));
    assert_int_equal(json_array_size(json_object_get(d.page, "sentences")), 1);
    assert_refused(&d, "{}", "未读出的第 1 句");
    assert_refused(&d, "{'sentence.1':'已核对'}", "未读出的第 1 句");
    assert_confirmed(&d, "{'sentence.1':'harmless'}", 1);
    assert_true(paper_outcome_has(d.part.outcome, REMARK_HARMLESS));
    assert_string_equal(d.part.further_orders, "");
    assert_confirmed(&d, "{'sentence.1':'further'}", 1);
    assert_string_equal(d.part.further_orders, "三、原告注销抵押登记。");
    const struct paper_outcome found = paper_form_inspect(&d.paper, &d.part, &d.pool);
    assert_true(found.remarks.n == 1 && paper_outcome_has(found, REMARK_UNANSWERED));
}

/* Counts the remarks on a stored part with these changes. Nobody has given a reason for them. */
static size_t count_unexplained(struct desk *d, const char *changes)
{
    (void)confirm(d, changes);
    const struct paper_outcome found = paper_form_inspect(&d->paper, &d->part, &d->pool);
    POOL_EACH(remark, found.remarks) assert_int_equal(remark->kind, REMARK_UNEXPLAINED);
    return found.remarks.n;
}

static void an_inspection_finds_what_a_part_contradicts_or_lacks(void **)
{
    DEFER(desk_fini) struct desk court = {0}, bank = {0};
    open_form(&court, WHOLE, court_fees);
    assert_int_equal(count_unexplained(&court, "{}"), 0);
    assert_int_equal(count_unexplained(&court, "{'days':'10','liable.4':'不承担责任'}"), 2);
    assert_int_equal(count_unexplained(&court, "{'days':null}"), 1);
    open_form(&bank, WHOLE, bank_fees);
    assert_int_equal(count_unexplained(&bank, "{'principal':'100000','days':''}"), 2);
}

static void a_statement_fills_the_form_only_without_text(void **)
{
    DEFER(json_unref) json_t *all =
        read_quoted("{'principal':'100000.00','interest':'0','penalty':'0','costs':'0',"
                    "'compound':'0','fee':'0','runs':'不再计息','liable.2':'还款',"
                    "'liable.4':'连带责任'}");
    DEFER(desk_fini) struct desk scan = {.paper = {.statement = all, "全部支持"}};
    DEFER(desk_fini) struct desk text = {.paper = {.statement = all, "全部支持"}};
    DEFER(desk_fini) struct desk again = {.paper.earlier = all};
    open_form(&text, "被告林晓岚还原告九万。" FEE, bank_fees);
    assert_has(text.known, "{'principal':null,'days':null,'runs':null}");
    assert_has(text.page, "{'state':'read','statement':null}");

    open_form(&scan, "", bank_fees);
    assert_has(scan.page, "{'state':'unreadable','statement':'全部支持'}");
    assert_refused(&scan, "{'by_statement':'1'}", "履行天数");
    assert_confirmed(&scan, "{'by_statement':'1','days':'10'}", 0);
    assert_string_equal(paper_outcome_label(&scan.part), "未经比对");
    assert_confirmed(&scan, "{'days':'10'}", 0);
    assert_string_equal(paper_outcome_label(&scan.part), "已人工核对");
    assert_refused(&scan, "{'days':'10','principal':'109000'}", "本金多于诉讼请求");
    assert_refused(&scan, "{'days':'10','penalty':'5000'}", "罚息多于诉讼请求");

    open_form(&again, WHOLE, bank_fees);
    assert_true(json_equal(again.known, all));
    assert_refused(&again, "{'days':'30'}", "本金与文书不同");
}

static void assert_label(struct desk *d, const char *changes, const char *label)
{
    if (confirm(d, changes) != GZ_OK) fail_msg("%s: %s", changes, (const char *)d->why.p);
    assert_string_equal(paper_outcome_label(&d->part), label);
}

#define REST                                                                                       \
    "'interest':'930','penalty':'0','compound':'0','costs':'0','fee':'0','runs':'不再计息',"       \
    "'liable.4':'连带责任'"

static void only_a_paper_that_bears_a_statement_out_makes_it_checked(void **)
{
    DEFER(desk_fini) struct desk whole = {0}, cut = {0};
    open_form(&whole, WHOLE, bank_fees);
    assert_label(&whole, "{'by_statement':'1'}", "已人工核对");
    assert_label(&whole, "{'by_statement':'1','days':'10','reason.days':'笔误'}", "未经比对");
    assert_refused(&whole, "{'principal':'100000'}", "本金与文书不同");
    assert_refused(&whole, "{'days':null}", "履行天数与文书不同");

    open_form(&cut, PAYS "。", bank_fees);
    assert_has(cut.page,
               "{'says':'文书主文中未找到诉讼费一段，可能缺页：请对照文书补填空白的栏目'}");
    assert_label(&cut, "{" REST ",'by_statement':'1'}", "未经比对");
    assert_label(&cut, "{" REST "}", "已人工核对");
    assert_refused(&cut, "{" REST ",'by_statement':'1','days':'10'}", "履行天数与文书不同");
    cut.paper.is_at_court = true;
    assert_refused(&cut, "{" REST ",'principal':'100000'}", "本金与文书不同");
}

static void a_dismissal_of_the_rest_frees_an_unnamed_guarantor(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, PAYS "；二、驳回原告的其他诉讼请求。", bank_fees);
    assert_has(d.known, "{'liable.4':'不承担责任','interest':'0.00','fee':null}");
    assert_refused(&d, "{" REST "}", "周明远与文书不同");
}

static void days_that_wholly_read_orders_lack_are_asked_for(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, "被告林晓岚归还原告本金90000元。" FEE, bank_fees);
    assert_refused(&d, "{}", "履行天数");
    assert_confirmed(&d, "{'days':'0'}", 0);
}

static void interest_beyond_the_claim_needs_a_reason(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, "", bank_fees);
    json_object_update_new(d.known, read_quoted("{" REST ",'principal':'100000','days':'10',"
                                                "'liable.2':'还款','counted_until':'2026-04-01',"
                                                "'runs_until':'实际清偿之日'}"));
    assert_confirmed(&d, "{'penalty':'3645','compound':'14.09'}", 0);
    assert_refused(&d, "{'penalty':'36450'}", "罚息多于诉讼请求");
    assert_confirmed(&d, "{'runs':'按另定的年利率','periods':'本金 合同 合同 日万分之1.5'}", 0);
    assert_refused(&d, "{'runs':'按另定的年利率','periods':'本金 合同 合同 24%'}",
                   "后续利息多于诉讼请求");
}

static void an_unread_limit_of_two_sureties_is_not_given_to_each_unasked(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, "", bank_fees);
    json_object_update_new(d.known, read_quoted("{" REST ",'principal':'100000','days':'10',"
                                                "'liable.2':'连带责任','max.2':'5','max.4':'5'}"));
    assert_refused(&d, "{}", "相同的最高额");
    assert_confirmed(&d, "{'limit_use':'各自适用'}", 0);
    assert_confirmed(&d, "{'max.2':'6'}", 0);
}

static void a_liability_beyond_the_claim_needs_a_reason(void **)
{
    struct liable_party          sued[] = {{"", LIABLE_JOINT, .party_number = 2},
                                           {"", LIABLE_GENERAL, 500, .party_number = 4}};
    struct paper_claim           limited = claim;
    DEFER(desk_fini) struct desk d = {0}, read = {0};
    limited.liable = (struct liable_parties){sued, COUNT_OF(sued)};
    open_form(&d, "", bank_fees);
    d.paper.claim = &limited;
    json_object_update_new(d.known, read_quoted("{" REST ",'principal':'100000'}"));
    json_object_update_new(d.known, read_quoted("{'days':'10','liable.2':'还款',"
                                                "'liable.4':'一般保证','max.4':'5'}"));
    assert_confirmed(&d, "{}", 0);
    assert_confirmed(&d, "{'max.4':'4'}", 0);
    assert_confirmed(&d, "{'liable.4':'不承担责任','max.4':''}", 0);
    assert_refused(&d, "{'liable.4':'连带责任'}", "周明远多于诉讼请求");
    assert_refused(&d, "{'max.4':''}", "周明远的最高额多于诉讼请求");
    assert_refused(&d, "{'max.4':'6'}", "周明远的最高额多于诉讼请求");
    assert_refused(&d, "{'max.4':'','max_principal.4':'5'}", "本金最高额多于诉讼请求");
    assert_confirmed(&d, "{'max.4':'','reason.max.4':'文书未设限额'}", 1);

    open_form(&read, WHOLE, bank_fees);
    read.paper.claim = &limited;
    assert_confirmed(&read, "{}", 0);
}

static void the_bearers_of_no_fee_contradict_nothing(void **)
{
    DEFER(desk_fini) struct desk bank = {0}, court = {0};
    open_form(&bank, WHOLE, bank_fees);
    assert_confirmed(&bank, "{'fee_bearers':'各被告'}", 0);
    open_form(&court, WHOLE, court_fees);
    assert_refused(&court, "{'fee_bearers':'各被告'}", "诉讼费的负担人与文书不同");
}

static bool is_needed(const struct desk *d, const char *key)
{
    return json_member_bool(json_object_get(json_object_get(d->page, "fields"), key), "is_needed");
}

static void an_unread_security_needs_an_answer(void **)
{
    DEFER(desk_fini) struct desk d = {.has_house = true}, silent = {.has_house = true};
    open_form(&d, PAYS "；二、原告对被告抵押的槐安路8号房产（权证第1号）享有优先受偿权。" FEE,
              bank_fees);
    json_object_set_new(d.known, "liable.4", json_string("不承担责任"));
    assert_refused(&d, "{'sentence.1':'held'}", "房屋的优先受偿权”未填写");
    assert_confirmed(&d,
                     "{'sentence.1':'held',"
                     "'priority.1':'支持'}",
                     1);
    assert_true(operative_part_grants_priority(&d.part, 1));

    open_form(&silent, WHOLE, bank_fees);
    assert_has(silent.known, "{'priority.1':'不予支持'}");
    assert_confirmed(&silent, "{}", 0);
}

static void an_unread_share_of_the_fee_needs_the_banks_own(void **)
{
    DEFER(desk_fini) struct desk d = {0}, read = {0};
    open_form(&d, PAYS INTEREST LATER GUARANTEE "案件受理费607元，本行认下207元，余400元归被告。",
              fee_fields_of_bank);
    json_object_update_new(d.known,
                           read_quoted("{'fee':'400','fee_bearers':'各被告','sentence.1':'held'}"));
    assert_refused(&d, "{}", "“本行负担的诉讼费”未填写");
    assert_true(is_needed(&d, "own_fee"));
    assert_confirmed(&d, "{'own_fee':'207'}", 1);
    open_form(&read, WHOLE, fee_fields_of_bank);
    assert_confirmed(&read, "{}", 0);
}

static void unread_words_on_the_order_of_payment_need_an_answer(void **)
{
    static const struct form_field order[] = {
        {"payment_order", "抵充顺序", TYPED_TEXT, .is_optional = true}, {0}};
    DEFER(desk_fini) struct desk d = {0};
    open_form(&d, PAYS INTEREST LATER GUARANTEE "所还款项先抵充本金。" FEE, bank_fees);
    d.definition.last_fields = order;
    assert_refused(&d, "{'sentence.1':'held'}", "“抵充顺序”未填写");
    assert_confirmed(&d, "{'sentence.1':'held','payment_order':'本金、费用、利息'}", 1);
    assert_int_equal(d.part.payment_order, PAYMENT_ORDER_PRINCIPAL_FIRST);
}

static void a_silent_settlement_refuses_no_security(void **)
{
    DEFER(desk_fini) struct desk d = {.has_house = true, .is_settled = true};
    open_form(&d, "被告林晓岚于2026年12月30日前归还原告本金240000元。" FEE, bank_fees);
    assert_has(d.known, "{'priority.1':'未写明'}");
    assert_confirmed(&d, "{'counted_until':'2026-03-02','on_default':'其余各期一并到期'}", 0);
    assert_int_equal(d.part.priorities.n, 0);
}

static void each_unread_field_whose_blank_would_decide_needs_an_answer(void **)
{
    static const char *const     answers[][2] = {{"runs_until", "实际清偿之日"},
                                                 {"fee_bearers", "各被告"},
                                                 {"recourse", "不分先后"},
                                                 {"damages", "0"},
                                                 {"max.4", "0"}};
    DEFER(desk_fini) struct desk d = {.has_house = true};
    open_form(&d, PAYS "，息金另算，违约金酌付；二、周明远以五万为限担责。受理费酌定。", bank_fees);
    json_object_update_new(d.known, read_quoted("{" REST ",'sentence.1':'held',"
                                                "'sentence.2':'held','sentence.3':'held'}"));
    json_object_update_new(
        d.known, read_quoted("{'runs':'按合同约定','counted_until':'2026-03-02','fee':'9',"
                             "'priority.1':'支持'}"));
    for (size_t i = 0; i < COUNT_OF(answers); i++)
        json_object_set_new(d.known, answers[i][0], json_string(answers[i][1]));
    assert_confirmed(&d, "{}", 3);
    for (size_t i = 0; i < COUNT_OF(answers); i++) {
        char blank[64];
        (void)snprintf(blank, sizeof blank, "{'%s':''}", answers[i][0]);
        assert_refused(&d, blank, "未填写");
        assert_true(is_needed(&d, answers[i][0]));
    }
    assert_confirmed(&d, "{'max.4':'','max_principal.4':'50000'}", 3);
    assert_confirmed(&d, "{'runs':'不再计息','runs_until':''}", 3);
    assert_confirmed(&d, "{'liable.4':'不承担责任','max.4':'','recourse':'','fee_bearers':''}", 3);
}

static void sums_without_a_figure_are_proposed_as_zero(void **state)
{
#define AS_BOOKED PAYS "及利息930元，其后本金的罚息据实计算"
    DEFER(desk_fini) struct desk d = {0}, figure = {0}, costs = {0};
    (void)state;
    open_form(&d, AS_BOOKED "。" FEE, bank_fees);
    assert_has(d.known, "{'penalty':'0.00','compound':'0.00','costs':'0.00','runs':null}");
    /* The paper does not say so, and contradicts no other sum. */
    assert_confirmed(&d,
                     "{'penalty':'3195','runs':'不再计息','liable.4':'不承担责任',"
                     "'sentence.1':'held'}",
                     1);
    assert_false(paper_outcome_has(d.part.outcome, REMARK_CONTRADICTED));
    open_form(&figure, AS_BOOKED "，另付1260元。" FEE, bank_fees);
    assert_has(figure.known, "{'penalty':null,'compound':null,'costs':null}");
    open_form(&costs, AS_BOOKED "，律师费凭票支付。" FEE, bank_fees);
    assert_has(costs.known, "{'penalty':'0.00','costs':null}");
}

/* The first judgment has this order in words that the reader does not know. */
#define OWN_WORDS "二、周明远就前述欠款与借款人一体担责。"

static void open_changed(struct desk *d, struct standing_orders *standing, const char *orders)
{
    DEFER(form_fini) struct form form = {0};
    char                         appeal[1024];
    (void)snprintf(appeal, sizeof appeal, "判决如下：\n%s\n本判决为终审判决。", orders);
    const struct standing_papers papers = {
        bytes_str("判决如下：\n" PAYS INTEREST LATER OWN_WORDS FEE "\n如不服本判决，可以上诉。"),
        true, .appeal = bytes_str(appeal)};
    DEFER(json_unref) json_t *first =
        read_quoted("{'principal':'90000.00','penalty':'3195.00','days':'30',"
                    "'liable.2':'还款','liable.4':'连带责任'}");
    open_form(d, "", court_fees);
    assert_ok(standing_orders_read(&papers, &names, &d->pool, standing));
    d->paper.reading = &standing->reading;
    d->paper.standing = standing;
    d->paper.amended = first;
    json_t *proposed = paper_form_propose(&d->paper); /* It reads the earlier values. */
    json_decref(d->known);
    d->definition.initial_values = d->known = proposed;
    d->paper.amended = NULL;
}

static void a_changed_judgment_keeps_only_what_the_appeal_leaves_alone(void **state)
{
#define ANSWERS "'runs':'不再计息','days':'30','sentence.1':'held','sentence.2':'held'"
    DEFER(desk_fini) struct desk lowered = {0}, halved = {0};
    struct standing_orders       orders, other_orders;
    (void)state;
    open_changed(&halved, &other_orders,
                 "一、维持原判第一项；二、变更原判第二项为：周明远酌担一半。");
    assert_has(halved.known, "{'days':'30','liable.4':null}");

    open_changed(&lowered, &orders,
                 "一、变更原判第一项为：林晓岚酌还示范银行八万元，酌付罚息一项计2000元；"
                 "二、维持原判第二项。");
    assert_has(lowered.known, "{'principal':null,'days':null,'liable.4':'连带责任'}");
#define TYPED ANSWERS ",'liable.2':'还款','principal':'80000','interest':'0','compound':'0',"
    assert_refused(&lowered, "{" TYPED "'costs':'0','penalty':'200'}", "罚息与文书不同");
    assert_confirmed(&lowered, "{" TYPED "'costs':'0','penalty':'2000'}", 2);
}

static bool is_in_summary(const struct desk *d, const char *key, const char *words)
{
    JSON_EACH(line, json_object_get(d->page, "summary"))
        JSON_EACH(shown, json_object_get(line, "keys"))
            if (strcmp(json_string_value(shown), key) == 0)
                return strstr(json_member_str(line, "says"), words) != NULL;
    return false;
}

static void the_summary_has_each_valid_value_as_it_is_stored(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    const char                  *key;
    json_t                      *value;
    open_form(&d, WHOLE, court_fees);
    assert_true(is_in_summary(&d, "principal", "本金 90,000.00 元"));
    assert_true(is_in_summary(&d, "liable.4", "周明远承担连带责任"));
    assert_true(is_in_summary(&d, "periods", "年利率5.4%"));
    assert_true(is_in_summary(&d, "fee_total", "5,862.00 元"));
    (void)confirm(&d, "{'not_due':'1,000','max.4':'50000','other':'交还证书','days':'0'}");
    json_object_foreach(d.form.values, key, value)
        if (!is_in_summary(&d, key, "")) fail_msg("%s is in no line", key);
    assert_true(is_in_summary(&d, "not_due", "未到期本金 1,000.00 元"));
    assert_true(is_in_summary(&d, "max.4", "最高额 50,000.00 元"));
    assert_true(is_in_summary(&d, "days", "立即"));
    (void)confirm(&d, "{'principal':'九万多','counted_until':'2027-03-02'}");
    assert_false(is_in_summary(&d, "principal", "") || is_in_summary(&d, "counted_until", ""));
}

static void without_a_payee_the_defendants_owe_the_plaintiff_its_outlays(void **)
{
    DEFER(desk_fini) struct desk d = {0};
    struct operative_part        sent;
    open_form(&d, PAYS INTEREST LATER GUARANTEE "案件受理费5862元、公告费260元，由被告林晓岚负担。",
              fee_fields_of_court(DECIDED_BY_JUDGMENT));
    assert_has(d.known, "{'fee':'6122.00','fee_to_bank':'260.00','fee_outlays':'260.00'}");
    assert_confirmed(&d, "{}", 0);
    DEFER(json_unref) json_t *file = operative_part_to_json(&d.part);
    assert_ok(operative_part_from_json(file, &d.pool, &sent));
    assert_true(sent.fee_part_to_plaintiff == 26000 && sent.outlays_to_plaintiff == 26000);
    assert_confirmed(&d, "{'fee_to_bank':'0','fee_outlays':''}", 0); /* as stored parts have it */
    assert_refused(&d, "{'fee_to_bank':'6122'}", "与文书不同");
    assert_refused(&d, "{'fee_to_bank':'0'}", "多于上一项");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_wholly_read_paper_needs_one_confirmation),
        cmocka_unit_test(each_contradicted_value_needs_its_own_reason),
        cmocka_unit_test(both_sides_have_the_same_defaults),
        cmocka_unit_test(an_unread_sentence_needs_one_of_three_answers),
        cmocka_unit_test(an_inspection_finds_what_a_part_contradicts_or_lacks),
        cmocka_unit_test(a_changed_judgment_keeps_only_what_the_appeal_leaves_alone),
        cmocka_unit_test(a_statement_fills_the_form_only_without_text),
        cmocka_unit_test(only_a_paper_that_bears_a_statement_out_makes_it_checked),
        cmocka_unit_test(a_dismissal_of_the_rest_frees_an_unnamed_guarantor),
        cmocka_unit_test(days_that_wholly_read_orders_lack_are_asked_for),
        cmocka_unit_test(interest_beyond_the_claim_needs_a_reason),
        cmocka_unit_test(an_unread_limit_of_two_sureties_is_not_given_to_each_unasked),
        cmocka_unit_test(a_liability_beyond_the_claim_needs_a_reason),
        cmocka_unit_test(an_unread_security_needs_an_answer),
        cmocka_unit_test(an_unread_share_of_the_fee_needs_the_banks_own),
        cmocka_unit_test(unread_words_on_the_order_of_payment_need_an_answer),
        cmocka_unit_test(a_silent_settlement_refuses_no_security),
        cmocka_unit_test(each_unread_field_whose_blank_would_decide_needs_an_answer),
        cmocka_unit_test(sums_without_a_figure_are_proposed_as_zero),
        cmocka_unit_test(the_summary_has_each_valid_value_as_it_is_stored),
        cmocka_unit_test(the_bearers_of_no_fee_contradict_nothing),
        cmocka_unit_test(without_a_payee_the_defendants_owe_the_plaintiff_its_outlays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
