#include "api/people/suit_handover_on_staff_change.h"

#include <string.h>

#include "base/refusal.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "store/litigation/todo_assignment.h"

#define NO_SUCCESSOR "暂不移交"

void staff_suit_assignments_fini(struct staff_suit_assignments *c)
{
    officer_caseloads_fini(&c->load);
    new_officer_candidates_fini(&c->successors);
}

enum gz_err suit_handover_list_suits(const struct staff_suit_assignments *c,
                                     const struct staff_member *s, enum suit_handover_cause cause,
                                     struct buf *out)
{
    struct account after = s->account;
    if (cause == HANDOVER_STAFF_LEAVES) after.is_disabled = true;
    if (cause == HANDOVER_STAFF_TRANSFERS) {
        if (s->lifecycle.pending_request != REQUESTED_MOVE) return GZ_OK;
        after.role = s->lifecycle.requested_post.role;
        memcpy(after.branch, s->lifecycle.requested_post.unit, sizeof after.branch);
    }
    return list_suits_account_cannot_handle(officer_caseloads_open_suits_of(&c->load, after.id),
                                            &after, c->successors.bank_name, out);
}

/* Adds the form field for choosing who takes over the suits. Returns false if nobody can take all
 * of them. */
static bool add_form_field_to_choose_successor(const struct staff_suit_assignments *c,
                                               struct assigned_suits                suits,
                                               enum suit_handover_cause cause, struct form *form)
{
    DEFER(json_unref) json_t *options = eligible_new_officer_labels(&c->successors, suits);
    const bool                has_any = json_array_size(options) > 0;
    const bool                may_wait = cause != HANDOVER_ACCESS_LOST;
    if (!has_any && form->body == NULL) return false;
    if (may_wait) json_array_append_new(options, json_string(NO_SUCCESSOR));
    form_declare_and_read_field(
        form,
        &(struct form_field){"successor", "接手人", TYPED_CHOICE, .options = options,
                             .is_optional = may_wait && form->body != NULL,
                             .error_message = "须为在职且有权办理这些案件的经办人：请刷新页面"},
        NULL);
    return has_any;
}

enum gz_err suit_handover_add_successor_field(const struct staff_suit_assignments *c,
                                              const struct staff_member           *s,
                                              enum suit_handover_cause cause, struct form *form,
                                              struct buf *message)
{
    static const char *const   states[] = {[HANDOVER_STAFF_LEAVES] = "",
                                           [HANDOVER_STAFF_TRANSFERS] = "调岗后无权办理",
                                           [HANDOVER_ACCESS_LOST] = "无人办理"};
    DEFER(buf_fini) struct buf array = {0};
    TRY(suit_handover_list_suits(c, s, cause, &array));
    const struct assigned_suits suits = assigned_suits_from_buffer(&array);
    if (suits.n == 0) return GZ_OK;
    TRY(buf_addf(message, "%s名下有 %zu 件未结案件%s", s->account.person, suits.n, states[cause]));
    return buf_add_str(message,
                       add_form_field_to_choose_successor(c, suits, cause, form)
                           ? "，请指定接手人。"
                           : "，没有一名经办人有权接手全部案件：请复核人或负责人在“诉讼案件”中"
                             "按支行分别移交。");
}

enum gz_err suit_handover_to_successor(const struct suit_handover_request *x, struct buf *message,
                                       struct buf *why)
{
    /* The hand-over records one of these fixed reasons, because everybody on the case can read it
     * and the administrator's own reason may be confidential. */
    static const char *const     reasons[] = {[HANDOVER_STAFF_LEAVES] = "原经办人离职",
                                              [HANDOVER_STAFF_TRANSFERS] = "原经办人调岗",
                                              [HANDOVER_ACCESS_LOST] = "原经办人无法继续办理"};
    DEFER(buf_fini) struct buf   array = {0};
    DEFER(form_fini) struct form form = {.body = x->body};
    struct suit_reassignment     h = x->reassignment;
    TRY(suit_handover_list_suits(x->suit_assignments, x->person, x->cause, &array));
    const struct assigned_suits suits = assigned_suits_from_buffer(&array);
    if (suits.n == 0)
        return x->cause == HANDOVER_ACCESS_LOST
                   ? refuse(why, GZ_CONFLICT, "该人员名下没有待移交的案件：请刷新页面")
                   : GZ_OK;
    (void)add_form_field_to_choose_successor(x->suit_assignments, suits, x->cause, &form);
    TRY(form_finish_and_report_errors(&form, why));
    h.to = new_officer_candidates_find_by_label(&x->suit_assignments->successors,
                                                json_member_str(form.values, "successor"));
    h.reason = bytes_str(reasons[x->cause]);
    if (h.to == NULL)
        return buf_addf(message, "%zu 件未结案件尚未移交，其待办转为未分配。", suits.n);
    TRY(suits_reassign(&h, suits, message, why));
    const bool is_gone =
        x->cause == HANDOVER_STAFF_LEAVES || x->person->lifecycle.state == ACCOUNT_LEFT;
    return is_gone ? todo_assignments_transfer(h.db, x->person->account.id, h.to->id) : GZ_OK;
}
