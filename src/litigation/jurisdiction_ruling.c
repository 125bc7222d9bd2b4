#include "litigation/jurisdiction_ruling.h"

#include "litigation/loan_event.h"

/* --- finding the rulings on jurisdiction, and their service on the parties -------------------- */

bool jurisdiction_ruling_is_final(const struct docket_entry *ruling)
{
    return ruling->code == DOCKET_JURISDICTION_FINAL ||
           (ruling->code == DOCKET_APPEAL_DECISION && ruling->is_interlocutory);
}

static bool has_jurisdiction_ruling_code(const struct docket_entry *e)
{
    return e->code == DOCKET_JURISDICTION_DECIDED || jurisdiction_ruling_is_final(e);
}

static bool is_jurisdiction_ruling_service(const struct docket_entry *e)
{
    return e->code == DOCKET_JURISDICTION_RULED ||
           (e->code == DOCKET_FINAL_SERVED && e->is_interlocutory);
}

bool jurisdiction_ruling_has_outcome(const struct docket_entry *ruling)
{
    return ruling->result == RESULT_REJECTED ||
           (ruling->result == RESULT_TRANSFERRED && ruling->court[0] != 0);
}

bool jurisdiction_ruling_has_outcome_and_pdf(const struct docket_entry *ruling)
{
    return jurisdiction_ruling_has_outcome(ruling) && ruling->file_hash[0] != 0;
}

static bool party_numbers_are_equal_or_unknown(int a, int b)
{
    return a < 1 || b < 1 || a == b;
}

/* The same ruling may be in the docket twice: once from the court's case system without a PDF, and
 * once from the judge. Returns the entry that has the outcome and the PDF, or `ruling` if neither
 * has. */
static const struct docket_entry *find_ruling_entry_with_outcome_and_pdf(
    const struct docket *d, const struct docket_entry *ruling)
{
    if (jurisdiction_ruling_has_outcome_and_pdf(ruling)) return ruling;
    DOCKET_EACH(e, d)
        if (has_jurisdiction_ruling_code(e) && jurisdiction_ruling_has_outcome_and_pdf(e) &&
            jurisdiction_ruling_is_final(e) == jurisdiction_ruling_is_final(ruling) &&
            days_since_1970_or_zero(e->on) == days_since_1970_or_zero(ruling->on) &&
            party_numbers_are_equal_or_unknown(e->party, ruling->party))
            return e;
    return ruling;
}

/* Finds the ruling on jurisdiction that a service entry refers to: the newest ruling before that
 * entry. Falls back to the docket's first ruling, which may have been entered late or postdated. */
static const struct docket_entry *find_ruling_for_service_entry(const struct docket       *d,
                                                                const struct docket_entry *service)
{
    const struct docket_entry *newest = NULL, *first = NULL;
    DOCKET_EACH(e, d) {
        const bool is_final = jurisdiction_ruling_is_final(e);
        if (!has_jurisdiction_ruling_code(e) || (service->code == DOCKET_FINAL_SERVED && !is_final))
            continue;
        if (docket_entry_precedes(e, service) &&
            (newest == NULL || docket_entry_precedes(newest, e)))
            newest = e;
        if (first == NULL && !is_final &&
            (e->index < service->index ||
             days_since_1970_or_zero(e->on) <= days_since_1970_or_zero(service->on)))
            first = e;
    }
    return newest != NULL ? newest : first;
}

const struct docket_entry *jurisdiction_ruling_for_service_entry(const struct docket       *d,
                                                                 const struct docket_entry *service)
{
    if (!is_jurisdiction_ruling_service(service)) return NULL;
    const struct docket_entry *ruling = find_ruling_for_service_entry(d, service);
    if (ruling != NULL) return find_ruling_entry_with_outcome_and_pdf(d, ruling);
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_JURISDICTION_RULED && service->code == e->code &&
            find_ruling_for_service_entry(d, e) == NULL)
            return e;
    return NULL;
}

bool entry_is_jurisdiction_ruling(const struct docket *d, const struct docket_entry *e)
{
    return e == (has_jurisdiction_ruling_code(e) ? find_ruling_entry_with_outcome_and_pdf(d, e)
                                                 : jurisdiction_ruling_for_service_entry(d, e));
}

const struct docket_entry *jurisdiction_find_newest_ruling(const struct docket *d)
{
    const struct docket_entry *newest = NULL;
    DOCKET_EACH(e, d)
        if (entry_is_jurisdiction_ruling(d, e) &&
            (newest == NULL || docket_entry_precedes(newest, e)))
            newest = e;
    return newest;
}

/* Finds the newest docket entry for the service of the ruling on the party, since serving again
 * restarts the appeal period. If there is no such entry, the service of a later ruling is used,
 * because two rulings may be served together. */
const struct docket_entry *jurisdiction_find_ruling_service(const struct docket       *d,
                                                            const struct docket_entry *ruling,
                                                            int                        party_number)
{
    const struct docket_entry *own = NULL, *shared = NULL;
    DOCKET_EACH(e, d) {
        const struct docket_entry *served =
            e->party == party_number ? jurisdiction_ruling_for_service_entry(d, e) : NULL;
        if (served == NULL || e->on.year == 0) continue;
        if (served == ruling && (own == NULL || docket_entry_precedes(own, e))) own = e;
        if (shared == NULL && docket_entry_precedes(ruling, served) &&
            !jurisdiction_ruling_is_final(served))
            shared = e;
    }
    return own != NULL ? own : shared;
}

/* The plaintiff cannot appeal a ruling that rejects a jurisdiction challenge, because that ruling
 * takes nothing from the plaintiff. LAW 民事诉讼法#157, #182. */
bool jurisdiction_ruling_lets_plaintiff_appeal(const struct docket_entry *ruling)
{
    return !jurisdiction_ruling_is_final(ruling) && ruling->result != RESULT_REJECTED;
}

static bool is_transfer_to_outside_court(const struct docket_entry *e)
{
    return e->code == DOCKET_NOTICE && e->result == RESULT_TRANSFERRED;
}

bool case_was_transferred_after_ruling(const struct docket *d, const struct docket_entry *ruling)
{
    DOCKET_EACH(e, d)
        if ((e->code == DOCKET_TRANSFERRED || is_transfer_to_outside_court(e)) &&
            docket_entry_precedes(ruling, e))
            return true;
    return false;
}

/* Whether the case was transferred to a court that does not use this platform. A transfer notice
 * cannot be cancelled, so the newest ruling on jurisdiction must also still order the transfer. */
bool case_was_moved_to_off_platform_court(const struct docket *d)
{
    DOCKET_EACH(e, d) {
        const struct docket_entry *ruling =
            is_transfer_to_outside_court(e) ? jurisdiction_find_newest_ruling(d) : NULL;
        if (docket_entry_orders_transfer(ruling) && docket_entry_precedes(ruling, e)) return true;
    }
    return false;
}

/* --- finding out whether and how a challenge to jurisdiction has ended ------------------------ */

struct jurisdiction_challenge jurisdiction_challenge_from_entry(
    const struct docket_entry *objection)
{
    const bool is_paper = objection->received_on.year != 0;
    return (struct jurisdiction_challenge){objection->party < 1 ? 0 : objection->party,
                                           is_paper ? objection->received_on : objection->on,
                                           objection->recorded_at, is_paper};
}

/* Whether the docket entry `e` ends this challenge to jurisdiction. Rejecting one party's challenge
 * leaves other parties' challenges open. A defendant's written challenge may be entered after the
 * ruling on it. */
static bool entry_resolves_challenge(const struct docket *d, const struct docket_entry *e,
                                     struct jurisdiction_challenge challenge)
{
    const int32_t days =
        days_since_1970_or_zero(e->on) - days_since_1970_or_zero(challenge.received_on);
    const bool is_later = days > 0 || time_cmp(e->recorded_at, challenge.recorded_at) >= 0;
    if (docket_entry_has_code(e, DOCKET_BIT(JURISDICTION_DECIDED) |
                                     DOCKET_BIT(JURISDICTION_WITHDRAWN)) &&
        party_numbers_are_equal_or_unknown(e->party, challenge.party_number))
        return is_later ||
               (days == 0 && challenge.is_submitted_document && e->party == challenge.party_number);
    return is_later &&
           (docket_entry_orders_transfer(e) || e->code == DOCKET_TRANSFERRED ||
            (e->code == DOCKET_JURISDICTION_RULED && find_ruling_for_service_entry(d, e) == NULL));
}

const struct docket_entry *jurisdiction_challenge_find_outcome(
    const struct docket *d, struct jurisdiction_challenge challenge)
{
    DOCKET_EACH(e, d) {
        if (!entry_resolves_challenge(d, e, challenge)) continue;
        if (has_jurisdiction_ruling_code(e)) return find_ruling_entry_with_outcome_and_pdf(d, e);
        return is_jurisdiction_ruling_service(e) ? jurisdiction_ruling_for_service_entry(d, e) : e;
    }
    return NULL;
}
