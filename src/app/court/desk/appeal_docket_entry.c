#include "app/court/desk/appeal_docket_entry.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/case/appeal_status.h"
#include "litigation/remand_for_retrial.h"
#include "base/refusal.h"
#include "app/docket_decoding.h"
#include "litigation/loan_event.h"
#include "litigation/step_number.h"

const char *appeal_docket_entry_blocking_reason(enum docket_entry_code            code,
                                                const struct court_case_progress *c)
{
    const bool needs_decision = code == DOCKET_EFFECTIVE || code == DOCKET_CONCLUDED ||
                                code == DOCKET_ENFORCEMENT || code == DOCKET_CORRECTING_RULING;
    if (needs_decision && remand_is_pending(&c->docket))
        return "本案已发回重审：请先登记重审后的裁判";
    if (case_decisions_ends_suit(c->appeal_result) &&
        (code == DOCKET_EFFECTIVE || code == DOCKET_ENFORCEMENT || code == DOCKET_APPEAL))
        return "二审已撤销原判，诉讼已终结：不能再登记该节点";
    if (code != DOCKET_SENT_UP && code != DOCKET_APPEAL_WITHDRAWN && code != DOCKET_APPEAL_ANSWERED)
        return NULL;
    const struct appeal_status s = appeal_status_of(c);
    if (!appeal_is_pending(&s)) return "本案没有待二审的上诉，不能登记该节点";
    return code == DOCKET_SENT_UP && s.sent_up != NULL
               ? "本案已报送二审：如登记有误，请先撤销原记录"
               : NULL;
}

/* Whether the docket has an appeal that names no appellant. A case system may report one that
 * way. */
static bool has_appeal_without_party(const struct court_case_progress *c)
{
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_APPEAL && e->party < 1 &&
            appeal_find_withdrawal(&c->docket, e) == NULL)
            return true;
    return false;
}

bool appeal_docket_entry_may_name_party(enum docket_entry_code            code,
                                        const struct court_case_progress *c, int position)
{
    if (code != DOCKET_APPEAL_WITHDRAWN) return true;
    const struct party_appeal_status p = appeal_status_of_party(c, position);
    return (p.appeal != NULL && p.withdrawal == NULL) || has_appeal_without_party(c);
}

static enum gz_err prefix_entry_text(const char *prefix, struct docket_entry_draft *entry,
                                     json_t *fields)
{
    TRY(json_put(fields, "text",
                 json_sprintf("%s%s%s", prefix, entry->text != NULL ? "；" : "",
                              entry->text != NULL ? entry->text : "")));
    entry->text = json_member_str(fields, "text");
    return GZ_OK;
}

/* LAW 民诉解释#257 */
static enum gz_err add_retrial_number(const struct decoded_suit *c, const struct docket_entry *e,
                                      json_t *fields, struct buf *why)
{
    const struct docket       *d = &c->status.progress.docket;
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    if (remand == NULL || days_since_1970_or_zero(e->on) < days_since_1970_or_zero(remand->on))
        return refuse(why, GZ_MALFORMED,
                      "“案号”仅在发回重审之后填写：请核对日期，或先登记二审裁判");
    if (e->result != RESULT_ORDINARY)
        return refuse(why, GZ_MALFORMED, "发回重审的案件须适用普通程序：请更正“结果”");
    if (case_number_is_same(e->case_number, c->status.case_number) ||
        remand_is_former_number(d, e->case_number) ||
        !step_number_fits(EVENT_ACCEPTED, bytes_str(e->case_number)))
        return refuse(why, GZ_MALFORMED, "“案号”请填写本院为重审新编的案号");
    return json_put(fields, "former_number", json_string(c->status.case_number));
}

static enum gz_err check_correction(const struct court_case_progress *c,
                                    const struct docket_entry *e, struct buf *why)
{
    if (c->decision == NULL ||
        days_since_1970_or_zero(e->on) < days_since_1970_or_zero(c->decision->on))
        return refuse(why, GZ_MALFORMED, "“日期”早于所补正的裁判：请核对");
    if (e->result != RESULT_RESTARTS ||
        (!court_case_is_unappealable(c) &&
         court_case_find_entry_since_decision(
             c, DOCKET_BIT(EFFECTIVE) | DOCKET_BIT(APPEAL_DECISION), 0) == NULL))
        return GZ_OK;
    return refuse(why, GZ_CONFLICT, "该裁判已生效或不能上诉，上诉期不能重新起算：请不选“结果”");
}

/* The appellate court's name, or its result, is also written into the docket entry's free text, for
 * bank software that does not read the structured fields. */
enum gz_err appeal_docket_entry_add_details(const struct decoded_suit *c,
                                            struct docket_entry_draft *entry, json_t *fields,
                                            struct buf *why)
{
    DEFER(json_unref) json_t         *stored = docket_entry_json(entry);
    const struct docket_entry         e = docket_entry_decode(stored);
    const struct court_case_progress *progress = &c->status.progress;
    if (e.code == DOCKET_ACCEPTED && e.case_number[0] != 0)
        return add_retrial_number(c, &e, fields, why);
    if (e.code == DOCKET_APPEAL_DECISION && e.case_number[0] != 0 &&
        !step_number_fits(EVENT_APPEAL_DECIDED, bytes_str(e.case_number)))
        return refuse(why, GZ_MALFORMED, "“案号”请填写一个二审案号，如（2027）鲁99民终1号");
    if (e.code == DOCKET_CORRECTING_RULING) return check_correction(progress, &e, why);
    if (e.code != DOCKET_SENT_UP && e.code != DOCKET_APPEAL_DECISION) return GZ_OK;
    const struct bytes above = decoded_suit_appeal_court_name(c);
    if (e.code == DOCKET_SENT_UP || progress->decision != NULL)
        json_member_set(fields, "court", above);
    if (e.code == DOCKET_SENT_UP)
        return above.n == 0 ? GZ_OK
                            : prefix_entry_text(json_member_str(fields, "court"), entry, fields);
    if (progress->decision != NULL &&
        days_since_1970_or_zero(e.on) < days_since_1970_or_zero(progress->decision->on))
        return refuse(why, GZ_MALFORMED, "“日期”早于一审裁判：请核对");
    /* A result that is added later belongs to the day of its decision. */
    if (progress->appeal_result == RESULT_UNKNOWN || progress->appeal_result == RESULT_DATA) {
        const struct docket_entry *known =
            case_decisions_read(&progress->docket).appeal.newest_entry;
        json_t *when = json_of_time(beijing_midnight(docket_entry_event_date(known)));
        TRY(json_put(fields, "when", when));
        entry->when = json_string_value(when);
    }
    return GZ_OK;
}
