#include "app/litigation/lists/todo_row_text.h"

#include <string.h>

#include "app/litigation/filing/suit_gate.h"

static const char *todo_row_text_at(const struct todo_display_row *r, size_t offset)
{
    return todo_list_text_at(r->list, offset);
}

static enum gz_err add_date_text(struct date d, struct date today, struct buf *out)
{
    if (d.year != today.year) TRY(buf_addf(out, "%d年", d.year));
    return buf_addf(out, "%d月%d日", d.month, d.day);
}

enum gz_err todo_row_name_missed(struct todo_list *l, struct instalment_plan_status plan,
                                 struct todo_item *d)
{
    const long long late = date_to_days(l->today) - plan.next_instalment.day;
    if (plan.state != INSTALMENT_PLAN_BREACHED) return GZ_OK;
    d->text.missed = l->texts.n;
    if (plan.next_number != 0 && late > 0) {
        TRY(buf_addf(&l->texts, "第 %zu 期 ", plan.next_number));
        TRY(money_add_grouped(money_of_fen(plan.next_instalment.amount), &l->texts));
        TRY(buf_addf(&l->texts, " 元逾期 %lld 天", late));
    } else {
        TRY(add_date_text(date_of_days(plan.first_missed_day), l->today, &l->texts));
        TRY(buf_add_str(&l->texts, "到期的一期曾逾期"));
    }
    return buf_add_byte(&l->texts, 0);
}

enum gz_err todo_row_name_hold(struct todo_list *l, filing_task_set tasks, struct todo_item *d)
{
    enum suit_hold hold = SUIT_HOLD_OUTDATED;
    while (hold < SUIT_HOLD_NONE && (tasks & FILING_TASK_BIT_OF(suit_hold_task(hold))) == 0) hold++;
    d->group = TODOS_DUE;
    d->due_on = l->today;
    d->urgency = TODO_RED;
    return todo_list_store_text(l, suit_hold_title(hold), &d->text.details);
}

static enum gz_err describe_consequence(const struct todo_display_row *r, struct buf *out)
{
    const struct todo_item *d = r->first_item;
    const char             *loss = todo_row_text_at(r, d->text.consequence);
    if (d->is_held || loss[0] == 0) return GZ_OK;
    if (d->next_step == todo_next_step_by_id(NEXT_UNCOUNTED))
        return buf_add_all(out, todo_row_text_at(r, d->text.action), "，否则", loss, "。");
    if (strcmp(d->code, "hearing") == 0) return buf_add_all(out, loss, "。");
    if (date_to_days(d->due_on) >= date_to_days(r->list->today))
        return buf_add_all(out, "逾期后果：", loss, "。");
    if (!d->is_doubtful) return buf_add_all(out, "期限已过：", loss, "。");
    TRY(buf_add_str(out, "可能已过期，请立即办理"));
    if (r->n == 1 && d->latest.year != 0) {
        TRY(buf_add_str(out, "；最迟"));
        TRY(add_date_text(d->latest, r->list->today, out));
        TRY(buf_add_str(out, "到期"));
    }
    return buf_add_all(out, "。逾期后果：", loss, "。");
}

static enum gz_err warn_of_rights_lost_if_suit_is_withdrawn(const struct todo_display_row *r,
                                                            struct buf                    *out)
{
    size_t rights = 0;
    for (size_t i = 0; i < r->n; i++) rights += r->first_item[i].rights_at_risk_n;
    if (rights == 0) return GZ_OK;
    return buf_addf(out, "%s如撤诉或被驳回起诉，将有 %zu 项权利过期。",
                    r->n == 1 ? "本案" : "这些案件", rights);
}

bool todo_row_may_have_expired(const struct todo_display_row *r)
{
    return r->first_item->is_doubtful && r->first_item->group != TODOS_COURT;
}

bool todo_row_has_one_day(const struct todo_display_row *r)
{
    return days_since_1970_or_zero(r->first_item->due_on) ==
           days_since_1970_or_zero(r->first_item[r->n - 1].due_on);
}

static enum gz_err describe_court_delay(const struct todo_display_row *r, const char *court,
                                        struct buf *out)
{
    const struct todo_item *d = r->first_item;
    const bool              has_one_day = todo_row_has_one_day(r);
    /* A court seldom tells the bank of a service, so the bank only knows that none is entered. */
    if (strcmp(d->code, "service") == 0) {
        TRY(buf_add_str(out, "送达未登记"));
    } else {
        TRY(buf_add_all(out, court[0] == 0 ? "法院" : court,
                        has_one_day ? "的期限为" : "的期限已过"));
        if (has_one_day) TRY(add_date_text(d->due_on, r->list->today, out));
        TRY(buf_add_str(out, "，尚无进展"));
    }
    return buf_add_all(out, "。请", todo_row_text_at(r, d->text.action), "；",
                       todo_row_text_at(r, d->text.consequence), "。");
}

enum gz_err todo_row_describe(const struct todo_display_row *r, struct buf *out)
{
    const struct todo_item *d = r->first_item;
    const char             *where = r->n == 1 ? todo_row_text_at(r, d->text.details) : "";
    if (d->is_pending_task && d->task < DAY_TASK_KINDS)
        return buf_add_all(out, d->task == DAY_HELD ? "" : where, d->next_step->status_text,
                           daily_todo_consequence_text(d->task));
    if (d->group == TODOS_COURT) return describe_court_delay(r, where, out);
    if (where[0] != 0) TRY(buf_add_all(out, where, "。"));
    if (d->next_step->status_text != NULL) TRY(buf_add_str(out, d->next_step->status_text));
    else TRY(buf_add_all(out, todo_row_text_at(r, d->text.action), "。"));
    TRY(describe_consequence(r, out));
    return warn_of_rights_lost_if_suit_is_withdrawn(r, out);
}

/* Returns true if the viewer may not perform the row's action. Reviewers see the officers' work,
 * but are not offered actions that would be refused. */
static bool viewer_may_not_act_on_row(const struct todo_display_row *r)
{
    const struct todo_next_step *step = r->first_item->next_step;
    if (account_role_allows(r->list->viewer, ACT_SUIT_DRAFT)) return false;
    return step->link_target == PLACE_LETTER || step->link_target == PLACE_DRAFT ||
           step->link_target == PLACE_MOTION || step == todo_next_step_by_id(NEXT_MOTION_DRAFTED) ||
           step == todo_next_step_for_task_kind(DAY_SUPPLEMENT) ||
           step == todo_next_step_for_task_kind(DAY_HAND_IN) ||
           step == todo_next_step_for_task_kind(DAY_REDRAFT) ||
           step == todo_next_step_for_task_kind(DAY_REVISE) ||
           step == todo_next_step_for_task_kind(DAY_COMPLETE);
}

const char *todo_row_kind(const struct todo_display_row *r)
{
    const struct todo_item *d = r->first_item;
    return d->is_pending_task && d->task < DAY_TASK_KINDS
               ? todo_next_step_for_task_kind(d->task)->title
               : todo_row_text_at(r, d->text.kind);
}

const char *todo_row_button_label(const struct todo_display_row *r)
{
    const struct todo_item *d = r->first_item;
    if (viewer_may_not_act_on_row(r)) return "查看";
    return d->next_step->link_target == PLACE_MOTION ? d->motion->button_label
                                                     : d->next_step->button_label;
}

static bool is_first_item_of_its_loan(const struct todo_display_row *r, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (r->first_item[i].loan_id == r->first_item[index].loan_id) return false;
    return true;
}

static enum gz_err append_letters_page_url(const struct todo_display_row *r, struct buf *out)
{
    if (r->n > TODO_LETTERS_MAX) return GZ_OK;
    for (size_t i = 0; i < r->n; i++)
        if (is_first_item_of_its_loan(r, i))
            TRY(buf_add_all(out, i == 0 ? "/notices?loans=" : ",",
                            todo_row_text_at(r, r->first_item[i].text.loan)));
    return buf_add_all(out, "&kind=", r->first_item->next_step->page);
}

enum gz_err todo_row_append_action_url(const struct todo_display_row *r, struct buf *out)
{
    const struct todo_item     *d = r->first_item;
    const enum todo_link_target place = d->next_step->link_target;
    const char *loan = todo_row_text_at(r, d->text.loan), *suit = todo_row_text_at(r, d->text.suit);
    if (place == PLACE_LETTER && !viewer_may_not_act_on_row(r))
        return append_letters_page_url(r, out);
    if (r->n > 1 || place == PLACE_PAGE)
        return place == PLACE_LETTER || d->next_step->page == NULL
                   ? GZ_OK
                   : buf_add_str(out, d->next_step->page);
    if (place == PLACE_WORKLIST) return buf_add_all(out, d->next_step->page, "?item=", loan);
    if (place == PLACE_DRAFT) return buf_add_all(out, "/suits/", loan);
    if (place == PLACE_PROGRESS && suit[0] == 0) return buf_add_str(out, d->next_step->page);
    if (place == PLACE_MOTION && !viewer_may_not_act_on_row(r))
        return buf_add_all(out, "/suits/", suit, "?motion=", motion_kind_code(d->motion->kind));
    if (place == PLACE_PROGRESS || place == PLACE_MOTION)
        return buf_add_all(out, "/suits/", suit, "?view=course",
                           strcmp(d->code, "part_due") == 0 || strcmp(d->code, "part_differs") == 0
                               ? "&enter=judgment"
                               : "");
    if (place == PLACE_LOAN || place == PLACE_LETTER || suit[0] == 0)
        return buf_add_all(out, "/loans/", loan, "?right=", d->code);
    if (place == PLACE_DAYS) return buf_add_all(out, "/suits/", suit, "?right=", d->code);
    return buf_add_all(out,
                       place == PLACE_SUIT   ? "/suits/"
                       : place == PLACE_CASE ? "/filings?case="
                                             : "/review?suit=",
                       suit);
}
