#include "app/litigation/filing/send_customer_evidence_to_court.h"

#include "app/litigation/filing/upload_filing_files.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/loan/party_visible_records.h"
#include "app/loan/verify_evidence.h"
#include "base/text.h"
#include "host/alarm.h"
#include "store/litigation/customer_evidence_queued_for_court.h"

/* Uploads the content to the court, and appends its digest to the JSON request as the field named
 * by `member`. */
static enum gz_err upload_file_and_add_digest_to_request(struct filing_sender *s,
                                                         const char *member, struct bytes content,
                                                         struct buf *request)
{
    DEFER(court_answer_fini) struct court_answer answer = {0};
    const struct hash                            digest = hash_of(SUITE_GM, content);
    char                                         hex[2 * HASH_SIZE + 1];
    bool                                         has_all;
    TRY(upload_file_in_chunks(&s->client, digest, content, s->limits.piece, &answer, &has_all));
    if (!has_all) return answer.outcome == COURT_NO_ANSWER ? GZ_IO : GZ_DENIED;
    text_to_hex(BYTES_OF(digest.b), hex);
    return buf_addf(request, "\"%s\":\"%s\",", member, hex);
}

static enum gz_err send_customer_evidence_record(struct filing_sender *s, struct bytes record,
                                                 const char *reference)
{
    DEFER(buf_fini) struct buf                   file = {0}, certificate = {0}, request = {0};
    DEFER(court_answer_fini) struct court_answer answer = {0};
    TRY(issue_record_certificate_for_party(s->bank, s->db, record, &certificate));
    TRY(evidence_read_first_file(s->bank, s->db, record, &file));
    TRY(buf_add_byte(&request, '{'));
    TRY(upload_file_and_add_digest_to_request(s, "sm3", buf_bytes(&file), &request));
    TRY(upload_file_and_add_digest_to_request(s, "certificate", buf_bytes(&certificate), &request));
    TRY(buf_addf(&request, "\"about\":\"%s\"}", reference));
    TRY(court_api_send_request(&s->client, "/v1/kept", "application/json", buf_bytes(&request),
                               &answer));
    if (answer.outcome == COURT_DONE) return GZ_OK;
    return answer.outcome == COURT_NO_ANSWER ? GZ_IO : GZ_DENIED;
}

static enum gz_err send_evidence_if_suit_served(struct filing_sender                   *s,
                                                const struct customer_evidence_to_send *d)
{
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    TRY(suit_filings_load(s->db, d->suit_id, &filings));
    const struct loaded_filing *suit = filings.first_instance;
    if (docket_find_last_entry(&suit->status.progress.docket, DOCKET_BIT(SERVED), 0) == NULL)
        return GZ_OK;
    const enum gz_err e =
        send_customer_evidence_record(s, bytes_str(d->evidence_number), suit->row.reference);
    if (e != GZ_OK && e != GZ_ERASED) return e;
    DB_BEGIN(s->db);
    TRY(customer_evidence_mark_sent(s->db, d));
    return db_commit(s->db);
}

enum gz_err send_customer_deposited_evidence(struct filing_sender *s)
{
    struct customer_evidence_to_send d = {0};
    enum gz_err                      e, failure = GZ_OK;
    while (failure != GZ_IO && (e = customer_evidence_next_to_send(s->db, &d)) != GZ_MISSING) {
        TRY(e);
        e = send_evidence_if_suit_served(s, &d);
        if (e == GZ_OK || e == GZ_BUSY) continue;
        failure = e;
        alarm_raise(ALARM_FILING_STUCK, "kept", "filing",
                    "a customer's evidence has not reached the court record=%s error=%s",
                    d.evidence_number, err_name(e));
    }
    if (failure == GZ_OK) alarm_clear(ALARM_FILING_STUCK, "kept");
    return GZ_OK;
}
