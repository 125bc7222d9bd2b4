/* GET suits/REFERENCE/evidence/N/…: what the bank has handed to the court, as it is. */
#include "api/people/phone_operations.h"
#include "app/litigation/suit/cited_records.h"
#include "app/litigation/draft/evidence_fixing.h"
#include "app/litigation/suit/suit_evidence.h"
#include "app/loan/verify_evidence.h"
#include "app/verify/report_fixing.h"
#include "base/content_type.h"
#include "host/json_member.h"
#include "host/json_ref.h"

bool phone_is_of_another(const struct phone_suit *p, const json_t *item)
{
    static const char *const own[] = {"name", "person.name", "enterprise.name"};
    const struct bytes       kind = json_member_bytes(item, "kind"),
                       about = json_member_bytes(item, "about");
    if (!bytes_eq(kind, BYTES_LIT("identity")) && !bytes_eq(kind, BYTES_LIT("check"))) return false;
    if (p->me.id_number.n == 0) return true; /* he only acts for a firm */
    if (about.n == 0) return json_array_size(json_object_get(p->served.suit, "defendants")) > 1;
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (bytes_eq(about, loan_fact(&p->facts, p->me.party, own[i]))) return false;
    return true;
}

/* The court's word, where its status has one. Else the bank's own, which may warn a defendant but
 * not reassure him: his phone checks the item's own certificate, and not the records beneath. */
json_t *phone_evidence_fixing(const struct phone_view *s, const struct phone_suit *p,
                              const json_t *item)
{
    const json_t                *results = json_object_get(p->served.status, "evidence");
    const struct voucher_record *r = cited_record_of(&p->facts, json_member_bytes(item, "id"));
    struct fixing                own;
    for (size_t i = 0; i < json_array_size(results); i++) {
        const json_t *result = json_array_get(results, i);
        json_t       *found = json_object_get(result, "fixing");
        if (json_is_object(found) &&
            bytes_eq(json_member_bytes(result, "id"), json_member_bytes(item, "id")))
            return json_incref(found);
    }
    if (r == NULL || evidence_fixing(s->bank, &p->facts, r, &own) != GZ_OK) return NULL;
    if (fixing_days(&own) == 0) own.basis.is_checked = false;
    return fixing_json(&own);
}

static enum gz_err read_file(const struct phone_view *s, struct evidence_file file,
                             bool is_certificate, struct http_reply *reply)
{
    DEFER(buf_fini) struct buf original = {0};
    TRY(evidence_file(s->bank, s->db, file.id, file.n, &original));
    if (is_certificate) {
        TRY(evidence_certificate(s->bank, s->db, file, buf_bytes(&original), &reply->body));
        reply->content_type = "application/json";
        return GZ_OK;
    }
    const char *type = content_type_of(buf_bytes(&original));
    reply->content_type = type[0] == 0 ? "application/octet-stream" : type;
    reply->body = original;
    original = (struct buf){0};
    return GZ_OK;
}

enum gz_err phone_get_evidence(const struct phone_view *s, const struct phone_suit *p, size_t n,
                               bool is_certificate, struct page_call *call)
{
    DEFER(json_unref) json_t *items = suit_evidence_all(p->served.suit);
    const json_t             *item = json_array_get(items, n - 1);
    if (n == 0 || item == NULL) return GZ_MISSING;
    if (phone_is_of_another(p, item)) {
        (void)buf_add_str(&call->why, "这是其他人的身份材料，只能到法院查看。");
        return GZ_DENIED;
    }
    TRY(read_file(s, suit_evidence_file(item), is_certificate, call->reply));
    call->reply->status = 200;
    return GZ_OK;
}
