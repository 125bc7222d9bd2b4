#include "litigation/case_docket.h"

#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"
#include "litigation/suit_field_schema.h"

struct docket_code_name_and_display_text {
    const char *name, *label;
};
#define DOCKET_WORDING(constant, name, words) {name, words},
static const struct docket_code_name_and_display_text code_labels[] = {
    {"", ""}, DOCKET_CODES(DOCKET_WORDING)};
static const struct docket_code_name_and_display_text result_labels[] = {
    {"", ""}, {"", ""}, DOCKET_RESULTS(DOCKET_WORDING)};

enum docket_entry_code docket_code_from_name(const char *name)
{
    for (enum docket_entry_code code = 0; code < DOCKET_CODES_N; code++)
        if (strcmp(code_labels[code].name, name) == 0) return code;
    return DOCKET_OTHER;
}

docket_code_set docket_code_mask_of_names(const char *names)
{
    docket_code_set codes = 0;
    for (enum docket_entry_code code = DOCKET_OTHER + 1; code < DOCKET_CODES_N; code++)
        if (spaced_list_contains_word(bytes_str(names), bytes_str(code_labels[code].name)))
            codes |= DOCKET_BIT_OF(code);
    return codes;
}

const char *docket_code_name(enum docket_entry_code code)
{
    return code_labels[code].name;
}

const char *docket_code_label(enum docket_entry_code code)
{
    return code_labels[code].label;
}

enum docket_entry_outcome docket_outcome_from_name(const char *name)
{
    for (enum docket_entry_outcome result = 0; result < DOCKET_RESULTS_N; result++)
        if (strcmp(result_labels[result].name, name) == 0) return result;
    return RESULT_UNKNOWN;
}

const char *docket_outcome_name(enum docket_entry_outcome result)
{
    return result_labels[result].name;
}

const char *docket_outcome_label(enum docket_entry_outcome result)
{
    return result_labels[result].label;
}

bool docket_entry_has_code(const struct docket_entry *e, docket_code_set code_mask)
{
    return e != NULL && (code_mask >> e->code & 1) != 0;
}

const char *docket_entry_file_hash(const struct docket_entry *e)
{
    return e == NULL ? "" : e->file_hash;
}

const struct docket_entry *docket_find_last_entry(const struct docket *d, docket_code_set code_mask,
                                                  int party_number)
{
    for (size_t i = d->n; i-- > 0;)
        if (docket_entry_has_code(&d->entries[i], code_mask) &&
            (party_number == 0 || d->entries[i].party == party_number))
            return &d->entries[i];
    return NULL;
}

/* Compares recording times instead of taking the docket's last entry. Old entries can come last,
 * because they are appended again after a court has restored a backup. */
const struct docket_entry *docket_newest_entry_on_party_domicile(const struct docket *d,
                                                                 int                  party_number)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_DOMICILE && e->party == party_number &&
            (e->result == RESULT_ABROAD || e->result == RESULT_MAINLAND) &&
            (found == NULL || time_cmp(e->recorded_at, found->recorded_at) >= 0))
            found = e;
    return found;
}

bool docket_entry_decides_claim(const struct docket_entry *e)
{
    return (e->code == DOCKET_APPEAL_DECISION && !e->is_interlocutory) ||
           (e->code == DOCKET_DECISION && e->result != RESULT_RULING);
}

bool docket_entry_orders_transfer(const struct docket_entry *e)
{
    return docket_entry_has_code(e, DOCKET_BIT(JURISDICTION_DECIDED) |
                                        DOCKET_BIT(JURISDICTION_FINAL)) &&
           e->result == RESULT_TRANSFERRED;
}

bool docket_entry_precedes(const struct docket_entry *a, const struct docket_entry *b)
{
    const int32_t lead = days_since_1970_or_zero(b->on) - days_since_1970_or_zero(a->on);
    return lead > 0 || (lead == 0 && a->index < b->index);
}

static void mark_entries_void(struct docket_entry *begin, const struct docket_entry *end,
                              docket_code_set code_mask)
{
    for (; begin < end; begin++) begin->is_void |= docket_entry_has_code(begin, code_mask);
}

/* A transfer order voids only the hearings recorded between the previous transfer and the order
 * itself. So an order that is entered late does not void the new court's hearings. */
void docket_void_entries_obsoleted_by_transfer(struct docket_entry *entries, size_t n)
{
    struct docket_entry *first_here = entries;
    bool                 is_ordered = false;
    for (struct docket_entry *e = entries; e < entries + n; e++) {
        if (!e->is_struck && docket_entry_orders_transfer(e)) {
            is_ordered = true;
            mark_entries_void(first_here, e, DOCKET_BIT(HEARING));
        }
        if (e->code != DOCKET_TRANSFERRED) continue;
        if (is_ordered) mark_entries_void(entries, e, DOCKET_BIT(ASSIGNED));
        is_ordered = false;
        first_here = e;
    }
}

bool docket_entry_starts_enforcement(const struct docket_entry *e)
{
    return e->code == DOCKET_ENFORCEMENT && e->actor != BY_FILER;
}

/* Returns the entry's code, but treats a dismissal as a decision, because both are served, appealed
 * and take effect alike. */
static enum docket_entry_code entry_code_treating_dismissal_as_decision(
    const struct docket_entry *e)
{
    return e->code == DOCKET_DISMISSED ? DOCKET_DECISION : e->code;
}

/* Returns the step's position in the usual order of a trial, from the hearing to the end of
 * enforcement, or 0 if the step may happen at any time. */
static int rank_in_usual_trial_order(const struct docket_entry *e)
{
    static const enum docket_entry_code trial_order[] = {
        DOCKET_HEARING,       DOCKET_DECISION,         DOCKET_DECISION_SERVED, DOCKET_APPEAL,
        DOCKET_APPEAL_SERVED, DOCKET_APPEAL_DECISION,  DOCKET_FINAL_SERVED,    DOCKET_EFFECTIVE,
        DOCKET_ENFORCEMENT,   DOCKET_ENFORCEMENT_ENDED};
    if (e->on.year == 0 || e->is_interlocutory ||
        (e->code == DOCKET_DECISION && !docket_entry_decides_claim(e)) ||
        (e->code == DOCKET_ENFORCEMENT && !docket_entry_starts_enforcement(e)) ||
        (e->code == DOCKET_HEARING && e->occurs_on.year == 0))
        return 0;
    for (size_t i = 0; i < COUNT_OF(trial_order); i++)
        if (trial_order[i] == entry_code_treating_dismissal_as_decision(e)) return (int)i + 1;
    return 0;
}

static bool is_entry_code_in_trial_step_set(const struct docket_entry *e, docket_code_set code_mask)
{
    return (code_mask >> entry_code_treating_dismissal_as_decision(e) & 1) != 0;
}

/* Returns true if the docket entry begins a new round of the proceedings: a second decision, a
 * second enforcement, or a hearing after a decision. `earlier_codes` has a bit for each kind of
 * entry seen before. */
static bool entry_starts_new_trial_or_enforcement(const struct docket_entry *e,
                                                  docket_code_set            earlier_codes)
{
    if (e->code == DOCKET_HEARING) return (earlier_codes & DOCKET_BIT(DECISION)) != 0;
    return is_entry_code_in_trial_step_set(e, earlier_codes &
                                                  (DOCKET_BIT(DECISION) | DOCKET_BIT(ENFORCEMENT)));
}

/* Returns true if the new docket entry `added` belongs before `existing`, judging by their dates
 * and the usual order of a trial. `earlier_codes` has a bit for each kind of entry that precedes
 * `existing`. Within one day, a step that repeats an earlier one stays last, but a hearing always
 * precedes the decision. */
static bool should_insert_entry_before(const struct docket_entry *existing,
                                       const struct docket_entry *added,
                                       docket_code_set            earlier_codes)
{
    const bool    is_hearing = added->code == DOCKET_HEARING;
    const int64_t lead =
        date_to_days(existing->on) - date_to_days(is_hearing ? added->occurs_on : added->on);
    if (is_hearing && docket_entry_decides_claim(existing)) return lead >= 0;
    if (entry_starts_new_trial_or_enforcement(existing, earlier_codes)) return lead > 0;
    return rank_in_usual_trial_order(added) < rank_in_usual_trial_order(existing) &&
           (lead > 0 || (lead == 0 && !is_entry_code_in_trial_step_set(added, earlier_codes)));
}

#define APPEAL_STEPS                                                                               \
    (DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_SERVED) | DOCKET_BIT(APPEAL_ACCEPTED) |                \
     DOCKET_BIT(APPEAL_ANSWERED) | DOCKET_BIT(APPEAL_WITHDRAWN) | DOCKET_BIT(SENT_UP) |            \
     DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED))
#define JURISDICTION_RULINGS (DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(JURISDICTION_RULED))
#define INSTANCE_ENDS        (DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | DOCKET_BIT(REFUSED))
/* The kinds of docket entry that imply that the case was decided, even if the decision itself is
 * missing. They are not trusted if the docket has a procedural ruling to which they could refer. */
#define SIGNS_OF_AN_END (DOCKET_BIT(DECISION_SERVED) | DOCKET_BIT(CONCLUDED))

static const struct docket_entry *find_earliest_docket_entry(const struct docket *d,
                                                             docket_code_set      code_mask)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (docket_entry_has_code(e, code_mask) && e->result != RESULT_RULING &&
            (found == NULL || docket_entry_precedes(e, found)))
            found = e;
    return found;
}

/* Marks the docket entries of appeals against a ruling on jurisdiction. The docket does not say
 * what an appeal is against, so this is inferred from its timing: after such a ruling and before
 * the first instance ends, nothing else can be appealed. LAW 民事诉讼法#157 */
static void mark_jurisdiction_appeals(const struct docket *d)
{
    const struct docket_entry *ruling = find_earliest_docket_entry(d, JURISDICTION_RULINGS);
    docket_code_set            ends = INSTANCE_ENDS | SIGNS_OF_AN_END;
    if (ruling == NULL) return;
    DOCKET_EACH(e, d)
        if (e->result == RESULT_RULING || docket_entry_orders_transfer(e)) ends = INSTANCE_ENDS;
    const struct docket_entry *end = find_earliest_docket_entry(d, ends);
    for (struct docket_entry *e = d->entries; e < d->entries + d->n; e++)
        e->is_interlocutory =
            docket_entry_has_code(e, APPEAL_STEPS) &&
            days_since_1970_or_zero(e->on) >= days_since_1970_or_zero(ruling->on) &&
            (end == NULL || docket_entry_precedes(e, end));
}

/* Whether `e` is the case management system's automatic report of a decision that the judge has
 * already entered by hand as `first`, or adds the result to an appeal decision. */
static bool is_duplicate_decision_report(const struct docket_entry *e,
                                         const struct docket_entry *first)
{
    const bool may_repeat = e->code == DOCKET_APPEAL_DECISION
                                ? !docket_entry_is_remand(first)
                                : e->code == DOCKET_DECISION && first->result == e->result &&
                                      first->is_entered && !e->is_entered;
    return may_repeat && first->code == e->code &&
           days_since_1970_or_zero(first->on) == days_since_1970_or_zero(e->on);
}

/* A step that is recorded after a remand, and not dated before it, never moves ahead of it. */
static size_t first_place_after_remand(const struct docket *d, const struct docket_entry *e)
{
    const int32_t day = days_since_1970_or_zero(e->code == DOCKET_HEARING ? e->occurs_on : e->on);
    for (size_t i = d->n; i-- > 0;)
        if (docket_entry_is_remand(&d->entries[i]) &&
            days_since_1970_or_zero(d->entries[i].on) <= day)
            return i + 1;
    return 0;
}

static void insert_entry_in_trial_order(struct docket *d, const struct docket_entry *e)
{
    size_t          place = rank_in_usual_trial_order(e) == 0 ? d->n : 0;
    docket_code_set before = 0;
    const size_t    earliest = place == d->n ? place : first_place_after_remand(d, e);
    for (; place < d->n; place++) {
        const struct docket_entry *other = &d->entries[place];
        const bool                 is_ranked = rank_in_usual_trial_order(other) != 0;
        if (is_ranked && place >= earliest && should_insert_entry_before(other, e, before)) break;
        if (is_duplicate_decision_report(e, other)) continue;
        /* Collect in `before` the kinds of entry that precede the new one. A procedural ruling
         * counts too if the new entry is a decision of the same day. Otherwise the entry for
         * serving that ruling would be mistaken for serving the new decision. */
        if (is_ranked || (other->code == DOCKET_DECISION && e->code == DOCKET_DECISION &&
                          date_to_days(other->recorded_on) == date_to_days(e->recorded_on)))
            before |= DOCKET_BIT_OF(entry_code_treating_dismissal_as_decision(other));
    }
    memmove(&d->entries[place + 1], &d->entries[place], (d->n++ - place) * sizeof *e);
    d->entries[place] = *e;
}

void docket_insert_entry(struct docket *d, const struct docket_entry *e)
{
    d->entries[d->n] = *e;
    if (docket_entry_has_code(e, APPEAL_STEPS | JURISDICTION_RULINGS | INSTANCE_ENDS |
                                     SIGNS_OF_AN_END))
        mark_jurisdiction_appeals(&(struct docket){.entries = d->entries, .n = d->n + 1});
    const struct docket_entry marked = d->entries[d->n];
    insert_entry_in_trial_order(d, &marked);
}

bool docket_hearing_reschedules_earlier(const struct docket_entry *later,
                                        const struct docket_entry *earlier)
{
    return later->recorded_on.year != 0 && earlier->occurs_on.year != 0 &&
           date_to_days(later->recorded_on) <= date_to_days(earlier->occurs_on);
}

bool docket_is_small_claim(const struct docket *d)
{
    const struct docket_entry *accepted = docket_find_last_entry(d, DOCKET_BIT(ACCEPTED), 0);
    return accepted != NULL && accepted->result == RESULT_SMALL;
}

size_t docket_count_entries(const struct docket *d, docket_code_set code_mask)
{
    size_t n = 0;
    DOCKET_EACH(e, d) n += docket_entry_has_code(e, code_mask);
    return n;
}
