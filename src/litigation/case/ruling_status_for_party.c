#include "litigation/case/ruling_status_for_party.h"

#include "litigation/case/appeal_status.h"
#include "litigation/case/party_domicile.h"
#include "litigation/case/defendant_case_stage.h"
#include "litigation/jurisdiction_ruling.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"

#define WITHDRAWALS (DOCKET_BIT(WITHDRAWN) | DOCKET_BIT(DEEMED_WITHDRAWN))

const char *ruling_kind_name(enum ruling_kind kind)
{
    static const char *const names[] = {[RULING_NONE] = "",
                                        [RULING_JURISDICTION] = "jurisdiction",
                                        [RULING_JURISDICTION_FINAL] = "jurisdiction_final",
                                        [RULING_DISMISSAL] = "dismissal",
                                        [RULING_WITHDRAWAL] = "withdrawal",
                                        [RULING_DEEMED_WITHDRAWAL] = "deemed_withdrawal",
                                        [RULING_REMAND] = "remand",
                                        [RULING_APPEAL_DISMISSAL] = "appeal_dismissal",
                                        [RULING_APPEAL_WITHDRAWAL] = "appeal_withdrawal",
                                        [RULING_CORRECTION] = "correction",
                                        [RULING_OTHER] = "other"};
    return names[kind];
}

/* Returns a docket entry with one of these codes that was recorded at the same moment as `other`,
 * or NULL. One event, such as a withdrawal, can create several entries at once. */
static const struct docket_entry *find_entry_recorded_at_same_time(const struct docket       *d,
                                                                   const struct docket_entry *other,
                                                                   docket_code_set            codes)
{
    DOCKET_EACH(e, d)
        if (docket_entry_has_code(e, codes) && time_cmp(e->recorded_at, other->recorded_at) == 0)
            return e;
    return NULL;
}

bool ruling_follows_decision(const struct court_case_progress *c, const struct docket_entry *e)
{
    return (e->code == DOCKET_CORRECTING_RULING ||
            (e->code == DOCKET_DECISION && e->result == RESULT_RULING &&
             find_entry_recorded_at_same_time(&c->docket, e, WITHDRAWALS) == NULL)) &&
           c->decision != NULL && docket_entry_precedes(c->decision, e);
}

enum ruling_kind ruling_kind_of(const struct court_case_progress *c, const struct docket_entry *e)
{
    if (entry_is_jurisdiction_ruling(&c->docket, e))
        return jurisdiction_ruling_is_final(e) ? RULING_JURISDICTION_FINAL : RULING_JURISDICTION;
    if (e->code == DOCKET_DISMISSED && e == c->decision) return RULING_DISMISSAL;
    if (e->code == DOCKET_WITHDRAWN && e->actor != BY_PLATFORM) return RULING_WITHDRAWAL;
    if (e->code == DOCKET_DEEMED_WITHDRAWN) return RULING_DEEMED_WITHDRAWAL;
    if (docket_entry_is_remand(e)) return RULING_REMAND;
    if (e->code == DOCKET_APPEAL_DECISION && case_decisions_ends_suit(e->result))
        return e->result == RESULT_SUIT_DISMISSED ? RULING_APPEAL_DISMISSAL
                                                  : RULING_APPEAL_WITHDRAWAL;
    if (e->code == DOCKET_CORRECTING_RULING)
        return ruling_follows_decision(c, e) ? RULING_CORRECTION : RULING_NONE;
    const bool is_other = e->code == DOCKET_DECISION && e->result == RESULT_RULING &&

                          find_entry_recorded_at_same_time(&c->docket, e, WITHDRAWALS) == NULL;
    return is_other ? RULING_OTHER : RULING_NONE;
}

/* Whether `ruling` is the last ruling or decision before the docket entry `service`. Only then is
 * it certain that the served document was this ruling. */
static bool is_last_ruling_before_document_was_served(const struct docket       *d,
                                                      const struct docket_entry *ruling,
                                                      const struct docket_entry *service)
{
    DOCKET_EACH(e, d)
        if (docket_entry_has_code(e, DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | WITHDRAWALS) &&
            docket_entry_precedes(ruling, e) && docket_entry_precedes(e, service))
            return false;
    return docket_entry_precedes(ruling, service);
}

static const struct docket_entry *find_entry_for_serving_of_ruling(
    const struct docket *d, const struct party_ruling_status *r, int party_number)
{
    const struct docket_entry *found = NULL;
    if (ruling_is_of_appeal_court(r->kind))
        return remand_find_service_on_party(d, r->entry, party_number);
    if (r->kind <= RULING_JURISDICTION_FINAL)
        return jurisdiction_find_ruling_service(d, r->entry, party_number);
    DOCKET_EACH(e, d) {
        if (e->code != DOCKET_DECISION_SERVED || e->party != party_number || e->on.year == 0)
            continue;
        const bool is_its =
            r->kind == RULING_OTHER
                ? is_last_ruling_before_document_was_served(d, r->entry, e)
                : days_since_1970_or_zero(e->on) >= days_since_1970_or_zero(r->entry->on);
        if (is_its && (found == NULL || docket_entry_precedes(found, e))) found = e;
    }
    return found;
}

/* A service without a paper's hash is that of the last such ruling before it. */
static const struct docket_entry *find_service_of_later_ruling(const struct court_case_progress *c,
                                                               const struct docket_entry *ruling,
                                                               int party_number)
{
    const enum docket_entry_code code =
        ruling->result == RESULT_RESTARTS ? DOCKET_DECISION_SERVED : DOCKET_RULING_SERVED;
    DOCKET_EACH(e, &c->docket) {
        const struct docket_entry *last = NULL;
        if (e->code != code || e->party != party_number) continue;
        DOCKET_EACH(other, &c->docket)
            if (ruling_follows_decision(c, other) &&
                days_since_1970_or_zero(other->on) <= days_since_1970_or_zero(e->on) &&
                (e->names_paper || other->code == DOCKET_CORRECTING_RULING) &&
                (e->served_paper[0] == 0 || strcmp(e->served_paper, other->file_hash) == 0))
                last = other;
        if (last == ruling) return e;
    }
    return NULL;
}

/* Returns the hash of the ruling's PDF, or "". If the docket has no entry for the ruling itself,
 * the PDF is taken from the entry that records its service on this party. */
static const char *find_ruling_pdf_hash(const struct docket *d, const struct docket_entry *ruling,
                                        const struct docket_entry *service)
{
    if (ruling->code != DOCKET_JURISDICTION_RULED && ruling->file_hash[0] != 0)
        return ruling->file_hash;
    if (docket_entry_has_code(service, DOCKET_BIT(JURISDICTION_RULED))) return service->file_hash;
    const struct docket_entry *reported =
        docket_entry_has_code(ruling, WITHDRAWALS)
            ? find_entry_recorded_at_same_time(d, ruling, DOCKET_BIT(DECISION))
            : NULL;
    return reported == NULL ? "" : reported->file_hash;
}

static void set_ruling_appeal_status(const struct docket *d, int party_number,
                                     struct party_ruling_status *r)
{
    if (r->kind != RULING_JURISDICTION && r->kind != RULING_DISMISSAL) return;
    DOCKET_EACH(e, d) {
        if (e->code != DOCKET_APPEAL || e->is_interlocutory != (r->kind == RULING_JURISDICTION) ||
            days_since_1970_or_zero(e->on) < days_since_1970_or_zero(r->entry->on))
            continue;
        r->is_appealed |= appeal_find_withdrawal(d, e) == NULL;
        if (e->party == party_number) r->appealed_on = e->on;
    }
}

/* Returns what the ruling in `e` means for participant number `party_number`. Of the rulings
 * handled, only one on jurisdiction and a dismissal can be appealed. LAW 民事诉讼法#157 */
struct party_ruling_status ruling_status_for_party(const struct court_case_progress *c,
                                                   const struct docket_entry *e, int party_number)
{
    const struct docket       *d = &c->docket;
    struct party_ruling_status r = {.kind = ruling_kind_of(c, e), .entry = e, .pdf_hash = ""};
    if (r.kind == RULING_NONE) return r;
    const struct docket_entry *service =
        ruling_follows_decision(c, e) ? find_service_of_later_ruling(c, e, party_number)
                                      : find_entry_for_serving_of_ruling(d, &r, party_number);
    const bool                 is_dismissal = r.kind == RULING_DISMISSAL;
    const enum case_party_role role =
        party_number <= c->participants_n ? c->roles[party_number - 1] : CASE_DEFENDANT;
    set_ruling_appeal_status(d, party_number, &r);
    r.pdf_hash = find_ruling_pdf_hash(d, e, service);
    r.is_appealable = !docket_is_small_claim(d) &&
                      (is_dismissal ||
                       (r.kind == RULING_JURISDICTION &&
                        (role != CASE_PLAINTIFF || jurisdiction_ruling_lets_plaintiff_appeal(e))));
    r.is_visible_to_party = service != NULL || r.appealed_on.year != 0 ||
                            ((is_dismissal || case_decisions_ends_suit(e->result)) &&
                             docket_find_last_entry(d, DOCKET_BIT(EFFECTIVE), 0) != NULL);
    if (service == NULL) return r;
    r.served_on = service->on;
    const enum deadline_code deadline_kind =
        is_dismissal ? LAST_DAY_REFUSAL : LAST_DAY_JURISDICTION_APPEAL;
    if (r.is_appealable)
        r.appeal_by =
            deadline_adjusted_for_domicile(d, party_number, deadline_kind, service->on).date;
    return r;
}

struct party_ruling_status ruling_status_for_party_mask(const struct court_case_progress *c,
                                                        const struct docket_entry        *e,
                                                        uint64_t party_mask)
{
    struct party_ruling_status first = {.pdf_hash = ""};
    for (int party_number = 1; party_number <= PARTY_PLACE_MAX; party_number++) {
        if ((party_mask >> party_number & 1) == 0) continue;
        const struct party_ruling_status r = ruling_status_for_party(c, e, party_number);
        if (r.is_visible_to_party &&
            (!first.is_visible_to_party ||
             days_since_1970_or_zero(r.served_on) < days_since_1970_or_zero(first.served_on)))
            first = r;
    }
    return first;
}

struct party_ruling_status ruling_find_newest_visible_to_party(const struct court_case_progress *c,
                                                               uint64_t party_mask)
{
    struct party_ruling_status newest = {.pdf_hash = ""};
    DOCKET_EACH(e, &c->docket) {
        const struct party_ruling_status r = ruling_status_for_party_mask(c, e, party_mask);
        if (r.is_visible_to_party && r.kind < RULING_CORRECTION &&
            (!newest.is_visible_to_party || docket_entry_precedes(newest.entry, e)))
            newest = r;
    }
    return newest;
}
