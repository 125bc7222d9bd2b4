#include "app/people/staff_absence_delegation.h"

#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/staff_absence.h"

struct deputy_candidates {
    const struct staff_absence_context *context;
    /* Maps each candidate's label in the form to the account ID. */
    json_t                             *account_ids;
    json_t                             *options;
};

static enum gz_err collect_deputy_candidate(void *ctx, const struct account *a)
{
    const struct deputy_candidates *found = ctx;
    const struct account           *absent = found->context->absent_user;
    const struct permission_request own = account_build_permission_request(absent, ACT_SUIT_ENTER);
    struct permission_request       other = account_build_permission_request(a, ACT_SUIT_ENTER);
    other.head_branch = found->context->branch_name;
    if (a->is_disabled || a->id == absent->id || account_role_bit(a) != account_role_bit(absent) ||
        permission_check(&other, &(struct permission_target){
                                     .unit = permission_requester_unit(&own)}) != VERDICT_ALLOWED)
        return GZ_OK;
    json_t *text = json_sprintf("%s（%s）", a->person, a->name);
    TRY(json_append(found->options, text));
    return json_put(found->account_ids, json_string_value(text), json_integer(a->id));
}

static enum gz_err add_absence_form_fields(const struct staff_absence_context *d, struct form *form,
                                           int64_t *deputy)
{
    DEFER(json_unref) json_t *ids = json_object(), *options = json_array();
    char                      today[DATE_TEXT_SIZE];
    TRY(account_list_staff(d->db, collect_deputy_candidate,
                           &(struct deputy_candidates){d, ids, options}));
    if (json_array_size(options) == 0) return GZ_MISSING;
    form_declare_and_read_field(form,
                                &(struct form_field){"from", "开始日期", .type = TYPED_ANY_DAY},
                                date_encode(d->today, today));
    form_declare_and_read_field(form, &(struct form_field){"to", "结束日期", .type = TYPED_ANY_DAY},
                                NULL);
    form_declare_and_read_field(
        form, &(struct form_field){"deputy", "代办人", TYPED_CHOICE, .options = options}, NULL);
    *deputy = json_member_int(ids, json_member_str(form->values, "deputy"));
    return GZ_OK;
}

enum gz_err staff_absence_build_deputy_form(const struct staff_absence_context *d,
                                            struct form                        *form)
{
    return add_absence_form_fields(d, form, &(int64_t){0});
}

static enum gz_err store_absence(struct db *db, const struct staff_absence *s)
{
    DB_BEGIN(db);
    TRY(staff_absence_put(db, s));
    return db_commit(db);
}

enum gz_err staff_absence_begin(const struct staff_absence_context *d, const json_t *body,
                                struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = body};
    struct staff_absence         s = {.account = d->absent_user->id};
    struct date                  from, to;
    TRY(add_absence_form_fields(d, &form, &s.deputy));
    TRY(form_finish_and_report_errors(&form, why));
    TRY(date_decode(json_member_bytes(form.values, "from"), &from));
    TRY(date_decode(json_member_bytes(form.values, "to"), &to));
    s.first_day = date_to_days(from);
    s.last_day = date_to_days(to);
    if (s.last_day >= s.first_day && s.last_day >= date_to_days(d->today))
        return store_absence(d->db, &s);
    return refuse(why, GZ_MALFORMED, "“结束日期”不能早于开始日期或今日");
}

enum gz_err staff_absence_end(const struct staff_absence_context *d)
{
    return store_absence(d->db, &(struct staff_absence){.account = d->absent_user->id,
                                                        .deputy = d->absent_user->id});
}
