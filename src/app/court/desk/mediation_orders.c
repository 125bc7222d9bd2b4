#include "app/court/desk/mediation_orders.h"

#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/judgment_draft_pleadings.h"
#include "app/court/filing/settlement_request_filing.h"
#include "app/interest_period_words.h"
#include "base/wiped_buf.h"
#include "litigation/court_fee.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"

/* The template says what each value means. */
struct agreed_terms {
    struct suit_struct_array sums, instalments, rates, bases, payers, others, fee_payers;
    struct money             total, late_sum;
    struct date  counted_until, deducted_until, interest_from, interest_until, late_from;
    struct bytes interest_end, on_default, late_rate, other, periods;
    uint64_t     days, day_base;
    bool         waives_delay, has_rest_day, has_days;

    struct money fee_full, fee_half, fee_more, fee_total, fee_defendants, fee_plaintiff, fee_part;
    bool         is_fee_direct, is_fee_in_instalments;
};
struct mediation_template_data {
    const struct agreed_terms *agreed;
};

#define TERM(...)   DRAFT_FACT(agreed_terms, __VA_ARGS__)
#define ITEMS(name) TERM(LIST, name, .group = &draft_list_item_group)
// clang-format off
static const struct suit_field_schema agreed_term_facts[] = {
    ITEMS(sums), ITEMS(instalments), ITEMS(rates), ITEMS(bases),
    ITEMS(payers), ITEMS(others), ITEMS(fee_payers),
    TERM(MONEY, total), TERM(MONEY, late_sum),
    TERM(DATE, counted_until), TERM(DATE, deducted_until), TERM(DATE, interest_from),
    TERM(DATE, interest_until), TERM(DATE, late_from),
    TERM(TEXT, interest_end), TERM(TEXT, on_default), TERM(TEXT, late_rate), TERM(TEXT, other),
    TERM(TEXT, periods), TERM(NUMBER, days), TERM(NUMBER, day_base),
    TERM(TRUTH, waives_delay), TERM(TRUTH, has_rest_day), TERM(TRUTH, has_days),
    TERM(MONEY, fee_full), TERM(MONEY, fee_half), TERM(MONEY, fee_more), TERM(MONEY, fee_total),
    TERM(MONEY, fee_defendants), TERM(MONEY, fee_plaintiff), TERM(MONEY, fee_part),
    TERM(TRUTH, is_fee_direct), TERM(TRUTH, is_fee_in_instalments),
};
// clang-format on
static const struct suit_object_schema agreed_terms_group =
    DRAFT_GROUP(agreed_terms, agreed_term_facts);
static const struct suit_field_schema mediation_fact_list[] = {
    DRAFT_FACT(mediation_template_data, GROUP, agreed, .group = &agreed_terms_group)};
static const struct suit_object_schema mediation_group =
    DRAFT_GROUP(mediation_template_data, mediation_fact_list);

static void append_item(struct memory_pool *pool, struct suit_struct_array *list,
                        struct draft_list_item item)
{
    DRAFT_APPEND(pool, *list, &item);
}

static void add_dated_sums_to_draft_list(struct memory_pool *pool, struct dated_sums sums,
                                         struct suit_struct_array *out)
{
    POOL_EACH(one, sums)
        append_item(pool, out,
                    (struct draft_list_item){.on = date_of_days(one->day),
                                             .amount = money_of_fen(one->amount)});
}

static void fill_agreed_sums(struct memory_pool *pool, const struct operative_part *p,
                             struct agreed_terms *t)
{
    const struct {
        const char *subject;
        int64_t     amount_fen;
    } sums[] = {{"借款本金", p->sums.principal}, {"利息", p->sums.interest},
                {"罚息", p->sums.penalty},       {"复利", p->sums.compound},
                {"违约金", p->sums.damages},     {"实现债权的费用", p->sums.costs}};
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        if (sums[i].amount_fen > 0)
            append_item(pool, &t->sums,
                        (struct draft_list_item){bytes_str(sums[i].subject),
                                                 .amount = money_of_fen(sums[i].amount_fen)});
    t->total = money_of_fen(awarded_sums_total(p->sums));
    t->counted_until = date_of_days(p->counted_until);
    if (p->deducted_until != 0) t->deducted_until = date_of_days(p->deducted_until);
    t->has_days = p->days_to_pay >= 0;
    t->days = p->days_to_pay > 0 ? (uint64_t)p->days_to_pay : 0;
    add_dated_sums_to_draft_list(pool, p->instalments, &t->instalments);
    POOL_EACH(one, p->instalments) t->has_rest_day |= instalment_due_day(*one) != one->day;
}

static void fill_agreed_interest(struct memory_pool *pool, const struct operative_part *p,
                                 struct agreed_terms *t)
{
    struct undated_interest undated;
    if (!interest_period_words_are_undated(p, pool, &undated))
        t->periods = draft_sanitise_line(pool, interest_period_words_of(p, pool));
    POOL_EACH(a, undated.rates)
        append_item(
            pool, &t->rates,
            (struct draft_list_item){bytes_str(accrual_base_labels[a->base_kind]),
                                     draft_sanitise_line(pool, a->rate_text),
                                     .amount = money_of_fen(interest_period_base(a, p->sums))});
    add_dated_sums_to_draft_list(pool, undated.bases, &t->bases);
    t->day_base = (uint64_t)p->day_base;
    t->interest_from = date_of_days(p->counted_until + 1);
    t->interest_end = bytes_str(interest_end_labels[p->interest_end]);
    if (p->interest_until != 0) t->interest_until = date_of_days(p->interest_until);
}

static void fill_late_payment_terms(struct memory_pool *pool, const struct operative_part *p,
                                    struct agreed_terms *t)
{
    if (p->instalments.n > 1) t->on_default = bytes_str(settlement_missed_instalment_clause(p));
    t->waives_delay = p->delay == DELAY_INTEREST_REPLACED;
    t->late_sum = money_of_fen(p->late_sum > 0 ? p->late_sum : 0);
    t->late_rate = draft_sanitise_line(pool, p->late_rate);
    if (p->late_from != 0) t->late_from = date_of_days(p->late_from);
}

/* LAW 民法典#392, #700. A part that an older release compared was printed without the recourse. */
static bool prints_recourse(const struct case_with_defendants *c, const struct operative_part *p,
                            const struct liable_party *party)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(c, party->party_number);
    const char *role = filed_suit_defendant_role(&suit);
    return (p->is_text_compared || !p->is_compared) && party->liability > LIABLE_NONE &&
           !ancillary_orders_capacity(c, party).is_debtor &&
           (strcmp(role, "guarantor") == 0 || strcmp(role, "owner") == 0);
}

/* Lists the liable parties for the draft mediation statement. The parties with the most direct
 * liability are named as paying the instalments: for example, the guarantors if the borrower is not
 * sued. */
static enum gz_err fill_liable_parties(struct memory_pool                *pool,
                                       const struct case_with_defendants *c,
                                       const struct operative_part *p, struct agreed_terms *t)
{
    enum liability heaviest = LIABLE_NONE;
    POOL_EACH(one, p->liable)
        if (one->liability > heaviest) heaviest = one->liability;
    POOL_EACH(one, p->liable) {
        DEFER(wiped_buf_fini) struct buf clause = {0};
        TRY(liable_party_append_liability_text(*one, &clause));
        if (prints_recourse(c, p, one))
            TRY(buf_add_str(&clause, "，其承担责任后，有权向借款人追偿"));
        const struct draft_list_item party = {
            draft_party_label(pool, c, one->party_number),
            .text = bytes_str(pool_copy_string(pool, buf_bytes(&clause)))};
        const struct draft_list_item sharers = {ancillary_orders_limit_sharers(c, p, one, pool),
                                                .text = BYTES_LIT("共用上述最高额")};
        if (one->liability == heaviest) append_item(pool, &t->payers, party);
        if (one->liability != LIABLE_DEBTOR || one->limit > 0) append_item(pool, &t->others, party);
        if (sharers.what.n > 0) append_item(pool, &t->others, sharers);
        if (ancillary_orders_bears_fee(c, p, one) || heaviest == LIABLE_NONE)
            append_item(pool, &t->fee_payers, party);
    }
    return GZ_OK;
}

/* Fills in the court fee and how the parties have agreed to share it. The fee is halved in a
 * mediated case (LAW 诉讼费用交纳办法#15, #31). If the judge has entered less than that half, the
 * draft omits the fee's calculation. */
static void fill_agreed_fee(const struct case_with_defendants *c, const struct operative_part *p,
                            struct agreed_terms *t)
{
    struct money claimed = {0};
    t->fee_total = money_of_fen(p->fee_total);
    t->fee_defendants = money_of_fen(p->sums.fee);
    t->fee_plaintiff = money_of_fen(p->fee_total - p->sums.fee);
    t->fee_part = money_of_fen(p->fee_part_to_plaintiff);
    t->is_fee_direct = p->is_fee_paid_to_plaintiff;
    t->is_fee_in_instalments = settlement_instalments_total_fen(p) > awarded_sums_total(p->sums);
    if (!input_money_decode(bytes_str(c->decoded.filing.amount), &claimed) ||
        money_fen(claimed) == 0)
        return;
    const struct court_fee fee = court_fee_for_claim_amount(money_fen(claimed));
    if (p->fee_total < fee.halved_fee) return;
    t->fee_full = money_of_fen((int64_t)fee.full_fee);
    t->fee_half = money_of_fen((int64_t)fee.halved_fee);
    t->fee_more = money_of_fen(p->fee_total - (int64_t)fee.halved_fee);
}

enum gz_err mediation_orders_write(const struct case_with_defendants *c,
                                   const struct operative_part *p, struct buf *out)
{
    DEFER(pool_fini) struct memory_pool  pool = {0};
    struct agreed_terms                  t = {.other = draft_sanitise_line(&pool, p->other)};
    const struct mediation_template_data facts = {&t};
    fill_agreed_sums(&pool, p, &t);
    fill_agreed_interest(&pool, p, &t);
    fill_late_payment_terms(&pool, p, &t);
    fill_agreed_fee(c, p, &t);
    TRY(fill_liable_parties(&pool, c, p, &t));
    TRY(pool_check_for_failed_allocation(&pool));
    return decision_draft_write_text(
        c, &(struct decision_draft){"forms/mediation-orders", &mediation_group, .facts = &facts},
        out);
}
