#include "app/court/desk/jurisdiction_docket_entry.h"

#include "app/court/party/rulings_for_defendant.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_event.h"

/* --- looking up a court by its name or code --------------------------------------------------- */

static bool ends_with(const char *text, const char *end)
{
    const size_t n = strlen(text), end_n = strlen(end);
    return end_n > 0 && n >= end_n && strcmp(text + n - end_n, end) == 0;
}

/* Also matches a court's name that is prefixed with its province, as a ruling may write it. */
bool court_find_by_name_or_code(const struct court_staff_context *d, const char *name,
                                struct filing_rules_court *out)
{
    const struct court_filing_rules *policy =
        court_rules_in_force_on(d->court->rules, date_in_beijing(d->now));
    DEFER(json_unref) json_t *rules = json_parse(policy->text);
    JSON_EACH(row, json_object_get(rules, "courts")) {
        const char *own = json_member_str(row, "name");
        const char *province = strstr(name, "省");
        if (strcmp(name, own) == 0 ||
            (province != NULL && strcmp(province + strlen("省"), own) == 0))
            return filing_rules_find_court(policy, json_member_bytes(row, "code"), out);
    }
    return filing_rules_find_court(policy, bytes_str(name), out);
}

json_t *transfer_target_courts_json(const struct decoded_suit *c)
{
    DEFER(json_unref) json_t *rules =
        json_parse(court_rules_in_force_on(c->desk->court->rules, c->today)->text);
    json_t *names = json_array();
    JSON_EACH(row, json_object_get(rules, "courts"))
        if (!json_member_is(row, "code", c->suit->court))
            (void)json_array_append(names, json_object_get(row, "name"));
    return names;
}

static enum gz_err check_receiving_court(const struct decoded_suit *c, const struct docket_entry *e,
                                         json_t *members, struct buf *why)
{
    struct filing_rules_court row;
    if (e->result != RESULT_TRANSFERRED)
        return e->court[0] == 0 ? GZ_OK
                                : refuse(why, GZ_MALFORMED, "“受移送法院”仅在结果为移送时填写");
    if (!court_find_by_name_or_code(c->desk, e->court, &row))
        return ends_with(e->court, "法院")
                   ? GZ_OK
                   : refuse(why, GZ_MALFORMED, "“受移送法院”请按裁定书填写法院全称");
    if (bytes_eq(row.code, bytes_str(c->suit->court)))
        return refuse(why, GZ_MALFORMED, "“受移送法院”不能是本院：仍由本院审理的，请选择驳回异议");
    return json_put(members, "court", json_of_bytes(row.name));
}

/* --- matching a ruling to the challenges that it decides -------------------------------------- */

static bool ends_jurisdiction_challenge(enum docket_entry_code code)
{
    return code == DOCKET_JURISDICTION_DECIDED || code == DOCKET_JURISDICTION_FINAL ||
           code == DOCKET_JURISDICTION_WITHDRAWN;
}

static bool has_interlocutory_appeal(const struct docket *d)
{
    DOCKET_EACH(e, d)
        if (e->is_interlocutory) return true;
    return false;
}

const char *jurisdiction_entry_blocking_reason(enum docket_entry_code            code,
                                               const struct court_case_progress *c)
{
    if (!ends_jurisdiction_challenge(code)) return NULL;
    if (c->decision != NULL) return "本案已有裁判，不能再登记该节点";
    if (code != DOCKET_JURISDICTION_FINAL) return NULL;
    const struct docket_entry *newest = jurisdiction_find_newest_ruling(&c->docket);
    if (newest == NULL || !has_interlocutory_appeal(&c->docket))
        return "没有对管辖裁定的上诉：请先登记收到上诉状";
    return jurisdiction_ruling_is_final(newest) && jurisdiction_ruling_has_outcome_and_pdf(newest)
               ? "二审裁定已登记：如登记有误，请先撤销原记录"
               : NULL;
}

/* Checks the date of a new docket entry `e` about a ruling on jurisdiction against `known`, an
 * earlier entry about the same ruling. The dates must be equal, unless `known` records the ruling's
 * service, in which case `e` must not be later. */
static enum gz_err check_date_agrees_with_known_ruling(const struct docket_entry *known,
                                                       const struct docket_entry *e,
                                                       struct buf                *why)
{
    const int32_t later = days_since_1970_or_zero(e->on) - days_since_1970_or_zero(known->on);
    if (known->code == DOCKET_JURISDICTION_RULED)
        return later <= 0
                   ? GZ_OK
                   : refusef(why, GZ_MALFORMED, "“日期”晚于该裁定的送达日（%s）：请按裁定书填写",
                             date_in_chinese(known->on).text);
    return later == 0 ? GZ_OK
                      : refusef(why, GZ_MALFORMED, "“日期”与已登记的裁定日期（%s）不同：请核对",
                                date_in_chinese(known->on).text);
}

static bool entry_adds_details_to_known_ruling(const struct docket_entry *known,
                                               const struct docket_entry *e)
{
    return known != NULL && !jurisdiction_ruling_has_outcome_and_pdf(known) &&
           e->code == (jurisdiction_ruling_is_final(known) ? DOCKET_JURISDICTION_FINAL
                                                           : DOCKET_JURISDICTION_DECIDED);
}

/* Checks that there is a challenge to jurisdiction which this ruling decides, or which this entry
 * withdraws. An entry that names no party applies to all pending challenges. */
static enum gz_err check_jurisdiction_challenge_exists(const struct decoded_suit *open,
                                                       const struct docket_entry *e,
                                                       struct buf                *why)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    const struct docket_entry                                   *known =
        jurisdiction_find_newest_ruling(&open->status.progress.docket);
    bool has_any = false, has_pending = false;
    TRY(case_with_defendants_load(&c, open->desk, open->suit->id));
    for (int place = 0;
         e->code != DOCKET_JURISDICTION_FINAL && place <= open->status.progress.participants_n;
         place++) {
        struct case_jurisdiction_challenge challenge;
        if (e->party != 0 && place != 0 && place != e->party) continue;
        if (!case_jurisdiction_challenge_find(&c, place, &challenge)) continue;
        has_any = true;
        has_pending |= challenge.is_pending;
        if (challenge.is_pending && days_since_1970_or_zero(e->on) <
                                        days_since_1970_or_zero(challenge.challenge.received_on))
            return refusef(why, GZ_MALFORMED, "“日期”早于提出异议之日（%s）：请核对",
                           date_in_chinese(challenge.challenge.received_on).text);
    }
    if (has_pending) return GZ_OK;
    if (entry_adds_details_to_known_ruling(known, e))
        return check_date_agrees_with_known_ruling(known, e, why);
    if (e->code == DOCKET_JURISDICTION_FINAL) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  has_any ? "该异议已裁定或已撤回：如登记有误，请先撤销原记录"
                          : "没有待裁定的管辖权异议：请核对当事人，或先登记该异议");
}

/* The ruling's result is spelled out in the entry's text, which a bank can show even if its
 * software does not know the result code. */
enum gz_err jurisdiction_entry_validate_and_fill(const struct decoded_suit *c,
                                                 struct docket_entry_draft *entry, json_t *fields,
                                                 struct buf *why)
{
    const enum docket_entry_code code = docket_code_from_name(entry->code);
    if (!ends_jurisdiction_challenge(code)) return GZ_OK;
    DEFER(json_unref) json_t *stored = docket_entry_json(entry);
    const struct docket_entry e = docket_entry_decode(stored);
    if (stored == NULL) return GZ_MEMORY;
    TRY(check_jurisdiction_challenge_exists(c, &e, why));
    if (code == DOCKET_JURISDICTION_WITHDRAWN) return GZ_OK;
    TRY(check_receiving_court(c, &e, fields, why));
    const bool ends_hearing =
        e.result == RESULT_TRANSFERRED &&
        docket_count_entries(&c->status.progress.docket, DOCKET_BIT(HEARING)) > 0;
    if (!ends_hearing) return GZ_OK;
    TRY(json_put(fields, "text",
                 json_sprintf("原定开庭不再进行%s%s", e.text[0] != 0 ? "；" : "", e.text)));
    entry->text = json_member_str(fields, "text");
    return GZ_OK;
}

enum gz_err strike_service_of_jurisdiction_ruling(const struct decoded_suit       *c,
                                                  struct filing_row               *suit,
                                                  const struct docket_entry       *ruling,
                                                  const struct docket_entry_draft *strike)
{
    const struct docket *d = &c->status.progress.docket;
    DOCKET_EACH(e, d) {
        const struct docket_entry *served = jurisdiction_ruling_for_service_entry(d, e);
        if (served == NULL || served->index != ruling->index ||
            ruling->code == DOCKET_JURISDICTION_RULED || !e->is_entered || e->index < ruling->index)
            continue;
        DEFER(json_unref) json_t *members =
            docket_fields_to_cancel_entry(docket_entry_stored_json(c->status.stored, e));
        struct docket_entry_draft own = *strike;
        own.text = "所送达的裁定已撤销登记";
        own.extra_fields = members;
        if (members == NULL) return GZ_MEMORY;
        TRY(filing_status_apply_change(suit, c->status.stored, &own));
    }
    return GZ_OK;
}
