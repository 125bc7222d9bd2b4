#include "app/litigation/lists/settlement_todos.h"

#include <stdio.h>

#include "app/litigation/lists/todo_row_text.h"
#include "app/litigation/settlement/settlement_repayment_plan.h"
#include "base/beijing.h"
#include "store/litigation/loan_settlement_row.h"

enum { PLAN_WEEK_DAYS = 7, PLAN_NOTICE_DAYS = 30 };

#define SETTLEMENT_STEP(key, state, act, kind)                                                     \
    {"settlement_" key, state, act, PLACE_WORKLIST, "/settlements", kind}
static const struct todo_next_step offer_step =
    SETTLEMENT_STEP("offer", "还款方案待本行审批。", "查看方案", "和解审批");
static const struct todo_next_step request_step =
    SETTLEMENT_STEP("request", "已达成和解，请向法院申请调解书：仅凭和解协议不能申请执行。",
                    "查看和解", "申请调解书");
static const struct todo_next_step instalment_step =
    SETTLEMENT_STEP("instalment", "请提醒借款人按期还款，并核对到账。", "查看和解", "和解分期还款");
static const struct todo_next_step broken_step = SETTLEMENT_STEP(
    "broken",
    "借款人未按和解方案还款，可以起诉或继续诉讼。已申请调解书而不再同意的，请立即告知法院。",
    "查看和解", "和解违约");
static const struct todo_next_step fulfilled_step =
    SETTLEMENT_STEP("kept", "和解方案已履行完毕：请在核心系统减免所列余额，案件未结的申请撤诉。",
                    "查看和解", "办理减免");
static const struct todo_next_step unbroken_step = SETTLEMENT_STEP(
    "unbroken", "借款人已按期还款，并未违约：请撤回或更正已发出的通知和已交法院的材料。",
    "查看和解", "撤回误发材料");
static const struct todo_next_step unfulfilled_step = SETTLEMENT_STEP(
    "unkept", "还款被冲正，方案并未履行完毕：请冲正已入账的减免，撤回已向法院提交的申请。",
    "查看和解", "撤回减免或申请");
static const struct todo_next_step refused_step =
    SETTLEMENT_STEP("refused", "还款方案被拒绝或已过答复期限。", "查看和解", "和解未达成");

struct settlement_todo_context {
    struct todo_list                  *list;
    const struct repayment_settlement *s;
    const struct loan_branch          *lent_by;
};

/* Adds a settlement's to-do item. `consequence` is the text that says what happens if the item's
 * due date is missed, or NULL for an item without a due date. */
static enum gz_err add_settlement_todo(const struct settlement_todo_context *x, struct todo_item d,
                                       const char *consequence)
{
    struct todo_list *l = x->list;
    d.loan_id = x->s->loan_id;
    if (l->only_loan != 0 && d.loan_id != l->only_loan) return GZ_OK;
    d.task = DAY_TASK_KINDS;
    d.is_pending_task = d.due_on.year == 0;
    d.group = TODOS_OPEN;
    (void)snprintf(d.code, sizeof d.code, "%s", d.next_step->key);
    if (!d.is_pending_task) {
        const int64_t left = date_to_days(d.due_on) - date_to_days(l->today);
        if (left > PLAN_NOTICE_DAYS) return GZ_OK;
        d.group = left <= 0 ? TODOS_DUE : left <= PLAN_WEEK_DAYS ? TODOS_WEEK : TODOS_MONTH;
        d.urgency = TODO_YELLOW;
    }
    if (!d.is_for_whole_role) {
        /* The to-do items of a repayment plan go to the suit's officer. If the loan has no suit,
         * they go to the person who proposed the plan. */
        const struct suit_todo_state *suit = todo_list_find_suit(l, d.loan_id, "");
        const int64_t                 officer = suit == NULL ? 0 : suit->officer;
        const struct assignee_query   claim = {d.loan_id, d.code, x->lent_by,
                                               officer != 0 ? officer : x->s->officer};
        TRY(todo_assignee_cache_find(&l->assignees, &claim, &d.assignee));
        d.is_mine = d.assignee == 0 || todo_list_is_viewer_account(l, d.assignee);
    }
    TRY(todo_list_store_text(l, d.next_step->title, &d.text.kind));
    TRY(todo_list_store_text(l, x->s->borrower, &d.text.party));
    TRY(todo_list_store_text(l, x->s->contract_no, &d.text.contract_no));
    TRY(todo_list_store_text(l, x->s->handle, &d.text.loan));
    TRY(todo_list_store_text(l, consequence, &d.text.consequence));
    if (d.next_step == &broken_step) TRY(todo_row_name_missed(l, x->s->progress, &d));
    return todo_list_add(l, &d);
}

/* Adds the to-do item for approving a repayment offer. The head of department (ROLE_CHIEF) may
 * approve any offer, but is asked to only if the offer is for less than the debt, which an ordinary
 * reviewer may not approve. */
static enum gz_err add_settlement_offer_todo(const struct settlement_todo_context *x)
{
    const struct settlement_offer *o = &x->s->state_machine.newest_offer;
    const struct account          *who = x->list->viewer;
    struct todo_item               d = {.next_step = &offer_step, .is_for_whole_role = true};
    todo_set_amount(&d, o->sum, "方案总额");
    d.due_on = settlement_offer_deadline(o);
    d.is_mine = settlement_check_event_allowed(x->s, who, SETTLEMENT_AGREE) == STEP_ACCEPTED &&
                (account_role_allows(who, ACT_SUIT_REVIEW) || money_cmp(o->sum, o->owed) < 0);
    return add_settlement_todo(x, d, "方案失效");
}

/* Adds the to-do items for a settlement's outcome. A breach of the plan is still reported even if a
 * new offer has been made since. */
static enum gz_err add_settlement_outcome_todos(const struct settlement_todo_context *x)
{
    const struct repayment_settlement *s = x->s;
    const struct date                  since = date_of_days(s->progress.since);
    struct todo_item                   outcome = {
        .next_step = &refused_step,
        .since = date_in_beijing(s->state_machine.last_event_at),
    };
    struct todo_item waiver = {.next_step = &fulfilled_step, .since = since};
    struct todo_item recall = {.since = date_of_days(s->misjudged.until_day)};
    if (s->progress.state == INSTALMENT_PLAN_BREACHED)
        outcome = (struct todo_item){.next_step = &broken_step, .since = since};
    todo_set_amount(&waiver, money_of_fen(s->remainder_to_waive), "待减免金额");
    recall.next_step = s->misjudged.assumed_state == INSTALMENT_PLAN_FULFILLED ? &unfulfilled_step
                                                                               : &unbroken_step;
    if (s->remainder_to_waive > 0) TRY(add_settlement_todo(x, waiver, NULL));
    if (s->misjudged.was_acted_on) TRY(add_settlement_todo(x, recall, NULL));
    return s->has_unacknowledged_outcome ? add_settlement_todo(x, outcome, NULL) : GZ_OK;
}

static enum gz_err add_settlement_todos(void *list, const struct repayment_settlement *s,
                                        const struct loan_branch *lent_by)
{
    const struct settlement_todo_context x = {list, s, lent_by};
    const struct dated_sum               next = s->progress.next_instalment;
    const struct todo_item request = {.next_step = &request_step, .since = s->agreed_on};
    struct todo_item instalment = {.next_step = &instalment_step, .due_on = date_of_days(next.day)};
    todo_set_amount(&instalment, money_of_fen(next.amount), "本期应还");
    if (settlement_has_open_offer(s) && !s->state_machine.newest_offer.has_bank_agreed)
        TRY(add_settlement_offer_todo(&x));
    if (s->needs_confirmation_motion) TRY(add_settlement_todo(&x, request, NULL));
    if (settlement_plan_is_running(s) && next.amount > 0)
        TRY(add_settlement_todo(&x, instalment, "未还足的按违约处理"));
    return add_settlement_outcome_todos(&x);
}

enum gz_err todo_list_add_settlements(struct todo_list *l, struct deadline_cache *deadlines,
                                      const struct permission_request *who)
{
    return deadline_cache_each_settlement(deadlines, who, SETTLEMENT_NOT_ENDED,
                                          add_settlement_todos, l);
}
