#include "litigation/loan/record_completeness_check.h"

#include <stdlib.h>

#include "base/heap_cleanup.h"

/* --- finding the sued loan's records, which may be split into several groups ------------------ */

/* A loan's records may be split into several groups. Returns the index of the group with the given
 * ID, or m->n if it is not listed. */
static size_t find_record_group_index(const struct loan_record_groups *m, struct bytes handle)
{
    size_t i = 0;
    while (i < m->n &&
           !bytes_eq((struct bytes){(const uint8_t *)m->all[i].handle, ENTRY_MATTER_SIZE}, handle))
        i++;
    return i;
}

bool loan_record_groups_contain(const struct loan_record_groups *m, struct bytes handle)
{
    return find_record_group_index(m, handle) < m->n;
}

static void add_record_group(struct loan_record_groups *m, struct bytes handle, bool is_in_evidence)
{
    if (m->n == CHAIN_MATTERS_MAX || handle.n != ENTRY_MATTER_SIZE ||
        loan_record_groups_contain(m, handle))
        return;
    m->all[m->n] = (struct loan_record_group){.is_in_evidence = is_in_evidence};
    memcpy(m->all[m->n++].handle, handle.p, handle.n);
}

static bool declares_last_record_of_group(const struct loan_record_at_court *tally,
                                          const struct loan_record_group    *group)
{
    struct tally_line named;
    for (struct bytes rest = tally->listed_groups; tally_line_take(&rest, &named) == GZ_OK;)
        if (strcmp(named.group_id, group->handle) == 0) return true;
    return bytes_eq(tally->group_handle, bytes_str(group->handle));
}

static void add_record_groups_declared_by_bank(struct loan_record_groups         *groups,
                                               const struct loan_record_at_court *tally)
{
    struct tally_line named;
    bool              is_of_suit = false;
    for (size_t i = 0; i < groups->n && groups->all[i].is_in_evidence && !is_of_suit; i++)
        is_of_suit = declares_last_record_of_group(tally, &groups->all[i]);
    if (!is_of_suit) return;
    add_record_group(groups, tally->group_handle, false);
    for (struct bytes rest = tally->listed_groups; tally_line_take(&rest, &named) == GZ_OK;)
        add_record_group(groups, bytes_str(named.group_id), false);
}

void loan_record_groups_of_suit(const struct loan_record_at_court *records, size_t n,
                                struct loan_record_groups *out)
{
    bool has_contract = false;
    out->n = 0;
    for (const struct loan_record_at_court *l = records; l < records + n; l++) {
        if (l->role == COURT_RECORD_AFFECTS_CLAIM && l->is_evidence)
            add_record_group(out, l->group_handle, true);
        has_contract |= l->kind == LOAN_KIND_CONTRACT && l->is_evidence;
    }
    if (!has_contract) out->n = 0;
    for (const struct loan_record_at_court *l = records; l < records + n; l++)
        if (l->role == COURT_RECORD_TALLY) add_record_groups_declared_by_bank(out, l);
}

/* --- sorting the suit's records --------------------------------------------------------------- */

struct record_with_group_number {
    /* A loan's records may be split over several groups. This is 0 for the main group; the others
     * are numbered from 1. */
    size_t                             group_number;
    const struct loan_record_at_court *record;
};
struct completeness_check_state {
    const struct completeness_check_input *input;
    struct loan_record_groups             *groups;
    /* The newest tally that the bank has delivered, or NULL. */
    const struct loan_record_at_court     *tally;
    /* A loan's records may be split into several groups; this is the index of the main one */
    size_t                                 main_group_index;
    size_t                                 n;
    /* The records of the sued loan, sorted by group (if they are split into several) and then by
     * sequence number. */
    struct record_with_group_number       *sorted_records;
    struct loan_records_completeness      *out;
};

static size_t group_index_to_group_number(const struct completeness_check_state *c, size_t index)
{
    return index == c->main_group_index ? 0 : index + (index < c->main_group_index);
}

static int compare_group_and_seq_with_record(size_t group_number, uint64_t seq,
                                             const struct record_with_group_number *record)
{
    if (group_number != record->group_number) return group_number < record->group_number ? -1 : 1;
    return (seq > record->record->item.seq) - (seq < record->record->item.seq);
}

static int compare_records_by_group_seq(const void *a, const void *b)
{
    const struct record_with_group_number *x = a;
    return compare_group_and_seq_with_record(x->group_number, x->record->item.seq, b);
}

static void sort_suit_records_by_group(struct completeness_check_state *c)
{
    const struct loan_record_at_court *end = c->input->records + c->input->records_n;
    for (const struct loan_record_at_court *l = c->input->records; l < end; l++)
        if (l->role == COURT_RECORD_TALLY && l->is_delivered && l->proven_on.year != 0 &&
            loan_record_groups_contain(c->groups, l->group_handle))
            c->tally = l;
    if (c->tally != NULL)
        c->main_group_index = find_record_group_index(c->groups, c->tally->group_handle);
    for (const struct loan_record_at_court *l = c->input->records; l < end; l++) {
        const size_t position = find_record_group_index(c->groups, l->group_handle);
        if (position < c->groups->n)
            c->sorted_records[c->n++] =
                (struct record_with_group_number){group_index_to_group_number(c, position), l};
    }
    qsort(c->sorted_records, c->n, sizeof *c->sorted_records, compare_records_by_group_seq);
}

/* Binary-searches the sorted loan records. Returns the index of the first record whose group number
 * and sequence number are not less than the given ones. */
static size_t first_record_at_or_after(const struct completeness_check_state *c,
                                       size_t group_number, uint64_t seq)
{
    size_t low = 0;
    for (size_t high = c->n; low < high;) {
        const size_t middle = low + (high - low) / 2;
        if (compare_group_and_seq_with_record(group_number, seq, &c->sorted_records[middle]) > 0)
            low = middle + 1;
        else high = middle;
    }
    return low;
}

static void find_last_record_received_without_gap(const struct completeness_check_state *c)
{
    for (size_t m = 0; m < c->groups->n; m++) {
        const size_t joined = group_index_to_group_number(c, m);
        uint64_t    *last = &c->groups->all[m].delivered_until_seq;
        for (size_t i = first_record_at_or_after(c, joined, 0);
             i < c->n && c->sorted_records[i].group_number == joined; i++)
            *last += c->sorted_records[i].record->is_delivered &&
                     c->sorted_records[i].record->item.seq == *last + 1;
    }
}

/* --- detecting records that conflict with each other ------------------------------------------ */

static void set_flag_if_records_conflict(void *has_conflict, const struct set_finding *f)
{
    *(bool *)has_conflict |= f->kind == SET_CONFLICT;
}

static enum gz_err detect_conflicting_records(const struct completeness_check_state *c, bool *out)
{
    DEFER(free_pointer_at) struct set_item *items = calloc(c->n + 1, sizeof *items);
    if (items == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < c->n; i++) items[i] = c->sorted_records[i].record->item;
    set_compare(items, c->n, set_flag_if_records_conflict, out);
    return GZ_OK;
}

/* --- finding records that are missing or hide required fields --------------------------------- */

/* Adds a range of loan record numbers that the completeness check objects to, such as missing
 * records, to its result. Ranges must be added in ascending order. */
static void add_affected_record_range_to_result(struct loan_records_completeness *s,
                                                struct record_number_range        span)
{
    struct record_number_range *last =
        s->ranges_n == 0 ? NULL : &s->affected_ranges[s->ranges_n - 1];
    s->records_in_ranges_n += span.to - span.from + 1;
    if (last != NULL && last->group_number == span.group_number && last->to + 1 == span.from)
        last->to = span.to;
    else if (s->ranges_n < CHAIN_SPANS_MAX) s->affected_ranges[s->ranges_n++] = span;
}

/* What the bank has declared to be the last record in one group of a loan's records. */
struct last_record_declared_by_bank {
    uint64_t last_seq; /* the number that the bank has declared for the loan's last record */
    /* The sequence number of a record whose hash at the court differs from the hash that the bank
     * declared. */
    uint64_t mismatched_seq;
};

static void collect_last_records_declared_by_bank(
    const struct completeness_check_state *c, const struct loan_record_at_court *tally,
    struct last_record_declared_by_bank *last_record_by_group)
{
    struct tally_line named;
    for (struct bytes rest = tally->listed_groups; tally_line_take(&rest, &named) == GZ_OK;) {
        const size_t position = find_record_group_index(c->groups, bytes_str(named.group_id));
        if (position == c->groups->n) continue;
        const size_t joined = group_index_to_group_number(c, position),
                     at = first_record_at_or_after(c, joined, named.seq);
        if (named.seq > last_record_by_group[joined].last_seq)
            last_record_by_group[joined].last_seq = named.seq;
        if (at < c->n &&
            compare_group_and_seq_with_record(joined, named.seq, &c->sorted_records[at]) == 0 &&
            !hash_eq(c->sorted_records[at].record->item.fingerprint, named.fingerprint))
            last_record_by_group[joined].mismatched_seq = named.seq;
    }
}

/* Lists the numbers of the loan records that the court lacks. Gaps in the numbering cannot reveal
 * that the newest records are missing, so the bank's declarations of its last record numbers are
 * checked too. */
static void list_missing_record_numbers(const struct completeness_check_state *c)
{
    struct last_record_declared_by_bank ends[CHAIN_MATTERS_MAX] = {0};
    size_t                              i = 0;
    for (size_t k = 0; k < c->n; k++)
        if (c->sorted_records[k].record->role == COURT_RECORD_TALLY)
            collect_last_records_declared_by_bank(c, c->sorted_records[k].record, ends);
    for (size_t joined = 0; joined < c->groups->n; joined++) {
        uint64_t next = 1;
        for (; i < c->n && c->sorted_records[i].group_number == joined; i++) {
            const uint64_t seq = c->sorted_records[i].record->item.seq;
            if (seq == ends[joined].mismatched_seq) continue;
            if (seq > next)
                add_affected_record_range_to_result(
                    c->out, (struct record_number_range){joined, next, seq - 1});
            next = seq + 1;
        }
        if (ends[joined].last_seq >= next)
            add_affected_record_range_to_result(
                c->out, (struct record_number_range){joined, next, ends[joined].last_seq});
    }
}

static bool is_tally_readable(const struct loan_record_at_court *tally)
{
    struct tally_line named;
    struct bytes      rest = tally->listed_groups;
    enum gz_err       e = GZ_OK;
    while (e == GZ_OK) e = tally_line_take(&rest, &named);
    return e == GZ_MISSING && !tally->hides_listed_groups;
}

/* Whether the bank has failed to declare the last record of each of the loan's record groups. Also
 * true if the list of groups is full, because further groups may have been left out. */
static bool bank_did_not_declare_where_records_end(const struct completeness_check_state *c)
{
    if (c->tally == NULL || c->groups->n == CHAIN_MATTERS_MAX) return true;
    for (size_t i = 0; i < c->groups->n; i++)
        if (!declares_last_record_of_group(c->tally, &c->groups->all[i]))
            return is_tally_readable(c->tally);
    return false;
}

/* Whether the bank has withheld from the court a required field of this record. A record that lists
 * the loan's newest records must be readable even if it is outdated, because it may name a record
 * that the bank has dropped since. */
static bool record_hides_required_field(const struct loan_record_at_court *l)
{
    if (l->role == COURT_RECORD_TALLY) return !is_tally_readable(l);
    if (l->role != COURT_RECORD_AFFECTS_CLAIM) return false;
    const uint64_t needed = loan_kinds[l->kind].required_fields |
                            (l->must_disclose_new_value ? LOAN_FIELD_BIT(LOAN_VALUE) : 0);
    return (needed & ~l->disclosed_field_mask) != 0;
}

static void list_records_with_undisclosed_fields(const struct completeness_check_state *c)
{
    for (const struct record_with_group_number *p = c->sorted_records; p < c->sorted_records + c->n;
         p++)
        if (record_hides_required_field(p->record))
            add_affected_record_range_to_result(
                c->out, (struct record_number_range){p->group_number, p->record->item.seq,
                                                     p->record->item.seq});
}

/* --- detecting outdated records, and periods without any records ------------------------------ */

static bool are_records_sent_to_court_outdated(const struct completeness_check_state *c)
{
    for (const struct record_with_group_number *p = c->sorted_records; p < c->sorted_records + c->n;
         p++)
        if (p->record->role == COURT_RECORD_AFFECTS_CLAIM && p->record->has_undelivered_correction)
            return true;
    return date_to_days(c->input->day) - date_to_days(c->out->as_of) > CHAIN_QUIET_DAYS_MAX;
}

static void add_period_without_records(struct loan_records_completeness *s, struct date from,
                                       struct date to)
{
    if (s->periods_n == CHAIN_PERIODS_MAX) from = s->periods_without_records[--s->periods_n].from;
    s->periods_without_records[s->periods_n++] =
        (struct period_without_records){from, to, (int)(date_to_days(to) - date_to_days(from))};
}

struct record_group_listing_tracker {
    bool is_seen[CHAIN_MATTERS_MAX]; /* the joined matters that have a record so far */
    bool has_contract_or_drawdown;
};

/* Whether this record proves that the bank has omitted no earlier record of the loan. Call this for
 * each record, oldest first. Only the head's records do, and once a joined matter has a record,
 * only the tallies that name it. The loan must already exist, or the bank could later pass off any
 * busy matter as its head. */
static bool record_proves_none_omitted_earlier(const struct completeness_check_state *c,
                                               const struct loan_record_at_court     *l,
                                               size_t                                 group_index,
                                               struct record_group_listing_tracker   *t)
{
    struct tally_line named;
    bool              is_named[CHAIN_MATTERS_MAX + 1] = {0};
    t->has_contract_or_drawdown |=
        l->is_evidence && (l->kind == LOAN_KIND_CONTRACT || l->kind == LOAN_KIND_DRAWDOWN);
    if (group_index != c->main_group_index) {
        t->is_seen[group_index] = true;
        return false;
    }
    if (l == c->tally) return true;
    for (struct bytes rest = l->listed_groups; tally_line_take(&rest, &named) == GZ_OK;)
        is_named[find_record_group_index(c->groups, bytes_str(named.group_id))] = true;
    for (size_t i = 0; i < c->groups->n; i++)
        if (t->is_seen[i] && !is_named[i]) return false;
    return t->has_contract_or_drawdown;
}

/* Lists the periods in which the loan has no records, since the bank may have omitted records
 * there. The input records are in log order, which is date order. */
static void list_periods_without_records(const struct completeness_check_state *c)
{
    struct record_group_listing_tracker ties = {0};
    struct date                         before = c->out->default_on = c->input->default_on;
    for (const struct loan_record_at_court *l = c->input->records;
         l < c->input->records + c->input->records_n; l++) {
        const size_t position = find_record_group_index(c->groups, l->group_handle);
        if (position == c->groups->n) continue;
        if (before.year == 0) before = c->out->default_on = l->proven_on;
        if (!record_proves_none_omitted_earlier(c, l, position, &ties) || l->proven_on.year == 0)
            continue;
        const int64_t days = date_to_days(l->proven_on) - date_to_days(before);
        if (days > CHAIN_QUIET_DAYS_MAX) add_period_without_records(c->out, before, l->proven_on);
        if (days > 0) before = l->proven_on;
    }
}

/* --- deciding whether a loan's records are complete ------------------------------------------- */

static enum loan_records_completeness_verdict classify_record_completeness(
    const struct completeness_check_state *c)
{
    list_missing_record_numbers(c);
    if (c->out->records_in_ranges_n > 0 || bank_did_not_declare_where_records_end(c))
        return CHAIN_GAP;
    list_records_with_undisclosed_fields(c);
    if (c->out->records_in_ranges_n > 0) return CHAIN_WITHHELD;
    return are_records_sent_to_court_outdated(c) ? CHAIN_STALE : CHAIN_COMPLETE;
}

enum gz_err record_completeness_check(const struct completeness_check_input *q,
                                      struct loan_record_groups             *groups,
                                      struct loan_records_completeness      *out)
{
    DEFER(free_pointer_at) struct record_with_group_number *placed =
        calloc(q->records_n + 1, sizeof *placed);
    struct completeness_check_state c = {
        .input = q, .groups = groups, .sorted_records = placed, .out = out};
    bool has_delivery = false, has_conflict = false;
    if (placed == NULL) return GZ_MEMORY;
    *out = (struct loan_records_completeness){.verdict = CHAIN_NONE};
    loan_record_groups_of_suit(q->records, q->records_n, groups);
    sort_suit_records_by_group(&c);
    for (size_t i = 0; i < c.n; i++) has_delivery |= placed[i].record->is_delivered;
    if (!has_delivery) return GZ_OK;
    out->entries_n = c.n;
    for (size_t i = 0; i < c.n; i++)
        out->non_claim_entries_n += placed[i].record->role != COURT_RECORD_AFFECTS_CLAIM;
    find_last_record_received_without_gap(&c);
    if (c.tally != NULL) {
        out->as_of = c.tally->proven_on;
        list_periods_without_records(&c);
    }
    TRY(detect_conflicting_records(&c, &has_conflict));
    out->verdict = has_conflict ? CHAIN_CONTRADICTED : classify_record_completeness(&c);
    return GZ_OK;
}
