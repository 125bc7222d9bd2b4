#include "app/litigation/motion/kinds/enforcement_calculation_sheet.h"

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/litigation/judged/enforcement_requests.h"
#include "app/litigation/motion/kinds/enforcement_rates.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/debt_calculation_steps.h"

/* --- rows of the calculation sheet ------------------------------------------------------------ */

struct calculation_sheet {
    json_t *rows;
    size_t  numbered_rows_n;
    int     days_per_year;
    int64_t rounding; /* the fen that the rows so far lack */
};
struct calculation_sheet_row {
    const char  *item;
    /* The days that the row covers, counted from 1970; 0 if none. A payment's row has only
     * first_day. */
    int32_t      first_day, last_day;
    struct bytes formula;
    int64_t      amount;
    /* True if the row is a total of the rows above it, and so gets no number. */
    bool         is_subtotal;
};

static enum gz_err add_sheet_row(struct calculation_sheet *s, struct calculation_sheet_row r)
{
    const struct formatted_amount_or_date first =
        format_date_for_display(date_of_days(r.first_day));
    const struct formatted_amount_or_date last = format_date_for_display(date_of_days(r.last_day));
    const struct formatted_amount_or_date yuan =
        format_yuan_for_display(money_of_fen(r.amount < 0 ? -r.amount : r.amount));
    if (r.amount == 0 && !r.is_subtotal) return GZ_OK;
    s->numbered_rows_n += !r.is_subtotal;
    return json_append(
        s->rows,
        json_pack("[o, s, o, o, o, s+]",
                  r.is_subtotal ? json_string("") : json_sprintf("%zu", s->numbered_rows_n), r.item,
                  r.last_day != 0 ? json_sprintf("%s至%s", first.text, last.text)
                                  : json_string(r.first_day != 0 ? first.text : ""),
                  r.last_day != 0 ? json_sprintf("%d", (int)(r.last_day + 1 - r.first_day))
                                  : json_string(""),
                  json_of_bytes(r.formula), r.amount < 0 ? "-" : "", yuan.text));
}

static enum gz_err add_rows_for_awarded_sums(struct calculation_sheet           *s,
                                             const struct judgment_debt_summary *debt)
{
    const struct labelled_awarded_sums items = label_awarded_sums(debt->operative_part->sums);
    DEFER(buf_fini) struct buf         source = {0};
    TRY(later_papers_are_open(debt->suit) ? buf_add_str(&source, "暂按补正或变更前的判项列示")
                                          : buf_add_all(&source, debt->paper_name, "确定"));
    for (size_t i = 0; i < COUNT_OF(items.all); i++)
        TRY(add_sheet_row(s, (struct calculation_sheet_row){items.all[i].name,
                                                            .formula = buf_bytes(&source),
                                                            .amount = items.all[i].amount}));
    return add_sheet_row(
        s, (struct calculation_sheet_row){"小计", .amount = items.total, .is_subtotal = true});
}

/* The decision names no sum of this interest, so the rows say who calculated it. */
static enum gz_err add_rows_for_calculated_sums(struct calculation_sheet           *s,
                                                const struct judgment_debt_summary *debt)
{
    const struct judged_sums           judged = debt->suit->judged.contract.judged;
    const struct labelled_awarded_sums items =
        label_awarded_sums((struct awarded_sums){.interest = judged.sums.interest,
                                                 .penalty = judged.sums.penalty,
                                                 .compound = judged.sums.compound});
    DEFER(buf_fini) struct buf source = {0};
    if (!judged.has_interest_of_claim) return GZ_OK;
    TRY(append_prefixed_date("申请人按合同计算至", judged.day,
                             debt->claim.is_on_books ? "，见起诉时的《欠款明细》"
                                                     : "，算式见起诉时的《利息计算表》",
                             &source));
    for (size_t i = 0; i < COUNT_OF(items.all); i++)
        TRY(add_sheet_row(s, (struct calculation_sheet_row){items.all[i].name,
                                                            .formula = buf_bytes(&source),
                                                            .amount = items.all[i].amount}));
    return GZ_OK;
}

static enum gz_err format_interest_formula(const struct debt_calculation_step *step,
                                           struct debt_interest_period period, struct buf *out)
{
    char          text[RATE_TEXT_SIZE];
    const int64_t rate =
        step->kind == DEBT_STEP_DELAY_INTEREST ? period.rate * (RATE_WHOLE / PPM) : period.rate;
    TRY(money_add_grouped(money_of_fen(period.base), out));
    return buf_addf(out, "×%s%%×%d", rate_format_as_percent(rate, text),
                    (int)(period.last + 1 - period.first));
}

static enum gz_err add_interest_row(struct calculation_sheet           *s,
                                    const struct debt_calculation_step *step, const char *item)
{
    DEFER(wiped_buf_fini) struct buf formula = {0};
    struct calculation_sheet_row     row = {item, .amount = step->amount};
    const bool is_yearly = step->kind != DEBT_STEP_DELAY_INTEREST && step->interest_periods.n > 0;
    const bool has_brackets = is_yearly && step->interest_periods.n > 1;
    if (step->note != NULL) TRY(buf_add_all(&formula, "借据", step->note, "："));
    TRY(buf_add_str(&formula, step->interest_periods.n == 0 ? "调解书约定"
                              : has_brackets                ? "（"
                                                            : ""));
    POOL_EACH(term, step->interest_periods) {
        TRY(buf_add_str(&formula, term == step->interest_periods.all ? "" : "＋"));
        TRY(format_interest_formula(step, *term, &formula));
        if (row.first_day == 0 || term->first < row.first_day) row.first_day = term->first;
        if (term->last > row.last_day) row.last_day = term->last;
    }
    const int year = step->note != NULL ? step->year_days : s->days_per_year;
    if (is_yearly) TRY(buf_addf(&formula, "%s÷%d", has_brackets ? "）" : "", year));
    if (year != s->days_per_year && step->kind == DEBT_STEP_NOTE_INTEREST && year % 12 == 0)
        TRY(buf_addf(&formula, "（按月计息，该期%d天）", year / 12));
    row.formula = buf_bytes(&formula);
    return add_sheet_row(s, row);
}

/* Appends the balances that are not zero, in the order in which a payment clears them. */
static enum gz_err describe_balances(const char *prefix, const int64_t balances[OWED_BALANCES],
                                     struct buf *out)
{
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        if (balances[i] == 0) continue;
        TRY(buf_add_str(out, out->n == 0 ? prefix : "、"));
        TRY(append_prefixed_yuan(confirmed_balance_components[i].label, balances[i], out));
    }
    return GZ_OK;
}

static enum gz_err add_row_with_split(struct calculation_sheet           *s,
                                      const struct debt_calculation_step *step, const char *item,
                                      int64_t amount)
{
    DEFER(wiped_buf_fini) struct buf split = {0};
    TRY(describe_balances("抵", step->split, &split));
    return add_sheet_row(
        s, (struct calculation_sheet_row){item, step->day, .formula = buf_bytes(&split), amount});
}

static enum gz_err add_calculation_step_row(struct calculation_sheet           *s,
                                            const struct debt_calculation_step *step)
{
    switch (step->kind) {
    case DEBT_STEP_FIXED_LATE_PENALTY: return add_interest_row(s, step, "逾期违约金");
    case DEBT_STEP_ORDINARY_INTEREST: return add_interest_row(s, step, "一般债务利息");
    case DEBT_STEP_NOTE_INTEREST: return add_interest_row(s, step, "利息");
    case DEBT_STEP_NOTE_PENALTY: return add_interest_row(s, step, "罚息");
    case DEBT_STEP_NOTE_COMPOUND: return add_interest_row(s, step, "复利");
    case DEBT_STEP_DELAY_INTEREST: return add_interest_row(s, step, "加倍部分利息");
    case DEBT_STEP_ACCRUED_LATE_PENALTY: return add_interest_row(s, step, "逾期利息");
    case DEBT_STEP_PAYMENT: return add_row_with_split(s, step, "已付款", -step->amount);
    case DEBT_STEP_FEE_CHANGE:
        return add_row_with_split(
            s, step, step->amount < 0 ? "法院已退的诉讼费" : "法院未退的诉讼费", step->amount);
    case DEBT_STEP_OUTLAY_CHANGE:
        return add_sheet_row(
            s, (struct calculation_sheet_row){
                   step->amount < 0 ? "已退还的垫付费用" : "执行中垫付的费用", step->day,
                   .formula = bytes_str(step->amount < 0 ? "" : "不计利息"), step->amount});
    case DEBT_STEP_WHOLE_MONTH:
        return add_sheet_row(
            s, (struct calculation_sheet_row){
                   "按月计息的差额",
                   .formula = BYTES_LIT("上列利息的最后一期按日计算，该期届满后按月计算"),
                   step->amount});
    case DEBT_STEP_ROUNDING: s->rounding += step->amount; break;
    case DEBT_STEP_RESTART: break; /* add_balance_rows */
    }
    return GZ_OK;
}

/* Each row is rounded by itself, so that it can be recalculated. The contract rounds otherwise. */
static enum gz_err add_rounding_row(struct calculation_sheet *s)
{
    const int64_t amount = s->rounding;
    s->rounding = 0;
    return add_sheet_row(s, (struct calculation_sheet_row){
                                "尾差", .formula = BYTES_LIT("各行分别四舍五入所致"), amount});
}

static enum gz_err add_balance_rows(struct calculation_sheet *s, const struct motion_builder *d,
                                    const struct debt_calculation_step *step)
{
    DEFER(wiped_buf_fini) struct buf parts = {0};
    struct confirmed_balance         b = *d->debt.suit->judged.balance;
    POOL_EACH(e, d->debt.suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        const struct confirmed_balance one = confirmed_balance_of_entry(d->debt.suit, e);
        if (one.approval != NULL && one.restart.day == step->day) b = one;
    }
    TRY(add_rounding_row(s));
    if (json_array_size(s->rows) > 0)
        TRY(add_sheet_row(
            s, (struct calculation_sheet_row){"核定调整", step->day,
                                              .formula = bytes_str(b.entry->entered.reason),
                                              .amount = step->amount}));
    /* The account of fees has taken refunds off the stated sums, and added outlays. */
    POOL_EACH(r, d->debt.suit->judged.terms.restarts)
        for (size_t i = 0; r->day == step->day && i < OWED_BALANCES; i++) {
            b.total += r->balances[i] - b.restart.balances[i];
            b.restart.balances[i] = r->balances[i];
        }
    b.restart.balances[OWED_DELAY_INTEREST] += step->kept_delay_interest;
    b.total += step->kept_delay_interest;
    TRY(describe_balances("其中", b.restart.balances, &parts));
    TRY(buf_add_str(&parts, parts.n > 0 ? "；" : ""));
    TRY(confirmed_balance_name_authors(d->context->l->db, &b, &parts));
    return add_sheet_row(s, (struct calculation_sheet_row){"核定的余额", step->day,
                                                           .formula = buf_bytes(&parts), b.total,
                                                           true});
}

static enum gz_err add_total_rows(struct calculation_sheet           *s,
                                  const struct judgment_debt_summary *debt, int64_t requested_fen)
{
    DEFER(wiped_buf_fini) struct buf parts = {0};
    const struct judgment_debt      *sums = &debt->calculated.sums;
    TRY(add_rounding_row(s));
    TRY(describe_balances("其中", sums->balances, &parts));
    TRY(add_sheet_row(s, (struct calculation_sheet_row){
                             requested_fen == sums->total ? "申请执行的合计" : "尚欠合计",
                             .formula = buf_bytes(&parts), sums->total, true}));
    if (requested_fen == sums->total) return GZ_OK;
    TRY(add_sheet_row(s, (struct calculation_sheet_row){"尚未到期的部分",
                                                        .amount = sums->overdue - sums->total}));
    TRY(add_sheet_row(s, (struct calculation_sheet_row){"超出被申请人责任范围的部分",
                                                        .amount = requested_fen - sums->overdue}));
    return add_sheet_row(s, (struct calculation_sheet_row){
                                "申请执行的合计", .amount = requested_fen, .is_subtotal = true});
}

/* --- one row for the parts of a payment ------------------------------------------------------- */

static void move_payment_step(struct debt_calculation_step *from, struct debt_calculation_step *to)
{
    to->amount += from->amount;
    from->amount = 0;
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        to->split[i] += from->split[i];
        from->split[i] = 0;
    }
}

/* Moves each part into the first step of its payment. Parts stay apart if a row of another kind
 * stands between them, since that row's figures depend on the earlier part. */
static enum gz_err join_parts_of_payments(const struct suit_in_history  *suit,
                                          struct debt_calculation_steps *steps)
{
    if (steps->n == 0) return GZ_OK;
    const struct received_payment **parts =
        (const struct received_payment **)pool_alloc(&steps->pool, steps->n * sizeof *parts);
    if (parts == NULL) return GZ_MEMORY;
    POOL_EACH(m, suit->received_payments) {
        const struct dated_sum *paid = judgment_recovery_of_payment(suit, m);
        for (size_t i = 0; paid != NULL && i < steps->n; i++)
            if (steps->all[i].payment == paid) parts[i] = m;
    }
    for (size_t i = 0, run = 0; i < steps->n; i++) {
        struct debt_calculation_step *step = &steps->all[i];
        if (step->kind != DEBT_STEP_PAYMENT && step->kind != DEBT_STEP_ROUNDING) run = i + 1;
        for (size_t first = run; parts[i] != NULL && first < i; first++) {
            if (parts[first] == NULL || steps->all[first].day != step->day ||
                !whole_payment_has_both(parts[first], parts[i]))
                continue;
            move_payment_step(step, &steps->all[first]);
            break;
        }
    }
    return GZ_OK;
}

/* --- building the calculation sheet ----------------------------------------------------------- */

static enum gz_err write_sheet_footer(const struct motion_builder *d, struct buf *out)
{
    TRY(enforcement_rates_describe(&d->debt, out));
    TRY(buf_add_str(out, "。\n"));
    TRY(enforcement_rates_list_notes(&d->debt, out));
    if (d->debt.calculated.stop != NULL)
        TRY(buf_add_str(out, "本表为暂计，暂计日以后的利息未计入，回款已扣除，以法院核定为准。\n"));
    POOL_EACH(m, d->debt.received) {
        if (!m->is_in_kind) continue;
        TRY(append_prefixed_date("", days_since_1970_or_zero(m->on), "的", out));
        TRY(append_prefixed_yuan("", m->amount, out));
        TRY(buf_add_str(out, "为以物抵债，视同付款抵充。\n"));
    }
    if (d->debt.is_estimate) TRY(buf_add_str(out, "本表含估算的数额，以法院核定为准。\n"));
    return buf_add_str(out,
                       "一般债务利息计至付款或申请的前一日，加倍部分计至当日，每段四舍五入到分。"
                       "划拨、拍卖的款项按裁定日计。");
}

enum gz_err enforcement_sheet_make(const struct motion_builder *d, int64_t requested_fen,
                                   json_t **out)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    DEFER(wiped_buf_fini) struct buf                     foot = {0}, contract = {0};
    DEFER(json_unref) json_t                            *rows = json_array();
    struct calculation_sheet s = {rows, .days_per_year = d->debt.operative_part->day_base};
    const char              *number = json_member_str(d->file.parties, "case_number");
    TRY(stopped_debt_list_steps(d->context->history, d->context->suit->reference, d->day, &steps));
    TRY(join_parts_of_payments(
        loan_history_suit_by_reference(d->context->history, d->context->suit->reference), &steps));
    if (!d->debt.operative_part->is_stand_in) TRY(add_rows_for_awarded_sums(&s, &d->debt));
    TRY(add_rows_for_calculated_sums(&s, &d->debt));
    POOL_EACH(step, steps)
        TRY(step->kind == DEBT_STEP_RESTART ? add_balance_rows(&s, d, step)
                                            : add_calculation_step_row(&s, step));
    TRY(add_total_rows(&s, &d->debt, requested_fen));
    TRY(write_sheet_footer(d, &foot));
    if (d->contract_no != NULL) TRY(buf_add_all(&contract, "合同编号：", d->contract_no, "　"));
    TRY(buf_add_byte(&contract, 0));
    return json_assign_or_fail_if_null(
        out,
        json_pack("{s:i, s:s, s:o, s:o, s:[ssssss], s:O}", "kind", (int)PAPER_INTEREST, "title",
                  ENFORCEMENT_SHEET_TITLE, "head",
                  json_sprintf(
                      "%s%s%s%s暂计至：%s", number[0] == 0 ? "" : "案号：", number,
                      number[0] == 0 ? "" : "　", (const char *)contract.p,
                      format_date_for_display(stopped_debt_day(&d->debt.calculated, d->day)).text),
                  "foot", json_of_bytes(buf_bytes(&foot)), "columns", "序号", "项目", "起止",
                  "天数", "算式", "金额", "rows", rows));
}
