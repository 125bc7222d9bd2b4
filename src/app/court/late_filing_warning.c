#include "app/court/late_filing_warning.h"

#include "base/chinese_date.h"
#include "base/text.h"
#include "litigation/case/ruling_status_for_party.h"
#include "litigation/jurisdiction_ruling.h"
#include "litigation/working_day_calendar.h"

enum { ENFORCEMENT_MONTHS = 24, RENEWAL_DAYS = 7 };

/* Returns a sentence on how many days late the request arrived, or NULL if it was in time. */
static json_t *warning_if_deadline_missed(const char *deadline_name, struct date deadline,
                                          struct date received_on)
{
    const long long days = date_to_days(received_on) - date_to_days(deadline);
    if (days <= 0) return NULL;
    return json_sprintf("%s至%s，已超期 %lld 天", deadline_name, date_in_chinese(deadline).text,
                        days);
}

static json_t *late_ruling_appeal_warning(struct party_ruling_status r, struct date received_on)
{
    if (r.kind == RULING_JURISDICTION_FINAL) return json_string("管辖裁定已经二审，不能再上诉");
    if (!r.is_appealable) return json_string("管辖权异议已被驳回，原告没有可以上诉的裁定");
    return r.appeal_by.year == 0 ? NULL
                                 : warning_if_deadline_missed("上诉期", r.appeal_by, received_on);
}

/* Returns a warning if the plaintiff's appeal is late or not allowed, else NULL. LAW 民事诉讼法#171
 * sets the period. */
static json_t *late_appeal_warning(const struct court_case_progress *c, struct date received_on)
{
    struct date last;
    int         place = 0;
    while (place < c->participants_n && c->roles[place] != CASE_PLAINTIFF) place++;
    const struct docket_entry *ruling =
        c->decision == NULL ? jurisdiction_find_newest_ruling(&c->docket) : NULL;
    if ((c->decision != NULL || ruling != NULL) && court_case_is_unappealable(c))
        return json_string("小额诉讼一审终审，不能上诉");
    if (ruling != NULL)
        return late_ruling_appeal_warning(ruling_status_for_party(c, ruling, place + 1),
                                          received_on);
    if (court_case_find_appeal_deadline(c, place + 1, &last))
        return warning_if_deadline_missed("上诉期", last, received_on);
    const struct docket_entry *effective =
        docket_find_last_entry(&c->docket, DOCKET_BIT(EFFECTIVE), 0);
    if (effective == NULL) return NULL;
    return warning_if_deadline_missed(
        "上诉期", date_of_days(date_to_days(docket_entry_event_date(effective)) - 1), received_on);
}

/* LAW 民事诉讼法#250: enforcement must be applied for within two years from the payment deadline.
 * Payments and demands for payment restart the period, but the court does not see them. */
static json_t *late_enforcement_warning(const struct court_case_progress *c,
                                        struct date                       received_on)
{
    const struct decision_finality f = court_case_decision_finality(c);
    if (f.stage == FINALITY_APPEALED) return json_string("当事人已上诉，判决尚未生效");
    if (f.stage < FINALITY_COMPUTED) return NULL;
    if (date_to_days(received_on) < date_to_days(f.effective_on))
        return json_string("申请时裁判尚未生效");
    const struct date first = f.first_instalment_due.year != 0 ? f.first_instalment_due : f.pay_by;
    if (first.year != 0 && date_to_days(received_on) <= date_to_days(first) &&
        date_to_days(first) > date_to_days(f.effective_on))
        return json_sprintf("履行期至%s，申请时尚未届满", date_in_chinese(first).text);
    if (docket_find_last_entry(&c->docket, DOCKET_BIT(ENFORCEMENT_ENDED), 0) != NULL) return NULL;
    const struct date last =
        date_plus_months(f.pay_by.year != 0 ? f.pay_by : f.effective_on, ENFORCEMENT_MONTHS);
    return warning_if_deadline_missed("如无中止、中断，申请执行期间",
                                      first_working_day_on_or_after(last).date, received_on);
}

static json_t *late_evidence_warning(const struct court_case_progress *c, struct date received_on)
{
    const struct docket_entry *due = docket_find_last_entry(&c->docket, DOCKET_BIT(PROOF_DUE), 0);
    if (due == NULL || due->until.year == 0) return NULL;
    return warning_if_deadline_missed("举证期限", first_working_day_on_or_after(due->until).date,
                                      received_on);
}

/* LAW 最高人民法院关于适用民事诉讼法的解释#232: a claim may be amended until the oral argument has
 * ended. */
static json_t *late_amendment_warning(const struct court_case_progress *c, struct date received_on)
{
    const struct docket_entry *hearing = docket_find_last_entry(&c->docket, DOCKET_BIT(HEARING), 0);
    if (hearing == NULL ||
        date_to_days(docket_entry_event_date(hearing)) >= date_to_days(received_on))
        return NULL;
    return json_string("于开庭后提出，请核对法庭辩论是否已终结");
}

const struct docket_entry *last_freeze_entry_of_asset(const struct court_case_progress *c,
                                                      const struct asset_to_freeze     *asset)
{
    char        room[TEXT_U64_SIZE];
    const char *number = text_of_u64((uint64_t)asset->number, room);
    for (size_t i = c->docket.n; i-- > 0;) {
        const struct docket_entry *e = &c->docket.entries[i];
        if (docket_entry_has_code(e, DOCKET_BIT(PRESERVED) | DOCKET_BIT(RELEASED)) &&
            strcmp(e->asset_number, number) == 0)
            return e;
    }
    return NULL;
}

/* Returns a warning if the renewal of a freeze was requested less than seven days before the freeze
 * ends, else NULL. LAW 最高人民法院关于人民法院办理财产保全案件若干问题的规定#18 */
static json_t *late_freeze_renewal_warning(const struct court_case_progress *c,
                                           const struct filing_content      *content,
                                           struct date                       received_on)
{
    POOL_EACH(asset, content->assets) {
        const struct docket_entry *last = last_freeze_entry_of_asset(c, asset);
        if (!asset->is_renewal) continue;
        if (last == NULL || last->until.year == 0) continue;
        const struct date until = last->until;
        json_t           *late = warning_if_deadline_missed("原查封、冻结期限", until, received_on);
        if (late == NULL)
            late = warning_if_deadline_missed(
                "申请续行的期限", date_of_days(date_to_days(until) - RENEWAL_DAYS), received_on);
        if (late != NULL) return late;
    }
    return NULL;
}

json_t *late_filing_warning_json(const struct court_case_progress *c,
                                 const struct filing_row          *request,
                                 const struct filing_content      *content)
{
    const struct date came = date_in_beijing((struct time){request->received_ms / 1000, 0});
    if (strcmp(request->kind, "appeal") == 0) return late_appeal_warning(c, came);
    if (strcmp(request->kind, "enforcement") == 0) return late_enforcement_warning(c, came);
    if (strcmp(request->kind, "evidence") == 0) return late_evidence_warning(c, came);
    if (strcmp(request->kind, "amendment") == 0) return late_amendment_warning(c, came);
    return content == NULL ? NULL : late_freeze_renewal_warning(c, content, came);
}
