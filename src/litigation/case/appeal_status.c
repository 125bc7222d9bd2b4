#include "litigation/case/appeal_status.h"

#include "litigation/case/party_domicile.h"
#include "litigation/jurisdiction_ruling.h"
#include "litigation/loan_event.h"

/* The court has five days to serve an appeal, and five after the answer to send the file to the
 * higher court. LAW 民事诉讼法#174 */
enum { SERVICE_DAYS = 5, SENDING_DAYS = 5 };

const char *appeal_stage_name(enum appeal_stage stage)
{
    static const char *const names[] = {"none",     "lodged",  "sent_up",
                                        "accepted", "decided", "withdrawn"};
    return names[stage];
}

bool appeal_is_pending(const struct appeal_status *s)
{
    return s->stage >= APPEAL_STAGE_LODGED && s->stage <= APPEAL_STAGE_ACCEPTED;
}

static int32_t day_of_docket_entry(const struct docket_entry *e)
{
    return days_since_1970_or_zero(docket_entry_event_date(e));
}

static bool entry_sends_case_to_appeal_court(const struct docket_entry *e)
{
    return e->code == DOCKET_SENT_UP ||
           (e->code == DOCKET_APPEAL_ACCEPTED && e->actor == BY_CASE_SYSTEM);
}

/* Finds the docket entry that sent the case to the appeal court. If the case was transferred
 * between courts, entries dated or recorded before the transfer are ignored. The date matters
 * because an appeal accepted before the transfer may be reported after it. */
const struct docket_entry *appeal_find_referral_to_higher_court(const struct docket *d)
{
    const struct docket_entry *transfer = docket_find_last_entry(d, DOCKET_BIT(TRANSFERRED), 0),
                              *found = NULL;
    DOCKET_EACH(e, d)
        if (entry_sends_case_to_appeal_court(e) &&
            (transfer == NULL ||
             (transfer->index < e->index && docket_entry_precedes(transfer, e))))
            found = e;
    return found;
}

/* --- finding the appeals against the newest decision or ruling -------------------------------- */

/* The appeals against one decision or ruling. A case may be appealed several times: against rulings
 * on jurisdiction, and after a remand. */
struct appeals_against_decision {
    const struct court_case_progress *progress;
    bool                              is_interlocutory;
    /* The docket entry after which this round of appeals begins: the appealed decision, or the end
     * of an earlier appeal on jurisdiction. NULL if there is neither. */
    const struct docket_entry        *preceding_entry;
};

static bool ends_interlocutory_appeal(const struct docket_entry *e)
{
    return jurisdiction_ruling_is_final(e) || e->code == DOCKET_TRANSFERRED;
}

static struct appeals_against_decision find_newest_appealed_decision(
    const struct court_case_progress *c)
{
    const struct docket_entry *appeal =
        docket_find_last_entry(&c->docket, DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED), 0);
    struct appeals_against_decision round = {c, .preceding_entry = c->decision};
    if (c->decision != NULL || appeal == NULL || !appeal->is_interlocutory) return round;
    round.is_interlocutory = true;
    DOCKET_EACH(e, &c->docket)
        if (ends_interlocutory_appeal(e) && docket_entry_precedes(e, appeal))
            round.preceding_entry = e;
    return round;
}

static bool entry_concerns_appeals(const struct appeals_against_decision *appeals,
                                   const struct docket_entry             *e)
{
    if (e->is_interlocutory != appeals->is_interlocutory) return false;
    if (appeals->preceding_entry == NULL) return true;
    return appeals->is_interlocutory
               ? docket_entry_precedes(appeals->preceding_entry, e)
               : e->trial == appeals->preceding_entry->trial &&
                     day_of_docket_entry(e) >= day_of_docket_entry(appeals->preceding_entry);
}

static bool is_decision_on_appeals(const struct appeals_against_decision *appeals,
                                   const struct docket_entry             *e)
{
    if (!appeals->is_interlocutory)
        return docket_entry_has_code(e, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED)) &&
               entry_concerns_appeals(appeals, e);
    const bool is_after_appeal =
        appeals->preceding_entry == NULL || docket_entry_precedes(appeals->preceding_entry, e);
    return is_after_appeal && jurisdiction_ruling_is_final(e);
}

/* --- working out one party's role and deadlines in the appeals -------------------------------- */

static bool is_party_opposed_to_appeal(const struct court_case_progress *c,
                                       const struct docket_entry *appeal, int party_number)
{
    const bool                 is_named = appeal->party >= 1 && appeal->party <= c->participants_n;
    const enum case_party_role role = c->roles[party_number - 1];
    /* If the court refused to accept the suit, no defendant is involved, so an appeal has no
     * opponent. */
    if (c->state == COURT_REFUSED || (!is_named && appeal->actor != BY_FILER)) return false;
    return appeal->actor == BY_FILER || c->roles[appeal->party - 1] == CASE_PLAINTIFF
               ? role == CASE_DEFENDANT
               : role == CASE_PLAINTIFF;
}

/* Returns the date of the party's latest appeal-related docket entry that has one of these codes
 * and is not before `first_day`. The year is 0 if there is none. */
static struct date date_of_latest_appeal_step_by_party(
    const struct appeals_against_decision *appeals, docket_code_set codes, int party_number,
    int32_t first_day)
{
    struct date day = {0};
    DOCKET_EACH(e, &appeals->progress->docket)
        if (docket_entry_has_code(e, codes) && e->party == party_number &&
            entry_concerns_appeals(appeals, e) && day_of_docket_entry(e) >= first_day &&
            day_of_docket_entry(e) > days_since_1970_or_zero(day))
            day = docket_entry_event_date(e);
    return day;
}

/* Whether the same party's appeal is already in the docket. This happens if a scan of the appeal is
 * entered separately; the appeal need not be served again. */
static bool is_duplicate_appeal_entry(const struct appeals_against_decision *appeals,
                                      const struct docket_entry             *appeal)
{
    DOCKET_EACH(e, &appeals->progress->docket)
        if (e < appeal && e->code == DOCKET_APPEAL && e->party == appeal->party &&
            entry_concerns_appeals(appeals, e))
            return true;
    return false;
}

/* Fills in the dates on which the party was served with an appeal and answered it. A court's system
 * may record that answer as an ordinary defence, so a `defence` entry after the appeal counts
 * too. */
static void set_appeal_response_dates(const struct appeals_against_decision *appeals,
                                      int party_number, struct party_appeal_status *p)
{
    const struct docket_entry *appeal = p->responds_to;
    const bool was_admitted = appeal->actor == BY_JUDGE && appeal->received_on.year != 0;
    p->serve_by =
        period_end_moved_to_working_day(
            was_admitted ? appeal->recorded_on : docket_entry_event_date(appeal), SERVICE_DAYS)
            .date;
    p->served_on = date_of_latest_appeal_step_by_party(appeals, DOCKET_BIT(APPEAL_SERVED),
                                                       party_number, day_of_docket_entry(appeal));
    p->answered_on = date_of_latest_appeal_step_by_party(
        appeals, DOCKET_BIT(APPEAL_ANSWERED) | DOCKET_BIT(DEFENCE), party_number,
        day_of_docket_entry(appeal));
    if (p->served_on.year != 0)
        p->answer_by = deadline_adjusted_for_domicile(&appeals->progress->docket, party_number,
                                                      LAST_DAY_APPEAL_ANSWER, p->served_on)
                           .date;
}

static struct party_appeal_status party_status_in_appeal(
    const struct appeals_against_decision *appeals, int party_number)
{
    const struct court_case_progress *c = appeals->progress;
    struct party_appeal_status        p = {0};
    if (!court_case_has_party(c, party_number)) return p;
    DOCKET_EACH(e, &c->docket) {
        if (e->code != DOCKET_APPEAL || !entry_concerns_appeals(appeals, e) ||
            is_duplicate_appeal_entry(appeals, e))
            continue;
        const struct docket_entry *withdrawal = appeal_find_withdrawal(&c->docket, e);
        if (e->party == party_number) {
            p.appeal = e;
            p.withdrawal = withdrawal;
            continue;
        }
        const bool responds =
            is_party_opposed_to_appeal(c, e, party_number) ||
            date_of_latest_appeal_step_by_party(appeals, DOCKET_BIT(APPEAL_SERVED), party_number,
                                                day_of_docket_entry(e))
                    .year != 0;
        if (responds && withdrawal == NULL &&
            (p.responds_to == NULL || docket_entry_precedes(p.responds_to, e)))
            p.responds_to = e;
    }
    if (p.responds_to != NULL) set_appeal_response_dates(appeals, party_number, &p);
    return p;
}

struct party_appeal_status appeal_status_of_party(const struct court_case_progress *c,
                                                  int                               party_number)
{
    const struct appeals_against_decision round = find_newest_appealed_decision(c);
    return party_status_in_appeal(&round, party_number);
}

/* --- working out the appeal status of the whole case ------------------------------------------ */

static struct working_day_date deadline_to_send_file_to_appeal_court(
    const struct appeals_against_decision *appeals, const struct docket_entry *newest_appeal)
{
    const struct court_case_progress *c = appeals->progress;
    struct date                       last =
        c->state == COURT_REFUSED ? docket_entry_event_date(newest_appeal) : (struct date){0};
    for (int party_number = 1; party_number <= c->participants_n; party_number++) {
        const struct party_appeal_status p = party_status_in_appeal(appeals, party_number);
        struct date                      end = p.answer_by;
        if (p.responds_to == NULL) continue;
        if (p.answered_on.year != 0 && (end.year == 0 || days_since_1970_or_zero(p.answered_on) <
                                                             days_since_1970_or_zero(end)))
            end = p.answered_on;
        if (end.year == 0) return (struct working_day_date){0};
        if (days_since_1970_or_zero(end) > days_since_1970_or_zero(last)) last = end;
    }
    return last.year == 0 ? (struct working_day_date){0}
                          : period_end_moved_to_working_day(last, SENDING_DAYS);
}

/* Returns the stage of the appeals that this docket entry marks, such as "lodged" or "decided".
 * Returns APPEAL_STAGE_NONE for an unrelated entry. */
static enum appeal_stage appeal_stage_of_entry(const struct appeals_against_decision *appeals,
                                               const struct docket_entry             *e)
{
    if (is_decision_on_appeals(appeals, e)) return APPEAL_STAGE_DECIDED;
    if (!entry_concerns_appeals(appeals, e)) return APPEAL_STAGE_NONE;
    if (e->code == DOCKET_APPEAL_ACCEPTED) return APPEAL_STAGE_ACCEPTED;
    if (e->code == DOCKET_SENT_UP) return APPEAL_STAGE_SENT_UP;
    return e->code == DOCKET_APPEAL ? APPEAL_STAGE_LODGED : APPEAL_STAGE_NONE;
}

struct appeal_status appeal_status_of(const struct court_case_progress *c)
{
    const struct appeals_against_decision round = find_newest_appealed_decision(c);
    const struct docket_entry            *pending_appeal = NULL, *withdrawal = NULL;
    struct appeal_status                  s = {0};
    DOCKET_EACH(e, &c->docket) {
        const enum appeal_stage stage = appeal_stage_of_entry(&round, e);
        if (stage > s.stage) s.stage = stage;
        if (stage != APPEAL_STAGE_NONE && entry_sends_case_to_appeal_court(e)) s.sent_up = e;
        if (stage != APPEAL_STAGE_LODGED) continue;
        const struct docket_entry *own = appeal_find_withdrawal(&c->docket, e);
        if (own == NULL) pending_appeal = e;
        else if (withdrawal == NULL || docket_entry_precedes(withdrawal, own)) withdrawal = own;
    }
    if (s.stage != APPEAL_STAGE_DECIDED && pending_appeal == NULL && withdrawal != NULL) {
        s.stage = APPEAL_STAGE_WITHDRAWN;
        s.withdrawal = withdrawal;
    }
    if (s.stage == APPEAL_STAGE_LODGED && pending_appeal != NULL)
        s.send_by = deadline_to_send_file_to_appeal_court(&round, pending_appeal);
    return s;
}
