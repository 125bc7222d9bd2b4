/* Properties of the printed orders, on drawn judgments and 调解书. All people are invented. */
#include "app/court/desk/decision_orders.h"

#include <ctype.h>

#include "app/court/court_filing_rules.h"
#include "app/court/desk/ancillary_orders.h"
#include "app/court/filing_status.h"
#include "app/court/quoted_json.h"
#include "base/text.h"
#include "check.h"
#include "host/json_ref.h"
#include "litigation/judged/decision_reading.h"
#include "litigation/suit_field_schema.h"

enum { ROUNDS = 120, BORROWER = 2, GUARANTOR, OWNER, DAY = 20726 };

static const char filing[] =
    "{'cause':'金融借款合同纠纷','amount':'308778.04','evidence':[],'participants':["
    "{'role':'plaintiff','type':'organisation','name':'云汀银行青棠支行','id_number':'1'},"
    "{'role':'defendant','type':'organisation','name':'三禾食品有限公司','id_number':'2'},"
    "{'role':'defendant','type':'person','name':'李芳','id_number':'3'},"
    "{'role':'defendant','type':'person','name':'陆万一','id_number':'4'}],"
    "'elements':{'contract_name':'借款合同','contract_number':'XW-0701',"
    "'borrower':'三禾食品有限公司','guarantor':'李芳','guarantee_mode':'连带责任保证',"
    "'collateral':'槐安路8号房屋','collateral_provider':'陆万一',"
    "'collateral.2':'存单','collateral_provider.2':'三禾食品有限公司'}}";

static struct court_filing_rule_versions *rules;
static struct court                       court;
static json_t                            *status;
static struct case_defendant              defendants[3];
static struct case_with_defendants        suit;
static uint64_t                           seed, random_state;

static int open_suit(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *line = read_quoted(filing);
    assert_ok(court_rules_open("", &rules, &why));
    court.rules = rules;
    suit = (struct case_with_defendants){
        .desk = {&court, .user.person = "钟衡"}, .suit.court = "鲁9902", .defendants = defendants};
    status = read_quoted("{'state':'accepted','docket':[{'code':'received'}]}");
    assert_ok(filing_content_decode(line, &suit.decoded.filing));
    assert_ok(filing_status_decode_case_progress(status, suit.decoded.filing.participants_json,
                                                 &suit.decoded.status.progress));
    suit.decoded.today = (struct date){2026, 12, 17};
    suit.decoded.status.case_number = "";
    POOL_EACH(p, suit.decoded.filing.parties)
        if (p->role == CASE_DEFENDANT)
            defendants[suit.defendants_n++] =
                (struct case_defendant){p->position, p, .name = p->name};
    return 0;
}

static int close_suit(void **)
{
    court_progress_fini(&suit.decoded.status.progress);
    filing_content_fini(&suit.decoded.filing);
    json_decref(status);
    court_rules_close(&rules);
    return 0;
}

static int draw(size_t below)
{
    random_state = random_state * 6364136223846793005U + 1442695040888963407U;
    return below == 0 ? 0 : (int)((random_state >> 33) % below);
}

static int64_t draw_sum_or_none(void)
{
    return draw(3) == 0 ? 0 : (int64_t)(1 + draw(999999)) * (draw(2) ? 1 : 1000);
}

static struct operative_part draw_part(struct memory_pool *pool)
{
    random_state = seed;
    struct operative_part p =
        operative_part_make_empty(seed % 3 == 0 ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT);
    int64_t *const sums[] = {&p.sums.principal,  &p.sums.interest, &p.sums.penalty,
                             &p.sums.compound,   &p.sums.damages,  &p.sums.costs,
                             &p.preservation_fee};
    for (size_t i = 0; i < COUNT_OF(sums); i++) *sums[i] = draw_sum_or_none();
    p.sums.principal += 100;
    p.fee_total = p.preservation_fee + (draw(2) ? 296584 : 593167);
    p.sums.fee = p.fee_total / (1 + draw(2));
    p.is_fee_paid_to_plaintiff = draw(2);
    p.counted_until = DAY + draw(400);
    p.days_to_pay = draw(4) == 0 ? draw(2) - 1 : draw(200);
    p.interest_end = draw(UNTIL_NAMED_DAY);
    p.terminates_contract = draw(2);
    p.dismisses_rest = draw(2);
    if (seed % 3 == 1) p.not_due = draw_sum_or_none();
    struct interest_period rate =
        interest_period_at_rate(ACCRUES_ON_PRINCIPAL, (1 + draw(2400)) * INT64_C(100000000), pool);
    rate.base = p.sums.principal;
    if (seed % 5 == 0) rate.from = p.counted_until + 3; /* Only `periods` can word this. */
    POOL_APPEND(pool, p.periods, &rate);
    for (int position = BORROWER; position <= OWNER; position++) {
        struct liable_party              party = {"", LIABLE_NONE + draw(LIABLE_DEBTOR),
                                                  .party_number = position};
        const struct collateral_priority priority = {position - 1, draw(2)};
        if (position == BORROWER && draw(4) > 0) party.liability = LIABLE_DEBTOR;
        if (position == GUARANTOR) party.liability = LIABLE_GENERAL + draw(2);
        if (party.liability != LIABLE_NONE) party.limit = draw_sum_or_none();
        POOL_APPEND(pool, p.liable, &party);
        if (position < OWNER) POOL_APPEND(pool, p.priorities, &priority);
    }
    for (int i = 1; seed % 6 == 0 && i <= 4; i++) {
        const struct dated_sum instalment = {p.counted_until + 30 * i, 2000000};
        POOL_APPEND(pool, p.instalments, &instalment);
    }
    return p;
}

/* --- what the comparison ignores -------------------------------------------------------------- */

/* Writes the amount at the start of `text` in another way, and returns its length, or 0. */
static size_t respell_amount(struct bytes text, struct buf *out)
{
    int64_t cents = 0;
    size_t  n = 0;
    for (; n < text.n && (isdigit(text.p[n]) || text.p[n] == ',' || text.p[n] == '.'); n++)
        if (isdigit(text.p[n])) cents = cents * 10 + text.p[n] - '0';
    if (n < 4 || text.p[n - 3] != '.' ||
        !bytes_starts(bytes_slice(text, n, text.n), BYTES_LIT("元")))
        return 0;
    const struct money amount = money_of_fen(cents);
    if (draw(2))
        assert_ok(suit_field_append_display_text(&(struct suit_field_schema){.type = FACT_CAPITALS},
                                                 &amount, out));
    else if (cents % 100 == 0) assert_ok(buf_addf(out, "%d元", (int)(cents / 100)));
    else assert_ok(buf_addf(out, "%d.%02d0元", (int)(cents / 100), (int)(cents % 100)));
    return n + strlen("元");
}

/* Sets the orders on pages with a running head, in lines of any length and mixed widths. */
static void typeset(const struct operative_part *p, struct bytes orders, struct buf *out)
{
    const int width = 20 + draw(20), height = 6 + draw(20);
    int       column = 0, row = draw(6), page = 1;
    assert_ok(buf_add_all(out, "青棠区人民法院\n",
                          p->document_kind == DECIDED_BY_JUDGMENT ? "判决如下：\n"
                                                                  : "达成如下协议，请求确认：\n"));
    for (size_t at = 0; at < orders.n;) {
        uint32_t rune = text_next_rune(orders, &at);
        uint8_t  one[4];
        if (rune > ' ' && rune <= '~' && draw(4) == 0) rune += U'！' - '!';
        if (rune == U'，' && draw(4) == 0) rune = ',';
        assert_ok(buf_add(out, (struct bytes){one, text_put_rune(rune, one)}));
        if (draw(20) == 0) assert_ok(buf_add_str(out, draw(2) ? " " : "　"));
        if (rune != '\n' && ++column < width) continue;
        column = 0;
        assert_ok(++row % height > 0 ? buf_add_str(out, "\n")
                                     : buf_addf(out, "\n— %d —\n\f青棠区人民法院\n", page++));
    }
    assert_ok(buf_addf(out, "\n审　判　员　　钟衡\n— %d —\n\f", page));
}

static enum orders_verdict compare(const struct operative_part *p, struct bytes orders)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(buf_fini) struct buf          pages = {0};
    struct orders_comparison            result;
    typeset(p, orders, &pages);
    assert_ok(decision_orders_compare(&suit, p, buf_bytes(&pages), &pool, &result));
    assert_int_equal(result.differences.n == 0, result.verdict == ORDERS_EQUAL);
    return result.verdict;
}

static void ignored_changes_leave_the_orders_equal(void **)
{
    for (seed = 1; seed <= ROUNDS; seed++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          orders = {0}, respelt = {0};
        struct operative_part               p = draw_part(&pool);
        assert_ok(decision_orders_write(&suit, &p, &orders));
        assert_null(memmem(orders.p, orders.n, "【", strlen("【")));
        for (size_t at = 0, n = 0; at < orders.n; at += n) {
            n = respell_amount(bytes_slice(buf_bytes(&orders), at, orders.n), &respelt);
            if (n == 0) assert_ok(buf_add_byte(&respelt, orders.p[at++]));
        }
        ancillary_orders_finish(&suit, &pool, &p);
        if (compare(&p, buf_bytes(&respelt)) != ORDERS_EQUAL)
            fail_msg("seed %d: %.*s", (int)seed, (int)respelt.n, respelt.p);
    }
}

/* --- what it must notice ---------------------------------------------------------------------- */

struct edit {
    size_t       from, to;
    struct bytes first, second; /* These replace the text between the offsets. */
};

/* Replaces one occurrence. The edit is empty if the text has none. */
static struct edit replace_words(struct bytes text, const char *old, const char *replacement)
{
    struct edit edit = {0};
    for (size_t at = 0, seen = 0; at < text.n; at++)
        if (bytes_starts(bytes_slice(text, at, text.n), bytes_str(old)) && draw(++seen) == 0)
            edit = (struct edit){at, at + strlen(old), .first = bytes_str(replacement)};
    return edit;
}

enum { FIGURE, PERIOD, NAME, ADDED, REMOVED, MOVED, WORD, EDIT_KINDS };
static struct edit draw_edit(int kind, struct bytes text)
{
    static const char *const digits[] = {"0", "1", "2", "3", "4", "5", "6", "7", "8", "9"};
    const int                digit = draw(10);
    const size_t             line_end = replace_words(text, "\n", "").to;
    size_t                   from = line_end - 1, at = (size_t)draw(text.n);
    while (from > 0 && text.p[from - 1] != '\n') from--;
    const struct bytes rest = bytes_slice(text, line_end, text.n);
    const struct bytes next = bytes_slice(rest, 0, bytes_find(rest, '\n'));
    switch (kind) {
    case FIGURE: return replace_words(text, digits[digit], digits[(digit + 1 + draw(9)) % 10]);
    case PERIOD:
        return draw(2) ? replace_words(text, "日内", "个月内")
                       : replace_words(text, "生效之日起", "生效之日起三百");
    case NAME: return replace_words(text, "李芳", draw(2) ? "李方" : "陆万一");
    case ADDED:
        return (struct edit){line_end, line_end, .first = BYTES_LIT("被告支付律师费6,000元；\n")};
    case REMOVED: return (struct edit){.from = from, .to = line_end};
    case MOVED:
        return (struct edit){from, line_end + next.n, next, bytes_slice(text, from, line_end)};
    default: break;
    }
    while ((text.p[at] & 0xc0) == 0x80) at--;
    from = at;
    (void)text_next_rune(text, &at);
    return (struct edit){from, at, .first = BYTES_LIT("酌")};
}

static void no_edit_of_the_paper_is_equal(void **)
{
    int edits_n = 0;
    for (seed = 1; seed <= ROUNDS; seed++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          orders = {0};
        const struct operative_part         p = draw_part(&pool);
        assert_ok(decision_orders_write(&suit, &p, &orders));
        for (int kind = 0; kind < EDIT_KINDS; kind++) {
            DEFER(buf_fini) struct buf edited = {0};
            const struct bytes         text = buf_bytes(&orders);
            const struct edit          edit = draw_edit(kind, text);
            const struct bytes parts[] = {bytes_slice(text, 0, edit.from), edit.first, edit.second,
                                          bytes_slice(text, edit.to, text.n)};
            if (edit.to == 0) continue;
            edits_n++;
            for (size_t i = 0; i < COUNT_OF(parts); i++) assert_ok(buf_add(&edited, parts[i]));
            const enum orders_verdict verdict = compare(&p, buf_bytes(&edited));
            if (verdict != ORDERS_DIFFER)
                fail_msg("seed %d, edit %d, verdict %d: %.*s", (int)seed, kind, verdict,
                         (int)edited.n, edited.p);
        }
    }
    assert_true(edits_n > ROUNDS * (EDIT_KINDS - 1));
}

/* Changes one member. Returns false if this part has no use for it. */
enum { MEMBERS = 27 };
static bool change_member(int member, struct memory_pool *pool, struct operative_part *p)
{
    struct liable_party   *guarantor = &p->liable.all[1], *owner = &p->liable.all[2];
    int64_t *const         sums[] = {&p->sums.principal, &p->sums.interest, &p->sums.penalty,
                                     &p->sums.compound,  &p->sums.damages,  &p->sums.costs,
                                     &p->fee_total,      &guarantor->limit, &p->periods.all->base};
    struct interest_period later = *p->periods.all;
    later.from = p->counted_until + 5;
    const bool is_judgment = p->document_kind == DECIDED_BY_JUDGMENT;
    switch (member - (int)COUNT_OF(sums)) {
    case 0: p->sums.fee--; break;
    case 1: p->counted_until++; break;
    case 2: p->deducted_until = later.from; break;
    case 3: p->day_base = 365; break;
    case 4: p->interest_end = (p->interest_end + 1) % UNTIL_NAMED_DAY; break;
    case 5: POOL_APPEND(pool, p->periods, &later); break;
    case 6: POOL_APPEND(pool, p->periods, p->periods.all); break;
    case 7: p->is_fee_paid_to_plaintiff ^= true; break;
    case 8: owner->liability = owner->liability % LIABLE_DEBTOR + 1; break;
    case 9: p->other = "被告登报道歉"; break;
    case 10: p->days_to_pay += 2; return p->instalments.n == 0;
    case 11: guarantor->is_principal_limit = true; return guarantor->limit > 0;
    case 12: owner->limit = owner->limit == 0; return owner->liability != LIABLE_NONE;
    case 13: p->is_collateral_first = true; return is_judgment;
    case 14:
        p->priorities.all->is_granted ^= true;
        return is_judgment && owner->liability != LIABLE_NONE;
    case 15: p->not_due += 2; return is_judgment;
    case 16: p->is_fee_on_debtors_only = true; return p->liable.all->liability == LIABLE_DEBTOR;
    case 17: operative_part_set_fee_to_plaintiff(p, 100); break;
    default: ++*sums[member];
    }
    return true;
}

static void no_change_of_the_data_is_equal(void **)
{
    for (seed = 1; seed <= ROUNDS / 3; seed++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          orders = {0};
        struct operative_part               p = draw_part(&pool);
        assert_ok(decision_orders_write(&suit, &p, &orders));
        for (int member = 0; member < MEMBERS; member++) {
            p = draw_part(&pool);
            if (change_member(member, &pool, &p) && compare(&p, buf_bytes(&orders)) == ORDERS_EQUAL)
                fail_msg("seed %d, member %d: %.*s", (int)seed, member, (int)orders.n, orders.p);
        }
    }
}

static void assert_same_periods(struct interest_periods read, struct interest_periods printed)
{
    assert_int_equal(read.n, printed.n);
    for (size_t i = 0; i < read.n; i++) {
        assert_int_equal(read.all[i].from, printed.all[i].from);
        assert_int_equal(read.all[i].base, printed.all[i].base);
        assert_string_equal(read.all[i].rate_text, printed.all[i].rate_text);
    }
}

/* Adds the orders that draw_part leaves out. */
static void draw_further_terms(struct memory_pool *pool, struct operative_part *p)
{
    static const char *const rates[] = {
        "月利率3‰上浮50%", "LPR的1.5倍",      "LPR加50个基点", "合同",
        "合同罚息利率",    "合同利率上浮30%", "日利率万分之五"};
    struct interest_period row = *p->periods.all;
    assert_true(interest_period_parse_rate(&row, rates[draw(COUNT_OF(rates))], 360, pool));
    if (draw(2)) row.from = p->counted_until + 40;
    else row.base_kind = ACCRUES_ON_INTEREST;
    row.base = awarded_principal_or_interest(row.base_kind, p->sums);
    if (row.base > 0 && draw(3) > 0) POOL_APPEND(pool, p->periods, &row);
    if (draw(3) == 0) p->deducted_until = p->counted_until + 9;
    if (draw(3) == 0) p->day_base = 365;
    if (p->document_kind == DECIDED_BY_JUDGMENT) {
        p->is_collateral_first = draw(2);
        return;
    }
    if (draw(2)) p->late_sum = 50000;
    if (draw(2)) p->late_rate = "年利率12%";
    if (draw(2)) p->delay = DELAY_INTEREST_REPLACED;
}

static void the_reader_reads_the_draft_wholly(void **)
{
    const char *const plaintiffs[] = {"云汀银行青棠支行"}, *const names[] = {"三禾食品有限公司",
                                                                             "李芳", "陆万一"};
    const struct reading_collateral things[] = {{"槐安路8号房屋", 0}, {"存单", 0}};
    const struct reading_case       c = {plaintiffs, names, 1, 3, things, 2};
    for (seed = 1; seed <= ROUNDS; seed++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          orders = {0}, paper = {0};
        struct decision_reading             r;
        struct operative_part               p = draw_part(&pool);
        draw_further_terms(&pool, &p);
        /* The draft words the joint liability of one who is no guarantor as a debtor's. */
        POOL_EACH(party, p.liable)
            if (party->party_number != GUARANTOR && party->liability >= LIABLE_GENERAL)
                party->liability = LIABLE_DEBTOR;
        /* A settlement without a debtor words its guarantor as both. That is rightly in doubt. */
        if (p.document_kind == DECIDED_BY_SETTLEMENT) p.liable.all->liability = LIABLE_DEBTOR;
        ancillary_orders_finish(&suit, &pool, &p);
        assert_ok(decision_orders_write(&suit, &p, &orders));
        assert_ok(
            buf_add_str(&paper, p.document_kind == DECIDED_BY_JUDGMENT ? "判决书\n" : "调解书\n"));
        typeset(&p, buf_bytes(&orders), &paper);
        assert_ok(decision_reading_make(buf_bytes(&paper), &c, &pool, &r));
        POOL_EACH(unread, r.unread)
            fail_msg("seed %d: %.*s", (int)seed, (int)(unread->to - unread->from),
                     r.orders.p + unread->from);
        assert_memory_equal(&r.part.sums, &p.sums, sizeof p.sums);
        assert_int_equal(r.part.fee_total, p.fee_total);
        assert_int_equal(r.part.is_fee_paid_to_plaintiff, p.is_fee_paid_to_plaintiff);
        assert_int_equal(r.part.counted_until, p.counted_until);
        assert_int_equal(r.part.interest_end, p.interest_end);
        assert_int_equal(r.part.instalments.n, p.instalments.n);
        if (p.instalments.n == 0) assert_int_equal(r.part.days_to_pay, p.days_to_pay);
        assert_int_equal(r.part.deducted_until, p.deducted_until);
        assert_int_equal(r.part.day_base, p.day_base);
        assert_int_equal(r.part.late_sum, p.late_sum);
        assert_string_equal(r.part.late_rate, p.late_rate);
        assert_same_periods(r.part.periods, p.periods);
        assert_int_equal(r.part.liable.n, p.liable.n);
        for (size_t i = 0; i < p.liable.n; i++) {
            assert_int_equal(r.part.liable.all[i].liability, p.liable.all[i].liability);
            assert_int_equal(r.part.liable.all[i].limit, p.liable.all[i].limit);
        }
    }
}

static void a_shared_limit_is_printed(void **)
{
    for (seed = 1; seed <= 3; seed++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          orders = {0};
        struct operative_part               p = draw_part(&pool);
        p.liable.all[2].liability = LIABLE_JOINT;
        p.liable.all[1].limit = p.liable.all[2].limit = 3000000;
        assert_ok(decision_orders_write(&suit, &p, &orders));
        p.is_limit_shared = true;
        assert_int_equal(compare(&p, buf_bytes(&orders)), ORDERS_DIFFER);
    }
}

static void the_summary_follows_the_fields(void **)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    seed = 1;
    struct operative_part p = draw_part(&pool);
    p.liable.all[2].liability = LIABLE_COLLATERAL;
    p.priorities.n = 1;
    p.priorities.all->is_granted = p.is_collateral_first = true;
    p.other = "被告登报道歉";
    ancillary_orders_finish(&suit, &pool, &p);
    assert_string_equal(p.other, "原告就陆万一提供的担保物优先受偿；被告登报道歉");
    assert_false(p.is_collateral_first);
    p.liable.all[2].liability = LIABLE_NONE;
    ancillary_orders_finish(&suit, &pool, &p);
    assert_string_equal(p.other, "被告登报道歉");
    assert_false(p.priorities.all->is_granted);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ignored_changes_leave_the_orders_equal),
        cmocka_unit_test(no_edit_of_the_paper_is_equal),
        cmocka_unit_test(no_change_of_the_data_is_equal),
        cmocka_unit_test(the_reader_reads_the_draft_wholly),
        cmocka_unit_test(a_shared_limit_is_printed),
        cmocka_unit_test(the_summary_follows_the_fields),
    };
    return cmocka_run_group_tests(tests, open_suit, close_suit);
}
