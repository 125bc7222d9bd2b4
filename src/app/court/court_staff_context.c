#include "app/court/court_staff_context.h"

#include "app/audit_note.h"
#include "app/court/filing_file_storage.h"
#include "app/court/filing_status.h"
#include "app/decoded_filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "litigation/case/appeal_status.h"
#include "store/court/court_staff_action_history.h"

static bool may_user_access_court(const struct court_staff_context *d, struct bytes court)
{
    return permission_target_is_in_scope(&d->permit, &(struct permission_target){.unit = court});
}

/* --- checking the appellate court's access to a lower court's cases --------------------------- */

bool staff_court_hears_appeals_from(const struct court_staff_context *d, struct bytes court)
{
    struct filing_rules_court above;
    if (permission_requester_unit(&d->permit).n == 0 ||
        !account_role_allows(&d->user, ACT_DESK_READ) || may_user_access_court(d, court))
        return false;
    return filing_rules_find_appeal_court(
               court_rules_in_force_on(d->court->rules, date_in_beijing(d->now)), court, &above) &&
           may_user_access_court(d, above.code);
}

bool staff_court_is_appeal_court_for(const struct court_staff_context *d,
                                     const struct filing_row          *f)
{
    return staff_court_hears_appeals_from(d, bytes_str(f->court));
}

#define APPEAL_STEPS                                                                               \
    (DOCKET_BIT(APPEAL_ACCEPTED) | DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED) |        \
     DOCKET_BIT(APPEAL_WITHDRAWN))

/* An upheld judgment's orders stay the first court's, unless the appeal court corrects them. */
static bool has_own_orders(const struct court_case_progress *progress)
{
    return progress->appeal_result != RESULT_UPHELD ||
           case_decisions_read(&progress->docket).appeal.correction != NULL;
}

/* An appellate court may add docket entries only after an appeal against the judgment has been
 * referred to it. An appeal against a procedural ruling gives it read access only. */
docket_code_set staff_allowed_docket_codes(const struct court_staff_context *d,
                                           const struct filing_row          *suit,
                                           const struct court_case_progress *progress)
{
    if (!staff_court_is_appeal_court_for(d, suit)) return DOCKET_ANY_CODE;
    if (appeal_status_of(progress).sent_up == NULL) return 0;
    if (progress->appeal_result == RESULT_ABSENT) return APPEAL_STEPS | DOCKET_BIT(STRUCK);
    return APPEAL_STEPS | DOCKET_BIT(STRUCK) | DOCKET_BIT(CORRECTING_RULING) |
           (has_own_orders(progress) ? DOCKET_BIT(OPERATIVE) : 0);
}

bool staff_court_may_strike_entry(const struct court_staff_context *d,
                                  const struct filing_row          *suit,
                                  const struct court_case_progress *progress,
                                  const struct docket_entry        *entry)
{
    const docket_code_set of_decision =
        DOCKET_BIT(OPERATIVE) | DOCKET_BIT(CORRECTING_RULING) | DOCKET_BIT(RULING_SERVED);
    if (!staff_court_is_appeal_court_for(d, suit)) return true;
    const struct docket_entry *sent_up = appeal_status_of(progress).sent_up;
    if (sent_up == NULL || entry->index < sent_up->index) return false;
    if (docket_entry_has_code(entry, APPEAL_STEPS)) return true;
    const struct case_decision appeal = case_decisions_read(&progress->docket).appeal;
    return docket_entry_has_code(entry, of_decision) && progress->appeal_result != RESULT_ABSENT &&
           entry->index > appeal.first_entry_index;
}

/* Reads the suit's status. For a follow-up filing, such as a motion, it reads the status of the
 * parent suit, because both go to the appellate court together. */
static enum gz_err read_suit_status(struct db *db, const struct filing_row *f,
                                    struct court_status *out)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    if (f->parent_filing_id != 0) TRY(filing_row_get_by_id(db, f->parent_filing_id, &suit));
    return court_status_parse(buf_bytes(f->parent_filing_id != 0 ? &suit.status : &f->status), NULL,
                              out);
}

static enum gz_err is_appeal_referred_to_users_court(const struct court_staff_context *d,
                                                     const struct filing_row *f, bool *out)
{
    DEFER(court_status_fini) struct court_status status = {0};
    if (staff_court_is_appeal_court_for(d, f)) TRY(read_suit_status(d->db, f, &status));
    *out = appeal_find_referral_to_higher_court(&status.progress.docket) != NULL;
    return GZ_OK;
}

static enum gz_err check_appeal_court_access(const struct court_staff_context *d,
                                             const struct filing_row          *f,
                                             enum docket_entry_code code, struct buf *why)
{
    DEFER(court_status_fini) struct court_status status = {0};
    audit_note_set_reason(BYTES_LIT("二审法院查阅报送的案件"));
    if (d->permit.act == ACT_DESK_READ) return GZ_OK;
    TRY(read_suit_status(d->db, f, &status));
    if ((staff_allowed_docket_codes(d, f, &status.progress) >> code & 1) != 0) return GZ_OK;
    return refuse(why, GZ_DENIED,
                  "本院是二审法院，只能查阅本案，登记已报送上诉的二审立案、裁判、判项和送达："
                  "其他事项请联系一审法院");
}

/* --- finding a filing by its reference -------------------------------------------------------- */

struct filing_search_by_reference {
    const struct court_staff_context *desk;
    int64_t            filer_id; /* search only this filer's filings; 0: those of any filer */
    size_t             n;
    struct filing_row *found;
    /* this court has transferred a filing with this reference */
    bool               was_transferred_out;
};

static enum gz_err detect_transfer_from_users_court(void *ctx, const struct filing_transfer *t)
{
    struct filing_search_by_reference *s = ctx;
    s->was_transferred_out |= may_user_access_court(s->desk, t->from_court);
    return GZ_OK;
}

static enum gz_err collect_filing_if_accessible(void *ctx, const struct filing_row *f)
{
    struct filing_search_by_reference *s = ctx;
    if (s->filer_id != 0 && f->filer_id != s->filer_id) return GZ_OK;
    bool is_seen = may_user_access_court(s->desk, bytes_str(f->court));
    if (!is_seen) TRY(is_appeal_referred_to_users_court(s->desk, f, &is_seen));
    /* Another court's filing counts as not found. Only check whether the user's court transferred
     * the filing to that court. */
    if (!is_seen)
        return filing_transfer_list(s->desk->db, f->id, detect_transfer_from_users_court, s);
    s->n++;
    return filing_row_get_by_id(s->desk->db, f->id, s->found);
}

enum gz_err staff_find_filing_for_docket_entry(const struct court_staff_context *d,
                                               struct bytes reference, enum docket_entry_code code,
                                               struct filing_row *out, struct buf *why)
{
    const size_t                      slash = bytes_find(reference, '/');
    struct filing_search_by_reference s = {.desk = d, .found = out};
    struct filer                      filer;
    if (slash < reference.n) {
        if (filer_get(d->db, bytes_slice(reference, 0, slash), &filer) != GZ_OK)
            return refuse(why, GZ_MISSING, "该申请人不存在");
        s.filer_id = filer.id;
        reference = bytes_slice(reference, slash + 1, reference.n);
    }
    TRY(filing_row_list_by_reference(d->db, reference, collect_filing_if_accessible, &s));
    if (s.n == 0 && s.was_transferred_out)
        return refuse(why, GZ_MISSING, "该申请已移送其他法院：去向见“移送记录”");
    if (s.n == 0) return refuse(why, GZ_MISSING, "本院无该编号的申请");
    if (s.n > 1) return refuse(why, GZ_CONFLICT, "多个申请人使用该编号：请按 机构名称/编号 填写");
    audit_note_add_accessed_filing(out->reference, out->id);
    return staff_court_is_appeal_court_for(d, out) ? check_appeal_court_access(d, out, code, why)
                                                   : GZ_OK;
}

enum gz_err staff_find_accessible_filing(const struct court_staff_context *d,
                                         struct bytes reference, struct filing_row *out,
                                         struct buf *why)
{
    return staff_find_filing_for_docket_entry(d, reference, DOCKET_OTHER, out, why);
}

enum gz_err staff_decrypt_filing_json(const struct court_staff_context *d,
                                      const struct filing_row *f, json_t **out)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    DEFER(buf_fini) struct buf                 sealed = {0}, line = {0};
    const bool is_open = d->filer != NULL && d->filer->id == f->filer_id;
    if (!is_open) TRY(court_filer_load_by_id(d->court, d->db, f->filer_id, &filer));
    TRY(filing_row_get_submitted_json(d->db, f->id, &sealed));
    TRY(vault_unseal(is_open ? &d->filer->encryption_key : &filer.encryption_key,
                     bytes_str(f->receipt_id), buf_bytes(&sealed), &line));
    *out = json_parse(buf_bytes(&line));
    explicit_bzero(line.p, line.n);
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}
