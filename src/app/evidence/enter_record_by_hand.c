#include "app/evidence/enter_record_by_hand.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/loan/loan_access_scope.h"
#include "app/record/annotation_target.h"
#include "app/record/correction_target.h"
#include "app/record/make_record.h"
#include "app/record/read_record_field.h"
#include "app/record/pre_transaction_file_staging.h"
#include "app/loan/loan_facts_from_records.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/voucher_rows.h"
#include "host/disk_room.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/json_item.h"
#include "intake/kind_file.h"
#include "intake/typed_cell.h"
#include "store/evidence/search.h"

/* A record that staff are entering by hand. It is built as the JSON that source systems push to the
 * API (intake/json_item.h), and then parsed into `item`. */
struct manual_record_draft {
    json_t                  *json;
    const struct kind       *kind;
    struct bytes             files[ENTERED_FILES_MAX];
    struct buf               text;
    struct json_item_reader *reader;
    struct intake_item       item;
    struct item_disclosures  disclosures;
    const struct manual_loan_record
        *loan_record_input; /* the caller's input to enter_loan_record_by_hand, or NULL */
};

static void manual_record_draft_fini(struct manual_record_draft *entry)
{
    item_disclosures_fini(&entry->disclosures);
    json_item_close(&entry->reader);
    wiped_buf_fini(&entry->text);
    json_decref(entry->json);
}

static enum gz_err set_json_text_field(json_t *object, const char *name, struct bytes text)
{
    json_t *value = json_of_bytes(text);
    return json_object_set_new(object, name, value) == 0 ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err set_manual_record_field(const struct manual_record_draft *entry,
                                           const char *name, struct bytes text)
{
    return set_json_text_field(json_object_get(entry->json, "fields"), name, text);
}

/* Starts a new hand-entered record of this kind. If `idempotency_key` is NULL, a key is generated.
 * `fields` may be NULL. */
static enum gz_err begin_manual_record(const struct manual_record_context *x,
                                       const char *idempotency_key, const char *kind,
                                       const json_t *fields, struct manual_record_draft *out)
{
    char own[ENTRY_ID_SIZE + 1];
    if (idempotency_key == NULL) uuid_v7(x->now, own);
    out->kind = catalog_kind(x->bank->catalog, bytes_str(kind));
    out->json = json_pack("{s:s+, s:s, s:o, s:[]}", "event_number", "PAGE-",
                          idempotency_key == NULL ? own : idempotency_key, "kind", kind, "fields",
                          fields == NULL ? json_object() : json_deep_copy(fields), "files");
    assert(out->kind != NULL); /* Callers only name built-in kinds. */
    return out->json == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- assigning the record to a loan and a source system --------------------------------------- */

static enum gz_err set_source_system_and_contract_no(const struct manual_record_draft *entry,
                                                     struct bytes source, struct bytes contract_no)
{
    TRY(set_json_text_field(entry->json, "source", source));
    TRY(set_json_text_field(entry->json, "matter", contract_no));
    return set_manual_record_field(entry, "contract_no", contract_no);
}

/* Assigns the new record to the same loan as the record `record_id`, by copying that record's
 * contract number. */
static enum gz_err copy_contract_no_from_record(const struct manual_record_context *x,
                                                int64_t record_id, struct bytes source,
                                                const struct manual_record_draft *entry)
{
    DEFER(wiped_buf_fini) struct buf       contract_no = {0};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->bank->gate);
    TRY(record_read_field_value(x->bank, x->db, record_id, "contract_no", &contract_no));
    return set_source_system_and_contract_no(entry, source, buf_bytes(&contract_no));
}

static enum gz_err capture_first_record_id(void *first_id, const struct record *r)
{
    if (*(int64_t *)first_id == 0) *(int64_t *)first_id = r->id;
    return GZ_OK;
}

static enum gz_err capture_ledger_record_id(void *id, const struct record *r)
{
    if (strcmp(r->kind, LEDGER_KIND) == 0) *(int64_t *)id = r->id;
    return GZ_OK;
}

/* Assigns the hand-entered record to this loan. If it has no contract or imported case yet, only a
 * contract may be added, because the loan may have been created by a mistyped number. */
static enum gz_err assign_manual_record_to_loan(const struct manual_record_context *x,
                                                int64_t                             loan_id,
                                                const struct manual_record_draft   *entry)
{
    int64_t     beside = 0;
    enum gz_err e = search_contract(x->db, loan_id, &beside);
    if (e == GZ_MISSING && bytes_eq(entry->kind->name, BYTES_LIT("loan.contract")))
        e = search_by_loan(x->db, loan_id, 0, capture_first_record_id, &beside);
    if (e == GZ_MISSING) TRY(search_by_loan(x->db, loan_id, 0, capture_ledger_record_id, &beside));
    if (beside == 0) TRY(e);
    if (x->permit != NULL)
        TRY(loan_check_user_access_and_audit(x->bank, x->db, x->permit, loan_id));
    return copy_contract_no_from_record(x, beside, BYTES_LIT(ENTERED_SOURCE), entry);
}

/* Gives the new record the same source system and loan as the record `record_id`, which it refers
 * to. The source must match because event numbers are unique only within a source. GZ_CONFLICT: the
 * new record corrects a judgment or an event that affects deadlines, whose old value would stay in
 * effect. */
static enum gz_err inherit_source_system_and_loan(const struct manual_record_context *x,
                                                  struct bytes                        record_id,
                                                  const char                       *reference_field,
                                                  const struct manual_record_draft *entry)
{
    DEFER(record_fini) struct record target = {0};
    struct record_origin             origin;
    TRY(record_get(x->db, record_id, &target));
    if (x->permit != NULL)
        TRY(loan_check_user_access_and_audit(x->bank, x->db, x->permit, target.matter_id));
    if (strcmp(reference_field, "corrects") == 0 &&
        (strcmp(target.kind, ENTERED_KIND) == 0 || strcmp(target.kind, JUDGMENT_KIND) == 0))
        return GZ_CONFLICT;
    TRY(search_origin(x->db, &target, &origin));
    if (reference_field[0] != 0)
        TRY(set_manual_record_field(entry, reference_field, bytes_str(origin.number)));
    return copy_contract_no_from_record(x, target.id, bytes_str(origin.source), entry);
}

static enum gz_err explain_loan_assignment_error(enum gz_err e, struct buf *why)
{
    if (e == GZ_CONFLICT)
        return refuse(why, e,
                      "在此更正不会同步变更期限：请在该笔贷款的“期限”中更正或撤销；判项、"
                      "执行款在案件的“案件动态”中更正");
    if (e != GZ_MISSING) return e;
    return refuse(why, e, "该合同或记录不存在，或属于其他支行：请核对编号");
}

/* --- setting the record's values and files ---------------------------------------------------- */

/* Normalises a typed value. An unparsable value is left unchanged, and validation reports it
 * later. */
static enum gz_err normalise_typed_value(const struct kind_field *f, json_t *value)
{
    DEFER(wiped_buf_fini) struct buf room = {0}, moment = {0};
    struct conversion                conversion = {.trim = true};
    struct bytes                     text = json_string_bytes(value);
    enum cell_defect                 defect;
    struct date                      day;
    if (text.n == 0) return GZ_OK;
    if (f->type == FIELD_TIME && date_decode(text, &day) == GZ_OK) {
        TRY(buf_addf(&moment, "%s 00:00:00", json_string_value(value)));
        text = buf_bytes(&moment);
    }
    TRY(buf_reserve(&room, 4 * text.n + CONVERSION_ROOM));
    struct arena arena = {.p = room.p, .cap = room.cap};
    typed_cell_enable_lenient_parsing(f, &conversion);
    TRY(conversion_apply(&conversion, text, &arena, &text, &defect));
    if (defect != CELL_NONE) return GZ_OK;
    const int failed = json_string_setn(value, text.n == 0 ? "" : (const char *)text.p, text.n);
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}

/* If the user typed only a date into a date-and-time field, moves the value to the corresponding
 * date-only field, provided that the record has one. */
static enum gz_err move_date_only_value_to_date_field(const struct manual_record_draft *entry,
                                                      const char                       *time_field)
{
    json_t      *fields = json_object_get(entry->json, "fields");
    const char  *day_field = voucher_day_field(bytes_str(time_field));
    const size_t at = kind_find(entry->kind, bytes_str(day_field));
    struct date  day;
    if (at == entry->kind->fields_n) return GZ_OK;
    DEFER(json_unref) json_t *typed = json_copy(json_object_get(fields, time_field));
    if (!json_is_string(typed) || strchr(json_string_value(typed), ':') != NULL) return GZ_OK;
    TRY(normalise_typed_value(&entry->kind->fields[at], typed));
    if (date_decode(bytes_str(json_string_value(typed)), &day) != GZ_OK) return GZ_OK;
    (void)json_object_del(fields, time_field);
    return json_object_set(fields, day_field, typed) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err normalise_typed_fields(const struct manual_record_draft *entry)
{
    const char *name;
    json_t     *value;
    TRY(move_date_only_value_to_date_field(entry, "occurred_at"));
    TRY(move_date_only_value_to_date_field(entry, "delivered_at"));
    json_object_foreach(json_object_get(entry->json, "fields"), name, value) {
        const size_t at = kind_find(entry->kind, bytes_str(name));
        if (at < entry->kind->fields_n) TRY(normalise_typed_value(&entry->kind->fields[at], value));
    }
    return GZ_OK;
}

/* Names the file after its field, because the user's own file name may identify a person. */
static enum gz_err attach_file_to_manual_record(struct manual_record_draft *entry,
                                                size_t file_index, struct bytes content,
                                                struct buf *why)
{
    const char *type = content_type_of(content);
    char        field[sizeof "file/1"];
    if (content.n == 0) return GZ_OK;
    (void)snprintf(field, sizeof field, "file/%c", (char)('1' + file_index));
    const size_t at = kind_find(entry->kind, bytes_str(field));
    if (at == entry->kind->fields_n) return refuse(why, GZ_MALFORMED, "该类记录不附文件");
    if (type[0] == 0)
        return refuse(why, GZ_MALFORMED, "文件须为 PDF、JPG 或 PNG：请另存或扫描后重新上传");
    const struct bytes label = entry->kind->fields[at].label;
    json_t *file = json_pack("{s:s, s:s%++, s:s}", "field", field, "name", label.p, label.n, ".",
                             strchr(type, '/') + 1, "part", field);
    entry->files[file_index] = content;
    return json_append(json_object_get(entry->json, "files"), file);
}

static bool find_attached_file(void *ctx, struct bytes field, struct json_item_part *out)
{
    const struct manual_record_draft *entry = ctx;
    const struct bytes                content = entry->files[field.p[field.n - 1] - '1'];
    *out = (struct json_item_part){.content = content, .size = content.n};
    return true;
}

/* Sets the fields that say that the record was entered by hand and by whom, overriding any input.
 * The event time defaults to now. */
static enum gz_err mark_as_entered_by_hand(const struct manual_record_context *x,
                                           const struct manual_record_draft   *entry)
{
    const bool is_own =
        entry->loan_record_input != NULL && entry->loan_record_input->is_by_customer;
    const char *const facts[][2] = {{"source_system", is_own ? "手机银行" : ENTERED_SYSTEM},
                                    {"gen_mechanism", "人工"},
                                    {"collected_by", is_own ? "客户本人" : x->who->name}};
    char              now[TIME_TEXT_SIZE];
    for (size_t i = 0; i < COUNT_OF(facts); i++)
        if (kind_find(entry->kind, bytes_str(facts[i][0])) < entry->kind->fields_n)
            TRY(set_manual_record_field(entry, facts[i][0], bytes_str(facts[i][1])));
    const json_t *fields = json_object_get(entry->json, "fields");
    if (json_object_get(fields, "occurred_at") != NULL ||
        json_object_get(fields, "occurred_on") != NULL)
        return GZ_OK;
    return set_manual_record_field(entry, "occurred_at",
                                   bytes_str(time_encode(x->now, BEIJING_MINUTES, now)));
}

/* Appends validation errors or warnings as one line in the form
 * "label：message；label：message". */
static enum gz_err append_validation_messages(const struct kind          *kind,
                                              const struct intake_defect *list, size_t n,
                                              struct buf *out)
{
    for (size_t i = 0; i < n; i++) {
        const size_t at = kind_find(kind, list[i].field);
        if (i > 0) TRY(buf_add_str(out, "；"));
        if (at < kind->fields_n) {
            TRY(buf_add(out, kind->fields[at].label));
            TRY(buf_add_str(out, "："));
        }
        TRY(buf_add_str(out, list[i].hint));
    }
    return GZ_OK;
}

static enum gz_err parse_and_validate_manual_record(const struct manual_record_context *x,
                                                    struct manual_record_draft         *entry,
                                                    struct buf                         *why)
{
    const struct json_item_parts parts = {entry, find_attached_file, NULL};
    TRY(mark_as_entered_by_hand(x, entry));
    const size_t n = json_dumpb(entry->json, NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(&entry->text, n));
    entry->text.n = json_dumpb(entry->json, (char *)entry->text.p, n, JSON_COMPACT);
    TRY(json_item_open(x->bank->catalog, &entry->reader));
    TRY(json_item_read(entry->reader, buf_bytes(&entry->text), 0, x->now, &parts, &entry->item));
    entry->item.is_typed = true;
    TRY(append_validation_messages(entry->kind, entry->item.defects, entry->item.defects_n, why));
    return entry->item.defects_n > 0 ? GZ_MALFORMED : GZ_OK;
}

/* --- storing the entered records -------------------------------------------------------------- */

/* Does a new record's slow work before the transaction: stores its files, and prepares its values
 * for hashing, which includes verifying a PDF's signatures. */
static enum gz_err stage_record_files_before_transaction(const struct manual_record_context *x,
                                                         struct manual_record_draft         *entry,
                                                         struct staged_files                *staged)
{
    struct intake_item *item = &entry->item;
    if (json_array_size(json_object_get(entry->json, "files")) == 0) return GZ_OK;
    for (struct intake_value *v = item->values; v < item->values + item->values_n; v++)
        if (v->field->type == FIELD_FILE)
            TRY(staged_files_add_original(staged, x->bank, x->db, item, v));
    return item_disclosures_make(x->bank, item, x->now, &entry->disclosures);
}

static enum gz_err store_manual_record(const struct manual_record_context *x,
                                       struct manual_record_draft *entry, struct intake_answer *out,
                                       struct buf *why)
{
    DEFER(matter_session_fini) struct matter_session matter = {0};
    const struct record_help help = {.made = &entry->disclosures, .matter = &matter};
    TRY(record_make_of(x->bank, x->db, &entry->item, &help, 0, x->now, out));
    TRY(matter_session_keep(x->db, &matter));
    if (out->result == INTAKE_ACCEPTED) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  out->result == INTAKE_REFUSED ? out->hint : "该记录刚才已登记，无需再次提交");
}

/* Stores all n hand-entered records, or none. `id` receives the first record's evidence number, and
 * *why receives that record's warnings. */
static enum gz_err store_manual_records(const struct manual_record_context *x,
                                        struct manual_record_draft *entry, size_t n,
                                        char id[ENTRY_ID_SIZE + 1], struct buf *why)
{
    struct intake_answer answer, other;
    if (!witness_clock_is_trusted(x->bank->clock))
        return refuse(why, GZ_BUSY, "本机时钟尚未核对，暂无法登记：请稍后重试");
    if (!disk_has_room()) return refuse(why, GZ_BUSY, DISK_IS_FULL);
    for (size_t i = 0; i < n; i++) TRY(parse_and_validate_manual_record(x, &entry[i], why));
    DEFER(key_gate_leave) struct key_gate       *gate = key_gate_enter(x->bank->gate);
    DEFER(staged_files_fini) struct staged_files staged = {0};
    for (size_t i = 0; i < n; i++)
        TRY(stage_record_files_before_transaction(x, &entry[i], &staged));
    DB_BEGIN(x->db);
    TRY(store_manual_record(x, entry, &answer, why));
    for (size_t i = 1; i < n; i++) TRY(store_manual_record(x, &entry[i], &other, why));
    if (entry->loan_record_input != NULL && entry->loan_record_input->on_record != NULL)
        TRY(entry->loan_record_input->on_record(entry->loan_record_input->ctx, answer.record.uuid));
    TRY(staged_files_commit(&staged, x->db));
    memcpy(id, answer.record.uuid, ENTRY_ID_SIZE + 1);
    return append_validation_messages(entry->kind, entry->item.notices, entry->item.notices_n, why);
}

struct manual_record_drafts {
    struct manual_record_draft *all;
    size_t                      n;
};

static void manual_record_drafts_fini(struct manual_record_drafts *items)
{
    for (size_t i = 0; items->all != NULL && i < items->n; i++)
        manual_record_draft_fini(&items->all[i]);
    free(items->all);
}

static struct manual_record_drafts manual_record_drafts_new(size_t n)
{
    return (struct manual_record_drafts){calloc(n, sizeof(struct manual_record_draft)), n};
}

static enum gz_err build_correction_proof_record(const struct manual_record_context *x,
                                                 const struct entered_correction    *c,
                                                 const json_t                       *correction,
                                                 struct manual_record_draft *out, struct buf *why)
{
    TRY(begin_manual_record(x, NULL, ANNOTATION_KIND, NULL, out));
    TRY(set_source_system_and_contract_no(out, json_member_bytes(correction, "source"),
                                          json_member_bytes(correction, "matter")));
    TRY(set_manual_record_field(out, ANNOTATION_FIELD,
                                json_member_bytes(correction, "event_number")));
    TRY(set_manual_record_field(out, "reason", BYTES_LIT("来源说明")));
    TRY(set_manual_record_field(out, "note", c->reason));
    return attach_file_to_manual_record(out, 0, c->proof, why);
}

static enum gz_err build_correction_record(const struct manual_record_context *x,
                                           const struct entered_correction    *c,
                                           struct manual_record_draft *out, struct buf *why)
{
    TRY(begin_manual_record(x, NULL, CORRECTION_KIND, NULL, out));
    TRY(set_manual_record_field(out, "field", c->field));
    TRY(set_manual_record_field(out, "value", c->value));
    TRY(set_manual_record_field(out, "reason", c->reason));
    TRY(normalise_typed_fields(out));
    return explain_loan_assignment_error(
        inherit_source_system_and_loan(x, c->record, "corrects", out), why);
}

enum gz_err enter_correction(const struct manual_record_context *x,
                             const struct entered_correction *c, char id[ENTRY_ID_SIZE + 1],
                             struct buf *why)
{
    DEFER(manual_record_drafts_fini) struct manual_record_drafts items =
        manual_record_drafts_new(c->proof.n > 0 ? 2 : 1);
    if (items.all == NULL) return GZ_MEMORY;
    TRY(build_correction_record(x, c, items.all, why));
    if (c->proof.n > 0)
        TRY(build_correction_proof_record(x, c, items.all[0].json, &items.all[1], why));
    return store_manual_records(x, items.all, items.n, id, why);
}

enum gz_err enter_corrections(const struct manual_record_context *x,
                              const struct entered_correction *list, size_t n,
                              char id[ENTRY_ID_SIZE + 1], struct buf *why)
{
    assert(n > 0);
    DEFER(manual_record_drafts_fini) struct manual_record_drafts items =
        manual_record_drafts_new(n);
    if (items.all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) TRY(build_correction_record(x, &list[i], &items.all[i], why));
    return store_manual_records(x, items.all, n, id, why);
}

static enum gz_err build_manual_loan_record(const struct manual_record_context *x,
                                            const struct manual_loan_record    *a,
                                            struct manual_record_draft *out, struct buf *why)
{
    out->loan_record_input = a;
    TRY(begin_manual_record(x, NULL, a->kind, a->fields, out));
    TRY(normalise_typed_fields(out));
    const char *link = strcmp(a->kind, CORRECTION_KIND) == 0   ? "corrects"
                       : strcmp(a->kind, ANNOTATION_KIND) == 0 ? ANNOTATION_FIELD
                                                               : "";
    TRY(explain_loan_assignment_error(a->about.n > 0
                                          ? inherit_source_system_and_loan(x, a->about, link, out)
                                          : assign_manual_record_to_loan(x, a->loan_id, out),
                                      why));
    for (size_t i = 0; i < ENTERED_FILES_MAX; i++)
        TRY(attach_file_to_manual_record(out, i, a->files[i], why));
    return GZ_OK;
}

enum gz_err enter_loan_record_by_hand(const struct manual_record_context *x,
                                      const struct manual_loan_record    *a,
                                      char id[ENTRY_ID_SIZE + 1], struct buf *why)
{
    size_t n = 1;
    for (const struct manual_loan_record *next = a->next; next != NULL; next = next->next) n++;
    DEFER(manual_record_drafts_fini) struct manual_record_drafts items =
        manual_record_drafts_new(n);
    if (items.all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++, a = a->next)
        TRY(build_manual_loan_record(x, a, &items.all[i], why));
    return store_manual_records(x, items.all, items.n, id, why);
}

enum gz_err enter_correction_or_annotation(const struct manual_record_context *x,
                                           const json_t *entry, json_t **out, struct buf *why)
{
    DEFER(manual_record_draft_fini) struct manual_record_draft entered = {0};
    const char   *key = json_member_str(entry, "key"), *kind = json_member_str(entry, "kind");
    const json_t *fields = json_object_get(entry, "fields");
    const bool    is_note = strcmp(kind, ANNOTATION_KIND) == 0;
    char          id[ENTRY_ID_SIZE + 1];
    if (key[0] == 0 || !json_is_object(fields) || (!is_note && strcmp(kind, CORRECTION_KIND) != 0))
        return refuse(why, GZ_MALFORMED, "须有 key、fields，以及更正或附注的 kind");
    TRY(begin_manual_record(x, key, kind, fields, &entered));
    TRY(normalise_typed_fields(&entered));
    const enum gz_err e = inherit_source_system_and_loan(
        x, json_member_bytes(entry, "about"), is_note ? ANNOTATION_FIELD : "corrects", &entered);
    TRY(explain_loan_assignment_error(e, why));
    TRY(store_manual_records(x, &entered, 1, id, why));
    *out = json_pack("{s:s}", "id", id);
    TRY(*out == NULL ? GZ_MEMORY : set_json_text_field(*out, "notices", buf_bytes(why)));
    why->n = 0;
    return GZ_OK;
}
