/* Draws judgments and then payments, sales and reversals, and reads each application for
 * enforcement as a debtor's lawyer would. Its words alone must give the debt of later days, and it
 * must name exactly the people and things that a simple model says are left. All are invented. */
#include <inttypes.h>

#include "app/litigation/deadline/property_entry.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/motion/motion_kinds_fixture.h"
#include "app/litigation/officer_answers.h"
#include "app/text_pdf.h"
#include "vector.h"

enum { STEPS = 16, TEXT_SIZE = 8192, RECORD_SIZE = ENTRY_ID_SIZE + 1 };
enum { BORROWER, GUARANTOR, PROVIDER, SPOUSE, PEOPLE };
enum { SECURITIES = 4 };

static const char *const names[PEOPLE] = {"林晓岚", "周建", "沈思近", "陆远"};
static const char *const numbers[PEOPLE] = {LIN, ZHOU, "379999198603020289", "379999197403180179"};
static const char *const deposits[PEOPLE] = {"甲账户", "乙账户", "丙账户", "丁账户"};
static const struct {
    const char *name;
    int         owner;
} securities[SECURITIES] = {
    {"住宅", BORROWER}, {"商铺", GUARANTOR}, {"厂房", PROVIDER}, {"车位", PROVIDER}};

/* The later interest of each life's judgment. */
static const char *const interest_orders[] = {
    NULL, /* It is left to the contract. */
    "本金 2025-03-10 100000 9%",
    "本金 合同 合同 7.2%\\n利息 合同 940 7.2%",
    "本金 2025-03-03 100000 4%\\n本金 2025-09-01 100000 12%",
    "本金 合同 60000 18%\\n本金 合同 40000 3.6%",
    "本金 合同 30000 18%",
    "本金 2025-03-05 25000 4%\\n本金 2025-03-05 50000 15%\\n本金 2025-10-01 合同 6%",
    "本金 2025-03-10 合同 合同罚息利率"};

/* --- the model -------------------------------------------------------------------------------- */

struct payment {
    int     payer, security; /* security: -1 unless the money is its proceeds */
    int64_t yuan;
    bool    is_booked, is_reversed;
    char    record[RECORD_SIZE];
};
struct sale {
    int64_t price;
    bool    is_ruled, is_lifted;
    char    id[64], ruling[RECORD_SIZE];
};
struct life {
    struct sued   *x;
    uint64_t       dice;
    int32_t        day;
    char           today[DATE_TEXT_SIZE], record[RECORD_SIZE], part[RECORD_SIZE];
    bool           has_shop, has_spouse, pays_bank, spares_fee, has_damages;
    int64_t        limits[PEOPLE]; /* in yuan; 0: none */
    struct sale    sales[SECURITIES];
    struct payment payments[STEPS];
    size_t         payments_n;
};

static unsigned lives_n, sums_read_n, left_out_n;

static int64_t below(struct life *l, int64_t n)
{
    return (int64_t)((draw(&l->dice) >> 16) % (uint64_t)n);
}

static bool exists(const struct life *l, int security)
{
    return securities[security].owner != GUARANTOR || l->has_shop;
}

static bool owns(int person, int security)
{
    return securities[security].owner == (person == SPOUSE ? PROVIDER : person);
}

static int64_t proceeds_of(const struct life *l, int security)
{
    int64_t sum = 0;
    for (const struct payment *p = l->payments; p < l->payments + l->payments_n; p++)
        if (!p->is_reversed && p->security == security) sum += p->yuan;
    return sum;
}

/* The proceeds of a guarantor's shop do not count against his guarantee. */
static int64_t limit_left(const struct life *l, int person)
{
    int64_t left = l->limits[person];
    for (const struct payment *p = l->payments; p < l->payments + l->payments_n; p++)
        if (!p->is_reversed && p->payer == (person == SPOUSE ? PROVIDER : person) &&
            (person != GUARANTOR || p->security < 0))
            left -= p->yuan;
    return left > 0 ? left : 0;
}

static bool has_paid_limit(const struct life *l, int person)
{
    return l->limits[person] > 0 && limit_left(l, person) == 0;
}

static bool still_secures(const struct life *l, int security)
{
    const struct sale *s = &l->sales[security];
    if (!exists(l, security) || (owns(PROVIDER, security) && has_paid_limit(l, PROVIDER)))
        return false;
    return !s->is_ruled || (!s->is_lifted && proceeds_of(l, security) < s->price);
}

static bool is_personally_liable(const struct life *l, int person)
{
    return person <= GUARANTOR && !has_paid_limit(l, person);
}

static bool is_respondent(const struct life *l, int person)
{
    bool has_security = false;
    for (int s = 0; s < SECURITIES; s++) has_security |= owns(person, s) && still_secures(l, s);
    return (person != SPOUSE || l->has_spouse) && (is_personally_liable(l, person) || has_security);
}

static unsigned what_is_left(const struct life *l)
{
    unsigned bits = 0;
    for (int p = 0; p < PEOPLE; p++) bits = bits << 1 | is_respondent(l, p);
    for (int s = 0; s < SECURITIES; s++)
        bits = bits << 2 | (unsigned)still_secures(l, s) << 1 |
               (still_secures(l, s) && l->sales[s].is_ruled);
    return bits;
}

/* --- what staff enter ------------------------------------------------------------------------- */

[[gnu::format(printf, 3, 4)]] static void enter(
    struct life *l, enum gz_err (*step)(struct judgment_entry_request *), const char *format, ...)
{
    struct sued *x = l->x;
    char         typed[1024];
    va_list      arguments;
    va_start(arguments, format);
    (void)vsnprintf(typed, sizeof typed, format, arguments);
    va_end(arguments);
    DEFER(json_unref) json_t                                      *said = json_of_quoted(typed);
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    struct motion_suit_context                                     m = suit_today(x);
    struct buf                                                     why = {0};
    const struct permission_request                                permit =
        account_build_permission_request(&x->officer, ACT_SUIT_ENTER);
    assert_ok(judgment_debt_summary_read(&x->l, m.loaded, m.history, m.today, &debt));
    struct judgment_entry_request request = {
        .by = {x->l.bank, x->l.db, &x->officer, &permit, clock_now()},
        .suit = {"S", m.history, &debt, m.today, x->l.bank, x->l.db},
        .loan_id = x->suit.matter_id,
        .form = said,
        .why = &why};
    answer_officer_form(&request, step, said);
    if (keep_why(x, &m, step(&request), &why) != GZ_OK) fail_msg("%s: %s", typed, x->why);
    memcpy(l->record, request.record, sizeof l->record);
}

[[gnu::format(printf, 3, 4)]] static void enter_event(
    struct life *l, enum gz_err (*step)(struct deadline_action_request *), const char *format, ...)
{
    struct sued *x = l->x;
    char         typed[1024];
    va_list      arguments;
    va_start(arguments, format);
    (void)vsnprintf(typed, sizeof typed, format, arguments);
    va_end(arguments);
    DEFER(json_unref) json_t                        *said = json_of_quoted(typed);
    DEFER(loan_deadlines_fini) struct loan_deadlines days = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    const struct permission_request                  permit =
        account_build_permission_request(&x->officer, ACT_SUIT_ENTER);
    json_object_update_new(
        said, json_pack("{ss ss ss}", "suit", "S", "on", l->today, "reason", "见裁定"));
    assert_ok(loan_deadlines_read(&x->l, &permit, x->suit.matter_id, date_of_days(l->day), &days));
    DEFER(deadline_action_request_fini) struct deadline_action_request request = {
        .context = {x->l.bank, x->l.db, &x->officer, &permit, clock_now()},
        .deadlines = &days,
        .input = said,
        .scan = step == enter_manual_loan_event ? text_pdf_receipt() : (struct bytes){0},
        .litigation = &x->l,
        .why = &why};
    if (step(&request) != GZ_OK) fail_msg("%s: %.*s", typed, (int)why.n, (const char *)why.p);
    memcpy(l->record, request.record, sizeof l->record);
}

/* Finds the identifier of a thing or, once it has one, of its sale. */
static void find_id(struct life *l, const char *thing, char id[64])
{
    struct motion_suit_context  m = suit_today(l->x);
    const struct property_list *list = case_property_list(m.history);
    POOL_EACH(row, list->rows) {
        if (strcmp(row->name, thing) != 0) continue;
        (void)snprintf(id, 64, "%s", row->id);
        PROPERTY_EACH(sale, list, measures, row)
            if (property_measure_is_sale(sale)) (void)snprintf(id, 64, "%s", sale->id);
    }
    assert_ok(keep_why(l->x, &m, GZ_OK, &(struct buf){0}));
}

static void go_to(struct life *l, int32_t day)
{
    l->day = day;
    l->x->today = date_encode(date_of_days(day), l->today);
}

static void record_securities(struct life *l)
{
    for (int s = 0; s < SECURITIES; s++)
        for (int p = 0; p < PEOPLE; p++)
            if (exists(l, s) && owns(p, s) && (p != SPOUSE || l->has_spouse))
                record_on(l->x->loan, "2024-03-01", "loan.party",
                          "'role':'抵押人','name':'%s','id_type':'居民身份证','id_number':'%s',"
                          "'address':'望海街62号','security.object':'%s',"
                          "'security.signed_on':'2024-03-01','security.registered':'正式'",
                          names[p], numbers[p], securities[s].name);
}

static void enter_orders(struct life *l, const char *periods)
{
    DEFER(buf_fini) struct buf more = {0};
    for (int p = GUARANTOR; p < PEOPLE; p++)
        if (l->limits[p] > 0)
            assert_ok(buf_addf(&more, ",'max.%d':'%" PRId64 "'", p + 1, l->limits[p]));
    assert_ok(periods == NULL
                  ? buf_add_str(&more, ",'runs':'按合同约定'")
                  : buf_add_all(&more, ",'runs':'按另定的年利率','periods':'", periods, "'"));
    enter(l, enter_judgment,
          "{'principal':'100000','interest':'940','penalty':'4095','compound':'0','costs':'3000',"
          "'fee':'1200','counted_until':'2025-03-02','days':'10','damages':'%d',"
          "'limit_use':'%s','fee_bearers':'%s'%.*s}",
          l->has_damages ? 2000 : 0, limit_use_labels[false], fee_bearer_labels[l->spares_fee],
          (int)more.n, (const char *)more.p);
}

static struct life draw_life(struct sued *x, uint64_t dice)
{
    struct life l = {x, .dice = dice};
    l.has_shop = below(&l, 2) == 0;
    l.has_spouse = below(&l, 3) == 0;
    l.pays_bank = !l.has_spouse && below(&l, 2) == 0;
    l.spares_fee = below(&l, 3) == 0;
    l.has_damages = below(&l, 3) == 0;
    l.limits[GUARANTOR] = below(&l, 4) == 0 ? 0 : 12000;
    l.limits[PROVIDER] = below(&l, 2) == 0 ? 0 : 15000;
    l.limits[SPOUSE] = l.has_spouse ? l.limits[PROVIDER] : 0;
    return l;
}

static void win(struct life *l, const char *periods)
{
    record_securities(l);
    judge_case(sued_open((void *[]){l->x}));
    court_enters(l->x, "effective", "2025-04-19", "");
    go_to(l, days_since_1970_or_zero(day_of_text("2025-05-20")));
    enter_orders(l, periods);
    memcpy(l->part, l->record, sizeof l->part);
    for (int p = BORROWER; p <= PROVIDER; p++)
        enter_event(l, enter_manual_loan_event,
                    "{'event':'preserved','thing':'%s','owner':'%s','kind':'存款'}", deposits[p],
                    names[p]);
}

static void book(struct life *l, const struct payment *p, const char *member)
{
    record_on(l->x->loan, l->today, "loan.repayment",
              "'note_no':'JJ-1','principal':'%" PRId64 ".00','interest':'0.00','penalty':'0.00',"
              "'party.name':'林晓岚','%s':'T%td'",
              p->yuan, member, p - l->payments);
    publish_all(l->x);
}

static void pay(struct life *l, int payer, int security, int64_t yuan)
{
    struct payment *p = &l->payments[l->payments_n++];
    *p = (struct payment){payer, security, yuan,
                          .is_booked = payer == BORROWER && security < 0 && l->pays_bank};
    if (p->is_booked) book(l, p, "transaction_no");
    else if (security >= 0)
        enter(l, enter_received_enforcement_money,
              "{'on':'%s','amount':'%" PRId64 "','way':'法院执行款','source':'%s'}", l->today, yuan,
              l->sales[security].id);
    else
        enter(l, enter_received_enforcement_money,
              "{'on':'%s','amount':'%" PRId64 "','way':'法院执行款','source':'seizure',"
              "'seized_on':'%s','thing':'%s','party':'%s'}",
              l->today, yuan, l->today, deposits[payer], names[payer]);
    memcpy(p->record, l->record, sizeof p->record);
}

static bool reverse_a_payment(struct life *l)
{
    struct payment *p = &l->payments[below(l, (int64_t)l->payments_n + 1)];
    if (p == l->payments + l->payments_n || p->is_reversed) return false;
    p->is_reversed = true;
    if (p->is_booked) book(l, p, "reverses");
    else enter(l, revoke_judgment_entry, "{'record':'%s','reason':'款项退回'}", p->record);
    return true;
}

/* Takes a thing one step on its way to the money, or back. Returns whether money has come. */
static bool move_sale(struct life *l, int security)
{
    struct sale  *s = &l->sales[security];
    const int64_t paid = proceeds_of(l, security);
    if (!exists(l, security) || s->is_lifted || (s->is_ruled && paid == s->price)) return false;
    if (s->price == 0) {
        s->price = 6000 + (200 * below(l, 30));
        find_id(l, securities[security].name, s->id);
        enter_event(l, property_entry_enter,
                    "{'event':'auction_ended','pick':'%s','outcome':'成交','value':'%" PRId64 "'}",
                    s->id, s->price);
        find_id(l, securities[security].name, s->id);
        if (below(l, 4) == 0) return false;
    }
    const bool was_ruled = s->is_ruled;
    if (!was_ruled) {
        enter_event(l, property_entry_enter, "{'event':'sale_ruled','pick':'%s','extent':'全部'}",
                    s->id);
        memcpy(s->ruling, l->record, sizeof s->ruling);
        s->is_ruled = true;
    }
    if (below(l, 4) > 0) {
        pay(l, securities[security].owner, security,
            paid == 0 && below(l, 3) == 0 ? s->price / 2 : s->price - paid);
        return true;
    }
    if (!was_ruled) return false;
    s->is_lifted = s->is_ruled = paid > 0;
    if (paid > 0)
        enter_event(l, enter_manual_loan_event, "{'event':'measure_lifted','pick':'%s'}", s->id);
    else enter_event(l, revoke_manual_loan_event, "{'record':'%s'}", s->ruling);
    return false;
}

/* --- the lawyer's reading --------------------------------------------------------------------- */

struct excerpt {
    char text[TEXT_SIZE];
};

/* Returns what stands between the two marks, which is nothing without the first. */
static struct excerpt between(const char *text, const char *front, const char *back)
{
    struct excerpt part = {""};
    const char    *from = strstr(text, front);
    if (from == NULL) return part;
    from += strlen(front);
    const char *to = strstr(from, back);
    (void)snprintf(part.text, sizeof part.text, "%.*s",
                   (int)(to == NULL ? strlen(from) : (size_t)(to - from)), from);
    return part;
}

/* Reads the first figure, in units of 10 to the power of -`decimals`. It is 0 if there is none. */
static int64_t first_figure(const char *text, int decimals)
{
    int64_t value = 0;
    bool    is_fraction = false;
    for (text += strcspn(text, "0123456789"); *text != 0 && strchr("0123456789,.", *text); text++) {
        if (*text == '.') is_fraction = true;
        if (*text == '.' || *text == ',') continue;
        value = value * 10 + (*text - '0');
        decimals -= is_fraction;
    }
    for (; decimals > 0; decimals--) value *= 10;
    return value;
}

static int64_t fen_after(const char *text, const char *front)
{
    return first_figure(between(text, front, "元").text, 2);
}

static int32_t first_day(const char *text)
{
    const char *month = strstr(text, "年"), *day = strstr(text, "月");
    char        iso[64];
    assert_true(month != NULL && day != NULL);
    (void)snprintf(iso, sizeof iso, "%04d-%02d-%02d", (int)first_figure(text, 0),
                   (int)first_figure(month, 0), (int)first_figure(day, 0));
    return days_since_1970_or_zero(day_of_text(iso));
}

static bool says(const char *text, const char *words)
{
    return strstr(text, words) != NULL;
}

/* Sums base × rate in ppm × days for the days from `first` to the one before `end`. A base in
 * figures is those figures. The unpaid interest and the contract's rate are in the sheet. */
static int64_t read_later_interest(const struct sued *x, const char *words, int64_t principal,
                                   int32_t first, int32_t end)
{
    const json_t *rows = json_path_get(x->text, "papers/1/rows");
    const char   *total =
        json_string_value(json_array_get(json_array_get(rows, json_array_size(rows) - 1), 4));
    int64_t sum = 0;
    if (says(words, "按合同约定（"))
        return principal * (end - first) *
               first_figure(between(text_at(x, "papers/1/foot"), "罚息年利率", "%").text, 4);
    for (const char *rest = words; rest != NULL && says(rest, "为基数");
         rest = strstr(rest + 1, "；")) {
        const struct excerpt period = between(rest, "", "计算"),
                             days = between(period.text, "", "以");
        int32_t              from = first, to = end;
        if (says(days.text, "自")) from = first_day(strstr(days.text, "自"));
        if (says(days.text, "止") && first_day(strstr(days.text, "至")) < end)
            to = first_day(strstr(days.text, "至")) + 1;
        for (const char *row = strstr(period.text, "以"); row != NULL && from < to;
             row = strstr(strstr(row, "为基数"), "以")) {
            const struct excerpt base = between(row, "以", "为基数");
            const int64_t        amount = says(base.text, "元")     ? first_figure(base.text, 2)
                                          : says(base.text, "本金") ? principal
                                                                    : fen_after(total, "期内利息");
            sum += amount * first_figure(between(row, "年利率", "%").text, 4) * (to - from);
        }
    }
    return sum;
}

static int64_t read_debt_on(const struct sued *x, int32_t day)
{
    const struct excerpt requests = between(text_at(x, LETTER), "请求事项：", "\n计息标准"),
                         standard = between(text_at(x, LETTER), "计息标准：", "\n"),
                         delay_base = between(standard.text, "加倍部分债务利息以", "为基数"),
                         delay = between(requests.text, "迟延履行期间的", "\n");
    const char          *text = requests.text;
    const int32_t        asked = first_day(strstr(text, "暂计至"));
    const int64_t principal = fen_after(text, "偿还借款本金"),
                  costs = fen_after(text, "实现债权的费用"),
                  damages = fen_after(text, "支付违约金"), interest = fen_after(text, "支付利息（"),
                  total = principal + interest + damages + costs + fen_after(text, "负担诉讼费") +
                          fen_after(delay.text, "利息");
    assert_int_equal(total, fen_after(text, "合计"));
    const struct excerpt clause = between(text, interest > 0 ? "支付利息（" : "支付自", "\n"),
                         later = between(clause.text, interest > 0 ? "此后" : "起的利息，", "\n");
    const int32_t        first = later.text[0] == 0 ? asked
                                 : interest > 0     ? first_day(strstr(clause.text, "暂计至")) + 1
                                                    : first_day(clause.text);
    const int64_t        year = first_figure(between(standard.text, "一年按", "日").text, 0);
    const int64_t overdue = principal + costs + (says(delay_base.text, "违约金") ? damages : 0);
    return total + (read_later_interest(x, later.text, principal, first, day) / (year * 1000000)) +
           (says(delay.text, "按日万分之一点七五") ? overdue * 175 * (day - asked) / 1000000 : 0);
}

/* --- the checks ------------------------------------------------------------------------------- */

static void expect(const struct life *l, bool is_true, const char *what, const char *about)
{
    if (is_true) return;
    printf("%s\n%s\n", text_at(l->x, LETTER), shown_at(l->x->text, "notices"));
    fail_msg("life %u on %s: %s (%s)", lives_n, l->today, what, about);
}

static struct excerpt request_against(const struct life *l, int person)
{
    char front[64];
    (void)snprintf(front, sizeof front, "%s对上述债务", names[person]);
    struct excerpt request = between(text_at(l->x, LETTER), front, "\n");
    if (says(request.text, "；")) *strstr(request.text, "；") = 0;
    return request;
}

static void check_person(const struct life *l, int person)
{
    const char          *letter = text_at(l->x, LETTER), *name = names[person];
    const struct excerpt request = request_against(l, person);
    const bool           is_left = is_respondent(l, person),
                         has_own_limit = l->limits[person] > 0 && !has_paid_limit(l, person);
    char                 warning[64];
    (void)snprintf(warning, sizeof warning, "'%s", name);
    expect(l, says(between(letter, "被申请人：", "执行依据").text, name) == is_left, "respondent",
           name);
    expect(l, says(between(letter, "届满，被申请人", "履行").text, name) == is_left, "facts", name);
    expect(l, says(shown_at(l->x->text, "notices"), warning) == !is_left, "the reviewer", name);
    expect(l,
           says(between(letter, "财产线索：", "\n").text, deposits[person]) ==
               is_personally_liable(l, person),
           "lead", deposits[person]);
    left_out_n += !is_left;
    if (person == BORROWER) return;
    expect(l, (request.text[0] != 0) == is_left, "request", name);
    if (!is_left) return;
    expect(l, says(request.text, "连带") == is_personally_liable(l, person), "personal", name);
    for (int s = 0; s < SECURITIES && !is_personally_liable(l, person); s++)
        expect(l,
               says(request.text, securities[s].name) == (owns(person, s) && still_secures(l, s)),
               "the things with which he answers", name);
    expect(l,
           fen_after(request.text, says(request.text, "尚余") ? "尚余" : "最高额") ==
               (has_own_limit ? 100 * limit_left(l, person) : 0),
           "limit", name);
}

static void check_things(const struct life *l)
{
    const char *letter = text_at(l->x, LETTER);
    for (int s = 0; s < SECURITIES; s++) {
        const char *name = securities[s].name;
        expect(l,
               says(between(letter, "优先受偿的担保物为", "\n").text, name) == still_secures(l, s),
               "priority", name);
        expect(l,
               says(between(letter, "财产线索：", "\n").text, name) ==
                   (still_secures(l, s) && !l->sales[s].is_ruled),
               "lead", name);
        if (exists(l, s) && !still_secures(l, s))
            expect(l, says(shown_at(l->x->text, "notices"), name), "the reviewer", name);
    }
}

static int64_t read_guarantors_debt(const struct life *l)
{
    const char          *letter = text_at(l->x, LETTER);
    const struct excerpt request = request_against(l, GUARANTOR);
    const int64_t limit = fen_after(request.text, says(request.text, "尚余") ? "尚余" : "最高额"),
                  fee = says(request.text, "诉讼费除外") ? fen_after(letter, "负担诉讼费") : 0,
                  owed = read_debt_on(l->x, l->day) - fee;
    if (says(request.text, "暂计为")) return fen_after(request.text, "暂计为");
    return limit > 0 && limit < owed ? limit : owed;
}

static void check_sums(struct life *l)
{
    enum { ROUNDING_FEN = 3 };
    const int32_t              later[] = {0, 1, 2 + (int32_t)below(l, 60), 400};
    struct motion_suit_context m = suit_today(l->x);
    struct loan_debt           debt;
    for (size_t i = 0; i < COUNT_OF(later); i++) {
        char figures[96];
        assert_ok(loan_debt_on_day(m.history, (struct debt_suit_and_party_filter){"S", NULL},
                                   date_of_days(l->day + later[i]), &debt));
        if (debt.stop != NULL) break;
        const int64_t read = read_debt_on(l->x, l->day + later[i]);
        (void)snprintf(figures, sizeof figures, "%" PRId64 " for %" PRId64 " after %d days", read,
                       debt.sums.total, (int)later[i]);
        expect(l, llabs(read - debt.sums.total) <= ROUNDING_FEN, "later debt", figures);
    }
    sums_read_n += debt.stop == NULL;
    assert_ok(loan_debt_on_day(m.history, (struct debt_suit_and_party_filter){"S", ZHOU}, m.today,
                               &debt));
    if (debt.stop == NULL && is_personally_liable(l, GUARANTOR))
        expect(l, read_guarantors_debt(l) == debt.sums.total, "own debt", names[GUARANTOR]);
    assert_ok(keep_why(l->x, &m, GZ_OK, &(struct buf){0}));
}

static void check_application(struct life *l)
{
    compose_motion(l->x, MOTION_ENFORCEMENT, "{}");
    for (int p = 0; p < PEOPLE - !l->has_spouse; p++) check_person(l, p);
    check_things(l);
    check_sums(l);
}

/* Returns whether the money has changed. The debt stays above what can come in. */
static bool take_drawn_step(struct life *l)
{
    int64_t paid = 0;
    for (size_t i = 0; i < l->payments_n; i++) paid += l->payments[i].yuan;
    const int64_t step = paid > 90000 ? 0 : below(l, 10);
    if (step < 2) return reverse_a_payment(l);
    if (step >= 5) return move_sale(l, (int)(step < 8 ? 2 + below(l, 2) : below(l, 2)));
    if (step == 2 && !has_paid_limit(l, GUARANTOR)) pay(l, GUARANTOR, -1, 6000 * (1 + below(l, 2)));
    else pay(l, BORROWER, -1, 301 + below(l, 15000));
    return true;
}

static void a_life(void **state)
{
    struct life  life = draw_life(*state, (draw_seed() + lives_n) * 0x9e3779b97f4a7c15U | 1);
    struct life *l = &life;
    win(l, interest_orders[lives_n++ % COUNT_OF(interest_orders)]);
    check_application(l);
    for (int step = 0; step < STEPS; step++) {
        const unsigned before = what_is_left(l);
        go_to(l, l->day + 1 + (int32_t)below(l, 18));
        if (step % 4 == 0)
            expect(l, why_stale(l->x, MOTION_ENFORCEMENT)[0] == 0, "time is no news", l->x->why);
        if (take_drawn_step(l) || what_is_left(l) != before)
            expect(l, why_stale(l->x, MOTION_ENFORCEMENT)[0] != 0, "news outdates the draft", "");
        check_application(l);
    }
    json_decref(batch_upload_submit(l->x, MOTION_ENFORCEMENT, ""));
}

static void the_lives_were_worth_drawing(void **)
{
    assert_true(sums_read_n > lives_n * STEPS / 2);
    assert_true(left_out_n > 0);
}

/* --- what the lives do not draw --------------------------------------------------------------- */

enum { HOME, SHOP, WORKS, GARAGE };

static void sell(struct life *l, int security, const char *more)
{
    enter(l, enter_received_enforcement_money,
          "{'on':'%s','amount':'500%d','way':'法院执行款','source':'ruling','seized_on':'%s',"
          "'thing':'%s'%s}",
          l->today, security, l->today, securities[security].name, more);
}
#define WHOLE ",'extent':'全部'"

static const char *draft(struct life *l, const char *answers)
{
    static struct excerpt requests;
    compose_motion(l->x, MOTION_ENFORCEMENT, answers);
    requests = between(text_at(l->x, LETTER), "请求事项", "计息标准");
    return requests.text;
}

static void the_papers_own_words_on_priority_follow_the_things(void **state)
{
    struct life l = {.x = *state};
    win(&l, NULL);
    enter(&l, enter_as_older_release,
          "{'priorities':null,'other':'原告对住宅的价款优先受偿；原告对厂房、车位的价款优先受偿'}");
    sell(&l, HOME, WHOLE);
    sell(&l, WORKS, WHOLE);
    assert_says(draft(&l, "{}"), ". 原告对厂房、车位的价款优先受偿；厂房不在本项请求之内；\n");
    sell(&l, GARAGE, WHOLE);
    assert_false(says(draft(&l, "{}"), "优先受偿") || says(draft(&l, "{}"), "沈思近"));
}

static void nobody_is_asked_about_the_priority_in_a_sold_thing(void **state)
{
#define ANSWERS "'priority.S.2':'支持','priority.S.3':'支持','priority.S.4':'不予支持'"
    struct life l = {*state, .has_shop = true, .limits[GUARANTOR] = 9000};
    char        id[64];
    win(&l, NULL);
    enter(&l, enter_as_older_release, "{'priorities':null,'other':''}");
    assert_says(draft(&l, "{'priority.S.1':'支持'," ANSWERS "}"), "担保物为住宅、商铺、厂房；");
    find_id(&l, "住宅", id);
    enter_event(&l, property_entry_enter, "{'event':'sale_ruled','pick':'%s'" WHOLE "}", id);
    assert_says(draft(&l, "{'priority.S.1':'支持'," ANSWERS "}"),
                "住宅（已处置，就尚未发放的价款）");
    find_id(&l, "住宅", id);
    enter_event(&l, enter_manual_loan_event, "{'event':'measure_lifted','pick':'%s'}", id);
    assert_string_not_equal(why_stale(l.x, MOTION_ENFORCEMENT), "");
    pay(&l, GUARANTOR, -1, 9000);
    assert_says(draft(&l, "{" ANSWERS "}"), "周建对上述债务仅以商铺折价");
    assert_says(draft(&l, "{" ANSWERS "}"), "担保物为商铺、厂房；");
    draft(&l, "{'priority.S.2':'不予支持','priority.S.3':'支持','priority.S.4':'支持'}");
    assert_false(says(text_at(l.x, LETTER), ZHOU) || says(text_at(l.x, LETTER), "商铺"));
}

static void one_limit_for_guarantee_and_mortgage_frees_both(void **state)
{
    struct life l = {*state, .has_shop = true, .limits[GUARANTOR] = 7000};
    win(&l, NULL);
    sell(&l, SHOP, ",'extent':'部分'");
    assert_says(draft(&l, "{}"), "周建对上述债务在最高额7,000.00元内承担连带清偿责任；");
    enter(&l, enter_received_enforcement_money,
          "{'on':'%s','amount':'7000','way':'法院执行款','source':'成交 %s 周建：商铺',"
          "'one_limit':'计入'}",
          l.today, l.today);
    draft(&l, "{}");
    assert_false(says(text_at(l.x, LETTER), ZHOU) || says(text_at(l.x, LETTER), "商铺"));
    assert_says(shown_at(l.x->text, "notices"), "周建已付足最高额，未列为被申请人");
}

static void a_limit_on_principal_and_a_bankruptcy_lessen_a_guarantors_debt(void **state)
{
    struct life l = {.x = *state};
    win(&l, NULL);
    enter(&l, enter_judgment, "{'replaces':'%s','reason':'漏填','max_principal.2':'50000'}",
          l.part);
    pay(&l, GUARANTOR, -1, 30000);
    assert_says(draft(&l, "{}"), "承担连带清偿责任，扣除其已经支付的，本金尚余20,000.00元");
    go_to(&l, l.day + 2);
    record_on(l.x->loan, l.today, "loan.status", "'status':'破产受理','party.name':'周建'");
    publish_all(l.x);
    assert_string_not_equal(why_stale(l.x, MOTION_ENFORCEMENT), "");
    assert_says(draft(&l, "{}"), "（其已破产，自2025年5月22日起对其停止计息）");
}

static void interest_that_is_paid_up_to_today_runs_on(void **state)
{
    struct life l = {.x = sued_open(state)};
    court_enters(l.x, "decision", "2025-04-01", ",'result':'mediation'");
    court_enters(l.x, "effective", "2025-04-03", "");
    go_to(&l, days_since_1970_or_zero(day_of_text("2025-07-10")));
    enter(&l, enter_court_settlement,
          "{'principal':'100000','interest':'0','penalty':'0','compound':'0','costs':'0','fee':'0',"
          "'runs':'不再计息','instalments':'2025-04-30 100000','on_default':'其余各期一并到期',"
          "'delay':'不计，另有违约责任','late_rate':'12%%','late_from':'2025-04-01'}");
    pay(&l, BORROWER, -1, 30000);
    assert_says(draft(&l, "{}"), "自2025年7月10日起的逾期利息，以未还本金为基数，按年利率12%");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        SUED_TEST(a_life),
        cmocka_unit_test(the_lives_were_worth_drawing),
        SUED_TEST(the_papers_own_words_on_priority_follow_the_things),
        SUED_TEST(nobody_is_asked_about_the_priority_in_a_sold_thing),
        SUED_TEST(interest_that_is_paid_up_to_today_runs_on),
        SUED_TEST(one_limit_for_guarantee_and_mortgage_frees_both),
        SUED_TEST(a_limit_on_principal_and_a_bankruptcy_lessen_a_guarantors_debt),
    };
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    DEFER(fonts_close) struct fonts *opened = sued_fonts;
    RUN_TESTS(tests);
}
