#include "app/people/customer_evidence_upload.h"

#include "app/loan/party_visible_records.h"
#include "app/people/sm2_encrypted_file.h"
#include "app/record/make_record.h"
#include "app/record/pre_transaction_file_staging.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "core/json.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/masked_text.h"
#include "store/evidence/joined_matter.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/customer_evidence_queued_for_court.h"

enum { EVENT_BYTES = 16, DEPOSIT_FIELDS = 7 };
#define NOT_DEPOSITED "这份文件没有留存。请自己保管好原件，并联系贷款的支行。"

enum gz_err customer_evidence_get_court_public_key(struct db *db, struct key *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    DEFER(json_unref) json_t *rules = json_parse(buf_bytes(&feed.court_rules));
    const enum gz_err         e = key_decode(bytes_str(json_member_str(rules, "seal_key")), out);
    return e == GZ_OK && out->purpose == KEY_SEAL ? GZ_OK : GZ_MISSING;
}

bool is_evidence_uploaded_by_customer(const struct loan_facts          *f,
                                      const struct person_role_in_loan *customer,
                                      const struct voucher_record      *r)
{
    return bytes_eq(r->kind, BYTES_LIT(KEPT_KIND)) && party_may_see_record(f, customer, r);
}

struct customer_evidence_record_fields {
    const struct kind  *kind;
    size_t              n;
    struct intake_value values[DEPOSIT_FIELDS];
    struct buf          texts[DEPOSIT_FIELDS]; /* The storage for each value's JSON. */
};

static void customer_evidence_fields_fini(struct customer_evidence_record_fields *item)
{
    for (size_t i = 0; i < DEPOSIT_FIELDS; i++) wiped_buf_fini(&item->texts[i]);
}

static enum gz_err add_evidence_text_field(struct customer_evidence_record_fields *item,
                                           const char *field, struct bytes text)
{
    if (text.n == 0) return GZ_OK;
    struct buf *json = &item->texts[item->n];
    TRY(json_add_string(text, json));
    item->values[item->n++] = (struct intake_value){
        .field = kind_field_named(item->kind, bytes_str(field)), .json = buf_bytes(json)};
    return GZ_OK;
}

static struct bytes contract_number_of(const struct customer_evidence_upload *k)
{
    return voucher_recorded(k->customer->party, BYTES_LIT("contract_no"));
}

static enum gz_err fill_customer_evidence_fields(const struct customer_evidence_upload *k,
                                                 size_t sequence_number,
                                                 struct customer_evidence_record_fields *item)
{
    char at[TIME_TEXT_SIZE], digits[TEXT_U64_SIZE];
    item->kind = catalog_kind(k->bank->catalog, BYTES_LIT(KEPT_KIND));
    TRY(add_evidence_text_field(item, "contract_no", contract_number_of(k)));
    TRY(add_evidence_text_field(item, "holder.id_number", k->customer->id_number));
    TRY(add_evidence_text_field(item, "holder.credit_code",
                                loan_field_value(k->facts, k->customer->party, "credit_code")));
    TRY(add_evidence_text_field(item, "number", bytes_str(text_of_u64(sequence_number, digits))));
    TRY(add_evidence_text_field(item, "title", bytes_str(k->title)));
    TRY(add_evidence_text_field(item, "occurred_at",
                                bytes_str(time_encode(k->now, BEIJING_MINUTES, at))));
    item->values[item->n++] =
        (struct intake_value){.field = kind_field_named(item->kind, BYTES_LIT("file/1")),
                              .file_name = BYTES_LIT("evidence.sealed"),
                              .media_type = "application/octet-stream",
                              .original = k->encrypted_file};
    return GZ_OK;
}

/* Checks that the customer's upload will be stored with the intended loan. The loan is chosen by
 * the contract number in the customer's party record, so a typo there would select another loan. */
static enum gz_err check_upload_goes_to_intended_loan(const struct customer_evidence_upload *k,
                                                      const struct intake_item              *item,
                                                      struct buf                            *why)
{
    struct matter_choice choice;
    struct matter        matter;
    int64_t              loan_id = 0;
    TRY(matter_choose(k->bank, k->db, item, &choice, &matter));
    if (choice.is_stored) TRY(joined_matter_loan(k->db, matter.id, &loan_id));
    return loan_id == k->facts->matter_id ? GZ_OK : refuse(why, GZ_CONFLICT, NOT_DEPOSITED);
}

static enum gz_err store_upload_as_evidence_record(const struct customer_evidence_upload *k,
                                                   const char *event, size_t number,
                                                   struct buf *why)
{
    DEFER(customer_evidence_fields_fini) struct customer_evidence_record_fields kept = {0};
    DEFER(staged_files_fini) struct staged_files                                staged = {0};
    struct intake_answer                                                        answer;
    TRY(fill_customer_evidence_fields(k, number, &kept));
    const struct intake_item               item = {.source = BYTES_LIT("phone"),
                                                   .kind = kept.kind,
                                                   .event_number = bytes_str(event),
                                                   .matter = contract_number_of(k),
                                                   .values_n = kept.n,
                                                   .values = kept.values};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(k->bank->gate);
    TRY(check_upload_goes_to_intended_loan(k, &item, why));
    TRY(staged_files_add_original(&staged, k->bank, k->db, &item, &kept.values[kept.n - 1]));
    DB_BEGIN(k->db);
    TRY(record_make(k->bank, k->db, &item, 0, clock_now(), &answer));
    if (answer.result != INTAKE_ACCEPTED) return refuse(why, GZ_CONFLICT, NOT_DEPOSITED);
    TRY(customer_evidence_queue_for_court(k->db, answer.record.uuid, k->facts->matter_id));
    return staged_files_commit(&staged, k->db);
}

enum gz_err customer_evidence_record_upload(const struct customer_evidence_upload *k,
                                            struct buf                            *why)
{
    const struct hash digest = hash_of(SUITE_GM, k->encrypted_file);
    char              event[2 * EVENT_BYTES + 1];
    struct key        key;
    size_t            count = 0;
    const enum gz_err e = customer_evidence_get_court_public_key(k->db, &key);
    if (e == GZ_MISSING)
        return refuse(why, GZ_CONFLICT, "法院还没有开通这项服务。请自己保管好原件。");
    TRY(e);
    if (k->encrypted_file.n > DEPOSIT_SEALED_MAX ||
        sm2_file_check_header(k->encrypted_file, key.id) != GZ_OK)
        return refuse(why, GZ_MALFORMED, "文件没有锁好，没有留存。请刷新页面再试一次。");
    text_to_hex((struct bytes){digest.b, EVENT_BYTES}, event);
    for (size_t i = 0; i < k->facts->rows.records_n; i++) {
        const struct voucher_record *r = &k->facts->rows.records[i];
        if (!is_evidence_uploaded_by_customer(k->facts, k->customer, r)) continue;
        if (bytes_eq(r->event, bytes_str(event))) return GZ_OK;
        count++;
    }
    if (count >= DEPOSITS_PER_PERSON_MAX)
        return refuse(why, GZ_CONFLICT, "一笔贷款最多留存 50 份。其余的请自己保管好原件。");
    return store_upload_as_evidence_record(k, event, count + 1, why);
}
