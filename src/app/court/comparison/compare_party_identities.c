/* Compares the defendants with the business licences, identity cards and contract in the
 * evidence. */
#include <stdio.h>
#include <string.h>

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/defendant_details_in_complaint.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/filing/filing_review_checklist.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

enum { NAME_SIZE = 64, PAIR_SIZE = 1024 };

static bool matches_party_id_number(struct bytes number, const json_t *party)
{
    return number.n > 0 && id_numbers_match(number, bytes_str(json_member_str(party, "id_number")));
}

static bool matches_party_name(struct bytes name, const json_t *party)
{
    return name.n > 0 &&
           texts_compare_leniently(bytes_str(json_member_str(party, "name")), name) == TEXTS_SAME;
}

static struct bytes format_name_and_number(struct bytes name, struct bytes number,
                                           char out[PAIR_SIZE])
{
    (void)snprintf(out, PAIR_SIZE, "%.*s %.*s", (int)name.n, name.n ? (const char *)name.p : "",
                   (int)number.n, number.n ? (const char *)number.p : "");
    return bytes_str(out);
}

static struct bytes format_party_identity(const json_t *party, char out[PAIR_SIZE])
{
    return format_name_and_number(bytes_str(json_member_str(party, "name")),
                                  bytes_str(json_member_str(party, "id_number")), out);
}

/* --- comparing the defendants with their business licences and identity cards ----------------- */

/* The name and number that were read from a business licence or identity card itself. The bank's
 * own note of whose document it is proves nothing, and is ignored. */
struct identity_document_values {
    const struct voucher_record *record;
    struct bytes                 name, number;
    bool                         is_of_firm;
};

static bool read_identity_document(const struct bank_records_proved_by_evidence *p,
                                   size_t record_index, struct identity_document_values *out)
{
    const struct voucher_record *r = &p->records[record_index];
    if (!proved_record_is_current_and_of_kind(p, r, "image.recognition") &&
        !proved_record_is_current_and_of_kind(p, r, "case.scan"))
        return false;
    const bool is_of_firm =
        bytes_eq(proved_record_field(p, r, "image_kind"), BYTES_LIT("营业执照"));
    *out = (struct identity_document_values){
        r, proved_record_field(p, r, "read.name"),
        proved_record_field(p, r, is_of_firm ? "read.credit_code" : "read.id_number"), is_of_firm};
    return out->name.n > 0 && out->number.n > 0;
}

static bool id_document_matches_any_party(const struct complaint_comparison_context *c,
                                          const struct identity_document_values     *document)
{
    JSON_EACH(party, json_object_get(c->filing_json, "participants"))
        if (matches_party_id_number(document->number, party)) return true;
    return false;
}

/* Returns the identity document in the evidence that most likely belongs to the party. One with his
 * number is best, then one with his name, then one that fits no other party. *score rates the
 * match; 0: none was found. */
static struct identity_document_values find_party_identity_document(
    const struct complaint_comparison_context *c, const json_t *party, int *score)
{
    struct identity_document_values best = {0}, paper;
    *score = 0;
    for (size_t i = 0; i < c->evidence->rows.records_n; i++) {
        if (!read_identity_document(c->evidence, i, &paper)) continue;
        if (paper.is_of_firm == json_member_is(party, "type", "person")) continue;
        const int own = 4 * matches_party_id_number(paper.number, party) +
                        2 * matches_party_name(paper.name, party) +
                        !id_document_matches_any_party(c, &paper);
        if (own <= *score) continue;
        *score = own;
        best = paper;
    }
    return best;
}

/* Compares a defendant's name and number with the identity document in the evidence. A business
 * licence that matches no party is reported as a mismatch. An identity card that matches no party
 * is only flagged for review, since it may belong to a sole trader's owner. */
static enum gz_err compare_party_with_id_document(const struct complaint_comparison_context *c,
                                                  const json_t *party, size_t party_index,
                                                  const char *label)
{
    char check_label[2 * NAME_SIZE], place[NAME_SIZE], filed[PAIR_SIZE], proved[PAIR_SIZE];
    int  fit;
    const struct identity_document_values paper = find_party_identity_document(c, party, &fit);
    struct complaint_field_comparison     row = {.label = check_label,
                                                 .json_pointer = place,
                                                 .reason = "defendant_unclear",
                                                 .message = "未读取到该当事人的证件，未核对",
                                                 .is_routine = true};
    (void)snprintf(check_label, sizeof check_label, "名称、号码（%s）", label);
    (void)snprintf(place, sizeof place, "/participants/%zu/name", party_index);
    if (paper.record == NULL) return comparison_append_check(c, &row);
    const bool is_number = matches_party_id_number(paper.number, party);
    const bool is_rare = texts_compare_leniently(bytes_str(json_member_str(party, "name")),
                                                 paper.name) == TEXTS_SAME_BUT_RARE_CHARS;
    row.message = NULL;
    row.result = is_number && matches_party_name(paper.name, party)          ? COMPARISON_MATCHES
                 : (is_number && is_rare) || (fit == 1 && !paper.is_of_firm) ? COMPARISON_DOUBTFUL
                                                                             : COMPARISON_DIFFERS;
    row.filed = format_party_identity(party, filed);
    row.proved = format_name_and_number(paper.name, paper.number, proved);
    row.record = paper.record;
    row.source_label = paper.is_of_firm ? "营业执照" : "身份证件";
    return comparison_append_check(c, &row);
}

/* --- comparing the parties with the contract -------------------------------------------------- */

/* Returns the borrower's identity number from the contract, or the credit code if the borrower is a
 * firm. In a firm's contract the identity number is only the signer's. */
static struct bytes borrower_id_in_contract(const struct complaint_comparison_context *c,
                                            const json_t                              *party)
{
    const bool is_person = json_member_is(party, "type", "person");
    return proved_record_field(c->evidence, c->contract,
                               is_person ? "borrower.id_number" : "borrower.credit_code");
}

/* Returns the index of the defendant who is the borrower: the one with the borrower's name and
 * identity number, else with the name only, else the first defendant. */
static size_t find_borrower(const struct complaint_comparison_context *c, const json_t *parties,
                            struct bytes name)
{
    size_t        i, best = json_array_size(parties);
    int           best_fit = -1;
    const json_t *party;
    json_array_foreach(parties, i, party) {
        if (!json_member_is(party, "role", "defendant")) continue;
        const int fit = matches_party_name(name, party)
                            ? 1 + matches_party_id_number(borrower_id_in_contract(c, party), party)
                            : 0;
        if (fit <= best_fit) continue;
        best_fit = fit;
        best = i;
    }
    return best;
}

static enum gz_err compare_borrower(const struct complaint_comparison_context *c)
{
    const json_t      *parties = json_object_get(c->filing_json, "participants");
    const struct bytes name = proved_record_field(c->evidence, c->contract, "borrower.name");
    const size_t       at = find_borrower(c, parties, name);
    const json_t      *party = json_array_get(parties, at);
    const struct bytes number = borrower_id_in_contract(c, party);
    char               place[NAME_SIZE], filed[PAIR_SIZE], proved[PAIR_SIZE];
    struct complaint_field_comparison row = {
        .label = "借款人是否列为被告", .json_pointer = place, .reason = "defendant_unclear"};
    (void)snprintf(place, sizeof place, "/participants/%zu/name", at);
    if (name.n == 0 || (number.n == 0 && matches_party_name(name, party)))
        return comparison_append_check(c, &row);
    row.result = matches_party_name(name, party) && matches_party_id_number(number, party)
                     ? COMPARISON_MATCHES
                     : COMPARISON_DIFFERS;
    if (row.result == COMPARISON_DIFFERS)
        row.message = matches_party_id_number(number, party) ? "号码相同，名称与合同不一致"
                                                             : "合同所载借款人未列为被告";
    row.filed = format_party_identity(party, filed);
    row.proved = format_name_and_number(name, number, proved);
    row.record = c->contract;
    return comparison_append_check(c, &row);
}

static bool names_include_party(struct bytes names, const json_t *party)
{
    const struct bytes comma = BYTES_LIT("、");
    for (size_t from = 0, at = 0; at <= names.n; at++) {
        if (at < names.n && !bytes_starts(bytes_slice(names, at, names.n), comma)) continue;
        if (matches_party_name(bytes_slice(names, from, at), party)) return true;
        from = at + comma.n;
    }
    return false;
}

static bool is_pleaded_as_guarantor(const struct complaint_comparison_context *c,
                                    const json_t                              *party)
{
    const char *name;
    json_t     *value;
    json_object_foreach(json_object_get(c->filing_json, "elements"), name, value)
        if (is_field_or_numbered_variant(name, "guarantor") && json_is_string(value) &&
            matches_party_name(bytes_str(json_string_value(value)), party))
            return true;
    return false;
}

/* Says why a defendant is sued who is neither the contract's borrower nor a guarantor. Only the
 * signed papers show that, and the program does not read them. */
static const char *describe_pleaded_ground(const struct complaint_comparison_context *c,
                                           size_t                                     party_index)
{
    const struct filed_suit_defendant_view suit = {.filing_json = c->filing_json,
                                                   .defendant_position = (int)party_index + 1};
    const char                            *role = filed_suit_defendant_role(&suit);
    if (strcmp(role, "borrower") == 0) return "起诉状称其为共同借款人，请查阅借款合同的签名";
    if (filed_suit_defendant_is_heir(&suit)) return "起诉状称其为继承人，请查阅继承的证明";
    if (strcmp(role, "owner") == 0) return "起诉状称其为抵押人或出质人，请查阅担保合同的签名";
    return "未从借款合同中读取到其为借款人或保证人，未核对";
}

/* Compares a guarantor in the complaint with the loan contract. He is flagged as doubtful if the
 * contract names somebody else, but not if it names nobody: the guarantee may be a separate
 * document, which the program does not read. */
static enum gz_err compare_guarantor(const struct complaint_comparison_context *c,
                                     const json_t *party, size_t party_index, const char *label)
{
    const struct bytes names = proved_record_field(c->evidence, c->contract, "guarantor.name");
    const struct bytes borrower = proved_record_field(c->evidence, c->contract, "borrower.name");
    const bool         is_pleaded = is_pleaded_as_guarantor(c, party);
    char               check_label[2 * NAME_SIZE], place[NAME_SIZE];
    struct complaint_field_comparison row = {.label = check_label, .json_pointer = place};
    if (!is_pleaded &&
        (borrower.n == 0 ||
         party_index ==
             find_borrower(c, json_object_get(c->filing_json, "participants"), borrower)))
        return GZ_OK;
    (void)snprintf(check_label, sizeof check_label, "%s（%s）",
                   is_pleaded ? "保证人姓名" : "列为被告的依据", label);
    (void)snprintf(place, sizeof place, "/participants/%zu/name", party_index);
    if (!is_pleaded) row.message = describe_pleaded_ground(c, party_index);
    if (names.n == 0 || (!is_pleaded && !names_include_party(names, party)))
        return comparison_append_check(c, &row);
    row.message = NULL;
    row.result = names_include_party(names, party) ? COMPARISON_MATCHES : COMPARISON_DOUBTFUL;
    row.filed = bytes_str(json_member_str(party, "name"));
    row.proved = names;
    row.record = c->contract;
    return comparison_append_check(c, &row);
}

enum gz_err comparison_check_parties(const struct complaint_comparison_context *c)
{
    const json_t *parties = json_object_get(c->filing_json, "participants"), *party;
    size_t        i, all = 0, n = 0;
    char          label[NAME_SIZE];
    json_array_foreach(parties, i, party) all += json_member_is(party, "role", "defendant");
    json_array_foreach(parties, i, party) {
        if (!json_member_is(party, "role", "defendant")) continue;
        format_party_role_label("被告", ++n, all, label, sizeof label);
        TRY(compare_party_with_id_document(c, party, i, label));
        TRY(compare_guarantor(c, party, i, label));
    }
    return all == 0 ? GZ_OK : compare_borrower(c);
}
