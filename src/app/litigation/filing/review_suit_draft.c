#include "app/litigation/filing/review_suit_draft.h"

#include <stdio.h>

#include "app/error_advice_texts.h"
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/deadline/screen_suit_for_expired_rights.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/filing/waiting_filing.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/loan/join_matters.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "store/evidence/audit.h"
#include "store/evidence/matter.h"
#include "store/litigation/suit_handover.h"

static const char wrong_state[] = "本案当前状态不支持该操作";
static const char redrafted_message[] = "本案已重新起草：请先查看新版本";

/* Checks that the user may review the suit. The reviewer must be neither this version's drafter nor
 * the officer in charge of the suit, which is possible after a change of role. Dropping the suit is
 * also allowed to the officer in charge. */
static enum gz_err check_user_may_review(struct db *db, const struct account *by,
                                         enum suit_draft_action act, const struct suit *s,
                                         struct buf *why)
{
    const struct permission_request review = account_build_permission_request(by, ACT_SUIT_REVIEW);
    int64_t                         officer;
    TRY(suit_officer_get(db, s->id, &officer));
    if (act == SUIT_DROP && (officer == by->id || account_role_allows(by, ACT_SUIT_REVIEW)))
        return GZ_OK;
    const enum act asked = act == SUIT_DROP ? ACT_SUIT_DROP : ACT_SUIT_REVIEW;
    if (!account_role_allows(by, ACT_SUIT_REVIEW))
        return refuse(why, GZ_DENIED, permission_refusal(asked));
    if (permission_breaks_separation_of_duties(
            &review, &(struct permission_target){.earlier_actor = s->drafted_by}))
        return refuse(why, GZ_DENIED, "本人起草的诉讼须由另一人复核");
    return officer == by->id ? refuse(why, GZ_DENIED, "本人经办的案件须由另一人复核") : GZ_OK;
}

enum gz_err suit_check_review_allowed(struct db *db, const struct account *by,
                                      enum suit_draft_action act, const struct suit *s,
                                      struct buf *why)
{
    enum suit_draft_state state = s->state;
    TRY(check_user_may_review(db, by, act, s, why));
    return suit_draft_apply_action(&state, act) == GZ_OK ? GZ_OK
                                                         : refuse(why, GZ_CONFLICT, wrong_state);
}

/* The data about a suit and its loan that is read before the transaction that approves the suit. */
struct suit_approval_snapshot {
    struct hash      content_hash;
    struct suit_gate gate;
};
static void suit_approval_snapshot_fini(struct suit_approval_snapshot *b)
{
    suit_gate_fini(&b->gate);
}

/* Validates the documents of the version to be approved once more. Errors block the approval, and
 * warnings need the reviewer's confirmation. */
static enum gz_err validate_documents_for_approval(const struct litigation_context     *l,
                                                   const struct suit_review_request    *r,
                                                   const struct suit                   *s,
                                                   const struct suit_approval_snapshot *snapshot,
                                                   struct buf                          *why)
{
    DEFER(buf_fini) struct buf                  text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    const struct suit_document_problems        *defects;
    size_t                                      unconfirmed_n = snapshot->gate.findings.warnings_n;
    if (!hash_eq(snapshot->content_hash, s->content_hash))
        return refuse(why, GZ_CONFLICT, redrafted_message);
    TRY(suit_content_decrypt_suit_json(l->bank, l->db, s, &text));
    TRY(suit_parse(buf_bytes(&text), &suit));
    TRY(suit_validation_errors(suit, &defects));
    for (const struct suit_document_problem *d = defects->first; d != NULL; d = d->next) {
        if (rule_is_superseded_by_deadline_check(d->rule)) continue;
        if (screening_finding_definition_of(d->rule)->level == SCREENING_STOP)
            return refuse(why, GZ_CONFLICT, advice_text_for_web(ADVICE_CHECKS_FAILED));
        unconfirmed_n += d->rule != SCREENING_PAPER_DECLARES_DUE || !r->is_declaration_confirmed;
    }
    POOL_EACH(one, snapshot->gate.findings)
        if (r->is_declaration_confirmed && screening_result_is_declaration(one)) unconfirmed_n--;
    if (unconfirmed_n > 0 && !r->are_warnings_confirmed)
        return refuse(why, GZ_CONFLICT, advice_text_for_web(ADVICE_WARNINGS_UNCONFIRMED));
    return GZ_OK;
}

static enum gz_err check_reason(struct bytes reason, struct buf *why)
{
    if (text_says_something(reason) && reason.n <= SUIT_NOTE_MAX) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "请说明理由，最多166个汉字");
}

static enum gz_err check_review_request(struct db *db, const struct account *by,
                                        const struct suit_review_request *r, const struct suit *s,
                                        struct buf *why)
{
    TRY(check_user_may_review(db, by, r->action, s, why));
    if (r->version != 0 && r->version != s->version)
        return refuse(why, GZ_CONFLICT, redrafted_message);
    return r->action == SUIT_APPROVE ? GZ_OK : check_reason(r->reason, why);
}

static enum gz_err store_review(const struct litigation_context *l, const struct account *by,
                                const struct suit_review_request *r, int64_t now_ms, struct suit *s)
{
    static const char *const actions[] = {[SUIT_APPROVE] = "suit_approved",
                                          [SUIT_RETURN] = "suit_returned",
                                          [SUIT_DROP] = "suit_dropped"};
    struct matter            m;
    const bool               is_approved = r->action == SUIT_APPROVE;
    s->approved_by = is_approved ? by->id : 0;
    s->approved_ms = is_approved ? now_ms : 0;
    (void)snprintf(s->note, sizeof s->note, "%.*s", (int)r->reason.n,
                   r->reason.n == 0 ? "" : (const char *)r->reason.p);
    TRY(suit_update(l->db, s));
    TRY(matter_get_id(l->db, s->matter_id, &m));
    const struct audit a = {.at_ms = now_ms,
                            .action = bytes_str(actions[r->action]),
                            .matter = bytes_str(m.handle),
                            .who = bytes_str(by->name),
                            .detail = bytes_str(s->reference)};
    return audit_add(l->db, &a);
}

enum gz_err suit_drop_if_not_at_court(const struct litigation_context *l, const struct account *by,
                                      const char *reference, const char *reason)
{
    DEFER(suit_fini) struct suit     s = {0};
    DEFER(buf_fini) struct buf       why = {0};
    const struct suit_review_request r = {.action = SUIT_DROP, .reason = bytes_str(reason)};
    bool                             is_free = false;
    TRY(suit_get(l->db, bytes_str(reference), &s));
    TRY(suit_draft_apply_action(&s.state, SUIT_DROP));
    TRY(suit_abandon_filing(l->db, &s, &is_free, &why));
    return is_free ? store_review(l, by, &r, time_to_ms(clock_now()), &s) : GZ_CONFLICT;
}

/* Drops a suit on which nothing is overdue. GZ_CONFLICT: it was not dropped, because it has been
 * redrafted or a court may have it. */
static enum gz_err drop_suit_of_repaid_loan(const struct litigation_context *l,
                                            const struct account *by, const struct suit *seen,
                                            uint64_t seq)
{
    DEFER(suit_fini) struct suit s = {0};
    DEFER(buf_fini) struct buf   why = {0};
    DB_BEGIN(l->db);
    TRY(suit_get_by_id(l->db, seen->id, &s));
    if (!hash_eq(s.content_hash, seen->content_hash)) return GZ_CONFLICT;
    TRY(suit_check_no_new_records(l->db, &s, seq, &why));
    TRY(suit_drop_if_not_at_court(l, by, s.reference, "已无逾期未还款项"));
    return db_commit(l->db);
}

enum gz_err suit_pass_gate_or_drop(const struct litigation_context *l, const struct account *by,
                                   struct loaded_suit *s, enum suit_way way, struct suit_gate *out,
                                   struct buf *why)
{
    const struct suit_changes *c = &out->changes;
    TRY(join_matters_all(l->bank, l->db));
    TRY(suit_gate_read(l, s, way, out));
    if (!c->is_settled || drop_suit_of_repaid_loan(l, by, s->row, c->seq) != GZ_OK)
        return suit_gate_refuse(out, way, why);
    TRY(suit_changes_describe(c, why));
    return refuse(why, GZ_CONFLICT, "。已无逾期未还款项，本案已放弃起诉");
}

bool suit_user_may_release(const struct litigation_context *l, const struct account *by,
                           const struct suit *s, const struct suit_gate *gate)
{
    DEFER(buf_fini) struct buf why = {0};
    return account_role_allows(by, ACT_SUIT_REVIEW) && suit_gate_may_release(l, s, gate) &&
           check_user_may_review(l->db, by, SUIT_APPROVE, s, &why) == GZ_OK;
}

enum gz_err suit_apply_release(const struct litigation_context *l, const struct account *by,
                               const struct suit_review_request *r, struct buf *why)
{
    DEFER(suit_fini) struct suit s = {0};
    TRY(suit_get(l->db, r->reference, &s));
    TRY(check_review_request(l->db, by, r, &s, why));
    TRY(check_reason(r->reason, why));
    return suit_gate_release(l, by, &s, r->reason, why);
}

/* Runs the approval checks that may read the whole loan, and so must run before the approval's
 * transaction. A missing suit is not reported here, but in the transaction. */
static enum gz_err check_loan_before_approval(const struct litigation_context  *l,
                                              const struct account             *by,
                                              const struct suit_review_request *r,
                                              struct suit_approval_snapshot    *snapshot,
                                              struct buf                       *why)
{
    DEFER(suit_fini) struct suit s = {0};
    const enum gz_err            e = suit_get(l->db, r->reference, &s);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    TRY(check_user_may_review(l->db, by, r->action, &s, why));
    snapshot->content_hash = s.content_hash;
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &s);
    return suit_pass_gate_or_drop(l, by, &loaded, SUIT_WAY_APPROVAL, &snapshot->gate, why);
}

/* A suit that is fixed at court cannot be drafted again, so its drafter could not answer. */
static enum gz_err check_suit_may_be_returned(const struct litigation_context *l,
                                              struct bytes reference, struct buf *why)
{
    DEFER(suit_fini) struct suit s = {0};
    const enum gz_err            e = suit_get(l->db, reference, &s);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return suit_at_court_refuse_change(l, &s, why);
}

static enum gz_err refuse_drop_if_told_by_staff(struct db *db, const struct suit *s,
                                                struct buf *why)
{
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    TRY(suit_filings_load_without_statuses(db, s->id, &filings));
    if (!suit_route_is_told_by_staff(suit_at_court_route(s->state, &filings))) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "法院已收到本案：请申请撤诉；登记有误的，请在“案件动态”中撤销");
}

enum gz_err suit_apply_review(const struct litigation_context *l, const struct account *by,
                              const struct suit_review_request *r, struct time now, struct buf *why)
{
    DEFER(suit_fini) struct suit                                     s = {0};
    DEFER(suit_approval_snapshot_fini) struct suit_approval_snapshot basis = {0};
    assert(r->action != SUIT_DRAFT);
    if (r->action == SUIT_APPROVE) TRY(check_loan_before_approval(l, by, r, &basis, why));
    if (r->action == SUIT_RETURN) TRY(check_suit_may_be_returned(l, r->reference, why));
    const bool may_be_pending =
        r->action == SUIT_DROP && !suit_has_ended_without_judgment(l, r->reference);
    DB_BEGIN(l->db);
    enum gz_err e = suit_get(l->db, r->reference, &s);
    if (e == GZ_MISSING) return refuse(why, e, "该编号的案件不存在");
    TRY(e);
    TRY(check_review_request(l->db, by, r, &s, why));
    if (r->action == SUIT_APPROVE) {
        TRY(validate_documents_for_approval(l, r, &s, &basis, why));
        TRY(suit_check_no_new_records(l->db, &s, basis.gate.changes.seq, why));
    }
    if (may_be_pending) TRY(refuse_drop_if_told_by_staff(l->db, &s, why));
    bool is_free = true;
    if (may_be_pending) TRY(suit_abandon_filing(l->db, &s, &is_free, why));
    /* The court may have the suit, so it cannot be dropped. Commit anyway, because trying to
     * abandon the filing may have changed the filing's state. */
    if (!is_free) {
        TRY(db_commit(l->db));
        return GZ_CONFLICT;
    }
    e = suit_draft_apply_action(&s.state, r->action);
    if (e != GZ_OK) return refuse(why, e, wrong_state);
    TRY(store_review(l, by, r, now.s * 1000 + now.ns / 1000000, &s));
    return db_commit(l->db);
}
