/* Builds histories from seeded sources, without a database. Each loan lends 100,000.00 and is sued.
 * The judgment orders a drawn sum without interest, and its time to pay has not run out. So the
 * debt is that sum less the transfers that stand, in whichever order staff have entered them. */
#include "app/litigation/history/acts/loan_sources.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/loan/loan_calculation_input.h"
#include "app/record/entered_source.h"
#include "base/wiped_buf.h"
#include "check.h"
#include "host/json_ref.h"
#include "litigation/suit_draft_state.h"
#include "quoted_json.h"

#define BORROWER "379999198307262646"

enum { SEEDS = 300, TRANSFERS_MAX = 6, FEN_PER_STEP = 1000000 };

struct drawn_loan {
    unsigned                seed;
    const char             *suit;
    int32_t                 effective_on, today;
    int64_t                 ordered;
    struct dated_sum        transfers[TRANSFERS_MAX]; /* those that were not taken back */
    size_t                  transfers_n;
    struct loan_facts       facts;
    struct loan_calc_input  input;
    struct loan_calc_result calculation;
    struct loan_sources     sources;
    struct buf              given, memory;
    struct memory_pool      pool;
};

static void drawn_loan_fini(struct drawn_loan *d)
{
    loan_sources_fini(&d->sources);
    loan_facts_fini(&d->facts);
    buf_fini(&d->given);
    wiped_buf_fini(&d->memory);
    pool_fini(&d->pool);
}

static int32_t below(struct drawn_loan *d, int32_t end)
{
    return rand_r(&d->seed) % end;
}

static struct iso_date_text text_of_day(int32_t day)
{
    return iso_date_text_of(date_of_days(day));
}

static struct bytes keep(struct drawn_loan *d, const char *text)
{
    return bytes_str(pool_copy_string(&d->pool, bytes_str(text)));
}

/* The fields are the members of a JSON object, with ' for ". Returns the evidence number. */
[[gnu::format(printf, 4, 5)]] static const char *add_record(struct drawn_loan *d, const char *kind,
                                                            int32_t day, const char *format, ...)
{
    char    own[600], text[800], id[32];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(own, sizeof own, format, arguments);
    va_end(arguments);
    (void)snprintf(text, sizeof text, "{'contract_no':'HT-1','occurred_at':'%sT10:00:00+08:00',%s}",
                   text_of_day(day).text, own);
    (void)snprintf(id, sizeof id, "R%04zu", d->facts.rows.records_n);
    DEFER(json_unref) json_t *fields = json_quoted(text);
    struct voucher_record r = {keep(d, id), bytes_str(kind), .source = BYTES_LIT(ENTERED_SOURCE)};
    const char           *name;
    json_t               *value;
    r.fields = pool_alloc(&d->pool, json_object_size(fields) * sizeof *r.fields);
    assert_non_null(r.fields);
    json_object_foreach(fields, name, value) {
        char *list = json_is_array(value) ? json_dumps(value, JSON_COMPACT) : NULL;
        r.fields[r.fields_n++] = (struct voucher_field){
            keep(d, name), .text = keep(d, list != NULL ? list : json_string_value(value))};
        free(list);
    }
    assert_ok(loan_facts_append_planned(&d->facts, &r, 1));
    return (const char *)r.id.p;
}

static void draw_transfers(struct drawn_loan *d)
{
    for (int32_t n = below(d, TRANSFERS_MAX + 1); n > 0; n--) {
        const struct dated_sum t = {d->effective_on + 1 + below(d, d->today - d->effective_on),
                                    (int64_t)(1 + below(d, 4)) * FEN_PER_STEP};
        const char            *record = add_record(
            d, JUDGMENT_KIND, d->today,
            "'event':'transfer','suit':'%s','day':'%s','amount':'%lld.00','way':'法院执行款'",
            d->suit, text_of_day(t.day).text, (long long)t.amount / 100);
        if (below(d, 4) > 0) d->transfers[d->transfers_n++] = t;
        else
            add_record(d, JUDGMENT_KIND, d->today, "'event':'taken_back','suit':'%s','about':'%s'",
                       d->suit, record);
    }
}

static void draw_records(struct drawn_loan *d)
{
    const int32_t lent = (int32_t)date_to_days((struct date){2024, 3, 1});
    const int32_t filed = lent + 120 + below(d, 200), decided = filed + 30 + below(d, 100);
    d->effective_on = decided + 16 + below(d, 20);
    d->today = d->effective_on + 1 + below(d, 80);
    d->ordered = (int64_t)(1 + below(d, 10)) * FEN_PER_STEP;
    add_record(
        d, "loan.contract", lent,
        "'borrower.name':'林晓岚','borrower.id_type':'居民身份证','borrower.id_number':'" BORROWER
        "',"
        "'amount':'100000.00','rate':'3.6','term.start':'2024-03-01',"
        "'term.end':'2024-06-03','repayment_method':'利随本清'");
    add_record(d, "loan.drawdown", lent,
               "'note_no':'JJ-1','amount':'100000.00','rate':'3.6','term.end':'2024-06-03'");
    add_record(d, ENTERED_KIND, filed,
               "'event':'filed','suit':'%s','parties':'" BORROWER "','notes':'JJ-1'", d->suit);
    add_record(d, ENTERED_KIND, decided, "'event':'decided','suit':'%s','days':'90'", d->suit);
    add_record(d, ENTERED_KIND, d->effective_on, "'event':'effective','suit':'%s'", d->suit);
    add_record(d, JUDGMENT_KIND, d->effective_on,
               "'event':'part','suit':'%s','paper':'民事判决书','instance':'一审','day':'%s',"
               "'principal':'%lld.00','counted_until':'%s','days':'90','not_due':'0.00',"
               "'liable':[{'key':'" BORROWER "','part':'debtor'}]",
               d->suit, text_of_day(decided).text, (long long)d->ordered / 100,
               text_of_day(filed).text);
    draw_transfers(d);
}

/* Staff have handed the suit in, and nobody knows in which version. */
static enum gz_err read_unknown_claim(const struct loan_sources *, const char *,
                                      const struct claim_papers **out)
{
    static const struct claim_papers unknown = {.is_unknown = true};
    *out = &unknown;
    return GZ_OK;
}

/* Half of the suits were drafted here, and ask the court to freeze a flat. */
static void draw_loan(struct drawn_loan *d, unsigned seed)
{
    static struct requested_thing flat;
    static struct suit_sources    drafted = {"S1", .requests = {&flat, 1}};
    struct loan_sources          *s = &d->sources;
    const char                   *why;
    flat.name = BYTES_LIT("望江路8号房产");
    d->seed = seed;
    d->suit = seed % 2 == 0 ? drafted.reference : ENTERED_SUIT_FRONT "1";
    draw_records(d);
    d->input.day = date_of_days(d->today);
    assert_ok(loan_calc_input_from_records(&d->facts, suit_settings_interest_rules(NULL, &d->facts),
                                           &d->given, &d->input));
    assert_ok(loan_calculate_claim(&d->input, &d->memory, &d->calculation, &why));
    *s = (struct loan_sources){&d->facts,
                               NULL,
                               &d->input,
                               &d->calculation,
                               .open_day = d->today,
                               .read_claim = read_unknown_claim};
    s->suits = (typeof(s->suits)){&drafted, seed % 2 == 0};
    assert_ok(manual_entries_read(NULL, &d->facts, &s->entries));
    assert_ok(suit_compose_obligations(&d->facts, NULL, NULL, (struct suit_staff_input){0},
                                       &s->obligations));
}

static int64_t expected_debt(const struct drawn_loan *d, int32_t day)
{
    int64_t rest = d->ordered;
    for (size_t i = 0; i < d->transfers_n; i++)
        if (d->transfers[i].day <= day) rest -= d->transfers[i].amount;
    return rest > 0 ? rest : 0;
}

static int32_t expected_day_of_payment(const struct drawn_loan *d)
{
    for (int32_t day = d->effective_on; day <= d->today; day++)
        if (expected_debt(d, day) == 0) return day;
    return 0;
}

static int64_t judged_debt(const struct loan_history *h, int32_t day)
{
    struct loan_debt debt;
    assert_ok(
        loan_debt_on_day(h, (struct debt_suit_and_party_filter){0}, date_of_days(day), &debt));
    return debt.basis == DEBT_JUDGMENT ? debt.sums.total : -1;
}

static bool has_settled_note(const struct loan_history *h)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_SETTLED) return true;
    return false;
}

#define EXPECT(got, expected) expect(seed, #got, got, expected)
static void expect(unsigned seed, const char *what, int64_t got, int64_t expected)
{
    if (got != expected)
        fail_msg("seed %u: %s is %lld, not %lld", seed, what, (long long)got, (long long)expected);
}

static void the_debt_is_the_orders_less_the_standing_transfers(void **)
{
    unsigned paid = 0;
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        DEFER(drawn_loan_fini) struct drawn_loan      d = {0};
        DEFER(loan_history_free) struct loan_history *h = NULL;
        draw_loan(&d, seed);
        assert_ok(loan_history_of_sources(&d.sources, &h));
        const struct suit_in_history *suit = loan_history_suit_by_reference(h, d.suit);
        const int32_t                 paid_on = expected_day_of_payment(&d);
        for (int32_t day = d.today; day >= d.effective_on; day -= 7)
            EXPECT(judged_debt(h, day), expected_debt(&d, day));
        EXPECT(days_since_1970_or_zero(suit->paid_on), paid_on);
        EXPECT(has_settled_note(h), paid_on != 0);
        EXPECT((int64_t)case_property_rows(h).n, (int64_t)d.sources.suits.n);
        paid += paid_on != 0;
    }
    assert_in_range(paid, SEEDS / 5, SEEDS * 4 / 5);
}

static void a_second_pass_and_the_cache_give_the_same(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        DEFER(drawn_loan_fini) struct drawn_loan      d = {0};
        DEFER(loan_history_free) struct loan_history *first = NULL, *second = NULL, *cached = NULL;
        draw_loan(&d, seed);
        assert_ok(loan_history_of_sources(&d.sources, &first));
        assert_ok(loan_history_of_sources(&d.sources, &second));
        DEFER(json_unref) json_t *a = loan_history_encode(first), *b = loan_history_encode(second);
        EXPECT(json_equal(a, b), true);
        assert_ok(loan_history_decode(a, &cached));
        EXPECT(judged_debt(cached, d.today), expected_debt(&d, d.today));
    }
}

static void a_closed_intake_stops_only_an_open_debt(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        DEFER(drawn_loan_fini) struct drawn_loan      d = {0};
        DEFER(loan_history_free) struct loan_history *h = NULL;
        draw_loan(&d, seed);
        d.sources.is_intake_closed = true;
        d.sources.intake_closed_on = date_of_days(d.effective_on);
        assert_ok(loan_history_of_sources(&d.sources, &h));
        EXPECT(judged_debt(h, d.today), expected_debt(&d, d.today) > 0 ? -1 : 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_debt_is_the_orders_less_the_standing_transfers),
        cmocka_unit_test(a_second_pass_and_the_cache_give_the_same),
        cmocka_unit_test(a_closed_intake_stops_only_an_open_debt)};
    RUN_TESTS(tests);
}
