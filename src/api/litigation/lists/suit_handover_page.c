#include "api/litigation/lists/suit_handover_page.h"

#include "api/ui_action_button.h"
#include "app/form/input_form.h"
#include "app/litigation/lists/reassign_suits.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { HANDOVER_REASON_CHARACTERS = 150 };

static enum gz_err read_officer_workloads(const struct litigation_pages_context *p,
                                          struct page_call *call, struct officer_caseloads *out)
{
    TRY(litigation_pages_require_feature_available(p, call));
    return officer_caseloads_read(p->board, p->days, &call->permit, date_in_beijing(call->now),
                                  out);
}

/* --- listing the loan officers with their workloads ------------------------------------------- */

static enum gz_err add_officer_workload_to_list(struct db *db, const struct page_call *call,
                                                const struct officer_caseloads *load,
                                                int64_t officer_id, json_t *list)
{
    DEFER(buf_fini) struct buf  beyond = {0};
    const struct assigned_suits open = officer_caseloads_open_suits_of(load, officer_id);
    struct account              a;
    TRY(account_get_by_id(db, officer_id, &a));
    TRY(list_suits_account_cannot_handle(open, &a, call->permit.head_branch, &beyond));
    return json_append(list,
                       JSON_OBJECT_OF(PUT("id", officer_id), PUT("person", a.person),
                                      PUT("user", a.name), PUT("open", open.n),
                                      PUT("stranded", assigned_suits_from_buffer(&beyond).n)));
}

static enum gz_err get_officers_with_workload(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                 *p = ctx;
    DEFER(officer_caseloads_fini) struct officer_caseloads load = {0};
    DEFER(json_unref) json_t                              *list = json_array();
    TRY(read_officer_workloads(p, call, &load));
    DB_SESSION(db, p->bank->pool);
    const struct assigned_suits suits = assigned_suits_from_buffer(&load.suits);
    for (size_t i = 0; i < suits.n; i++)
        if (i == 0 || suits.all[i].officer != suits.all[i - 1].officer)
            TRY(add_officer_workload_to_list(db, call, &load, suits.all[i].officer, list));
    return json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("officers", json_incref(list))));
}

/* --- handing suits over to another loan officer ----------------------------------------------- */

struct handover_request {
    struct buf                    suits; /* an array of struct assigned_suit */
    struct new_officer_candidates successors;
    struct form                   form;
};

static void handover_request_fini(struct handover_request *x)
{
    buf_fini(&x->suits);
    new_officer_candidates_fini(&x->successors);
    form_fini(&x->form);
}

/* A suit outside the caller's access scope is refused like one that does not exist. */
static enum gz_err find_suits_in_request(const struct litigation_pages_context *p,
                                         struct page_call *call, struct buf *out)
{
    DEFER(officer_caseloads_fini) struct officer_caseloads load = {0};
    DEFER(json_unref) json_t                              *wanted = json_object();
    const json_t *named = json_object_get(call->body, "suits");
    if (json_array_size(named) == 0 || json_array_size(named) > HANDOVER_SUITS_MAX)
        return refusef(&call->why, GZ_MALFORMED, "请选择要移交的案件，每次至多 %d 件",
                       HANDOVER_SUITS_MAX);
    JSON_EACH(one, named)
        TRY(json_put(wanted, json_is_string(one) ? json_string_value(one) : "", json_true()));
    TRY(read_officer_workloads(p, call, &load));
    const struct assigned_suits suits = assigned_suits_from_buffer(&load.suits);
    for (size_t i = 0; i < suits.n; i++)
        if (json_object_get(wanted, suits.all[i].reference) != NULL)
            TRY(buf_add(out, (struct bytes){(const uint8_t *)&suits.all[i], sizeof *suits.all}));
    if (assigned_suits_from_buffer(out).n == json_object_size(wanted)) return GZ_OK;
    return refuse(&call->why, GZ_MISSING, "所选案件不存在，或不在本人的权限范围内：请刷新页面");
}

/* Checks that the user may reassign these suits. Money recovered is credited to a suit's loan
 * officer, so one officer may not take or give away the suits of another who can still work on
 * them. */
static enum gz_err check_may_hand_over(struct db *db, struct page_call *call,
                                       struct assigned_suits suits)
{
    struct account officer = {0};
    if (!account_role_allows(&call->who, ACT_SUIT_DRAFT)) return GZ_OK;
    for (size_t i = 0; i < suits.n; i++) {
        const struct assigned_suit *s = &suits.all[i];
        if (s->officer == call->who.id) continue;
        if (s->officer != officer.id) TRY(account_get_by_id(db, s->officer, &officer));
        if (account_may_handle_suit(s, &officer, call->permit.head_branch))
            return refuse_all(&call->why, GZ_DENIED, "案件 ", s->reference, " 由", officer.person,
                              "经办：须由其本人、复核人或负责人移交");
    }
    return GZ_OK;
}

static enum gz_err read_handover_request(const struct litigation_pages_context *p, struct db *db,
                                         struct page_call *call, struct handover_request *x)
{
    TRY(find_suits_in_request(p, call, &x->suits));
    const struct assigned_suits suits = assigned_suits_from_buffer(&x->suits);
    TRY(check_may_hand_over(db, call, suits));
    TRY(new_officer_candidates_read(db, call->permit.head_branch, &x->successors));
    DEFER(json_unref) json_t *options = eligible_new_officer_labels(&x->successors, suits);
    if (json_array_size(options) == 0)
        return refuse(&call->why, GZ_CONFLICT,
                      "没有其他经办人有权办理所选的全部案件：请按支行分别移交，"
                      "或请安全管理员为该支行开立经办账号");
    x->form.body = call->body;
    form_declare_and_read_field(
        &x->form,
        &(struct form_field){"to", "接手人", TYPED_CHOICE, .options = options,
                             .error_message = "须为在职且有权办理所选全部案件的其他经办人"},
        NULL);
    form_declare_and_read_field(&x->form,
                                &(struct form_field){"reason", "移交原因",
                                                     .max = HANDOVER_REASON_CHARACTERS,
                                                     .hint = "长期保存，请勿填写客户信息。"},
                                NULL);
    return GZ_OK;
}

static enum gz_err post_build_handover_form(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    DB_SESSION(db, p->bank->pool);
    DEFER(handover_request_fini) struct handover_request x = {0};
    TRY(read_handover_request(p, db, call, &x));
    const struct ui_action_button act = {
        "hand_over", .name = "移交案件", .is_primary = true,
        .fields_json = json_incref(x.form.fields),
        .says = "待办事项、期限提醒和原经办人待出席的庭审一并转给接手人，今日起的回款计入接手人。"
                "已起草、已复核的材料仍然有效。"};
    return json_assign_or_fail_if_null(answer, ui_action_button_json(&act));
}

static enum gz_err post_hand_over_suits(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    DB_SESSION(db, p->bank->pool);
    DEFER(handover_request_fini) struct handover_request x = {0};
    DEFER(buf_fini) struct buf                           message = {0};
    TRY(read_handover_request(p, db, call, &x));
    TRY(form_finish_and_report_errors(&x.form, &call->why));
    const struct assigned_suits suits = assigned_suits_from_buffer(&x.suits);
    const char                 *to = json_member_str(x.form.values, "to");
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_reassignment h = {db,
                                        &call->who,
                                        new_officer_candidates_find_by_label(&x.successors, to),
                                        json_member_bytes(x.form.values, "reason"),
                                        call->now,
                                        l->settings_store};
    DB_BEGIN(db);
    TRY(suits_reassign(&h, suits, &message, &call->why));
    TRY(json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("says", buf_bytes(&message)))));
    return db_commit(db);
}

const struct page_route handover_routes[] = {
    {"GET /api/officers", get_officers_with_workload},
    {"POST /api/handovers/form", post_build_handover_form},
    {"POST /api/handovers", post_hand_over_suits},
};
const size_t handover_routes_n = COUNT_OF(handover_routes);
