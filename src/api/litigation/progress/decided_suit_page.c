#include "api/litigation/progress/decided_suit_page.h"

#include <string.h>

#include "api/litigation/progress/case_loans_view.h"
#include "api/litigation/progress/discrepancy_question_to_staff.h"
#include "api/litigation/case_prefetch.h"
#include "api/litigation/suit/decision_dates_action.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "api/litigation/progress/judgment_debt_view.h"
#include "api/litigation/progress/receipt_correction.h"
#include "api/litigation/record_edit_actions.h"
#include "api/litigation/suit_list_page.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/judged/correction_entry.h"
#include "app/litigation/judged/deduction_question.h"
#include "app/litigation/judged/agreement_entry.h"
#include "app/litigation/judged/officer_form.h"
#include "app/litigation/loan_turn.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

struct decided_suit_request {
    struct litigation_context   *l;
    struct loan_turn             turn;
    struct suit                  suit;
    struct loaded_suit           loaded;
    struct loan_deadlines        loan;
    bool                         is_judged;
    struct judgment_debt_summary debt;
};

static void decided_suit_request_fini(struct decided_suit_request *c)
{
    judgment_debt_summary_fini(&c->debt);
    loan_deadlines_fini(&c->loan);
    loaded_suit_fini(&c->loaded);
    suit_fini(&c->suit);
    loan_turn_end(&c->turn);
    litigation_context_release(&c->l);
}

static enum gz_err read_decided_suit(struct page_call *call, struct decided_suit_request *out)
{
    const struct date today = date_in_beijing(call->now);
    out->loaded = loaded_suit_init(out->l->bank, out->l->db, &out->suit);
    enum gz_err e = suit_get(out->l->db, call->path_values[0], &out->suit);
    if (e == GZ_OK)
        e = loan_deadlines_read_using_loaded_suit(out->l, &call->permit, out->suit.matter_id,
                                                  &out->loaded, today, &out->loan);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "案件不存在，或属于其他支行");
    TRY(e);
    e = judgment_debt_summary_read(out->l, &out->loaded, out->loan.history, today, &out->debt);
    out->is_judged = e == GZ_OK && !out->debt.lacks_decision;
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err load_decided_suit(const struct litigation_pages_context *p,
                                     struct page_call *call, struct decided_suit_request *out)
{
    TRY(case_prefetch_acquire(p->site->pool, call, &out->l));
    return read_decided_suit(call, out);
}

static struct decided_suit_context decided_suit_context_of(const struct decided_suit_request *c)
{
    return (struct decided_suit_context){c->suit.reference, c->loan.history, &c->debt,
                                         c->loan.today,     c->l->bank,      c->l->db};
}

static struct receipt_entry_context receipt_context_of(struct decided_suit_request *c)
{
    return (struct receipt_entry_context){c->l, &c->loan, c->suit.reference,
                                          c->is_judged || c->debt.lacks_decision};
}

static json_t *full_win_json(const struct judgment_debt_summary *debt)
{
    const struct operative_part *p =
        debt->suit == NULL ? NULL : judgment_debt_summary_full_win(debt);
    if (p == NULL) return NULL;
    return JSON_OBJECT_OF(PUT("case_number", debt->suit->case_number),
                          PUT("total", money_of_fen(awarded_sums_total(p->sums))),
                          PUT_IF(p->days_to_pay >= 0, "days", json_integer(p->days_to_pay)),
                          PUT("other", p->other));
}

/* Returns the question about the entered judgment, or NULL if it awaits no reviewer. */
static json_t *review_json(const struct decided_suit_request *c, const struct account *who)
{
    const struct deadline_action_context offer = {&c->loan, who, NULL};
    const struct operative_part         *p = c->debt.operative_part;
    POOL_EACH(check, c->loan.history->checks)
        if (check->kind == CHECK_OPERATIVE_PART && strcmp(check->suit, c->suit.reference) == 0)
            return JSON_OBJECT_OF(
                PUT("says", check->says),
                PUT_IF(p != NULL && p->days_to_pay >= 0, "days", json_integer(p->days_to_pay)),
                PUT("acts", actions_to_resolve_discrepancy_json(&offer, check)));
    return NULL;
}

static enum gz_err get_decided_suit(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(decided_suit_request_fini) struct decided_suit_request c = {0};
    DEFER(json_unref) json_t                                    *stages = json_array();
    TRY(load_decided_suit(ctx, call, &c));
    TRY(case_loans_view_append(c.l, &call->permit, c.loan.history, c.suit.reference, stages));
    if (c.is_judged || c.debt.lacks_decision)
        TRY(post_judgment_append_stages(&(struct post_judgment_context){decided_suit_context_of(&c),
                                                                        &c.loan, &call->who,
                                                                        c.l->db},
                                        stages));
    const struct receipt_entry_context receipt = receipt_context_of(&c);
    *answer = JSON_OBJECT_OF(PUT("is_judged", c.is_judged),
                             PUT_IF_ANY("receipt", receipt_entry_action_json(&receipt, &call->who)),
                             PUT_IF(c.is_judged, "debt", judgment_debt_view_json(&c.debt)),
                             PUT_IF_ANY("full_win", full_win_json(&c.debt)),
                             PUT_IF_ANY("review", review_json(&c, &call->who)),
                             PUT("stages", json_incref(stages)));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err decided_suit_page_add_stages(struct litigation_context *l, const struct page_call *call,
                                         struct loaded_suit *suit, struct loan_deadlines *loan,
                                         json_t *page)
{
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    const char                                                    *reference = suit->row->reference;
    json_t                                                        *stages = json_array();
    TRY(json_put(page, "judged", stages));
    if (account_role_allows(&call->who, ACT_SUIT_ENTER))
        TRY(json_put(page, "decision_acts",
                     decision_dates_receipt_actions(loan->history, reference)));
    TRY(case_loans_view_append(l, &call->permit, loan->history, reference, stages));
    const enum gz_err e = judgment_debt_summary_read(l, suit, loan->history, loan->today, &debt);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const struct post_judgment_context o = {
        {reference, loan->history, &debt, loan->today, l->bank, l->db}, loan, &call->who, l->db};
    return post_judgment_append_stages(&o, stages);
}

static const struct decided_suit_action {
    const char *action_name, *success_message;
    enum gz_err (*run)(struct judgment_entry_request *x);
} judged_acts[] = {
    {"upheld", "已登记：维持原判。", enter_judgment_upheld_on_appeal},
    {"judgment", "判项已登记。", enter_judgment},
    {"settlement", "调解书已登记。", enter_court_settlement},
    {"paper", "文书已上传。", enter_decision_paper},
    {"correction", "补正裁定已登记，请对照裁定核对判项。", correction_entry_enter},
    {"transfer", "已登记。与核心系统报送的还款可能重复的，请按提示核对。",
     enter_received_enforcement_money},
    {"agreement", "和解条款已登记，系统按期核对回款。", agreement_entry_enter},
    {"same", "已记录，该款只计一次。", mark_repayment_duplicate},
    {"apart", "已记录，两笔均计入。", mark_repayment_not_duplicate},
    {"for_remainder", "已记录，该笔还款计入判决未处理的部分。", enter_repayment_for_remainder},
    {"lead", "已记录，将写入执行申请书。", enter_tip_on_debtor_assets},
    {"stop", "已登记，欠款待核定。", balance_entry_mark_stop},
    {"no_change", "已确认该事项不影响欠款。", balance_entry_agree_no_change},
    {"deducted", "已记录，欠款据此计算。", deduction_question_answer},
    {"close_line", "已记录，此后的回款不再与该笔核对。", deduction_question_close_line},
    {"balance", "已提交，复核人批准后生效。", balance_entry_enter},
    {"approve_balance", "已批准，欠款从该余额起算。", balance_entry_approve},
    {"take_back", "已撤销，原记录保留。", revoke_judgment_entry},
};

static bool asks_for_act(const struct page_call *call, const char *name)
{
    return json_member_is(call->body, "act", name);
}

/* A suit that has a balance but no decision takes only the acts about its money. */
static bool asks_for_act_on_balance(const struct page_call *call)
{
    static const char *const acts[] = {"transfer",  "same",      "apart",           "stop",
                                       "no_change", "balance",   "approve_balance", "take_back",
                                       "deducted",  "close_line"};
    for (size_t i = 0; i < COUNT_OF(acts); i++)
        if (asks_for_act(call, acts[i])) return true;
    return false;
}

static bool asks_to_change_receipt(const struct page_call *call)
{
    return asks_for_act(call, "correct_receipt") || asks_for_act(call, "take_back_receipt");
}

static enum gz_err begin_entry(const struct decided_suit_request *c, struct page_call *call,
                               struct judgment_entry_request *out)
{
    *out = (struct judgment_entry_request){
        .by = {c->l->bank, c->l->db, &call->who, &call->permit, call->now},
        .suit = decided_suit_context_of(c),
        .loan_id = c->loan.facts.matter_id,
        .form = call->body,
        .why = &call->why};
    if (asks_for_act(call, "receipt")) return GZ_OK;
    if (!c->is_judged && !(c->debt.lacks_decision && asks_for_act_on_balance(call)) &&
        !asks_to_change_receipt(call) && !asks_for_act(call, "dates"))
        return refuse(&call->why, GZ_CONFLICT,
                      "本案尚无判决或调解书：已收到的，请先在“登记进展”中登记");
    return read_form_field_upload(call, "proof", &out->scan);
}

static enum gz_err post_receipt(struct decided_suit_request *c, struct page_call *call,
                                json_t **answer)
{
    DEFER(buf_fini) struct buf         says = {0};
    const struct receipt_entry_context receipt = receipt_context_of(c);
    struct judgment_entry_request      x;
    TRY(begin_entry(c, call, &x));
    if (asks_for_act(call, "receipt")) {
        TRY(receipt_entry_enter(&receipt, &x, &says));
    } else {
        const bool is_correction = asks_for_act(call, "correct_receipt");
        TRY((is_correction ? receipt_correction_correct : receipt_correction_take_back)(&receipt,
                                                                                        &x));
        TRY(buf_add_all(&says, is_correction ? "已更正" : "已撤销", "，原记录保留。"));
        TRY(buf_add(&says, buf_bytes(&call->why)));
    }
    c->l->on_new_records(c->l->ctx);
    return json_assign_or_fail_if_null(
        answer,
        JSON_OBJECT_OF(PUT("says", buf_bytes(&says)), PUT("record", json_string(x.record))));
}

static enum gz_err post_dates(struct decided_suit_request *c, struct page_call *call,
                              json_t **answer)
{
    struct judgment_entry_request x;
    TRY(begin_entry(c, call, &x));
    TRY(decision_dates_enter(&x, &c->loan));
    c->l->on_new_records(c->l->ctx);
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("says", "日期已登记。"), PUT("record", json_string(x.record))));
}

static enum gz_err post_decided_suit_action(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(decided_suit_request_fini) struct decided_suit_request c = {0};
    const struct decided_suit_action                            *act = judged_acts;
    const struct litigation_pages_context                       *p = ctx;
    TRY(litigation_context_acquire(p->site->pool, &c.l, &call->why));
    TRY(loan_turn_take(c.l->db, call->path_values[0], &c.turn));
    TRY(read_decided_suit(call, &c));
    if (asks_for_act(call, "receipt") || asks_to_change_receipt(call))
        return post_receipt(&c, call, answer);
    if (asks_for_act(call, "dates")) return post_dates(&c, call, answer);
    while (act < judged_acts + COUNT_OF(judged_acts) && !asks_for_act(call, act->action_name))
        act++;
    if (act == judged_acts + COUNT_OF(judged_acts))
        return refuse(&call->why, GZ_MALFORMED,
                      "请写明 act：upheld、judgment、settlement、paper、transfer、"
                      "dates、correction、agreement、same、apart、for_remainder、"
                      "lead、stop、no_change、balance、approve_balance、take_back、receipt、"
                      "deducted、close_line、correct_receipt、take_back_receipt");
    struct judgment_entry_request x;
    TRY(begin_entry(&c, call, &x));
    TRY(act->run(&x));
    c.l->on_new_records(c.l->ctx);
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:s, s:s}", "says", act->success_message, "record", x.record));
}

static enum gz_err post_reading(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(decided_suit_request_fini) struct decided_suit_request c = {0};
    DEFER(officer_form_fini) struct officer_form                 f = {0};
    struct judgment_entry_request                                x;
    const bool is_agreed = asks_for_act(call, "settlement");
    TRY(load_decided_suit(ctx, call, &c));
    if (!is_agreed && !asks_for_act(call, "judgment"))
        return refuse(&call->why, GZ_MALFORMED, "请写明 act：judgment、settlement");
    TRY(begin_entry(&c, call, &x));
    TRY(judgment_request_open_form(&x, is_agreed ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT,
                                   &f));
    const bool is_opening = json_member_is(call->body, "opening", "1");
    TRY(json_assign_or_fail_if_null(answer, officer_form_json(&f, is_opening ? NULL : call->body)));
    json_object_set_new(*answer, "paper", post_judgment_paper_address(&x.suit, f.stored_paper));
    return GZ_OK;
}

static enum gz_err post_paper_date(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(decided_suit_request_fini) struct decided_suit_request c = {0};
    struct judgment_entry_request                                x;
    struct date                                                  on;
    TRY(load_decided_suit(ctx, call, &c));
    TRY(begin_entry(&c, call, &x));
    TRY(decision_dates_propose(&x, &on));
    return json_assign_or_fail_if_null(answer,
                                       JSON_OBJECT_OF(PUT_IF(date_is_known(on), "decided_on", on)));
}

const struct page_route decided_suit_page_routes[] = {
    {"GET /api/suits/{id}/judged", get_decided_suit},
    {"POST /api/suits/{id}/judged", post_decided_suit_action},
    {"POST /api/suits/{id}/judged/reading", post_reading},
    {"POST /api/suits/{id}/judged/date", post_paper_date},
};
const size_t decided_suit_page_routes_n = COUNT_OF(decided_suit_page_routes);
