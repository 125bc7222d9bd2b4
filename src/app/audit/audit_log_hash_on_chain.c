#include "app/audit/audit_log_hash_on_chain.h"

#include <stdio.h>

#include "app/record/issue_certificate.h"
#include "app/record/make_record.h"
#include "app/record/read_record_field.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/host.h"
#include "store/evidence/search.h"
#include "store/people/audit_line.h"

enum { HEAD_FIELDS = 3, HEAD_VALUE_SIZE = 2 * HASH_SIZE + 3 };

static enum gz_err capture_record_id(void *id, const struct record *r)
{
    *(int64_t *)id = r->id;
    return GZ_OK;
}

enum gz_err audit_log_store_hash_for_chain(const struct bank *bank, struct db *db,
                                           const struct audit_chain_head *head, int64_t *record_id)
{
    char              number[INTAKE_EVENT_NUMBER_MAX], hex[2 * HASH_SIZE + 1], count[TEXT_U64_SIZE];
    char              at[TIME_TEXT_SIZE], quoted[HEAD_FIELDS][HEAD_VALUE_SIZE];
    const struct time now = clock_now();
    struct intake_value  values[HEAD_FIELDS];
    struct intake_answer answer;
    text_to_hex(BYTES_OF(head->hash.b), hex);
    (void)snprintf(number, sizeof number, AUDIT_HEAD_NUMBER "%012lld-%.16s",
                   (long long)head->lines_n, hex);
    const char *const texts[HEAD_FIELDS][2] = {
        {"count", text_of_u64((uint64_t)head->lines_n, count)},
        {"head", hex},
        {"occurred_at", time_encode(now, BEIJING_MINUTES, at)}};
    struct intake_item item = {.source = BYTES_LIT("guzheng"),
                               .kind = catalog_kind(bank->catalog, BYTES_LIT("audit.head")),
                               .event_number = bytes_str(number),
                               .matter = BYTES_LIT("audit"),
                               .values = values};
    for (size_t i = 0; i < item.kind->fields_n; i++)
        for (size_t k = 0; k < HEAD_FIELDS; k++) {
            if (!bytes_eq(item.kind->fields[i].name, bytes_str(texts[k][0]))) continue;
            (void)snprintf(quoted[k], sizeof quoted[k], "\"%s\"", texts[k][1]);
            values[item.values_n++] =
                (struct intake_value){&item.kind->fields[i], .json = bytes_str(quoted[k])};
        }
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DB_BEGIN(db);
    TRY(record_make(bank, db, &item, 0, now, &answer));
    TRY(db_commit(db));
    /* Look up the record's ID by its unique event number, because nothing is inserted if an
     * identical record already exists. */
    *record_id = 0;
    TRY(search_by_event(db, item.source, item.event_number, capture_record_id, record_id));
    return *record_id == 0 ? GZ_MALFORMED : GZ_OK;
}

static enum gz_err read_log_count_and_hash(const struct bank *bank, struct db *db, int64_t id,
                                           struct audit_chain_head *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    DEFER(buf_fini) struct buf             count = {0}, hash = {0};
    uint64_t                               n = 0;
    TRY(record_read_field_value(bank, db, id, "count", &count));
    TRY(record_read_field_value(bank, db, id, "head", &hash));
    TRY(text_to_u64(buf_bytes(&count), INT64_MAX, &n));
    out->lines_n = (int64_t)n;
    return text_from_hex(buf_bytes(&hash), out->hash.b, HASH_SIZE);
}

enum gz_err audit_log_read_recorded_hash(const struct bank *bank, struct db *db, int64_t record_id,
                                         struct recorded_audit_log_hash *out)
{
    DEFER(issued_certificate_fini) struct issued_certificate certificate = {0};
    DEFER(record_fini) struct record                         r = {0};
    const char                                              *why = NULL;
    TRY(record_get_head(db, record_id, &r));
    TRY(read_log_count_and_hash(bank, db, record_id, &out->head));
    const enum gz_err e = issue_certificate(
        bank, db, bytes_str(r.uuid), &(struct certificate_choice){.all = true}, &certificate, &why);
    memcpy(out->uuid, r.uuid, sizeof out->uuid);
    out->at = (struct time){r.received_ms / 1000, 0};
    out->is_published = e == GZ_OK;
    return e == GZ_BUSY ? GZ_OK : e;
}
