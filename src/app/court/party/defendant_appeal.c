#include "app/court/party/defendant_appeal.h"

#include "app/court/filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "litigation/loan_event.h"
#include "store/court/defendant_case_data.h"

const struct submitted_document *defendant_appeal_newest_document(const struct case_defendant *d,
                                                                  const struct appeal_right *right)
{
    for (size_t i = d->papers_n; right->obstacle == NULL && i-- > 0;) {
        const struct submitted_document *p = &d->papers[i];
        if (p->machine_state.kind == PARTY_PAPER_APPEAL &&
            strcmp(p->content.against, appeal_target_name(right->target)) == 0 &&
            days_since_1970_or_zero(p->machine_state.received_on) >=
                days_since_1970_or_zero(docket_entry_event_date(right->decision)))
            return p;
    }
    return NULL;
}

const struct submitted_document *defendant_appeal_awaiting_judge(
    const struct case_with_defendants *c, const struct case_defendant *d)
{
    if (d->papers_n == 0) return NULL;
    const struct appeal_right right = appeal_right_of(&c->decoded.status.progress, d->position);
    const struct submitted_document *p = defendant_appeal_newest_document(d, &right);
    if (p == NULL || p->machine_state.is_sent) return NULL;
    if (p->machine_state.ruling == PARTY_REFUSED &&
        days_since_1970_or_zero(p->machine_state.received_on) >
            days_since_1970_or_zero(right.last_day))
        return NULL;
    /* Staff or the case system may already have entered this appeal in the docket. The defendant's
     * notice of appeal then needs no decision by the judge. */
    return defendant_appeal_docket_entries(c, d->position, &right).appeal == NULL ? p : NULL;
}

/* A defendant's appeal against one ruling on jurisdiction does not count as an appeal against a
 * later ruling. */
struct party_appeal_status defendant_appeal_docket_entries(const struct case_with_defendants *c,
                                                           int party_position,
                                                           const struct appeal_right *right)
{
    const struct party_appeal_status own =
        appeal_status_of_party(&c->decoded.status.progress, party_position);
    const bool is_earlier = own.appeal != NULL && right->target == APPEAL_OF_JURISDICTION &&
                            docket_entry_precedes(own.appeal, right->decision);
    return is_earlier ? (struct party_appeal_status){0} : own;
}

/* An earlier appeal whose docket entry was cancelled does not prevent a new appeal. */
const char *defendant_appeal_refusal_reason(const struct case_with_defendants *c,
                                            const struct case_defendant *d, enum form_author author)
{
    const struct appeal_right right = appeal_right_of(&c->decoded.status.progress, d->position);
    const struct submitted_document *paper = defendant_appeal_newest_document(d, &right);
    const struct party_appeal_status own = defendant_appeal_docket_entries(c, d->position, &right);
    if (right.obstacle != NULL) return right.obstacle;
    if (own.appeal != NULL) {
        if (own.withdrawal != NULL) return "上诉已撤回，不能再次上诉";
        return author == FORM_BY_STAFF && paper == NULL
                   ? NULL
                   : "已经提起上诉，无需重复提交：补充的材料请交二审法院";
    }
    if (paper == NULL || paper->machine_state.is_sent) return NULL;
    if (paper->machine_state.ruling == PARTY_REFUSED)
        return "法官已决定不予准许上诉：有疑问请联系法院";
    /* Staff may enter a second notice of appeal: one that was posted in time may arrive by mail
     * after a late one. */
    return author == FORM_BY_STAFF ? NULL : "法院已收到上诉状，正待法官决定，无需重复提交";
}

/* --- entering appeals in the docket ----------------------------------------------------------- */

static enum gz_err strike_entries_declaring_decision_final(const struct decoded_suit *c,
                                                           struct filing_row         *suit,
                                                           enum court_step_actor      by)
{
    DOCKET_EACH(e, &c->status.progress.docket) {
        if (e->code != DOCKET_EFFECTIVE) continue;
        DEFER(json_unref) json_t *members =
            docket_fields_to_cancel_entry(docket_entry_stored_json(c->status.stored, e));
        const struct docket_entry_draft strike = {by, docket_code_name(DOCKET_STRUCK), c->desk->now,
                                                  .text = "当事人已上诉，裁判尚未生效",
                                                  .extra_fields = members};
        if (members == NULL) return GZ_MEMORY;
        TRY(filing_status_apply_change(suit, c->status.stored, &strike));
    }
    return GZ_OK;
}

/* An appeal that arrives before the decision was served is dated on the day of service. The bank's
 * software assumes that an appeal dated earlier is against some other, procedural ruling. */
enum gz_err defendant_appeal_add_to_docket(struct case_with_defendants *c, int party_position,
                                           const struct submitted_document *p,
                                           const struct forwarded_files    *files)
{
    const struct appeal_right right = appeal_right_of(&c->decoded.status.progress, party_position);
    struct forwarding_author_and_time how = {p->is_hard_copy ? BY_CLERK : BY_PLATFORM,
                                             p->received_at};
    if (p->machine_state.ruling == PARTY_GRANTED) how.by = BY_JUDGE;
    if (p->is_hard_copy) how.when = beijing_midnight(p->machine_state.received_on);
    if (days_since_1970_or_zero(p->machine_state.received_on) <
        days_since_1970_or_zero(right.served_on))
        how.when = beijing_midnight(right.served_on);
    if (right.target != APPEAL_OF_JURISDICTION)
        TRY(strike_entries_declaring_decision_final(&c->decoded, &c->suit, how.by));
    return forward_defendant_document_as_given_actor(c, party_position, p, files, how);
}

static enum gz_err add_appeal_to_docket_if_timely(const struct court_staff_context *d,
                                                  int64_t suit_id, int party_position)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    DEFER(forwarded_files_fini) struct forwarded_files           files = {0};
    TRY(case_with_defendants_load(&c, d, suit_id));
    const struct submitted_document *waiting =
        defendant_appeal_awaiting_judge(&c, case_defendant_at_position(&c, party_position));
    if (waiting == NULL || waiting->machine_state.is_late) return GZ_OK;
    struct submitted_document p = *waiting;
    p.machine_state.is_sent = true;
    p.machine_state.ruling = PARTY_UNRULED;
    p.sent_at = d->now;
    TRY(read_files_for_plaintiff(&c, &p, &files));
    TRY(defendant_appeal_add_to_docket(&c, party_position, &p, &files));
    return case_store_defendant_document(&c, party_position, &p, 0);
}

static enum gz_err find_undecided_late_appellants(const struct court_staff_context *d,
                                                  int64_t suit_id, uint64_t *party_bits)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    int64_t                                                      changes = 0;
    TRY(count_changes_to_defendants_of_suit(d->db, suit_id, &changes));
    if (changes > 0) TRY(case_with_defendants_load(&c, d, suit_id));
    *party_bits = c.decoded.waiting_appeals;
    return GZ_OK;
}

static enum gz_err add_timely_appeals_to_docket(const struct court_staff_context *d,
                                                struct filing_row                *suit)
{
    uint64_t places = 0;
    TRY(find_undecided_late_appellants(d, suit->id, &places));
    if (places == 0) return GZ_OK;
    for (int party_position = 1; party_position <= PARTY_PLACE_MAX; party_position++)
        if ((places >> party_position & 1) != 0)
            TRY(add_appeal_to_docket_if_timely(d, suit->id, party_position));
    return filing_row_get_by_id(d->db, suit->id, suit);
}

/* Whether the docket calls the decision final although an appeal is pending. This can happen
 * because the court's case system learns late of appeals submitted here. Returns false if a judge
 * confirmed finality in knowledge of the appeal. */
static bool is_marked_final_despite_pending_appeal(const struct court_case_progress *c)
{
    const struct docket_entry *effective =
        docket_find_last_entry(&c->docket, DOCKET_BIT(EFFECTIVE), 0);
    if (effective == NULL || c->decision == NULL) return false;
    const enum appeal_stage stage = appeal_status_of(c).stage;
    if (stage != APPEAL_STAGE_LODGED && stage != APPEAL_STAGE_SENT_UP) return false;
    for (int party_position = 1; party_position <= c->participants_n; party_position++) {
        const struct party_appeal_status p = appeal_status_of_party(c, party_position);
        struct date                      last;
        if (p.appeal == NULL || p.withdrawal != NULL) continue;
        if (p.appeal->received_on.year != 0 && !effective->is_entered) return true;
        if (p.appeal->is_entered && p.appeal->index > effective->index &&
            court_case_find_appeal_deadline(c, party_position, &last) &&
            days_since_1970_or_zero(docket_entry_event_date(p.appeal)) <=
                days_since_1970_or_zero(last))
            return true;
    }
    return false;
}

static enum gz_err unmark_decision_as_final_if_appealed(const struct court_staff_context *d,
                                                        struct filing_row                *suit)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    TRY(decoded_suit_init(&c, d, suit));
    if (!is_marked_final_despite_pending_appeal(&c.status.progress)) return GZ_OK;
    TRY(strike_entries_declaring_decision_final(&c, suit, BY_PLATFORM));
    return filing_row_update(d->db, suit);
}

enum gz_err recheck_appeals_after_docket_entry(const struct court_staff_context *d,
                                               enum docket_entry_code            entered,
                                               struct filing_row                *suit)
{
    switch (entered) {
    case DOCKET_DOMICILE:
    case DOCKET_DECISION_SERVED:
    case DOCKET_JURISDICTION_RULED:
    case DOCKET_STRUCK: return add_timely_appeals_to_docket(d, suit);
    case DOCKET_APPEAL:
    case DOCKET_EFFECTIVE: return unmark_decision_as_final_if_appealed(d, suit);
    default: return GZ_OK;
    }
}

enum gz_err require_late_appeals_decided(const struct court_staff_context *d, int64_t suit_id,
                                         struct buf *why)
{
    uint64_t places = 0;
    TRY(find_undecided_late_appellants(d, suit_id, &places));
    return places == 0 ? GZ_OK
                       : refuse(why, GZ_CONFLICT, "被告逾期提交了上诉状：请先决定是否准许上诉");
}
