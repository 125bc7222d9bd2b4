/* GET suits/REFERENCE/evidence/N/… gives a defendant the evidence that the bank filed,
 * unchanged. */
#include "api/people/customer_app_handlers.h"
#include "app/litigation/draft/evidence_cosigning_dates.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/party_named_in_record.h"
#include "app/loan/verify_evidence.h"
#include "app/verify/report_fixing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/personal_document_owner.h"

static bool is_name_of_several_parties(const struct customer_loan_with_suit *p, struct bytes name)
{
    size_t n = 0;
    JSON_EACH(d, json_object_get(p->served.suit, "defendants"))
        n += defendant_matches_name(d, name);
    return n > 1 || loan_has_two_parties_named(&p->facts, name);
}

/* Collects the customer's identity number and names, to recognise their own identity documents
 * among the evidence. Somebody who only acts for a firm has no such documents in the loan. A name
 * that two parties share is left out, because it would be ambiguous. */
static struct document_viewer_identity identity_of_customer(const struct customer_loan_with_suit *p)
{
    static const char *const        fields[] = {"name", "person.name", "enterprise.name"};
    struct document_viewer_identity reader = {.id_number = p->customer.id_number};
    for (size_t i = 0; i < COUNT_OF(fields) && reader.id_number.n > 0 && p->customer.party != NULL;
         i++) {
        const struct bytes name = loan_field_value(&p->facts, p->customer.party, fields[i]);
        if (!is_name_of_several_parties(p, name)) reader.names[i] = name;
    }
    return reader;
}

/* Returns the title of an item in the suit's list of evidence. The result is reliable only for
 * recognising identity documents. */
static struct bytes name_in_evidence_list(const struct customer_loan_with_suit *p,
                                          const json_t                         *item)
{
    const struct bytes called = json_member_bytes(item, "called");
    if (called.n > 0) return called;
    JSON_EACH(d, json_object_get(p->served.suit, "defendants")) {
        if (!defendant_matches_name(d, json_member_bytes(item, "about"))) continue;
        if (json_member_is(item, "kind", "identity") && !json_member_is(d, "kind", "person") &&
            !json_member_is(item, "annex", "operator"))
            return BYTES_LIT("营业执照");
        if (json_member_is(item, "kind", "succession") &&
            json_member_is(json_object_get(d, "stands_for"), "why", "died"))
            return BYTES_LIT("继承人身份材料");
    }
    const bool is_identity =
        json_member_is(item, "kind", "identity") || json_member_is(item, "kind", "check");
    return is_identity ? BYTES_LIT("身份材料") : called;
}

/* Returns whether the loan record `r`, which is part of the evidence `item`, shows the identity
 * document of somebody other than the customer. `item_record` is the item's main record. Both
 * records may be NULL. */
static bool shows_other_persons_id_document(const struct customer_loan_with_suit *p,
                                            const json_t                         *item,
                                            const struct voucher_record          *item_record,
                                            const struct voucher_record          *r)
{
    const struct loan_facts              *f = &p->facts;
    const struct document_viewer_identity reader = identity_of_customer(p);
    struct personal_document_attributes   stated = {.listed_as = name_in_evidence_list(p, item)};
    if (r != NULL)
        stated = (struct personal_document_attributes){r->kind,
                                                       loan_field_value(f, r, "image_kind"),
                                                       loan_field_value(f, item_record, "title"),
                                                       stated.listed_as,
                                                       loan_field_value(f, r, "subject.name"),
                                                       loan_field_value(f, r, "subject.id_number")};
    if (personal_document_owner_of(&stated, &reader) == PERSONAL_OWNER_UNKNOWN) {
        stated.subject_name = json_member_bytes(item, "about");
        if (stated.subject_name.n == 0 && reader.id_number.n > 0)
            return json_array_size(json_object_get(p->served.suit, "defendants")) > 1;
    }
    const enum personal_document_owner owner = personal_document_owner_of(&stated, &reader);
    return owner == PERSONAL_OF_OTHER || owner == PERSONAL_OWNER_UNKNOWN;
}

bool evidence_is_others_id_document(const struct customer_loan_with_suit *p, const json_t *item)
{
    DEFER(cited_records_fini) struct cited_records cited = {0};
    const struct voucher_record                   *paper =
        loan_record_by_evidence_number(&p->facts, json_member_bytes(item, "id"));
    if (paper != NULL && cited_records_find(&p->facts, paper, &cited) != GZ_OK) return true;
    if (cited.n == 0) return shows_other_persons_id_document(p, item, paper, paper);
    for (size_t i = 0; i < cited.n; i++)
        if (!bytes_eq(cited.rows[i]->kind, BYTES_LIT("evidence.correction")) &&
            shows_other_persons_id_document(p, item, paper, cited.rows[i]))
            return true;
    return false;
}

/* Returns the delay between an event and the recording of its evidence on the chain, as determined
 * by the court. If the court has not determined it, the bank's figure is used, but only when
 * unfavourable to the bank: the defendant's phone verifies only the item's certificate, not the
 * records that the item cites. */
json_t *customer_app_evidence_recording_delay_json(const struct customer_app_request    *s,
                                                   const struct customer_loan_with_suit *p,
                                                   const json_t *evidence_item)
{
    const json_t *results = json_object_get(p->served.on_file.status.stored, "evidence");
    const struct voucher_record *r =
        loan_record_by_evidence_number(&p->facts, json_member_bytes(evidence_item, "id"));
    struct fixing own;
    JSON_EACH(result, results) {
        json_t *found = json_object_get(result, "fixing");
        if (json_is_object(found) &&
            bytes_eq(json_member_bytes(result, "id"), json_member_bytes(evidence_item, "id")))
            return json_incref(found);
    }
    if (r == NULL || evidence_event_and_cosigning_dates(s->bank, &p->facts, r, &own) != GZ_OK)
        return NULL;
    if (fixing_days(&own) == 0) own.basis.is_checked = false;
    return recording_delay_to_json(&own);
}

static enum gz_err send_evidence_or_certificate(const struct customer_app_request *s,
                                                const struct loan_facts           *f,
                                                struct evidence_file file, bool is_certificate,
                                                struct http_reply *reply)
{
    DEFER(buf_fini) struct buf original = {0};
    TRY(evidence_read_file(s->bank, s->db, file.record_id, file.file_number, &original));
    if (is_certificate) {
        TRY(evidence_issue_certificate_for_defendants(s->bank, s->db, f, file, buf_bytes(&original),
                                                      &reply->body));
        reply->content_type = "application/json";
        return GZ_OK;
    }
    const char *type = content_type_of(buf_bytes(&original));
    reply->content_type = type[0] == 0 ? "application/octet-stream" : type;
    reply->body = original;
    original = (struct buf){0};
    return GZ_OK;
}

enum gz_err customer_app_send_evidence_item(const struct customer_app_request    *s,
                                            const struct customer_loan_with_suit *p,
                                            size_t item_number, bool is_certificate,
                                            struct page_call *call)
{
    DEFER(json_unref) json_t *items = suit_evidence_list_items(p->served.suit);
    const json_t             *item = json_array_get(items, item_number - 1);
    if (item_number == 0 || item == NULL) return GZ_MISSING;
    if (evidence_is_others_id_document(p, item))
        return refuse(&call->why, GZ_DENIED, "这是其他人的身份材料，只能到法院查看。");
    TRY(send_evidence_or_certificate(s, &p->facts, suit_evidence_item_file(item), is_certificate,
                                     call->reply));
    call->reply->status = 200;
    return GZ_OK;
}
