#include "app/litigation/filing/update_filing_state.h"

#include <stdlib.h>

#include "app/decoded_filing_status.h"
#include "app/docket_decoding.h"
#include "app/litigation/filing/staff_tasks_from_docket.h"
#include "app/litigation/filing/task_to_answer_defendant_documents.h"
#include "base/money.h"
#include "base/text.h"
#include "core/receipt.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/filing_receipt.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/kept_status.h"
#include "store/litigation/motion_row.h"

/* --- applying an event to a filing ------------------------------------------------------------ */

static enum gz_err serialise_json_to_buf(const json_t *value, struct buf *out)
{
    out->n = 0;
    return json_add_text(value, out);
}

static enum gz_err store_court_status(struct db *db, struct filing *f, const json_t *status)
{
    assert(status != NULL);
    TRY(serialise_json_to_buf(status, &f->status));
    if (f->receipt.n == 0) TRY(buf_add(&f->receipt, json_member_bytes(status, "receipt")));
    return filing_todo_remove_auto_closing_tasks(db, f->id);
}

static enum gz_err raise_staff_task_for_filing(struct db *db, const struct filing *f,
                                               enum filing_staff_task task, const json_t *detail)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct time          now = clock_now();
    const bool                 wants_detail = task == FILING_TASK_DEFECTS;
    if (wants_detail && detail != NULL) TRY(serialise_json_to_buf(detail, &text));
    log_line(LOG_WARNING, "filing", "a person is needed reference=%s task=%s", f->reference,
             filing_staff_task_name(task));
    const struct filing_todo t = {.filing_id = f->id,
                                  .task = task,
                                  .raised_ms = now.s * 1000 + now.ns / 1000000,
                                  .detail = buf_bytes(&text)};
    return filing_todo_put(db, &t);
}

/* Adjusts the staff task to the kind of filing. A refused suit ends and may be appealed, whereas a
 * refused request leaves its suit running, so the two get different tasks. A withdrawn request for
 * a mediated settlement (调解书) gets no task, because the bank itself withdrew it by sending a
 * newer request. */
static enum filing_staff_task adapt_staff_task_to_filing_kind(const struct filing   *f,
                                                              enum filing_staff_task task)
{
    const bool is_suit = filing_kind_of(f) == FILING_OF_SUIT;
    if (task == FILING_TASK_WITHDRAWN && strcmp(f->kind, SETTLEMENT_KIND) == 0)
        return FILING_TASK_NONE;
    return task == FILING_TASK_REFUSED && !is_suit ? FILING_TASK_REQUEST_REFUSED : task;
}

enum gz_err filing_apply_event(struct db *db, struct filing *f, struct filing_event e,
                               const struct filing_event_data *p, enum filing_action_kind *act,
                               enum filing_staff_task *raised_task)
{
    const enum filing_state before = f->context.state;
    struct filing_actions   acts;
    e.at_s = clock_now().s;
    *act = FILING_WAIT;
    if (e.kind == FILING_WAIT_OVER) f->due_s = 0;
    filing_state_apply_event(&f->context, &e, &acts);
    const bool is_changed = e.kind == FILING_AMEND || e.kind == FILING_DROP;
    if (is_changed && (f->context.state == FILING_READY || f->context.state == FILING_DROPPED))
        TRY(filing_todo_remove_auto_closing_tasks(db, f->id));
    if (f->context.state == FILING_FILED || f->context.state == FILING_DROPPED) f->due_s = 0;
    for (size_t i = 0; i < acts.n; i++) {
        const struct filing_action *a = &acts.list[i];
        if (a->kind == FILING_STORE_STATUS) TRY(store_court_status(db, f, p->status));
        if (a->kind == FILING_WAIT) f->due_s = e.at_s + a->wait_s;
        const enum filing_staff_task task = a->kind == FILING_RAISE_TASK
                                                ? adapt_staff_task_to_filing_kind(f, a->task)
                                                : FILING_TASK_NONE;
        if (task != FILING_TASK_NONE)
            TRY(raise_staff_task_for_filing(db, f, task, p == NULL ? NULL : p->detail));
        if (task != FILING_TASK_NONE && raised_task != NULL && *raised_task == 0)
            *raised_task = task;
        if (a->kind == FILING_SEND || a->kind == FILING_QUERY) *act = a->kind;
    }
    if (f->context.state != before)
        log_line(LOG_INFO, "filing", "reference=%s state=%s", f->reference,
                 filing_state_name(f->context.state));
    return filing_update(db, f);
}

/* Drops a motion's unsent or rejected electronic filing if staff have meanwhile submitted the
 * motion on paper at the court. Otherwise the filing would be sent again, or would wait for a
 * correction that is no longer needed. */
static enum gz_err drop_efiling_if_filed_on_paper(struct db *db, struct filing *f)
{
    DEFER(motion_row_fini) struct motion_row m = {0};
    enum filing_action_kind                  act;
    const bool is_idle = f->context.state == FILING_READY ||
                         (f->context.state == FILING_HELD && f->context.in_flight_until_s == 0);
    if (!is_idle || filing_is_suit_or_supplement(f)) return GZ_OK;
    const enum gz_err e = motion_row_get(db, bytes_str(f->reference), &m);
    if (e != GZ_OK || m.state != MOTION_COUNTER) return e == GZ_MISSING ? GZ_OK : e;
    return filing_apply_event(db, f, (struct filing_event){.kind = FILING_DROP},
                              &(struct filing_event_data){0}, &act, NULL);
}

enum gz_err filing_apply_event_and_commit(struct db *db, int64_t id, struct filing_event e,
                                          const json_t *detail)
{
    DEFER(filing_fini) struct filing f = {0};
    const struct filing_event_data   p = {.detail = detail};
    enum filing_action_kind          act;
    DB_BEGIN(db);
    TRY(filing_get_by_id(db, id, &f));
    TRY(filing_apply_event(db, &f, e, &p, &act, NULL));
    TRY(drop_efiling_if_filed_on_paper(db, &f));
    return db_commit(db);
}

/* --- marking a filing as lost by the court ---------------------------------------------------- */

bool docket_has_lost_entries(const json_t *stored_status, const json_t *new_status)
{
    const json_t *stored_docket = json_object_get(stored_status, "docket"),
                 *new_docket = json_object_get(new_status, "docket");
    JSON_EACH(item, stored_docket)
        if (!docket_has_entry(new_docket, item)) return true;
    return false;
}

static enum gz_err detect_task_about_lost_filing(void *ctx, const struct filing_todo *t)
{
    if (t->task == FILING_TASK_VANISHED) *(bool *)ctx = true;
    return GZ_OK;
}

enum gz_err filing_is_marked_lost(struct db *db, int64_t id, bool *out)
{
    *out = false;
    return filing_todo_list(db, id, detect_task_about_lost_filing, out);
}

/* Writes a filing's saved court status to `out` as JSON, with any additional docket entries of
 * `new_status` appended. */
static enum gz_err write_status_with_merged_docket(const json_t *saved, const json_t *new_status,
                                                   struct buf *out)
{
    DEFER(json_unref) json_t *all = json_deep_copy(saved);
    json_t                   *docket = json_object_get(all, "docket");
    JSON_EACH(entry, json_object_get(new_status, "docket"))
        if (!docket_has_entry(docket, entry) && json_array_append(docket, entry) != 0)
            return GZ_MEMORY;
    char *text = all == NULL ? NULL : json_dumps(all, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_add_str(out, text);
    free(text);
    return e;
}

/* Saves the court's last status of filing f for resubmission. If a status was already saved after
 * an earlier loss, the two dockets are merged, so that no entry is lost. */
static enum gz_err save_status_of_lost_filing(struct db *db, const struct filing *f)
{
    DEFER(kept_status_fini) struct kept_status old = {0}, now = {0};
    const enum gz_err                          e = kept_status_get(db, f->id, &old);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    DEFER(json_unref) json_t *kept = json_parse(buf_bytes(&old.status));
    DEFER(json_unref) json_t *last = json_parse(buf_bytes(&f->status));
    if (docket_has_lost_entries(kept, last))
        TRY(write_status_with_merged_docket(kept, last, &now.status));
    else TRY(buf_add(&now.status, buf_bytes(&f->status)));
    now.filing_id = f->id;
    now.kept_ms = time_to_ms(clock_now());
    return kept_status_put(db, &now);
}

/* Marks the filing as lost by the court. If an earlier loss is still unresolved, the status saved
 * then is kept, because it is the more complete one. */
enum gz_err filing_mark_lost_by_court(struct db *db, const struct filing *f)
{
    const struct filing_todo t = {
        .filing_id = f->id, .task = FILING_TASK_VANISHED, .raised_ms = time_to_ms(clock_now())};
    bool has_task = false;
    TRY(filing_is_marked_lost(db, f->id, &has_task));
    alarm_raise(ALARM_FILING_VANISHED, "", "filing",
                "the court has lost a filing, or entries of it reference=%s", f->reference);
    if (!has_task) TRY(save_status_of_lost_filing(db, f));
    return filing_todo_put(db, &t);
}

/* --- applying the court's statuses ------------------------------------------------------------ */

static bool status_matches_filing_digest(const struct filing *f, const json_t *status)
{
    struct hash line;
    return text_from_hex(json_member_bytes(status, "sm3"), line.b, sizeof line.b) == GZ_OK &&
           hash_eq(line, f->line);
}

/* Checks that the receipt is signed by the court, and matches this filing's bytes and the time in
 * the status. */
static enum gz_err verify_court_filing_receipt(const struct court *court, const struct filing *f,
                                               const json_t *status, const char **why)
{
    const char           *filer = signer_key(court->signer)->name;
    struct filing_receipt r;
    struct note           note;
    struct time           received_at;
    TRY(filing_receipt_decode(json_member_bytes(status, "receipt"), &note, &r, why));
    const struct receipt signed_by = {.org = r.court};
    TRY(receipt_verify(&note, &signed_by, court->receipt_keys, court->receipt_keys_n, why));
    *why = "a receipt for something else";
    const bool fits =
        bytes_eq(r.filer, bytes_str(filer)) && hash_eq(r.filing_sm3, f->line) &&
        bytes_eq(r.reference, bytes_str(f->reference)) &&
        time_decode(json_member_bytes(status, "received_at"), &received_at) == GZ_OK &&
        time_cmp(r.received_at, received_at) == 0;
    return fits ? GZ_OK : GZ_MISMATCH;
}

/* The court's first receipt for a filing proves the filing date, so the receipt must not change. A
 * different one is accepted only after the court lost the filing and it was resubmitted; both
 * receipts are then valid. */
enum gz_err filing_verify_status_receipt(const struct court *court, const struct filing *f,
                                         const json_t *status, const char **why)
{
    DEFER(court_status_fini) struct court_status held = {0};
    const struct bytes                           wire = json_member_bytes(status, "receipt");
    *why = "another receipt than before";
    if (f->receipt.n > 0 && bytes_eq(buf_bytes(&f->receipt), wire)) return GZ_OK;
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &held));
    if (held.stored != NULL && bytes_eq(bytes_str(held.receipt), wire)) return GZ_OK;
    if (f->receipt.n > 0 && f->context.version > 0) return GZ_MISMATCH;
    return verify_court_filing_receipt(court, f, status, why) == GZ_OK ? GZ_OK : GZ_MISMATCH;
}

static enum gz_err reject_invalid_court_status(struct db *db, const struct filing *f,
                                               const char *why)
{
    alarm_raise(ALARM_FILING_WRONG, "", "filing", "a status is not taken: %s reference=%s", why,
                f->reference);
    return raise_staff_task_for_filing(db, f, FILING_TASK_RECEIPT, NULL);
}

/* Evidence entries that the court's server created automatically do not count. They only add a late
 * certificate to evidence that was submitted earlier. */
bool docket_entry_is_defendant_document(const json_t *status, const struct docket_entry *e)
{
    const docket_code_set codes = DOCKET_BIT(DEFENCE) | DOCKET_BIT(JURISDICTION_OBJECTION) |
                                  DOCKET_BIT(OBJECTION) | DOCKET_BIT(PARTY_EVIDENCE) |
                                  DOCKET_BIT(SETTLEMENT_OFFER) | DOCKET_BIT(PARTY_REQUEST) |
                                  DOCKET_BIT(SETTLEMENT_REPLY);
    if (e->code == DOCKET_APPEAL) return e->received_on.year != 0;
    return docket_entry_has_code(e, codes) &&
           (e->code != DOCKET_PARTY_EVIDENCE || e->actor != BY_PLATFORM) &&
           json_array_size(json_object_get(docket_entry_stored_json(status, e), "files")) > 0;
}

static enum gz_err raise_tasks_for_defendant_documents(struct db *db, const struct filing *f,
                                                       const struct court_status *before,
                                                       const struct court_status *now)
{
    const struct docket_entry *newest = NULL;
    DOCKET_EACH(e, &now->progress.docket)
        if (docket_entry_is_defendant_document(now->stored, e) &&
            e->code != DOCKET_SETTLEMENT_REPLY)
            newest = e;
    if (filing_kind_of(f) == FILING_OF_SUIT)
        TRY(plaintiff_response_task_update(db, f, now->stored, &now->progress.docket));
    const bool is_new = newest != NULL && newest->index >= before->progress.docket.stored_entries_n;
    return is_new ? raise_staff_task_for_filing(db, f, FILING_TASK_PARTY_PAPER, NULL) : GZ_OK;
}

/* Raises or closes the staff task which reports that a settlement was declined. A new refusal
 * raises the task even if staff have closed the task for an earlier one. */
static enum gz_err update_staff_task_on_declined_settlement(struct db *db, const struct filing *f,
                                                            const struct court_status *before,
                                                            const struct court_status *now)
{
    const struct docket_entry *refusal = settlement_find_refusal_still_in_effect(&now->progress);
    if (refusal != NULL)
        return refusal->index >= before->progress.docket.stored_entries_n ||
                       settlement_find_refusal_still_in_effect(&before->progress) == NULL
                   ? raise_staff_task_for_filing(db, f, FILING_TASK_SETTLEMENT_DECLINED, NULL)
                   : GZ_OK;
    if (settlement_find_refusal_still_in_effect(&before->progress) == NULL) return GZ_OK;
    const enum gz_err e = filing_todo_mark_done(db, f->id, FILING_TASK_SETTLEMENT_DECLINED);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Compares the court's new status of a filing with the stored one. Raises a staff task if docket
 * entries have disappeared, the suit was dismissed, or a defendant has submitted documents. The
 * filing's state machine notices none of these. */
static enum gz_err raise_staff_tasks_for_court_status_changes(struct db *db, const struct filing *f,
                                                              const struct court_status *new_status,
                                                              uint64_t                   version)
{
    DEFER(court_status_fini) struct court_status held = {0};
    const bool                                   is_newer = version > f->context.version;
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &held));
    /* A docket only grows. If the court's new status lacks docket entries that the bank has stored,
     * the court was restored from a backup, even if the status has a higher version. Version 0 is
     * exempt, because a resubmitted filing starts again there. */
    if (is_newer && f->context.version > 0 &&
        docket_has_lost_entries(held.stored, new_status->stored))
        TRY(filing_mark_lost_by_court(db, f));
    /* The court reports a dismissal without changing the filing's state, so check for it
     * separately. */
    if (is_newer && court_status_is_dismissed(new_status) && !court_status_is_dismissed(&held))
        TRY(raise_staff_task_for_filing(db, f, FILING_TASK_DISMISSED, NULL));
    TRY(update_staff_task_on_declined_settlement(db, f, &held, new_status));
    if (filing_kind_of(f) == FILING_OF_SUIT)
        TRY(staff_tasks_update_from_docket(db, f->id, &held.progress, &new_status->progress));
    return raise_tasks_for_defendant_documents(db, f, &held, new_status);
}

enum gz_err filing_apply_court_status(const struct court *court, struct db *db,
                                      const json_t *status, bool *is_receipt_invalid)
{
    DEFER(filing_fini) struct filing f = {0};
    const struct filing_event_data   p = {.status = status};
    const uint64_t                   version = (uint64_t)json_member_int(status, "version");
    enum filing_action_kind          act;
    const char                      *why;
    TRY(filing_get(db, json_member_bytes(status, "reference"), &f));
    if (!status_matches_filing_digest(&f, status))
        return filing_apply_event(db, &f, (struct filing_event){.kind = FILING_CONTENT_CONFLICT},
                                  &p, &act, NULL);
    *is_receipt_invalid = filing_verify_status_receipt(court, &f, status, &why) != GZ_OK;
    if (*is_receipt_invalid) return reject_invalid_court_status(db, &f, why);
    /* Most statuses arrive twice: by the court's callback and by polling. Ignore the second copy,
     * because storing it would make the loan be screened again for nothing. */
    if (f.context.state == FILING_FILED && version <= f.context.version) return GZ_OK;
    DEFER(court_status_fini) struct court_status now = {0};
    TRY(court_status_decode((json_t *)(uintptr_t)status, NULL, &now));
    TRY(raise_staff_tasks_for_court_status_changes(db, &f, &now, version));
    const struct filing_event e = {.kind = FILING_STATUS,
                                   .status_version = version,
                                   .court_state = bytes_str(now.state_name),
                                   .is_fee_unpaid = money_fen(court_status_unpaid_fee(&now)) > 0};
    return filing_apply_event(db, &f, e, &p, &act, NULL);
}

enum gz_err filing_apply_status_and_commit(const struct court *court, struct db *db,
                                           const json_t *status)
{
    bool is_wrong = false;
    DB_BEGIN(db);
    TRY(filing_apply_court_status(court, db, status, &is_wrong));
    TRY(db_commit(db));
    return is_wrong ? GZ_MISMATCH : GZ_OK;
}
