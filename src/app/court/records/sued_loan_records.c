#include "app/court/records/sued_loan_records.h"

#include "app/court/filing/decoded_suit.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/records/verified_loan_log_entries.h"
#include "app/decoded_filing_status.h"
#include "app/verify/known_kinds.h"
#include "base/beijing.h"
#include "litigation/case/schedule_for_sending_loan_records.h"
#include "store/court/loan_evidence_batches_held_by_court.h"

void loan_records_fini(struct sued_loan_records_and_completeness *r)
{
    proved_records_fini(&r->counted);
    json_decref(r->stored);
    r->stored = NULL;
}

/* Returns the day up to which the loan's records must be complete. That is today while the suit is
 * pending. Afterwards it is the day of the decision or ending, because the bank can send no later
 * records. */
static struct date last_day_to_submit_records(const struct court_case_progress *progress,
                                              struct date                       today)
{
    const docket_code_set ends = DOCKET_BIT(RETURNED) | DOCKET_BIT(WITHDRAWN) |
                                 DOCKET_BIT(DEEMED_WITHDRAWN) | DOCKET_BIT(CONCLUDED);
    if (!court_no_longer_takes_loan_records(progress)) return today;
    const struct docket_entry *end = progress->decision != NULL
                                         ? progress->decision
                                         : docket_find_last_entry(&progress->docket, ends, 0);
    return end == NULL ? today : docket_entry_event_date(end);
}

/* Returns the earliest date from which the complaint says that the loan is overdue. The year is 0
 * if the complaint names none. */
static struct date earliest_claimed_overdue_date(const struct filing_content *filing)
{
    struct date first = {0}, day;
    const char *name;
    json_t     *value;
    json_object_foreach(filing->elements, name, value)
        if (is_field_or_numbered_variant(name, "overdue_from") &&
            input_date_decode(json_string_bytes(value), &day) &&
            (first.year == 0 || date_to_days(day) < date_to_days(first)))
            first = day;
    return first;
}

enum gz_err loan_records_check_completeness(struct verified_loan_log_entries *h,
                                            const struct filing_content      *filing,
                                            struct loan_record_groups        *matters,
                                            struct loan_records_completeness *out)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&h->suit->status), NULL, &status));
    TRY(verified_entries_sort_and_link_corrections(h));
    const struct completeness_check_input q = {
        .records_n = h->n,
        .records = h->links,
        .default_on = earliest_claimed_overdue_date(filing),
        .day = last_day_to_submit_records(&status.progress, date_in_beijing(h->desk->now))};
    return record_completeness_check(&q, matters, out);
}

static enum gz_err list_records_affecting_claim(const struct verified_loan_log_entries *h,
                                                const struct loan_record_groups        *matters,
                                                json_t                                 *out)
{
    for (size_t i = 0; i < h->n; i++) {
        const struct verified_entry *e = &h->all[i];
        if (h->links[i].role != COURT_RECORD_AFFECTS_CLAIM ||
            !loan_record_groups_contain(matters, e->entry.matter))
            continue;
        TRY(json_put(e->stored, "kind_label", json_of_bytes(kind_label(e->entry.kind))));
        TRY(json_append(out, json_incref(e->stored)));
    }
    return GZ_OK;
}

enum gz_err loan_records_read(const struct court_staff_context *d, const struct filing_row *suit,
                              const struct filing_content               *filing,
                              struct sued_loan_records_and_completeness *out)
{
    DEFER(verified_entries_fini) struct verified_loan_log_entries entries = {0};
    struct loan_record_groups                                     matters;
    bool is_pending = false, is_held = false;
    *out = (struct sued_loan_records_and_completeness){0};
    TRY(loan_evidence_is_held(d->db, suit->id, &is_held));
    if (!is_held) return GZ_OK;
    TRY(verified_entries_load_for_suit(&entries, d, suit));
    TRY(verified_entries_add_from_evidence(&entries, filing, &is_pending));
    TRY(loan_records_check_completeness(&entries, filing, &matters, &out->completeness));
    TRY(json_assign_or_fail_if_null(&out->stored, json_array()));
    TRY(list_records_affecting_claim(&entries, &matters, out->stored));
    return proved_records_from_json_array(out->stored, &out->counted);
}

bool sued_loan_records_are_overdue(const struct sued_loan_records_and_completeness *r,
                                   const struct decoded_suit                       *c)
{
    return (r->completeness.verdict == CHAIN_NONE || r->completeness.verdict == CHAIN_STALE) &&
           court_rules_in_force_on(c->desk->court->rules, c->today)->accepts_loan_records &&
           !court_no_longer_takes_loan_records(&c->status.progress);
}

enum gz_err loan_records_save_entries_from_evidence(const struct court_staff_context *d,
                                                    const struct filing_row          *suit,
                                                    const struct filing_content      *filing)
{
    DEFER(verified_entries_fini) struct verified_loan_log_entries entries = {0};
    DEFER(buf_fini) struct buf                                    sealed = {0};
    bool                                                          is_pending = false;
    const enum gz_err e = get_whether_suit_has_all_loan_records(
        d->db, suit->id, &(struct loan_records_completeness_check){0});
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(verified_entries_load_for_suit(&entries, d, suit));
    TRY(verified_entries_add_from_evidence(&entries, filing, &is_pending));
    TRY(verified_entries_encrypt_unsaved(&entries, FROM_EVIDENCE, &sealed));
    if (sealed.n == 0) return GZ_OK;
    DB_BEGIN(d->db);
    TRY(loan_evidence_batch_add(
        d->db, &(struct loan_evidence_batch){suit->id, 0, time_to_ms(d->now), buf_bytes(&sealed)}));
    return db_commit(d->db);
}
