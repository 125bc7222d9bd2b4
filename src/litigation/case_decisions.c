#include "litigation/case_decisions.h"

#include <stdio.h>
#include <string.h>

#include "litigation/appeal_withdrawal.h"
#include "litigation/loan_event.h"

#define APPEAL_BEGINS (DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED))

static bool is_appeal_decision(const struct docket_entry *e)
{
    return docket_entry_has_code(e, DOCKET_BIT(APPEAL_DECISION)) && !e->is_interlocutory;
}

static bool is_ending_ruling(const struct docket_entry *e)
{
    return docket_entry_has_code(e, DOCKET_BIT(DISMISSED) | DOCKET_BIT(REFUSED));
}

static bool ends_first_instance(const struct docket_entry *e)
{
    return (e->code == DOCKET_DECISION || is_ending_ruling(e)) && e->result != RESULT_RULING;
}

/* A remand may be served after the retrial's decision. An appeal against a ruling has no result but
 * a remand. LAW 民事诉讼法#178 */
void case_decisions_number_trials(struct docket *d)
{
    const struct docket_entry *first = NULL;
    bool                       is_reviewed = false, is_remanded = false, is_appealed = true;
    int                        trial = 0;
    for (struct docket_entry *e = d->entries; e < d->entries + d->n; e++) {
        if (ends_first_instance(e)) first = e;
        if (e == first && (is_remanded || (is_reviewed && e->result != RESULT_MEDIATION))) {
            trial++;
            is_reviewed = is_remanded = is_appealed = false;
        }
        is_reviewed |= is_appeal_decision(e);
        is_remanded |= is_appeal_decision(e) && e->result == RESULT_REMANDED;
        is_appealed |= is_reviewed || docket_entry_has_code(e, APPEAL_BEGINS);
        e->trial = trial - (e->code == DOCKET_FINAL_SERVED && !is_appealed);
        if (e->code == DOCKET_APPEAL_DECISION && e->result > RESULT_REMANDED &&
            (e->is_interlocutory || is_ending_ruling(first)))
            e->result = RESULT_ABSENT;
    }
}

/* --- listing the decisions -------------------------------------------------------------------- */

static bool is_same_decision(const struct docket_entry *a, const struct docket_entry *b)
{
    return a->code == b->code && (a->result == RESULT_MEDIATION) == (b->result == RESULT_MEDIATION);
}

/* A judgment after an appeal is a retrial's, unless it has the same PDF, or the case system reports
 * what staff had entered and nothing shows that either court has since taken up the case. */
static bool repeats_appealed_decision(const struct case_decision *last,
                                      const struct docket_entry  *e)
{
    const docket_code_set signs = DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(FINAL_SERVED) |
                                  DOCKET_BIT(ACCEPTED) | DOCKET_BIT(HEARING);
    if (e->file_hash[0] != 0) return strcmp(e->file_hash, docket_entry_file_hash(last->paper)) == 0;
    for (const struct docket_entry *step = last->newest_entry; step < e; step++)
        if (docket_entry_has_code(step, signs)) return false;
    return last->newest_entry->is_entered && !e->is_entered;
}

static void list_decisions(const struct docket *d, struct case_decisions *list)
{
    struct case_decision *last = NULL;
    bool                  is_appealed = false;
    DOCKET_EACH(e, d) {
        is_appealed |= e->code == DOCKET_APPEAL;
        if (!ends_first_instance(e) && !is_appeal_decision(e)) continue;
        if (last == NULL || !is_same_decision(last->newest_entry, e) ||
            (is_appealed && !is_appeal_decision(e) && !repeats_appealed_decision(last, e))) {
            if (list->n == CASE_DECISIONS_MAX)
                memmove(list->all, list->all + 1, --list->n * sizeof *last);
            last = &list->all[list->n++];
            *last = (struct case_decision){.first_entry_index = e->index};
        }
        last->newest_entry = e;
        if (e->index < last->first_entry_index) last->first_entry_index = e->index;
        if (e->file_hash[0] != 0) last->paper = e;
        if (e->result > RESULT_UNKNOWN && last->result != RESULT_REMANDED) last->result = e->result;
        is_appealed = false;
    }
}

static bool may_rest_on(const struct docket_entry *e, const struct case_decision *decision)
{
    const struct docket_entry *made = decision->newest_entry;
    const bool                 is_entered_later = e->index > decision->first_entry_index;
    const int32_t lead = days_since_1970_or_zero(e->on) - days_since_1970_or_zero(made->on);
    switch (e->code) {
    case DOCKET_OPERATIVE: return is_entered_later;
    case DOCKET_EFFECTIVE: return true;
    case DOCKET_FINAL_SERVED:
    case DOCKET_DECISION_SERVED:
        return is_appeal_decision(made) == (e->code == DOCKET_FINAL_SERVED) &&
               !e->is_interlocutory && e->trial == made->trial && lead >= 0;
    case DOCKET_RULING_SERVED:
    case DOCKET_CORRECTING_RULING: return lead > 0 || (lead == 0 && is_entered_later);
    case DOCKET_DECISION: return e->result == RESULT_RULING && docket_entry_precedes(made, e);
    default: return false;
    }
}

const struct case_decision *case_decisions_owner(const struct case_decisions *list,
                                                 const struct docket_entry   *e)
{
    for (size_t i = list->n; i-- > 0;)
        if (may_rest_on(e, &list->all[i])) return &list->all[i];
    return NULL;
}

/* --- the state that follows from them --------------------------------------------------------- */

static void apply_appeal_decision(struct case_decisions *list, struct case_decision appeal)
{
    const struct case_decision none = {0}, reviewed = list->title;
    list->appeal = appeal;
    if (is_ending_ruling(list->first.newest_entry) && appeal.result != RESULT_REMANDED) return;
    list->result = case_decisions_is_appeal_result(appeal.result) ? appeal.result
                   : appeal.operative_part_entry != NULL || appeal.result == RESULT_DATA
                       ? RESULT_DATA
                       : RESULT_UNKNOWN;
    if (list->result == RESULT_REMANDED) list->first = none;
    if (list->first.newest_entry == NULL || case_decisions_ends_suit(list->result)) appeal = none;
    list->title = list->orders = appeal;
    if (list->result != RESULT_UPHELD && list->result != RESULT_UNKNOWN) return;
    list->orders = reviewed;
    if (appeal.correction != NULL) list->orders.correction = appeal.correction;
    if (appeal.operative_part_entry != NULL)
        list->orders.operative_part_entry = appeal.operative_part_entry;
    if (list->result == RESULT_UPHELD)
        list->title.operative_part_entry = list->orders.operative_part_entry;
}

/* A part that was confirmed before the court said that the orders are new may repeat the old. */
static bool precedes_new_orders(const struct docket *d, const struct case_decision *owner,
                                const struct docket_entry *part)
{
    if (owner->result != RESULT_CHANGED && owner->result != RESULT_SETTLED) return false;
    DOCKET_EACH(e, d)
        if (is_appeal_decision(e) && e->result == owner->result &&
            e->index >= owner->first_entry_index && (e->index < part->index || e->is_from_bank))
            return false;
    return true;
}

struct case_decisions case_decisions_read(const struct docket *d)
{
    struct case_decisions list = {0};
    list_decisions(d, &list);
    DOCKET_EACH(e, d) {
        if (e->code != DOCKET_OPERATIVE && e->code != DOCKET_CORRECTING_RULING) continue;
        const struct case_decision *owner = case_decisions_owner(&list, e);
        if (owner == NULL || (e->code == DOCKET_OPERATIVE && precedes_new_orders(d, owner, e)))
            continue;
        if (e->code == DOCKET_OPERATIVE) list.all[owner - list.all].operative_part_entry = e;
        else list.all[owner - list.all].correction = e;
    }
    for (const struct case_decision *one = list.all; one < list.all + list.n; one++) {
        if (is_appeal_decision(one->newest_entry)) {
            apply_appeal_decision(&list, *one);
            continue;
        }
        list.first = *one;
        list.result = RESULT_ABSENT;
        list.title = list.orders =
            is_ending_ruling(one->newest_entry) ? (struct case_decision){0} : *one;
    }
    return list;
}

struct case_decision docket_find_standing_court_decision(const struct docket *d)
{
    return case_decisions_read(d).title;
}

/* The result is not stated, and the appeal's paper says more than its title or 维持原判. */
static bool are_orders_unsettled(const struct case_decisions *list)
{
    const struct docket_entry *appeal = list->appeal.newest_entry;
    if (appeal == NULL || list->result != RESULT_UNKNOWN) return false;
    return appeal->paper_says != RESULT_ABSENT && appeal->paper_says != RESULT_JUDGMENT &&
           appeal->paper_says != RESULT_UPHELD;
}

int case_decisions_days_to_pay(const struct docket *d)
{
    const struct case_decisions list = case_decisions_read(d);
    const struct case_decision  orders = list.orders;
    const struct docket_entry  *part = orders.operative_part_entry;
    if (are_orders_unsettled(&list)) return -1;
    if (part != NULL && (part->days >= 0 || part->first_instalment_due.year != 0))
        return part->days;
    return orders.newest_entry == NULL ? -1 : orders.newest_entry->days;
}

struct date case_decisions_stated_deadline(const struct docket       *d,
                                           const struct docket_entry *in_force_entry)
{
    const struct case_decisions list = case_decisions_read(d);
    const struct docket_entry  *part = list.title.operative_part_entry;
    const bool                  is_replaced =
        part != NULL && (part->first_instalment_due.year != 0 ||
                         (part->days >= 0 && part->index > in_force_entry->index));
    return is_replaced || are_orders_unsettled(&list) ? (struct date){0} : in_force_entry->until;
}

/* --- papers and numbers ----------------------------------------------------------------------- */

bool case_decisions_is_further_paper(const struct case_decisions *list,
                                     const struct docket_entry *seen, const struct docket_entry *e)
{
    if (seen == NULL) return false;
    if (e->code != DOCKET_CORRECTING_RULING)
        return e == list->first.paper && is_appeal_decision(seen);
    const struct case_decision *owner = case_decisions_owner(list, e);
    return owner != NULL && owner->newest_entry->trial == seen->trial &&
           owner->newest_entry <= seen;
}

/* An appeal counts only after a service, so it keeps the appellant's, or all if he had none. One
 * who has withdrawn his appeal must get the ruling like anybody else. */
static bool appeal_keeps_service(const struct docket *d, const struct docket_entry *appeal,
                                 const struct docket_entry *service)
{
    const int party = appeal->party == 0 && appeal->actor == BY_FILER ? 1 : appeal->party;
    for (const struct docket_entry *e = d->entries; e < appeal; e++)
        if (e->code == service->code && e->trial == service->trial && e->party == party &&
            party != service->party)
            return false;
    return appeal_find_withdrawal(d, appeal) == NULL ||
           service != docket_find_last_entry(d, DOCKET_BIT(DECISION_SERVED), service->party);
}

bool case_decisions_is_service_outdated(const struct docket *d, const struct docket_entry *service)
{
    bool is_outdated = false;
    DOCKET_EACH(e, d) {
        if (e->trial != service->trial || e->is_interlocutory) continue;
        if (e->code == DOCKET_APPEAL_DECISION ||
            (e->code == DOCKET_APPEAL && appeal_keeps_service(d, e, service)))
            return false;
        if (e->code != DOCKET_CORRECTING_RULING || e->result != RESULT_RESTARTS) continue;
        const bool is_of_ruling = docket_code_from_name(service->code_name) == DOCKET_RULING_SERVED;
        /* A notice cannot have served a ruling that was made while its period ran. */
        is_outdated |= service->published_on.year != 0 &&
                       date_to_days(service->published_on) < days_since_1970_or_zero(e->on);
        is_outdated |= is_of_ruling
                           ? days_since_1970_or_zero(service->on) < days_since_1970_or_zero(e->on)
                           : docket_entry_precedes(service, e);
    }
    return is_outdated;
}

enum docket_entry_outcome case_decisions_result_of_text(const char *text)
{
    enum { UPHOLDS = 1, REJECTS = 2, REMANDS = 4, SETS_ASIDE = 8, MEANINGS = 15 };
    /* The first four have these bits. The others say nothing. */
    static const char *const words[] = {
        "维持原判", "驳回上诉", "发回重审", "撤销原判", "二审", "判决", "裁定", "决", "，", "。",
        "：",       "；",       "、",       "\u3000",   ",",    ".",    ":",    ";",  " "};
    unsigned found = 0;
    while (*text != 0) {
        size_t i = 0;
        while (strncmp(text, words[i], strlen(words[i])) != 0)
            if (++i == COUNT_OF(words)) return RESULT_ABSENT;
        found |= (1U << i) & MEANINGS;
        text += strlen(words[i]);
    }
    if ((found | REJECTS) == (UPHOLDS | REJECTS)) return RESULT_UPHELD;
    return (found | SETS_ASIDE) == (REMANDS | SETS_ASIDE) ? RESULT_REMANDED : RESULT_ABSENT;
}

/* Older dockets have the court only in 报送二审, and the number only in the text of 二审立案. */
struct appeal_citation case_decisions_cite_appeal(const struct docket       *d,
                                                  const struct docket_entry *decision)
{
    const docket_code_set steps =
        DOCKET_BIT(SENT_UP) | DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(APPEAL_DECISION);
    struct appeal_citation cited = {.court = ""};
    DOCKET_EACH(e, d) {
        if (!docket_entry_has_code(e, steps) || e->is_interlocutory || e->trial != decision->trial)
            continue;
        const struct bytes number = case_number_find(
            bytes_str(e->code == DOCKET_APPEAL_ACCEPTED ? e->text : e->case_number));
        if (e->court[0] != 0) cited.court = e->court;
        if (number.n > 0)
            (void)snprintf(cited.number, sizeof cited.number, "%.*s", (int)number.n,
                           (const char *)number.p);
    }
    return cited;
}
