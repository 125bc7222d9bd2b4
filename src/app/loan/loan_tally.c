#include "app/loan/loan_tally.h"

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
#include "store/db/db_bulk.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"
#include "store/evidence/stray.h"
#include "store/litigation/tally_plan.h"

enum {
    TALLY_DAYS = 5, /* With a weekend's outage, this stays within CHAIN_QUIET_DAYS_MAX. */
    BATCH_TALLIES = 100,
    BATCH_MS = 20, /* The time limit of one batch, during which other database writers wait. */
};

static int64_t beijing_day_of_time_ms(int64_t ms)
{
    return date_to_days(date_in_beijing((struct time){.s = ms / 1000}));
}

bool loan_tally_is_allowed(const struct bank *bank)
{
    return witness_clock_is_trusted(bank->clock) && disk_has_room();
}

/* --- building and storing a tally ------------------------------------------------------------- */

enum { TALLY_CONTRACT_NO, TALLY_MATTERS, TALLY_OCCURRED_AT, TALLY_FIELDS };
static const char *const tally_fields[TALLY_FIELDS] = {"contract_no", "matters", "occurred_at"};

struct tally_values {
    struct matter main_matter;
    struct time   at;
    struct buf    values[TALLY_FIELDS]; /* the values of the record's fields, as JSON text */
};

static void tally_values_fini(struct tally_values *values)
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

static enum gz_err list_joined_matters(struct db *db, int64_t loan_id, struct buf *out)
{
    enum gz_err e;
    for (int64_t id = 0; (e = joined_matter_next(db, loan_id, &id)) == GZ_OK;) {
        struct matter m;
        if (id == loan_id) continue;
        TRY(matter_get_id(db, id, &m));
        struct tally_line line = {.seq = m.last_seq, .fingerprint = m.last_fingerprint};
        memcpy(line.group_id, m.handle, sizeof line.group_id);
        if (line.seq > 0) TRY(tally_line_append(&line, out));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Call it in the transaction that stores the tally, so that no record is added in between. The list
 * of joined matters is stored even if empty, so that a court cannot suspect that it was withheld.
 */
static enum gz_err gather_tally_values(const struct bank *bank, struct db *db, int64_t matter_id,
                                       struct tally_values *out)
{
    DEFER(wiped_buf_fini) struct buf contract_no = {0}, matters = {0};
    char                             at[TIME_TEXT_SIZE];
    int64_t                          loan_id;
    TRY(joined_matter_loan(db, matter_id, &loan_id));
    TRY(matter_get_id(db, loan_id, &out->main_matter));
    if (matter_is_erased(&out->main_matter)) return GZ_ERASED;
    TRY(read_contract_no(bank, db, loan_id, &contract_no));
    TRY(list_joined_matters(db, loan_id, &matters));
    out->at = clock_now();
    TRY(json_add_string(buf_bytes(&contract_no), &out->values[TALLY_CONTRACT_NO]));
    TRY(json_add_string(buf_bytes(&matters), &out->values[TALLY_MATTERS]));
    return json_add_string(bytes_str(time_encode(out->at, BEIJING_MINUTES, at)),
                           &out->values[TALLY_OCCURRED_AT]);
}

/* Nothing is written unless out->result is INTAKE_ACCEPTED. */
static enum gz_err store_tally(const struct bank *bank, struct db *db, const struct tally_values *t,
                               struct intake_answer *out)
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
    return tally_plan_count(db, t->main_matter.id, beijing_day_of_time_ms(time_to_ms(t->at)));
}

enum gz_err loan_tally_record(const struct bank *bank, struct db *db, int64_t matter_id,
                              char id[ENTRY_ID_SIZE + 1])
{
    DEFER(tally_values_fini) struct tally_values t = {0};
    struct intake_answer                         answer;
    if (!loan_tally_is_allowed(bank)) return GZ_BUSY;
    TRY(join_matters_all(bank, db));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DB_BEGIN(db);
    TRY(gather_tally_values(bank, db, matter_id, &t));
    TRY(store_tally(bank, db, &t, &answer));
    /* The record can be rejected here only if one of the loan's encryption keys is lost. */
    if (answer.result != INTAKE_ACCEPTED) return GZ_CORRUPT;
    TRY(db_commit(db));
    memcpy(id, answer.record.uuid, ENTRY_ID_SIZE + 1);
    return GZ_OK;
}

/* --- deciding when a tally is due ------------------------------------------------------------- */

struct due_loans {
    int64_t           today;
    size_t            n;
    struct tally_plan plans[BATCH_TALLIES];
};

/* A loan whose first record arrived today waits until tomorrow, because more records may follow.
 * Only tallies cover a joined matter, so the head's other records do not postpone them. */
static int64_t next_tally_day(const struct due_loans *batch, const struct tally_plan *p,
                              struct tally_plan_arrivals arrivals)
{
    if (p->last_tally_day >= p->overdue_since_day)
        return TALLY_DAYS + (arrivals.has_joined ? p->last_tally_day
                                                 : beijing_day_of_time_ms(arrivals.newest_ms));
    return beijing_day_of_time_ms(arrivals.first_ms) < batch->today ? batch->today
                                                                    : batch->today + 1;
}

/* Postpones an unreadable loan until tomorrow, so that the other loans are still processed. */
static enum gz_err postpone_on_error(struct db *db, const struct due_loans *batch, int64_t loan_id,
                                     enum gz_err e)
{
    if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e == GZ_ERASED) return tally_plan_set_default(db, loan_id, 0);
    log_line(LOG_WARNING, "screening", "no tally: %s matter=%lld", err_name(e), (long long)loan_id);
    return tally_plan_postpone(db, loan_id, batch->today + 1);
}

static enum gz_err record_tally_if_due(const struct bank *bank, struct db *db,
                                       const struct due_loans *batch, const struct tally_plan *p,
                                       struct loan_tally_result *out)
{
    DEFER(tally_values_fini) struct tally_values t = {0};
    struct tally_plan_arrivals                   head;
    struct intake_answer                         answer;
    enum gz_err                                  e = tally_plan_get_arrivals(db, p->loan_id, &head);
    if (e != GZ_OK) return postpone_on_error(db, batch, p->loan_id, e);
    const int64_t day = next_tally_day(batch, p, head);
    if (day > batch->today) return tally_plan_postpone(db, p->loan_id, day);
    e = gather_tally_values(bank, db, p->loan_id, &t);
    if (e != GZ_OK) return postpone_on_error(db, batch, p->loan_id, e);
    /* The matter has joined another, which gets the tallies instead. */
    if (t.main_matter.id != p->loan_id) return tally_plan_set_default(db, p->loan_id, 0);
    TRY(store_tally(bank, db, &t, &answer));
    if (answer.result != INTAKE_ACCEPTED)
        return postpone_on_error(db, batch, p->loan_id, GZ_CORRUPT);
    out->recorded++;
    return tally_plan_postpone(db, p->loan_id, batch->today + TALLY_DAYS);
}

/* The schedule is read and advanced in one transaction, so that no tally is recorded twice. */
static enum gz_err record_batch(const struct bank *bank, struct db *db, struct due_loans *batch,
                                struct loan_tally_result *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    TRY(db_begin_pipelined(db, DB_SYNCED_AT_COMMIT));
    DEFER(db_rollback) struct db *open = db;
    const int64_t                 until_ms = clock_monotonic_ms() + BATCH_MS;
    TRY(tally_plan_list_due(db, batch->today, time_to_ms(clock_now()), batch->plans, BATCH_TALLIES,
                            &batch->n));
    for (size_t i = 0; i < batch->n && (i == 0 || clock_monotonic_ms() < until_ms); i++)
        TRY(record_tally_if_due(bank, db, batch, &batch->plans[i], out));
    return db_commit(db);
}

/* Records nothing while a loan's records may be incomplete: while new records are refused, while
 * a database restore is unconfirmed, or while an upgrade is still merging loans. */
enum gz_err loan_tally_record_due(const struct bank *bank, struct db *db,
                                  struct loan_tally_result *out)
{
    const struct time now = clock_now();
    struct due_loans  batch = {.today = beijing_day_of_time_ms(time_to_ms(now))};
    *out = (struct loan_tally_result){0};
    const int64_t from_ms =
        time_to_ms(beijing_midnight(date_in_beijing(now))) + bank->files_in_minute * INT64_C(60000);
    if (time_to_ms(now) < from_ms || intake_is_closed()) return GZ_OK;
    TRY(tally_plan_list_due(db, batch.today, time_to_ms(now), batch.plans, 1, &batch.n));
    if (batch.n == 0) return GZ_OK;
    if (publish_stop_why(bank, db) != NULL) return GZ_OK;
    TRY(merge_next_loans_with_same_contract_no(bank, db, &out->has_more));
    if (out->has_more) return GZ_OK;
    out->has_more = true;
    return record_batch(bank, db, &batch, out);
}
