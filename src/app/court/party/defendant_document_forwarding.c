#include "app/court/party/defendant_document_forwarding.h"

#include <stdio.h>

#include "app/court/answer/statement_of_defence.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/party/defendant_document_files.h"
#include "app/court/party/evidence_deposited_before_suit.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/case/defence_deadline_extension.h"
#include "store/court/status_webhook_queue.h"
#include "store/court/defendant_case_data.h"

static enum gz_err add_docket_entry(struct case_with_defendants     *c,
                                    const struct docket_entry_draft *entry)
{
    TRY(filing_status_apply_change(&c->suit, c->decoded.status.stored, entry));
    TRY(filing_row_update(c->desk.db, &c->suit));
    return status_webhook_enqueue_for_filing(c->desk.db, &c->suit, c->desk.now);
}

void forwarded_files_fini(struct forwarded_files *f)
{
    for (size_t i = 0; i < FORWARDED_FILES_MAX; i++) wiped_buf_fini(&f->list[i].content);
}

static struct forwarded_file *append_empty_file_to_forward(struct forwarded_files *f,
                                                           const char             *document_type)
{
    assert(f->n < FORWARDED_FILES_MAX);
    f->list[f->n].document_type = document_type;
    return &f->list[f->n++];
}

/* Adds an exhibit's certificate to the files to forward. GZ_CONFLICT: the exhibit's record is not
 * on the chain yet. */
static enum gz_err add_exhibit_certificate_to_files(const struct court_staff_context *d,
                                                    const char                       *exhibit_label,
                                                    const char                       *record_id,
                                                    struct forwarded_files           *files)
{
    DEFER(wiped_buf_fini) struct buf certificate = {0}, why = {0};
    TRY(defendant_document_issue_certificate(d, record_id, &certificate, &why));
    struct forwarded_file *f = append_empty_file_to_forward(files, "party_certificate");
    (void)snprintf(f->name, sizeof f->name, "%s.gzcert", exhibit_label);
    return buf_add(&f->content, buf_bytes(&certificate));
}

static enum gz_err add_certificate_of_pre_suit_deposit(const struct court_staff_context *d,
                                                       const struct submitted_document  *p,
                                                       struct forwarded_files           *files)
{
    DEFER(deposited_exhibit_fini) struct deposited_exhibit k = {0};
    TRY(deposited_exhibit_load_and_verify(d, p->deposit_id, &k));
    struct forwarded_file *f = append_empty_file_to_forward(files, "party_kept");
    (void)snprintf(f->name, sizeof f->name, "%s留存证书.gzcert", p->exhibit);
    return buf_add(&f->content, buf_bytes(&k.certificate.bytes));
}

/* Collects the files to forward. Forwarding has a deadline, so it does not wait for a certificate
 * that is not ready. */
static enum gz_err collect_files_to_forward(const struct court_staff_context *d,
                                            const struct submitted_document *p, struct bytes file,
                                            struct forwarded_files *out)
{
    const bool             is_evidence = p->machine_state.kind == PARTY_PAPER_EVIDENCE;
    const char            *extension = defendant_file_extension(file);
    struct forwarded_file *f = append_empty_file_to_forward(out, "party_paper");
    /* If the exhibit is itself a certificate, add a suffix to its name. Otherwise it would clash
     * with the certificate that the court issues for the exhibit. */
    (void)snprintf(f->name, sizeof f->name, "%s%s.%s",
                   is_evidence ? p->exhibit : defendant_document_kind_label(p->machine_state.kind),
                   p->is_certificate ? "（原告记录的证书）" : "", extension);
    TRY(buf_add(&f->content, file));
    f = append_empty_file_to_forward(out, "party_content");
    (void)snprintf(f->name, sizeof f->name, "content.json");
    TRY(json_add_text(p->content.json, &f->content));
    if (!is_evidence) return GZ_OK;
    if (p->deposit_id != 0) TRY(add_certificate_of_pre_suit_deposit(d, p, out));
    const enum gz_err e = add_exhibit_certificate_to_files(d, p->exhibit, p->exhibit_id, out);
    out->lacks_certificate = e == GZ_CONFLICT;
    return out->lacks_certificate ? GZ_OK : e;
}

static enum gz_err store_files_to_forward(const struct court_staff_context *d,
                                          const struct filing_row          *suit,
                                          struct staged_files              *staged,
                                          struct forwarded_files           *files)
{
    for (struct forwarded_file *f = files->list; f < files->list + files->n; f++) {
        f->file = court_file_from_content(buf_bytes(&f->content));
        TRY(court_document_stage_file(d->court, d->db, suit, staged, &f->file));
    }
    return GZ_OK;
}

enum gz_err stage_plaintiff_copy_of_new_document(const struct case_with_defendants *c,
                                                 const struct submitted_document   *p,
                                                 struct bytes file, struct staged_files *staged,
                                                 struct forwarded_files *out)
{
    TRY(collect_files_to_forward(&c->desk, p, file, out));
    return store_files_to_forward(&c->desk, &c->suit, staged, out);
}

enum gz_err stage_plaintiff_copy_of_stored_document(const struct case_with_defendants *c,
                                                    const struct submitted_document   *p,
                                                    struct staged_files               *staged,
                                                    struct forwarded_files            *out)
{
    DEFER(wiped_buf_fini) struct buf file = {0};
    TRY(defendant_file_read(&c->desk, p, &file));
    return stage_plaintiff_copy_of_new_document(c, p, buf_bytes(&file), staged, out);
}

enum gz_err read_files_for_plaintiff(const struct case_with_defendants *c,
                                     const struct submitted_document   *p,
                                     struct forwarded_files            *out)
{
    DEFER(wiped_buf_fini) struct buf file = {0};
    TRY(defendant_file_read(&c->desk, p, &file));
    TRY(collect_files_to_forward(&c->desk, p, buf_bytes(&file), out));
    for (struct forwarded_file *f = out->list; f < out->list + out->n; f++)
        f->file = court_file_from_content(buf_bytes(&f->content));
    return GZ_OK;
}

static enum gz_err attach_forwarded_files(const struct case_with_defendants *c,
                                          const struct forwarded_files *staged, json_t *files)
{
    for (const struct forwarded_file *f = staged->list; f < staged->list + staged->n; f++) {
        DEFER(json_unref) json_t *one = NULL;
        TRY(court_document_link_to_filing(c->desk.court, c->desk.db, &c->suit, f->file,
                                          f->document_type, f->name, &one));
        if (json_array_extend(files, one) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

static enum gz_err queue_exhibit_certificate_for_plaintiff(const struct case_with_defendants *c,
                                                           int party_position,
                                                           const struct submitted_document *p)
{
    struct evidence_certificate_owed_to_plaintiff due = {
        .defendant = {c->suit.id, party_position}, .document_number = p->machine_state.number};
    memcpy(due.evidence_number, p->exhibit_id, sizeof due.evidence_number);
    return queue_evidence_certificate_for_plaintiff(c->desk.db, &due);
}

/* Appends the keys of the complaint's allegations that a defendant's answer contests, or that his
 * exhibit concerns. */
static enum gz_err list_disputed_complaint_rows(const struct submitted_document_content *content,
                                                json_t                                  *rows)
{
    DEFER(defence_fini) struct statement_of_defence answer = {0};
    int                                             failed = 0;
    if (content->answer != NULL) TRY(defence_decode(content->answer, &answer));
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        if (answer.row_replies[i].stance == DEFENCE_OBJECTS)
            failed |= json_array_append_new(rows, json_string(defence_rows[i].key));
    JSON_EACH(row, content->complaint_rows) failed |= json_array_append(rows, row);
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}

static const char *settlement_reply_result_code(const struct submitted_document *p)
{
    return p->content.agrees ? "confirmed" : "declined";
}

/* Writes the docket entry's text as a C string, or nothing. It uses only fixed labels, never the
 * defendant's own text. */
static enum gz_err write_docket_summary(const struct submitted_document *p, struct buf *out)
{
    if (p->machine_state.kind == PARTY_PAPER_REQUEST)
        TRY(buf_add_str(out, party_request_kind_label(p->content.request_kind)));
    if (p->machine_state.kind == PARTY_PAPER_SETTLEMENT)
        TRY(buf_add_str(
            out, docket_outcome_label(docket_outcome_from_name(settlement_reply_result_code(p)))));
    for (enum evidence_dispute_point point = DISPUTE_AUTHENTICITY; point <= DISPUTE_RELEVANCE;
         point++)
        if ((p->content.dispute_grounds & STEP_BIT(point)) != 0)
            TRY(buf_add_all(out, out->n == 0 ? "对" : "、", dispute_point_label(point)));
    if (p->content.dispute_grounds != 0) TRY(buf_add_str(out, "有异议"));
    return out->n == 0 ? GZ_OK : buf_add_byte(out, 0);
}

enum gz_err forward_defendant_document_as_given_actor(
    struct case_with_defendants *c, int party_position, const struct submitted_document *p,
    const struct forwarded_files *staged, struct forwarding_author_and_time author_and_time)
{
    static const enum docket_entry_code codes[] = {
        [PARTY_PAPER_ANSWER] = DOCKET_DEFENCE,
        [PARTY_PAPER_CHALLENGE] = DOCKET_JURISDICTION_OBJECTION,
        [PARTY_PAPER_DISPUTE] = DOCKET_OBJECTION,
        [PARTY_PAPER_EVIDENCE] = DOCKET_PARTY_EVIDENCE,
        [PARTY_PAPER_OFFER] = DOCKET_SETTLEMENT_OFFER,
        [PARTY_PAPER_REQUEST] = DOCKET_PARTY_REQUEST,
        [PARTY_PAPER_SETTLEMENT] = DOCKET_SETTLEMENT_REPLY,
        [PARTY_PAPER_APPEAL] = DOCKET_APPEAL};
    DEFER(json_unref) json_t  *files = json_array(), *rows = json_array(), *more = NULL;
    DEFER(buf_fini) struct buf summary = {0};
    char                       when[TIME_TEXT_SIZE];
    TRY(attach_forwarded_files(c, staged, files));
    if (staged->lacks_certificate)
        TRY(queue_exhibit_certificate_for_plaintiff(c, party_position, p));
    TRY(list_disputed_complaint_rows(&p->content, rows));
    TRY(write_docket_summary(p, &summary));
    more = json_pack(
        "{s:i, s:I, s:o, s:o*, s:O*, s:o*, s:b}", "party", party_position, "paper",
        (json_int_t)p->machine_state.number, "came_on", json_of_date(p->machine_state.received_on),
        "late", p->machine_state.is_late ? json_true() : NULL, "rows",
        json_array_size(rows) > 0 ? rows : NULL, "items",
        p->content.evidence_item == 0 ? NULL
                                      : json_pack("[I]", (json_int_t)p->content.evidence_item),
        DOCKET_ENTERED, true);
    if (more == NULL) return GZ_MEMORY;
    if (p->machine_state.kind == PARTY_PAPER_SETTLEMENT)
        TRY(json_put(more, "result", json_string(settlement_reply_result_code(p))));
    const struct docket_entry_draft entry = {
        .by = author_and_time.by,
        .code = docket_code_name(codes[p->machine_state.kind]),
        .at = c->desk.now,
        .when = time_encode(author_and_time.when, BEIJING_MINUTES, when),
        .text = (const char *)summary.p,
        .files = json_incref(files),
        .extra_fields = more};
    return add_docket_entry(c, &entry);
}

/* A defendant's reply to a settlement request is dated on the day on which he gave it. A reply
 * given online is entered by the platform, not by a clerk. */
enum gz_err forward_defendant_document(struct case_with_defendants *c, int party_position,
                                       const struct submitted_document *p,
                                       const struct forwarded_files    *staged)
{
    const bool                        is_reply = p->machine_state.kind == PARTY_PAPER_SETTLEMENT;
    struct forwarding_author_and_time how = {is_reply && !p->is_hard_copy ? BY_PLATFORM : BY_CLERK,
                                             c->desk.now};
    if (is_reply && p->is_hard_copy) how.when = beijing_midnight(p->machine_state.received_on);
    return forward_defendant_document_as_given_actor(c, party_position, p, staged, how);
}

/* Sends the plaintiff, in a new docket entry, a certificate that was not ready when its exhibit was
 * forwarded. GZ_CONFLICT: the exhibit's record is still not on the chain. */
static enum gz_err send_pending_exhibit_certificate(
    const struct court_staff_context *d, const struct evidence_certificate_owed_to_plaintiff *due)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    DEFER(forwarded_files_fini) struct forwarded_files           certificate = {0};
    DEFER(staged_files_fini) struct staged_files                 staged = {0};
    DEFER(json_unref) json_t                                    *files = json_array(), *more = NULL;
    TRY(case_with_defendants_load(&c, d, due->defendant.filed_id));
    const struct case_defendant *defendant =
        case_defendant_at_position(&c, due->defendant.participant_position);
    const struct submitted_document *p =
        defendant == NULL ? NULL : defendant_document_by_number(defendant, due->document_number);
    TRY(add_exhibit_certificate_to_files(d, p != NULL ? p->exhibit : "被告证据",
                                         due->evidence_number, &certificate));
    TRY(store_files_to_forward(d, &c.suit, &staged, &certificate));
    case_with_defendants_fini(&c);
    more = json_pack("{s:i, s:I}", "party", due->defendant.participant_position, "paper",
                     (json_int_t)due->document_number);
    if (more == NULL) return GZ_MEMORY;
    DB_BEGIN(d->db);
    TRY(case_with_defendants_load(&c, d, due->defendant.filed_id));
    TRY(attach_forwarded_files(&c, &certificate, files));
    const struct docket_entry_draft entry = {.by = BY_PLATFORM,
                                             .code = docket_code_name(DOCKET_PARTY_EVIDENCE),
                                             .at = clock_now(),
                                             .text = "补送存证证书",
                                             .files = json_incref(files),
                                             .extra_fields = more};
    TRY(add_docket_entry(&c, &entry));
    TRY(dequeue_evidence_certificate_for_plaintiff(d->db, due));
    return staged_files_commit(&staged, d->db);
}

enum gz_err forward_pending_exhibit_certificates(const struct court *court, struct db *db)
{
    struct evidence_certificate_owed_to_plaintiff due = {0};
    enum gz_err                                   failure = GZ_OK;
    for (enum gz_err e;
         (e = next_evidence_certificate_owed_to_plaintiff(db, &due)) != GZ_MISSING;) {
        TRY(e);
        e = send_pending_exhibit_certificate(
            &(struct court_staff_context){court, db, .now = clock_now()}, &due);
        if (e == GZ_OK) court->changed(court->ctx);
        else if (e != GZ_CONFLICT) failure = e;
    }
    return failure;
}

enum gz_err docket_add_decision_on_defendant_request(struct case_with_defendants *c,
                                                     int                          party_position,
                                                     const struct submitted_document *p,
                                                     struct court_file                ruling)
{
    const bool  is_granted = p->machine_state.ruling == PARTY_GRANTED;
    const char *subject_label = p->machine_state.kind == PARTY_PAPER_APPEAL
                                    ? "逾期上诉"
                                    : party_request_kind_label(p->content.request_kind);
    DEFER(json_unref) json_t *more =
        json_pack("{s:i, s:I, s:s, s:s+, s:b}", "party", party_position, "paper",
                  (json_int_t)p->machine_state.number, "result",
                  is_granted ? "request_granted" : "request_refused", "text", subject_label,
                  is_granted ? "：准许" : "：不准许", DOCKET_ENTERED, true);
    struct docket_entry_draft entry = {.by = BY_JUDGE,
                                       .code = docket_code_name(DOCKET_NOTICE),
                                       .at = c->desk.now,
                                       .extra_fields = more};
    if (more == NULL) return GZ_MEMORY;
    if (ruling.content.n > 0)
        TRY(court_document_link_to_filing(c->desk.court, c->desk.db, &c->suit, ruling, "ruling",
                                          "法院文书.pdf", &entry.files));
    return add_docket_entry(c, &entry);
}

enum gz_err docket_add_extension_of_time_to_answer(struct case_with_defendants *c,
                                                   int party_position, struct date until)
{
    DEFER(json_unref) json_t *more =
        json_pack("{s:i, s:s, s:o, s:b}", "party", party_position, "result", ANSWER_EXTENDED,
                  "until", json_of_date(until), DOCKET_ENTERED, true);
    if (more == NULL) return GZ_MEMORY;
    return add_docket_entry(c, &(struct docket_entry_draft){.by = BY_JUDGE,
                                                            .code = docket_code_name(DOCKET_NOTICE),
                                                            .at = c->desk.now,
                                                            .text = "延长答辩期",
                                                            .extra_fields = more});
}
