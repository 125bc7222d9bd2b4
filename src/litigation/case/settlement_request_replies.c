#include "litigation/case/settlement_request_replies.h"

/* Whether docket entry `e` was recorded after `other`; true if `other` is NULL. Docket order only
 * breaks ties, because old entries are appended again after the court restores a backup. */
static bool entry_was_recorded_after(const struct docket_entry *e, const struct docket_entry *other)
{
    if (other == NULL) return true;
    const int order = time_cmp(e->recorded_at, other->recorded_at);
    return order != 0 ? order > 0 : e->index > other->index;
}

static bool entry_happened_after(const struct docket_entry *e, const struct docket_entry *other)
{
    if (other == NULL) return true;
    const int64_t lead =
        date_to_days(docket_entry_event_date(e)) - date_to_days(docket_entry_event_date(other));
    return lead != 0 ? lead > 0 : entry_was_recorded_after(e, other);
}

const struct docket_entry *settlement_find_request_entry(const struct docket *d)
{
    const struct docket_entry *newest = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_SETTLEMENT && e->actor == BY_FILER &&
            entry_was_recorded_after(e, newest))
            newest = e;
    return newest;
}

/* Whether `e` is the party's reply to this settlement request. It must be both dated and recorded
 * after the request, because old replies may be recorded again after a restore from backup. */
static bool is_reply_to_settlement_request(const struct docket_entry *e,
                                           const struct docket_entry *request, int party_number)
{
    return e->code == DOCKET_SETTLEMENT_REPLY && e->party == party_number && request != NULL &&
           entry_was_recorded_after(e, request) && entry_happened_after(e, request);
}

const struct docket_entry *settlement_find_party_reply(const struct docket *d, int party_number)
{
    const struct docket_entry *request = settlement_find_request_entry(d), *found = NULL;
    DOCKET_EACH(e, d)
        if (is_reply_to_settlement_request(e, request, party_number) &&
            entry_happened_after(e, found))
            found = e;
    return found;
}

size_t settlement_count_party_replies(const struct docket *d, int party_number)
{
    const struct docket_entry *request = settlement_find_request_entry(d);
    size_t                     n = 0;
    DOCKET_EACH(e, d) n += is_reply_to_settlement_request(e, request, party_number);
    return n;
}

const struct docket_entry *settlement_find_plaintiff_consent(const struct docket *d)
{
    const struct docket_entry *request = settlement_find_request_entry(d), *found = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_SETTLEMENT_CONSENT && entry_happened_after(e, request) &&
            entry_happened_after(e, found))
            found = e;
    return found;
}

/* --- finding out whether a defendant has refused a settlement --------------------------------- */

static bool case_ended_in_settlement(const struct court_case_progress *c)
{
    return c->decision != NULL && c->decision->result == RESULT_MEDIATION;
}

/* Whether the party has backed out of a court-approved settlement before being served with it.
 * LAW 民事诉讼法#102 */
bool settlement_party_has_backed_out(const struct court_case_progress *c, int party_number)
{
    const struct docket_entry *reply =
        case_ended_in_settlement(c) ? settlement_find_party_reply(&c->docket, party_number) : NULL;
    if (reply == NULL || reply->result != RESULT_DECLINED ||
        !entry_was_recorded_after(reply, c->decision))
        return false;
    DOCKET_EACH(e, &c->docket) {
        if (e->code == DOCKET_EFFECTIVE && entry_was_recorded_after(e, reply)) return false;
        if (e->code == DOCKET_DECISION_SERVED && e->party == party_number &&
            entry_happened_after(e, reply))
            return false;
    }
    return true;
}

bool settlement_is_void(const struct court_case_progress *c)
{
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_SETTLEMENT_REPLY && settlement_party_has_backed_out(c, e->party))
            return true;
    return false;
}

/* Whether the court has granted or declined a settlement request after the entry `since`. The court
 * records either as a notice in the suit's docket. */
static bool court_decided_on_settlement_since(const struct docket       *d,
                                              const struct docket_entry *since)
{
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_NOTICE && strcmp(e->result_name, SETTLEMENT_KIND) == 0 &&
            entry_was_recorded_after(e, since))
            return true;
    return false;
}

static bool is_settlement_refusal_in_effect(const struct court_case_progress *c,
                                            const struct docket_entry        *e)
{
    const struct docket *d = &c->docket;
    if (e->code != DOCKET_SETTLEMENT_REPLY || e->result != RESULT_DECLINED ||
        e != settlement_find_party_reply(d, e->party) || court_decided_on_settlement_since(d, e) ||
        docket_entry_has_code(
            docket_find_last_entry(d, DOCKET_BIT(JOINED) | DOCKET_BIT(DROPPED), e->party),
            DOCKET_BIT(DROPPED)))
        return false;
    return c->decision == NULL ? c->state == COURT_ACCEPTED
                               : settlement_party_has_backed_out(c, e->party);
}

const struct docket_entry *settlement_find_refusal_still_in_effect(
    const struct court_case_progress *c)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, &c->docket)
        if (is_settlement_refusal_in_effect(c, e) && entry_was_recorded_after(e, found)) found = e;
    return found;
}

bool settlement_awaits_party_reply(const struct court_case_progress *c, int party_number)
{
    const struct docket_entry *request = settlement_find_request_entry(&c->docket);
    return request != NULL && c->state == COURT_ACCEPTED && c->decision == NULL &&
           !court_decided_on_settlement_since(&c->docket, request) &&
           settlement_find_party_reply(&c->docket, party_number) == NULL;
}

/* Returns why a defendant can no longer reply to the requested settlement, or NULL. A settlement
 * binds once all parties have signed for it. LAW 民事诉讼法#100 */
const char *settlement_why_reply_barred(const struct court_case_progress *c, struct date given_on)
{
    const struct docket_entry *request = settlement_find_request_entry(&c->docket);
    const bool                 is_now = given_on.year == 0;
    if (request == NULL) return "原告没有申请调解书，没有需要确认的方案";
    if (!is_now && date_to_days(given_on) < date_to_days(docket_entry_event_date(request)))
        return "该日期早于法院收到调解申请之日：请核对日期，或请被告对现在的方案重新表态";
    if (!case_ended_in_settlement(c))
        return c->decision == NULL && c->state == COURT_ACCEPTED
                   ? NULL
                   : "本案已经裁判或者终结，不再按该方案调解";
    const struct decision_finality force = court_case_decision_finality(c);
    if (force.stage < FINALITY_COMPUTED) return NULL;
    return !is_now && date_to_days(given_on) <= date_to_days(force.effective_on)
               ? NULL
               : "调解书已经生效，不能再改变意见：有疑问的，请联系法院";
}
