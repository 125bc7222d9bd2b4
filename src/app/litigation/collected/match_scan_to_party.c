#include "app/litigation/collected/match_scan_to_party.h"

#include <string.h>

#include "app/loan/confirm_ocr_from_records.h"
#include "app/loan/loan_paper.h"
#include "app/loan/split_scan_into_documents.h"
#include "document/read_fields.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

#define AGREES       "通过"
#define DIFFERS      "不通过"
#define NOT_COMPARED "未比对"

const char *scan_ocr_field_text(const json_t *ocr_result, const char *name)
{
    JSON_EACH(f, json_object_get(ocr_result, "fields")) {
        if (strcmp(json_string_value(json_object_get(f, "name")), name) == 0)
            return json_string_value(json_object_get(f, "text"));
    }
    return "";
}

/* Compares texts, ignoring differences in brackets, spaces and middle dots, which vary in print. */
static bool ocr_text_matches_record(struct bytes recorded, struct bytes ocr_text)
{
    return texts_compare_leniently(recorded, ocr_text) == TEXTS_SAME;
}

/* --- finding the document's holder ------------------------------------------------------------ */

/* The identity number and name on a scanned document, by which the party who holds it is looked
 * up. */
struct document_holder_query {
    const struct identity_document_type *document_type;
    struct bytes                         number, name;
};

static const struct voucher_record *find_party_holding_document(
    const struct loan_facts *f, const struct document_holder_query *q, const char **result)
{
    const struct voucher_record *found = NULL;
    *result = DIFFERS;
    for (size_t i = 0; i < f->rows.records_n && q->number.n > 0; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!record_is_current_and_of_kind(f, r, "loan.party") ||
            !bytes_eq(loan_field_value(f, r, q->document_type->party_number_field), q->number))
            continue;
        if (found == NULL) found = r;
        if (!ocr_text_matches_record(scan_expected_id_holder_name(f, r, q->document_type), q->name))
            continue;
        *result = AGREES;
        return r;
    }
    return found;
}

const struct voucher_record *scan_find_document_holder(const struct loan_facts             *f,
                                                       const struct identity_document_type *c,
                                                       const json_t                        *texts)
{
    const struct document_holder_query q = {
        c, json_member_bytes(texts, c->number_field),
        scan_find_recorded_party_name(f, json_member_bytes(texts, c->name_field))};
    const char                  *result;
    const struct voucher_record *holder = find_party_holding_document(f, &q, &result);
    return strcmp(result, AGREES) == 0 ? holder : NULL;
}

static void match_identity_card_to_party(const struct loan_facts *f, const json_t *ocr_result,
                                         struct scan_subject *s)
{
    const struct document_holder_query q = {&identity_document_types[CARD_PAPER_IDENTITY],
                                            bytes_str(scan_ocr_field_text(ocr_result, "证件号码")),
                                            bytes_str(scan_ocr_field_text(ocr_result, "姓名"))};
    const struct voucher_record *holder = find_party_holding_document(f, &q, &s->match_result);
    if (holder == NULL) return;
    s->name = scan_expected_id_holder_name(f, holder, q.document_type);
    s->id_number = loan_field_value(f, holder, "id_number");
    s->credit_code = (struct bytes){0};
}

/* Finds which of the loan's parties holds a scanned business licence. Stores that firm's credit
 * code in *s, and also the person named in the firm's record, if any. */
static void match_licence_to_party(const struct loan_facts *f, const json_t *ocr_result,
                                   struct scan_subject *s)
{
    const struct document_holder_query q = {&identity_document_types[CARD_PAPER_LICENCE],
                                            bytes_str(scan_ocr_field_text(ocr_result, "信用代码")),
                                            bytes_str(scan_ocr_field_text(ocr_result, "名称"))};
    const struct voucher_record *holder = find_party_holding_document(f, &q, &s->match_result);
    const bool is_borrowers = q.number.n > 0 && bytes_eq(q.number, s->credit_code);
    if (holder == NULL && is_borrowers) s->match_result = AGREES;
    if (holder == NULL || is_borrowers) return;
    const struct bytes number = loan_field_value(f, holder, "id_number");
    s->credit_code = loan_field_value(f, holder, "credit_code");
    if (number.n == 0) return;
    s->name = loan_field_value(f, holder, "name");
    s->id_number = number;
}

/* Returns true if the loan involves a natural person other than the borrower. */
static bool has_persons_besides_borrower(const struct loan_facts *f, struct bytes borrower)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        const struct bytes           number = loan_field_value(f, r, "id_number");
        if (record_is_current_and_of_kind(f, r, "loan.party") && number.n > 0 &&
            !bytes_eq(number, borrower))
            return true;
    }
    return false;
}

/* Returns true if a payment slip or a notice names one of the loan's parties, which ties it to this
 * loan. */
static bool scan_mentions_loan_party(const struct loan_facts *f, const json_t *ocr_result,
                                     struct bytes borrower)
{
    static const char *const fields[] = {"付款人", "收款人", "受送达人"};
    for (size_t i = 0; i < COUNT_OF(fields); i++) {
        const struct bytes name = bytes_str(scan_ocr_field_text(ocr_result, fields[i]));
        if (name.n > 0 && (ocr_text_matches_record(borrower, name) ||
                           scan_find_recorded_party_name(f, name).n > 0))
            return true;
    }
    return false;
}

/* --- handling scanned files that hold several documents --------------------------------------- */

/* Groups the OCR fields by document, since one scanned file may hold several documents. Returns
 * {position in the file: {name: text}}. */
static json_t *group_ocr_fields_by_document(const json_t *ocr_result)
{
    DEFER(json_unref) json_t *texts = json_object();
    JSON_EACH(field, json_object_get(ocr_result, "fields"))
        json_object_set(texts, json_member_str(field, "name"), json_object_get(field, "text"));
    return scan_group_ocr_texts_by_document(texts);
}

static enum gz_err describe_additional_document(const struct loan_facts *f, const char *position,
                                                const json_t *paper, struct buf *out)
{
    const struct identity_document_type *c =
        scan_identity_document_type(RECOGNITION_UNKNOWN, position, paper);
    if (c == NULL) return buf_add_all(out, position, "另有内容，随文件存证，不写入起诉状。");
    const char                  *label = ocr_document_type_chinese_name(c->kind);
    const struct voucher_record *holder = scan_find_document_holder(f, c, paper);
    if (holder == NULL)
        return buf_add_all(out, position, "的", label, "与登记的当事人不符，不写入起诉状。");
    TRY(buf_add_all(out, position, "是"));
    TRY(buf_add(out, loan_field_value(f, holder, "role")));
    /* If the card's holder is the head of a firm, the role (such as borrower) is the firm's and not
     * the holder's. So add 一方 (side), as in "Zhang San of the borrower's side". */
    if (!ocr_text_matches_record(loan_field_value(f, holder, "name"),
                                 scan_expected_id_holder_name(f, holder, c)))
        TRY(buf_add_str(out, "一方"));
    TRY(buf_add(out, scan_expected_id_holder_name(f, holder, c)));
    return buf_add_all(out, "的", label, "。");
}

enum gz_err scan_describe_extra_documents(const struct loan_facts *f, const json_t *ocr_result,
                                          struct buf *out)
{
    DEFER(json_unref) json_t *sheet = group_ocr_fields_by_document(ocr_result);
    const char               *position;
    const json_t             *paper;
    if (sheet == NULL) return GZ_MEMORY;
    json_object_foreach(sheet, position, paper)
        if (*position != 0) TRY(describe_additional_document(f, position, paper, out));
    return GZ_OK;
}

static bool has_document_of_non_party(const struct loan_facts *f, const json_t *ocr_result)
{
    DEFER(json_unref) json_t *sheet = group_ocr_fields_by_document(ocr_result);
    const char               *position;
    const json_t             *paper;
    json_object_foreach(sheet, position, paper) {
        const struct identity_document_type *c =
            scan_identity_document_type(RECOGNITION_UNKNOWN, position, paper);
        if (c != NULL && scan_find_document_holder(f, c, paper) == NULL) return true;
    }
    return false;
}

/* --- finding the person or firm that a scan belongs to ---------------------------------------- */

struct scan_subject scan_match_to_party(const struct loan_facts *f, const json_t *ocr_result)
{
    const struct voucher_record *contract = loan_newest_record_of_kind(f, "loan.contract", 0);
    const char                  *kind = json_string_value(json_object_get(ocr_result, "kind"));
    struct scan_subject          s = {
        .name = loan_field_value(f, contract, "borrower.name"),
        .id_number = loan_field_value(f, contract, "borrower.id_number"),
        .credit_code = loan_field_value(f, contract, "borrower.credit_code"),
        .match_result = NOT_COMPARED,
    };
    const char *number = scan_ocr_field_text(ocr_result, "合同编号"),
               *borrower = scan_ocr_field_text(ocr_result, "借款人");
    const bool names_somebody = strcmp(kind, "receipt") == 0 || strcmp(kind, "delivery") == 0;
    if (strcmp(kind, "id_front") == 0) {
        match_identity_card_to_party(f, ocr_result, &s);
    } else if (strcmp(kind, "licence") == 0) {
        match_licence_to_party(f, ocr_result, &s);
    } else if (strcmp(kind, "id_back") == 0 && has_persons_besides_borrower(f, s.id_number)) {
        s.confirmation_reason = "背面无姓名：确属借款人的方可存证，属于他人的请不予采用";
    } else if (*number != 0) {
        const bool is_its = ocr_text_matches_record(loan_field_value(f, contract, "contract_no"),
                                                    bytes_str(number));
        const bool is_borrower_name =
            *borrower == 0 || ocr_text_matches_record(s.name, bytes_str(borrower));
        s.match_result = is_its && is_borrower_name ? AGREES : DIFFERS;
    }
    if (names_somebody && !scan_mentions_loan_party(f, ocr_result, s.name))
        s.confirmation_reason = "材料中未见该笔贷款的当事人：确属该笔贷款的方可存证";
    if (has_document_of_non_party(f, ocr_result))
        s.confirmation_reason = "文件中另一份证件与登记的当事人不符，请核对";
    if (strcmp(s.match_result, DIFFERS) == 0)
        s.confirmation_reason = "与该笔贷款登记的当事人或编号不一致，请核对";
    return s;
}

bool scan_subject_is_proven(const struct scan_subject *s)
{
    return strcmp(s->match_result, AGREES) == 0;
}

/* --- finding images of the defendants' identity documents ------------------------------------- */

static const struct identity_image_record_field_names {
    const char                          *image_kind, *subject_field, *ocr_field;
    const struct identity_document_type *document_type;
} identity_papers[] = {
    [IMAGE_OF_PERSON] = {"身份证正面", "subject.id_number", "read.id_number",
                         &identity_document_types[CARD_PAPER_IDENTITY]},
    [IMAGE_OF_FIRM] = {"营业执照", "subject.credit_code", "read.credit_code",
                       &identity_document_types[CARD_PAPER_LICENCE]},
};

/* Returns true if the image is of the wanted kind. A passport or permit counts as an identity
 * card. */
static bool is_image_of_kind(struct bytes kind, const char *wanted)
{
    return bytes_eq(kind, bytes_str(wanted)) ||
           (strcmp(wanted, "身份证正面") == 0 && bytes_eq(kind, BYTES_LIT("护照或通行证")));
}

/* Returns true if the scan shows the identity document with this number. Either OCR read the
 * number, or the scan is filed under the number's holder and no mismatch was found. */
static bool image_has_identity_number(const struct loan_facts *f, const struct voucher_record *r,
                                      const struct identity_image_record_field_names *p,
                                      struct bytes                                    number)
{
    return bytes_eq(loan_field_value(f, r, p->ocr_field), number) ||
           (bytes_eq(loan_field_value(f, r, p->subject_field), number) &&
            !bytes_eq(loan_field_value(f, r, "result"), BYTES_LIT(DIFFERS)));
}

/* Returns true if a further document in the scan has this number. For example, a guarantor's
 * identity card may be scanned below the borrower's, or after a licence. */
static bool scan_has_other_id_document_with_number(const struct loan_facts             *f,
                                                   const struct voucher_record         *r,
                                                   const struct identity_document_type *c,
                                                   struct bytes                         number)
{
    const struct bytes ocr_text = loan_field_value(f, r, READ_FIELDS);
    if (ocr_text.n == 0) return false;
    DEFER(json_unref) json_t *texts = ocr_fields_decode(ocr_text),
                             *sheet = scan_group_ocr_texts_by_document(texts);
    const char   *position;
    const json_t *paper;
    json_object_foreach(sheet, position, paper)
        if (*position != 0 &&
            scan_identity_document_type(RECOGNITION_UNKNOWN, position, paper) == c &&
            bytes_eq(json_member_bytes(paper, c->number_field), number))
            return true;
    return false;
}

static const char *const scan_kinds[] = {"image.recognition", "case.scan"};

static bool image_shows_identity_document(const struct loan_facts                        *f,
                                          const struct voucher_record                    *r,
                                          const struct identity_image_record_field_names *p,
                                          struct bytes                                    number)
{
    return (is_image_of_kind(loan_field_value(f, r, "image_kind"), p->image_kind) &&
            image_has_identity_number(f, r, p, number)) ||
           scan_has_other_id_document_with_number(f, r, p->document_type, number);
}

const struct voucher_record *find_identity_image_record(const struct loan_facts          *f,
                                                        enum identity_document_owner_kind owner,
                                                        struct bytes                      number)
{
    const struct identity_image_record_field_names *p = &identity_papers[owner];
    for (size_t k = 0; k < COUNT_OF(scan_kinds) && number.n > 0; k++) {
        for (size_t i = f->rows.records_n; i > 0; i--) {
            const struct voucher_record *r = &f->rows.records[i - 1];
            if (loan_paper_is_current_scan(f, r, scan_kinds[k]) &&
                image_shows_identity_document(f, r, p, number))
                return r;
        }
    }
    return NULL;
}

static bool some_party_lacks_identity_image(const struct loan_facts          *f,
                                            enum identity_document_owner_kind owner)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        const struct bytes           number =
            loan_field_value(f, r, owner == IMAGE_OF_FIRM ? "credit_code" : "id_number");
        if (record_is_current_and_of_kind(f, r, "loan.party") && number.n > 0 &&
            find_identity_image_record(f, owner, number) == NULL)
            return true;
    }
    return false;
}

bool identity_scan_may_be_misread(const struct loan_facts          *f,
                                  enum identity_document_owner_kind owner)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if ((loan_paper_is_current_scan(f, r, scan_kinds[0]) ||
             loan_paper_is_current_scan(f, r, scan_kinds[1])) &&
            is_image_of_kind(loan_field_value(f, r, "image_kind"),
                             identity_papers[owner].image_kind) &&
            bytes_eq(loan_field_value(f, r, "result"), BYTES_LIT(DIFFERS)))
            return some_party_lacks_identity_image(f, owner);
    }
    return false;
}
