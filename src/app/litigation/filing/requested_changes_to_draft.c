#include "app/litigation/filing/requested_changes_to_draft.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/form/input_form.h"
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/suit/answers_to_suit_draft_problems.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/filing_todo.h"

void change_requests_fini(struct draft_change_requests *requests)
{
    free(requests->items.all);
    json_decref(requests->retained_texts);
    json_decref(requests->answers);
    json_decref(requests->replies);
    *requests = (struct draft_change_requests){0};
}

static uint32_t to_printable_code_point(uint32_t code_point)
{
    if (text_is_hidden_rune(code_point) || code_point == 0x23ce) return ' ';
    if (code_point == '|') return 0xff5c;
    return code_point == 0xfffd || (code_point >= 0xe000 && code_point <= 0xf8ff) ||
                   code_point >= 0xf0000
               ? 0x25a1
               : code_point;
}

json_t *printable_single_line_json_string(struct bytes text)
{
    DEFER(wiped_buf_fini) struct buf line = {0};
    size_t                           end = 0;
    text = form_trim_whitespace(bytes_slice(text, 0, text_utf8_front(text)));
    for (size_t at = 0; at < text.n;) {
        uint8_t        one[4];
        const uint32_t r = to_printable_code_point(text_next_rune(text, &at));
        const bool     is_blank = r == ' ' || r == 0x3000 || r == 0xa0;
        if (is_blank && line.n == 0) continue;
        if (buf_add(&line, (struct bytes){one, text_put_rune(r, one)}) != GZ_OK) return NULL;
        if (!is_blank) end = line.n;
    }
    return json_stringn(end == 0 ? "" : (const char *)line.p, end);
}

/* --- collecting the changes requested by courts and reviewers --------------------------------- */

struct court_change_request_collector {
    /* The display text for each error code, from the courts' filing rules. */
    const json_t                 *labels;
    struct draft_change_requests *out;
    const char                   *filing_reference; /* the reference of the filing being examined */
};

/* Keeps the new JSON value alive until `d` is freed, and returns it. Returns NULL if memory runs
 * out. */
static json_t *keep_json_alive_with_change_requests(struct draft_change_requests *d, json_t *value)
{
    return json_array_append_new(d->retained_texts, value) == 0 ? value : NULL;
}

static const char *keep_string_alive_with_change_requests(struct draft_change_requests *d,
                                                          json_t                       *text)
{
    return json_string_value(keep_json_alive_with_change_requests(d, text));
}

const char *change_request_source_name(enum change_request_source from)
{
    static const char *const names[] = {"court", "intake", "reviewer"};
    return names[from];
}

struct change_request_answer change_requests_find_answer(
    const struct draft_change_requests *requests, const char *key)
{
    const json_t *stored = json_object_get(requests->answers, key);
    return (struct change_request_answer){
        .is_given = stored != NULL,
        .text = json_string_value(json_object_get(stored, "words")),
        .by = json_string_value(json_object_get(stored, "by")),
        .why = json_string_value(json_object_get(stored, "why")),
        .action = json_string_value(json_object_get(stored, "did")),
        .method = json_string_value(json_object_get(stored, "way")),
        .at_ms = json_member_int(stored, "at_ms"),
        .changes = json_object_get(stored, "changes")};
}

static enum gz_err add_change_request(struct draft_change_requests *d,
                                      struct draft_change_request   item)
{
    if (item.key == NULL || item.code == NULL || item.title == NULL || item.detail == NULL)
        return GZ_MEMORY;
    struct draft_change_request *all = realloc(d->items.all, (d->items.n + 1) * sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    item.answer = change_requests_find_answer(d, item.key);
    d->items.all = all;
    all[d->items.n++] = item;
    return GZ_OK;
}

/* Adds a change request for each of the court's demands or validation errors in `items`. A court
 * may send several such lists for one filing, so each request's key includes `list_number`. */
static enum gz_err add_court_change_request_list(const struct court_change_request_collector *x,
                                                 enum change_request_source                   from,
                                                 int64_t list_number, const json_t *items)
{
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t      *item = json_array_get(items, i);
        const char        *code = json_member_str(item, "code");
        const struct bytes label = json_member_bytes(x->labels, code);
        const struct bytes detail = json_member_bytes(item, "detail");
        const struct bytes title = label.n > 0 ? label : detail.n > 0 ? detail : bytes_str(code);
        json_t            *key = json_sprintf("%s/%s/%lld/%zu", change_request_source_name(from),
                                              x->filing_reference, (long long)list_number, i);
        const struct draft_change_request request = {
            .from = from,
            .key = keep_string_alive_with_change_requests(x->out, key),
            .code = keep_string_alive_with_change_requests(x->out, json_string(code)),
            .title = keep_string_alive_with_change_requests(
                x->out, printable_single_line_json_string(title)),
            .detail = label.n > 0 ? keep_string_alive_with_change_requests(
                                        x->out, printable_single_line_json_string(detail))
                                  : ""};
        TRY(add_change_request(x->out, request));
    }
    return GZ_OK;
}

static enum gz_err add_rejection_errors_as_change_requests(void *ctx, const struct filing_todo *t)
{
    if (t->task != FILING_TASK_DEFECTS) return GZ_OK;
    DEFER(json_unref) json_t *defects = json_parse(t->detail);
    return add_court_change_request_list(ctx, REQUESTED_BY_COURT_VALIDATION, t->raised_ms, defects);
}

static enum gz_err collect_court_change_requests(struct loaded_suit           *s,
                                                 struct draft_change_requests *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    const struct suit_filings                           *filings;
    TRY(court_sync_state_get(s->db, &feed));
    TRY(loaded_suit_get_filings(s, &filings));
    DEFER(json_unref) json_t *rules = json_parse(buf_bytes(&feed.court_rules));
    POOL_EACH(f, *filings) {
        struct court_change_request_collector x = {json_object_get(rules, "labels"), out,
                                                   f->row.reference};
        const struct court_case_progress     *progress = &f->status.progress;
        if (!filing_is_suit_or_supplement(&f->row)) continue;
        out->is_version_submitted |=
            f->row.context.state == FILING_FILED && hash_eq(f->row.approved, s->row->content_hash);
        const int64_t round =
            (int64_t)docket_count_entries(&progress->docket, DOCKET_BIT(SUPPLEMENT_DUE));
        if (progress->state == COURT_SUPPLEMENT_DUE)
            TRY(add_court_change_request_list(&x, REQUESTED_BY_COURT, round,
                                              f->status.supplement.reasons));
        TRY(filing_todo_list(s->db, f->row.id, add_rejection_errors_as_change_requests, &x));
    }
    return GZ_OK;
}

static enum gz_err add_reviewer_change_request(struct draft_change_requests *d, const char *key,
                                               const char *title)
{
    return add_change_request(
        d,
        (struct draft_change_request){
            .from = REQUESTED_BY_REVIEWER, .key = key, .code = "", .title = title, .detail = ""});
}

static enum gz_err add_reviewer_comments(const struct suit *s, struct draft_change_requests *out)
{
    struct bytes rest = bytes_str(s->note);
    for (size_t i = 0; rest.n > 0; i++) {
        const size_t end = bytes_find(rest, '\n');
        const char  *text = keep_string_alive_with_change_requests(
            out, printable_single_line_json_string(bytes_slice(rest, 0, end)));
        const char *key = keep_string_alive_with_change_requests(
            out,
            json_sprintf("reviewer/%s/%llu/%zu", s->reference, (unsigned long long)s->version, i));
        if (text != NULL && text[0] != 0) TRY(add_reviewer_change_request(out, key, text));
        rest = bytes_slice(rest, end + (end < rest.n), rest.n);
    }
    return GZ_OK;
}

/* A new draft clears the reviewer's comments on the previous one. This function recovers those
 * comments from staff's stored answers. */
static enum gz_err add_answered_reviewer_comments(const struct suit            *s,
                                                  struct draft_change_requests *out)
{
    char        prefix[SUIT_REFERENCE_MAX + 2 * TEXT_U64_SIZE];
    const char *key;
    json_t     *answer;
    (void)snprintf(prefix, sizeof prefix, "reviewer/%s/%llu/", s->reference,
                   (unsigned long long)s->version - 1);
    json_object_foreach(out->answers, key, answer) {
        if (!bytes_starts(bytes_str(key), bytes_str(prefix))) continue;
        TRY(add_reviewer_change_request(out, key, change_requests_find_answer(out, key).text));
    }
    return GZ_OK;
}

/* --- checking whether staff's answers to change requests match the draft ---------------------- */

/* An answer that consists of edits is reported to the court only as "corrected": the new values are
 * in the documents themselves, and the bank's internal field names mean nothing to a court. */
json_t *change_request_answer_text_for_court(const struct change_request_answer *answer)
{
    const char  *why = answer->why == NULL ? "" : answer->why;
    const size_t n = strlen(why), stop = strlen("。");
    if (n == 0)
        return json_string(answer->action != NULL ? answer->action : "已补正，见本次提交的材料。");
    return json_sprintf("%s%s", why, n >= stop && strcmp(why + n - stop, "。") == 0 ? "" : "。");
}

/* Returns the sentence that answers one of the court's requests in the supplement's cover letter
 * (补正说明), as a new reference. */
static json_t *reply_sentence_for_court(const struct draft_change_request *request)
{
    DEFER(json_unref) json_t *answer_text = change_request_answer_text_for_court(&request->answer);
    if (answer_text == NULL) return NULL;
    return json_sprintf("关于“%s”：%s", request->title, json_string_value(answer_text));
}

static enum gz_err collect_replies_to_court(struct draft_change_requests *d)
{
    POOL_EACH(request, d->items)
        if (request->from == REQUESTED_BY_COURT && request->answer.is_given &&
            json_array_append_new(d->replies, reply_sentence_for_court(request)) != 0)
            return GZ_MEMORY;
    return GZ_OK;
}

json_t *change_requests_court_replies_json(const struct draft_change_requests *d)
{
    json_t *list = json_array();
    POOL_EACH(request, d->items) {
        if (request->from != REQUESTED_BY_COURT || !request->answer.is_given) continue;
        json_array_append_new(list,
                              json_pack("{s:s, s:o}", "code", request->code, "text",
                                        change_request_answer_text_for_court(&request->answer)));
    }
    return list;
}

static bool is_answered_after_draft(const struct draft_change_request *request,
                                    const struct suit                 *s)
{
    return request->answer.at_ms > s->drafted_ms;
}

/* Returns the change in `rows` that concerns the same field (has the same "what") as `row`, or
 * NULL. */
static json_t *find_change_to_same_field(const json_t *rows, const json_t *row)
{
    JSON_EACH(item, rows)
        if (json_equal(json_object_get(item, "what"), json_object_get(row, "what"))) return item;
    return NULL;
}

/* Returns true if at least one edit that staff made to satisfy a change request has not been
 * undone. `amended` lists all current edits since the last draft. Undone edits are removed from
 * `answer`. */
static bool are_edits_for_request_still_in_place(struct draft_change_requests *d,
                                                 struct change_request_answer *answer,
                                                 const json_t                 *amended)
{
    json_t *own = keep_json_alive_with_change_requests(d, json_array());
    JSON_EACH(row, amended)
        if (find_change_to_same_field(answer->changes, row) != NULL) json_array_append(own, row);
    answer->changes = own;
    return json_array_size(own) > 0;
}

/* Returns true if the draft contains staff's reply to a court's change request, and at least one of
 * the edits made for that request is still in place. */
static bool is_reply_in_draft_still_valid(const struct draft_change_request *request,
                                          const json_t *drafted, const json_t *amended)
{
    DEFER(json_unref) json_t *reply = reply_sentence_for_court(request);
    bool                      is_drafted = false, is_kept = false;
    JSON_EACH(item, drafted) is_drafted |= json_equal(item, reply);
    JSON_EACH(item, request->answer.changes)
        is_kept |= !json_equal(json_object_get(find_change_to_same_field(amended, item), "after"),
                               json_object_get(item, "before"));
    return is_drafted && is_kept;
}

/* Marks a change request as unanswered again if staff answered it by editing the suit and later
 * undid those edits. `drafted_replies` holds the current draft's replies to the court. */
static enum gz_err discard_answers_whose_edits_were_undone(const struct litigation_context *l,
                                                           struct loaded_suit              *s,
                                                           const json_t *drafted_replies,
                                                           struct draft_change_requests *d)
{
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    bool                                         is_read = false;
    POOL_EACH(request, d->items) {
        const bool is_new = is_answered_after_draft(request, s->row);
        if (request->answer.changes == NULL || (!is_new && request->from != REQUESTED_BY_COURT))
            continue;
        if (!is_read) TRY(suit_changes_find_since_draft(l, s, &c));
        is_read = true;
        if (is_new ? !are_edits_for_request_still_in_place(d, &request->answer, c.text_changes)
                   : !is_reply_in_draft_still_valid(request, drafted_replies, c.text_changes))
            request->answer = (struct change_request_answer){0};
    }
    return GZ_OK;
}

static enum gz_err compare_answers_with_draft(const struct litigation_context *l,
                                              struct loaded_suit              *s,
                                              struct draft_change_requests    *d)
{
    DEFER(suit_edits_fini) struct suit_manual_edits_and_court_replies kept = {0};
    TRY(loaded_suit_read_manual_edits(s, &kept));
    const json_t *drafted = kept.replies;
    TRY(discard_answers_whose_edits_were_undone(l, s, drafted, d));
    TRY(collect_replies_to_court(d));
    d->replies_differ_from_draft = !d->is_version_submitted &&
                                   d->items.all[0].from == REQUESTED_BY_COURT &&
                                   json_array_size(drafted) + json_array_size(d->replies) > 0 &&
                                   !json_equal(drafted, d->replies);
    return GZ_OK;
}

enum gz_err change_requests_read_with_answers(const struct litigation_context *l, int64_t matter_id,
                                              struct loaded_suit           *loaded,
                                              struct draft_change_requests *out)
{
    const struct suit                                       *s = loaded->row;
    DEFER(change_requests_fini) struct draft_change_requests d = {.retained_texts = json_array(),
                                                                  .replies = json_array()};
    if (d.retained_texts == NULL || d.replies == NULL) return GZ_MEMORY;
    TRY(read_answers_to_suit_draft_problems(l, matter_id, &d.answers));
    if (s->id != 0 && s->state != SUIT_DROPPED) TRY(collect_court_change_requests(loaded, &d));
    if (s->state == SUIT_RETURNED) TRY(add_reviewer_comments(s, &d));
    if (s->state == SUIT_DRAFTED) TRY(add_answered_reviewer_comments(s, &d));
    if (d.items.n > 0) TRY(compare_answers_with_draft(l, loaded, &d));
    *out = d;
    d = (struct draft_change_requests){0};
    return GZ_OK;
}

size_t change_requests_count_unanswered(const struct draft_change_requests *d)
{
    size_t n = 0;
    POOL_EACH(request, d->items) n += !request->answer.is_given;
    return n;
}

bool is_draft_outdated_by_staff_answers(const struct draft_change_requests *d, const struct suit *s)
{
    POOL_EACH(request, d->items)
        if (is_answered_after_draft(request, s)) return true;
    return d->replies_differ_from_draft;
}

json_t *edits_not_answering_any_request(const struct draft_change_requests *d, const struct suit *s,
                                        const json_t *changes)
{
    json_t *left = json_array();
    JSON_EACH(row, changes) {
        bool is_named = false;
        POOL_EACH(request, d->items)
            is_named |= is_answered_after_draft(request, s) &&
                        find_change_to_same_field(request->answer.changes, row) != NULL;
        if (!is_named) json_array_append(left, row);
    }
    return left;
}

/* --- storing and applying staff's reasons for overriding screening results -------------------- */

json_t *screening_join_texts_of_results_with_code(const struct screening_results *findings,
                                                  enum screening_finding_code     id)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    POOL_EACH(one, *findings)
        if (one->id == id && buf_add_all(&text, text.n == 0 ? "" : "；", one->reason) != GZ_OK)
            return NULL;
    return printable_single_line_json_string(buf_bytes(&text));
}

struct change_request_answer screening_find_override_reason(
    const struct draft_change_requests *d, const struct screening_results *findings,
    enum screening_finding_code id)
{
    DEFER(json_unref) json_t *key = screening_override_storage_key(id);
    DEFER(json_unref) json_t *text = screening_join_texts_of_results_with_code(findings, id);
    const struct change_request_answer answer =
        change_requests_find_answer(d, json_string_value(key));
    const bool holds =
        text != NULL && answer.text != NULL && strcmp(answer.text, json_string_value(text)) == 0;
    return holds ? answer : (struct change_request_answer){0};
}

void screening_apply_stored_overrides(const struct draft_change_requests *d,
                                      struct screening_results           *results)
{
    POOL_EACH(one, *results)
        screening_result_override(results, one,
                                  screening_find_override_reason(d, results, one->id).why);
}

/* --- applying staff's answers to change requests to a new draft ------------------------------- */

static bool did_staff_promise_to_reseal_documents(const struct draft_change_requests *d)
{
    POOL_EACH(request, d->items)
        if (request->answer.method != NULL && strcmp(request->answer.method, "reseal") == 0)
            return true;
    return false;
}

enum gz_err change_requests_apply_answers_to_draft(const struct litigation_context *l,
                                                   struct screened_loan *loan, json_t *stored_edits)
{
    DEFER(change_requests_fini) struct draft_change_requests d = {0};
    DEFER(suit_fini) struct suit                             s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &s);
    if (loan->suit == NULL) return GZ_OK;
    const enum gz_err e =
        remainder_suit_get_current(l->db, loan->history, loan->facts.matter_id, &s);
    if (e != GZ_MISSING) TRY(e);
    TRY(change_requests_read_with_answers(l, loan->facts.matter_id, &loaded, &d));
    screening_apply_stored_overrides(&d, &loan->findings);
    if (json_array_size(d.replies) == 0) return GZ_OK;
    DEFER(json_unref) json_t *taken =
        json_pack("{s:O, s:b}", "replies", d.replies, "promises_seals",
                  did_staff_promise_to_reseal_documents(&d));
    if (json_object_update(stored_edits, taken) != 0) return GZ_MEMORY;
    return json_object_set(loan->suit, "supplement", d.replies) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- drafting again --------------------------------------------------------------------------- */

enum gz_err change_request_answer_put_reason(json_t *answer, struct bytes reason, size_t max,
                                             struct buf *why)
{
    TRY(json_put(answer, "why", printable_single_line_json_string(reason)));
    const size_t n = json_string_length(json_object_get(answer, "why"));
    return n > 0 && n <= max ? GZ_OK
                             : refusef(why, GZ_MALFORMED, "请填写理由，最多 %zu 个字", max / 3);
}

enum gz_err change_requests_explain_open(const struct litigation_context *l,
                                         const struct account *by, struct loaded_suit *s,
                                         struct bytes reason, struct buf *why)
{
    DEFER(change_requests_fini) struct draft_change_requests d = {0};
    TRY(change_requests_read_with_answers(l, s->row->matter_id, s, &d));
    POOL_EACH(asked, d.items) {
        if (asked->answer.is_given) continue;
        DEFER(json_unref) json_t *answer =
            JSON_OBJECT_OF(PUT("key", asked->key), PUT("words", asked->title));
        TRY(change_request_answer_put_reason(answer, reason, CHANGE_REQUEST_REASON_MAX, why));
        TRY(store_answer_to_suit_draft_problem(l, by, s->row->matter_id, answer, clock_now()));
    }
    return GZ_OK;
}

enum gz_err change_requests_check_redraft(const struct litigation_context *l, struct loaded_suit *s,
                                          struct buf *why)
{
    DEFER(change_requests_fini) struct draft_change_requests d = {0};
    DEFER(suit_changes_fini) struct suit_changes             changes = {0};
    TRY(change_requests_read_with_answers(l, s->row->matter_id, s, &d));
    const size_t open_n = change_requests_count_unanswered(&d);
    if (open_n == 0) return GZ_OK;
    TRY(suit_changes_find_since_draft(l, s, &changes));
    if (changes.rows != NULL) return GZ_OK;
    return refusef(
        why, GZ_CONFLICT,
        "尚有 %zu 项未答复，新版本将与原版本相同：请逐项修改，或说明不修改的理由 (--reply)",
        open_n);
}
