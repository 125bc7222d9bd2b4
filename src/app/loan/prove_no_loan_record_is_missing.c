#include "app/loan/prove_no_loan_record_is_missing.h"

#include <stdio.h>
#include <string.h>

#include "app/loan/join_matters.h"
#include "app/record/intake_closed.h"
#include "app/record/make_record.h"
#include "app/record/publish_stop.h"
#include "app/record/read_record_field.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "core/json.h"
#include "host/disk_room.h"
#include "host/host.h"
#include "litigation/loan_chain.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"
#include "store/evidence/stray.h"
#include "store/litigation/end_of_loan_records_marker_schedule.h"

enum {
    TALLY_DAYS = 7,
    BATCH_TALLIES = 100,
    BATCH_MS = 20, /* The time limit of one batch, during which other database writers wait. */
};

static int64_t beijing_day_of_time_ms(int64_t ms)
{
    return date_to_days(date_in_beijing((struct time){.s = ms / 1000}));
}

bool completeness_marker_is_allowed_now(const struct bank *bank)
{
    return witness_clock_is_trusted(bank->clock) && disk_has_room();
}

/* --- building and storing the record that proves a loan's records complete -------------------- */

enum { TALLY_CONTRACT_NO, TALLY_MATTERS, TALLY_OCCURRED_AT, TALLY_FIELDS };
static const char *const tally_fields[TALLY_FIELDS] = {"contract_no", "matters", "occurred_at"};

struct completeness_marker_values {
    struct matter main_matter;
    struct time   at;
    struct buf    values[TALLY_FIELDS]; /* the values of the record's fields, as JSON text */
};

static void completeness_marker_values_fini(struct completeness_marker_values *values)
{
    for (size_t i = 0; i < TALLY_FIELDS; i++) wiped_buf_fini(&values->values[i]);
}

/* Reads the loan's contract number. The contract's record may arrive after the loan has defaulted,
 * so until then the number is taken from a drawdown. */
static enum gz_err read_contract_no(const struct bank *bank, struct db *db, int64_t loan_id,
                                    struct buf *out)
{
    int64_t     record_id = INT64_MAX;
    enum gz_err e = search_contract(db, loan_id, &record_id);
    if (e == GZ_MISSING) e = loan_previous_uncorrected_drawdown(db, loan_id, &record_id);
    TRY(e);
    return record_read_field_value(bank, db, record_id, "contract_no", out);
}

static enum gz_err list_newest_records_of_merged_loans(struct db *db, int64_t loan_id,
                                                       struct buf *out)
{
    enum gz_err e;
    for (int64_t id = 0; (e = joined_matter_next(db, loan_id, &id)) == GZ_OK;) {
        struct matter m;
        if (id == loan_id) continue;
        TRY(matter_get_id(db, id, &m));
        struct newest_loan_record_id_and_hash line = {.seq = m.last_seq,
                                                      .fingerprint = m.last_fingerprint};
        memcpy(line.group_id, m.handle, sizeof line.group_id);
        if (line.seq > 0) TRY(append_newest_record_id_and_hash_as_line(&line, out));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Gathers the field values of the marker record that proves a loan's records complete. Call it in
 * the transaction that stores the marker, so that no record is added in between. The list of merged
 * loans is stored even if empty, so that a court cannot suspect that it was withheld. */
static enum gz_err gather_completeness_marker_values(const struct bank *bank, struct db *db,
                                                     int64_t                            matter_id,
                                                     struct completeness_marker_values *out)
{
    DEFER(wiped_buf_fini) struct buf contract_no = {0}, matters = {0};
    char                             at[TIME_TEXT_SIZE];
    int64_t                          loan_id;
    TRY(joined_matter_loan(db, matter_id, &loan_id));
    TRY(matter_get_id(db, loan_id, &out->main_matter));
    if (matter_is_erased(&out->main_matter)) return GZ_ERASED;
    TRY(read_contract_no(bank, db, loan_id, &contract_no));
    TRY(list_newest_records_of_merged_loans(db, loan_id, &matters));
    out->at = clock_now();
    TRY(json_add_string(buf_bytes(&contract_no), &out->values[TALLY_CONTRACT_NO]));
    TRY(json_add_string(buf_bytes(&matters), &out->values[TALLY_MATTERS]));
    return json_add_string(bytes_str(time_encode(out->at, BEIJING_MINUTES, at)),
                           &out->values[TALLY_OCCURRED_AT]);
}

/* Stores a completeness marker, the record that marks the current end of a loan's records. Nothing
 * is written unless out->result is INTAKE_ACCEPTED. */
static enum gz_err store_completeness_marker(const struct bank *bank, struct db *db,
                                             const struct completeness_marker_values *t,
                                             struct intake_answer                    *out)
{
    char                unique[ENTRY_ID_SIZE + 1], number[INTAKE_EVENT_NUMBER_MAX];
    struct intake_value values[TALLY_FIELDS];
    uuid_v7(t->at, unique);
    (void)snprintf(number, sizeof number, "tally-%s", unique);
    struct intake_item item = {.source = BYTES_LIT("guzheng"),
                               .kind = catalog_kind(bank->catalog, BYTES_LIT(LOAN_TALLY_KIND)),
                               .event_number = bytes_str(number),
                               .matter = bytes_str(t->main_matter.handle),
                               .is_typed = true,
                               .values = values};
    for (const struct kind_field *f = item.kind->fields;
         f < item.kind->fields + item.kind->fields_n; f++)
        for (size_t i = 0; i < TALLY_FIELDS; i++)
            if (bytes_eq(f->name, bytes_str(tally_fields[i])))
                values[item.values_n++] =
                    (struct intake_value){f, .json = buf_bytes(&t->values[i])};
    TRY(record_make(bank, db, &item, 0, t->at, out));
    if (out->result != INTAKE_ACCEPTED) return GZ_OK;
    return increment_count_of_completeness_markers(db, t->main_matter.id,
                                                   beijing_day_of_time_ms(time_to_ms(t->at)));
}

enum gz_err completeness_marker_append_to_loan(const struct bank *bank, struct db *db,
                                               int64_t matter_id, char id[ENTRY_ID_SIZE + 1])
{
    DEFER(completeness_marker_values_fini) struct completeness_marker_values t = {0};
    struct intake_answer                                                     answer;
    if (!completeness_marker_is_allowed_now(bank)) return GZ_BUSY;
    TRY(join_matters_all(bank, db));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DB_BEGIN(db);
    TRY(gather_completeness_marker_values(bank, db, matter_id, &t));
    TRY(store_completeness_marker(bank, db, &t, &answer));
    /* The record can be rejected here only if one of the loan's encryption keys is lost. */
    if (answer.result != INTAKE_ACCEPTED) return GZ_CORRUPT;
    TRY(db_commit(db));
    memcpy(id, answer.record.uuid, ENTRY_ID_SIZE + 1);
    return GZ_OK;
}

/* --- deciding when to record that a loan's records are complete ------------------------------- */

struct loans_due_for_completeness_marker {
    int64_t                                    today;
    size_t                                     n;
    struct end_of_loan_records_marker_schedule plans[BATCH_TALLIES];
};

/* Returns the day on which the loan's records are next certified as complete. A loan whose first
 * record arrived today waits until tomorrow, because more records may follow. */
static int64_t next_completeness_marker_day(const struct loans_due_for_completeness_marker   *batch,
                                            const struct end_of_loan_records_marker_schedule *p,
                                            struct loan_record_arrival_times arrivals)
{
    if (p->last_marker_day >= p->overdue_since_day)
        return beijing_day_of_time_ms(arrivals.newest_ms) + TALLY_DAYS;
    return beijing_day_of_time_ms(arrivals.first_ms) < batch->today ? batch->today
                                                                    : batch->today + 1;
}

/* Postpones an unreadable loan until tomorrow, so that the other loans are still processed. */
static enum gz_err postpone_completeness_marker_on_error(
    struct db *db, const struct loans_due_for_completeness_marker *batch, int64_t loan_id,
    enum gz_err e)
{
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e == GZ_ERASED) return schedule_completeness_markers_for_loan(db, loan_id, 0);
    log_line(LOG_WARNING, "screening", "no tally: %s matter=%lld", err_name(e), (long long)loan_id);
    return postpone_completeness_marker_of_loan(db, loan_id, batch->today + 1);
}

static enum gz_err record_completeness_marker_if_due(
    const struct bank *bank, struct db *db, const struct loans_due_for_completeness_marker *batch,
    const struct end_of_loan_records_marker_schedule *p,
    struct completeness_marker_batch_result          *out)
{
    DEFER(completeness_marker_values_fini) struct completeness_marker_values t = {0};
    struct loan_record_arrival_times                                         head;
    struct intake_answer                                                     answer;
    enum gz_err e = loan_record_arrival_times_get(db, p->loan_id, &head);
    if (e != GZ_OK) return postpone_completeness_marker_on_error(db, batch, p->loan_id, e);
    const int64_t day = next_completeness_marker_day(batch, p, head);
    if (day > batch->today) return postpone_completeness_marker_of_loan(db, p->loan_id, day);
    e = gather_completeness_marker_values(bank, db, p->loan_id, &t);
    if (e != GZ_OK) return postpone_completeness_marker_on_error(db, batch, p->loan_id, e);
    /* The loan was merged into another loan, which is certified as complete instead. Remove this
     * loan from the schedule. */
    if (t.main_matter.id != p->loan_id)
        return schedule_completeness_markers_for_loan(db, p->loan_id, 0);
    TRY(store_completeness_marker(bank, db, &t, &answer));
    if (answer.result != INTAKE_ACCEPTED)
        return postpone_completeness_marker_on_error(db, batch, p->loan_id, GZ_CORRUPT);
    out->recorded++;
    return postpone_completeness_marker_of_loan(db, p->loan_id, batch->today + TALLY_DAYS);
}

/* For each loan in the next due batch, adds a record that certifies the loan's records as complete.
 * The schedule is read and advanced in one transaction, so that no such record is added twice. */
static enum gz_err add_completeness_markers_to_batch(
    const struct bank *bank, struct db *db, struct loans_due_for_completeness_marker *batch,
    struct completeness_marker_batch_result *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DB_BEGIN(db);
    const int64_t until_ms = clock_monotonic_ms() + BATCH_MS;
    TRY(list_loans_due_for_completeness_marker(db, batch->today, time_to_ms(clock_now()),
                                               batch->plans, BATCH_TALLIES, &batch->n));
    for (size_t i = 0; i < batch->n && (i == 0 || clock_monotonic_ms() < until_ms); i++)
        TRY(record_completeness_marker_if_due(bank, db, batch, &batch->plans[i], out));
    return db_commit(db);
}

/* Certifies nothing while a loan's records may be incomplete: while new records are refused, while
 * a database restore is unconfirmed, or while an upgrade is still merging loans. */
enum gz_err add_completeness_markers_to_due_loans(const struct bank *bank, struct db *db,
                                                  struct completeness_marker_batch_result *out)
{
    const struct time                        now = clock_now();
    struct loans_due_for_completeness_marker batch = {.today =
                                                          beijing_day_of_time_ms(time_to_ms(now))};
    *out = (struct completeness_marker_batch_result){0};
    const int64_t from_ms =
        time_to_ms(beijing_midnight(date_in_beijing(now))) + bank->files_in_minute * INT64_C(60000);
    if (time_to_ms(now) < from_ms || intake_is_closed()) return GZ_OK;
    TRY(list_loans_due_for_completeness_marker(db, batch.today, time_to_ms(now), batch.plans, 1,
                                               &batch.n));
    if (batch.n == 0) return GZ_OK;
    /* After an upgrade, wait until the next daily run before adding the first of these records.
     * Older releases cannot read them, so the delay gives the operator time to verify the upgrade
     * or roll it back. */
    int64_t start_ms;
    TRY(get_time_when_completeness_markers_began(db, &start_ms));
    if (start_ms >= from_ms || publish_stop_why(bank, db) != NULL) return GZ_OK;
    TRY(merge_next_loans_with_same_contract_no(bank, db, &out->has_more));
    if (out->has_more) return GZ_OK;
    out->has_more = true;
    return add_completeness_markers_to_batch(bank, db, &batch, out);
}
