#include "app/litigation/motion/kinds/enforcement_statement.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/enforcement_news.h"
#include "app/litigation/history/build/finished_suits.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/debt/direct_payments.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/litigation/judged/outstanding_orders.h"
#include "app/litigation/motion/kinds/enforcement_calculation_sheet.h"
#include "app/litigation/motion/kinds/routine_balances.h"
#include "app/litigation/motion/motion_state_transition.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* --- the loans of the case -------------------------------------------------------------------- */

static bool is_other_covered_loan(const struct motion_suit_context *m, const struct case_loan *loan)
{
    return strcmp(loan->reference, m->suit->reference) != 0 &&
           enforcement_news_cover(m->history, m->suit->reference, loan);
}

enum gz_err enforcement_statement_find_drafted_loan(const struct motion_suit_context *m,
                                                    const char                      **contract_no)
{
    const struct shared_case *c = shared_case_of_suit(m->history, m->suit->reference);
    *contract_no = NULL;
    if (c == NULL) return GZ_OK;
    POOL_EACH(loan, c->loans) {
        DEFER(suit_fini) struct suit row = {0};
        DEFER(buf_fini) struct buf   list = {0};
        const struct motion_head    *heads;
        if (!is_other_covered_loan(m, loan)) continue;
        TRY(suit_get(m->l->db, bytes_str(loan->reference), &row));
        TRY(motion_heads_of_suit(m->l->db, row.id, &list));
        for (size_t i = motion_summaries_as_array(&list, &heads); i-- > 0;)
            if (motion_state_is_unfiled(heads[i].state) &&
                strcmp(heads[i].kind, STATEMENT_KIND) == 0)
                *contract_no = loan->contract_no;
    }
    return GZ_OK;
}

/* What the loans add up to. Only the sheets tell them apart. */
struct stated_debt {
    enum gz_err (*add_loan)(struct motion_builder *loan, struct stated_debt *sum);
    int64_t total, overdue, overpaid;
    int64_t enforceable; /* what is overdue within the respondents' limits */
    bool    is_provisional, is_plan_fulfilled;
    json_t *watched, *sheets, *titles, *reservations; /* owned arrays */
};

static void stated_debt_fini(struct stated_debt *s)
{
    json_t *owned[] = {s->watched, s->sheets, s->titles, s->reservations};
    for (size_t i = 0; i < COUNT_OF(owned); i++) json_decref(owned[i]);
}

static enum gz_err read_debt(struct motion_builder *d)
{
    const struct motion_suit_context *m = d->context;
    const enum gz_err e = judgment_debt_summary_read(m->l, m->loaded, m->history, d->day, &d->debt);
    if (e != GZ_MISSING) TRY(e);
    if (d->debt.operative_part == NULL)
        return refuse_all(d->why, GZ_CONFLICT, "合同 ", m->history->contract_no,
                          " 的判项尚未登记，无法计算欠款：请先对照裁判文书登记，或核定余额");
    return GZ_OK;
}

static enum gz_err add_debt_of_loan(struct motion_builder *loan, struct stated_debt *sum)
{
    const struct loan_debt *debt = &loan->debt.calculated;
    sum->total += debt->sums.total;
    sum->overdue += debt->sums.overdue;
    sum->enforceable += loan->debt.left->overdue;
    sum->overpaid += debt->sums.overpaid;
    sum->is_provisional |= debt->stop != NULL;
    sum->is_plan_fulfilled |= debt->is_plan_fulfilled;
    return sum->add_loan(loan, sum);
}

static enum gz_err add_other_loan(const struct motion_builder *d, const struct case_loan *loan,
                                  struct stated_debt *sum)
{
    DEFER(suit_fini) struct suit                                 row = {0};
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot s = {0};
    const struct motion_suit_context                            *m = d->context;
    TRY(suit_get(m->l->db, bytes_str(loan->reference), &row));
    TRY(loan_history_read_records(m->l, loan->id, &s.facts));
    s.loaded = loaded_suit_init(m->l->bank, m->l->db, &row);
    TRY(loan_history_build_beside(m->l, &s.loaded, &s.facts, m->history, &s.history));
    s.suit = (struct motion_suit_context){
        m->l, &row, &s.loaded, &s.facts, s.history, m->today, .drafted_ms = m->drafted_ms};
    routine_balances_overlook(&s.suit, s.history);
    DEFER(motion_builder_fini) struct motion_builder other = {
        &s.suit, d->day, .text = json_incref(d->text), .contract_no = loan->contract_no,
        .why = d->why};
    TRY(court_case_file_of_suit(&s.suit, &other.file));
    TRY(read_debt(&other));
    return add_debt_of_loan(&other, sum);
}

static enum gz_err add_all_loans(struct motion_builder *d, struct stated_debt *sum)
{
    const struct motion_suit_context *m = d->context;
    const struct shared_case         *c = shared_case_of_suit(m->history, m->suit->reference);
    d->contract_no = c != NULL && c->loans.n > 1 ? m->history->contract_no : NULL;
    const enum gz_err e = add_debt_of_loan(d, sum);
    d->contract_no = NULL;
    if (e != GZ_OK || c == NULL) return e;
    POOL_EACH(loan, c->loans)
        if (is_other_covered_loan(m, loan)) TRY(add_other_loan(d, loan, sum));
    return GZ_OK;
}

static enum gz_err read_news(const struct motion_suit_context *m, struct enforcement_news *out)
{
    struct date                           withdrawn_on;
    const struct enforcement_news_sources sources = {
        m->l, m->facts, m->history, finished_suits_are_all(m->history, m->today, &withdrawn_on)};
    return enforcement_news_read(&sources, m->suit->reference, out);
}

static json_t *measure_lines(struct standing_measures measures)
{
    json_t *lines = json_array();
    POOL_EACH(phrase, measures) json_array_append_new(lines, json_string(*phrase));
    return lines;
}

/* --- the form --------------------------------------------------------------------------------- */

/* Money that arrives after the draft's day changes no figure of that day. The books' repayments of
 * the motion's own loan are watched apart, so that a sweep of a few fen undoes no work. */
static enum gz_err watch_loan(struct motion_builder *loan, struct stated_debt *sum)
{
    const struct suit_in_history *suit = loan->debt.suit;
    int64_t                       received = 0;
    POOL_EACH(m, suit->received_payments)
        if (m->is_staff_entered_transfer || loan->form == NULL) received += m->amount;
    return json_append(sum->watched,
                       json_pack("[I, I, i]", (json_int_t)loan->debt.calculated.sums.total,
                                 (json_int_t)received, (int)suit->judged.stops.n));
}

static enum gz_err check_not_drafted(const struct motion_builder *d)
{
    const char *contract_no = NULL;
    if (d->context->drafted_ms == 0)
        TRY(enforcement_statement_find_drafted_loan(d->context, &contract_no));
    if (contract_no == NULL) return GZ_OK;
    return refuse_all(d->why, GZ_CONFLICT, "同案合同 ", contract_no,
                      " 已有履行情况说明在办理中：请在其页面办理，或先予放弃");
}

static json_t *describe_debt(enum debt_standing standing, const struct stated_debt *sum)
{
    if (standing == DEBT_IS_PAID) return json_string("欠款已结清");
    if (standing == DEBT_IS_COVERED) return json_string("还款已足额，是否结清尚待核实");
    return json_sprintf("%s%s", sum->is_provisional ? "暂计尚欠" : "尚欠",
                        format_yuan_for_display(money_of_fen(sum->total)).text);
}

static enum gz_err build_statement_form(struct motion_builder *d)
{
    DEFER(enforcement_news_fini) struct enforcement_news news = {0};
    DEFER(stated_debt_fini) struct stated_debt sum = {watch_loan, .watched = json_array()};
    if (!enforcement_news_are_wanted(d->context->history, d->context->suit->reference))
        return refuse(d->why, GZ_CONFLICT, "本案不在执行中，无需向执行法院说明");
    TRY(read_debt(d));
    TRY(check_not_drafted(d));
    TRY(read_news(d->context, &news));
    TRY(add_all_loans(d, &sum));
    TRY(motion_watch_repayments_for_changes(d));
    motion_watch_fact_for_changes(d, "判项或者收回的钱", json_incref(sum.watched));
    motion_watch_fact_for_changes(d, "欠款是否结清", json_integer(news.standing));
    motion_watch_fact_for_changes(d, "执行措施", measure_lines(news.measures));
    DEFER(json_unref) json_t *debt = describe_debt(news.standing, &sum);
    if (debt == NULL) return GZ_MEMORY;
    return json_put(d->form, "says",
                    json_sprintf("告知执行法院：%s。其中有法院发还的执行款的，请先登记回款。",
                                 json_string_value(debt)));
}

/* --- the text --------------------------------------------------------------------------------- */

/* Many courts do not refund. LAW 最高人民法院关于适用民事诉讼法的解释#207 */
static enum gz_err add_reservations(const struct motion_builder *loan, json_t *lines)
{
    DEFER(buf_fini) struct buf delay = {0};
    const int64_t              fee = loan->debt.suit->fees.account.movable;
    TRY(omitted_delay_reserve(loan->debt.suit, &loan->debt.calculated, &delay));
    if (delay.n > 0) TRY(json_append(lines, json_of_bytes(buf_bytes(&delay))));
    if (fee == 0) return GZ_OK;
    return json_append(lines, json_sprintf("申请人预交、应由被申请人负担的诉讼费%s未计入；"
                                           "法院未予退还的，申请人保留向被申请人主张的权利",
                                           format_yuan_for_display(money_of_fen(fee)).text));
}

/* No rows lead to zero if an agreement has ended the debt, or an earlier release's rules. */
static enum gz_err add_sheet(struct motion_builder *loan, struct stated_debt *sum)
{
    const struct loan_debt *debt = &loan->debt.calculated;
    json_t                 *sheet = NULL;
    TRY(add_reservations(loan, sum->reservations));
    if (debt->is_plan_fulfilled || upgrade_mark_is_paid(&loan->debt.suit->upgrade)) return GZ_OK;
    TRY(enforcement_sheet_make(loan, loan->debt.left->overdue, &sheet));
    TRY(json_append(sum->sheets, sheet));
    return json_append(sum->titles,
                       loan->contract_no == NULL
                           ? json_string(ENFORCEMENT_SHEET_TITLE)
                           : json_sprintf(ENFORCEMENT_SHEET_TITLE "（合同%s）", loan->contract_no));
}

struct payment_lines {
    json_t *lines;
    int64_t total;
};

/* Adds a loan's direct payments. The shares that loans have of one record become one again. */
static void add_direct_payments(struct received_payment_list shares, struct memory_pool *pool,
                                struct received_payment_list *all)
{
    POOL_EACH(share, shares) {
        struct received_payment *same = NULL, direct = *share;
        direct.amount = direct_payments_share(shares, share);
        if (direct.amount == 0) continue;
        POOL_EACH(m, *all)
            if (strcmp(m->record, share->record) == 0) same = m;
        if (same == NULL) POOL_APPEND(pool, *all, &direct);
        else same->amount += direct.amount;
    }
}

static struct received_payment_list list_direct_payments(const struct motion_builder *d,
                                                         struct memory_pool          *pool)
{
    const struct motion_suit_context *m = d->context;
    const struct shared_case         *c = shared_case_of_suit(m->history, m->suit->reference);
    struct received_payment_list      all = {0};
    add_direct_payments(d->debt.suit->received_payments, pool, &all);
    if (c != NULL)
        POOL_EACH(loan, c->loans)
            if (is_other_covered_loan(m, loan)) add_direct_payments(loan->payments, pool, &all);
    return whole_payments_join(all, pool);
}

static json_t *describe_payment(const struct received_payment *m)
{
    const bool has_payer = m->payer[0] != 0, has_parts = m->part_names != NULL;
    return json_sprintf("%s收到%s%s%s%s%s%s%s%s", format_date_for_display(m->on).text,
                        format_yuan_for_display(money_of_fen(m->amount)).text,
                        has_payer || has_parts ? "（" : "", m->payer, has_payer ? "支付" : "",
                        has_payer && has_parts ? "，" : "", has_parts ? "其中" : "",
                        has_parts ? m->part_names : "", has_payer || has_parts ? "）" : "");
}

/* The court is told by the day's sum. If it knows some of that day's money, nobody can say which
 * payments are new, and this returns false. */
static bool name_payments_of_day(struct received_payment_list payments, struct dated_sum unknown,
                                 json_t *lines)
{
    int64_t sum = 0;
    POOL_EACH(m, payments) sum += days_since_1970_or_zero(m->on) == unknown.day ? m->amount : 0;
    if (sum != unknown.amount) return false;
    POOL_EACH(m, payments)
        if (days_since_1970_or_zero(m->on) == unknown.day)
            json_array_append_new(lines, describe_payment(m));
    return true;
}

/* `sign` is 1 for the payments, and -1 for the reversals. */
static struct payment_lines list_unknown(const struct enforcement_news *news,
                                         struct received_payment_list payments, int sign)
{
    struct payment_lines list = {json_array(), 0};
    POOL_EACH(one, news->unknown) {
        const int64_t amount = sign * one->amount;
        if (amount <= 0) continue;
        list.total += amount;
        if (name_payments_of_day(payments, *one, list.lines)) continue;
        json_array_append_new(
            list.lines, json_sprintf("%s%s%s", format_date_for_display(date_of_days(one->day)).text,
                                     sign > 0 ? "收到" : "的",
                                     format_yuan_for_display(money_of_fen(amount)).text));
    }
    return list;
}

static void show_sum(struct motion_builder *d, const char *name, int64_t amount)
{
    if (amount > 0)
        motion_show_figure_to_reviewer(
            d, name, NULL, json_string(format_yuan_for_display(money_of_fen(amount)).text));
}

static void warn_reviewer(struct motion_builder *d, const struct enforcement_news *news)
{
    const struct loan_history *h = d->context->history;
    if (news->standing == DEBT_IS_PAID)
        motion_add_reviewer_warning(
            d, json_string("本说明确认债务已清偿，法院将解除措施并结案：请核对款项确已到账。"));
    if (news->standing == DEBT_IS_COVERED)
        motion_add_reviewer_warning(
            d, json_string("还款登记待复核、有利息未核算或另有案件未了结，本说明不确认结清："
                           "核实后须再次告知法院。"));
    if (news->unknown.n > 0 && discrepancy_find_in_history(h, CHECK_MONEY_EXPECTED, "") != NULL)
        motion_add_reviewer_warning(
            d, json_string("本案有执行款待到账：所列还款是法院发还的，请退回，先登记回款。"));
}

static enum gz_err add_statement(struct motion_builder *d, const struct enforcement_news *news,
                                 const struct stated_debt *sum)
{
    static const char *const standings[] = {
        [DEBT_IS_OPEN] = "open", [DEBT_IS_COVERED] = "covered", [DEBT_IS_PAID] = "paid"};
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct received_payment_list  payments = list_direct_payments(d, &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    const struct payment_lines            paid = list_unknown(news, payments, 1),
                                          reversed = list_unknown(news, payments, -1);
    const struct loan_debt               *own = &d->debt.calculated;
    const struct formatted_amount_or_date enforceable =
        format_yuan_for_display(money_of_fen(sum->enforceable));
    show_sum(d, "未告知的还款", paid.total);
    show_sum(d, "未告知的冲正", reversed.total);
    show_sum(d, "多收", sum->overpaid);
    return motion_add_templated_document(
        d, STATEMENT_KIND, "forms/motion-statement",
        JSON_OBJECT_OF(PUT("reason", standings[news->standing]), PUT("payments", paid.lines),
                       PUT("paid", money_of_fen(paid.total)), PUT("deducted", reversed.lines),
                       PUT("total", money_of_fen(sum->total)),
                       PUT_IF(sum->overdue < sum->total, "amount", money_of_fen(sum->overdue)),
                       PUT_IF(sum->enforceable < sum->overdue, "awarded", enforceable.text),
                       PUT_IF(sum->is_provisional, "stopped_on", stopped_debt_day(own, d->day)),
                       PUT_IF(sum->is_plan_fulfilled, "words", "是"),
                       PUT_IF(news->told.standing != DEBT_IS_OPEN && news->standing == DEBT_IS_OPEN,
                              "reserved", "是"),
                       PUT_IF(news->told.is_from_earlier_release, "calculated", "是"),
                       PUT("things", measure_lines(news->measures)),
                       PUT("requests", strip_final_punctuation(sum->reservations)),
                       PUT("attachments", json_incref(sum->titles))));
}

static enum gz_err write_statement(struct motion_builder *d)
{
    DEFER(enforcement_news_fini) struct enforcement_news news = {0};
    DEFER(stated_debt_fini) struct stated_debt           sum = {
        add_sheet, .sheets = json_array(), .titles = json_array(), .reservations = json_array()};
    TRY(read_news(d->context, &news));
    TRY(add_all_loans(d, &sum));
    TRY(told_debt_note(d->text, news.standing, news.payments));
    DEFER(json_unref) json_t *debt = describe_debt(news.standing, &sum);
    DEFER(json_unref) json_t *measures = measure_lines(news.measures);
    if (debt == NULL) return GZ_MEMORY;
    TRY(json_put(d->text, "says", json_sprintf("告知执行法院：%s", json_string_value(debt))));
    if (news.standing != DEBT_IS_COVERED)
        motion_set_filing_field(d, "amount", json_of_money(money_of_fen(sum.total)));
    motion_show_figure_to_reviewer(d, "当前欠款", NULL, json_incref(debt));
    TRY(add_statement(d, &news, &sum));
    if (news.measures.n > 0)
        motion_show_figure_to_reviewer(d, "现有措施", NULL,
                                       motion_join_texts(measures, NULL, "；"));
    warn_reviewer(d, &news);
    JSON_EACH(sheet, sum.sheets) TRY(motion_add_document(d, "other", json_incref(sheet)));
    return GZ_OK;
}

const struct motion_kind_definition statement_rules = {
    STATEMENT_KIND, "履行情况说明", "告知执行法院", build_statement_form, write_statement};
