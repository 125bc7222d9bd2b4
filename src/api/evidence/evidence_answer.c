#include "api/evidence/evidence_answer.h"

#include "app/people/caller_gate.h"
#include "app/evidence/issue_receipt.h"
#include "core/base64.h"
#include "core/json.h"
#include "intake/cell_defect.h"

enum { MS_PER_S = 1000, NS_PER_MS = 1000000, BEIJING_OFFSET_MINUTES = 8 * 60 };

enum problem_kind evidence_problem(const struct bank *bank, const struct intake_request *r)
{
    if (r->error == GZ_BUSY && !witness_clock_is_trusted(bank->clock)) return PROBLEM_CLOCK;
    if (r->error != GZ_OK) return problem_of(r->error);
    if (r->key_is_taken) return PROBLEM_KEY_TAKEN;
    if (r->answer.result == INTAKE_CONFLICT) return PROBLEM_CONFLICT;
    return r->answer.result == INTAKE_REFUSED ? PROBLEM_REFUSED : PROBLEM_KINDS;
}

void evidence_note_outcome(const struct http_request *r, enum problem_kind problem)
{
    if (r->caller == NULL) return;
    if (problem == PROBLEM_KINDS) caller_pass_note_accepted_push(r->caller);
    if (problem == PROBLEM_DEFECTS || problem == PROBLEM_REFUSED)
        caller_pass_note_refused_push(r->caller, NULL, "记录未通过校验");
}

const char *evidence_in_the_way(const struct intake_request *r)
{
    return r->answer.record_id == 0 ? NULL : r->record.uuid;
}

enum gz_err evidence_sign(const struct bank *bank, struct intake_request *const *requests, size_t n,
                          struct buf *notes)
{
    struct receipt_draft drafts[EVIDENCE_SIGNED_MAX];
    size_t               of[EVIDENCE_SIGNED_MAX], count = 0;
    assert(n <= EVIDENCE_SIGNED_MAX);
    for (size_t i = 0; i < n; i++) {
        const struct intake_record *r = &requests[i]->record;
        if (evidence_problem(bank, requests[i]) != PROBLEM_KINDS) continue;
        drafts[count] = (struct receipt_draft){r->fingerprint, r->received_ms, notes[i]};
        of[count++] = i;
    }
    const enum gz_err e = sign_receipts(bank, drafts, count);
    for (size_t i = 0; i < count; i++) notes[of[i]] = drafts[i].note;
    return e;
}

static enum gz_err add_moment(const char *name, struct time t, struct buf *out)
{
    char text[TIME_TEXT_SIZE];
    return buf_add_all(out, "\"", name, "\":\"", time_encode(t, BEIJING_OFFSET_MINUTES, text),
                       "\"");
}

enum gz_err evidence_add_time(const char *name, int64_t ms, struct buf *out)
{
    const struct time t = {ms / MS_PER_S, (int32_t)(ms % MS_PER_S) * NS_PER_MS};
    return add_moment(name, t, out);
}

static struct intake_defect notice_of_number(enum cell_defect what)
{
    return (struct intake_defect){.column = BYTES_LIT("/matter"),
                                  .code = cell_defect_code(what),
                                  .hint = cell_defect_hint(what)};
}

/* What the sender should look at, though it is recorded. */
static enum gz_err add_notices(const struct intake_request *r, struct buf *out)
{
    struct intake_defect all[INTAKE_NOTICES_MAX + 2];
    size_t               n = r->item->notices_n;
    if (n > 0) memcpy(all, r->item->notices, n * sizeof all[0]);
    if (r->answer.doubts.is_other_typing) all[n++] = notice_of_number(CELL_LOAN_NUMBER);
    if (r->answer.doubts.is_alike) all[n++] = notice_of_number(CELL_LOAN_ALIKE);
    if (r->answer.result != INTAKE_ACCEPTED || n == 0) return GZ_OK;
    TRY(buf_add_str(out, ",\"notices\":"));
    return problem_add_errors(all, n, out);
}

enum gz_err evidence_add_record(const struct bank *bank, const struct intake_request *r,
                                struct bytes receipt, struct buf *out)
{
    char fingerprint[2 * HASH_SIZE] = {0};
    base64_encode(BASE64_URL_BARE, BYTES_OF(r->record.fingerprint.b), fingerprint);
    const char *result = r->answer.result == INTAKE_ACCEPTED ? "accepted" : "repeated";
    TRY(buf_add_all(out, "\"result\":\"", result, "\",\"id\":\"", r->record.uuid,
                    "\",\"fingerprint\":\"", fingerprint, "\","));
    TRY(evidence_add_time("received_at", r->record.received_ms, out));
    TRY(buf_add_byte(out, ','));
    TRY(add_moment("publish_by", receipt_publish_by(bank, r->record.received_ms), out));
    TRY(add_notices(r, out));
    return receipt.n == 0 ? GZ_OK : evidence_add_receipt(receipt, out);
}

enum gz_err evidence_add_verdict(const struct intake_request *r, struct buf *out)
{
    if (r->answer.result == INTAKE_ACCEPTED) TRY(buf_add_str(out, "{\"result\":\"acceptable\""));
    else TRY(buf_add_all(out, "{\"result\":\"repeated\",\"id\":\"", r->record.uuid, "\""));
    TRY(add_notices(r, out));
    return buf_add_str(out, "}\n");
}

enum gz_err evidence_add_receipt(struct bytes note, struct buf *out)
{
    TRY(buf_add_str(out, ",\"receipt\":"));
    return json_add_string(note, out);
}

/* --- lines of a batch ------------------------------------------------------------------------- */

static const char *result_word(enum problem_kind k)
{
    if (k == PROBLEM_CONFLICT) return "conflict";
    return problem_status(k) >= 500 ? "failed" : "refused";
}

static enum gz_err add_refusal(enum problem_kind k, const char *code, const char *detail,
                               struct buf *out)
{
    TRY(buf_addf(out, ",\"status\":%d,\"result\":\"%s\",\"code\":\"%s\",\"detail\":",
                 problem_status(k), result_word(k), code != NULL ? code : problem_code(k)));
    return json_add_string(bytes_str(detail != NULL ? detail : problem_title(k)), out);
}

static enum gz_err add_defects(const struct intake_item *item, struct buf *out)
{
    TRY(add_refusal(PROBLEM_DEFECTS, NULL, NULL, out));
    TRY(buf_add_str(out, ",\"errors\":"));
    return problem_add_errors(item->defects, item->defects_n, out);
}

static enum gz_err add_recorded(const struct bank *bank, const struct evidence_line *l,
                                struct buf *out)
{
    const struct intake_request *r = l->request;
    TRY(buf_addf(out, ",\"status\":%d,", r->answer.result == INTAKE_ACCEPTED ? 201 : 200));
    return evidence_add_record(bank, r, l->receipt, out);
}

static enum gz_err add_answer(const struct bank *bank, const struct evidence_line *l,
                              struct buf *out)
{
    if (l->request == NULL) return add_defects(l->item, out);
    const enum problem_kind k = evidence_problem(bank, l->request);
    if (k == PROBLEM_KINDS) return add_recorded(bank, l, out);
    if (k != PROBLEM_CONFLICT && k != PROBLEM_REFUSED) return add_refusal(k, NULL, NULL, out);
    const char *there = evidence_in_the_way(l->request);
    TRY(add_refusal(k, l->request->answer.code, l->request->answer.hint, out));
    return there == NULL ? GZ_OK : problem_add_record(there, out);
}

enum gz_err evidence_add_line(const struct bank *bank, const struct evidence_line *l,
                              struct buf *out)
{
    TRY(buf_addf(out, "{\"line\":%u", l->number));
    if (l->item->event_number.n > 0) {
        TRY(buf_add_str(out, ",\"event_number\":"));
        TRY(json_add_string(l->item->event_number, out));
    }
    TRY(add_answer(bank, l, out));
    return buf_add_str(out, "}\n");
}

enum gz_err evidence_add_long_line(unsigned number, struct buf *out)
{
    TRY(buf_addf(out, "{\"line\":%u", number));
    TRY(add_refusal(PROBLEM_TOO_LARGE, NULL,
                    "一行至多 8 MiB：原件较大时请单笔提交，或用 multipart/form-data 另附", out));
    return buf_add_str(out, "}\n");
}
