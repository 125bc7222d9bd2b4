#include "api/litigation/filing_status_json.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/filing_state_label.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/apply_website_robot_report.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/suit/suit_access.h"
#include "base/beijing.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/court_filing_state.h"
#include "store/litigation/filing.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/found_filing.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/newest_loan_record.h"
#include "store/litigation/suit_table.h"

struct filing_list_builder {
    const struct litigation_context *l;
    json_t                          *list;
    const struct permission_request *permit;
};

static json_t *parse_json_or_null(struct bytes text)
{
    json_t *value = json_parse(text);
    return value == NULL ? json_null() : value;
}

static enum gz_err append_filing_task_json(void *ctx, const struct filing_todo *t)
{
    json_t *task = json_pack("{s:s, s:s, s:I, s:o}", "task", filing_staff_task_name(t->task),
                             "words", filing_staff_task_message(t->task), "told_ms",
                             (json_int_t)t->raised_ms, "detail", parse_json_or_null(t->detail));
    TRY(json_append(ctx, task));
    if (t->task != FILING_TASK_CHANGED) return GZ_OK;
    const struct changed_loan_task change = changed_loan_task_decode(t);
    return changed_loan_task_add_to_json(&change, task);
}

/* No court reports on a suit that staff have handed in. Scripts still expect a status for every
 * filed suit, so it holds what staff have entered, and nothing in the court's name. */
static enum gz_err encode_entered_status(const struct litigation_context *l, const struct filing *f,
                                         json_t **out)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    const enum gz_err                             e =
        loan_history_read(l, f->matter_id, date_in_beijing(clock_now()), &history);
    if (e != GZ_ERASED) TRY(e);
    const char *case_number =
        e == GZ_OK ? loan_history_suit_by_reference(history, f->reference)->case_number : "";
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("reference", f->reference), PUT("kind", f->kind),
                            PUT_IF(case_number[0] != 0, "case_number", case_number),
                            PUT("evidence", json_array()), PUT("docket", json_array()),
                            PUT("is_entered_by_hand", (bool)true)));
}

static enum gz_err append_filing_json(const struct filing_list_builder *x, const struct filing *f)
{
    DEFER(json_unref) json_t *tasks = json_array();
    const char               *label;
    json_t                   *status = NULL;
    TRY(filing_display_state(x->l->db, f, &label));
    TRY(filing_todo_list(x->l->db, f->id, append_filing_task_json, tasks));
    if (hand_in_owns_filing(f)) TRY(encode_entered_status(x->l, f, &status));
    else status = parse_json_or_null(buf_bytes(&f->status));
    json_t *row =
        JSON_OBJECT_OF(PUT("reference", f->reference), PUT("kind", f->kind),
                       PUT("state", filing_state_name(f->context.state)), PUT("label", label),
                       PUT("sent_s", f->context.sent_s), PUT("due_s", f->due_s),
                       PUT("tasks", json_incref(tasks)), PUT("status", status));
    return json_append(x->list, row);
}

static enum gz_err append_filed_suit_json(void *ctx, const struct suit *s)
{
    const struct filing_list_builder            *x = ctx;
    DEFER(json_unref) json_t                    *filings = json_array();
    DEFER(suit_filings_fini) struct suit_filings all = {0};
    const struct filing_list_builder             inner = {x->l, filings, x->permit};
    bool                                         is_listed;
    TRY(suit_access_lists(x->l, x->permit, s->matter_id, &is_listed));
    if (!is_listed) return GZ_OK;
    TRY(suit_filings_load_without_statuses(x->l->db, s->id, &all));
    POOL_EACH(f, all) TRY(append_filing_json(&inner, &f->row));
    if (json_array_size(filings) == 0) return GZ_OK;
    json_t *row = json_pack("{s:s, s:O}", "reference", s->reference, "filings", filings);
    return json_append(x->list, row);
}

/* Appends a filing that the court lists but the bank's database lacks. The court's status report is
 * all the data that the bank has on such a filing. */
static enum gz_err append_filing_known_only_to_court(void                                    *ctx,
                                                     const struct filing_known_only_to_court *f)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&f->status_json), NULL, &status));
    json_t *row = json_pack("{s:s, s:s, s:s, s:s, s:I, s:O?}", "reference", f->reference, "task",
                            filing_known_only_to_court_state_name(f->state), "words",
                            filing_known_only_to_court_state_label(f->state), "label",
                            court_filing_state_label(status.progress.state), "found_ms",
                            (json_int_t)f->found_ms, "status", status.stored);
    return json_append(ctx, row);
}

enum gz_err filings_known_only_to_court_json(struct db *db, json_t **out)
{
    DEFER(json_unref) json_t *list = json_array();
    TRY(filings_known_only_to_court_list_unresolved(db, append_filing_known_only_to_court, list));
    *out = json_incref(list);
    return GZ_OK;
}

enum gz_err filings_of_suits_json(const struct litigation_context *l,
                                  const struct permission_request *permit, struct bytes reference,
                                  json_t **out, struct buf *why)
{
    struct db                   *db = l->db;
    DEFER(json_unref) json_t    *suits = json_array();
    DEFER(suit_fini) struct suit s = {0};
    struct filing_list_builder   x = {l, suits, permit};
    if (reference.n == 0) TRY(suit_list(db, append_filed_suit_json, &x));
    else {
        const enum gz_err e = suit_get(db, reference, &s);
        if (e == GZ_MISSING) (void)buf_add_str(why, "该编号的案件不存在");
        TRY(e);
        TRY(append_filed_suit_json(&x, &s));
    }
    *out = json_pack("{s:O}", "suits", suits);
    if (*out == NULL) return GZ_MEMORY;
    if (reference.n > 0) return GZ_OK;
    json_t *found = NULL;
    TRY(filings_known_only_to_court_json(db, &found));
    return json_put(*out, "found", found);
}

/* --- adding receipts and court documents to the filings' JSON --------------------------------- */

struct filing_document_list_builder {
    const struct bank   *bank;
    struct db           *db;
    const struct filing *f;
    json_t              *list;
};

/* Returns a file name for a document that is unique within `list`. Two defendants' documents may
 * have the same name, and the later one then also gets its index in the list. */
static json_t *unique_document_file_name(const json_t *list, const char *reference,
                                         const char *name)
{
    DEFER(json_unref) json_t *plain = json_sprintf("%s_%s", reference, name);
    JSON_EACH(item, list)
        if (json_equal(json_object_get(item, "name"), plain))
            return json_sprintf("%s_%zu_%s", reference, json_array_size(list), name);
    return json_incref(plain);
}

static enum gz_err append_filing_file_as_base64(json_t *list, const char *reference,
                                                const char *name, struct bytes content)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(base64_add(BASE64_STD_PADDED, content, &text));
    json_t *paper =
        json_pack("{s:o, s:s%}", "name", unique_document_file_name(list, reference, name), "pdf",
                  text.p, text.n);
    return json_append(list, paper);
}

static enum gz_err append_court_document_json(void *ctx, const struct court_document *p)
{
    const struct filing_document_list_builder *x = ctx;
    DEFER(buf_fini) struct buf                 content = {0};
    TRY(court_issued_document_decrypt(x->bank, x->db, x->f, p, &content));
    return append_filing_file_as_base64(x->list, x->f->reference, p->name, buf_bytes(&content));
}

/* Appends the replacement receipt that a court issues if it has lost and re-received a filing. The
 * original receipt still proves the filing date. */
static enum gz_err append_reissued_court_receipt(const struct filing *f, json_t *list)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &status));
    const struct bytes later = bytes_str(status.receipt);
    if (later.n == 0 || bytes_eq(later, buf_bytes(&f->receipt))) return GZ_OK;
    return append_filing_file_as_base64(list, f->reference, "receipt-2.txt", later);
}

static enum gz_err append_documents_of_filing(const struct bank *bank, struct db *db,
                                              const char *reference, json_t *list)
{
    DEFER(filing_fini) struct filing    f = {0};
    struct filing_document_list_builder x = {bank, db, &f, list};
    TRY(filing_get(db, bytes_str(reference), &f));
    if (f.receipt.n > 0)
        TRY(append_filing_file_as_base64(list, reference, "receipt.txt", buf_bytes(&f.receipt)));
    TRY(append_reissued_court_receipt(&f, list));
    return court_document_list(db, f.id, append_court_document_json, &x);
}

enum gz_err filings_add_documents_to_json(const struct bank *bank, struct db *db, json_t *answer)
{
    const json_t *suits = json_object_get(answer, "suits");
    json_t       *list = json_array();
    json_object_set_new(answer, "papers", list);
    JSON_EACH(suit, suits) {
        JSON_EACH(f, json_object_get(suit, "filings"))
            TRY(append_documents_of_filing(
                bank, db, json_string_value(json_object_get(f, "reference")), list));
    }
    return GZ_OK;
}

/* --- detailing and closing the staff's tasks on a filing -------------------------------------- */

static enum gz_err add_loan_changes_to_task(const struct litigation_context *l,
                                            const struct suit *s, json_t *task)
{
    DEFER(loaded_suit_fini) struct loaded_suit   loaded = loaded_suit_init(l->bank, l->db, s);
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    TRY(suit_list_loan_changes_since_filing(l, &loaded, &c));
    return suit_changes_add_to_json(&c, task);
}

static enum gz_err add_unconfirmed_fee_to_task_json(const struct litigation_context *l,
                                                    const struct suit *s, json_t *task)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    bool                                          has_entries;
    TRY(loan_has_record_of_kind(l->db, s->matter_id, BYTES_LIT(ENTERED_KIND), &has_entries));
    if (!has_entries) return GZ_OK;
    TRY(loan_history_read(l, s->matter_id, date_in_beijing(clock_now()), &history));
    const struct unconfirmed_fee_payment *sent =
        &loan_history_suit_by_reference(history, s->reference)->fee_sent;
    if (sent->on.year == 0) return GZ_OK;
    return json_put(task, "words",
                    json_sprintf("诉讼费%s。%s", unconfirmed_fee_describe(sent).text,
                                 sent->is_whole ? FEE_SENT_ADVICE : "请缴纳其余部分"));
}

static enum gz_err add_details_to_filing_tasks(const struct litigation_context *l,
                                               const json_t                    *filing)
{
    JSON_EACH(task, json_object_get(filing, "tasks")) {
        DEFER(suit_fini) struct suit s = {0};
        const enum filing_staff_task named =
            filing_staff_task_from_name(json_member_bytes(task, "task"));
        if (named != FILING_TASK_CHANGED && named != FILING_TASK_FEE) continue;
        TRY(suit_get(l->db, json_member_bytes(filing, "reference"), &s));
        const enum gz_err e = (named == FILING_TASK_FEE ? add_unconfirmed_fee_to_task_json
                                                        : add_loan_changes_to_task)(l, &s, task);
        if (e != GZ_ERASED) TRY(e);
    }
    return GZ_OK;
}

enum gz_err filings_add_task_details_to_json(const struct litigation_context *l, json_t *answer)
{
    JSON_EACH(suit, json_object_get(answer, "suits"))
        TRY(add_details_to_filing_tasks(l, json_array_get(json_object_get(suit, "filings"), 0)));
    return GZ_OK;
}

static enum gz_err mark_filing_task_done(struct db *db, struct bytes reference, struct bytes task)
{
    DEFER(filing_fini) struct filing f = {0};
    const enum filing_staff_task     named = filing_staff_task_from_name(task);
    enum gz_err                      e = GZ_MISSING;
    TRY(filing_get(db, reference, &f));
    if (hand_in_owns_filing(&f)) return filing_todo_mark_done(db, f.id, named);
    /* A court's website does not report fee payments or withdrawals to the bank. They are therefore
     * recorded when staff mark the related to-do task as done. */
    if (named == FILING_TASK_FEE) e = website_filing_mark_fee_paid(db, f.id, clock_now());
    if (named == FILING_TASK_WITHDRAWN || named == FILING_TASK_DEEMED_WITHDRAWN)
        e = website_filing_mark_withdrawn(db, f.id, filing_staff_task_name(named), clock_now());
    return e != GZ_MISSING ? e : filing_todo_mark_done(db, f.id, named);
}

static enum gz_err finish_filing_task_and_commit(struct db *db, struct bytes reference,
                                                 struct bytes task)
{
    DB_BEGIN(db);
    TRY(mark_filing_task_done(db, reference, task));
    return db_commit(db);
}

enum gz_err filing_finish_task(struct db *db, const struct account *by, struct bytes reference,
                               const json_t *request, struct buf *why)
{
    const struct bytes task = json_member_bytes(request, "task");
    return filing_staff_task_from_name(task) == FILING_TASK_CHANGED
               ? suit_proceed_despite_loan_changes(db, by, reference,
                                                   json_member_bytes(request, "reason"), why)
               : finish_filing_task_and_commit(db, reference, task);
}
