#include "litigation/case/jurisdiction_dispute_status.h"

#include "litigation/case/appeal_status.h"
#include "litigation/case/party_domicile.h"
#include "litigation/loan_event.h"

static bool case_awaits_decision(const struct court_case_progress *c)
{
    return c->state == COURT_ACCEPTED && c->decision == NULL;
}

bool jurisdiction_challenge_awaits_ruling(const struct court_case_progress *c,
                                          struct jurisdiction_challenge     challenge)
{
    return case_awaits_decision(c) &&
           (challenge.party_number == 0 || court_case_has_party(c, challenge.party_number)) &&
           jurisdiction_challenge_find_outcome(&c->docket, challenge) == NULL;
}

/* Whether a ruling of the second instance or a transfer of the case has ended the dispute over
 * jurisdiction to which the docket entry `step` belongs. */
static bool jurisdiction_dispute_ended_after_entry(const struct docket       *d,
                                                   const struct docket_entry *step)
{
    DOCKET_EACH(e, d)
        if ((jurisdiction_ruling_is_final(e) || e->code == DOCKET_TRANSFERRED) &&
            docket_entry_precedes(step, e))
            return true;
    return false;
}

static bool has_pending_jurisdiction_appeal(const struct court_case_progress *c)
{
    const struct docket *d = &c->docket;
    if (appeal_status_of(c).stage == APPEAL_STAGE_WITHDRAWN) return false;
    DOCKET_EACH(e, d)
        if (e->is_interlocutory &&
            docket_entry_has_code(e, DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED)) &&
            !jurisdiction_dispute_ended_after_entry(d, e))
            return true;
    return false;
}

/* Updates *s with the first party who still has to be served with the ruling, and with the latest
 * appeal deadline. A ruling that transfers the case must be served on every party. A ruling that
 * rejects a challenge to jurisdiction must be served on the defendant who raised it. */
static void update_ruling_service_status(const struct court_case_progress   *c,
                                         const struct docket_entry          *ruling,
                                         struct jurisdiction_dispute_status *s)
{
    for (int party_number = 1; party_number <= c->participants_n; party_number++) {
        if (!court_case_has_party(c, party_number)) continue;
        const enum case_party_role role = c->roles[party_number - 1];
        const struct docket_entry *service =
            jurisdiction_find_ruling_service(&c->docket, ruling, party_number);
        const bool is_needed =
            ruling->result == RESULT_TRANSFERRED ||
            (role != CASE_PLAINTIFF && (ruling->party < 1 || ruling->party == party_number));
        if (service == NULL && is_needed && s->unserved_party == 0)
            s->unserved_party = party_number;
        if (service == NULL ||
            (role == CASE_PLAINTIFF && !jurisdiction_ruling_lets_plaintiff_appeal(ruling)))
            continue;
        const struct date last =
            deadline_adjusted_for_domicile(&c->docket, party_number, LAST_DAY_JURISDICTION_APPEAL,
                                           service->on)
                .date;
        if (days_since_1970_or_zero(last) > days_since_1970_or_zero(s->appeal_deadline))
            s->appeal_deadline = last;
    }
}

/* Returns how far the dispute over the court's jurisdiction has progressed. In a small claim, a
 * ruling on jurisdiction cannot be appealed. LAW 最高人民法院关于适用民事诉讼法的解释#276 */
static enum jurisdiction_dispute_stage find_jurisdiction_stage(
    const struct court_case_progress *c, struct date today, struct jurisdiction_dispute_status *s)
{
    const struct docket *d = &c->docket;
    if (s->ruling == NULL || !case_awaits_decision(c)) return JURISDICTION_SETTLED;
    if (case_was_moved_to_off_platform_court(d)) return JURISDICTION_MOVED_OFF_PLATFORM;
    if (jurisdiction_dispute_ended_after_entry(d, s->ruling) &&
        case_was_transferred_after_ruling(d, s->ruling))
        return JURISDICTION_SETTLED;
    if (!jurisdiction_ruling_is_final(s->ruling) && has_pending_jurisdiction_appeal(c))
        return JURISDICTION_APPEALED;
    if (!jurisdiction_ruling_has_outcome(s->ruling)) return JURISDICTION_UNKNOWN;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_JURISDICTION_DECIDED && entry_is_jurisdiction_ruling(d, e) &&
            !jurisdiction_dispute_ended_after_entry(d, e))
            update_ruling_service_status(c, e, s);
    if (s->unserved_party != 0) return JURISDICTION_UNSERVED;
    if (!docket_is_small_claim(d) &&
        days_since_1970_or_zero(s->appeal_deadline) >= days_since_1970_or_zero(today))
        return JURISDICTION_APPEALABLE;
    return docket_entry_orders_transfer(s->ruling) ? JURISDICTION_TO_TRANSFER
                                                   : JURISDICTION_SETTLED;
}

struct jurisdiction_dispute_status jurisdiction_dispute_status_on_day(
    const struct court_case_progress *c, struct date today)
{
    struct jurisdiction_dispute_status s = {.ruling = jurisdiction_find_newest_ruling(&c->docket)};
    s.stage = find_jurisdiction_stage(c, today, &s);
    return s;
}

/* Whether a dispute over jurisdiction suspends the trial. If the state of the dispute is unknown,
 * the trial counts as suspended only if the ruling orders a transfer to another court. The reason
 * is that a court which reports only the service of its rulings goes on with the case by itself. */
bool jurisdiction_dispute_suspends_trial(const struct jurisdiction_dispute_status *s)
{
    return s->stage == JURISDICTION_UNKNOWN ? docket_entry_orders_transfer(s->ruling)
                                            : s->stage != JURISDICTION_SETTLED;
}
