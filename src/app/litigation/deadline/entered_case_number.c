#include "app/litigation/deadline/entered_case_number.h"

#include <string.h>

#include "app/decision_paper.h"
#include "app/litigation/deadline/entered_court.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/suit_transfer.h"
#include "app/loan/loan_access_scope.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/delivered_paper.h"
#include "litigation/step_number.h"

struct number_check {
    const struct deadline_action_request *request;
    const struct suit_in_history         *suit;
    const char                           *typed;
    struct case_identity                  identity; /* of the typed number alone */
    struct buf                            doubts;   /* clauses that each end in "；" */
};

static void number_check_fini(struct number_check *c)
{
    buf_fini(&c->doubts);
}

/* A proof may be any file, so one that has no text or does not open stays empty. */
static enum gz_err read_proof_of_event(const struct deadline_action_request *x,
                                       enum loan_event_kind event, struct decision_paper *out)
{
    DEFER(buf_fini) struct buf why = {0};
    if (x->scan.n == 0 || !delivered_paper_is_usual_for(event)) return GZ_OK;
    const enum gz_err e = decision_paper_read_without_ocr(x->scan, out, &why);
    if (e == GZ_MALFORMED) return GZ_OK;
    if (e == GZ_BUSY) TRY(buf_add(x->why, buf_bytes(&why)));
    TRY(e);
    return judgment_heading_check_one_case(&out->heading, x->why);
}

/* A court may join several loans of one debtor or guarantor in a case. */
static bool has_common_defendant(const struct number_check *c, const struct loan_history *other,
                                 const char *other_suit)
{
    const struct loan_history *own = c->request->deadlines->history;
    POOL_EACH(a, own->parties)
        POOL_EACH(b, other->parties)
            if (shared_case_is_same_party(a, b) &&
                suit_has_current_defendant(own, c->suit->reference, a->key) &&
                suit_has_current_defendant(other, other_suit, b->key))
                return true;
    return false;
}

/* Another loan, and its suit with the checked number at the same court. `suit` is NULL if it has
 * none or cannot be read. */
struct numbered_loan {
    struct loan_facts       facts;
    struct loan_history    *history;
    struct suit_in_history *suit;
};

static void numbered_loan_fini(struct numbered_loan *loan)
{
    loan_history_free(&loan->history);
    loan_facts_fini(&loan->facts);
}

static enum gz_err read_numbered_loan(const struct number_check    *c,
                                      const struct case_number_row *row, struct numbered_loan *out)
{
    const struct litigation_context *l = c->request->litigation;
    struct case_identity             identity;
    enum gz_err                      e = loan_history_read_records(l, row->loan_id, &out->facts);
    if (e == GZ_OK)
        e = loan_history_build_alone(l, &out->facts, c->request->deadlines->today, &out->history);
    if (e == GZ_MISSING || e == GZ_ERASED || e == GZ_CORRUPT) return GZ_OK;
    TRY(e);
    TRY(case_identity_find_suit(l->bank, out->history, row, &out->suit, &identity));
    if (out->suit != NULL && !case_identity_has_same_court(&identity, &c->identity))
        out->suit = NULL;
    return GZ_OK;
}

static enum gz_err compare_with_loan(struct number_check *c, const struct case_number_row *row,
                                     bool *is_stranger)
{
    const struct litigation_context               *l = c->request->litigation;
    DEFER(numbered_loan_fini) struct numbered_loan other = {0};
    TRY(read_numbered_loan(c, row, &other));
    const struct loan_history *h = other.history;
    *is_stranger = other.suit != NULL && !has_common_defendant(c, h, other.suit->reference);
    if (!*is_stranger) return GZ_OK;
    const enum gz_err e =
        loan_check_user_access(l->bank, l->db, c->request->context.permit, row->loan_id);
    if (e == GZ_MISSING) return buf_add_str(&c->doubts, "该案号已用于其他支行的案件，被告不同；");
    TRY(e);
    return buf_add_all(&c->doubts, "该案号已用于", h->borrower, "的案件（合同 ", h->contract_no,
                       "），被告不同；");
}

static size_t count_rows_of_others(const struct case_number_rows *rows, int64_t loan_id)
{
    size_t n = 0;
    POOL_EACH(row, *rows) n += row->loan_id != loan_id;
    return n;
}

static enum gz_err compare_with_other_suits(struct number_check *c, struct entered_case_number *out)
{
    const struct deadline_action_request                *x = c->request;
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    struct case_identity                                 own;
    TRY(case_identity_of_suit(x->context.bank, x->deadlines->history, c->suit, &own));
    if (!c->identity.is_known || case_identity_has_number(&own, c->identity.number)) return GZ_OK;
    TRY(case_number_index_find(x->context.db, c->identity.number, &rows));
    out->row = (struct case_number_row){c->identity.number, x->deadlines->facts.matter_id,
                                        c->suit->is_entered, time_to_ms(x->context.now)};
    out->others_n = count_rows_of_others(&rows, out->row.loan_id);
    bool is_stranger = false;
    for (size_t i = 0; i < rows.n && i < CASE_LOANS_MAX && !is_stranger; i++)
        if (rows.all[i].loan_id != out->row.loan_id)
            TRY(compare_with_loan(c, &rows.all[i], &is_stranger));
    return GZ_OK;
}

static enum gz_err add_doubts_about_typed(struct number_check *c, enum loan_event_kind event,
                                          const struct case_number   *proved,
                                          struct entered_case_number *out)
{
    const struct deadline_action_request *x = c->request;
    TRY(step_number_add_doubt(event, bytes_str(c->typed), x->deadlines->today, &c->doubts));
    /* An appeal's number is not indexed, and entered_appeal_paper.h compares it with its proof. */
    if (event != EVENT_APPEAL_DECIDED) {
        const char *named = suit_transfer_court(x->entry);
        assert(x->litigation != NULL);
        TRY(case_identity_of_texts(x->context.bank, named[0] != 0 ? named : c->suit->court,
                                   c->typed, "", &c->identity));
        TRY(compare_with_other_suits(c, out));
    }
    if (!proved->is_known || case_number_is_same(proved->printed, c->typed)) return GZ_OK;
    return buf_add_all(&c->doubts, "所传文书的案号是", proved->printed, "，与所填的不同；");
}

enum gz_err entered_case_number_check(const struct deadline_action_request *x,
                                      const struct manual_entry            *old,
                                      const struct loan_event              *event,
                                      struct entered_case_number           *out)
{
    DEFER(decision_paper_fini) struct decision_paper proof = {0};
    TRY(read_proof_of_event(x, event->kind, &proof));
    TRY(entered_court_check_notice(x, event, &proof));
    if (!loan_event_kind_is_in(event, ON(ACCEPTED) | ON(APPEAL_DECIDED) | ON(ENFORCEMENT_NUMBERED)))
        return GZ_OK;
    DEFER(number_check_fini) struct number_check c = {
        x,
        loan_history_suit_by_reference(x->deadlines->history,
                                       loan_event_text_as_c_string(event->suit)),
        .typed = json_member_str(x->entry, "case_no")};
    out->is_answered = json_object_get(x->entry, NUMBER_REASON_KEY) != NULL;
    TRY(entered_court_add_doubts(x, old, event, &proof, &c.doubts));
    if (c.typed[0] != 0) TRY(add_doubts_about_typed(&c, event->kind, &proof.heading.number, out));
    if (c.doubts.n == 0 || out->is_answered) return GZ_OK;
    TRY(buf_add(x->why, buf_bytes(&c.doubts)));
    return refuse(x->why, GZ_CONFLICT, "请核对案号，确实无误的，请填写“" NUMBER_REASON_LABEL "”");
}

enum gz_err entered_case_number_claim(const struct deadline_action_request *x,
                                      const struct entered_case_number     *number)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    if (number->row.loan_id == 0) return GZ_OK;
    TRY(case_number_index_find(x->context.db, number->row.number, &rows));
    if (!number->is_answered && count_rows_of_others(&rows, number->row.loan_id) > number->others_n)
        return refuse(x->why, GZ_CONFLICT, "另一案件刚刚登记了该案号：请核对后重新保存");
    return case_number_index_add(x->context.db, &number->row);
}

enum gz_err entered_case_number_visit_joined(const struct deadline_action_request *x,
                                             const struct suit_in_history         *suit,
                                             joined_suit_visitor *visit, const void *ctx)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    struct number_check                                  c = {x, .suit = suit};
    TRY(case_identity_of_suit(x->context.bank, x->deadlines->history, suit, &c.identity));
    if (!c.identity.has_trial_number || !c.identity.is_known) return GZ_OK;
    assert(x->litigation != NULL);
    TRY(case_number_index_find(x->context.db, c.identity.number, &rows));
    for (size_t i = 0; i < rows.n && i < CASE_LOANS_MAX; i++) {
        DEFER(numbered_loan_fini) struct numbered_loan other = {0};
        if (rows.all[i].loan_id == x->deadlines->facts.matter_id) continue;
        TRY(read_numbered_loan(&c, &rows.all[i], &other));
        if (other.suit == NULL || !has_common_defendant(&c, other.history, other.suit->reference))
            continue;
        DEFER(manual_entries_fini) struct manual_entries entries = {0};
        TRY(manual_entries_read(x->context.db, &other.facts, &entries));
        TRY(visit(ctx, other.suit, &entries));
    }
    return GZ_OK;
}
