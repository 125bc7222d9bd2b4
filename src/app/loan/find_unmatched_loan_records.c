#include "app/loan/find_unmatched_loan_records.h"

#include <string.h>

#include "app/loan/issue_voucher.h"
#include "app/record/annotation_target.h"
#include "app/record/correction_target.h"
#include "app/record/read_record_field.h"
#include "base/beijing.h"
#include "base/folded_number.h"
#include "base/wiped_buf.h"
#include "litigation/loan_chain.h"
#include "store/db/db_bulk.h"
#include "store/evidence/delivery.h"
#include "store/evidence/contract_number_index.h"
#include "store/evidence/matter.h"

enum { MINUTE_MS = 60 * 1000, DAY_MS = 24 * 60 * MINUTE_MS };

const struct unmatched_record_message *unmatched_record_message_of(enum unmatched_reason reason)
{
    static const struct unmatched_record_message contract = {
        "no_contract", "该合同编号无合同记录，本条记录不计入任何贷款",
        "编号无误的，请补交合同；编号有误的，请在正确的编号下重新登记，并为本条添加附注"};
    static const struct unmatched_record_message note = {
        "no_drawdown", "该借据编号未匹配到放款，本条记录不计入欠款",
        "编号有误的，请更正借据编号；编号无误的，请补交放款；确属其他贷款的，请添加附注"};
    return reason == UNMATCHED_LOAN_NOTE ? &note : &contract;
}

enum gz_err cutoff_ms_for_reporting_unmatched_records(struct db *db, int batch_deadline_minute,
                                                      struct time now, int64_t *out)
{
    bool    is_late = false;
    int64_t at_ms = time_to_ms(beijing_midnight(date_in_beijing(now)));
    at_ms += (int64_t)batch_deadline_minute * MINUTE_MS;
    if (at_ms > time_to_ms(now)) at_ms -= DAY_MS;
    TRY(any_older_batch_file_is_unfinished(db, at_ms, &is_late));
    *out = is_late ? at_ms - DAY_MS : at_ms;
    return GZ_OK;
}

/* --- matching all records of a loan to its drawdowns ------------------------------------------ */

struct comparable_loan_note_number {
    struct buf normalised, loose_form;
};

static void comparable_loan_note_number_fini(struct comparable_loan_note_number *n)
{
    wiped_buf_fini(&n->normalised);
    wiped_buf_fini(&n->loose_form);
}

static enum gz_err comparable_loan_note_number_set(struct comparable_loan_note_number *n,
                                                   struct bytes                        number)
{
    n->normalised.n = n->loose_form.n = 0;
    TRY(folded_number_add(number, &n->normalised));
    return append_number_for_fuzzy_match(number, &n->loose_form);
}

static size_t common_prefix_length(const struct buf *a, const struct buf *b)
{
    size_t n = 0;
    while (n < a->n && n < b->n && a->p[n] == b->p[n]) n++;
    return n;
}

enum gz_err find_drawdown_by_loan_note_no(const struct loan_facts *f, struct bytes note_no,
                                          const struct voucher_record **out)
{
    DEFER(comparable_loan_note_number_fini) struct comparable_loan_note_number own = {0},
                                                                               drawn = {0};
    const struct voucher_record *alike = NULL, *likely = NULL;
    size_t                       longest = 0;
    bool                         are_several = false;
    TRY(comparable_loan_note_number_set(&own, note_no));
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = *out = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, "loan.drawdown")) continue;
        TRY(comparable_loan_note_number_set(&drawn, loan_field_value(f, r, "note_no")));
        if (bytes_eq(buf_bytes(&own.normalised), buf_bytes(&drawn.normalised))) return GZ_OK;
        if (bytes_eq(buf_bytes(&own.loose_form), buf_bytes(&drawn.loose_form))) {
            are_several |= alike != NULL && alike->note != r->note;
            alike = r;
        }
        const size_t shared = common_prefix_length(&own.normalised, &drawn.normalised);
        if (shared > longest) longest = shared, likely = r;
    }
    const bool belongs = alike != NULL && !are_several;
    *out = belongs ? alike : likely;
    return belongs ? GZ_OK : GZ_MISSING;
}

static bool is_loan_record_kind(struct bytes kind)
{
    return bytes_starts(kind, BYTES_LIT("loan.")) && !bytes_eq(kind, BYTES_LIT(LOAN_TALLY_KIND));
}

static enum gz_err store_unmatched_records_of_loan(struct db *db, const struct loan_facts *f)
{
    /* The last result for each loan note, because finding a drawdown scans all records. */
    struct {
        struct bytes note_no;
        enum gz_err  result;
    } known[VOUCHER_NOTES_MAX + 1] = {0};
    /* The commit is not synced at once. If a crash loses it, this batch is simply repeated. */
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    DEFER(db_rollback) struct db *open = db;
    TRY(stray_remove_loan(db, f->matter_id));
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i], *drawdown;
        const struct bytes           note_no = loan_field_value(f, r, "note_no");
        if (!is_loan_record_kind(r->kind) || note_no.n == 0) continue;
        assert(r->note < COUNT_OF(known));
        if (!bytes_eq(known[r->note].note_no, note_no)) {
            known[r->note].note_no = note_no;
            known[r->note].result = find_drawdown_by_loan_note_no(f, note_no, &drawdown);
        }
        const enum gz_err e = known[r->note].result;
        TRY(e == GZ_MISSING ? unmatched_record_add(db, r->id, f->matter_id, UNMATCHED_LOAN_NOTE)
                            : e);
    }
    return db_commit(db);
}

static enum gz_err recheck_unmatched_records_of_loan(const struct bank *bank, struct db *db,
                                                     int64_t loan_id)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct matter                            head;
    TRY(matter_get_id(db, loan_id, &head));
    TRY(loan_facts_read_up_to_record(bank, db, bytes_str(head.handle), UINT64_MAX, &f));
    return store_unmatched_records_of_loan(db, &f);
}

/* --- checking whether one new record has its contract and drawdown ---------------------------- */

/* The loan note numbers of one loan's drawdowns, apart from drawdowns that were corrected. */
struct drawn_note_numbers {
    int64_t    loan_id;
    struct buf lines; /* Each number stands between two line feeds. */
};

static enum gz_err add_note_number_line(struct bytes note_no, struct buf *out)
{
    TRY(buf_add_byte(out, '\n'));
    TRY(buf_add(out, note_no));
    return buf_add_byte(out, '\n');
}

static enum gz_err add_drawn_note_number(void *lines, const struct issued_row *drawdown)
{
    for (size_t i = 0; drawdown->corrected_by.n == 0 && i < drawdown->values_n; i++)
        if (bytes_eq(drawdown->values[i].name, BYTES_LIT("note_no")))
            return add_note_number_line(drawdown->values[i].text, lines);
    return GZ_OK;
}

static enum gz_err read_drawn_note_numbers(const struct bank *bank, struct db *db, int64_t loan_id,
                                           struct drawn_note_numbers *out)
{
    static const char *const kinds[] = {"loan.drawdown", NULL};
    struct matter            head;
    struct voucher_summary   summary;
    const char              *why;
    wiped_buf_fini(&out->lines);
    out->loan_id = loan_id;
    TRY(matter_get_id(db, loan_id, &head));
    const struct voucher_query q = {.value = bytes_str(head.handle),
                                    .every_kind = true,
                                    .until_seq = UINT64_MAX,
                                    .is_unlimited = true,
                                    .kinds = kinds};
    return issue_voucher(bank, db, &q, add_drawn_note_number, &out->lines, &summary, &why);
}

static enum gz_err read_note_number(const struct bank *bank, struct db *db, int64_t record_id,
                                    struct buf *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    return record_read_field_value(bank, db, record_id, "note_no", out);
}

/* Looks for a drawdown with exactly the record's loan note number. Nearly every record has one, and
 * this check avoids reading the whole loan. GZ_MISSING: there is none. */
static enum gz_err find_drawdown_with_same_note_no(
    const struct bank *bank, struct db *db, const struct record_to_check_for_unknown_contract *r,
    struct drawn_note_numbers *drawn)
{
    DEFER(wiped_buf_fini) struct buf own = {0}, line = {0};
    TRY(read_note_number(bank, db, r->id, &own));
    if (own.n == 0) return GZ_OK;
    if (drawn->loan_id != r->loan_id) TRY(read_drawn_note_numbers(bank, db, r->loan_id, drawn));
    TRY(add_note_number_line(buf_bytes(&own), &line));
    return drawn->lines.n > 0 && memmem(drawn->lines.p, drawn->lines.n, line.p, line.n) != NULL
               ? GZ_OK
               : GZ_MISSING;
}

static enum gz_err may_correct_note_number(const struct bank *bank, struct db *db,
                                           int64_t correction_id, bool *out)
{
    DEFER(key_gate_leave) struct key_gate                 *gate = key_gate_enter(bank->gate);
    DEFER(correction_target_fini) struct correction_target t = {0};
    TRY(correction_target_of(bank, db, correction_id, &t));
    *out = t.field == NULL || bytes_eq(t.field->name, BYTES_LIT("note_no"));
    return GZ_OK;
}

/* Sets *out to whether the new record `r` can change which records of its loan match no drawdown.
 * Call it only for a loan that has a contract. */
static enum gz_err does_record_require_recheck_of_loan(
    const struct bank *bank, struct db *db, const struct record_to_check_for_unknown_contract *r,
    struct drawn_note_numbers *drawn, bool *out)
{
    *out = false;
    if (strcmp(r->kind, CORRECTION_KIND) == 0) return may_correct_note_number(bank, db, r->id, out);
    if (strcmp(r->kind, "loan.contract") == 0 || strcmp(r->kind, "loan.drawdown") == 0)
        return loan_has_unmatched_records(db, r->loan_id, out);
    if (!is_loan_record_kind(bytes_str(r->kind))) return GZ_OK;
    const enum gz_err e = find_drawdown_with_same_note_no(bank, db, r, drawn);
    *out = e == GZ_MISSING;
    return *out ? GZ_OK : e;
}

struct batch_of_records_to_match_to_loans {
    size_t                                      n;
    struct record_to_check_for_unknown_contract records[UNMATCHED_BATCH];
    bool                                        lacks_contract[UNMATCHED_BATCH];
    /* The last loan whose records were all checked at once. Further records of that loan can be
     * skipped. */
    int64_t                                     last_checked_loan_id;
    struct drawn_note_numbers drawn; /* of the loan whose record was checked last */
};

static void record_match_check_batch_fini(struct batch_of_records_to_match_to_loans *batch)
{
    wiped_buf_fini(&batch->drawn.lines);
}

static enum gz_err match_record_to_contract_and_loan_note(
    const struct bank *bank, struct db *db, struct batch_of_records_to_match_to_loans *batch,
    size_t index)
{
    const struct record_to_check_for_unknown_contract *r = &batch->records[index];
    int64_t                                            contract;
    bool                                               is_changed = false;
    const enum gz_err e = search_contract(db, r->loan_id, &contract);
    batch->lacks_contract[index] = e == GZ_MISSING && is_loan_record_kind(bytes_str(r->kind));
    if (e != GZ_OK || r->loan_id == batch->last_checked_loan_id) return e;
    TRY(does_record_require_recheck_of_loan(bank, db, r, &batch->drawn, &is_changed));
    if (!is_changed) return GZ_OK;
    batch->last_checked_loan_id = r->loan_id;
    return recheck_unmatched_records_of_loan(bank, db, r->loan_id);
}

static enum gz_err store_unmatched_records_of_batch(
    struct db *db, const struct batch_of_records_to_match_to_loans *batch)
{
    TRY(db_begin_pipelined(db, DB_SYNCED_LATER));
    DEFER(db_rollback) struct db *open = db;
    for (size_t i = 0; i < batch->n; i++) {
        const struct record_to_check_for_unknown_contract *r = &batch->records[i];
        if (batch->lacks_contract[i])
            TRY(unmatched_record_add(db, bytes_str(r->uuid), r->loan_id, UNMATCHED_CONTRACT));
        if (strcmp(r->kind, ANNOTATION_KIND) == 0)
            TRY(unmatched_record_dismiss_by_annotation(db, r->id));
    }
    TRY(set_last_record_checked_for_unknown_contract(db, batch->records[batch->n - 1].id));
    return db_commit(db);
}

/* Does nothing while loans that older releases stored in several parts are still being merged,
 * because a record's contract may be in another part. Unreadable loans are skipped; that error is
 * reported when their figures are requested. */
enum gz_err unmatched_records_check_next_batch(const struct bank *bank, struct db *db,
                                               int64_t until_ms, bool *did_work)
{
    DEFER(record_match_check_batch_fini) struct batch_of_records_to_match_to_loans batch = {0};
    int64_t     matter_id, record_id;
    enum gz_err e = contract_number_backfill_next_loan(db, &matter_id, &record_id);
    *did_work = false;
    if (e != GZ_MISSING) return e;
    TRY(read_records_to_check_for_unknown_contract(db, batch.records, &batch.n));
    if (batch.n == 0 || batch.records[0].received_ms >= until_ms) return GZ_OK;
    DEFER(db_forget_reads) struct db *keeps_reads = db_keep_reads(db);
    for (size_t i = 0; i < batch.n; i++) {
        e = match_record_to_contract_and_loan_note(bank, db, &batch, i);
        if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    }
    *did_work = true;
    return store_unmatched_records_of_batch(db, &batch);
}
