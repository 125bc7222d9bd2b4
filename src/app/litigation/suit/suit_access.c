#include "app/litigation/suit/suit_access.h"

#include "app/audit_note.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/record/loan_number.h"
#include "base/refusal.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"

#define NO_SUIT "该编号的案件不存在，或属于其他支行：请核对编号"
#define NO_LOAN LOAN_IS_MISSING "；其他支行的贷款须由该支行办理"

static enum gz_err explain_if_missing(enum gz_err e, const char *refusal, struct buf *why)
{
    return e == GZ_MISSING ? refuse(why, e, refusal) : e;
}

/* A destroyed loan has no sub-branch any more, and its page tells everybody what became of it. */
static enum gz_err check_loan(const struct litigation_context *l,
                              const struct permission_request *permit, int64_t matter_id,
                              const char *refusal, struct buf *why)
{
    struct matter     m;
    const enum gz_err e = loan_check_user_access_and_audit(l->bank, l->db, permit, matter_id);
    if (e != GZ_MISSING) return e;
    TRY(matter_get_id(l->db, matter_id, &m));
    return refuse(why, e, matter_is_erased(&m) ? "该笔贷款的数据已依法销毁" : refusal);
}

enum gz_err suit_access_check(const struct litigation_context *l,
                              const struct permission_request *permit, struct bytes reference,
                              struct buf *why)
{
    DEFER(suit_fini) struct suit s = {0};
    audit_note_set_suit_for_next_loan(reference);
    TRY(explain_if_missing(suit_get(l->db, reference, &s), NO_SUIT, why));
    return check_loan(l, permit, s.matter_id, NO_SUIT, why);
}

enum gz_err suit_access_check_filing(const struct litigation_context *l,
                                     const struct permission_request *permit,
                                     struct bytes reference, struct buf *why)
{
    DEFER(filing_fini) struct filing f = {0};
    TRY(explain_if_missing(filing_get(l->db, reference, &f), NO_SUIT, why));
    return check_loan(l, permit, f.matter_id, NO_SUIT, why);
}

enum gz_err suit_access_check_contract(const struct litigation_context *l,
                                       const struct permission_request *permit,
                                       struct bytes contract_no, struct buf *why)
{
    int64_t           id;
    const enum gz_err e = loan_number_search(l->bank, l->db, (struct bytes){0}, contract_no, &id);
    TRY(explain_if_missing(e, NO_LOAN, why));
    return check_loan(l, permit, id, NO_LOAN, why);
}

enum gz_err suit_access_check_loan(const struct litigation_context *l,
                                   const struct permission_request *permit, struct bytes handle,
                                   struct buf *why)
{
    int64_t id;
    TRY(explain_if_missing(search_matter(l->db, handle, &id), NO_LOAN, why));
    return check_loan(l, permit, id, NO_LOAN, why);
}

enum gz_err suit_access_lists(const struct litigation_context *l,
                              const struct permission_request *permit, int64_t matter_id, bool *out)
{
    const enum gz_err e = loan_check_user_access(l->bank, l->db, permit, matter_id);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}
