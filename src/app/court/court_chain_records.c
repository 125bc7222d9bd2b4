#include "app/court/court_chain_records.h"

#include <stdio.h>

#include "app/record/make_record.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "intake/kind_file.h"
#include "store/evidence/record.h"

enum { MATTER_SIZE = 96, VALUES_MAX = 6, CONTRACT_MAX = 40, MS = 1000, NS_PER_MS = 1000000 };

enum { DECISION_VALUE_SIZE = 512 };

static const char media_type[] = "text/plain";

struct time court_time_of_ms(int64_t ms)
{
    return (struct time){ms / MS, (int32_t)(ms % MS) * NS_PER_MS};
}

enum gz_err court_receipt_create_signed(const struct court *c, const struct filing_row *f,
                                        struct bytes filer, struct buf *out)
{
    const struct filing_receipt receipt = {.court_code = bytes_str(f->court),
                                           .filer = filer,
                                           .reference = bytes_str(f->reference),
                                           .filing_sm3 = f->sm3,
                                           .received_at = court_time_of_ms(f->received_ms),
                                           .evidence_number = bytes_str(f->receipt_id)};
    return court_receipt_sign(c, receipt, out);
}

enum gz_err court_receipt_sign(const struct court *c, struct filing_receipt receipt,
                               struct buf *out)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct bank         *r = c->records;
    receipt.chain_name = r->origin;
    receipt.court = r->organisation;
    receipt.publish_by = time_add_s(receipt.received_at, FILING_RECEIPT_PUBLISH_WITHIN_S);
    TRY(filing_receipt_encode(&receipt, &text));
    TRY(buf_add(out, buf_bytes(&text)));
    TRY(buf_add_byte(out, '\n'));
    return signer_sign_note(r->receipt_signer, buf_bytes(&text), out);
}

/* --- creating the records that the court puts on the chain ------------------------------------ */

struct court_chain_record_draft {
    const char         *kind;
    /* The chain record's ID (generated if empty), and the number that identifies the recorded
     * event */
    struct bytes        id, number;
    size_t              n;
    struct intake_value values[VALUES_MAX];
};

static void add_field_to_record_draft(struct court_chain_record_draft *item,
                                      const struct kind *kind, const char *name,
                                      struct intake_value v)
{
    const size_t i = kind_find(kind, bytes_str(name));
    assert(item->n < VALUES_MAX && i < kind->fields_n);
    v.field = &kind->fields[i];
    item->values[item->n++] = v;
}

/* Starts a new blockchain record about a suit. `matter` receives the key that groups all of the
 * suit's records; this key itself never appears on the chain. */
static struct intake_item new_chain_record_for_suit(const struct filing_row *f,
                                                    const struct kind       *kind,
                                                    char                     matter[MATTER_SIZE])
{
    (void)snprintf(matter, MATTER_SIZE, "%lld/%lld", (long long)f->filer_id,
                   (long long)(f->parent_filing_id != 0 ? f->parent_filing_id : f->id));
    return (struct intake_item){
        .source = BYTES_LIT("guzheng"), .kind = kind, .matter = bytes_str(matter)};
}

struct court_record_attachment court_attachment_of_receipt(struct bytes receipt)
{
    return (struct court_record_attachment){
        "court.receipt",
        {.file_name = BYTES_LIT("receipt.txt"), .media_type = media_type, .original = receipt}};
}

struct court_record_attachment court_attachment_of_exhibit(const char *file_name, struct bytes file)
{
    const char *type = content_type_of(file);
    /* The only upload of an unrecognised file type that a defendant can make is an evidence
     * certificate issued by this system. */
    if (type[0] == 0) type = "application/vnd.guzheng.certificate+json";
    return (struct court_record_attachment){
        "party.exhibit", {.file_name = bytes_str(file_name), .media_type = type, .original = file}};
}

struct court_record_attachment court_attachment_of_decision(struct bytes pdf)
{
    return (struct court_record_attachment){
        "court.decision",
        {.file_name = BYTES_LIT("decision.pdf"), .media_type = "application/pdf", .original = pdf}};
}

struct court_record_attachment court_attachment_of_operative_part(struct bytes json)
{
    return (struct court_record_attachment){"court.decision",
                                            {.file_name = BYTES_LIT("operative.json"),
                                             .media_type = "application/json",
                                             .original = json}};
}

static const struct kind *record_kind_of_attachment(const struct court                   *c,
                                                    const struct court_record_attachment *o)
{
    return catalog_kind(c->records->catalog, bytes_str(o->record_kind));
}

enum gz_err court_attachment_encrypt_and_store(const struct court *c, struct db *db,
                                               const struct filing_row        *f,
                                               struct staged_files            *staged,
                                               struct court_record_attachment *o)
{
    char                     matter[MATTER_SIZE];
    const struct intake_item item =
        new_chain_record_for_suit(f, record_kind_of_attachment(c, o), matter);
    o->file.field = &item.kind->fields[kind_find(item.kind, BYTES_LIT("file/1"))];
    return staged_files_add_original(staged, c->records, db, &item, &o->file);
}

static enum gz_err store_court_record(const struct court *c, struct db *db,
                                      const struct filing_row *f, const struct kind *kind,
                                      struct court_chain_record_draft *item)
{
    struct intake_answer answer;
    char                 matter[MATTER_SIZE];
    struct intake_item   made = new_chain_record_for_suit(f, kind, matter);
    made.event_number = item->number;
    made.id = item->id;
    made.values_n = item->n;
    made.values = item->values;
    TRY(record_make(c->records, db, &made, 0, clock_now(), &answer));
    if (answer.result == INTAKE_ACCEPTED) return GZ_OK;
    alarm_pulse(ALARM_RECEIPT_LATE, "record", "court",
                "a record of the platform was not taken code=%s",
                answer.code == NULL ? "repeated" : answer.code);
    return GZ_CORRUPT;
}

enum gz_err court_receipt_put_on_chain(const struct court *c, struct db *db,
                                       const struct filing_row *f, const char *evidence_number,
                                       struct court_record_attachment receipt)
{
    const struct kind              *kind = record_kind_of_attachment(c, &receipt);
    struct court_chain_record_draft item = {.id = bytes_str(evidence_number),
                                            .number = bytes_str(evidence_number)};
    add_field_to_record_draft(&item, kind, "file/1", receipt.file);
    return store_court_record(c, db, f, kind, &item);
}

enum gz_err party_exhibit_put_on_chain(const struct court *c, struct db *db,
                                       const struct filing_row *f, const struct party_exhibit *e)
{
    const struct kind              *kind = record_kind_of_attachment(c, &e->file);
    struct court_chain_record_draft item = {.id = bytes_str(e->id), .number = bytes_str(e->id)};
    char                            at[TIME_TEXT_SIZE], when[TIME_TEXT_SIZE + 2];
    (void)snprintf(when, sizeof when, "\"%s\"", time_encode(e->received_at, BEIJING_MINUTES, at));
    add_field_to_record_draft(&item, kind, "occurred_at",
                              (struct intake_value){.json = bytes_str(when)});
    add_field_to_record_draft(&item, kind, "file/1", e->file.file);
    return store_court_record(c, db, f, kind, &item);
}

static struct bytes verification_report_event_number(int64_t filing_id, struct time at,
                                                     char out[INTAKE_EVENT_NUMBER_MAX])
{
    (void)snprintf(out, INTAKE_EVENT_NUMBER_MAX, "report-%lld-%lld", (long long)filing_id,
                   (long long)time_to_ms(at));
    return bytes_str(out);
}

enum gz_err verification_report_find_fingerprint(struct db *db, int64_t filing_id, struct time at,
                                                 struct hash *out)
{
    DEFER(record_fini) struct record r = {0};
    char                             number[INTAKE_EVENT_NUMBER_MAX];
    const struct event               event = {
        .source = BYTES_LIT("guzheng"),
        .number = verification_report_event_number(filing_id, at, number),
    };
    enum event_answer answer;
    int64_t           id = 0;
    TRY(event_find(db, &event, &answer, &id));
    if (answer == EVENT_IS_NEW) return GZ_MISSING;
    TRY(record_get_id(db, id, &r));
    *out = r.fingerprint;
    return GZ_OK;
}

enum gz_err verification_report_put_on_chain(const struct court *c, struct db *db,
                                             const struct filing_row *f, const char *verdict,
                                             struct bytes report, struct time now)
{
    const struct kind *kind = catalog_kind(c->records->catalog, BYTES_LIT("verification.report"));
    char               number[INTAKE_EVENT_NUMBER_MAX], id[ENTRY_ID_SIZE + 3], word[32];
    char               at[TIME_TEXT_SIZE], when[TIME_TEXT_SIZE + 2];
    struct court_chain_record_draft item = {0};
    (void)snprintf(id, sizeof id, "\"%s\"", f->receipt_id);
    (void)snprintf(word, sizeof word, "\"%s\"", verdict);
    (void)snprintf(when, sizeof when, "\"%s\"", time_encode(now, BEIJING_MINUTES, at));
    item.number = verification_report_event_number(f->id, now, number);
    add_field_to_record_draft(&item, kind, "evidence_no",
                              (struct intake_value){.json = bytes_str(id)});
    add_field_to_record_draft(&item, kind, "result",
                              (struct intake_value){.json = bytes_str(word)});
    add_field_to_record_draft(&item, kind, "occurred_at",
                              (struct intake_value){.json = bytes_str(when)});
    add_field_to_record_draft(
        &item, kind, "file/1",
        (struct intake_value){.file_name = BYTES_LIT("verification-report.txt"),
                              .media_type = media_type,
                              .original = report});
    return store_court_record(c, db, f, kind, &item);
}

/* Returns the contract number to put in a record on the chain. A filer may write anything in that
 * field, but a record allows only short printable ASCII, so the filing's reference is the
 * fallback. */
static json_t *contract_number_json(const struct filing_row *f, const json_t *filing_json)
{
    const struct bytes number =
        json_member_bytes(json_object_get(filing_json, "elements"), "contract_number");
    bool fits = number.n > 0 && number.n <= CONTRACT_MAX;
    for (size_t i = 0; i < number.n; i++) fits = fits && number.p[i] > ' ' && number.p[i] < 0x7f;
    return json_sprintf("%.*s", CONTRACT_MAX, fits ? (const char *)number.p : f->reference);
}

enum gz_err court_decision_put_on_chain(const struct court *c, struct db *db,
                                        const struct filing_row *f, const struct court_decision *d)
{
    const struct kind              *kind = record_kind_of_attachment(c, &d->attachment);
    struct filing_rules_court       court = {.name = bytes_str(f->court)};
    struct court_chain_record_draft item = {0};
    char        number[INTAKE_EVENT_NUMBER_MAX], texts[VALUES_MAX][DECISION_VALUE_SIZE];
    const char *name;
    json_t     *value;
    (void)filing_rules_find_court(court_rules_in_force_on(c->rules, date_in_beijing(clock_now())),
                                  court.name, &court);
    DEFER(json_unref) json_t *values = json_pack(
        "{s:o, s:s%, s:s, s:s, s:s}", "contract_no", contract_number_json(f, d->filing_json),
        "court", court.name.p, court.name.n, "case_no", json_member_str(d->status, "case_number"),
        "decision_kind", d->kind, "occurred_at", d->when);
    if (values == NULL) return GZ_MEMORY;
    json_object_foreach(values, name, value) {
        char        *text = texts[item.n];
        const size_t n = json_dumpb(value, text, DECISION_VALUE_SIZE, JSON_ENCODE_ANY);
        if (n > DECISION_VALUE_SIZE) return GZ_LIMIT;
        add_field_to_record_draft(&item, kind, name,
                                  (struct intake_value){.json = {(const uint8_t *)text, n}});
    }
    add_field_to_record_draft(&item, kind, "file/1", d->attachment.file);
    (void)snprintf(number, sizeof number, "decision-%lld-%llu", (long long)f->id,
                   (unsigned long long)f->version);
    item.number = bytes_str(number);
    return store_court_record(c, db, f, kind, &item);
}

enum gz_err court_receipts_alarm_if_not_on_chain(const struct court *c, struct db *db,
                                                 struct time now)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(record_fini) struct record         r = {0};
    struct log_status                        log;
    const int64_t     due_ms = time_to_ms(time_add_s(now, -FILING_RECEIPT_PUBLISH_WITHIN_S));
    const enum gz_err e = filing_row_newest_received_before(db, due_ms, &f);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    TRY(record_get(db, bytes_str(f.receipt_id), &r));
    log_service_status(c->records->log, &log);
    if (r.has_index && r.index < log.published_size) alarm_clear(ALARM_RECEIPT_LATE, "");
    else if (alarm_cause_of(ALARM_RECEIPT_LATE) == ALARM_NONE)
        alarm_raise(ALARM_RECEIPT_LATE, "", "court",
                    "a receipt past its hour is not on the chain id=%s", f.receipt_id);
    return GZ_OK;
}
