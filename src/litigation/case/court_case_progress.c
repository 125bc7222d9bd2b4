#include "litigation/case/court_case_progress.h"

#include "base/beijing.h"
#include "litigation/case/appeal_status.h"
#include "litigation/case/party_domicile.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/jurisdiction_ruling.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/case/service.h"

/* Dates after this year are clamped or ignored, so that adding a legal period still gives a valid
 * date (working_day_calendar.h). */
enum { LAST_YEAR = 9979 };

/* --- finding docket entries ------------------------------------------------------------------- */

void court_case_read_decisions(struct court_case_progress *c)
{
    const struct case_decisions list = case_decisions_read(&c->docket);
    c->decision = list.first.newest_entry;
    c->appeal_result = list.result;
    if (c->state == COURT_CONCLUDED && list.result == RESULT_REMANDED) c->state = COURT_ACCEPTED;
}

struct date docket_entry_event_date(const struct docket_entry *e)
{
    const bool is_own =
        e->has_occurs_at && (e->occurs_at.s < e->recorded_at.s || e->code == DOCKET_HEARING);
    const struct date day = date_in_beijing(is_own ? e->occurs_at : e->recorded_at);
    if (day.year < 1) return (struct date){1, 1, 1};
    return day.year > LAST_YEAR ? (struct date){LAST_YEAR, 12, 31} : day;
}

static const struct docket_entry *find_last_entry_since_day(const struct court_case_progress *c,
                                                            docket_code_set codes, int party,
                                                            int64_t first_day)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, &c->docket)
        if (docket_entry_has_code(e, codes) && !e->is_interlocutory &&
            e->trial == c->decision->trial && (party == 0 || e->party == party) &&
            date_to_days(docket_entry_event_date(e)) >= first_day)
            found = e;
    return found;
}

const struct docket_entry *court_case_find_entry_since_decision(const struct court_case_progress *c,
                                                                docket_code_set codes,
                                                                int             party_number)
{
    if (c->decision == NULL) return docket_find_last_entry(&c->docket, codes, party_number);
    return find_last_entry_since_day(c, codes, party_number,
                                     date_to_days(docket_entry_event_date(c->decision)));
}

struct date court_case_hearing_date(const struct court_case_progress *c)
{
    struct date day = {0};
    if (c->state == COURT_WITHDRAWN || c->state == COURT_DEEMED_WITHDRAWN) return day;
    DOCKET_EACH(e, &c->docket) {
        if (e->code == DOCKET_HEARING) day = e->occurs_on;
        if (docket_entry_decides_claim(e)) day = (struct date){0};
    }
    return day;
}

static bool entry_has_outcome(const struct docket_entry *e, enum docket_entry_outcome result)
{
    return e != NULL && e->result == result;
}

/* --- deciding which kinds of filing a court case still accepts -------------------------------- */

#define ENDED "所指案件已终结：请先查询案件状态"

static bool was_debt_paid_through_enforcement(const struct court_case_progress *c)
{
    return entry_has_outcome(docket_find_last_entry(&c->docket, DOCKET_BIT(ENFORCEMENT_ENDED), 0),
                             RESULT_PAID);
}

/* Returns why the plaintiff can no longer amend its claims, or NULL. Claims cannot be amended after
 * the decision. LAW 最高人民法院关于适用民事诉讼法的解释#232 */
static const char *why_amendment_is_barred(const struct court_case_progress *c)
{
    if (c->decision != NULL) return "所指案件已作出裁判，不能再变更诉讼请求：如不服，请提起上诉";
    return c->state <= COURT_ACCEPTED ? NULL : ENDED;
}

static const char *why_evidence_is_barred(const struct court_case_progress *c)
{
    if (docket_find_last_entry(&c->docket, DOCKET_BIT(EFFECTIVE), 0) != NULL)
        return "裁判已生效，不再接收证据";
    return c->state <= COURT_ACCEPTED ||
                   court_case_find_entry_since_decision(c, DOCKET_BIT(APPEAL), 0) != NULL
               ? NULL
               : ENDED;
}

/* Returns why the case accepts no request to freeze assets, or NULL. A freeze can be renewed until
 * the debt is paid. */
static const char *why_preservation_is_barred(const struct court_case_progress *c)
{
    return court_filing_state_bars_new_suit(c->state) && !was_debt_paid_through_enforcement(c)
               ? NULL
               : ENDED;
}

/* Returns why the case accepts no appeal, or NULL. An appeal needs a decision. A case reported as
 * concluded counts as decided, because some courts' systems report nothing more.
 * LAW 民事诉讼法#171. */
static const char *why_appeal_is_barred(const struct court_case_progress *c)
{
    if (entry_has_outcome(c->decision, RESULT_MEDIATION)) return "调解书不能上诉";
    if (remand_is_pending(&c->docket)) return "所指案件已发回重审，尚无可上诉的裁判";
    if (c->decision != NULL &&
        court_case_find_entry_since_decision(c, DOCKET_BIT(APPEAL_DECISION), 0) != NULL)
        return "二审已作出裁判，不能再上诉";
    if (c->state == COURT_REFUSED || c->state == COURT_CONCLUDED) return NULL;
    if (c->state > COURT_CONCLUDED) return ENDED;
    return docket_find_last_entry(&c->docket,
                                  DOCKET_BIT(DECISION) | DOCKET_BIT(DECISION_SERVED) |
                                      DOCKET_BIT(DISMISSED) | DOCKET_BIT(JURISDICTION_DECIDED) |
                                      DOCKET_BIT(JURISDICTION_RULED),
                                  0) != NULL
               ? NULL
               : "所指案件尚无可上诉的裁判：如已收到裁判文书，请联系法院先行登记";
}

/* Returns why the case accepts no application for enforcement, or NULL. Enforcement needs a
 * judgment or a court-approved settlement. LAW 民事诉讼法#247 */
static const char *why_enforcement_is_barred(const struct court_case_progress *c)
{
    if (!court_filing_state_bars_new_suit(c->state)) return ENDED;
    if (case_decisions_ends_suit(c->appeal_result)) return "二审已撤销原判，无可执行的裁判";
    if (was_debt_paid_through_enforcement(c)) return "所指案件已执行完毕";
    if (docket_entry_has_code(c->decision, DOCKET_BIT(DISMISSED)))
        return "起诉已被驳回，无可执行的裁判";
    return c->decision != NULL || c->state == COURT_CONCLUDED
               ? NULL
               : "所指案件尚无可执行的判决或调解书：如已收到，请联系法院先行登记";
}

static const char *why_settlement_is_barred(const struct court_case_progress *c)
{
    if (c->decision != NULL) return "所指案件已作出裁判或调解书，不能再申请调解";
    if (c->state < COURT_ACCEPTED) return "所指案件尚未立案：请在立案后申请调解";
    return c->state == COURT_ACCEPTED ? NULL : ENDED;
}

const char *court_case_explain_why_filing_is_barred(const struct court_case_progress *c,
                                                    const char                       *kind)
{
    static const struct {
        const char *filing_kind;
        const char *(*find)(const struct court_case_progress *c);
    } obstacles[] = {{"amendment", why_amendment_is_barred},
                     {"evidence", why_evidence_is_barred},
                     {"preservation", why_preservation_is_barred},
                     {"appeal", why_appeal_is_barred},
                     {"enforcement", why_enforcement_is_barred},
                     {"settlement", why_settlement_is_barred},
                     {"enforcement_statement", why_enforcement_is_barred}};
    if (case_was_moved_to_off_platform_court(&c->docket))
        return "所指案件已移送本平台以外的法院：请直接向受移送法院提交";
    for (size_t i = 0; i < COUNT_OF(obstacles); i++)
        if (strcmp(obstacles[i].filing_kind, kind) == 0) return obstacles[i].find(c);
    return c->state <= COURT_ACCEPTED ? NULL : "所指案件的当前状态不允许此操作：请先查询案件状态";
}

/* --- computing when the court's decision takes effect ----------------------------------------- */

bool court_case_has_party(const struct court_case_progress *c, int party_number)
{
    return party_number >= 1 && party_number <= c->participants_n &&
           c->roles[party_number - 1] != CASE_NO_PARTY &&
           !docket_entry_has_code(docket_find_last_entry(&c->docket,
                                                         DOCKET_BIT(JOINED) | DOCKET_BIT(DROPPED),
                                                         party_number),
                                  DOCKET_BIT(DROPPED));
}

/* Neither a small claim (LAW 民事诉讼法#165) nor a court-approved settlement (#100) can be
 * appealed. */
bool court_case_is_unappealable(const struct court_case_progress *c)
{
    return entry_has_outcome(c->decision, RESULT_MEDIATION) || docket_is_small_claim(&c->docket);
}

/* Finds the last day on which the party was served, on or after the day of the decision. Only
 * docket entries whose code is in docket_code_mask count. Returns false if there is none. */
static bool find_latest_service_date(const struct court_case_progress *c,
                                     docket_code_set docket_code_mask, int party_number,
                                     struct date *out)
{
    const struct docket_entry *entry =
        court_case_find_entry_since_decision(c, docket_code_mask, party_number);
    if (entry == NULL) return false;
    while (entry != NULL) {
        *out = docket_entry_event_date(entry);
        entry =
            find_last_entry_since_day(c, docket_code_mask, party_number, date_to_days(*out) + 1);
    }
    return true;
}

/* The appeal period is 15 days against a judgment and 10 against a ruling (LAW 民事诉讼法#171). A
 * party domiciled outside mainland China has 30 days against either (#286). */
int court_case_appeal_period_days(const struct court_case_progress *c, int party_number)
{
    const bool is_ruling =
        docket_entry_has_code(c->decision, DOCKET_BIT(DISMISSED) | DOCKET_BIT(REFUSED));
    return deadline_length_in_days(is_ruling ? LAST_DAY_REFUSAL : LAST_DAY_APPEAL,
                                   domicile_of_party(&c->docket, party_number));
}

const struct docket_entry *court_case_find_publication(const struct court_case_progress *c,
                                                       int party_number)
{
    const struct docket_entry *e =
        service_find_publication(&c->docket, DOCKET_DECISION_SERVED, party_number);
    if (e == NULL || c->decision == NULL) return NULL;
    return e->trial == c->decision->trial && !docket_entry_precedes(e, c->decision) ? e : NULL;
}

/* The last day is known as soon as the decision is published, although it is not served yet. */
static bool find_start_of_appeal_period(const struct court_case_progress *c, int party_number,
                                        struct date *out)
{
    if (find_latest_service_date(c, DOCKET_BIT(DECISION_SERVED), party_number, out) &&
        !case_decisions_is_service_outdated(
            &c->docket, find_last_entry_since_day(c, DOCKET_BIT(DECISION_SERVED), party_number,
                                                  date_to_days(*out))))
        return true;
    const struct docket_entry *published = court_case_find_publication(c, party_number);
    if (published == NULL) return false;
    *out = service_end_of_publication(&c->docket, published);
    return out->year != 0;
}

bool court_case_find_appeal_deadline(const struct court_case_progress *c, int party_number,
                                     struct date *out)
{
    struct date served;
    if (c->decision == NULL || court_case_is_unappealable(c)) return false;
    if (!find_start_of_appeal_period(c, party_number, &served)) return false;
    *out = period_end_moved_to_working_day(served, court_case_appeal_period_days(c, party_number))
               .date;
    return true;
}

/* Returns, as the effective day, the day on which the last party was served with the decision. If
 * some party was not served, the result names the first such party instead. A party who has backed
 * out of a court-approved settlement counts as not served. */
static struct decision_finality finality_from_service_dates(const struct court_case_progress *c,
                                                            docket_code_set                   code)
{
    struct decision_finality f = {.stage = FINALITY_COMPUTED,
                                  .effective_on = docket_entry_event_date(c->decision)};
    for (int party_number = 1; party_number <= c->participants_n; party_number++) {
        struct date day;
        if (!court_case_has_party(c, party_number)) continue;
        if (!find_latest_service_date(c, code, party_number, &day) ||
            settlement_party_has_backed_out(c, party_number) ||
            case_decisions_is_service_outdated(
                &c->docket, find_last_entry_since_day(c, code, party_number, date_to_days(day))))
            return (struct decision_finality){.stage = FINALITY_UNSERVED,
                                              .unserved_party = party_number};
        if (date_to_days(day) > date_to_days(f.effective_on)) f.effective_on = day;
    }
    return f;
}

/* Returns the latest appeal deadline of all parties. Their periods can differ in length, so that
 * deadline need not belong to the party who was served last. */
static struct working_day_date latest_appeal_deadline(const struct court_case_progress *c)
{
    struct date last = period_end_moved_to_working_day(docket_entry_event_date(c->decision),
                                                       court_case_appeal_period_days(c, 0))
                           .date;
    struct date own;
    for (int party_number = 1; party_number <= c->participants_n; party_number++)
        if (court_case_has_party(c, party_number) &&
            court_case_find_appeal_deadline(c, party_number, &own) &&
            date_to_days(own) > date_to_days(last))
            last = own;
    return first_working_day_on_or_after(last);
}

/* Computes when the decision takes effect: on service if it cannot be appealed, and otherwise once
 * all appeal periods have passed without a pending appeal. LAW 民事诉讼法#158, #180, #182 */
static struct decision_finality compute_decision_finality(const struct court_case_progress *c)
{
    if (c->decision == NULL) return (struct decision_finality){.stage = FINALITY_UNDECIDED};
    if (court_case_find_entry_since_decision(
            c, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED), 0) != NULL)
        return finality_from_service_dates(c, DOCKET_BIT(FINAL_SERVED));
    if (court_case_is_unappealable(c))
        return finality_from_service_dates(c, DOCKET_BIT(DECISION_SERVED));
    const struct appeal_status appeals = appeal_status_of(c);
    if (appeal_is_pending(&appeals)) return (struct decision_finality){.stage = FINALITY_APPEALED};
    struct decision_finality f = finality_from_service_dates(c, DOCKET_BIT(DECISION_SERVED));
    if (f.stage != FINALITY_COMPUTED) return f;
    const struct working_day_date last = latest_appeal_deadline(c);
    f.effective_on = date_of_days(date_to_days(last.date) + 1);
    f.is_provisional = last.is_provisional;
    if (appeals.withdrawal != NULL &&
        date_to_days(docket_entry_event_date(appeals.withdrawal)) > date_to_days(f.effective_on))
        f.effective_on = docket_entry_event_date(appeals.withdrawal);
    return f;
}

/* LAW 民事诉讼法#250. The payment period that the decision sets runs from its effective day. */
struct date court_case_payment_deadline(const struct court_case_progress *c,
                                        struct date                       effective_on)
{
    const int days = case_decisions_days_to_pay(&c->docket);
    if (days < 0 || days > PERIOD_DAYS_MAX) return (struct date){0};
    return days == 0 ? effective_on : period_end_moved_to_working_day(effective_on, days).date;
}

/* Moves a due date that falls on a rest day to the next working day. LAW 民法典#203 */
static struct date move_due_date_to_working_day(struct date due_date)
{
    return due_date.year == 0 || due_date.year > LAST_YEAR
               ? (struct date){0}
               : first_working_day_on_or_after(due_date).date;
}

struct decision_finality court_case_decision_finality(const struct court_case_progress *c)
{
    const struct docket_entry *effective =
        docket_find_last_entry(&c->docket, DOCKET_BIT(EFFECTIVE), 0);
    const struct docket_entry *part =
        docket_find_standing_court_decision(&c->docket).operative_part_entry;
    struct decision_finality f = {.stage = FINALITY_CONFIRMED};
    if (effective == NULL) f = compute_decision_finality(c);
    else f.effective_on = docket_entry_event_date(effective);
    if (f.stage < FINALITY_COMPUTED || case_decisions_ends_suit(c->appeal_result)) return f;
    const struct date counted = court_case_payment_deadline(c, f.effective_on);
    if (effective != NULL) f.pay_by = case_decisions_stated_deadline(&c->docket, effective);
    /* Some stored dockets give the judgment's effective day as its payment
     * deadline when they know no payment period. Replace such a deadline with the computed one. */
    if (f.pay_by.year == 0 || date_to_days(f.pay_by) <= date_to_days(f.effective_on))
        f.pay_by = counted;
    if (part != NULL && part->first_instalment_due.year != 0) {
        f.first_instalment_due = move_due_date_to_working_day(part->first_instalment_due);
        f.pay_by = move_due_date_to_working_day(part->until);
    }
    return f;
}
