#include "app/litigation/draft/generated_exhibit.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

#include "app/record/make_record.h"
#include "app/record/publish_stop.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "core/self_signed.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/json_item.h"
#include "store/evidence/record.h"
#include "witness/witness_clock.h"

enum { POLL_MS = 10 };

void generated_exhibit_fini(struct generated_exhibit *e)
{
    buf_fini(&e->pdf);
    buf_fini(&e->interest_terms);
    buf_fini(&e->remainder);
    buf_fini(&e->basis);
}

/* Supplies the exhibit's PDF to the parser of submitted records (json_item_read), as if the PDF
 * were a part of a multipart HTTP request. */
static bool pass_exhibit_pdf_to_record_parser(void *ctx, struct bytes, struct json_item_part *out)
{
    const struct generated_exhibit *e = ctx;
    *out = (struct json_item_part){.content = buf_bytes(&e->pdf), .size = e->pdf.n};
    return true;
}

static char *build_record_json_for_exhibit(const struct loan_facts *f, const char *reference,
                                           size_t number, const struct generated_exhibit *e,
                                           struct time now)
{
    const struct voucher_record *contract = loan_newest_record_of_kind(f, "loan.contract", 0);
    /* An exhibit's record names its loan by the contract number as first recorded, even if that
     * number was corrected later. */
    const struct bytes           no = voucher_recorded(contract, BYTES_LIT("contract_no"));
    char                         event[96], at[TIME_TEXT_SIZE], count[24], name[128];
    /* The exhibit's event id includes the time, so that each new draft gets its own exhibits. */
    (void)snprintf(event, sizeof event, "%s-%lld-%zu", reference,
                   (long long)now.s * 1000 + now.ns / 1000000, number);
    (void)snprintf(count, sizeof count, "%zu", e->records_n);
    (void)snprintf(name, sizeof name, "%s.pdf", e->title);
    DEFER(json_unref) json_t *fields =
        json_pack("{s:o, s:s, s:s, s:o, s:s, s:s}", "contract_no", json_of_bytes(no), "claim_no",
                  reference, "title", e->title, "records", json_of_bytes(e->cited_records),
                  "records_n", count, "occurred_at", time_encode(now, BEIJING_MINUTES, at));
    if (e->interest_terms.n > 0)
        json_object_set_new(fields, "terms", json_of_bytes(buf_bytes(&e->interest_terms)));
    json_member_set(fields, "remainder", buf_bytes(&e->remainder));
    json_member_set(fields, "basis", buf_bytes(&e->basis));
    DEFER(json_unref) json_t *item = JSON_OBJECT_OF(
        PUT("event_number", event), PUT("source", f->source), PUT("kind", "case.exhibit"),
        PUT("matter", no), PUT("fields", json_incref(fields)),
        PUT("files", json_pack("[o]", JSON_OBJECT_OF(PUT("field", "file/1"), PUT("name", name),
                                                     PUT("media_type", "application/pdf"),
                                                     PUT("part", "pdf")))));
    return json_dumps(item, JSON_COMPACT);
}

/* Exhibits that are recorded as evidence in one transaction, so that their PDFs share one disk
 * sync. */
struct exhibit_recording_transaction {
    const struct bank       *bank;
    struct db               *db;
    struct json_item_reader *reader;
    struct record_group      group;
};

static void exhibit_recording_transaction_fini(struct exhibit_recording_transaction *x)
{
    blob_group_drop(&x->group.blobs);
    json_item_close(&x->reader);
}

static enum gz_err record_exhibit_as_evidence(struct exhibit_recording_transaction *x,
                                              const char *record_json, struct generated_exhibit *e,
                                              struct buf *why)
{
    DEFER(item_disclosures_fini) struct item_disclosures made = {0};
    DEFER(matter_session_fini) struct matter_session     matter = {0};
    const struct record_help     help = {.made = &made, .matter = &matter, .group = &x->group};
    const struct json_item_parts parts = {e, pass_exhibit_pdf_to_record_parser, NULL};
    const struct time            now = clock_now();
    struct intake_item           item;
    struct intake_answer         answer;
    TRY(json_item_read(x->reader, bytes_str(record_json), 0, now, &parts, &item));
    if (item.defects_n > 0)
        return refusef(why, GZ_MALFORMED, "%s：%s", e->title, item.defects[0].hint);
    TRY(record_make_of(x->bank, x->db, &item, &help, 0, now, &answer));
    if (answer.result != INTAKE_ACCEPTED)
        return refusef(why, GZ_CONFLICT, "%s：%s", e->title, answer.hint);
    (void)snprintf(e->id, sizeof e->id, "%s", answer.record.uuid);
    return matter_session_keep(x->db, &matter);
}

enum gz_err exhibits_record_as_evidence(const struct bank *bank, struct db *db,
                                        const struct loan_facts *f, const char *reference,
                                        struct generated_exhibit *list, size_t n, struct buf *why)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DEFER(exhibit_recording_transaction_fini) struct exhibit_recording_transaction x = {
        .bank = bank, .db = db};
    if (!witness_clock_is_trusted(bank->clock)) return GZ_BUSY;
    TRY(json_item_open(bank->catalog, &x.reader));
    DB_BEGIN(db);
    for (size_t i = 0; i < n; i++) {
        char *text = build_record_json_for_exhibit(f, reference, i + 1, &list[i], clock_now());
        if (text == NULL) return GZ_MEMORY;
        const enum gz_err e = record_exhibit_as_evidence(&x, text, &list[i], why);
        free(text);
        TRY(e);
    }
    TRY(record_group_end(db, &x.group));
    return db_commit(db);
}

static enum gz_err is_record_cosigned(const struct bank *bank, struct db *db, const char *id,
                                      bool *out)
{
    DEFER(record_fini) struct record r = {0};
    struct log_status                log;
    log_service_status(bank->log, &log);
    TRY(record_get(db, bytes_str(id), &r));
    *out = r.has_index && r.index < log.published_size;
    return GZ_OK;
}

const char *exhibits_cosigning_delay_reason(const struct litigation_context *l)
{
    const char *trouble = object_store_trouble();
    if (trouble != NULL) return trouble;
    if (publish_stop_why(l->bank, l->db) != NULL)
        return "本行数据由旧备份恢复，已暂停存证：请在运维人员处理后再起草";
    return policy_is_self_signed(l->bank->policy) ? "证据材料尚未完成存证：请稍后重新起草"
                                                  : "证据材料尚未取得法院共签：请稍后重新起草";
}

enum gz_err exhibits_wait_for_cosigning(const struct litigation_context *l,
                                        const struct generated_exhibit *list, size_t n, int64_t ms)
{
    const int64_t until = clock_monotonic_ms() + ms;
    for (size_t i = 0; i < n;) {
        bool is_there = false;
        TRY(is_record_cosigned(l->bank, l->db, list[i].id, &is_there));
        i += is_there;
        if (is_there) continue;
        if (clock_monotonic_ms() > until || publish_stop_why(l->bank, l->db) != NULL)
            return GZ_BUSY;
        litigation_sleep_with_lock_released(l, POLL_MS);
    }
    return GZ_OK;
}
