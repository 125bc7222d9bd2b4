/* The reader of decisions, on invented orders: each pattern, each trap, and drawn wordings. */
#include <stdarg.h>
#include <stdio.h>

#include "check.h"
#include "litigation/judged/decision_reading.h"
#include "litigation/judged/paper_orders.h"

#define PAYS            "被告林晓岚于本判决生效后十日内归还原告示范银行"
#define PRINCIPAL       PAYS "本金300000元"
#define SUMS            PRINCIPAL "及截至2026年3月2日的利息930元、罚息3195元"
#define FEE             "案件受理费5862元，由被告林晓岚负担。"
#define HEADING         "民事判决书\n（2026）鲁9902民初1号\n原告：示范银行。\n判决如下：\n"
#define SURETY(limit)   "；被告周明" limit "承担连带责任"
#define PROVIDER(limit) "；原告对被告周明提供的槐安路8号房屋" limit "优先受偿"
enum { TEXT_SIZE = 4096, ROUNDS = 400 };

static const struct reading_case names = {(const char *const[]){"示范银行"},
                                          (const char *const[]){"林晓岚", "周明远", "周明"},
                                          1,
                                          3,
                                          &(struct reading_collateral){"槐安路8号房屋", 40000000},
                                          1};

struct text {
    char all[TEXT_SIZE];
};
__attribute__((format(printf, 2, 3))) static void add(struct text *text, const char *format, ...)
{
    const size_t n = strlen(text->all);
    va_list      values;
    va_start(values, format);
    assert_true(vsnprintf(text->all + n, TEXT_SIZE - n, format, values) < (int)(TEXT_SIZE - n));
    va_end(values);
}

static struct decision_reading read_paper(const char *heading, const char *orders,
                                          struct memory_pool *pool)
{
    struct decision_reading reading;
    struct text             paper = {""};
    add(&paper, "%s%s\n如不服本判决，可以上诉。\n审判员　钟衡\n\f", heading, orders);
    assert_ok(decision_reading_make(bytes_str(paper.all), &names, pool, &reading));
    return reading;
}

static void add_day(struct text *out, int32_t day)
{
    char text[DATE_TEXT_SIZE];
    add(out, "%s", day == 0 ? "0" : date_encode(date_of_days(day), text));
}

static void add_periods(struct text *out, struct interest_periods periods)
{
    POOL_EACH(row, periods) {
        add(out, "[%s", row->base_kind == ACCRUES_ON_INTEREST ? "复利," : "");
        add_day(out, row->from);
        if (row->base != INTEREST_BASE_UNPAID) add(out, ",%lld", (long long)row->base / 100);
        add(out, ",%s]", row->rate_text);
    }
}

static void add_liability(struct text *out, const struct decision_reading *r)
{
    for (int number = 1; number <= (int)names.defendants_n; number++) {
        const struct liable_party *party = operative_part_find_liable_party(&r->part, number);
        add(out, "%s%s", number == 1 ? "" : ",", party ? liability_codes[party->liability] : "?");
        if (party != NULL && party->limit != 0) add(out, "<%lld", (long long)party->limit / 100);
    }
}

/* Writes " name=value" for each field, with ? for an empty one. */
static struct text describe(const struct decision_reading *r)
{
    const struct operative_part *p = &r->part;
    const struct {
        const char        *name;
        enum reading_field field;
        int64_t            value;
    } fields[] = {{"principal", READ_PRINCIPAL, p->sums.principal},
                  {"interest", READ_INTEREST, p->sums.interest},
                  {"penalty", READ_PENALTY, p->sums.penalty},
                  {"compound", READ_COMPOUND, p->sums.compound},
                  {"damages", READ_DAMAGES, p->sums.damages},
                  {"costs", READ_COSTS, p->sums.costs},
                  {"days", READ_DAYS_TO_PAY, p->days_to_pay * 100},
                  {"end", READ_INTEREST_END, p->interest_end * 100},
                  {"total", READ_FEE_TOTAL, p->fee_total},
                  {"fee", READ_FEE, p->sums.fee},
                  {"bank", READ_FEE_TO_BANK, r->fee_to_bank},
                  {"until", READ_COUNTED_UNTIL, 0},
                  {"periods", READ_PERIODS, 0}};
    struct text out = {""};
    for (size_t i = 0; i < COUNT_OF(fields); i++) {
        add(&out, " %s=", fields[i].name);
        if (decision_reading_value(r, fields[i].field, 0).state == READING_EMPTY) add(&out, "?");
        else if (fields[i].field == READ_PERIODS) add_periods(&out, p->periods);
        else if (fields[i].field == READ_COUNTED_UNTIL) add_day(&out, p->counted_until);
        else add(&out, "%.10g", (double)fields[i].value / 100);
    }
    add(&out, " liable=");
    add_liability(&out, r);
    add(&out, " priority=%s",
        p->priorities.n == 0            ? "?"
        : p->priorities.all->is_granted ? "1"
                                        : "0");
    add(&out, " instalments=%s",
        decision_reading_value(r, READ_INSTALMENTS, 0).state == READING_EMPTY ? "?" : "");
    POOL_EACH(one, p->instalments) {
        if (decision_reading_value(r, READ_INSTALMENTS, 0).state == READING_EMPTY) break;
        add_day(&out, one->day);
        add(&out, ":%lld", (long long)one->amount / 100);
    }
    add(&out, " fee_on_debtors=%d", p->is_fee_on_debtors_only);
    add(&out, " lump=%d unread=%zu ", r->is_lump, r->unread.n);
    return out;
}

/* Each "name=value" of `expected` must have been read, or be empty if that is allowed. */
static void expect_in(const char *heading, const char *orders, const char *expected,
                      bool may_be_empty)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct decision_reading       reading = read_paper(heading, orders, &pool);
    const struct text                   found = describe(&reading);
    for (const char *at = expected; *at != 0; at += strspn(at, " ")) {
        struct text value = {""}, empty = {""};
        add(&value, " %.*s ", (int)strcspn(at, " "), at);
        add(&empty, " %.*s=? ", (int)strcspn(at, "="), at);
        if (!strstr(found.all, value.all) && !(may_be_empty && strstr(found.all, empty.all)))
            fail_msg("%s\nexpected%s\nfound%s", orders, value.all, found.all);
        at += strcspn(at, " ");
    }
}

static void expect(const char *orders, const char *expected, bool may_be_empty)
{
    expect_in(HEADING, orders, expected, may_be_empty);
}

static const char *const patterns[][2] = {
    {SUMS "、复利9.90元；其后的罚息、复利依借款合同计至还清之日。" FEE,
     "principal=300000 interest=930 penalty=3195 compound=9.9 costs=0 days=10 until=2026-03-02 "
     "periods=[0,合同约定的利率][复利,0,合同约定的利率] end=0 bank=0 liable=debtor,none,none"},
    {PAYS "本金叁拾万元、利息930元、罚息3195元，三项共304125元（算至二〇二六年三月二日）。" FEE,
     "principal=300000 interest=930 penalty=3195 until=2026-03-02 periods="},
    {PRINCIPAL "和利息（含罚息）4125元、复利9.9元。" FEE,
     "interest=0 penalty=4125 compound=9.9 lump=1"},
    {PRINCIPAL "及欠息4125元（其中期内930元、逾期3195元）。" FEE,
     "interest=930 penalty=3195 lump=0"},
    {PAYS
     "截至2026年3月2日的本息304125元，次日起的罚息以本金300000元为基数，依合同计至偿清之日。" FEE,
     "principal=300000 penalty=4125 lump=1 periods=[0,300000,合同约定的利率]"},
    {"一、" PRINCIPAL "；二、被告林晓岚在同一期限内赔偿原告律师代理费6000元。" FEE, "costs=6000"},
    {SUMS "，另自2026年3月3日起，对本金300000元计罚息、对利息930元计复利，年利率均为5.4%。" FEE,
     "principal=300000 interest=930 periods=[0,300000,年利率5.4%][复利,0,930,年利率5.4%]"},
    {SUMS "，此后罚息按年利率5.4%计算，复利按年利率3.6%计算。" FEE,
     "periods=[0,年利率5.4%][复利,0,年利率3.6%]"},
    {SUMS "，以后的罚息依约计至还清日，但以年利率24%为限。" FEE,
     "periods=[0,合同约定的利率，以年利率24%为限]"},
    {PRINCIPAL "，并自2025年11月21日起按月利3‰付息，息随本清。" FEE,
     "interest=0 until=0 periods=[2025-11-21,月利率3‰]"},
    {PAYS "本金200000元，并按年利率5.4%支付罚息：2025年12月22日至2026年2月1日的基数为300000元，"
          "2026年2月2日至还清之日的基数为200000元。" FEE,
     "principal=200000 periods=[2025-12-22,300000,年利率5.4%][2026-02-02,200000,年利率5.4%]"},
    {PRINCIPAL
     "；2025年11月21日至12月21日的利息按月利率3‰计付，逾期部分按月利率3‰×1.5计付至还款之日。" FEE,
     "periods=[2025-11-21,月利率3‰][2025-12-22,月利率3‰的1.5倍] end=0"},
    {PRINCIPAL "及利息（自2025年12月22日起按一年期LPR加50个基点上浮50%计至本判决生效之日）。" FEE,
     "periods=[2025-12-22,LPR加50个基点上浮50%] end=1"},
    {PRINCIPAL "及利息（自2025年12月22日起至2026年6月1日止按日万分之1.5计算）。" FEE, "end=3"},
    {PRINCIPAL "，利息、罚息从欠付之日起照合同计至本判决确认的付款之日。" FEE,
     "periods=[0,合同约定的利率] end=2"},
    {PRINCIPAL "、利息930元（自2025年11月21日至2025年12月21日），此后按年利率5.4%计算。" FEE,
     "until=2025-12-21 periods=[0,年利率5.4%]"},
    {"林晓岚、周明远于本判决发生法律效力后立即给付示范银行借款30万元。" FEE,
     "days=0 liable=debtor,debtor,none"},
    {PRINCIPAL
     "；被告周明远在最高额25万元内对上述债务承担连带责任，承担责任后有权向被告林晓岚追偿；"
     "被告周明承担一般保证责任。" FEE,
     "liable=debtor,joint<250000,general"},
    {PRINCIPAL
     "；原告对被告周明提供的槐安路8号房屋在最高额40万元内优先受偿；驳回原告对被告周明远的诉讼请求。" FEE,
     "priority=1 liable=debtor,none,thing"},
    {PRINCIPAL
     "及利息（其中截至2026年3月2日的利息930元，此后以前述本金为基数按年利率4%×（1+50%）计算）。" FEE,
     "principal=300000 interest=930 periods=[0,年利率4%上浮50%]"},
    {SUMS
     "，此后的罚息按合同约定的执行利率的130%计至履行期限内实际付清之日，罚息不再计收复利。" FEE,
     "periods=[0,合同约定的借款利率上浮30%] end=2"},
    {PRINCIPAL "，并承担利息（按合同计算。）二、驳回原告要求周明承担保证责任的诉讼请求。" FEE,
     "liable=debtor,none,none"},
    {PRINCIPAL "，周明远对上述欠款承担连带责任。受理费50元，由林晓岚负担，周明远负连带责任。",
     "liable=debtor,joint,none fee=50 fee_on_debtors=0"},
    {PRINCIPAL "，周明远对上述欠款承担连带责任。受理费50元，由林晓岚负担。", "fee_on_debtors=1"},
    {PRINCIPAL "，周明远对上述欠款承担连带责任。受理费50元，由被告负担。", "fee_on_debtors=0"},
    {"驳回原告示范银行的诉讼请求。案件受理费5862元，由原告负担。",
     "principal=0 fee=0 liable=none,none,none"},
    {PRINCIPAL "。受理费5862元，由林晓岚向本院交纳；公告费400元，由林晓岚直接付给示范银行。",
     "fee=6262 bank=400"},
    {PRINCIPAL "。受理费5862元、公告费400元，由被告林晓岚负担。被告负担的部分，其中400元由被告于"
               "本判决生效之日起十日内直接向原告支付，其余于本判决生效之日起七日内向本院交纳；"
               "原告预交的该部分，由本院退还。",
     "total=6262 fee=6262 bank=400"},
    {PRINCIPAL "。案件受理费5862元，减半后的2931元由被告林晓岚负担，另2931元退还原告。",
     "total=2931 fee=2931"},
    {PRINCIPAL "。诉讼费6262元（内有受理费5862元、公告费400元），原告负担62元，林晓岚负担6200元。",
     "total=6262 fee=6200"},
    {PRINCIPAL "。案件受理费（5862元），公告费（400元），由被告林晓岚负担。",
     "total=6262 fee=6262"},
    {PRINCIPAL "。案件受理费（原告已预交）5862元，由被告林晓岚负担。", "total=5862 fee=5862"},
    {PRINCIPAL "。案件受理费5862元、保全费2020元，由林晓岚直接付给示范银行。",
     "total=7882 fee=7882 bank=7882"},
    {PRINCIPAL "。受理费5862元，林晓岚负担5000元并由林晓岚向本院交纳，原告负担862元。",
     "fee=5000 bank=0"},
    {PRINCIPAL SURETY("在最高额25万元内") PROVIDER("在最高额25万元内") "。" FEE,
     "priority=1 liable=debtor,none,joint<250000"},
    {PRINCIPAL PROVIDER("在最高额25万元内") SURETY("在最高额25万元内") "。" FEE,
     "priority=1 liable=debtor,none,joint<250000"},
    {PRINCIPAL PROVIDER("") SURETY("在最高额25万元内") "。" FEE, "liable=debtor,none,joint<250000"},
    {PRINCIPAL SURETY("在最高额25万元内") PROVIDER("") "。" FEE, "liable=debtor,none,joint<250000"},
    {"被告林晓岚（在最高额25万元内）于本判决生效后十日内归还原告本金300000元。" FEE,
     "liable=debtor<250000,none,none"},
};

static void each_pattern_is_wholly_read(void **)
{
    for (size_t i = 0; i < COUNT_OF(patterns); i++) {
        expect(patterns[i][0], patterns[i][1], false);
        expect(patterns[i][0], "unread=0", false);
    }
}

static const char *const traps[][2] = {
    {PRINCIPAL "，利息以还款当日原告系统所载为准。" FEE,
     "principal=300000 days=10 interest=? periods=? unread=1"},
    {PRINCIPAL "、律师费4000元、保全担保费500元，合计304500元。" FEE, "principal=300000 costs=?"},
    {PRINCIPAL "、律师费4000元；被告林晓岚支付原告保全担保费500元。" FEE, "costs=?"},
    {PRINCIPAL "及律师费（凭票）。" FEE, "costs=? unread=1"},
    {PRINCIPAL "及利息（自2026年3月3日起按年利率6%的50%计算）。" FEE, "periods=? costs=0 unread=1"},
    {PRINCIPAL "，并支付上述借款的利息。" FEE, "periods=? unread=1"},
    {SUMS "，此后的罚息按合同计算，但不超过2%。" FEE, "periods=? unread=1"},
    {PRINCIPAL "及利息。" FEE, "periods=? unread=1"},
    {PRINCIPAL "及自2025年12月22日起按年利率5.4%计算的利息，履行时抵减1260元。" FEE,
     "periods=? unread=1"},
    {PRINCIPAL "及利息（按合同计算，已付的予以扣除）。" FEE, "periods=? unread=1"},
    {PRINCIPAL "及利息（按合同计至本判决确走的付款之日）。" FEE, "periods=? end=? unread=1"},
    {PRINCIPAL "及利息（自2025年11月21日起按月利率3‰计算，逾期加收50%）。" FEE, "periods=?"},
    {PRINCIPAL "及利息（2025年11月21日至12月21日按月利率3‰计算，罚息自12月22日起计算）。" FEE,
     "periods=?"},
    {PRINCIPAL "及利息（2025年11月21日至12月1日按月利率3‰，12月22日起按月利率4‰）。" FEE,
     "periods=?"},
    {SUMS "，自2026年2月1日起按年利率5.4%计算罚息。" FEE, "periods=? unread=1"},
    {PRINCIPAL "的一半。" FEE, "principal=? unread=1"},
    {PRINCIPAL "、利息930元不予支持。" FEE, "principal=? interest=?"},
    {PRINCIPAL "，另付1260元。" FEE, "costs=? unread=1"},
    {PRINCIPAL "、利息930元，合计309930元。" FEE, "principal=? interest=?"},
    {PRINCIPAL "、利息4125元（其中罚息3195元）。" FEE, "interest=? penalty=?"},
    {PAYS "本息304125元。" FEE, "principal=? penalty=? unread=1"},
    {PRINCIPAL "；被告周明远归还原告本金50000元。" FEE, "principal=? liable=?,?,?"},
    {PRINCIPAL "；被告周明远支付原告律师费5000元。" FEE, "costs=? liable=?,?,?"},
    {"原告于本判决生效后十日内返还被告林晓岚本金300000元。" FEE, "principal=? liable=?,?,?"},
    {"被告林晓岚归还原告本金300000元。" FEE, "days=?"},
    {PRINCIPAL "；被告林晓岚于本判决生效后五日内支付原告律师费1元。" FEE, "days=? unread=2"},
    {PRINCIPAL "；被告林晓岚无力清偿的部分，由被告周明远赔偿三分之一。" FEE,
     "principal=300000 liable=debtor,?,?"},
    {PRINCIPAL "；被告周明远、周明在最高额25万元内承担连带责任。" FEE,
     "liable=debtor,?,? unread=1"},
    {PRINCIPAL "；被告周明远承担连带责任，以其继承的遗产为限。" FEE, "liable=debtor,?,?"},
    {PRINCIPAL "；被告周明远不承担连带责任。" FEE, "liable=debtor,?,?"},
    {PRINCIPAL "；被告周明亮承担连带责任。" FEE, "liable=debtor,?,?"},
    {"一、" PRINCIPAL
     "；二、被告林晓岚支付原告律师费1元；三、被告周明远对上述第一项债务承担连带责任。" FEE,
     "liable=debtor,?,?"},
    {PRINCIPAL "；原告对槐安路9号房屋优先受偿。" FEE, "priority=? unread=1"},
    {PRINCIPAL "；原告对槐安路8号房屋在最高额10万元内优先受偿。" FEE, "priority=? unread=1"},
    {PRINCIPAL "。案件受理费5862元及公告费（凭票据结算），由被告林晓岚负担。",
     "principal=300000 fee=? total=?"},
    {PRINCIPAL "。案件受理费5862元，减半收取，由被告林晓岚负担。", "fee=? total=?"},
    {PRINCIPAL "。案件受理费5862元，原告负担62元，被告林晓岚负担5000元。", "total=5862 fee=?"},
    {PRINCIPAL "。案件受理费5862元，由原告和被告林晓岚负担。", "fee=?"},
    {PRINCIPAL SURETY("在最高额25万元内") PROVIDER("在最高额10万元内") "。" FEE,
     "liable=debtor,?,?"},
    {PRINCIPAL PROVIDER("在最高额10万元内") SURETY("在最高额25万元内") "。" FEE,
     "liable=debtor,?,?"},
    {PRINCIPAL PROVIDER("在最高额10万元内") SURETY("") "。" FEE, "liable=debtor,?,?"},
    {PRINCIPAL SURETY("") "；被告周明承担一般保证责任。" FEE, "liable=debtor,?,?"},
    {PRINCIPAL "，最高额25万元。" FEE, "liable=debtor,?,? unread=1"},
    {PRINCIPAL "及被告周明（最高额25万元）的利息930元。" FEE, "liable=debtor,?,?"},
    {PRINCIPAL "。受理费50元。", "total=50 fee=? unread=1"},
    {PRINCIPAL "。受理费5862元，保全费2020元，保全费2020元，由被告林晓岚负担。", "total=? fee=?"},
    {PRINCIPAL "。受理费5862元，林晓岚负担5000元，林晓岚向本院交纳。", "total=5862 fee=?"},
    {PRINCIPAL "。", "principal=300000 periods=? fee=? liable=debtor,?,?"},
};

static void no_trap_gives_a_value(void **)
{
    for (size_t i = 0; i < COUNT_OF(traps); i++) expect(traps[i][0], traps[i][1], false);
}

#define CALCULATION "自2025年12月22日至2026年3月2日按年利率5.4%计算"
#define RUNS_ON     "，并自2026年3月3日起按年利率5.4%支付利息至还清之日。"

static void the_calculation_of_a_sum_is_no_further_interest(void **)
{
    static const char *const explained[][2] = {
        {PRINCIPAL "、利息2556元（" CALCULATION "）" RUNS_ON FEE, "periods=[0,年利率5.4%]"},
        {PRINCIPAL "、利息2556元（" CALCULATION "）。" FEE, "periods="},
        {PRINCIPAL "、罚息2556元（以本金300000元为基数，按年利率5.4%，自2025年12月22日起计至"
                   "2026年3月2日），此后按年利率6%计算。" FEE,
         "periods=[0,年利率6%]"},
        {PRINCIPAL
         "、利息930元（自2025年11月21日至12月21日按年利率3.6%计算）、罚息2556元（" CALCULATION
         "）" RUNS_ON FEE,
         "periods=[0,年利率5.4%]"}};
    static const char *const doubtful[] = {
        PRINCIPAL "、利息2556元，" CALCULATION "。" FEE,
        PRINCIPAL "及" CALCULATION "的利息2556元" RUNS_ON FEE,
        PRINCIPAL "及按年利率5.4%计算至2026年3月2日的利息2556元。" FEE,
        PRINCIPAL "、利息2556元（利息按年利率5.4%计算）。" FEE,
        PRINCIPAL "及截至2026年3月2日的利息2556元（利息按年利率5.4%计算）。" FEE,
        PRINCIPAL "、利息2556元（自2025年12月22日起按年利率5.4%计算）。" FEE,
        PRINCIPAL "、利息930元（罚息" CALCULATION "）。" FEE,
        PRINCIPAL "、利息930元（" CALCULATION "的利息另计）。" FEE,
        PRINCIPAL "、罚息2556元、利息930元（自2025年11月21日至12月21日按年利率3.6%计算），"
                  "此后按年利率5.4%计算。" FEE,
        PRINCIPAL "、利息930元（自2025年11月21日至12月21日按年利率3.6%计算）、罚息2556元，"
                  "此后按年利率5.4%计算。" FEE};
    for (size_t i = 0; i < COUNT_OF(explained); i++) {
        expect(explained[i][0], explained[i][1], false);
        expect(explained[i][0], "until=2026-03-02 unread=0", false);
    }
    for (size_t i = 0; i < COUNT_OF(doubtful); i++) expect(doubtful[i], "periods=?", false);
}

static void a_total_of_fees_is_not_added_to_its_parts(void **)
{
    static const char *const fees[][2] = {
        {"案件受理费4950元，减半收取2475元，保全费1720元，合计诉讼费4195元", "fee=4195 unread=0"},
        {"案件受理费2475元，保全费1720元，诉讼费4195元", "fee=4195 total=4195"},
        {"诉讼费3075元（含案件受理费2475元、公告费600元）", "fee=3075 unread=0"},
        {"诉讼费3075元，包括案件受理费2475元、公告费600元", "fee=3075 unread=0"},
        {"诉讼费2475元、保全费1720元", "fee=4195"},
        {"公告费600元，诉讼费600元", "fee=? total=?"},
        {"诉讼费3075元，案件受理费2475元，公告费600元", "fee=? total=?"},
        {"案件受理费2475元，保全费1720元，合计诉讼费4200元", "fee=? total=?"},
        {"诉讼费3075元（含公告费600元）", "fee=? total=?"},
        {"案件受理费3075元（公告费600元）", "fee=? total=?"},
        {"案件受理费3075元（含公告费600元）", "fee=? total=?"}};
    for (size_t i = 0; i < COUNT_OF(fees); i++) {
        struct text orders = {""};
        add(&orders, PRINCIPAL "。%s，由被告林晓岚负担。", fees[i][0]);
        expect(orders.all, fees[i][1], false);
    }
}

static void an_unread_sentence_after_the_fee_may_name_its_payee(void **)
{
    expect(PRINCIPAL "。" FEE "（该款原告先行垫付，待被告归还借款时一并给付原告）。",
           "fee=5862 bank=?", false);
    expect(PRINCIPAL "；被告登报道歉。" FEE, "bank=0", false);
}

static void an_advanced_fee_may_be_paid_with_the_debt(void **)
{
    expect(PRINCIPAL "。" FEE "（此款原告已预交，被告在履行上述义务时一并给付原告）。",
           "fee=5862 bank=5862", false);
}

static void a_part_of_the_fee_needs_its_own_payee(void **state)
{
#define ADVANCED PRINCIPAL "。受理费2475元，公告费600元，由被告林晓岚负担，其中600元已由原告垫付"
    (void)state;
    expect(ADVANCED "，其余径付原告。", "bank=?", false);
    expect(ADVANCED "，其余向本院交纳。", "bank=?", false);
    expect(ADVANCED "。", "bank=?", false);
}

static void zero_is_not_proposed_for_a_sum_that_unread_words_may_award(void **)
{
    static const struct {
        const char        *orders;
        enum reading_field field;
        bool               is_zero;
    } rows[] = {{"，罚息以银行系统记载为准。" FEE, READ_PENALTY, false},
                {"及罚息、复利（具体见银行系统）。" FEE, READ_COMPOUND, false},
                {"。罚息据实结算。" FEE, READ_PENALTY, false},
                {"，自2026年1月2日至2026年3月2日的罚息以系统为准。" FEE, READ_PENALTY, false},
                {"，其后罚息按合同约定据实计算。" FEE, READ_PENALTY, true},
                {"，自2026年3月3日起的罚息据实计算。" FEE, READ_PENALTY, true},
                {"，罚息以银行系统记载为准。" FEE, READ_COMPOUND, true},
                {"，罚息以银行系统记载为准。" FEE, READ_COSTS, true},
                {"，罚息：3195。" FEE, READ_PENALTY, false},
                {"，罚息为人民币3195。" FEE, READ_PENALTY, false},
                {"，罚息（截至2026年3月2日为3195）。" FEE, READ_PENALTY, false},
                {"，并支付罚息（金额以欠款清单为准）。" FEE, READ_PENALTY, false},
                {"，并按本金的3%赔偿原告聘请律师的支出。" FEE, READ_COSTS, false},
                {"，并赔偿原告实现债权的损失（凭票）。" FEE, READ_COSTS, false},
                {"。受理费5862元，律师费5000元，由被告负担。", READ_COSTS, false},
                {"。受理费5862元，罚息3195元，由被告负担。", READ_PENALTY, false},
                {"。受理费5862元，原告支出的代理费5000元，由被告负担。", READ_COSTS, false}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        struct text                         orders = {""};
        add(&orders, PRINCIPAL "及利息930元%s", rows[i].orders);
        const struct decision_reading r = read_paper(HEADING, orders.all, &pool);
        const bool is_zero = (r.sums_without_figure >> rows[i].field & 1) != 0 ||
                             decision_reading_value(&r, rows[i].field, 0).state == READING_SILENT;
        if (is_zero != rows[i].is_zero) fail_msg("%s", orders.all);
    }
}

static void a_security_for_the_fee_too_is_not_refused_by_silence(void **)
{
    expect(PRINCIPAL "；原告就上述债务及诉讼费有权拍卖被告的房产并先行受偿。" FEE, "priority=?",
           false);
    expect(PRINCIPAL "。" FEE "被告周明远负保证责任。", "liable=debtor,?,?", false);
    expect(PRINCIPAL "；原告就上述债务及诉讼费对抵押的房产变价受偿。" FEE, "priority=?", false);
    expect(PRINCIPAL "；上述债务及诉讼费由被告周明远承担连带责任。" FEE, "liable=debtor,?,?",
           false);
}

static void interest_after_the_day_that_follows_the_sums_has_no_gap(void **)
{
    expect(SUMS "，2026年3月3日以后的利息按年利率5.4%计算至还清之日。" FEE,
           "periods=[0,年利率5.4%] unread=0", false);
    expect(SUMS "，2026年3月2日之后的利息按年利率5.4%计算。" FEE, "periods=[0,年利率5.4%]", false);
    expect(SUMS "，自2026年3月3日次日起按年利率5.4%计算利息。" FEE,
           "periods=[2026-03-04,年利率5.4%]", false);
}

static void interest_after_another_day_has_no_certain_first_day(void **)
{
    expect(PRINCIPAL "及2026年3月3日以后的利息，按年利率5.4%计算至还清之日。" FEE, "periods=?",
           false);
    expect(PRINCIPAL "、利息930元，2026年3月3日以后的利息按年利率5.4%计算。" FEE, "periods=?",
           false);
    expect(SUMS "，2026年3月9日之后的利息按年利率5.4%计算。" FEE, "periods=?", false);
}

static void a_settlement_with_one_day_is_read_and_a_schedule_is_not(void **state)
{
#define BY_DAY "被告林晓岚于2026年5月30日前归还原告本金240000元"
#define OWES   "被告林晓岚尚欠原告示范银行借款本金80000元、利息4000元"
#define OWED   "principal=80000 interest=4000 instalments=2026-11-16:84000 unread=0"
    static const char *const terms[][2] = {
        {OWES "，于2026年11月16日前一次性付清。" FEE, OWED " liable=debtor,none,none"},
        {OWES "，被告林晓岚同意于2026年11月16日前一次性支付给原告；原告自愿放弃其他诉讼请求。",
         OWED},
        {"一、截至2026年10月1日，" OWES "；二、被告林晓岚于2026年11月16日前付清上述款项。",
         OWED " until=2026-10-01"},
        {"双方确认被告林晓岚欠原告借款本金80000元及利息4000元，合计84000元，"
         "被告林晓岚定于2026年11月16日前一次性还清；双方无其他争议。",
         OWED},
        {OWES "，于2026年11月16日前归还本金。", "instalments=? unread=1"},
        {OWES "，于2026年11月16日前付清本金，利息免除。", "instalments=? unread=1"},
        {OWES "；被告周明于2026年11月16日前付清。", "instalments=?"},
        {"被告林晓岚不欠原告借款本金80000元。", "principal=?"},
        {BY_DAY "及利息3300元。" FEE, "principal=240000 interest=3300 liable=debtor,none,none "
                                      "instalments=2026-05-30:243300 unread=0"},
        {BY_DAY "；被告林晓岚如未按期付清，原告可就余款申请执行。" FEE,
         "principal=240000 instalments=2026-05-30:240000"},
        {BY_DAY "；被告林晓岚如未按期付清，另付违约金5000元。" FEE, "instalments=?"},
        {BY_DAY "，如逾期，另付违约金5000元。" FEE, "instalments=? damages=?"},
        {BY_DAY "，逾期支付违约金5000元。" FEE, "instalments=? damages=?"},
        {BY_DAY "、违约金500元。" FEE, "instalments=2026-05-30:240500 damages=500"},
        {BY_DAY "；剩余本金另行归还。" FEE, "principal=? instalments=?"},
        {BY_DAY "，至2026年8月30日付清利息3300元。" FEE, "principal=? instalments=?"},
        {"被告林晓岚于本调解书生效之日支付原告利息3300元；" BY_DAY "。" FEE, "instalments=?"},
        {"被告林晓岚于2026年5月30日前分期归还原告本金240000元。" FEE, "instalments=?"},
        {BY_DAY "及利息3300元的一半。" FEE, "instalments=?"},
        {BY_DAY "，于2026年6月30日前支付利息3300元。" FEE, "principal=? instalments=?"},
        {BY_DAY "；余款另行付清。" FEE, "principal=? instalments=?"},
        {BY_DAY "，此后每月归还一万。" FEE, "principal=? instalments=?"}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(terms); i++)
        expect_in("民事调解书\n（2026）鲁9902民初1号\n原告：示范银行。\n协议如下：\n", terms[i][0],
                  terms[i][1], false);
    expect(BY_DAY "。" FEE, "days=? unread=1", false);
}

static void a_paper_is_dated_only_below_its_judges(void **)
{
    static const char *const endings[][2] = {
        {"审　判　员　钟衡\n二〇二六年十月十五日\n书记员　林溪\n", "2026-10-15"},
        {"审判长 钟衡\n人民陪审员 林溪\n— 3 —\f人民陪审员 周青\n二○二六年十二月一日（院印）\n",
         "2026-12-01"},
        {"代理审判员 钟衡\n2026年1月5日\n", "2026-01-05"},
        {"审判员钟衡适用简易程序于\n2026年9月1日公开开庭审理。\n", "0"},
        {"二〇二六年十月十五日\n", "0"},
        {"审判员 钟衡\n二〇二六年九月三十一日\n", "0"}};
    for (size_t i = 0; i < COUNT_OF(endings); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        struct text                         paper = {""}, day = {""};
        add(&paper, HEADING SUMS "。\n%s\f", endings[i][0]);
        add_day(&day, paper_orders_signed_on(bytes_str(paper.all), &pool));
        assert_string_equal(day.all, endings[i][1]);
    }
}

static void assert_span(const struct decision_reading *r, struct reading_span span,
                        const char *text)
{
    assert_true(bytes_eq(bytes_slice(r->orders, span.from, span.to), bytes_str(text)));
}

static void values_and_unread_sentences_have_their_words(void **)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct decision_reading       r =
        read_paper(HEADING, PAYS "本金３００,\n- 1 -\n\f000元；\n被告登报道歉。\n" FEE, &pool);
    const struct reading_value principal = decision_reading_value(&r, READ_PRINCIPAL, 0);
    assert_int_equal(principal.words.n, 2);
    assert_span(&r, principal.words.all[1], "300,000元");
    assert_int_equal(r.unread.n, 1);
    assert_span(&r, r.unread.all[0], "被告登报道歉。");
    assert_false(decision_reading_is_whole(&r));
}

static void other_papers_give_no_sums(void **state)
{
#define APPEAL(title, verb) "民事" title "\n（2026）鲁99民终8号\n上诉人：林晓岚。\n" verb "如下：\n"
    static const struct {
        const char                *heading, *orders;
        enum reading_appeal_result result;
    } papers[] = {
        {APPEAL("判决书", "判决"), "驳回上诉，维持原判。二审" FEE, READ_UPHELD},
        {APPEAL("判决书", "判决"), "一、维持原判第二项；二、撤销原判第一项，即" PRINCIPAL "。" FEE,
         READ_CHANGED},
        {APPEAL("裁定书", "裁定"), "一、撤销原判；二、本案发回青棠区人民法院重审。", READ_REMANDED},
        {APPEAL("裁定书", "裁定"), "一、撤销原判；二、驳回示范银行的起诉。", READ_SET_ASIDE},
        {APPEAL("裁定书", "裁定"), "准许林晓岚撤回上诉。", READ_APPEAL_WITHDRAWN},
        {APPEAL("裁定书", "裁定"), "不准许林晓岚撤回上诉。", READ_NO_RESULT},
        {APPEAL("调解书", "协议"), "各方另行结算。", READ_SETTLED},
        {"民事裁定书\n原告：示范银行。裁定如下：\n", "补正为：" PRINCIPAL "。" FEE, READ_NO_RESULT},
        {"", PRINCIPAL, READ_NO_RESULT}};
    (void)state;
    for (size_t i = 0; i < COUNT_OF(papers); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        const struct decision_reading r = read_paper(papers[i].heading, papers[i].orders, &pool);
        assert_int_equal(r.appeal_result, papers[i].result);
        assert_int_equal(decision_reading_value(&r, READ_PRINCIPAL, 0).state, READING_EMPTY);
        assert_int_equal(decision_reading_is_whole(&r), papers[i].result == READ_UPHELD);
    }
}

/* --- drawn parts in many courts' wordings ----------------------------------------------------- */

static uint64_t random_state;
static int      draw(size_t below)
{
    random_state = random_state * 6364136223846793005U + 1442695040888963407U;
    return (int)((random_state >> 33) % below);
}
#define ANY(...) ((const char *[]){__VA_ARGS__}[draw(COUNT_OF(((const char *[]){__VA_ARGS__})))])

enum { LOAN, INTEREST, PENALTY, DAYS, MONTH, RATE, FEE_DUE, LIMIT, GUARANTOR, FIGURES };

static void print_payment(const int *v, struct text *out)
{
    add(out, "%s林晓岚%s%d日内", ANY("一、被告", "限被告", "", "1.由被告"),
        ANY("于本判决生效后", "应在判决发生法律效力之日起", "自本判决书生效之日起",
            "于收到本判决后"),
        v[DAYS]);
    add(out, "%s%s", ANY("偿还原告", "向原告示范银行归还", "一次性给付示范银行", "如数奉还原告"),
        ANY("借款本金", "贷款", "本金人民币", "尚欠的借款本金"));
    if (draw(2)) add(out, "%d万元", v[LOAN]);
    else add(out, "%d0000.00元", v[LOAN]);
    const bool is_dated_first = draw(2);
    add(out, "%s", ANY("及", "、", "，并支付"));
    if (is_dated_first) add(out, "%s2026年%d月2日的", ANY("截至", "算至", "暂计至"), v[MONTH]);
    add(out, "%s%d元、%s%d元", ANY("利息", "期内利息"), v[INTEREST], ANY("罚息", "逾期利息"),
        v[PENALTY]);
    if (draw(3) == 0) add(out, "，合计%d元", v[LOAN] * 10000 + v[INTEREST] + v[PENALTY]);
    if (!is_dated_first)
        add(out, "（%s2026年%d月2日）", ANY("利息计算至", "截止到", "结息于"), v[MONTH]);
    add(out, "%s", ANY("，", "；"));
    if (draw(2)) add(out, "自2026年%d月3日起", v[MONTH]);
    else add(out, "%s", ANY("此后", "以后", "嗣后"));
    add(out, "的罚息%s%d%%%s", ANY("按年利率", "按照年息", "以年利率", "按年化"), v[RATE],
        ANY("计至付清之日。", "计算至实际清偿之日止；", "计付，利随本清。"));
}

static struct text print_orders(const int *v, uint64_t wording)
{
    struct text out = {""};
    random_state = wording;
    print_payment(v, &out);
    add(&out, "%s%s在%s%d万元%s%s。", ANY("二、被告", "被告", ""), names.defendants[v[GUARANTOR]],
        ANY("最高额", "最高债权额", ""), v[LIMIT],
        ANY("范围内对上述债务", "内", "限额内就前述款项"),
        ANY("承担连带清偿责任", "负连带责任", "承担连带保证责任，承担保证责任后有权向林晓岚追偿"));
    if (draw(2))
        add(&out, "案件受理费%d元，%s%d元", 2 * v[FEE_DUE], ANY("减半收取", "减半收取计"),
            v[FEE_DUE]);
    else add(&out, "%s%d元", ANY("本案受理费", "案件受理费减半收取", "诉讼费"), v[FEE_DUE]);
    add(&out, "，由%s。", ANY("被告林晓岚负担", "三被告共同承担", "林晓岚负担（原告已预交）"));
    return out;
}

/* Returns whether the orders were wholly read. Every value must be right or empty. */
static bool check_reading(const int *v, uint64_t wording)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct text                   orders = print_orders(v, wording);
    const struct decision_reading       r = read_paper(HEADING, orders.all, &pool);
    struct text                         values = {""};
    add(&values,
        "principal=%d0000 interest=%d penalty=%d compound=0 costs=0 days=%d until=2026-%02d-02 "
        "periods=[0,年利率%d%%] end=0 fee=%d total=%d bank=0",
        v[LOAN], v[INTEREST], v[PENALTY], v[DAYS], v[MONTH], v[RATE], v[FEE_DUE], v[FEE_DUE]);
    expect(orders.all, values.all, !decision_reading_is_whole(&r));
    POOL_EACH(party, r.part.liable) {
        const bool is_guarantor = party->party_number == v[GUARANTOR] + 1;
        assert_int_equal(party->liability, party->party_number == 1 ? LIABLE_DEBTOR
                                           : is_guarantor           ? LIABLE_JOINT
                                                                    : LIABLE_NONE);
        assert_int_equal(party->limit, is_guarantor ? v[LIMIT] * INT64_C(1000000) : 0);
    }
    return decision_reading_is_whole(&r);
}

static void drawn_values_are_right_or_empty_also_after_an_edit(void **)
{
    static const int largest[FIGURES] = {900, 90000, 90000, 60, 12, 24, 9000, 900, 2};
    int              wholly_read = 0;
    for (uint64_t seed = 1; seed <= ROUNDS; seed++) {
        int v[FIGURES];
        random_state = seed;
        for (int i = 0; i < FIGURES; i++) v[i] = 1 + draw((size_t)largest[i]);
        const uint64_t wording = random_state;
        wholly_read += check_reading(v, wording);
        v[seed % FIGURES] = v[seed % FIGURES] % largest[seed % FIGURES] + 1;
        (void)check_reading(v, wording);
    }
    /* Some wordings are unknown on purpose. A reader that reads nothing must not pass. */
    assert_in_range(wholly_read, ROUNDS / 6, ROUNDS / 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_pattern_is_wholly_read),
        cmocka_unit_test(no_trap_gives_a_value),
        cmocka_unit_test(the_calculation_of_a_sum_is_no_further_interest),
        cmocka_unit_test(a_total_of_fees_is_not_added_to_its_parts),
        cmocka_unit_test(an_unread_sentence_after_the_fee_may_name_its_payee),
        cmocka_unit_test(an_advanced_fee_may_be_paid_with_the_debt),
        cmocka_unit_test(a_part_of_the_fee_needs_its_own_payee),
        cmocka_unit_test(zero_is_not_proposed_for_a_sum_that_unread_words_may_award),
        cmocka_unit_test(a_security_for_the_fee_too_is_not_refused_by_silence),
        cmocka_unit_test(interest_after_the_day_that_follows_the_sums_has_no_gap),
        cmocka_unit_test(interest_after_another_day_has_no_certain_first_day),
        cmocka_unit_test(a_settlement_with_one_day_is_read_and_a_schedule_is_not),
        cmocka_unit_test(a_paper_is_dated_only_below_its_judges),
        cmocka_unit_test(values_and_unread_sentences_have_their_words),
        cmocka_unit_test(other_papers_give_no_sums),
        cmocka_unit_test(drawn_values_are_right_or_empty_also_after_an_edit),
    };
    RUN_TESTS(tests);
}
