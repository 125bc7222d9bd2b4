/* Generated payments, claims, courts and late books, through the records and the forms. Staff
 * answer truly, and the debt with its interest must then be the award less what it has not
 * deducted. */
#include "api/litigation/progress/deduction_fixture.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "litigation/judged/payment_story.h"

enum { CASES = 60, LATER_SUMS_DAY = 51 };
enum { DAYS_UNTIL_FORM = 4 }; /* The fixture enters no part before 10 May. */

/* The fen owed at 5.4 % a year on the principal, with interest counted up to `day`. */
struct true_debt {
    int64_t costs, interest, principal;
    int32_t day;
};
struct played_case {
    uint64_t             seed;
    struct payment_story story;
    struct judged_desk   desk;
    struct true_debt     start; /* the award, or the confirmed balance */
};

static int32_t day_of_story(int32_t day)
{
    return days_since_1970_or_zero(day_of_text("2025-02-28")) + day;
}
#define DAY(n)    iso_date_text_of(date_of_days(day_of_story(n))).text
#define YUAN(fen) money_encode(money_of_fen(fen), (char[MONEY_TEXT_SIZE]){0})

static struct true_payment *payment_of(struct played_case *x, int32_t day_since_1970)
{
    const struct true_payment *p =
        story_payment_of_day(&x->story, day_since_1970 - day_of_story(0));
    return &x->story.payments[p - x->story.payments];
}

/* --- the true debt ---------------------------------------------------------------------------- */

static void accrue(struct true_debt *debt, int32_t until)
{
    debt->interest += (debt->principal * 15 * (until - debt->day) + 50000) / 100000;
    debt->day = until;
}

static void repay(struct true_debt *debt, int64_t amount)
{
    int64_t *const parts[] = {&debt->costs, &debt->interest, &debt->principal};
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        const int64_t share = amount < *parts[i] ? amount : *parts[i];
        *parts[i] -= share;
        amount -= share;
    }
}

static struct true_debt true_debt_on(const struct played_case *x, int32_t today)
{
    const struct payment_story *s = &x->story;
    const bool       has_balance = s->balance_on != 0 && x->start.day == s->balance_on - 1;
    const int32_t    first = x->start.day + 1 + has_balance;
    struct true_debt debt = x->start;
    for (int32_t day = first; day <= today; day++)
        for (const struct story_booking *b = s->bookings; b < s->bookings + s->bookings_n; b++) {
            if (!story_booking_reduces_debt(s, b, today) ||
                (b->day > first ? b->day : first) != day)
                continue;
            accrue(&debt, day - 1);
            repay(&debt, b->fen);
        }
    accrue(&debt, today - 1);
    return debt;
}

static void check_debt(struct played_case *x, int32_t today)
{
    const struct true_debt want = true_debt_on(x, today);
    struct loan_debt       got;
    read_debt(&x->desk);
    assert_ok(stopped_debt_ignoring_stops(x->desk.history, "S", day_of_text(x->desk.today), &got));
    if (got.sums.total != want.costs + want.interest + want.principal)
        fail_msg("seed %d, day %d: %s, not %s", (int)x->seed, today, YUAN(got.sums.total),
                 YUAN(want.costs + want.interest + want.principal));
}

/* --- staff ------------------------------------------------------------------------------------ */

static void answer_truly(struct played_case *x, const struct deduction_question *q, char *letters)
{
    POOL_EACH(b, q->asked) {
        const struct true_payment *paid = payment_of(x, b->day);
        char                       letter = paid->is_deducted ? 'd' : 'n';
        POOL_EACH(line, q->open)
            if (paid->is_deducted && payment_of(x, line->day) == paid && line->open >= b->fen &&
                (letter == 'd' || line->open == b->fen))
                letter = (char)('1' + (line - q->open.all));
        *letters++ = letter;
    }
    *letters = 0;
}

/* The officer names what the paper has deducted besides the payments that he is asked about. */
static void list_other_payments(struct played_case *x, const struct deduction_question *q,
                                struct buf *rows)
{
    const struct payment_story *s = &x->story;
    for (const struct true_payment *p = s->payments; p < s->payments + s->payments_n; p++) {
        bool is_listed = !p->is_deducted || p->is_counted;
        POOL_EACH(b, q->asked) is_listed |= payment_of(x, b->day) == p;
        if (!is_listed) assert_ok(buf_addf(rows, "%s %s\\n", DAY(p->day), YUAN(p->fen)));
    }
    assert_ok(buf_add_byte(rows, 0));
}

static void enter_award(struct played_case *x)
{
    DEFER(buf_fini) struct buf rows = {0};
    const int64_t              deducted = story_deducted_by_court(&x->story);
    const bool is_later = (deducted > 0 || x->story.has_other_cut) && story_draw(&x->story, 2) == 0;
    char       sums[1536], letters[32];
    x->start = (struct true_debt){x->story.has_other_cut ? 0 : 300000, is_later ? 575219 : 498000,
                                  10000000 - deducted, is_later ? LATER_SUMS_DAY : 0};
    struct operative_part part = operative_part_make_empty(DECIDED_BY_JUDGMENT);
    part.sums =
        (struct awarded_sums){x->start.principal, x->start.interest, .costs = x->start.costs};
    part.counted_until = day_of_story(x->start.day);
    read_debt(&x->desk);
    const struct decided_suit_context s = suit_of(&x->desk);
    const struct deduction_question   q = deduction_question_of_part(&s, &part, &x->desk.debt.pool);
    answer_truly(x, &q, letters);
    list_other_payments(x, &q, &rows);
    (void)snprintf(sums, sizeof sums,
                   ",'principal':'%s','penalty':'%s','costs':'%s','counted_until':'%s',"
                   "'runs':'按另定的年利率','periods':'本金 %s %s 5.4%%','unlisted':'%s'%s",
                   YUAN(x->start.principal), YUAN(x->start.interest - 98000), YUAN(x->start.costs),
                   DAY(x->start.day), DAY(x->start.day + 1), YUAN(x->start.principal),
                   (char *)rows.p, rows.n > 1 || q.asked.n > 0 ? singly(letters, &q) : "");
    award(&x->desk, sums, deduction_question_is_empty(&q) ? NULL : "");
}

static void answer_all(struct played_case *x)
{
    const struct account officer = x->desk.officer;
    char                 letters[32];
    x->desk.officer = reviewing_account;
    for (int round = 0;; round++) {
        const struct deduction_question q = question_for(&x->desk, "");
        if (q.asked.n == 0) break;
        if (round == 4) fail_msg("seed %d: the questions do not end", (int)x->seed);
        answer_truly(x, &q, letters);
        if (try_answer(&x->desk, "", letters) != GZ_OK)
            fail_msg("seed %d: %s", (int)x->seed, x->desk.why);
    }
    x->desk.officer = officer;
}

/* The balance has the payments that the books have today. */
static void confirm_true_balance(struct played_case *x, int32_t today)
{
    char sums[256];
    x->start = true_debt_on(x, today);
    (void)snprintf(sums, sizeof sums, ",'principal':'%s','penalty':'%s','costs':'%s'",
                   YUAN(x->start.principal), YUAN(x->start.interest), YUAN(x->start.costs));
    confirm_balance(&x->desk, DAY(today), sums);
    for (size_t i = 0; i < x->story.bookings_n; i++) {
        const struct story_booking *b = &x->story.bookings[i];
        if (b->recorded_on <= today && b->reversed_on > today)
            payment_of(x, day_of_story(b->day))->is_deducted = true;
    }
}

/* --- the days --------------------------------------------------------------------------------- */

static bool report_bookings_of_day(struct played_case *x, int32_t today)
{
    bool has_news = false;
    for (size_t i = 0; i < x->story.bookings_n; i++) {
        const struct story_booking *b = &x->story.bookings[i];
        const bool                  is_new = b->recorded_on == today;
        char                        number[64];
        if (!is_new && b->reversed_on != today) continue;
        (void)snprintf(number, sizeof number, ",'%s':'T%zu'",
                       is_new ? "transaction_no" : "reverses", i);
        go_to(&x->desk, DAY(today));
        pay(&x->desk, DAY(is_new ? b->day : today), YUAN(b->fen), number);
        has_news = true;
    }
    return has_news;
}

static void play_case(struct played_case *x)
{
    for (int32_t today = -40; today <= STORY_END; today++) {
        if (today == STORY_DRAFTED) let_draft_know_records(&x->desk);
        const bool has_news = report_bookings_of_day(x, today);
        const bool is_balanced = today == x->story.balance_on;
        if (today < x->story.entered_on ||
            (!has_news && !is_balanced && today > x->story.entered_on))
            continue;
        go_to(&x->desk, DAY(today));
        if (today == x->story.entered_on) enter_award(x);
        answer_all(x);
        check_debt(x, today);
        if (is_balanced) confirm_true_balance(x, today);
    }
    go_to(&x->desk, DAY(STORY_END));
    while (is_asked(&x->desk)) close_first_open_line(&x->desk);
    assert_null(x->desk.debt.calculated.stop);
    check_debt(x, STORY_END);
}

static void each_payment_is_deducted_once(void **state)
{
    const char *cases = getenv("GUZHENG_SOAK");
    for (uint64_t seed = 1; seed <= (cases == NULL ? CASES : 20 * CASES); seed++) {
        assert_int_equal(installed_set_up(state), 0);
        struct played_case x = {seed, story_draw_case(seed),
                                .desk = open_early_desk(state, DOCKET(JUDGED))};
        x.story.entered_on += DAYS_UNTIL_FORM;
        if (x.story.balance_on != 0) x.story.balance_on += DAYS_UNTIL_FORM;
        play_case(&x);
        judged_desk_fini(&x.desk);
        assert_int_equal(installed_tear_down(state), 0);
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_payment_is_deducted_once)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
