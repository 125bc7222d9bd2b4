#include "app/court/desk/step_doubts.h"

#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/working_day_calendar.h"

#define OPENING_HOUR "08:00"
#define CLOSING_HOUR "18:00"

struct judge_list {
    struct bytes court;
    json_t      *names;
};

static enum gz_err add_judge_of_court(void *ctx, const struct account *a)
{
    const struct judge_list        *list = ctx;
    const struct permission_request to_rule = account_build_permission_request(a, ACT_DESK_RULE);
    if (a->is_disabled || !bytes_eq(permission_requester_unit(&to_rule), list->court) ||
        !account_role_allows(a, ACT_DESK_RULE))
        return GZ_OK;
    DEFER(json_unref) json_t *name = json_string(a->person);
    return json_array_contains(list->names, name) ? GZ_OK
                                                  : json_append(list->names, json_incref(name));
}

enum gz_err step_doubts_list_judges(const struct court_staff_context *d, json_t *names)
{
    return account_list_staff(d->db, add_judge_of_court,
                              &(struct judge_list){permission_requester_unit(&d->permit), names});
}

static bool is_outside_sitting_hours(struct bytes hour)
{
    return hour.n == strlen(OPENING_HOUR) &&
           (memcmp(hour.p, OPENING_HOUR, hour.n) < 0 || memcmp(hour.p, CLOSING_HOUR, hour.n) >= 0);
}

/* A judge finds his cases by the name in his account. */
static enum gz_err doubt_judge(const struct court_staff_context *d, const struct typed_step *step,
                               json_t *doubts)
{
    DEFER(json_unref) json_t *judges = json_array();
    DEFER(json_unref) json_t *name = json_stringn((const char *)step->judge.p, step->judge.n);
    if (name == NULL) return GZ_MEMORY;
    TRY(step_doubts_list_judges(d, judges));
    if (json_array_contains(judges, name)) return GZ_OK;
    const char *effect = step->code == DOCKET_ASSIGNED ? "，案件不会列入任何法官的在办案件" : "";
    return json_append(
        doubts, json_sprintf("本院没有姓名为“%s”的法官账号%s", json_string_value(name), effect));
}

enum gz_err step_doubts_list(const struct court_staff_context *d, const struct typed_step *step,
                             json_t *doubts)
{
    const bool is_hearing = step->code == DOCKET_HEARING;
    if (is_hearing && date_is_known(step->on) && !date_is_working_day(step->on))
        TRY(json_append(doubts, json_sprintf("%s是休息日", date_in_chinese(step->on).text)));
    if (is_hearing && is_outside_sitting_hours(step->hour))
        TRY(json_append(doubts, json_sprintf("%.*s 不在通常的开庭时间内", (int)step->hour.n,
                                             (const char *)step->hour.p)));
    return step->judge.n == 0 ? GZ_OK : doubt_judge(d, step, doubts);
}

static bool is_within_running_period(struct date on, const struct answer_periods *periods)
{
    return date_is_before(on, periods->last_day) || date_is_same(on, periods->last_day);
}

bool step_doubts_is_hearing_early(struct date on, const struct answer_periods *periods)
{
    return date_is_known(on) && (periods->unserved_n > 0 || is_within_running_period(on, periods));
}

enum gz_err step_doubts_describe_periods(struct date on, const struct answer_periods *periods,
                                         struct buf *out)
{
    if (periods->unserved_n > 0)
        TRY(buf_addf(out, "%zu 名被告尚未送达，答辩期未起算，开庭时未满的不能缺席判决",
                     periods->unserved_n));
    if (!date_is_known(periods->last_day)) return GZ_OK;
    return buf_addf(out, "%s答辩期至%s%s", periods->unserved_n > 0 ? "；其他被告的" : "",
                    date_in_chinese(periods->last_day).text,
                    is_within_running_period(on, periods) ? "，在所填日期开庭不能缺席判决" : "");
}

enum gz_err step_doubts_check(const struct decoded_suit *c, const struct typed_step *step,
                              struct buf *why)
{
    DEFER(json_unref) json_t   *doubts = json_array();
    DEFER(buf_fini) struct buf  early = {0};
    const struct answer_periods periods = pretrial_answer_periods(c);
    const bool                  is_hearing = step->code == DOCKET_HEARING;
    TRY(step_doubts_list(c->desk, step, doubts));
    if (is_hearing && step_doubts_is_hearing_early(step->on, &periods)) {
        TRY(step_doubts_describe_periods(step->on, &periods, &early));
        TRY(json_append(doubts, json_stringn((const char *)early.p, early.n)));
    }
    if (json_array_size(doubts) == 0) return GZ_OK;
    JSON_EACH(doubt, doubts) TRY(buf_add_all(why, json_string_value(doubt), "。"));
    return refusef(why, GZ_CONFLICT, "请核对；无误的，请确认“%s”",
                   is_hearing ? CONFIRM_HEARING_LABEL : CONFIRM_ASSIGNMENT_LABEL);
}
