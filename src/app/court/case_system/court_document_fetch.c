#include "app/court/case_system/court_document_fetch.h"

#include <ctype.h>
#include <stdio.h>

#include "app/court/filing/court_paper.h"
#include "app/court/filing_file_storage.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/missing_case_documents.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/court_chain_records.h"
#include "app/decoded_filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/case_file_documents.h"
#include "store/court/pending_acceptance_notices.h"

enum {
    EVENT_WAIT_MS = 2000,
    FETCH_MS = 120 * 1000,
    /* The size limit for the case system's response with a court document. It is large enough for
     * the largest PDF that staff may upload. */
    FETCHED_MAX = 32 * 1024 * 1024,
};

/* --- fetching court documents ----------------------------------------------------------------- */

/* Decodes a court document from Base64, which may have line breaks as in MIME. GZ_DENIED: it is not
 * Base64. */
static enum gz_err decode_base64_pdf(struct bytes wire, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_reserve(&text, wire.n + 1));
    TRY(buf_reserve(out, base64_decoded_max(wire.n) + 1));
    for (size_t i = 0; i < wire.n; i++)
        if (wire.p[i] > ' ') text.p[text.n++] = wire.p[i];
    if (base64_decode(BASE64_STD_PADDED, buf_bytes(&text), out->p, out->cap, &out->n) == GZ_OK)
        return GZ_OK;
    out->n = 0;
    return GZ_DENIED;
}

/* Downloads the court document with this number from the case system. GZ_BUSY: no known answer
 * came, or it exceeded the call's size limit. GZ_DENIED: the case system gave no usable document.
 */
static enum gz_err download_court_document(const struct case_system_config *s,
                                           struct case_system_call_options call, const char *number,
                                           struct buf *out)
{
    DEFER(buf_fini) struct buf target = {0};
    DEFER(json_unref) json_t  *body = NULL;
    const char                *path = case_system_path(s, "paper_path");
    if (number[0] == 0 || path[0] == 0) return GZ_DENIED;
    TRY(buf_add_all(&target, path, "?", case_system_translate_name(s, "fields", "paper"), "="));
    for (const unsigned char *c = (const unsigned char *)number; *c != 0; c++)
        TRY(isalnum(*c) || strchr("-._", *c) != NULL ? buf_add_byte(&target, *c)
                                                     : buf_addf(&target, "%%%02X", *c));
    TRY(buf_add_byte(&target, 0));
    enum gz_err   e = case_system_http_get(s, call, (const char *)target.p, &body);
    const json_t *data = case_system_answer_data(s, body);
    const char *named = json_string_value(case_system_get_field_by_platform_name(s, data, "paper"));
    if (e == GZ_MALFORMED) e = GZ_BUSY;
    if (e == GZ_OK && named != NULL && named[0] != 0 && strcmp(named, number) != 0) e = GZ_DENIED;
    if (e == GZ_OK)
        e = decode_base64_pdf(
            json_string_bytes(case_system_get_field_by_platform_name(s, data, "content")), out);
    if (e != GZ_OK)
        log_line(LOG_WARNING, "court", "the case system names a paper and does not give it");
    return e == GZ_LIMIT ? GZ_DENIED : e;
}

/* Reads the number of the court document that the event announces, and returns false if it
 * announces none. A number that is too long becomes "". */
static bool read_document_number(const struct announced_court_document *p,
                                 char out[UNFETCHED_NUMBER_MAX + 1])
{
    const json_t      *detail = case_system_get_event_detail(p->system, p->event, "paper");
    const struct bytes text = json_string_bytes(detail);
    out[0] = 0;
    if (json_is_integer(detail))
        (void)snprintf(out, UNFETCHED_NUMBER_MAX + 1, "%lld",
                       (long long)json_integer_value(detail));
    else if (text.n > 0 && text.n <= UNFETCHED_NUMBER_MAX) memcpy(out, text.p, text.n + 1);
    return json_is_integer(detail) || text.n > 0;
}

/* A paper that fails its check counts as not fetched, so a clerk is asked for it. */
static enum gz_err deny_unusable_paper(enum gz_err checked)
{
    if (checked != GZ_MALFORMED && checked != GZ_BUSY) return checked;
    log_line(LOG_WARNING, "court", "a paper of the case system %s",
             checked == GZ_BUSY ? "cannot be checked now" : "fails its check");
    return GZ_DENIED;
}

static void note_refusal(struct bytes why, struct unfetched_document *about)
{
    if (why.n >= sizeof about->refusal) why.n = sizeof about->refusal - 1;
    why.n = text_utf8_front(why);
    if (why.n == 0) return;
    memcpy(about->refusal, why.p, why.n);
    about->refusal[why.n] = 0;
}

/* An appeal's kind of paper is held against its result instead. */
static struct expected_paper step_of_document(const struct unfetched_document *about)
{
    struct expected_paper step = {docket_code_from_name(about->entry_code), .kind = RESULT_ABSENT};
    if (step.code != DOCKET_DECISION) return step;
    step.kind = strcmp(about->decision_kind, "调解书") == 0   ? RESULT_MEDIATION
                : strcmp(about->decision_kind, "裁定书") == 0 ? RESULT_RULING
                                                              : RESULT_JUDGMENT;
    return step;
}

void announced_document_fini(struct announced_court_document *p)
{
    wiped_buf_fini(&p->content);
    decision_paper_fini(&p->read);
    buf_fini(&p->refusal);
}

enum gz_err announced_document_fetch(struct announced_court_document *p,
                                     struct case_system_call_options call, bool *has_timed_out)
{
    char number[UNFETCHED_NUMBER_MAX + 1];
    p->is_announced = json_member_str(p->rule, "paper")[0] != 0 && read_document_number(p, number);
    if (!p->is_announced) return GZ_OK;
    call.timeout_ms = EVENT_WAIT_MS;
    enum gz_err e =
        *has_timed_out ? GZ_BUSY : download_court_document(p->system, call, number, &p->content);
    *has_timed_out = p->is_deferred = e == GZ_BUSY;
    /* Notices come by the thousand and decide nothing, so their text is not read. */
    struct decision_paper *read = json_member_is(p->rule, "paper", "notice") ? NULL : &p->read;
    if (e == GZ_OK)
        e = deny_unusable_paper(court_paper_read(buf_bytes(&p->content), read, &p->refusal));
    if (e != GZ_OK) wiped_buf_fini(&p->content);
    return e == GZ_BUSY || e == GZ_DENIED ? GZ_OK : e;
}

/* --- choosing a court document's type and file name ------------------------------------------- */

/* Returns the Chinese word for "judgment", "ruling" or "mediation statement" for the court document
 * in a case system event, or "" if the document is none of these. A docket entry does not say what
 * an appellate court has issued, so the event's field `kind` is used for that. */
static const char *decision_type_label(const struct announced_court_document *p,
                                       const struct docket_entry             *e)
{
    const docket_code_set rulings = DOCKET_BIT(DISMISSED) | DOCKET_BIT(JURISDICTION_DECIDED) |
                                    DOCKET_BIT(JURISDICTION_FINAL) | DOCKET_BIT(WITHDRAWN) |
                                    DOCKET_BIT(DEEMED_WITHDRAWN) | DOCKET_BIT(CORRECTING_RULING);
    const char           *detail =
        json_string_value(case_system_get_event_detail(p->system, p->event, "kind"));
    enum docket_entry_outcome result = docket_outcome_from_name(
        case_system_translate_name(p->system, "results", detail ? detail : ""));
    if (docket_entry_has_code(e, rulings)) return "裁定书";
    if (e != NULL && e->code == DOCKET_DECISION)
        result = e->result == RESULT_RULING || e->result == RESULT_MEDIATION ? e->result
                                                                             : RESULT_JUDGMENT;
    if (result == RESULT_JUDGMENT) return "判决书";
    if (result == RESULT_MEDIATION) return "调解书";
    return result == RESULT_RULING ? "裁定书" : "";
}

/* Sets the file name of a court document from the case system: the name configured in the mapping
 * file, or else one derived from the kind of document. */
static void set_document_file_name(const struct announced_court_document *p,
                                   const struct docket_entry *e, struct unfetched_document *out)
{
    const char *name = json_member_str(p->rule, "paper_name"), *prefix = "";
    if (name[0] == 0 && e != NULL &&
        docket_entry_has_code(e, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(CORRECTING_RULING)))
        name = docket_code_label(e->code);
    if (name[0] == 0 && out->decision_kind[0] != 0) {
        prefix = "民事";
        name = out->decision_kind;
    }
    if (name[0] == 0 && strcmp(out->slot, "notice") == 0) name = ACCEPTANCE_NOTICE_NAME;
    if (name[0] == 0 && e != NULL) name = docket_code_label(e->code);
    if (name[0] == 0) name = "法院文书";
    (void)snprintf(out->name, sizeof out->name, "%s%s%s", prefix, name,
                   bytes_ends(bytes_str(name), BYTES_LIT(".pdf")) ? "" : ".pdf");
}

/* Describes the court document that a case system event refers to. `e` is the event's docket entry,
 * or NULL. Only a first-instance decision gets the document type "judgment", because banks'
 * software assumes this. */
static struct unfetched_document describe_document_announced_by_event(
    const struct announced_court_document *p, const struct docket_entry *e, int64_t suit_id)
{
    struct unfetched_document out = {.filed_id = suit_id};
    const char               *slot = json_member_str(p->rule, "paper");
    if (docket_entry_has_code(e, DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED))) slot = "judgment";
    else if (strcmp(slot, "judgment") == 0) slot = "ruling";
    (void)snprintf(out.slot, sizeof out.slot, "%s", slot);
    (void)snprintf(out.decision_kind, sizeof out.decision_kind, "%s", decision_type_label(p, e));
    (void)read_document_number(p, out.case_system_id);
    set_document_file_name(p, e, &out);
    out.next_ms = time_to_ms(clock_now()) + (p->is_deferred ? 0 : CASE_REFUSED_MS);
    if (e == NULL) return out;
    (void)snprintf(out.entry_code, sizeof out.entry_code, "%s", e->code_name);
    out.entry_ms = time_to_ms(e->recorded_at);
    return out;
}

/* --- adding court documents to the docket ----------------------------------------------------- */

struct received_document {
    struct unfetched_document      description;
    struct court_file              file;       /* the document as it is passed on to the filer */
    struct court_record_attachment attachment; /* the document as it is recorded on the chain */
    const struct decision_paper   *read;
    const char                    *remark; /* the entry's text, or NULL */
};

static struct time time_of_step(const struct docket_entry *e)
{
    const bool is_earlier = e->has_occurs_at && time_cmp(e->occurs_at, e->recorded_at) < 0;
    return is_earlier ? e->occurs_at : e->recorded_at;
}

static struct received_document build_received_document(struct unfetched_document    about,
                                                        struct bytes                 pdf,
                                                        const struct decision_paper *read)
{
    return (struct received_document){about, court_file_from_content(pdf),
                                      court_attachment_of_decision(pdf), .read = read};
}

/* Sets *out to the step that the paper shows: a plain 裁定 may be a correcting ruling, and a
 * withdrawal's paper may decide the appeal. Any other paper shows the reported step. */
static enum gz_err read_step_of_paper(const struct decision_paper *paper,
                                      const struct docket_entry   *reported,
                                      enum docket_entry_code      *out)
{
    DEFER(buf_fini) struct buf why = {0};
    enum docket_entry_outcome  says;
    *out = reported->code;
    if (reported->code == DOCKET_DECISION && reported->result == RESULT_RULING &&
        court_paper_is_correction(&paper->heading))
        *out = DOCKET_CORRECTING_RULING;
    if (reported->code != DOCKET_APPEAL_WITHDRAWN) return GZ_OK;
    TRY(decision_paper_appeal_result(paper, &says));
    const enum gz_err e = appeal_paper_check_withdrawal(says, &why);
    if (e != GZ_MALFORMED) return e;
    *out = DOCKET_APPEAL_DECISION;
    return GZ_OK;
}

/* If the paper shows another step than the reported one, and the docket lacks that step, turns
 * `draft` into it, and names the paper after it. An appeal decision gets no result, so the sum is
 * stopped until a person states one. */
static enum gz_err follow_step_of_paper(const struct filing_row   *suit,
                                        const struct docket_entry *reported,
                                        struct received_document  *p,
                                        struct docket_entry_draft *draft, json_t *fields)
{
    enum docket_entry_code shown;
    TRY(read_step_of_paper(p->read, reported, &shown));
    if (shown == reported->code) return GZ_OK;
    DEFER(court_status_fini) struct court_status status = {0};
    DEFER(json_unref) json_t                    *stored = filing_status_load(suit),
                             *files = json_pack("[o]", filing_document_json("", "", &p->file.sm3));
    if (stored == NULL || files == NULL) return GZ_MEMORY;
    TRY(court_status_decode(stored, NULL, &status));
    const struct docket_entry_draft step = {draft->by, docket_code_name(shown), draft->at,
                                            draft->when, .files = files};
    if (status.progress.decision == NULL ||
        docket_find_duplicate_entry(&status.progress.docket, &step) != NULL)
        return GZ_OK;
    draft->code = step.code;
    (void)json_object_del(fields, "paper_of");
    (void)json_object_del(fields, "party");
    (void)json_object_del(fields, "result");
    struct unfetched_document *about = &p->description;
    (void)snprintf(about->name, sizeof about->name, "%s.pdf", docket_code_label(shown));
    if (shown == DOCKET_APPEAL_DECISION) return court_paper_describe_appeal(p->read, fields);
    (void)snprintf(about->slot, sizeof about->slot, "ruling");
    return GZ_OK;
}

/* Records the document on the chain if it is a court's decision and the suit has a case number.
 * `entry` is the docket entry that the document belongs to, or NULL. */
static enum gz_err record_decision_on_chain(const struct court_staff_context *d,
                                            const struct received_document   *p,
                                            const struct filing_row          *suit,
                                            const struct docket_entry        *entry)
{
    DEFER(json_unref) json_t *line = NULL, *status = filing_status_load(suit);
    char                      when[TIME_TEXT_SIZE];
    const struct time         issued = entry == NULL ? d->now : time_of_step(entry);
    if (p->description.decision_kind[0] == 0 || json_object_get(status, "case_number") == NULL)
        return GZ_OK;
    TRY(merged_filing_json(d, suit, &line));
    const struct court_decision decision = {p->description.decision_kind, line, status,
                                            time_encode(issued, BEIJING_MINUTES, when),
                                            p->attachment};
    return court_decision_put_on_chain(d->court, d->db, suit, &decision);
}

static enum gz_err attach_fetched_document(const struct court_staff_context *d,
                                           const struct received_document   *p,
                                           const struct filing_row *suit, json_t **files)
{
    if (missing_document_is_acceptance_notice(&p->description))
        TRY(acceptance_notice_clear_due(d->db, suit->id));
    TRY(mark_document_as_from_case_system(d->db, suit->id, &p->file.sm3));
    return court_document_link_to_filing(d->court, d->db, suit, p->file, p->description.slot,
                                         p->description.name, files);
}

/* Adds a docket entry that carries a court document: a `notice`, unless the document shows a step
 * of its own. Its author is the logged-in user, or the case system if no user is set. */
static enum gz_err add_docket_entry_for_document(const struct court_staff_context *d,
                                                 struct received_document         *p,
                                                 const struct docket_entry        *related_entry,
                                                 struct filing_row                *suit)
{
    const bool by_hand = d->user.name[0] != 0;
    char       when[TIME_TEXT_SIZE];
    DEFER(json_unref)
    json_t *status = filing_status_load(suit),
           *more = JSON_OBJECT_OF(PUT_IF(related_entry != NULL, "paper_of",
                                         JSON_OBJECT_OF(PUT("code", related_entry->code_name),
                                                        PUT("at", related_entry->recorded_at))),
                                  PUT_IF(by_hand, DOCKET_ENTERED, json_true()));
    struct docket_entry_draft notice = {BY_CASE_SYSTEM, "notice", d->now, .text = p->remark,
                                        .extra_fields = more};
    if (status == NULL || more == NULL) return GZ_MEMORY;
    if (docket_entry_has_code(related_entry, DOCKET_BIT(APPEAL_DECISION)))
        TRY(court_paper_describe_appeal(p->read, more));
    if (by_hand) notice.by = account_role_allows(&d->user, ACT_DESK_RULE) ? BY_JUDGE : BY_CLERK;
    if (related_entry != NULL) {
        struct docket_entry_draft step = notice;
        step.when = time_encode(time_of_step(related_entry), BEIJING_MINUTES, when);
        TRY(follow_step_of_paper(suit, related_entry, p, &step, more));
        if (strcmp(step.code, notice.code) != 0) notice = step;
    }
    TRY(record_decision_on_chain(d, p, suit, related_entry));
    TRY(attach_fetched_document(d, p, suit, &notice.files));
    TRY(filing_status_apply_change(suit, status, &notice));
    TRY(filing_row_update(d->db, suit));
    return status_webhook_enqueue_for_filing(d->db, suit, d->now);
}

/* Sets *out if a judge has already uploaded a PDF of this decision. A PDF from the case system must
 * not replace the judge's PDF, because the recorded orders of the decision refer to the judge's. */
static enum gz_err has_judge_uploaded_decision(const struct filing_row   *suit,
                                               const struct docket_entry *e, bool *out)
{
    DEFER(json_unref) json_t        *status = filing_status_load(suit);
    DEFER(docket_fini) struct docket d = {0};
    TRY(docket_decode(status, &d));
    const struct docket_entry *own = docket_find_standing_court_decision(&d).newest_entry;
    *out = own != NULL && own->is_entered && own->code == e->code &&
           docket_entry_decides_claim(e) &&
           (own->result == RESULT_MEDIATION) == (e->result == RESULT_MEDIATION) &&
           docket_find_entry_with_decision_pdf(status, &d) != NULL;
    DOCKET_EACH(later, &d)
        if (*out && later->code == DOCKET_APPEAL && later > own && docket_entry_precedes(later, e))
            *out = false;
    return GZ_OK;
}

/* GZ_DENIED: the paper was not fetched, or fails its check. `about` then says why. */
static enum gz_err check_announced_paper(const struct court_staff_context      *d,
                                         const struct announced_court_document *p,
                                         const struct filing_row               *suit,
                                         struct unfetched_document             *about)
{
    DEFER(buf_fini) struct buf why = {0};
    struct decision_paper      borrowed = p->read;
    note_refusal(buf_bytes(&p->refusal), about);
    if (p->content.n == 0) return GZ_DENIED;
    const enum gz_err e = court_paper_check(d, suit, step_of_document(about), &borrowed, &why);
    note_refusal(buf_bytes(&why), about);
    return deny_unusable_paper(e);
}

enum gz_err announced_document_attach_to_docket_entry(const struct court_staff_context      *d,
                                                      const struct announced_court_document *p,
                                                      const struct filing_row               *suit,
                                                      struct docket_entry_draft             *draft,
                                                      json_t                                *fields)
{
    bool is_there = false;
    if (!p->is_announced) return GZ_OK;
    DEFER(json_unref) json_t *stored = docket_entry_json(draft);
    if (stored == NULL) return GZ_MEMORY;
    const struct docket_entry e = docket_entry_decode(stored);
    struct unfetched_document about = describe_document_announced_by_event(p, &e, suit->id);
    TRY(has_judge_uploaded_decision(suit, &e, &is_there));
    if (is_there) return GZ_OK;
    const enum gz_err checked = check_announced_paper(d, p, suit, &about);
    if (checked == GZ_DENIED) return unfetched_document_add(d->db, &about);
    TRY(checked);
    struct received_document paper =
        build_received_document(about, buf_bytes(&p->content), &p->read);
    if (e.code == DOCKET_APPEAL_DECISION) TRY(court_paper_describe_appeal(&p->read, fields));
    TRY(follow_step_of_paper(suit, &e, &paper, draft, fields));
    TRY(record_decision_on_chain(d, &paper, suit, &e));
    return attach_fetched_document(d, &paper, suit, &draft->files);
}

enum gz_err announced_document_add_as_separate_entry(const struct court_staff_context      *d,
                                                     const struct announced_court_document *p,
                                                     const struct docket_entry *manual_entry,
                                                     struct filing_row         *suit)
{
    if (!p->is_announced || (manual_entry != NULL && manual_entry->file_hash[0] != 0)) return GZ_OK;
    struct unfetched_document about =
        describe_document_announced_by_event(p, manual_entry, suit->id);
    const enum gz_err checked = check_announced_paper(d, p, suit, &about);
    if (checked != GZ_DENIED) {
        TRY(checked);
        struct received_document paper =
            build_received_document(about, buf_bytes(&p->content), &p->read);
        return add_docket_entry_for_document(d, &paper, manual_entry, suit);
    }
    TRY(unfetched_document_add(d->db, &about));
    /* Rewriting the suit's row makes the cached lists show the task of supplying the missing
     * document. */
    return filing_row_update(d->db, suit);
}

/* --- obtaining court documents that the case system announced but did not supply -------------- */

/* Loads the case for which an announced court document is still missing. GZ_CONFLICT: the document
 * has meanwhile arrived by another route, or its docket entry was struck out. */
static enum gz_err load_case_of_missing_document(const struct court_staff_context *d,
                                                 const struct unfetched_document  *p,
                                                 struct filing_row *suit, struct decoded_suit *out)
{
    struct unfetched_document stored;
    bool                      is_owed = false;
    const enum gz_err e = unfetched_document_next_in_suit(d->db, p->filed_id, p->id - 1, &stored);
    if (e == GZ_MISSING || (e == GZ_OK && stored.id != p->id)) return GZ_CONFLICT;
    TRY(e);
    TRY(filing_row_get_by_id(d->db, p->filed_id, suit));
    TRY(decoded_suit_init(out, d, suit));
    TRY(court_document_is_still_missing(out, p, &is_owed));
    return is_owed ? GZ_OK : GZ_CONFLICT;
}

/* Adds the PDF of a court document that was announced but missing to its case's docket.
 * GZ_CONFLICT: the document has meanwhile arrived by another route, or its docket entry was struck
 * out. */
static enum gz_err add_missing_document_to_docket(const struct court_staff_context *d,
                                                  struct received_document          paper)
{
    DEFER(staged_files_fini) struct staged_files staged = {0};
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    const struct unfetched_document             *missing = &paper.description;
    TRY(filing_row_get_by_id(d->db, missing->filed_id, &suit));
    TRY(court_document_stage_file(d->court, d->db, &suit, &staged, &paper.file));
    if (missing->decision_kind[0] != 0)
        TRY(court_attachment_encrypt_and_store(d->court, d->db, &suit, &staged, &paper.attachment));
    DB_BEGIN(d->db);
    TRY(load_case_of_missing_document(d, missing, &suit, &c));
    TRY(add_docket_entry_for_document(
        d, &paper, docket_entry_of_missing_document(&c.status.progress.docket, missing), &suit));
    TRY(unfetched_document_remove(d->db, missing->id));
    if (d->user.name[0] != 0)
        TRY(staff_action_write_to_audit_log(d, &suit, "notice", (struct bytes){0}));
    TRY(staged_files_commit(&staged, d->db));
    d->court->recorded(d->court->ctx);
    d->court->changed(d->court->ctx);
    return GZ_OK;
}

/* If the document fails its check, `missing` says why. */
static enum gz_err fetch_missing_document(const struct file_exchange_job *c,
                                          struct unfetched_document      *missing)
{
    DEFER(filing_row_fini) struct filing_row         suit = {0};
    DEFER(decoded_suit_fini) struct decoded_suit     of = {0};
    DEFER(decision_paper_fini) struct decision_paper read = {0};
    DEFER(wiped_buf_fini) struct buf                 pdf = {0}, why = {0};
    struct court_staff_context      d = {.court = c->court, .db = c->db, .now = clock_now()};
    struct case_system_call_options call = c->call;
    call.timeout_ms = FETCH_MS;
    call.response_size_max = FETCHED_MAX;
    TRY(load_case_of_missing_document(&d, missing, &suit, &of));
    TRY(download_court_document(c->system, call, missing->case_system_id, &pdf));
    enum gz_err e = court_paper_read(buf_bytes(&pdf), &read, &why);
    if (e == GZ_OK) e = court_paper_check(&d, &suit, step_of_document(missing), &read, &why);
    note_refusal(buf_bytes(&why), missing);
    TRY(deny_unusable_paper(e));
    d.now = clock_now();
    return add_missing_document_to_docket(
        &d, build_received_document(*missing, buf_bytes(&pdf), &read));
}

enum gz_err missing_documents_fetch_next(const struct file_exchange_job *c)
{
    struct unfetched_document owed;
    TRY(unfetched_document_next_due(c->db, time_to_ms(clock_now()), &owed));
    const enum gz_err e = fetch_missing_document(c, &owed);
    if (e == GZ_OK || *c->call.is_stopping) return GZ_OK;
    DB_BEGIN(c->db);
    owed.next_ms = time_to_ms(clock_now()) + CASE_REFUSED_MS;
    TRY(e == GZ_CONFLICT ? unfetched_document_remove(c->db, owed.id)
                         : unfetched_document_postpone(c->db, &owed));
    /* Rewriting the suit's row makes the cached lists show the refusal. */
    if (e == GZ_DENIED && owed.refusal[0] != 0) {
        DEFER(filing_row_fini) struct filing_row suit = {0};
        TRY(filing_row_get_by_id(c->db, owed.filed_id, &suit));
        TRY(filing_row_update(c->db, &suit));
    }
    TRY(db_commit(c->db));
    return e == GZ_CONFLICT || e == GZ_DENIED ? GZ_OK : e;
}

static enum gz_err add_uploaded_document(const struct court_staff_context   *d,
                                         const struct unfetched_document    *owed,
                                         const struct clerk_document_upload *upload,
                                         struct buf                         *why)
{
    DEFER(filing_row_fini) struct filing_row         suit = {0};
    DEFER(decision_paper_fini) struct decision_paper read = {0};
    DEFER(json_unref) json_t                        *filing = NULL;
    DEFER(buf_fini) struct buf                       remark = {0};
    struct expected_paper                            step = step_of_document(owed);
    step.reason = upload->paper_reason;
    TRY(filing_row_get_by_id(d->db, upload->suit_id, &suit));
    TRY(court_paper_read(upload->pdf, &read, why));
    TRY(court_paper_check(d, &suit, step, &read, why));
    struct received_document paper = build_received_document(*owed, upload->pdf, &read);
    if (read.needs_reason) {
        TRY(court_paper_append_reason(PAPER_REASON_LABEL, step.reason, &remark));
        TRY(merged_filing_json(d, &suit, &filing));
        TRY(merged_filing_mask_parties(d, &suit, filing, &remark));
        TRY(buf_add_byte(&remark, 0));
        paper.remark = (const char *)remark.p;
    }
    return add_missing_document_to_docket(d, paper);
}

enum gz_err missing_court_document_add_from_clerk(const struct court_staff_context   *d,
                                                  const struct clerk_document_upload *upload,
                                                  struct buf                         *why)
{
    struct unfetched_document owed = {0};
    const int64_t             id = upload->document_id;
    if (upload->pdf.n == 0) return refuse(why, GZ_MALFORMED, "请附文书，须为 20 MB 以内的 PDF");
    enum gz_err e = GZ_MISSING;
    if (id > 0) e = unfetched_document_next_in_suit(d->db, upload->suit_id, id - 1, &owed);
    if (e == GZ_OK) e = owed.id == id ? add_uploaded_document(d, &owed, upload, why) : GZ_MISSING;
    if (e != GZ_MISSING && e != GZ_CONFLICT) return e;
    return refuse(why, GZ_CONFLICT, "该文书已收到，或所属节点已撤销：请查看案件的最新情况");
}
