#include "api/litigation/progress/deadline_page.h"

#include <string.h>

#include "api/litigation/case_prefetch.h"
#include "api/table_export.h"
#include "api/litigation/progress/deadline_view.h"
#include "api/litigation/record_edit_actions.h"
#include "api/litigation/suit_list_page.h"
#include "app/audit_note.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/deadline/property_entry.h"
#include "app/litigation/deadline/repeated_entry.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/import/ledger_assignment.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/lists/todo_stake.h"
#include "app/loan/loan_memo_masking.h"
#include "app/litigation/loan_turn.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "host/json_ref.h"
#include "host/turn.h"
#include "store/evidence/search.h"
#include "store/litigation/suit_table.h"
#include "store/litigation/rights_waiver_request.h"

struct deadline_request {
    struct litigation_context *l;
    struct loan_turn           turn;
    struct suit                suit; /* Its id is 0 if the URL names a loan instead of a suit. */
    struct loaded_suit         loaded;
    struct loan_deadlines      loan;
};

static void deadline_request_fini(struct deadline_request *c)
{
    loan_deadlines_fini(&c->loan);
    loaded_suit_fini(&c->loaded);
    suit_fini(&c->suit);
    loan_turn_end(&c->turn);
    litigation_context_release(&c->l);
}

static enum gz_err load_requested_deadlines(const struct litigation_pages_context *p,
                                            struct page_call *call, struct deadline_request *out)
{
    TRY(case_prefetch_acquire(p->site->pool, call, &out->l));
    if (call->body != NULL) TRY(loan_turn_take(out->l->db, call->path_values[0], &out->turn));
    out->loaded = loaded_suit_init(out->l->bank, out->l->db, &out->suit);
    enum gz_err e = suit_get(out->l->db, call->path_values[0], &out->suit);
    int64_t     matter_id = out->suit.matter_id;
    if (e == GZ_MISSING) e = search_matter(out->l->db, call->path_values[0], &matter_id);
    if (e == GZ_OK)
        e = loan_deadlines_read_using_loaded_suit(out->l, &call->permit, matter_id, &out->loaded,
                                                  date_in_beijing(call->now), &out->loan);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "贷款或案件不存在，或属于其他支行");
    return e;
}

static enum gz_err get_deadlines(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(deadline_request_fini) struct deadline_request c = {0};
    TRY(load_requested_deadlines(ctx, call, &c));
    DEFER(json_unref) json_t            *unfiled = unfiled_draft_suit_reference(c.l->db, &c.loan);
    const struct deadline_action_context offer = {&c.loan, &call->who, unfiled};
    const char                          *next = http_query(call->request, "next");
    if (next != NULL && strcmp(next, "todo") != 0)
        return refuse(&call->why, GZ_MALFORMED, "next 请写 todo，或者不写");
    if (c.suit.id == 0 || next == NULL) {
        TRY(deadline_view_json(c.l, NULL, &offer, NULL, answer));
        return loan_memo_mask_asset_names(&call->who, &c.loan.facts, answer);
    }
    const struct litigation_pages_context *p = ctx;
    DEFER(todo_list_fini) struct todo_list todos = {
        .viewer = &call->who,
        .today = c.loan.today,
        .only_loan = c.suit.matter_id,
        .assignees.context = {p->bank, c.l->db, call->permit.head_branch}};
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(todo_list_read_loan(&todos, p->board, p->days, &call->permit, &c.loan));
    todo_stake_sort(&todos);
    TRY(deadline_view_json(c.l, &c.loaded, &offer, &todos, answer));
    return loan_memo_mask_asset_names(&call->who, &c.loan.facts, answer);
}

static enum gz_err get_deadlines_if_withdrawn(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(deadline_request_fini) struct deadline_request c = {0};
    TRY(load_requested_deadlines(ctx, call, &c));
    if (c.suit.id != 0) return deadlines_if_withdrawn_json(&c.loan, c.suit.reference, answer);
    return refuse(&call->why, GZ_MALFORMED, "撤诉须指定案件：请填写案件编号");
}

static const struct deadline_action_handler {
    /* `success_message` is shown after the action succeeds. `loan_status_message` replaces it if
     * the action concerns a loan's sale, write-off or typed balance. */
    const char *action_name, *success_message, *loan_status_message;
    enum gz_err (*run)(struct deadline_action_request *x);
} days_steps[] = {
    {"enter", "已登记，期限已重新计算。", NULL, enter_manual_loan_event},
    {"take_back", "已撤销，期限已重新计算。", "已撤销。", revoke_manual_loan_event},
    {"property", "已登记。", NULL, property_entry_enter},
    {"asked", "已记录。", NULL, record_deadline_inquiry_to_court},
    {"name_party", "已指明当事人，期限已重新计算。", NULL, assign_party_to_ambiguous_record},
    {"waive", "已提交复核。同意前本项照常提醒。", NULL, request_waiver_of_right},
    {"confirm", "已同意，本项不再提醒。", "已同意，已登记。", approve_waiver_or_loan_status_change},
    {"send_back", "已退回，本项照常提醒。", "已退回，贷款记录不变。",
     reject_waiver_or_loan_status_change},
    {"prefer", "已改按本行的登记计算。", NULL, let_manual_entry_override_court_docket},
    {"assign", "已划分，欠款和期限已重新计算。", NULL, ledger_assignment_record},
    {"verify", "已确认。", NULL, confirm_manual_entry},
    {"difference", "差额已确认。此后到账的款项仍可登记。", NULL,
     confirm_debt_unrecovered_by_enforcement},
};

static enum gz_err run_deadline_action(void *ctx, struct page_call *call, bool only_if_new,
                                       json_t **answer)
{
    DEFER(deadline_request_fini) struct deadline_request c = {0};
    const struct deadline_action_handler                *step = days_steps;
    TRY(load_requested_deadlines(ctx, call, &c));
    while (step < days_steps + COUNT_OF(days_steps) &&
           !bytes_eq(bytes_str(step->action_name), json_member_bytes(call->body, "act")))
        step++;
    if (step == days_steps + COUNT_OF(days_steps))
        return refuse(&call->why, GZ_MALFORMED,
                      "请写明 act：enter、take_back、asked、waive、confirm、send_back、"
                      "name_party、prefer、verify、difference、assign、property");
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = {c.l->bank, c.l->db, &call->who, &call->permit, call->now},
        .deadlines = &c.loan,
        .input = call->body,
        .litigation = c.l,
        .why = &call->why};
    TRY(read_form_field_upload(call, "proof", &x.scan));
    const struct manual_entry_form *form =
        manual_entry_form_of_event(json_member_str(call->body, "event"));
    if (step->run == enter_manual_loan_event && form != NULL)
        audit_note_set_item_description(form->title);
    const char *repeated = NULL;
    if (step->run == enter_manual_loan_event && only_if_new)
        TRY(repeated_entry_find(&x, &repeated));
    if (repeated != NULL)
        return json_assign_or_fail_if_null(answer, json_pack("{s:s, s:s, s:b}", "says",
                                                             "此前已登记，未重复记录。", "record",
                                                             repeated, "is_repeated", true));
    TRY(step->run(&x));
    c.l->on_new_records(c.l->ctx);
    const struct manual_entry *about =
        loan_deadlines_find_manual_entry(&c.loan, json_member_str(x.entry, "about"));
    const bool is_status = about != NULL && about->requested_record != NULL;
    *answer = json_pack("{s:s, s:s, s:O*}", "says",
                        is_status ? step->loan_status_message : step->success_message, "record",
                        x.record, "suit", json_object_get(x.entry, "suit"));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err post_deadline_action(void *ctx, struct page_call *call, json_t **answer)
{
    /* The tables of all officers together get one core. */
    static pthread_mutex_t entering = PTHREAD_MUTEX_INITIALIZER;
    if (!json_member_bool(call->body, "if_new"))
        return run_deadline_action(ctx, call, false, answer);
    TURN_TAKE(entering);
    return run_deadline_action(ctx, call, true, answer);
}

static bool waives_appeal_against_full_win(const struct litigation_context *l,
                                           const struct loan_deadlines     *loan,
                                           const struct manual_entry       *entry)
{
    DEFER(suit_fini) struct suit               suit = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &suit);
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary debt = {0};
    return entry->kind == EVENT_WAIVED && strcmp(entry->code, "appeal") == 0 &&
           suit_get(l->db, bytes_str(entry->suit), &suit) == GZ_OK &&
           judgment_debt_summary_read(l, &loaded, loan->history, loan->today, &debt) == GZ_OK &&
           judgment_debt_summary_full_win(&debt) != NULL;
}

static enum gz_err append_waiver_json(const struct litigation_context *l,
                                      const struct page_call *call, const struct waiver_request *w,
                                      json_t *list)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    const enum gz_err                                e =
        loan_deadlines_read(l, &call->permit, w->matter_id, date_in_beijing(call->now), &loan);
    /* Skip a missing, erased or corrupt loan, so that the other loans' waivers are still listed.
     * The daily to-do page reports the damage. */
    if (e == GZ_MISSING || e == GZ_ERASED || e == GZ_CORRUPT) return GZ_OK;
    TRY(e);
    const struct manual_entry *entry = loan_deadlines_find_manual_entry(&loan, w->evidence_number);
    if (entry == NULL) return GZ_OK;
    json_t *shown = deadline_waiver_json(
        l->db, &(struct deadline_action_context){&loan, &call->who, NULL}, entry);
    TRY(json_append(list, shown));
    return json_put(shown, "is_full_win",
                    json_boolean(waives_appeal_against_full_win(l, &loan, entry)));
}

static enum gz_err get_deadline_waivers(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   waiting = {0};
    DEFER(json_unref) json_t                                    *list = json_array();
    struct waiver_request                                        w;
    size_t                                                       at = 0;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    TRY(waiver_request_list_pending(l->db, &waiting));
    const size_t rows_max = list_row_limit(call, WAIVERS_LISTED_MAX);
    for (; at < waiting.n && json_array_size(list) < rows_max; at += sizeof w) {
        memcpy(&w, waiting.p + at, sizeof w);
        TRY(append_waiver_json(l, call, &w, list));
    }
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:O, s:b}", "waivers", list, "has_more", at < waiting.n));
}

const struct page_route deadline_page_routes[] = {
    {"GET /api/suits/{id}/days", get_deadlines},
    {"GET /api/suits/{id}/days/withdrawn", get_deadlines_if_withdrawn},
    {"POST /api/suits/{id}/days", post_deadline_action},
    {"GET /api/waivers", get_deadline_waivers},
};
const size_t deadline_page_routes_n = COUNT_OF(deadline_page_routes);
