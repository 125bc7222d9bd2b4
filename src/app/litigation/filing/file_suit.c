#include "app/litigation/filing/file_suit.h"

#include <stdio.h>
#include <string.h>

#include "app/error_advice_texts.h"
#include "app/litigation/filing/court_requested_supplement.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/litigation/filing/resubmit_filings_lost_by_court.h"
#include "app/litigation/filing/review_suit_draft.h"
#include "app/litigation/filing/electronic_seal_client.h"
#include "app/litigation/filing/apply_website_robot_report.h"
#include "app/litigation/filing/hand_in_repair.h"
#include "app/litigation/filing/requested_changes_to_draft.h"
#include "app/litigation/filing/upload_filing_files.h"
#include "app/litigation/history/acts/hand_in.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/loan/verify_evidence.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/evidence/hold.h"
#include "store/evidence/matter.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/motion_row.h"
#include "store/litigation/website_filing.h"
#include "store/robot/robot_task.h"

static const char nothing_new[] = "无新材料可补交：请先修改材料并经复核";

/* --- loading a suit's existing filings -------------------------------------------------------- */

/* The existing filings of one suit. Each loaded_filing pointer is &no_filing if there is no such
 * filing. */
struct existing_filings {
    const struct litigation_context *l;
    struct loaded_suit               suit;
    size_t                           n;
    /* The JSON of the suit's main filing merged with its supplements, as the court has it. */
    json_t                          *merged_json;
    const struct loaded_filing      *main_filing;
    const struct loaded_filing      *newest; /* the main filing, or its last supplement */
    /* The suit's newest withdrawal request and newest amendment request. */
    const struct loaded_filing      *withdrawal, *amendment;
};
static void existing_filings_fini(struct existing_filings *f)
{
    json_decref(f->merged_json);
    loaded_suit_fini(&f->suit);
}

static enum gz_err merge_filing_json_if_court_received_it(const struct existing_filings *x,
                                                          const struct filing           *f)
{
    DEFER(buf_fini) struct buf line = {0};
    if (f->context.state != FILING_FILED) return GZ_OK;
    TRY(filing_decrypt_data(x->l->bank, x->l->db, f, &line));
    DEFER(json_unref) json_t *filing_json = json_parse(buf_bytes(&line));
    return filing_json == NULL ? GZ_CORRUPT : filing_json_merge(x->merged_json, filing_json);
}

static enum gz_err load_existing_filings(const struct litigation_context *l, const struct suit *s,
                                         struct existing_filings *out)
{
    const struct suit_filings *filings;
    *out = (struct existing_filings){
        .l = l, .suit = loaded_suit_init(l->bank, l->db, s), .merged_json = json_object()};
    TRY(loaded_suit_get_filings(&out->suit, &filings));
    out->n = filings->n;
    out->main_filing = filings->first_instance;
    out->newest = out->withdrawal = out->amendment = &no_filing;
    POOL_EACH(f, *filings) {
        if (f->kind == FILING_OF_WITHDRAWAL) out->withdrawal = f;
        if (f->kind == FILING_OF_AMENDMENT) out->amendment = f;
        if (!filing_is_suit_or_supplement(&f->row)) continue;
        out->newest = f;
        TRY(merge_filing_json_if_court_received_it(out, &f->row));
    }
    return GZ_OK;
}

/* --- building a filing ------------------------------------------------------------------------ */

static enum gz_err find_suit(const struct litigation_context *l, struct bytes reference,
                             struct suit *s, struct buf *why)
{
    const enum gz_err e = suit_get(l->db, reference, s);
    return e == GZ_MISSING ? refuse(why, e, "该编号的案件不存在") : e;
}

static enum gz_err find_court_code(const struct litigation_context *l, struct bytes name,
                                   char code[COURT_CODE_MAX + 1], struct buf *why)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(l->db, &feed));
    const enum gz_err e = court_find_code_by_name(&feed, name, code);
    if (e == GZ_BUSY) return refuse(why, e, "尚未获取法院的受理规则：请稍后重试");
    return e == GZ_MISSING ? refuse(why, e, "受诉法院不在在线受理的法院之列") : e;
}

static enum gz_err build_suit_filing_package(const struct litigation_context *l,
                                             const struct suit *s, struct filing_package *out,
                                             struct buf *why)
{
    DEFER(buf_fini) struct buf                  text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    char                                        code[COURT_CODE_MAX + 1];
    TRY(suit_content_decrypt_suit_json(l->bank, l->db, s, &text));
    enum gz_err e = suit_parse(buf_bytes(&text), &suit);
    if (e == GZ_OK) {
        TRY(find_court_code(l, parsed_suit_get_facts(suit)->court, code, why));
        e = filing_package_build_for_suit(l, suit, s, code, out);
    }
    /* The draft is too incomplete to generate its documents, for example because the suit was
     * recovered from the court after a database restore. */
    if (e == GZ_MALFORMED)
        return refuse(why, GZ_CONFLICT, "原稿不完整，无法生成文书：请先重新起草，由另一人复核");
    return e;
}

/* Checks file sizes before sending. The court would refuse an oversized file too, but only after
 * the upload and without advice. */
enum gz_err filing_check_sizes(const struct litigation_context *l, const struct filing_package *p,
                               struct buf *why)
{
    enum { MB = 1024 * 1024 };
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(l->db, &feed));
    const uint64_t max =
        court_file_size_limit(&feed, "code", json_member_bytes(p->filing, "court"));
    for (size_t i = 0; i < p->files_n; i++) {
        if (p->files[i].size <= max) continue;
        return refusef(why, GZ_CONFLICT,
                       "有一份文件为 %llu MB，法院在线收件上限为 %llu MB：请重新起草，"
                       "改用缩小的副本；无法生成副本的，请携原件到立案窗口提交",
                       (unsigned long long)((p->files[i].size + MB - 1) / MB),
                       (unsigned long long)(max / MB));
    }
    return GZ_OK;
}

/* Reads the courts' filing rules. *out is a new reference, or stays NULL if the court has no
 * API. */
static enum gz_err read_court_filing_rules(struct db *db, json_t **out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    if (feed.court_rules.n > 0) *out = json_parse(buf_bytes(&feed.court_rules));
    return GZ_OK;
}

/* A paper with the same text keeps its seal, so a promise to seal it or a change elsewhere may
 * still send the file that the court has rejected. Staff must then say why there is no other. */
static enum gz_err check_requested_documents_are_new(const struct supplement_build_input *asked,
                                                     const struct draft_change_requests  *d,
                                                     struct buf                          *why)
{
    size_t index = 0;
    POOL_EACH(request, d->items) {
        if (request->from != REQUESTED_BY_COURT) continue;
        const bool claims_change = request->answer.is_given && request->answer.why == NULL;
        if (supplement_repeats_documents(asked, index++) && claims_change)
            return refusef(why, GZ_CONFLICT,
                           "“%s”所要求的文件与上次提交的相同：请重新盖章并上传；"
                           "没有新文件的，请修改答复，说明理由",
                           request->title);
    }
    return GZ_OK;
}

/* Adds the bank's answers to the court's requests as the supplement's field "replies". The cover
 * letter (补正说明) has them too. */
static enum gz_err add_bank_replies_to_supplement(struct existing_filings             *existing,
                                                  const struct supplement_build_input *asked,
                                                  json_t *supplement, struct buf *why)
{
    DEFER(change_requests_fini) struct draft_change_requests d = {0};
    TRY(change_requests_read_with_answers(existing->l, existing->suit.row->matter_id,
                                          &existing->suit, &d));
    if (json_array_size(d.replies) == 0 || d.replies_differ_from_draft) return GZ_OK;
    TRY(check_requested_documents_are_new(asked, &d, why));
    return json_put(supplement, "replies", change_requests_court_replies_json(&d));
}

/* Reduces p->filing to a supplement: only what the court lacks or has asked for. */
static enum gz_err build_supplement_package(struct existing_filings *existing, const struct suit *s,
                                            const struct filing *f, struct filing_package *p,
                                            struct buf *why)
{
    DEFER(json_unref) json_t *rules = NULL;
    TRY(read_court_filing_rules(existing->l->db, &rules));
    const struct supplement_build_input asked = {&existing->main_filing->status, rules,
                                                 existing->merged_json, p->filing};
    DEFER(json_unref) json_t           *added = supplement_build_fields_json(&asked);
    if (json_object_size(added) == 0) return refuse(why, GZ_CONFLICT, nothing_new);
    TRY(add_bank_replies_to_supplement(existing, &asked, added, why));
    json_t *line =
        json_pack("{s:s, s:s, s:O, s:s}", "reference", f->reference, "kind", "supplement", "court",
                  json_object_get(p->filing, "court"), "about", s->reference);
    const int failed = line == NULL ? -1 : json_object_update(line, added);
    json_decref(p->filing);
    p->filing = line;
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- filing through a court's website --------------------------------------------------------- */

/* The extra state for filing through a court's website. Functions get NULL instead of this struct
 * when filing through the API. */
struct website_filing_in_preparation {
    const struct website_filing_channel *channel;
    struct website_filing_package        package;
    struct website_filing_row
        original_filing; /* for a supplement: the filing that opened the suit */
};

static void website_filing_in_preparation_fini(struct website_filing_in_preparation *s)
{
    website_filing_package_fini(&s->package);
}

/* Checks that a suit keeps the route by which it was first filed. */
static enum gz_err check_same_filing_channel(const struct litigation_context      *l,
                                             const struct existing_filings        *existing,
                                             struct website_filing_in_preparation *site,
                                             struct buf                           *why)
{
    struct website_filing_row s;
    if (existing->main_filing->row.id == 0) return GZ_OK;
    if (hand_in_owns_filing(&existing->main_filing->row))
        return refuse(
            why, GZ_CONFLICT,
            "本案已在窗口提交法院，再次提交将构成重复：登记有误的，请先在“案件动态”中撤销");
    const enum gz_err e = website_filing_get(l->db, existing->main_filing->row.id, &s);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (site != NULL) site->original_filing = s;
    if ((e == GZ_OK) == (site != NULL)) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  site == NULL ? advice_text_for_web(ADVICE_FILE_ON_WEBSITE)
                               : "本案已通过法院接口提交，不能再通过网站提交");
}

/* Builds the filing for a court's website. It stores the fields that the robot types and the files
 * that it uploads, in the same form as an API filing. */
static enum gz_err build_court_website_filing_package(
    const struct litigation_context *l, const struct suit *s,
    struct website_filing_in_preparation *website_state, struct filing_package *out,
    struct buf *why)
{
    DEFER(buf_fini) struct buf                  text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    struct website_filing_package              *p = &website_state->package;
    TRY(suit_content_decrypt_suit_json(l->bank, l->db, s, &text));
    TRY(suit_parse(buf_bytes(&text), &suit));
    TRY(website_filing_package_build(l, suit, s, p, why));
    const struct bytes court = parsed_suit_get_facts(suit)->court;
    out->filing =
        json_pack("{s:s, s:s, s:s%, s:O}", "reference", s->reference, "kind", "first_instance",
                  "court", court.p, court.n, "application", p->form_values);
    if (out->filing == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < p->n; i++)
        TRY(filing_package_add_document(out, p->files[i].upload_field, p->files[i].name,
                                        buf_bytes(&p->files[i].pdf)));
    return GZ_OK;
}

/* Removes from the package the files that the filing does not list under "documents". A supplement
 * needs only some of the suit's files. GZ_CONFLICT: no file is left. */
static enum gz_err keep_only_listed_documents(const json_t                  *filing,
                                              struct website_filing_package *p, struct buf *why)
{
    const json_t *named = json_object_get(filing, "documents");
    size_t        n = 0;
    for (size_t i = 0; i < p->n; i++) {
        char              sm3[2 * HASH_SIZE + 1];
        const struct hash h = hash_of(SUITE_GM, buf_bytes(&p->files[i].pdf));
        size_t            k = 0;
        text_to_hex(BYTES_OF(h.b), sm3);
        while (k < json_array_size(named) &&
               strcmp(sm3, json_string_value(json_object_get(json_array_get(named, k), "sm3"))) !=
                   0)
            k++;
        const struct website_upload_file paper = p->files[i];
        p->files[i] = p->files[n];
        p->files[n] = paper;
        n += k < json_array_size(named);
    }
    for (size_t i = n; i < p->n; i++) buf_fini(&p->files[i].pdf);
    p->n = n;
    if (n > 0) return GZ_OK;
    return refuse(why, GZ_CONFLICT, nothing_new);
}

/* Creates the robot's task for a filing and marks the filing as sent, so that the API sender
 * ignores it. Call this in the transaction that stores the filing. */
static enum gz_err create_website_robot_task(const struct litigation_context     *l,
                                             const char                          *reference,
                                             const struct website_filing_channel *channel,
                                             const struct website_filing_row     *original_filing,
                                             struct website_filing_package       *package)
{
    DEFER(filing_fini) struct filing      f = {0};
    struct website_filing_row             s = {.task_state = ROBOT_WAITING};
    struct robot_order_to_file_on_website order = {&f, original_filing->login,
                                                   original_filing->receipt_number, package};
    enum filing_action_kind               act;
    TRY(filing_get(l->db, bytes_str(reference), &f));
    TRY(website_robot_task_discard(l->db, f.id, clock_now()));
    TRY(channel->create_robot_task(channel->ctx, &order, &s.task_id));
    TRY(filing_apply_event(l->db, &f, (struct filing_event){.kind = FILING_WAIT_OVER}, NULL, &act,
                           NULL));
    s.filing_id = f.id;
    (void)snprintf(s.website, sizeof s.website, "%.*s", (int)channel->site_name.n,
                   (const char *)channel->site_name.p);
    return website_filing_put(l->db, &s);
}

/* --- storing a filing ------------------------------------------------------------------------- */

static enum gz_err audit_filing_action(const struct litigation_context *l, const struct account *by,
                                       const struct filing *f, const char *action)
{
    struct matter     m;
    const struct time now = clock_now();
    TRY(matter_get_id(l->db, f->matter_id, &m));
    const struct audit a = {.at_ms = now.s * 1000 + now.ns / 1000000,
                            .action = bytes_str(action),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(f->reference)};
    return audit_add(l->db, &a);
}

/* Puts the loan under a legal hold, so that nothing is destroyed while the court has the suit. As
 * with any hold, a person has to end it. */
static enum gz_err place_legal_hold(const struct litigation_context *l, const struct account *by,
                                    const struct filing *f)
{
    struct hold h = {.matter_id = f->matter_id, .added_ms = clock_now().s * 1000};
    (void)snprintf(h.reason, sizeof h.reason, HOLD_REASON_OF_SUIT, f->reference);
    (void)snprintf(h.by, sizeof h.by, "%s", by->name);
    TRY(hold_add(l->db, &h));
    return audit_filing_action(l, by, f, "hold_added");
}

static enum gz_err insert_new_filing(const struct litigation_context *l, const struct account *by,
                                     struct filing *f, struct filing_package *p, struct buf *why)
{
    f->context = (struct filing_delivery_state){.state = FILING_READY};
    f->due_s = clock_now().s;
    f->filed_by = by->id;
    const enum gz_err added = filing_add(l->db, f);
    if (added == GZ_CONFLICT) /* Another request has taken the reference since it was chosen. */
        return refuse(why, added, "刚刚已由他人或在另一窗口提交法院，无需再次提交：请刷新页面");
    TRY(added);
    TRY(filing_replace_files(l->db, f, p));
    return filing_kind_of(f) == FILING_OF_SUIT ? place_legal_hold(l, by, f) : GZ_OK;
}

/* Replaces a filing's content under the same reference, if the filing's state allows that.
 * Otherwise *blocking_task receives the staff task that explains why not. */
static enum gz_err replace_filing(const struct litigation_context *l, const struct account *by,
                                  const struct filing *replacement, struct filing_package *p,
                                  enum filing_staff_task *blocking_task)
{
    DEFER(filing_fini) struct filing f = {0};
    enum filing_action_kind          act;
    TRY(filing_get(l->db, bytes_str(replacement->reference), &f));
    TRY(website_robot_task_cancel_if_waiting(l->db, &f, clock_now()));
    TRY(filing_apply_event(l->db, &f, (struct filing_event){.kind = FILING_AMEND}, NULL, &act,
                           blocking_task));
    if (f.context.state != FILING_READY) return GZ_OK;
    f.approved = replacement->approved;
    f.line = replacement->line;
    (void)snprintf(f.batch, sizeof f.batch, "%s", replacement->batch);
    f.filed_by = by->id;
    f.sealed.n = 0;
    TRY(buf_add(&f.sealed, buf_bytes(&replacement->sealed)));
    TRY(filing_update(l->db, &f));
    return filing_replace_files(l->db, &f, p);
}

/* Checks that the suit is still approved, and unchanged since s was read. */
static enum gz_err check_suit_still_approved(const struct litigation_context *l,
                                             const struct suit *s, struct buf *why)
{
    DEFER(suit_fini) struct suit now = {0};
    TRY(suit_get(l->db, bytes_str(s->reference), &now));
    if (now.state == SUIT_APPROVED && hash_eq(now.content_hash, s->content_hash)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "只能提交已复核的诉讼：请先由另一人批准");
}

/* What must still be true when a filing is stored. The filing is built outside a transaction, so
 * store_filing checks these values again. */
struct filing_preconditions {
    const struct suit *suit; /* the suit to file; NULL for a withdrawal or an amendment */
    /* The sequence number of the loan's newest record when the draft was last checked for
     * changes. */
    uint64_t           newest_record_seq;
    int64_t            main_filing_id; /* the suit's main filing; 0: there is none yet */
};

static enum gz_err refuse_if_filing_has_blocking_task(enum filing_staff_task task, struct buf *why)
{
    if (task == FILING_TASK_NONE) return GZ_OK;
    return refuse(why, task == FILING_TASK_IN_FLIGHT ? GZ_BUSY : GZ_CONFLICT,
                  filing_staff_task_message(task));
}

static enum gz_err store_filing(const struct litigation_context *l, const struct account *by,
                                const struct filing_preconditions *approved, struct filing *f,
                                struct filing_package                *p,
                                struct website_filing_in_preparation *site, struct buf *why)
{
    enum filing_staff_task task = FILING_TASK_NONE;
    DB_BEGIN(l->db);
    if (approved->suit != NULL) {
        TRY(check_suit_still_approved(l, approved->suit, why));
        TRY(suit_check_no_new_records(l->db, approved->suit, approved->newest_record_seq, why));
    }
    TRY(f->id == 0 ? insert_new_filing(l, by, f, p, why) : replace_filing(l, by, f, p, &task));
    if (task == FILING_TASK_NONE) TRY(audit_filing_action(l, by, f, "suit_filed"));
    if (approved->suit != NULL && task == FILING_TASK_NONE) {
        TRY(changed_loan_task_close(l->db, approved->main_filing_id));
        TRY(stamped_pages_mark_filed(l->db, f->suit_id));
    }
    if (strcmp(f->kind, "amendment") == 0 && task == FILING_TASK_NONE)
        TRY(attach_amendment_to_loan_change_task(l->db, approved->main_filing_id, f->id,
                                                 ALL_CHANGES));
    if (site != NULL && task == FILING_TASK_NONE)
        TRY(create_website_robot_task(l, f->reference, site->channel, &site->original_filing,
                                      &site->package));
    TRY(db_commit(l->db));
    return refuse_if_filing_has_blocking_task(task, why);
}

enum gz_err follow_up_filing_enqueue(const struct litigation_context *l, const struct account *by,
                                     const struct follow_up_filing *follow_up, struct buf *why)
{
    struct filing            *f = follow_up->f;
    struct website_filing_row first;
    enum filing_staff_task    task = FILING_TASK_NONE;
    TRY(f->id == 0 ? insert_new_filing(l, by, f, follow_up->package, why)
                   : replace_filing(l, by, f, follow_up->package, &task));
    TRY(refuse_if_filing_has_blocking_task(task, why));
    if (follow_up->channel == NULL) return GZ_OK;
    TRY(website_filing_get(l->db, follow_up->main_filing_id, &first));
    return create_website_robot_task(l, f->reference, follow_up->channel, &first,
                                     follow_up->website_package);
}

static enum gz_err set_filing_kind_and_reference(struct filing *f, const struct suit *s,
                                                 const char *kind, const char *reference_letter,
                                                 size_t number)
{
    f->matter_id = s->matter_id;
    f->suit_id = s->id;
    (void)snprintf(f->kind, sizeof f->kind, "%s", kind);
    const int n = number == 0 ? snprintf(f->reference, sizeof f->reference, "%s", s->reference)
                              : snprintf(f->reference, sizeof f->reference, "%s-%s%zu",
                                         s->reference, reference_letter, number);
    return n < (int)sizeof f->reference ? GZ_OK : GZ_LIMIT;
}

static enum gz_err set_filing_batch_name(struct filing *f, struct filing_package *p,
                                         struct bytes batch, struct buf *why)
{
    if (batch.n == 0) return GZ_OK;
    if (batch.n > FILING_BATCH_MAX)
        return refuse(why, GZ_MALFORMED, "批次名称最多 20 个字：请缩短");
    memcpy(f->batch, batch.p, batch.n);
    f->batch[batch.n] = 0;
    return json_put(p->filing, "batch", json_stringn((const char *)batch.p, batch.n));
}

/* --- filing a suit ---------------------------------------------------------------------------- */

/* Returns true if this version of the suit is already queued or in transit, so that repeating the
 * command to file changes nothing. */
static bool is_suit_version_in_transit(const struct existing_filings *existing,
                                       const struct suit             *s)
{
    const enum filing_state state = existing->newest->row.context.state;
    return existing->newest->row.id != 0 &&
           hash_eq(existing->newest->row.approved, s->content_hash) &&
           (state == FILING_READY || state == FILING_SENT || state == FILING_UNKNOWN);
}

/* Decides whether the approved documents go into a new filing, or replace the content of a filing
 * that the court has not accepted. */
static enum gz_err choose_new_or_existing_filing(const struct existing_filings *existing,
                                                 const struct suit *s, struct filing *f,
                                                 struct buf *why)
{
    if (existing->main_filing->row.id == 0)
        return set_filing_kind_and_reference(f, s, "first_instance", "", 0);
    const enum filing_state state = existing->newest->row.context.state;
    const bool              is_suit = existing->newest->row.id == existing->main_filing->row.id;
    if (state != FILING_FILED && (is_suit || state != FILING_DROPPED)) {
        TRY(set_filing_kind_and_reference(f, s, existing->newest->row.kind, "", 0));
        (void)snprintf(f->reference, sizeof f->reference, "%s", existing->newest->row.reference);
        f->id = existing->newest->row.id;
        return GZ_OK;
    }
    if (court_status_is_rejected_or_withdrawn(&existing->main_filing->status))
        return refuse(why, GZ_CONFLICT,
                      "本案在法院已了结：如需重新起诉，请先放弃本案，再为该笔贷款重新起草");
    if (existing->main_filing->status.progress.state != COURT_SUPPLEMENT_DUE)
        return refuse(why, GZ_CONFLICT, filing_staff_task_message(FILING_TASK_USE_SUPPLEMENT));
    return set_filing_kind_and_reference(f, s, "supplement", "B", existing->n);
}

static enum gz_err file_suit(const struct litigation_context *l, const struct account *by,
                             struct bytes reference, struct bytes batch,
                             struct website_filing_in_preparation *site, struct buf *why)
{
    DEFER(suit_fini) struct suit                         s = {0};
    DEFER(existing_filings_fini) struct existing_filings existing = {0};
    DEFER(filing_fini) struct filing                     f = {0};
    DEFER(filing_package_fini) struct filing_package     p = {0};
    DEFER(suit_gate_fini) struct suit_gate               gate = {0};
    TRY(find_suit(l, reference, &s, why));
    TRY(wait_for_court_filing_list_sync(l, why));
    TRY(hand_in_repair_unread_loan(l, s.matter_id));
    bool has_resubmitted = false;
    if (site == NULL) TRY(suit_resubmit_lost_filings(l, by, s.id, &has_resubmitted));
    if (has_resubmitted) return GZ_OK;
    TRY(check_suit_still_approved(l, &s, why));
    TRY(load_existing_filings(l, &s, &existing));
    TRY(check_same_filing_channel(l, &existing, site, why));
    if (is_suit_version_in_transit(&existing, &s)) return GZ_OK;
    TRY(choose_new_or_existing_filing(&existing, &s, &f, why));
    TRY(suit_pass_gate_or_drop(l, by, &existing.suit, SUIT_WAY_FILING, &gate, why));
    const struct filing_preconditions approved = {&s, gate.changes.seq,
                                                  existing.main_filing->row.id};
    TRY(suit_add_missing_seals_for_filing(l, by, &s, why));
    f.approved = s.content_hash;
    TRY(site == NULL ? build_suit_filing_package(l, &s, &p, why)
                     : build_court_website_filing_package(l, &s, site, &p, why));
    if (filing_kind_of(&f) == FILING_OF_SUPPLEMENT)
        TRY(build_supplement_package(&existing, &s, &f, &p, why));
    else if (site == NULL) TRY(filing_check_sizes(l, &p, why));
    if (site != NULL) TRY(keep_only_listed_documents(p.filing, &site->package, why));
    TRY(set_filing_batch_name(&f, &p, batch, why));
    const enum gz_err e = filing_encrypt(l->bank, l->db, &f, &p);
    if (e == GZ_LIMIT) return refuse(why, e, "案件数据超过法院一件申请的上限");
    TRY(e);
    return store_filing(l, by, &approved, &f, &p, site, why);
}

enum gz_err suit_submit_to_court(const struct litigation_context *l, const struct account *by,
                                 struct bytes reference, struct bytes batch, struct buf *why)
{
    return file_suit(l, by, reference, batch, NULL, why);
}

enum gz_err suit_submit_on_website(const struct litigation_context *l, const struct account *by,
                                   struct bytes reference, struct bytes batch,
                                   const struct website_filing_channel *channel, struct buf *why)
{
    DEFER(website_filing_in_preparation_fini) struct website_filing_in_preparation site = {
        .channel = channel};
    return file_suit(l, by, reference, batch, &site, why);
}

enum gz_err suit_uses_court_api(const struct litigation_context *l, struct bytes reference,
                                bool *uses_api, struct buf *why)
{
    DEFER(suit_fini) struct suit                         s = {0};
    DEFER(buf_fini) struct buf                           text = {0};
    DEFER(parsed_suit_free) struct parsed_suit          *suit = NULL;
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    DEFER(filing_fini) struct filing                     f = {0};
    struct website_filing_row                            on_site;
    char                                                 code[COURT_CODE_MAX + 1];
    TRY(find_suit(l, reference, &s, why));
    *uses_api = false;
    if (filing_get(l->db, reference, &f) == GZ_OK) {
        /* A suit keeps the channel, API or website, by which it was first filed. */
        *uses_api = hand_in_owns_filing(&f) || website_filing_get(l->db, f.id, &on_site) != GZ_OK;
        return GZ_OK;
    }
    TRY(suit_content_decrypt_suit_json(l->bank, l->db, &s, &text));
    TRY(suit_parse(buf_bytes(&text), &suit));
    TRY(court_sync_state_get(l->db, &feed));
    const enum gz_err e = court_find_code_by_name(&feed, parsed_suit_get_facts(suit)->court, code);
    if (e == GZ_BUSY) return refuse(why, e, "尚未获取法院的受理规则：请稍后重试");
    *uses_api = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- withdrawing and amending a suit ---------------------------------------------------------- */

static const struct withdraw_or_amend_definition {
    const char       *kind, *reference_letter, *document_category, *file_name;
    enum error_advice missing_pdf_advice, website_advice, not_filed_advice;
} requests[] = {
    [SUIT_WITHDRAWAL] = {"withdrawal", "C", "withdrawal_request", "01_撤诉申请书.pdf",
                         ADVICE_ATTACH_WITHDRAWAL, ADVICE_WITHDRAW_IN_PERSON, ADVICE_DROP_INSTEAD},
    [SUIT_AMENDMENT] = {"amendment", "G", "amendment_request", "01_变更诉讼请求申请书.pdf",
                        ADVICE_ATTACH_AMENDMENT, ADVICE_AMEND_IN_PERSON, ADVICE_DRAFT_INSTEAD},
};

/* Chooses the filing for a request to withdraw or amend the suit: a new filing, or the last of that
 * kind if the court has not accepted it. */
static enum gz_err choose_withdrawal_or_amendment_filing(const struct existing_filings *existing,
                                                         const struct suit             *s,
                                                         enum withdraw_or_amend_kind request_kind,
                                                         struct filing *f, struct buf *why)
{
    const struct withdraw_or_amend_definition *r = &requests[request_kind];
    const struct loaded_filing                *last =
        request_kind == SUIT_WITHDRAWAL ? existing->withdrawal : existing->amendment;
    struct website_filing_row on_site;
    if (hand_in_owns_filing(&existing->main_filing->row))
        return refuse(why, GZ_CONFLICT, "本案不是在线提交的：请在案件页起草申请书，到法院窗口提交");
    if (website_filing_get(existing->l->db, existing->main_filing->row.id, &on_site) == GZ_OK)
        return refuse(why, GZ_CONFLICT, advice_text_for_web(r->website_advice));
    if (existing->main_filing->row.context.state != FILING_FILED)
        return refuse(why, GZ_CONFLICT, advice_text_for_web(r->not_filed_advice));
    const bool is_there = last->row.context.state == FILING_FILED;
    if (request_kind == SUIT_WITHDRAWAL && is_there && last->status.progress.state != COURT_REFUSED)
        return refuse(why, GZ_CONFLICT, "撤诉申请已提交：请等待法院办理");
    TRY(set_filing_kind_and_reference(f, s, r->kind, r->reference_letter, existing->n));
    if (last->row.id == 0 || is_there || last->row.context.state == FILING_DROPPED) return GZ_OK;
    bool is_of_motion = false;
    TRY(motion_row_exists(existing->l->db, bytes_str(last->row.reference), &is_of_motion));
    if (is_of_motion)
        return refuse(why, GZ_CONFLICT, "已有一份同类申请在办理中：请先在案件页办结或放弃该申请");
    f->id = last->row.id;
    (void)snprintf(f->reference, sizeof f->reference, "%s", last->row.reference);
    return GZ_OK;
}

enum gz_err suit_submit_withdrawal_or_amendment(const struct litigation_context *l,
                                                const struct account *by, struct bytes reference,
                                                struct withdraw_or_amend_request request,
                                                struct buf                      *why)
{
    const struct withdraw_or_amend_definition           *r = &requests[request.kind];
    DEFER(suit_fini) struct suit                         s = {0};
    DEFER(existing_filings_fini) struct existing_filings existing = {0};
    DEFER(filing_fini) struct filing                     f = {0};
    DEFER(filing_package_fini) struct filing_package     p = {0};
    if (!bytes_starts(request.pdf, BYTES_LIT("%PDF-")))
        return refuse(why, GZ_MALFORMED, advice_text_for_web(r->missing_pdf_advice));
    TRY(find_suit(l, reference, &s, why));
    TRY(wait_for_court_filing_list_sync(l, why));
    TRY(load_existing_filings(l, &s, &existing));
    TRY(choose_withdrawal_or_amendment_filing(&existing, &s, request.kind, &f, why));
    if (request.kind == SUIT_WITHDRAWAL) TRY(suit_check_withdrawal_allowed(l, &s, why));
    p.filing = json_pack("{s:s, s:s, s:O, s:s}", "reference", f.reference, "kind", f.kind, "court",
                         json_object_get(existing.merged_json, "court"), "about", s.reference);
    if (p.filing == NULL) return GZ_MEMORY;
    f.approved = hash_of(SUITE_GM, request.pdf);
    TRY(filing_package_add_document(&p, r->document_category, r->file_name, request.pdf));
    TRY(filing_encrypt(l->bank, l->db, &f, &p));
    return store_filing(
        l, by, &(struct filing_preconditions){.main_filing_id = existing.main_filing->row.id}, &f,
        &p, NULL, why);
}

enum gz_err suit_preview_reply_to_supplement_request(const struct litigation_context *l,
                                                     struct bytes reference, json_t **answers)
{
    DEFER(suit_fini) struct suit                                                   s = {0};
    DEFER(existing_filings_fini) struct existing_filings                           existing = {0};
    DEFER(filing_package_fini) struct filing_package                               p = {0};
    DEFER(website_filing_in_preparation_fini) struct website_filing_in_preparation site = {0};
    DEFER(json_unref) json_t                                                      *rules = NULL;
    DEFER(buf_fini) struct buf                                                     why = {0};
    *answers = NULL;
    enum gz_err e = suit_get(l->db, reference, &s);
    if (e == GZ_OK) e = load_existing_filings(l, &s, &existing);
    if (e == GZ_OK && existing.main_filing->status.progress.state == COURT_SUPPLEMENT_DUE) {
        e = website_filing_get(l->db, existing.main_filing->row.id, &site.original_filing) == GZ_OK
                ? build_court_website_filing_package(l, &s, &site, &p, &why)
                : build_suit_filing_package(l, &s, &p, &why);
        if (e == GZ_OK) e = read_court_filing_rules(l->db, &rules);
        const struct supplement_build_input asked = {&existing.main_filing->status, rules,
                                                     existing.merged_json, p.filing};
        if (e == GZ_OK) *answers = describe_how_supplement_meets_requests(&asked);
    }
    /* This is only a preview, so other errors are ignored. They are reported when the supplement is
     * filed. */
    return e == GZ_MEMORY || e == GZ_IO ? e : GZ_OK;
}

static enum gz_err refuse_if_court_error_needs_operator(const struct court_answer *a,
                                                        struct buf                *why)
{
    const char *obstacle = court_error_message_for_operator(a);
    if (obstacle == NULL) return GZ_OK;
    return refuse(why, GZ_IO, obstacle);
}

static enum gz_err request_court_precheck(struct court_client *c, const struct filing_package *p,
                                          json_t **result, struct buf *why)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    DEFER(buf_fini) struct buf                   line = {0};
    TRY(filing_serialise(p->filing, &line));
    TRY(buf_add_byte(&line, '\n'));
    TRY(court_api_send_request(c, "/v1/check", "application/x-ndjson", buf_bytes(&line), &a));
    TRY(refuse_if_court_error_needs_operator(&a, why));
    json_t *first = json_array_get(json_object_get(a.body, "results"), 0);
    if (a.outcome != COURT_DONE || first == NULL)
        return refusef(why, GZ_IO, "法院平台未答复：请稍后重试 (%s)",
                       a.error_code[0] == 0 ? "-" : a.error_code);
    json_decref(*result);
    *result = json_incref(first);
    return GZ_OK;
}

static bool court_reports_missing_files(const json_t *result)
{
    JSON_EACH(error, json_object_get(result, "errors")) {
        const char *code = json_string_value(json_object_get(error, "code"));
        if (code != NULL && strcmp(code, "file_missing") == 0) return true;
    }
    return false;
}

static enum gz_err upload_filing_files_to_court(const struct litigation_context *l,
                                                struct court_client             *c,
                                                const struct filing_package *p, struct buf *why)
{
    for (size_t i = 0; i < p->files_n; i++) {
        DEFER(court_answer_fini) struct court_answer a = {0};
        DEFER(buf_fini) struct buf                   original = {0};
        const struct filing_file                    *f = &p->files[i];
        bool                                         has_all;
        if (f->evidence_number[0] != 0)
            TRY(evidence_read_first_file(l->bank, l->db, bytes_str(f->evidence_number), &original));
        TRY(upload_file_in_chunks(
            c, f->sm3, buf_bytes(f->evidence_number[0] != 0 ? &original : &f->encrypted_content),
            UPLOAD_PIECE_MAX, &a, &has_all));
        TRY(refuse_if_court_error_needs_operator(&a, why));
    }
    return GZ_OK;
}

enum gz_err suit_precheck_at_court(const struct litigation_context *l, const struct court *court,
                                   struct bytes reference, json_t **result, struct buf *why)
{
    DEFER(suit_fini) struct suit                     s = {0};
    DEFER(filing_package_fini) struct filing_package p = {0};
    DEFER(court_client_close) struct court_client    c = {0};
    DEFER(json_unref) json_t                        *found = NULL;
    TRY(find_suit(l, reference, &s, why));
    TRY(suit_gate_check(l, &s, SUIT_WAY_DRY_RUN, why));
    TRY(build_suit_filing_package(l, &s, &p, why));
    TRY(court_client_open(court, &c));
    TRY(request_court_precheck(&c, &p, &found, why));
    if (court_reports_missing_files(found)) {
        TRY(upload_filing_files_to_court(l, &c, &p, why));
        TRY(request_court_precheck(&c, &p, &found, why));
    }
    *result = found;
    found = NULL;
    return GZ_OK;
}
