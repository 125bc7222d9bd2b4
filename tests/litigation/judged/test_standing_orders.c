/* The orders that stand after a correcting ruling or a changed judgment. The papers are made up. */
#include <stdio.h>

#include "check.h"
#include "litigation/judged/standing_orders.h"

// clang-format off
#define PAYS(days, penalty) "林晓岚于本判决生效之日起" days "日内偿还示范银行" \
    "借款本金180,000.00元、利息558.00元、罚息" penalty "元"
#define COSTS  "被告林晓岚支付原告律师费6,000.00元"
#define SURETY "被告严冬对上述债务承担连带清偿责任"
#define NOTICE "如果未按本判决指定的期间履行给付金钱义务，应当依照" \
    "《中华人民共和国民事诉讼法》第二百六十四条规定，加倍支付迟延履行期间的债务利息。"
#define FIRST "民事判决书\n（2026）鲁9902民初1号\n判决如下：\n" \
    "一、被告" PAYS("十", "5,319.00") "；\n二、" COSTS "；\n三、" SURETY "。\n" NOTICE \
    "\n案件受理费4,018.00元，由被告林晓岚负担。\n如不服本判决，可以上诉。\n"
// clang-format on
#define OLD      "云汀市青禾区人民法院（2026）鲁9902民初1号民事判决"
#define LOWERED  "变更" OLD "第一项为：上诉人" PAYS("三十", "4,200.00")
#define OWN_FEE  "二审案件受理费50元，由被上诉人示范银行负担。"
#define AS_FIRST "principal=180000 penalty=5319 costs=6000 days=10 fee=4018 surety=joint unread=0"
enum { TEXT_SIZE = 4096 };

static const struct reading_case names = {
    (const char *const[]){"示范银行"}, (const char *const[]){"林晓岚", "严冬"}, 1, 2, NULL, 0};

static void describe(const struct standing_orders *s, char *out)
{
    const struct decision_reading *r = &s->reading;
    const struct liable_party     *surety = operative_part_find_liable_party(&r->part, 2);
    const struct {
        const char        *name;
        enum reading_field field;
        long long          value;
    } fields[] = {{"principal", READ_PRINCIPAL, r->part.sums.principal / 100},
                  {"penalty", READ_PENALTY, r->part.sums.penalty / 100},
                  {"costs", READ_COSTS, r->part.sums.costs / 100},
                  {"days", READ_DAYS_TO_PAY, r->part.days_to_pay},
                  {"fee", READ_FEE, r->part.sums.fee / 100}};
    int n = 0;
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        n += decision_reading_value(r, fields[i].field, 0).state == READING_EMPTY
                 ? snprintf(out + n, 40, "%s=? ", fields[i].name)
                 : snprintf(out + n, 40, "%s=%lld ", fields[i].name, fields[i].value);
    n += snprintf(out + n, 80, "surety=%s unread=%zu",
                  surety == NULL ? "?" : liability_codes[surety->liability], r->unread.n);
    for (size_t i = 0; i < s->fates_n; i++)
        n += snprintf(out + n, 4, "%s%c", i == 0 ? " " : "", "?KCS"[s->fates[i]]);
    if (r->orders.n == 0) (void)snprintf(out, TEXT_SIZE, "unreadable");
}

/* `appeal` and `ruling` are the orders of those papers, or NULL. Returns 1 for another result. */
static size_t differs(const char *first, const char *appeal, const char *ruling, const char *right)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    char                                second[TEXT_SIZE], third[TEXT_SIZE], found[TEXT_SIZE];
    struct standing_orders              s;
    (void)snprintf(second, sizeof second,
                   "民事判决书\n（2026）鲁99民终7号\n判决如下：\n%s\n本判决为终审判决。\n",
                   appeal == NULL ? "" : appeal);
    (void)snprintf(third, sizeof third, "民事裁定书\n裁定如下：\n%s\n审判员　钟衡\n",
                   ruling == NULL ? "" : ruling);
    struct bytes                 text = bytes_str(third);
    const struct standing_papers papers = {bytes_str(first), appeal != NULL, bytes_str(second),
                                           .rulings = {&text, ruling != NULL}};
    assert_ok(standing_orders_read(&papers, &names, &pool, &s));
    describe(&s, found);
    if (strcmp(found, right) == 0) return 0;
    print_error("error in %s%s\nfound %s\nright %s\n", second, third, found, right);
    return 1;
}

static void each_order_is_kept_changed_or_struck(void **state)
{
#define LOWER_SUMS "principal=180000 penalty=4200 costs=6000 days=30 fee=4018 surety=joint unread=0"
#define FREED      "principal=180000 penalty=5319 costs=6000 days=10 fee=4018 surety=none unread=0"
    static const char *const rows[][2] = {
        {"一、维持" OLD "第二项、第三项；\n二、" LOWERED "。\n" NOTICE OWN_FEE, LOWER_SUMS " CKK"},
        {"一、" LOWERED "；二、维持一审判决第二、三项；三、驳回林晓岚的其他上诉请求。",
         LOWER_SUMS " CKK"},
        {"一、将原判第一项“被告" PAYS("十", "5,319.00") "”变更为“" PAYS(
             "三十", "4,200.00") "”；"
                                 "二、维持原判其余各项。",
         LOWER_SUMS " CKK"},
        {"一、维持" OLD "第一项、第二项；二、撤销" OLD "第三项；三、驳回示范银行对严冬的诉讼请求。",
         FREED " KKS"},
        {"一、维持" OLD "第一至二项；二、撤销" OLD "第三项，即：" SURETY "。", FREED " KKS"},
        {"一、撤销" OLD "第三项，即“" SURETY "。”二、维持" OLD "第一项和第二项。", FREED " KKS"},
        {"一、维持" OLD "第一项、第三项；二、撤销" OLD "第二项。一审案件受理费4,018.00元，"
         "由林晓岚负担3,900.00元，由示范银行负担118.00元；" OWN_FEE,
         "principal=180000 penalty=5319 costs=0 days=10 fee=3900 surety=joint unread=0 KSK"},
        {"一、撤销" OLD "；二、" PAYS("三十", "4,200.00") "。",
         "principal=180000 penalty=4200 costs=0 days=30 fee=4018 surety=none unread=0 SSS"}};
    size_t wrong = differs(FIRST, NULL, NULL, AS_FIRST);
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        wrong += differs(FIRST, rows[i][0], NULL, rows[i][1]);
    assert_int_equal(wrong, 0);
}

static void an_unclear_order_gives_no_old_value(void **state)
{
#define NO_SUMS   "principal=? penalty=? costs=6000 days=? fee=4018 surety=joint "
#define NOTHING   "principal=? penalty=? costs=? days=? "
#define NO_SURETY "principal=180000 penalty=5319 costs=6000 days=10 fee=4018 surety=? "
    static const char *const rows[][2] = {
        {"一、维持" OLD "第二项、第三项；二、变更" OLD "第一项中的罚息为4,200.00元。",
         NO_SUMS "unread=2 ?KK"},
        {"一、维持" OLD "第一项、第二项。", NO_SURETY "unread=1 KK?"},
        {"一、维持" OLD "第一至三项；二、撤销" OLD "第三项。", NO_SURETY "unread=2 KK?"},
        {"一、维持" OLD "第一项、第二项；二、维持" OLD "第三项，但以十万元为限。",
         NO_SURETY "unread=2 KK?"},
        {"一、撤销关于律师费的判项；二、维持原判其余各项。",
         NOTHING "fee=4018 surety=? unread=5 ???"},
        {"一、撤销" OLD "第二项、第三项，即一、" COSTS "；二、" SURETY "；二、维持" OLD "第一项。",
         NOTHING "fee=? surety=? unread=1"},
        {"一、维持" OLD "第一至三项。二审案件受理费50元，由林晓岚负担，迳付示范银行。",
         "principal=180000 penalty=5319 costs=6000 days=10 fee=4018 surety=joint unread=1 KKK"},
        {"", "unreadable"}};
    size_t wrong = differs("", "一、维持" OLD "第二项、第三项；二、" LOWERED "。", NULL,
                           "principal=180000 penalty=4200 costs=? days=30 fee=? surety=? unread=2");
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        wrong += differs(FIRST, rows[i][0], NULL, rows[i][1]);
    assert_int_equal(wrong, 0);
}

static void a_ruling_replaces_its_words_or_leaves_nothing_read(void **state)
{
#define CORRECTED(days)                                                                            \
    "principal=180000 penalty=3519 costs=6000 days=" days " fee=4018 surety=joint unread=0"
    static const char *const rows[][2] = {
        {"判决书第5页第3行“罚息5,319.00元”补正为“罚息3,519.00元”。", CORRECTED("10")},
        {"一、“5319元”应为“3519元”；二、“十日内”，现更正为：“十五日内”。", CORRECTED("15")},
        {"“319.00元”补正为“519.00元”。", "unreadable"},
        {"“林晓岚”补正为“严冬”。", "unreadable"},
        {"罚息补正为3,519.00元。", "unreadable"},
        {"“5319元”补正为“3519元”，并删除第三项。", "unreadable"},
        {"“5319元”补正为“3519元", "unreadable"},
        {"", "unreadable"}};
    size_t wrong = differs(FIRST, "一、维持" OLD "第二项、第三项；二、" LOWERED "。",
                           "“4,200.00元”补正为“3,519.00元”。", CORRECTED("30") " CKK");
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        wrong += differs(FIRST, NULL, rows[i][0], rows[i][1]);
    assert_int_equal(wrong, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_order_is_kept_changed_or_struck),
        cmocka_unit_test(an_unclear_order_gives_no_old_value),
        cmocka_unit_test(a_ruling_replaces_its_words_or_leaves_nothing_read)};
    RUN_TESTS(tests);
}
