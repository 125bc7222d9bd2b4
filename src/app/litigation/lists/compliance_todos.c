#include "app/litigation/lists/compliance_todos.h"

#include <stdio.h>

#include "app/procedure/compliance_form_input.h"
#include "app/procedure/compliance_case.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"
#include "store/operation/work_item_deadline.h"

static const struct todo_next_step procedure_todo_step = {"procedure",
                                                          .link_target = PLACE_WORKLIST};

struct compliance_todo_collector {
    struct todo_list              *list;
    struct compliance_user_context user;
};

static enum gz_err add_compliance_todo(void *collector, const struct work_item_deadline *due)
{
    const struct compliance_todo_collector *r = collector;
    struct todo_list                       *l = r->list;
    struct matter                           loan = {0};
    char                                    at[TIME_TEXT_SIZE];
    const enum gz_err                       e =
        compliance_case_check_access(&r->user, &(struct procedure_row){.matter_id = due->loan_id});
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (due->loan_id != 0) TRY(matter_get_id(r->user.db, due->loan_id, &loan));
    struct todo_item d = {.loan_id = due->loan_id,
                          .next_step = &procedure_todo_step,
                          .group = TODOS_PROCEDURE,
                          .task = DAY_TASK_KINDS,
                          .is_for_whole_role = true,
                          .is_mine = (due->roles & account_role_bit(l->viewer)) != 0,
                          .due_on = date_in_beijing(due->due_at)};
    (void)snprintf(d.code, sizeof d.code, "%.*s", (int)due->list_name.n,
                   (const char *)due->list_name.p);
    const struct bytes hour = {(const uint8_t *)format_beijing_rfc3339(due->due_at.s, at) +
                                   DATE_TEXT_SIZE,
                               sizeof "09:30" - 1};
    if (due->has_time_of_day) TRY(todo_list_store_bytes(l, hour, &d.text.time_of_day));
    TRY(todo_list_store_bytes(l, due->due_action, &d.text.kind));
    TRY(todo_list_store_bytes(l, due->item_key, &d.text.party));
    TRY(todo_list_store_text(l, loan.handle, &d.text.loan));
    return todo_list_add(l, &d);
}

enum gz_err todo_list_add_compliance_items(struct todo_list                *l,
                                           const struct permission_request *who)
{
    struct compliance_todo_collector r = {
        l, {l->assignees.context.bank, l->assignees.context.db, l->viewer, *who}};
    r.user.permit.act = ACT_PROCESS_READ;
    if (!account_role_allows(l->viewer, ACT_PROCESS_READ)) return GZ_OK;
    return work_item_deadlines_visit_all(r.user.db, add_compliance_todo, &r);
}

json_t *compliance_todos_to_json(const struct todo_list *l, bool of_everybody, struct date on)
{
    DEFER(json_unref) json_t *rows = json_array();
    for (size_t i = 0; i < todo_list_size(l); i++) {
        const struct todo_item *d = todo_list_at(l, i);
        if (d->group != TODOS_PROCEDURE || !(of_everybody || d->is_mine)) continue;
        if (on.year != 0 && date_to_days(d->due_on) != date_to_days(on)) continue;
        json_t *row = json_pack(
            "{ss ss ss so ss* sb ss*}", "list", d->code, "key", todo_list_text_at(l, d->text.party),
            "what", todo_list_text_at(l, d->text.kind), "on", json_of_date_or_null(d->due_on),
            "hour", d->text.time_of_day == 0 ? NULL : todo_list_text_at(l, d->text.time_of_day),
            "is_mine", d->is_mine, "loan",
            d->text.loan == 0 ? NULL : todo_list_text_at(l, d->text.loan));
        if (json_array_append_new(rows, row) != 0) return NULL;
    }
    return json_incref(rows);
}
