#include "app/litigation/collected/load_robot_and_scan_data.h"

#include "app/litigation/collected/record_scan_as_evidence.h"
#include "app/litigation/collected/match_scan_to_party.h"
#include "app/loan/loan_paper.h"
#include "app/loan/split_scan_into_documents.h"
#include "document/read_fields.h"
#include "document/recognition/recognition.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Returns a scan's OCR values as {name: text}. The scan's record stores all values in one field,
 * and some, such as the name and address, again in fields of their own. These separate fields take
 * precedence, because corrections update only them, and in older records the combined field cannot
 * always be split correctly. */
static json_t *scan_ocr_values_json(const struct loan_facts *f, const struct voucher_record *r,
                                    enum ocr_document_type kind)
{
    const char *const own[][2] = {{"read.name", kind == RECOGNITION_LICENCE ? "名称" : "姓名"},
                                  {"read.id_number", "证件号码"},
                                  {"read.credit_code", "信用代码"},
                                  {"read.address", "地址"},
                                  {"read.valid_until", "有效期止"}};
    json_t           *values = ocr_fields_decode(loan_field_value(f, r, READ_FIELDS));
    for (size_t i = 0; i < COUNT_OF(own); i++) {
        const struct bytes text = loan_field_value(f, r, own[i][0]);
        if (text.n > 0) (void)json_object_set_new(values, own[i][1], json_of_bytes(text));
    }
    return values;
}

/* Whether this program created the OCR record while preparing a suit. Other OCR records were made
 * when the loan was granted, so their values may be out of date. Records from older releases lack
 * READ_FIELDS, and are recognised by their algorithm. */
static bool is_ocr_record_made_for_suit(const struct loan_facts *f, const struct voucher_record *r)
{
    return loan_field_value(f, r, READ_FIELDS).n > 0 ||
           bytes_eq(loan_field_value(f, r, "algorithm"), BYTES_LIT(SCAN_ALGORITHM));
}

static enum gz_err add_scanned_document_values(const struct values_read_from_pages_and_scans *c,
                                               const struct loan_facts                       *f,
                                               const struct voucher_record                   *r,
                                               const struct identity_document_type           *kind,
                                               json_t *values)
{
    DEFER(json_unref) json_t *system = json_of_bytes(loan_field_value(f, r, "source_system"));
    DEFER(json_unref) json_t *number = json_incref(json_object_get(values, kind->number_field));
    DEFER(json_unref) json_t *where =
        json_pack("{s:s, s:o, s:i, s:o}", "page", ocr_document_type_chinese_name(kind->kind), "at",
                  json_of_bytes(loan_field_value(f, r, "occurred_at")), "picture", 0, "record",
                  json_of_bytes(r->id));
    if (number == NULL) return GZ_OK;
    return add_values_read_from_page_or_scan(c, collected_item_type_name(kind->page_type),
                                             json_string_value(number), json_string_value(system),
                                             where, json_incref(values));
}

/* Adds a scanned file's OCR values to the loan's collected data. A file may show several documents,
 * such as identity cards; each is added only if it belongs to a party to the loan. The record's
 * "result" covers only the first document, so the others are matched to the parties here. */
static enum gz_err add_scan_to_collected_data(const struct values_read_from_pages_and_scans *c,
                                              const struct loan_facts                       *f,
                                              const struct voucher_record                   *r)
{
    if (!is_ocr_record_made_for_suit(f, r)) return GZ_OK;
    const enum ocr_document_type of_file =
        ocr_document_type_from_name(loan_field_value(f, r, "image_kind"));
    const bool agrees = bytes_eq(loan_field_value(f, r, "result"), BYTES_LIT("通过"));
    DEFER(json_unref) json_t *texts = scan_ocr_values_json(f, r, of_file);
    DEFER(json_unref) json_t *sheet = scan_group_ocr_texts_by_document(texts);
    const char               *place;
    json_t                   *paper;
    if (sheet == NULL) return GZ_MEMORY;
    json_object_foreach(sheet, place, paper) {
        const struct identity_document_type *kind =
            scan_identity_document_type(of_file, place, paper);
        if (kind != NULL &&
            (*place == 0 ? agrees : scan_find_document_holder(f, kind, paper) != NULL))
            TRY(add_scanned_document_values(c, f, r, kind, paper));
    }
    return GZ_OK;
}

enum gz_err scans_add_to_collected_data(const struct suit_term_translations *terms,
                                        const struct loan_facts *f, json_t *value_sets)
{
    static const char *const                      kinds[] = {"image.recognition", "case.scan"};
    DEFER(json_unref) json_t                     *unknown = json_array();
    const struct values_read_from_pages_and_scans c = {terms, value_sets, unknown};
    for (size_t i = 0; i < f->rows.records_n; i++)
        for (size_t k = 0; k < COUNT_OF(kinds); k++)
            if (loan_paper_is_current_scan(f, &f->rows.records[i], kinds[k]))
                TRY(add_scan_to_collected_data(&c, f, &f->rows.records[i]));
    return GZ_OK;
}

enum gz_err loan_collected_data_read(const struct litigation_context *l, const struct loan_facts *f,
                                     json_t **collected)
{
    DEFER(json_unref) json_t *all = NULL;
    DEFER(json_unref) json_t *scans = json_array();
    *collected = NULL;
    TRY(collected_data_load(l->bank, l->db, f->matter_id, &all));
    if (l->terms != NULL) TRY(scans_add_to_collected_data(l->terms, f, scans));
    if (all == NULL && json_array_size(scans) > 0) all = json_pack("{s:[]}", "cards");
    if (json_array_size(scans) > 0) json_array_extend(json_object_get(all, "cards"), scans);
    *collected = all == NULL ? NULL : json_incref(all);
    return GZ_OK;
}
