#include "app/court/docket_duplicate_detection.h"

#include "host/json_ref.h"
#include "litigation/case/appeal_status.h"
#include "litigation/case/enforcement_number.h"

/* The kinds of docket entries, such as a hearing date, for which a new entry supersedes the
 * previous one, whatever its date. An entry on a domicile supersedes only that of the same
 * party. */
#define REPLACING                                                                                  \
    (DOCKET_BIT(ACCEPTED) | DOCKET_BIT(ASSIGNED) | DOCKET_BIT(PROOF_DUE) | DOCKET_BIT(HEARING) |   \
     DOCKET_BIT(DOMICILE))
/* The kinds of docket entries that occur only once in a case. A second entry of such a kind is a
 * duplicate even if its date differs. */
#define SINGLE                                                                                     \
    (DOCKET_BIT(FEE_PAID) | DOCKET_BIT(CONCLUDED) | DOCKET_BIT(JOINED) | DOCKET_BIT(DROPPED) |     \
     DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(ENFORCEMENT))

/* The kinds of docket entries that record a ruling on jurisdiction. Such a ruling applies to all
 * parties, whoever raised the objection. */
#define RULINGS (DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(JURISDICTION_FINAL))

static bool texts_conflict(const char *a, const char *b)
{
    return a[0] != 0 && b[0] != 0 && strcmp(a, b) != 0;
}

static bool is_same_publication(const struct docket_entry *e, const struct docket_entry *old)
{
    return e->published_service == old->published_service &&
           e->published_on.year == old->published_on.year &&
           !texts_conflict(e->served_paper, old->served_paper);
}

/* Returns whether the docket entry `e` only repeats information that the entry `old` already has. A
 * result, period or enforcement's number that `old` lacks counts as new, but a courtroom or judge
 * that it lacks does not. */
static bool entry_adds_nothing_new(const struct docket_entry *e, const struct docket_entry *old)
{
    const struct bytes number = enforcement_number_of_entry(e);
    if (number.n > 0 && !bytes_eq(number, enforcement_number_of_entry(old))) return false;
    if (old->is_contradicted && e->has_result_reason) return false;
    return (e->result_name[0] == 0 || strcmp(e->result_name, old->result_name) == 0 ||
            (e->code == DOCKET_APPEAL_DECISION && e->result == old->result)) &&
           (e->until.year == 0 || memcmp(&e->until, &old->until, sizeof e->until) == 0) &&
           (e->days < 0 || e->days == old->days) && !texts_conflict(e->room, old->room) &&
           (e->code != DOCKET_RULING_SERVED ||
            !texts_conflict(e->served_paper, old->served_paper)) &&
           (e->code != DOCKET_CORRECTING_RULING || !texts_conflict(e->file_hash, old->file_hash)) &&
           (e->code != DOCKET_PUBLISHED || is_same_publication(e, old)) &&
           e->former_number[0] == 0 && !texts_conflict(e->judge, old->judge) &&
           (e->panel[0] == 0 || strcmp(e->panel, old->panel) == 0);
}

static bool is_same_step_time(const struct docket_entry *e, const struct docket_entry *old)
{
    if (e->code == DOCKET_HEARING) return time_cmp(e->occurs_at, old->occurs_at) == 0;
    if (docket_entry_has_code(e, REPLACING | SINGLE)) return true;
    if (e->code == DOCKET_PRESERVED && e->until.year != 0) return true;
    return date_to_days(docket_entry_event_date(e)) == date_to_days(docket_entry_event_date(old));
}

/* Returns whether two docket entries describe the same procedural step. Except for an appeal, a
 * plaintiff's application and the court's registration of it count as different steps. */
static bool is_same_procedural_step(const struct docket_entry *e, const struct docket_entry *old)
{
    if (old->actor == BY_FILER && old->code != DOCKET_APPEAL) return false;
    const bool is_same_kind =
        e->code == DOCKET_OTHER ? strcmp(e->code_name, old->code_name) == 0 : e->code == old->code;
    return is_same_kind && e->party == old->party &&
           strcmp(e->asset_number, old->asset_number) == 0 && is_same_step_time(e, old) &&
           entry_adds_nothing_new(e, old);
}

/* Whether an earlier docket entry allows the new entry's procedural step to happen a second time.
 * For example, releasing an asset allows a new freeze. */
static bool earlier_entry_lets_step_happen_again(const struct docket_entry *new_entry,
                                                 const struct docket_entry *earlier_entry)
{
    static const docket_code_set openers[DOCKET_CODES_N] = {
        [DOCKET_JURISDICTION_RULED] = RULINGS,
        [DOCKET_DECISION] = DOCKET_BIT(APPEAL_DECISION),
        [DOCKET_DECISION_SERVED] = DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(CORRECTING_RULING),
        [DOCKET_CORRECTING_RULING] = DOCKET_BIT(APPEAL_DECISION),
        [DOCKET_APPEAL_DECISION] = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED),
        [DOCKET_FINAL_SERVED] = DOCKET_BIT(APPEAL_DECISION),
        [DOCKET_APPEAL] = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | RULINGS,
        [DOCKET_APPEAL_ACCEPTED] = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED),
        [DOCKET_APPEAL_SERVED] = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED),
        [DOCKET_APPEAL_ANSWERED] = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED),
        [DOCKET_APPEAL_WITHDRAWN] = DOCKET_BIT(APPEAL),
        [DOCKET_SENT_UP] = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | RULINGS,
        [DOCKET_ENFORCEMENT] = DOCKET_BIT(ENFORCEMENT_ENDED),
        [DOCKET_PRESERVED] = DOCKET_BIT(RELEASED),
        [DOCKET_SETTLEMENT_CONSENT] = DOCKET_BIT(SETTLEMENT),
        [DOCKET_JOINED] = DOCKET_BIT(DROPPED),
        [DOCKET_DROPPED] = DOCKET_BIT(JOINED)};
    return docket_entry_has_code(earlier_entry, openers[new_entry->code]) &&
           strcmp(new_entry->asset_number, earlier_entry->asset_number) == 0 &&
           (earlier_entry->party == 0 || earlier_entry->party == new_entry->party ||
            docket_entry_has_code(earlier_entry, RULINGS)) &&
           date_to_days(docket_entry_event_date(earlier_entry)) <=
               date_to_days(docket_entry_event_date(new_entry));
}

enum duplicate_search_scope { SEARCH_ALL, SEARCH_MANUAL_ENTRIES };

/* Searches the docket for a duplicate of `draft`, newest entry first. The scope
 * SEARCH_MANUAL_ENTRIES includes superseded entries, because the case management system may still
 * report a hearing that staff have rescheduled. */
static const struct docket_entry *find_duplicate_entry(const struct docket             *d,
                                                       const struct docket_entry_draft *draft,
                                                       enum duplicate_search_scope      scope)
{
    DEFER(json_unref) json_t *stored = docket_entry_json(draft);
    const struct docket_entry e = docket_entry_decode(stored);
    for (size_t i = d->n; stored != NULL && i-- > 0;) {
        const struct docket_entry *old = &d->entries[i];
        const bool counts = scope == SEARCH_ALL || old->is_entered || old->actor == BY_FILER;
        if (counts && is_same_procedural_step(&e, old)) return old;
        if (earlier_entry_lets_step_happen_again(&e, old)) return NULL;
        if (e.code == DOCKET_DOMICILE && old->party != e.party) continue;
        if (docket_entry_has_code(&e, REPLACING) && old->code == e.code &&
            (scope == SEARCH_ALL || !counts))
            return NULL;
    }
    return NULL;
}

const struct docket_entry *docket_find_duplicate_entry(const struct docket             *d,
                                                       const struct docket_entry_draft *e)
{
    return find_duplicate_entry(d, e, SEARCH_ALL);
}

/* Finds a docket entry that staff made by hand for the step that the case management system now
 * reports. The acceptance of an appeal is never a duplicate until the case has been referred to the
 * appellate court, because only the system's report, not a manual entry, gives that court
 * access. */
const struct docket_entry *docket_find_duplicate_manual_entry(const struct docket             *d,
                                                              const struct docket_entry_draft *e)
{
    if (docket_code_from_name(e->code) == DOCKET_APPEAL_ACCEPTED &&
        appeal_find_referral_to_higher_court(d) == NULL)
        return NULL;
    return find_duplicate_entry(d, e, SEARCH_MANUAL_ENTRIES);
}
