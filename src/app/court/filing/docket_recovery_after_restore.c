#include "app/court/filing/docket_recovery_after_restore.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/case_event_to_docket.h"
#include "app/court/filing/plaintiff_requests_in_suit.h"
#include "app/court/filing_status.h"
#include "app/decoded_filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/pending_acceptance_notices.h"
#include "store/court/records_recovered_after_restore.h"
#include "store/court/lost_docket_entry.h"
#include "store/evidence/audit.h"

/* --- validating the status copy that a filer uploads after the court's restore ---------------- */

enum { DOCKET_MAX = 1000, LIST_MAX = 100, WORD_MAX = 64, TEXT_MAX = DESK_TEXT_MAX };

static bool is_json_string_within_length(const json_t *value, size_t max_length)
{
    return json_is_string(value) && json_string_length(value) <= max_length;
}

static bool is_time_text(const json_t *value)
{
    struct time t;
    return json_is_string(value) && time_decode(bytes_str(json_string_value(value)), &t) == GZ_OK;
}

static bool is_valid_document_json(const json_t *value)
{
    return is_json_string_within_length(json_object_get(value, "slot"), WORD_MAX) &&
           is_json_string_within_length(json_object_get(value, "name"), TEXT_MAX) &&
           filing_text_is_sm3_hex(bytes_str(json_member_str(value, "sm3")));
}

static bool is_json_array_of(const json_t *value, bool (*is_item)(const json_t *))
{
    if (!json_is_array(value) || json_array_size(value) > LIST_MAX) return false;
    JSON_EACH(item, value)
        if (!is_item(item)) return false;
    return true;
}

static bool is_short_json_string(const json_t *value)
{
    return is_json_string_within_length(value, WORD_MAX);
}

static bool is_courtroom_within_max_length(const json_t *value)
{
    return is_json_string_within_length(value, CASE_ROOM_MAX);
}

static bool is_court_code_within_max_length(const json_t *value)
{
    return is_json_string_within_length(value, CASE_COURT_MAX);
}

static bool is_non_negative_json_integer(const json_t *value)
{
    return json_is_integer(value) && json_integer_value(value) >= 0;
}

static bool is_json_boolean_value(const json_t *value)
{
    return json_is_boolean(value);
}

static bool is_date_text(const json_t *value)
{
    struct date d;
    return json_is_string(value) && date_decode(bytes_str(json_string_value(value)), &d) == GZ_OK;
}

static bool is_docket_entry_reference(const json_t *value)
{
    return is_short_json_string(json_object_get(value, "code")) &&
           is_time_text(json_object_get(value, "at")) && json_object_size(value) == 2;
}

/* Whether this is a known field of a docket entry, with a valid value. The check is strict because
 * lost entries are recovered from a copy that the filer sends. */
static bool is_valid_docket_field(const char *name, const json_t *value)
{
    static const struct {
        const char *name;
        bool (*fits)(const json_t *);
        bool is_list;
    } members[] = {{"at", is_time_text, false},
                   {"by", is_short_json_string, false},
                   {"code", is_short_json_string, false},
                   {"when", is_time_text, false},
                   {"party", is_non_negative_json_integer, false},
                   {"until", is_date_text, false},
                   {"result", is_short_json_string, false},
                   {"judge", is_short_json_string, false},
                   {"room", is_courtroom_within_max_length, false},
                   {"days", is_non_negative_json_integer, false},
                   {"thing", is_short_json_string, false},
                   {"rows", is_short_json_string, true},
                   {"items", is_non_negative_json_integer, true},
                   {"files", is_valid_document_json, true},
                   {"reasons", is_short_json_string, true},
                   {"set_aside", is_short_json_string, true},
                   {"strikes", is_time_text, false},
                   {"entered", is_json_boolean_value, false},
                   {"paper", is_non_negative_json_integer, false},
                   {"came_on", is_date_text, false},
                   {"late", is_json_boolean_value, false},
                   {"first_due", is_date_text, false},
                   {"way", is_short_json_string, false},
                   {"published_on", is_date_text, false},
                   {"service", is_short_json_string, false},
                   {"serves", is_short_json_string, false},
                   {"paper_says", is_short_json_string, false},
                   {"court", is_court_code_within_max_length, false},
                   {"paper_of", is_docket_entry_reference, false}};
    static const char *const texts[] = {"text",        "reason",        "panel",
                                        "case_number", "former_number", "result_reason"};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        if (strcmp(texts[i], name) == 0) return is_json_string_within_length(value, TEXT_MAX);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (strcmp(members[i].name, name) == 0)
            return members[i].is_list ? is_json_array_of(value, members[i].fits)
                                      : members[i].fits(value);
    return false;
}

static bool is_valid_docket_entry(const json_t *entry, const char *code)
{
    const char   *name;
    const json_t *value;
    if (json_object_get(entry, "at") == NULL || code[0] == 0) return false;
    if (strspn(code, "abcdefghijklmnopqrstuvwxyz0123456789_") != strlen(code)) return false;
    json_object_foreach((json_t *)(uintptr_t)entry, name, value)
        if (!is_valid_docket_field(name, value)) return false;
    return true;
}

static bool is_valid_supplement_reason(const json_t *value)
{
    return is_json_string_within_length(json_object_get(value, "pointer"), TEXT_MAX) &&
           is_json_string_within_length(json_object_get(value, "code"), WORD_MAX) &&
           is_json_string_within_length(json_object_get(value, "detail"), TEXT_MAX) &&
           is_json_string_within_length(json_object_get(value, "hinders"), WORD_MAX) &&
           json_object_size(value) == 4;
}

/* Validates the deadline and reasons of the court's request for a supplement, which are being
 * recovered from the filer's copy after a restore from backup. Until the request is answered, these
 * details are in the filing's status and not in its docket entry. */
static bool is_valid_supplement_request(const json_t *asked)
{
    const size_t members = json_member_bool(asked, "takes_replies") ? 3 : 2;
    return is_date_text(json_object_get(asked, "due_by")) && json_object_size(asked) == members &&
           is_json_array_of(json_object_get(asked, "reasons"), is_valid_supplement_reason);
}

/* --- finding the docket entries that were lost in a restore from backup ----------------------- */

/* Returns when the docket step took place, as opposed to when it was entered. This time stays the
 * same when the step is re-entered. */
static const char *docket_entry_event_time(const json_t *entry)
{
    const char *when = json_member_str(entry, "when");
    return when[0] != 0 ? when : json_member_str(entry, "at");
}

static bool docket_entries_have_same_time(const json_t *a, const json_t *b)
{
    return json_member_is(a, "at", json_member_str(b, "at")) ||
           strcmp(docket_entry_event_time(a), docket_entry_event_time(b)) == 0;
}

/* Whether two docket entries differ in a field such as result, date or judge. Staff often strike an
 * entry and enter it again with one field corrected; the two then count as different entries. */
static bool docket_entries_differ_in_detail(const json_t *a, const json_t *b)
{
    static const char *const members[] = {"result",  "until", "days",  "room", "judge",
                                          "came_on", "way",   "court", "panel"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const json_t *x = json_object_get(a, members[i]), *y = json_object_get(b, members[i]);
        if (x != NULL && y != NULL && !json_equal(x, y)) return true;
    }
    return false;
}

/* A docket entry that the court lost in a restore from backup, taken from the filer's copy of the
 * docket. All pointers are borrowed. */
struct docket_entry_lost_in_restore {
    json_t             *stored; /* The docket entry as JSON. */
    struct docket_entry entry;
    const json_t       *files;
    /* Re-entering this docket entry also changes the filing's state or court. */
    bool                changes_state;
    /* Two values recovered from the filer's copy of the case: the court's request to supplement the
     * filing, and the court that the suit was transferred to. Each may be NULL. */
    json_t             *supplement, *court;
};

static struct docket_entry_lost_in_restore decode_lost_docket_entry_json(json_t *stored)
{
    return (struct docket_entry_lost_in_restore){stored, docket_entry_decode(stored),
                                                 .files = json_object_get(stored, "files")};
}

static bool docket_already_contains_entry(const struct court_status                 *status,
                                          const struct docket_entry_lost_in_restore *step)
{
    const struct docket       *docket = &status->progress.docket;
    const struct docket_entry *lost_entry = &step->entry;
    for (const struct docket_entry *e = docket->stored_entries;
         e < docket->stored_entries + docket->stored_entries_n; e++) {
        if (strcmp(e->code_name, lost_entry->code_name) != 0 ||
            strcmp(e->asset_number, lost_entry->asset_number) != 0)
            continue;
        if (e->party != lost_entry->party && (e->party > 0 || lost_entry->party > 0)) continue;
        const json_t *stored = docket_entry_stored_json(status->stored, e);
        if (docket_entries_have_same_time(stored, step->stored) &&
            !docket_entries_differ_in_detail(stored, step->stored))
            return true;
    }
    return false;
}

static bool is_made_by_staff(const struct docket_entry *e)
{
    return e->actor == BY_CLERK || e->actor == BY_JUDGE;
}

/* Whether staff must re-enter this docket entry if a restore from backup has lost it. This applies
 * to:
 * - every entry that staff made;
 * - a defendant's refusal of a settlement plan, or his earlier consent would count again;
 * - an appeal filed online and the resulting strike-outs, or the judgment would become final. */
static bool needs_reentry_after_restore(const struct docket_entry *e)
{
    if (e->actor == BY_PLATFORM &&
        docket_entry_has_code(e, DOCKET_BIT(APPEAL) | DOCKET_BIT(STRUCK)))
        return true;
    return is_made_by_staff(e) ||
           (e->code == DOCKET_SETTLEMENT_REPLY && e->result == RESULT_DECLINED);
}

/* Returns the index of the last docket entry in which somebody other than court staff changed the
 * filing's state, or 0. Recovering an older entry after a restore from backup must not undo that
 * change. */
static size_t index_of_last_non_staff_state_change(const json_t *docket)
{
    enum court_filing_state state;
    for (size_t i = json_array_size(docket); i-- > 0;) {
        const struct docket_entry e = docket_entry_decode(json_array_get(docket, i));
        if (!is_made_by_staff(&e) && court_filing_state_from_name(e.code_name, &state) == GZ_OK)
            return i;
    }
    return 0;
}

/* Parses the filing's stored status. GZ_CORRUPT: the status cannot be read. */
static enum gz_err read_stored_status(const struct filing_row *f, struct court_status *out)
{
    TRY(court_status_parse(buf_bytes(&f->status), NULL, out));
    return out->stored == NULL ? GZ_CORRUPT : GZ_OK;
}

static enum gz_err queue_lost_docket_entry_for_review(
    struct db *db, const struct filing_row *f, const struct docket_entry_lost_in_restore *step)
{
    DEFER(lost_docket_entry_fini) struct lost_docket_entry t = {.filed_id = f->id};
    DEFER(json_unref) json_t                              *row_json =
        json_pack("{s:O, s:b, s:O*, s:O*}", "entry", step->stored, "moves", step->changes_state,
                  "supplement", step->supplement, "court", step->court);
    char *text = row_json == NULL ? NULL : json_dumps(step->stored, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) return GZ_MEMORY;
    t.sm3 = hash_of(SUITE_GM, bytes_str(text));
    free(text);
    TRY(json_add_text(row_json, &t.reported_json));
    return lost_docket_entry_add(db, &t);
}

/* Links the documents of a lost docket step to the filing. *all_uploaded is false if the filer has
 * not uploaded one of them again; the step cannot be re-entered until he has. */
static enum gz_err link_files_of_lost_entry_to_filing(
    struct db *db, const struct filing_row *f, const struct docket_entry_lost_in_restore *step,
    bool *all_uploaded)
{
    *all_uploaded = true;
    JSON_EACH(paper, step->files) {
        struct hash   sm3;
        struct upload u = {0};
        TRY(text_from_hex(bytes_str(json_member_str(paper, "sm3")), sm3.b, sizeof sm3.b));
        const enum gz_err e = upload_get(db, f->filer_id, &sm3, &u);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        if (e == GZ_OK && upload_is_complete(&u)) TRY(upload_link_to_filing(db, u.id, f->id));
        else *all_uploaded = false;
    }
    return GZ_OK;
}

enum gz_err lost_docket_entries_queue_for_review(
    struct db *db, const struct filing_row *f,
    const struct filing_status_uploaded_by_filer *filer_copy)
{
    DEFER(court_status_fini) struct court_status own = {0};
    const json_t *docket = json_object_get(filer_copy->status_json, "docket");
    const char   *state = json_member_str(filer_copy->status_json, "state");
    json_t       *asked = json_object_get(filer_copy->status_json, "supplement");
    const size_t  overtaken_n = index_of_last_non_staff_state_change(docket);
    uint64_t      records = 0;
    TRY(read_stored_status(f, &own));
    for (size_t i = 0; i < json_array_size(docket) && i < DOCKET_MAX; i++) {
        struct docket_entry_lost_in_restore step =
            decode_lost_docket_entry_json(json_array_get(docket, i));
        const struct docket_entry *e = &step.entry;
        const bool                 is_current = strcmp(e->code_name, state) == 0;
        bool                       has_all;
        if (!is_valid_docket_entry(step.stored, e->code_name) ||
            docket_already_contains_entry(&own, &step))
            continue;
        if (is_current && e->code == DOCKET_SUPPLEMENT_DUE && !is_valid_supplement_request(asked))
            continue;
        TRY(link_files_of_lost_entry_to_filing(db, f, &step, &has_all));
        /* Count the verification reports that the restore from backup has lost. Each of them also
         * has a record on the chain that must be recovered. */
        records += e->actor == BY_PLATFORM && e->code == DOCKET_VERIFIED &&
                   json_array_size(step.files) > 0;
        if (!needs_reentry_after_restore(e)) continue;
        step.changes_state = i >= overtaken_n;
        if (is_current) step.supplement = asked;
        if (e->code == DOCKET_TRANSFERRED)
            step.court = json_object_get(filer_copy->status_json, "court");
        TRY(queue_lost_docket_entry_for_review(db, f, &step));
    }
    TRY(add_to_count_of_recovered_records(db, records));
    return upload_link_to_filing(db, filer_copy->upload_id, f->id);
}

/* --- deciding who may re-enter a docket entry that was lost in a restore ---------------------- */

/* Only a judge may re-enter a lost docket entry that is a ruling or judgment, or that a judge
 * made. */
enum act permission_to_reenter_docket_entry(const struct docket_entry *entry)
{
    const docket_code_set rulings =
        DOCKET_BIT(REFUSED) | DOCKET_BIT(WITHDRAWN) | DOCKET_BIT(DEEMED_WITHDRAWN) |
        DOCKET_BIT(DISMISSED) | DOCKET_BIT(JURISDICTION_RULED) | DOCKET_BIT(DECISION) |
        DOCKET_BIT(FINDING) | DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(PRESERVED) |
        DOCKET_BIT(RELEASED) | DOCKET_BIT(JOINED) | DOCKET_BIT(DROPPED) | DOCKET_BIT(EFFECTIVE);
    return docket_entry_has_code(entry, rulings) || entry->actor == BY_JUDGE ? ACT_DESK_RULE
                                                                             : ACT_DESK_DECIDE;
}

/* An iterator over one filing's docket entries that were lost in a restore from backup and await
 * re-entry. It starts as {0}. */
struct lost_docket_entry_iterator {
    struct court_status                 status; /* the filing's current status */
    int64_t                             id;
    json_t                             *row; /* owns the JSON that `step` points into */
    struct docket_entry_lost_in_restore step;
};
static void lost_docket_entry_iterator_fini(struct lost_docket_entry_iterator *c)
{
    court_status_fini(&c->status);
    json_decref(c->row);
}

/* Advances the cursor to the next docket entry that was lost in a restore from backup. Skips
 * entries that need no re-entry any more, such as the approval of a suit that now has its case
 * number. GZ_MISSING: none is left. */
static enum gz_err read_next_lost_docket_entry(struct db *db, const struct filing_row *f,
                                               struct lost_docket_entry_iterator *c)
{
    if (c->status.stored == NULL) TRY(read_stored_status(f, &c->status));
    do {
        DEFER(lost_docket_entry_fini) struct lost_docket_entry t = {0};
        TRY(lost_docket_entry_next_pending(db, f->id, c->id, &t));
        c->id = t.id;
        json_decref(c->row);
        c->row = json_parse(buf_bytes(&t.reported_json));
        if (c->row == NULL) return GZ_CORRUPT;
        c->step = decode_lost_docket_entry_json(json_object_get(c->row, "entry"));
        c->step.changes_state = json_member_bool(c->row, "moves");
        c->step.supplement = json_object_get(c->row, "supplement");
        c->step.court = json_object_get(c->row, "court");
    } while (docket_already_contains_entry(&c->status, &c->step) ||
             (c->step.entry.code == DOCKET_APPROVED && c->status.case_number[0] != 0));
    return GZ_OK;
}

enum gz_err lost_docket_entries_of_filing_json(struct db *db, const struct filing_row *f,
                                               json_t **out)
{
    DEFER(lost_docket_entry_iterator_fini) struct lost_docket_entry_iterator c = {0};
    DEFER(json_unref) json_t                                                *list = json_array();
    enum gz_err                                                              e;
    while ((e = read_next_lost_docket_entry(db, f, &c)) == GZ_OK) {
        const enum role whose =
            permission_first_allowed_role(permission_to_reenter_docket_entry(&c.step.entry));
        json_t *row = json_pack("{s:I, s:s, s:O}", "id", (json_int_t)c.id, "role", role_name(whose),
                                "entry", c.step.stored);
        TRY(json_append(list, row));
    }
    if (e != GZ_MISSING) return e;
    *out = json_incref(list);
    return GZ_OK;
}

enum gz_err filing_has_lost_docket_entries(struct db *db, const struct filing_row *f, bool *out)
{
    DEFER(lost_docket_entry_iterator_fini) struct lost_docket_entry_iterator c = {0};
    const enum gz_err e = read_next_lost_docket_entry(db, f, &c);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

struct filings_with_lost_entries_list {
    struct db *db;
    json_t    *statuses;
};

static enum gz_err list_filing_if_docket_entries_lost(void *ctx, const struct filing_row *f)
{
    const struct filings_with_lost_entries_list *l = ctx;
    bool                                         waits = false;
    TRY(filing_has_lost_docket_entries(l->db, f, &waits));
    if (!waits) return GZ_OK;
    return json_append(l->statuses, filing_status_load(f));
}

enum gz_err filings_with_lost_docket_entries_json(const struct court_staff_context *d, json_t **out)
{
    DEFER(json_unref) json_t             *statuses = json_array();
    struct filings_with_lost_entries_list l = {d->db, statuses};
    TRY(list_filings_with_lost_docket_entry(d->db, permission_requester_unit(&d->permit),
                                            list_filing_if_docket_entries_lost, &l));
    *out = json_incref(statuses);
    return GZ_OK;
}

/* --- re-entering or rejecting a lost docket entry --------------------------------------------- */

/* The context while a clerk or judge re-enters or rejects a docket step that was lost in a
 * restore. */
struct lost_docket_entry_review {
    struct court_staff_context        *desk;
    const struct staff_action_request *request;
    struct filing_row                 *filing;
    struct lost_docket_entry_iterator  cursor;
    struct buf                        *why;
};
static void lost_docket_entry_review_fini(struct lost_docket_entry_review *d)
{
    lost_docket_entry_iterator_fini(&d->cursor);
}

static enum gz_err find_lost_docket_entry_to_review(struct lost_docket_entry_review *d)
{
    for (;;) {
        const enum gz_err e = read_next_lost_docket_entry(d->desk->db, d->filing, &d->cursor);
        if (e == GZ_MISSING) return refuse(d->why, e, "该申请无待当前用户补登的此节点");
        TRY(e);
        const bool may_decide_step = account_role_allows(
            &d->desk->user, permission_to_reenter_docket_entry(&d->cursor.step.entry));
        if (d->request->entry_id == 0 && may_decide_step) return GZ_OK;
        if (d->request->entry_id != d->cursor.id) continue;
        return may_decide_step ? GZ_OK : refuse(d->why, GZ_DENIED, PERMISSION_REFUSAL);
    }
}

/* Queues the approved suit for transfer to the court's case system again. That system recognises
 * the suit by its original receipt, and returns the case number. */
static enum gz_err requeue_suit_for_case_management_system(const struct lost_docket_entry_review *d)
{
    struct case_system_queued_suit link;
    if (d->cursor.status.case_number[0] != 0) return GZ_OK;
    const enum gz_err e = case_system_queue_get_suit(d->desk->db, d->filing->id, &link);
    if (e != GZ_MISSING) return e;
    link = (struct case_system_queued_suit){.filed_id = d->filing->id,
                                            .next_ms = time_to_ms(d->desk->now),
                                            /* The suit was approved before, so do not warn again
                                             * that the case system has similar cases. */
                                            .last_warned_event_seq = INT64_MAX};
    return case_system_queue_put_suit(d->desk->db, &link);
}

static enum gz_err redo_transfer_lost_in_restore(const struct lost_docket_entry_review *d)
{
    const struct court_filing_rules *p =
        court_rules_in_force_on(d->desk->court->rules, date_in_beijing(d->desk->now));
    const char               *court = json_string_value(d->cursor.step.court);
    struct filing_rules_court row;
    /* The lost transfer entry does not say which court took over the case */
    if (court == NULL || court[0] == 0) return GZ_OK;
    if (!filing_rules_find_court(p, bytes_str(court), &row))
        return refuse(d->why, GZ_CONFLICT, "所指法院不存在：请否认该节点后重新移送");
    return filing_transfer_to_court(d->desk->db, d->filing, row.code, d->desk->now);
}

static enum gz_err redo_state_change_lost_in_restore(const struct lost_docket_entry_review *d,
                                                     enum court_step_actor                  by)
{
    const struct docket_entry_lost_in_restore *step = &d->cursor.step;
    json_t                                    *asked = step->supplement;
    enum court_filing_state                    to;
    if (!step->changes_state) return GZ_OK;
    if (step->entry.code == DOCKET_TRANSFERRED) return redo_transfer_lost_in_restore(d);
    if (step->entry.code == DOCKET_APPROVED) return requeue_suit_for_case_management_system(d);
    if (court_filing_state_from_name(step->entry.code_name, &to) != GZ_OK || to == d->filing->state)
        return GZ_OK;
    /* Only a judge may re-enter a ruling that was lost in a restore. The recovered copy comes from
     * the filer and is unsigned, so its claim that a judge made the ruling is not trusted. */
    const bool may_decide =
        by == BY_JUDGE || (to == COURT_ACCEPTED && suit_request_is_for_clerk(d->filing));
    if (d->filing->parent_filing_id != 0 && d->filing->state == COURT_RECEIVED && may_decide) {
        d->filing->state = to; /* restores the request's outcome: granted, refused or registered */
        return GZ_OK;
    }
    if (court_filing_state_transition(&d->filing->state, by, to) != GZ_OK)
        return refuse(d->why, GZ_CONFLICT,
                      "该申请的当前状态尚不允许该节点：请先补登前序节点，或等待办案系统分配案号");
    return asked == NULL || json_object_set(d->cursor.status.stored, "supplement", asked) == 0
               ? GZ_OK
               : GZ_MEMORY;
}

/* Whether this docket entry, which was lost in a restore from backup, has the court's notice of
 * acceptance among its attachments. The entry's code does not tell, because a ruling on a request
 * also has the code `notice`. */
static bool has_acceptance_notice(const struct docket_entry_lost_in_restore *step)
{
    JSON_EACH(paper, step->files)
        if (json_member_is(paper, "slot", "notice")) return true;
    return false;
}

static enum gz_err put_lost_entry_back_in_docket(const struct lost_docket_entry_review *d)
{
    const enum court_step_actor by =
        permission_to_reenter_docket_entry(&d->cursor.step.entry) == ACT_DESK_RULE ? BY_JUDGE
                                                                                   : BY_CLERK;
    struct db                      *db = d->desk->db;
    bool                            has_all;
    const struct docket_entry_draft e = {.by = by,
                                         .code = d->cursor.step.entry.code_name,
                                         .at = d->desk->now,
                                         .when = docket_entry_event_time(d->cursor.step.stored),
                                         .extra_fields = d->cursor.step.stored};
    TRY(link_files_of_lost_entry_to_filing(db, d->filing, &d->cursor.step, &has_all));
    if (has_acceptance_notice(&d->cursor.step)) TRY(acceptance_notice_clear_due(db, d->filing->id));
    if (!has_all)
        return refuse(d->why, GZ_CONFLICT,
                      "该节点的文书尚未传回：请申请人重新上传，或否认该节点后重新办理");
    TRY(redo_state_change_lost_in_restore(d, by));
    TRY(filing_status_apply_change(d->filing, d->cursor.status.stored, &e));
    TRY(filing_row_update(db, d->filing));
    return status_webhook_enqueue_for_filing(db, d->filing, d->desk->now);
}

static enum gz_err audit_review_of_lost_docket_entry(const struct lost_docket_entry_review *d)
{
    char detail[FILING_REFERENCE_MAX + FILING_CODE_MAX + 16];
    (void)snprintf(detail, sizeof detail, "%s %s %s", d->filing->reference, d->request->action,
                   d->cursor.step.entry.code_name);
    return audit_add(d->desk->db, &(struct audit){.at_ms = time_to_ms(d->desk->now),
                                                  .action = BYTES_LIT("court_told"),
                                                  .who = bytes_str(d->desk->user.name),
                                                  .detail = bytes_str(detail)});
}

enum gz_err lost_docket_entry_reenter_or_reject(struct court_staff_context        *desk,
                                                const struct staff_action_request *request,
                                                struct filing_row *out, struct buf *why)
{
    DEFER(lost_docket_entry_review_fini) struct lost_docket_entry_review d = {
        .desk = desk, .request = request, .filing = out, .why = why};
    const bool is_true = strcmp(request->action, "enter") == 0;
    DB_BEGIN(desk->db);
    TRY(staff_find_accessible_filing(desk, request->reference, out, why));
    TRY(find_lost_docket_entry_to_review(&d));
    if (is_true) TRY(put_lost_entry_back_in_docket(&d));
    TRY(lost_docket_entry_set_state(desk->db, d.cursor.id,
                                    is_true ? LOST_ENTRY_REENTERED : LOST_ENTRY_REJECTED));
    TRY(audit_review_of_lost_docket_entry(&d));
    return db_commit(desk->db);
}
