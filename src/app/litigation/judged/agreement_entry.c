#include "app/litigation/judged/agreement_entry.h"

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/operative_part_fields.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

void agreement_entry_define_form(struct form *form, const struct decided_suit_context *)
{
    const struct form_field fields[] = {
        {"after_instalments", "各期按时付清后", TYPED_CHOICE,
         .choices = FORM_CHOICES({.word = AGREEMENT_ENDS_DEBT}, {.word = AGREEMENT_LEAVES_REST})},
        {"proof", "和解协议或笔录", .type = TYPED_FILE}};
    POOL_EACH(shared, operative_part_fields) {
        struct form_field rows = shared->form;
        rows.is_optional = false;
        if (rows.key != NULL && strcmp(rows.key, "instalments") == 0)
            form_declare_and_read_field(form, &rows, NULL);
    }
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        form_declare_and_read_field(form, &fields[i], NULL);
}

const char *agreement_entry_obstacle(const struct decided_suit_context *s)
{
    const struct enforcement_agreement a = enforcement_agreement_of(s->history, s->debt->suit);
    if (a.measure == NULL || a.is_lifted)
        return "请先登记判项，并在“登记进展”中以“执行措施”登记与借款人的执行和解";
    if (a.entry != NULL) return "和解条款已登记：有误的，请先撤销";
    if (agreed_plan_is_in_force(&s->history->plan) ||
        s->history->plan.agreed_day >= date_to_days(a.measure->on))
        return "本笔贷款另有和解方案：请按该方案办理，或核定余额";
    return NULL;
}

enum gz_err agreement_entry_enter(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t           *entry = NULL;
    DEFER(pool_fini) struct memory_pool pool = {0};
    const char                         *obstacle = agreement_entry_obstacle(&x->suit);
    if (obstacle != NULL) return refuse(x->why, GZ_CONFLICT, obstacle);
    const struct date on =
        enforcement_agreement_of(x->suit.history, x->suit.debt->suit).measure->on;
    TRY(read_judgment_entry_form(x, agreement_entry_define_form, &entry));
    TRY(json_put(entry, "event", json_string("agreement")));
    TRY(json_put(entry, "day", json_of_date(on)));
    const struct dated_sums rows = judgment_entry_decode(entry, &pool).instalments;
    TRY(pool_check_for_failed_allocation(&pool));
    POOL_EACH(row, rows)
        if (row->day < (row == rows.all ? date_to_days(on) : row[-1].day))
            return refuse(x->why, GZ_MALFORMED,
                          "“分期”的日期早于和解之日或上一期：请按先后填写，不含和解前已付的款项");
    if (x->scan.n == 0) return refuse(x->why, GZ_MALFORMED, "请上传“和解协议或笔录”");
    return store_judgment_record(x, entry,
                                 (struct judgment_record_and_audit_labels){
                                     "agreement", "登记执行和解条款", "agreement_entered", x});
}
