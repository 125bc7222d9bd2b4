#include "app/litigation/draft/security_exhibit.h"

#include "app/litigation/suit/loan_obligations.h"
#include "host/json_type_conversions.h"

/* What one defendant has provided. */
struct provided {
    bool has_mortgage, has_pledge, needs_contract;
};

static struct provided find_provided(const json_t *suit, struct bytes owner)
{
    struct provided all = {0};
    JSON_EACH(item, json_object_get(suit, "collateral")) {
        const struct loan_security s = loan_obligations_decode_collateral(item);
        if (!security_wording_has_owner(bytes_str(s.owners), owner)) continue;
        all.has_mortgage |= s.kind == SECURED_BY_MORTGAGE;
        all.has_pledge |= s.kind == SECURED_BY_PLEDGE;
        all.needs_contract |= !s.is_in_contract;
    }
    return all;
}

static enum gz_err write_title(struct provided things, struct security_scans scans, struct buf *out)
{
    const char *kinds = !things.has_pledge ? "抵押" : things.has_mortgage ? "抵押、质押" : "质押";
    if (scans.has_unnamed) return buf_add_all(out, kinds, "材料");
    if (scans.has_contract) TRY(buf_add_all(out, kinds, "合同"));
    if (scans.has_title_deed)
        TRY(buf_add_all(out, out->n == 0 ? "" : scans.has_registration ? "、" : "及", "权属证书"));
    return scans.has_registration ? buf_add_all(out, out->n == 0 ? kinds : "及", "登记证明")
                                  : GZ_OK;
}

bool security_exhibit_describe(const json_t *suit, struct bytes owner, struct security_scans scans,
                               struct memory_pool *pool, struct suit_evidence_item *out)
{
    DEFER(buf_fini) struct buf title = {0};
    const struct provided      things = find_provided(suit, owner);
    if (!things.has_mortgage && !things.has_pledge) return false;
    pool->has_failed |= write_title(things, scans, &title) != GZ_OK;
    *out =
        (struct suit_evidence_item){.kind = "security",
                                    .subject = owner,
                                    .title = bytes_str(pool_copy_string(pool, buf_bytes(&title)))};
    if (scans.has_contract || scans.has_unnamed) return true;
    /* An annex does not count as the contract, which the suit's validation then asks for. */
    if (things.needs_contract) out->annex_kind = "original";
    if (!scans.has_registration) out->purpose = BYTES_LIT("担保物的权属");
    return true;
}
