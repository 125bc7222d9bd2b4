#include "api/litigation/progress/case_summary_view.h"

#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/suit/memo_page.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "host/json_object_builder.h"
#include "base/chinese_date.h"
#include "store/litigation/loan_settlement_row.h"
#include "app/loan/conflicting_borrowers.h"

#include <string.h>

static void add_field(json_t *list, const char *name, const char *says)
{
    json_array_append_new(list, JSON_OBJECT_OF(PUT("name", name), PUT("says", says)));
}

static json_t *describe_basis(const struct suit_in_history *suit, const struct loan_debt *d,
                              struct date today)
{
    static const char *const        bases[] = {[DEBT_UNKNOWN] = "",
                                               [DEBT_CONTRACT] = "按合同计算，不含诉讼费",
                                               [DEBT_JUDGMENT] = "按判项计算",
                                               [DEBT_SETTLEMENT] = "按调解书计算",
                                               [DEBT_MIXED] = "按裁判文书和合同计算",
                                               [DEBT_BALANCE] = ""};
    const struct confirmed_balance *b = suit->judged.balance;
    if (b == NULL) return json_string(bases[d->basis]);
    const struct date on = b->entry->on;
    const char       *source = confirmed_balance_is_from_sheet(b->entry) ? "台账" : "核定";
    return on.year == today.year ? json_sprintf("按%d月%d日%s余额续算", on.month, on.day, source)
                                 : json_sprintf("按%s%s余额续算", date_in_chinese(on).text, source);
}

static const char *why_not_in_force(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    if (suit_appeal_is_pending(h, suit->reference)) return "二审中，未生效";
    return unknown_days_of(h, suit->reference) & UNKNOWN_EFFECT ? "生效日不详" : "尚未生效";
}

static void add_doubts_about_books(const struct loan_history *h, const struct suit_in_history *suit,
                                   const struct loan_debt *d, json_t *doubts)
{
    const struct date lagging =
        note_in_history_lagging_day(h, suit->reference[0] == 0 ? NULL : suit->reference);
    int64_t                         not_due = 0;
    const struct confirmed_balance *b = suit->judged.balance;
    bool lacks_compounding = b != NULL && b->restart.balances[OWED_INTEREST] > 0 &&
                             confirmed_balance_lacks_base_of_compounding(suit, b->entry);
    if (date_is_known(lagging) && (d->basis == DEBT_UNKNOWN || d->sums.total > 0))
        add_field(doubts, LAGGING_BALANCE_WORDS, date_in_chinese(lagging).text);
    if (omitted_delay_has_stopped_interest(suit)) add_field(doubts, "台账利息", "已停计");
    POOL_EACH(note, h->notes) {
        if (suit->part != NULL || !note_in_history_is_claimed(h, suit->reference, note->key))
            continue;
        not_due += note->principal_not_due;
        lacks_compounding |= note->lacks_base_of_compounding;
    }
    if (lacks_compounding) add_field(doubts, "后续复利", "台账未单列期内利息，未计入");
    if (not_due > 0)
        json_array_append_new(
            doubts, JSON_OBJECT_OF(PUT("name", "未到期本金"),
                                   PUT("says", sentence_with_yuan_json("", not_due, ""))));
}

static json_t *list_doubts(const struct loan_history *h, const struct suit_in_history *suit,
                           const struct loan_debt *d)
{
    const struct confirmed_balance *balance = suit->judged.balance;
    json_t                         *doubts = json_array();
    if (omitted_delay_lacks_interest(suit)) add_field(doubts, "此前利息", "台账未填");
    add_doubts_about_books(h, suit, d, doubts);
    if (suit->declaration.awaits_service && !suit_has_known_decision(h, suit->reference))
        add_field(doubts, "提前到期", "送达日未登记");
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    if (suit->declaration.awaits_service && j.is_decided && !date_is_known(j.first_on))
        add_field(doubts, "提前到期", "起诉状送达日和裁判日均未登记");
    if (balance != NULL && omitted_delay_lacks_rate(suit))
        add_field(doubts, balance->lacks_rate ? "后续利息" : "后续复利", "利率不详");
    if (omitted_delay_is_statutory(suit, d))
        json_array_append_new(
            doubts,
            JSON_OBJECT_OF(
                PUT("name", "加倍利息"),
                PUT("says", d->sums.balances[OWED_DELAY_INTEREST] > 0 ? "未计全" : "未计入"),
                PUT("part", DELAY_INTEREST_PART)));
    if (d->basis == DEBT_JUDGMENT && !d->is_in_force && !d->is_enforced_with_shortfall)
        add_field(doubts, "判决", why_not_in_force(h, suit));
    if (h->plan.standing.state == INSTALMENT_PLAN_RUNNING)
        add_field(doubts, "和解履行中", "以上为违约后应还");
    if (d->has_unreliable_records) add_field(doubts, "贷款记录", "待核对");
    if (d->is_sold && !d->is_all_sold) add_field(doubts, "部分借据", "已转让");
    return doubts;
}

static const char *role_of_party(const struct party_in_history *party)
{
    if (party->is_owner) return "担保物提供人";
    if (!party->is_guarantor) return "借款人";
    if (party->mode == GUARANTEE_MODE_GENERAL) return "一般保证人";
    return party->mode == GUARANTEE_MODE_JOINT ? "连带保证人" : "保证人";
}

static json_t *list_parties(const struct loan_history *h, const struct suit_in_history *suit)
{
    json_t    *parties = json_array();
    const bool is_filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED)) != NULL;
    POOL_EACH(party, h->parties) {
        if (party_is_struck_out(h, party)) continue;
        const bool is_left_out =
            is_filed && !suit_has_current_defendant(h, suit->reference, party->key);
        json_array_append_new(parties, JSON_OBJECT_OF(PUT("name", role_of_party(party)),
                                                      PUT("says", party->label),
                                                      PUT_IF(is_left_out, "mark", "未起诉")));
    }
    return parties;
}

static json_t *list_loan_fields(const struct case_timeline_inputs *in, const struct loan_facts *f)
{
    json_t            *fields = json_array();
    const struct bytes branch = loan_lender_or_sub_branch_name(f, "sub_branch");
    if (branch.n > 0)
        json_array_append_new(fields, JSON_OBJECT_OF(PUT("name", "支行"), PUT("says", branch)));
    /* A column keeps the place of its first value, so that an edit does not move it. */
    for (size_t i = in->memos->n; i-- > 0;) {
        const struct loan_memo *first = &in->memos->all[i];
        const struct loan_memo *memo = loan_memos_find_value(in->memos, first->label, NULL);
        if (memo == NULL || !memo_page_is_field(memo) ||
            loan_memos_find_value(in->memos, first->label, first) != NULL)
            continue;
        json_array_append_new(fields,
                              JSON_OBJECT_OF(PUT("name", memo->label), PUT("says", memo->text),
                                             PUT("memo", memo->id)));
    }
    return fields;
}

static json_t *unentered_fall_json(struct unentered_fall fall)
{
    if (fall.fen == 0) return NULL;
    return JSON_OBJECT_OF(PUT("after", fall.after), PUT("until", fall.until),
                          PUT("amount", money_of_fen(fall.fen)));
}

json_t *case_summary_view_json(const struct case_timeline_inputs *in)
{
    const struct loan_deadlines            *loan = in->progress->action_context.loan;
    const struct loan_history              *h = loan->history;
    const char                             *reference = in->progress->reference;
    const struct suit_in_history           *suit = loan_history_suit_by_reference(h, reference);
    const struct debt_suit_and_party_filter scope = {reference[0] == 0 ? NULL : reference, NULL};
    struct loan_debt                        debt;
    enum settlement_state                   settlement = SETTLEMENT_NONE;
    if (stopped_debt_provisional(h, scope, loan->today, &debt) != GZ_OK)
        debt = (struct loan_debt){.basis = DEBT_UNKNOWN};
    const enum gz_err e = settlement_row_get_state(in->db, loan->facts.matter_id, &settlement);
    if (e != GZ_OK && e != GZ_MISSING) return NULL;
    DEFER(buf_fini) struct buf unentered = {0};
    if (unknown_cash_name_unentered(&loan->facts, h, reference, in->payments_since, &unentered) !=
        GZ_OK)
        return NULL;
    json_t *doubts = list_doubts(h, suit, &debt);
    if (unentered.n > 0)
        json_array_append_new(
            doubts, JSON_OBJECT_OF(PUT("name", buf_bytes(&unentered)), PUT("says", "待核对")));
    return JSON_OBJECT_OF(
        PUT("basis", describe_basis(suit, &debt, loan->today)), PUT("doubts", doubts),
        PUT("parties", list_parties(h, suit)), PUT("loan", list_loan_fields(in, &loan->facts)),
        PUT_IF_ANY("unentered_fall", unentered_fall_json(book_falls_find_unentered(h, reference))),
        PUT("has_settlement", (bool)(settlement != SETTLEMENT_NONE)));
}
