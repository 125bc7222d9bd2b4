#include "app/litigation/draft/joint_guarantee.h"

#include "app/litigation/draft/scan_binding.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/security_wording.h"

/* Returns the hash of the item's file, or nothing unless it is an imported guarantee. */
static struct bytes hash_of_guarantee(const struct loan_facts         *f,
                                      const struct suit_evidence_item *item)
{
    if (strcmp(item->kind, "guarantee") != 0) return (struct bytes){0};
    return voucher_recorded(loan_record_by_evidence_number(f, item->id), BYTES_LIT("file_sm3"));
}

static struct guarantee_terms find_terms(const struct loan_facts *f, const json_t *defendants,
                                         const struct suit_evidence_item *item,
                                         struct memory_pool              *pool)
{
    const size_t signer =
        defendant_find_index(f, defendants, pool_copy_string(pool, item->subject));
    return loan_obligations_decode_terms(
        json_object_get(json_array_get(defendants, signer), "guarantee"));
}

/* The list of evidence gives an exhibit one title and one kind of liability. */
static bool read_alike(struct guarantee_terms a, struct guarantee_terms b)
{
    return a.mode == b.mode && bytes_eq(json_string_bytes(a.title), json_string_bytes(b.title));
}

/* Removes the later copies of the item `first`, and names their signers in it. */
static enum gz_err absorb_copies(const struct loan_facts *f, const json_t *defendants,
                                 struct suit_evidence_list *l, size_t first)
{
    DEFER(wiped_buf_fini) struct buf signers = {0};
    struct suit_evidence_item       *joint = &l->list[first];
    const struct bytes               hash = hash_of_guarantee(f, joint);
    if (hash.n == 0) return GZ_OK;
    const struct guarantee_terms terms = find_terms(f, defendants, joint, &l->labels);
    size_t                       kept = first + 1;
    TRY(buf_add(&signers, joint->subject));
    for (const struct suit_evidence_item *other = joint + 1; other < l->list + l->n; other++) {
        if (!bytes_eq(hash_of_guarantee(f, other), hash) ||
            !read_alike(terms, find_terms(f, defendants, other, &l->labels))) {
            l->list[kept++] = *other;
        } else if (!security_wording_has_owner(buf_bytes(&signers), other->subject)) {
            TRY(buf_add_str(&signers, SECURITY_OWNERS_SEPARATOR));
            TRY(buf_add(&signers, other->subject));
        }
    }
    l->n = kept;
    joint->subject = bytes_str(pool_copy_string(&l->labels, buf_bytes(&signers)));
    return pool_check_for_failed_allocation(&l->labels);
}

enum gz_err joint_guarantee_merge(const struct loan_facts *f, const json_t *defendants,
                                  struct suit_evidence_list *list)
{
    for (size_t i = 0; i < list->n; i++) TRY(absorb_copies(f, defendants, list, i));
    return GZ_OK;
}

bool joint_guarantee_includes(const struct loan_facts *f, struct bytes id, struct bytes signers,
                              const struct suit_evidence_item *item)
{
    const struct bytes hash = hash_of_guarantee(f, item);
    if (hash.n == 0 || !security_wording_has_owner(signers, item->subject)) return false;
    LOAN_RECORD_EACH(copy, f)
        if (bytes_eq(voucher_recorded(copy, BYTES_LIT("file_sm3")), hash) &&
            (bytes_eq(copy->id, id) || scan_binding_contains(f, id, copy->id)))
            return true;
    return false;
}
