#include "app/litigation/suit/apply_record_corrections.h"

#include <stdio.h>
#include <string.h>

#include "app/litigation/suit/suit_to_record_field_map.h"
#include "app/loan/party_classification.h"
#include "app/record/collected_data_correction.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "litigation/lenient_text_compare.h"

static bool defendant_has_id_number(const json_t *defendant, const char *id_field,
                                    struct bytes number)
{
    const char *own = json_string_value(json_path_get(defendant, id_field));
    return own != NULL && bytes_eq(bytes_str(own), number);
}

static bool is_record_of_defendant(const struct loan_facts *f, const struct voucher_record *r,
                                   const json_t *defendant)
{
    if (!record_is_current_and_of_kind(f, r, "loan.party")) return false;
    const struct bytes number = party_id_or_credit_code(f, r);
    return defendant_has_id_number(defendant, "credit_code", number) ||
           defendant_has_id_number(defendant, "id_number", number);
}

/* Whether staff edited this field of the suit, or its parent object, after the correction numbered
 * `correction_seq`. `edit_seqs` maps each edited field's JSON pointer to the edit's sequence
 * number. */
static bool is_field_edited_after_correction(const json_t *edit_seqs, const char *json_pointer,
                                             uint64_t correction_seq)
{
    const json_t *own = json_object_get(edit_seqs, json_pointer);
    const json_t *group = json_object_getn(edit_seqs, json_pointer,
                                           (size_t)(strrchr(json_pointer, '/') - json_pointer));
    return (own != NULL && (uint64_t)json_integer_value(own) >= correction_seq) ||
           (group != NULL && (uint64_t)json_integer_value(group) >= correction_seq);
}

/* --- applying corrections of the contract and party records ----------------------------------- */

static enum gz_err reapply_contract_corrections(const struct loan_facts *f, const json_t *recorded,
                                                const json_t *edit_seqs, json_t *contract)
{
    const struct voucher_record *r = loan_first_contract(f);
    for (size_t i = 0; i < CONTRACT_ORIGINS; i++) {
        const struct suit_field_source_in_record *o = &contract_origins[i];
        json_t                                   *value = json_path_get(recorded, o->suit_path);
        const struct voucher_record              *by =
            value == NULL ? NULL : loan_field_value_and_its_correction(f, r, o->record_field).by;
        char at[64];
        (void)snprintf(at, sizeof at, "/contract/%s", o->suit_path);
        if (by != NULL && !is_field_edited_after_correction(edit_seqs, at, by->seq))
            TRY(json_path_set(contract, o->suit_path, json_incref(value)));
    }
    return GZ_OK;
}

/* Returns the field's latest value among the defendant's party records. The result's `by` points to
 * the correction from which the value comes, if any. */
static struct voucher_text latest_recorded_defendant_value(const struct loan_facts *f,
                                                           const json_t            *defendant,
                                                           const char              *field)
{
    struct voucher_text last = {0};
    uint64_t            last_seq = 0;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!is_record_of_defendant(f, r, defendant)) continue;
        const struct voucher_text value = loan_field_value_and_its_correction(f, r, field);
        const uint64_t            seq = value.by != NULL ? value.by->seq : r->seq;
        if (value.text.n == 0 || seq < last_seq) continue;
        last = value;
        last_seq = seq;
    }
    return last;
}

/* Applies the corrections of a defendant's records to that defendant in the suit. A sole trader's
 * home address is left alone, because the recorded address is the shop's. */
static enum gz_err reapply_defendant_corrections(const struct loan_facts *f, const json_t *recorded,
                                                 const json_t *edit_seqs, size_t index,
                                                 json_t *defendant)
{
    for (size_t i = 0; i < PARTY_ORIGINS; i++) {
        const struct suit_field_source_in_record *o = &party_origins[i];
        if (json_path_get(recorded, o->suit_path) == NULL ||
            strcmp(o->suit_path, "operator/address") == 0)
            continue;
        const struct voucher_text value =
            latest_recorded_defendant_value(f, recorded, o->record_field);
        char at[64];
        (void)snprintf(at, sizeof at, "/defendants/%zu/%s", index, o->suit_path);
        if (value.by != NULL && !is_field_edited_after_correction(edit_seqs, at, value.by->seq))
            TRY(json_path_set(defendant, o->suit_path, json_of_bytes(value.text)));
    }
    return GZ_OK;
}

static bool is_same_id_number(const void *ctx, struct bytes value)
{
    return id_numbers_match(*(const struct bytes *)ctx, value);
}

bool defendant_had_id_before_correction(const struct loan_facts *f, const json_t *defendant,
                                        const char *id_field, struct bytes number)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            defendant_has_id_number(defendant, id_field, loan_field_value(f, r, id_field)) &&
            loan_corrected_field_ever_passed_test(f, r, id_field, is_same_id_number, &number))
            return true;
    }
    return false;
}

/* --- applying corrections of data collected by RPA robots ------------------------------------- */

static bool corrects_robot_collected_data(const struct loan_facts     *f,
                                          const struct voucher_record *correction)
{
    if (correction->corrected_name.n == 0) return false;
    const struct voucher_record *corrected = voucher_corrected_record(&f->rows, correction);
    return corrected != NULL && bytes_eq(corrected->kind, BYTES_LIT(COLLECTION_KIND));
}

static bool defendant_has_or_had_id(const struct loan_facts *f, const json_t *defendant,
                                    const char *id_number)
{
    static const char *const numbers[] = {"credit_code", "id_number"};
    for (size_t i = 0; i < COUNT_OF(numbers); i++)
        if (defendant_has_id_number(defendant, numbers[i], bytes_str(id_number)) ||
            defendant_had_id_before_correction(f, defendant, numbers[i], bytes_str(id_number)))
            return true;
    return false;
}

static enum gz_err add_provenance_of_corrected_robot_value(const struct loan_facts     *f,
                                                           const struct voucher_record *correction,
                                                           const json_t *collected_pages,
                                                           const json_t *defendants,
                                                           json_t       *sources)
{
    DEFER(collected_data_correction_fini) struct collected_data_correction read = {0};
    char               hint[INTAKE_HINT_SIZE], at[64];
    const struct bytes text = voucher_recorded(correction, BYTES_LIT("value"));
    if (collected_data_parse_correction(collected_pages, correction->corrected_name, text, &read,
                                        hint) != GZ_OK)
        return GZ_OK; /* the collected data no longer includes the corrected person */
    for (size_t i = 0; i < json_array_size(defendants); i++) {
        if (!defendant_has_or_had_id(f, json_array_get(defendants, i), read.party_id_number))
            continue;
        (void)snprintf(at, sizeof at, "/defendants/%zu/%s", i, read.json_path);
        json_t *source = JSON_OBJECT_OF(
            PUT("label", read.label), PUT("value", text), PUT("member", json_incref(read.value)),
            PUT("seq", correction->seq), PUT("record", correction->kind_label),
            PUT("system", loan_field_value(f, correction, "source_system")),
            PUT("at", loan_field_value(f, correction, "occurred_at")), PUT("id", correction->id));
        return json_put(sources, at, source);
    }
    return GZ_OK;
}

/* Adds an entry to `sources` for each corrected value that an RPA robot originally collected, to
 * show where the value came from. An entry's temporary fields are "member" (the value as the suit
 * words it) and "seq" (the correction's sequence number). */
static enum gz_err add_provenance_of_corrected_robot_data(const struct loan_facts *f,
                                                          const json_t            *collected,
                                                          const json_t *suit, json_t *sources)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (corrects_robot_collected_data(f, &f->rows.records[i]))
            TRY(add_provenance_of_corrected_robot_value(
                f, &f->rows.records[i], json_object_get(collected, "cards"),
                json_object_get(suit, "defendants"), sources));
    return GZ_OK;
}

enum gz_err suit_add_provenance_of_corrected_values(const struct loan_facts *f,
                                                    const json_t *robot_data, const json_t *suit,
                                                    json_t *provenance)
{
    DEFER(json_unref) json_t *all = json_object();
    const char               *at;
    json_t                   *source;
    TRY(add_provenance_of_corrected_robot_data(f, robot_data, suit, all));
    json_object_foreach(all, at, source) {
        const bool is_in_suit =
            json_equal(json_path_get(suit, at + 1), json_object_get(source, "member"));
        json_object_del(source, "member");
        json_object_del(source, "seq");
        if (is_in_suit && json_object_set(provenance, at, source) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* --- reapplying all corrections to a suit ----------------------------------------------------- */

enum gz_err suit_reapply_record_corrections(const struct loan_facts *f, const json_t *recorded,
                                            const json_t *collected, const json_t *edit_seqs,
                                            json_t *suit)
{
    DEFER(json_unref) json_t *brought = json_object();
    const json_t             *defendants = json_object_get(recorded, "defendants");
    const char               *at;
    json_t                   *source;
    TRY(reapply_contract_corrections(f, json_object_get(recorded, "contract"), edit_seqs,
                                     json_object_get(suit, "contract")));
    for (size_t i = 0; i < json_array_size(defendants); i++)
        TRY(reapply_defendant_corrections(f, json_array_get(defendants, i), edit_seqs, i,
                                          json_array_get(json_object_get(suit, "defendants"), i)));
    TRY(add_provenance_of_corrected_robot_data(f, collected, recorded, brought));
    json_object_foreach(brought, at, source) {
        const uint64_t seq = (uint64_t)json_member_int(source, "seq");
        if (!is_field_edited_after_correction(edit_seqs, at, seq))
            TRY(json_path_set(suit, at + 1, json_incref(json_object_get(source, "member"))));
    }
    return GZ_OK;
}
