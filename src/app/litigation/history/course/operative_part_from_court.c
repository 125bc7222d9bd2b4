#include "app/litigation/history/course/operative_part_from_court.h"

#include "app/operative_part_fields.h"
#include "base/chinese_date.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/contract_interest.h"

/* --- comparing the court's operative part with the one that staff have entered ---------------- */

bool court_operative_part_is_in_state(const struct suit_in_history   *suit,
                                      enum court_operative_part_state state)
{
    return suit->built->court_part != NULL && suit->built->court_part->state == state;
}

const char *court_operative_part_file_digest(const struct suit_in_history *suit)
{
    const bool is_seen = court_operative_part_is_in_state(suit, COURT_PART_READY) ||
                         court_operative_part_is_in_state(suit, COURT_PART_UNUSABLE);
    return is_seen ? suit->built->court_part->digest : "";
}

const struct operative_part *court_operative_part_if_ready(const struct suit_in_history *suit)
{
    return court_operative_part_is_in_state(suit, COURT_PART_READY) ? &suit->built->court_part->part
                                                                    : NULL;
}

const char *court_operative_part_digest(const struct suit_in_history *suit)
{
    return court_operative_part_has_unseen_warning(suit, NULL)
               ? suit->built->court_part->warned_digest
               : court_operative_part_file_digest(suit);
}

bool court_operative_part_has_unseen_warning(const struct suit_in_history *suit,
                                             const struct judgment_entry  *entry)
{
    const char *warned =
        suit->built->court_part == NULL ? "" : suit->built->court_part->warned_digest;
    return warned[0] != 0 && (entry == NULL || strcmp(entry->court_file_digest, warned) != 0);
}

const struct operative_part *court_operative_part_with_sums_of(const struct suit_in_history *suit,
                                                               const struct operative_part  *own)
{
    const struct operative_part *court = court_operative_part_if_ready(suit);
    const bool is_same = court != NULL && court->counted_until == own->counted_until &&
                         court->sums.principal == own->sums.principal &&
                         awarded_sums_total(court->sums) == awarded_sums_total(own->sums);
    return is_same ? court : NULL;
}

const struct court_operative_part *court_operative_part_to_prefill(
    const struct suit_in_history *suit)
{
    return court_operative_part_is_in_state(suit, COURT_PART_READY) && suit->part_due_on.year != 0
               ? suit->built->court_part
               : NULL;
}

static enum gz_err describe_sum_difference(const char *label, int64_t court_fen,
                                           int64_t entered_fen, struct buf *out)
{
    if (court_fen == entered_fen) return GZ_OK;
    TRY(buf_add_all(out, label, "：法院为 "));
    TRY(money_add_grouped(money_of_fen(court_fen), out));
    TRY(buf_add_str(out, " 元，本行登记为 "));
    TRY(money_add_grouped(money_of_fen(entered_fen), out));
    return buf_add_str(out, " 元。");
}

static enum gz_err describe_day_difference(const char *label, int32_t court_day,
                                           int32_t entered_day, struct buf *out)
{
    if (court_day == entered_day) return GZ_OK;
    return buf_addf(out, "%s：法院为%s，本行登记为%s。", label,
                    court_day == 0 ? "未写明" : date_in_chinese(date_of_days(court_day)).text,
                    entered_day == 0 ? "未写明" : date_in_chinese(date_of_days(entered_day)).text);
}

/* The bank gives a lump in the court's penalty interest the split of its claim. */
static struct operative_part with_lump_split_as_entered(struct operative_part court,
                                                        struct awarded_sums   entered)
{
    if (court.sums.interest == 0) contract_interest_split_lump(entered, &court);
    return court;
}

static enum gz_err describe_awarded_sum_differences(const struct suit_in_history *suit,
                                                    struct buf                   *out)
{
    const struct operative_part split =
        with_lump_split_as_entered(suit->built->court_part->part, suit->part->sums);
    const struct operative_part *court = &split, *entered = suit->part;
    POOL_EACH(f, operative_part_fields)
        if (f->section == SECTION_SUMS)
            TRY(describe_sum_difference(f->form.label, operative_part_field_number(f, court),
                                        operative_part_field_number(f, entered), out));
    if (court->not_due >= 0)
        TRY(describe_sum_difference("未到期本金", court->not_due,
                                    entered->not_due < 0 ? 0 : entered->not_due, out));
    TRY(describe_sum_difference("被告向本行支付的诉讼费", court->sums.fee, entered->sums.fee, out));
    TRY(describe_sum_difference("本行负担的诉讼费", court->own_fee,
                                entered->own_fee < 0 ? 0 : entered->own_fee, out));
    TRY(describe_sum_difference("逾期违约金", suit->built->court_part->terms.late.fixed_amount,
                                suit->judged.terms.late.fixed_amount, out));
    return describe_day_difference("计息截止日", court->counted_until, entered->counted_until, out);
}

static bool is_same_rate(struct judgment_rate a, struct judgment_rate b)
{
    return a.fixed_rate == b.fixed_rate && a.term == b.term &&
           a.lpr_multiple_ppm == b.lpr_multiple_ppm &&
           (a.term == LPR_NONE || a.ceiling == b.ceiling);
}

static bool are_dated_sums_equal(const struct dated_sum *a, size_t a_n, const struct dated_sum *b,
                                 size_t b_n)
{
    for (size_t i = 0; a_n == b_n && i < a_n; i++)
        if (a[i].day != b[i].day || a[i].amount != b[i].amount) return false;
    return a_n == b_n;
}

/* The rows of one kind that run on a day, and the awarded sum of that kind. */
struct running_rows {
    struct interest_stages stages;
    int64_t                whole;
};

static int64_t base_at_rate(struct running_rows rows, struct judgment_rate rate)
{
    int64_t sum = 0;
    POOL_EACH(stage, rows.stages)
        if (is_same_rate(stage->rate, rate)) sum += stage->base < 0 ? rows.whole : stage->base;
    return sum;
}

/* Where the court names no higher principal, the bank adds the deducted payments to it. */
static bool has_same_base_at_rate(struct running_rows court, struct running_rows entered,
                                  struct judgment_rate rate)
{
    const int64_t a = base_at_rate(court, rate), b = base_at_rate(entered, rate);
    if (rate.fixed_rate == 0 && rate.term == LPR_NONE) return true;
    return a == b || (a == court.whole && b >= entered.whole && b > 0);
}

static bool has_same_rows(struct running_rows court, struct running_rows entered)
{
    bool is_same = true;
    POOL_EACH(stage, court.stages) is_same &= has_same_base_at_rate(court, entered, stage->rate);
    POOL_EACH(stage, entered.stages) is_same &= has_same_base_at_rate(court, entered, stage->rate);
    return is_same || court.whole == 0;
}

static struct running_rows rows_on_day(const struct judgment_debt_terms *t,
                                       enum judgment_debt_component component, int32_t day)
{
    const struct interest_stages all =
        component == OWED_PRINCIPAL ? t->on_principal : t->on_interest;
    return (struct running_rows){interest_stages_of_day(all, day), t->awarded[component]};
}

static bool is_same_interest_on_day(const struct judgment_debt_terms *court,
                                    const struct judgment_debt_terms *entered, int32_t day)
{
    return has_same_rows(rows_on_day(court, OWED_PRINCIPAL, day),
                         rows_on_day(entered, OWED_PRINCIPAL, day)) &&
           has_same_rows(rows_on_day(court, OWED_INTEREST, day),
                         rows_on_day(entered, OWED_INTEREST, day));
}

static bool has_same_stages(const struct judgment_debt_terms *court,
                            const struct judgment_debt_terms *entered)
{
    const struct interest_stages lists[] = {court->on_principal, court->on_interest,
                                            entered->on_principal, entered->on_interest};
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        POOL_EACH(stage, lists[i])
            if (!is_same_interest_on_day(court, entered, stage->from)) return false;
    return true;
}

static bool leaves_values_to_contract(const struct operative_part *p)
{
    POOL_EACH(row, p->periods)
        if (row->source != RATE_IS_NAMED || interest_period_first_day(row, p->counted_until) == 0)
            return true;
    return false;
}

/* Whether an entered row is the court's, or a piece of it with the contract's values. */
static bool is_piece_of(const struct interest_period *entered, const struct interest_period *row,
                        struct interest_periods court)
{
    const int32_t next = interest_period_next_day(court, row);
    return entered->base_kind == row->base_kind &&
           strcmp(entered->rate_text, row->rate_text) == 0 && entered->from >= row->from &&
           (next == 0 || entered->from < next) &&
           (row->base == INTEREST_BASE_UNPAID || entered->base == row->base);
}

bool operative_part_follows_periods(struct interest_periods court, struct interest_periods entered)
{
    POOL_EACH(row, court) {
        bool is_begun = false;
        POOL_EACH(piece, entered)
            is_begun |=
                is_piece_of(piece, row, court) && (row->from == 0 || piece->from == row->from);
        if (!is_begun) return false;
    }
    POOL_EACH(piece, entered) {
        bool is_ordered = false;
        POOL_EACH(row, court) is_ordered |= is_piece_of(piece, row, court);
        if (!is_ordered) return false;
    }
    return true;
}

/* The court may give in figures what an officer has left to the contract. */
static bool repeats_entered_contract(const struct suit_in_history *suit)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct judged_contract       *entered = &suit->judged.contract;
    if (entered->claim == NULL) return false;
    const struct continuation     c = {&suit->built->court_part->part, entered->judged,
                                       .complaint = entered->claim->notes};
    const struct continued_claim *court = continued_claim_make(&c, &pool);
    return court != NULL && court->ceiling == entered->claim->ceiling &&
           (court->has_compound == entered->claim->has_compound ||
            entered->judged.sums.interest == 0);
}

static bool awards_same_interest(const struct suit_in_history *suit)
{
    const struct operative_part      *court = &suit->built->court_part->part, *entered = suit->part;
    const struct judgment_debt_terms *a = &suit->built->court_part->terms, *b = &suit->judged.terms;
    return (leaves_values_to_contract(court)
                ? operative_part_follows_periods(court->periods, entered->periods)
                : has_same_stages(a, b) || repeats_entered_contract(suit)) &&
           (court->periods.n == 0 || a->day_base == b->day_base) &&
           court->interest_end == entered->interest_end && a->interest_until == b->interest_until;
}

/* An entry that states no priorities differs only if the court refuses one. */
static bool grants_same_priorities(const struct operative_part *court,
                                   const struct operative_part *entered)
{
    POOL_EACH(one, court->priorities)
        if (one->is_granted !=
            (entered->priorities.n == 0 || operative_part_grants_priority(entered, one->item)))
            return false;
    return true;
}

static enum gz_err describe_judgment_term_differences(const struct suit_in_history *suit,
                                                      struct buf                   *out)
{
    const struct operative_part      *court = &suit->built->court_part->part, *entered = suit->part;
    const struct judgment_debt_terms *a = &suit->built->court_part->terms, *b = &suit->judged.terms;
    const struct {
        const char *name;
        bool        is_same;
    } terms[] = {
        {"文书类型", court->document_kind == entered->document_kind},
        {"后续利息", awards_same_interest(suit)},
        /* Skip a payment period that the court's docket has overridden, because that conflict is
         * reported separately. */
        {"履行天数", court->days_to_pay < 0 || entered->days_to_pay < 0 ||
                         court->days_to_pay == entered->days_to_pay || suit->are_days_overruled},
        {"分期",
         are_dated_sums_equal(a->instalments, a->instalments_n, b->instalments, b->instalments_n)},
        {"任一期未付的后果", a->instalments_n < 2 || a->is_accelerated == b->is_accelerated},
        {"逾期责任", a->has_delay == b->has_delay && a->late.from == b->late.from &&
                         is_same_rate(a->late.rate, b->late.rate)},
        {"优先受偿权", grants_same_priorities(court, entered)},
        {"实现担保的顺序", court->is_collateral_first == entered->is_collateral_first},
        /* An officer may read these two from the paper where the court's data are silent. */
        {"诉讼费的负担人", !court->is_fee_on_debtors_only || entered->is_fee_on_debtors_only},
        {"最高额的适用", !court->is_limit_shared || entered->is_limit_shared},
        {"另有判项", court->further_orders[0] == 0 || entered->further_orders[0] != 0},
        {"其他判项", strcmp(court->other, entered->other) == 0}};
    for (size_t i = 0; i < COUNT_OF(terms); i++)
        if (!terms[i].is_same) TRY(buf_add_all(out, terms[i].name, "与法院的判项不同。"));
    return GZ_OK;
}

static enum gz_err describe_liability_difference(const char                  *party_name,
                                                 const struct liable_party   *court,
                                                 const struct operative_part *staff_part,
                                                 struct buf                  *out)
{
    struct liable_party entered = {0};
    POOL_EACH(one, staff_part->liable)
        if (strcmp(one->key, court->key) == 0) entered = *one;
    if (entered.liability != court->liability)
        return buf_add_all(out, party_name, "的责任：法院为“", liability_labels[court->liability],
                           "”，本行", entered.liability == LIABLE_UNNAMED ? "未登记" : "登记为“",
                           liability_labels[entered.liability],
                           entered.liability == LIABLE_UNNAMED ? "。" : "”。");
    if (entered.limit == court->limit && entered.is_principal_limit == court->is_principal_limit)
        return GZ_OK;
    return buf_add_all(out, party_name, "的最高额与法院的判项不同。");
}

enum gz_err operative_part_describe_differences(const struct loan_history    *h,
                                                const struct suit_in_history *suit, struct buf *out)
{
    TRY(describe_awarded_sum_differences(suit, out));
    TRY(describe_judgment_term_differences(suit, out));
    POOL_EACH(one, suit->built->court_part->part.liable)
        TRY(describe_liability_difference(loan_history_party_by_key(h, one->key)->label, one,
                                          suit->part, out));
    POOL_EACH(one, suit->part->liable) {
        bool is_named = one->liability == LIABLE_NONE;
        POOL_EACH(other, suit->built->court_part->part.liable)
            is_named |= strcmp(other->key, one->key) == 0;
        if (!is_named)
            TRY(buf_add_all(out, "法院的判项未涉及", loan_history_party_by_key(h, one->key)->label,
                            "，本行登记其承担责任。"));
    }
    return GZ_OK;
}
