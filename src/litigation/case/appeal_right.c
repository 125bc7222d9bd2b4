#include "litigation/case/appeal_right.h"

#include "litigation/case/ruling_status_for_party.h"
#include "litigation/jurisdiction_ruling.h"

#define NOT_SERVED  "没有已送达、可以上诉的判决或裁定：已收到文书的，请联系法院登记送达"
#define SMALL_CLAIM "小额诉讼一审终审，不能上诉：认为有错误的，可以申请再审"
#define DECIDED     "二审已作出裁判，不能再上诉"

const char *appeal_target_name(enum appeal_target target)
{
    static const char *const names[] = {"judgment", "dismissal", "jurisdiction"};
    return names[target];
}

static struct appeal_right make_barred_appeal_right(const char *reason)
{
    return (struct appeal_right){.obstacle = reason};
}

/* Returns the party's right to appeal against a served ruling on jurisdiction.
 * LAW 民事诉讼法#157 */
static struct appeal_right appeal_right_against_ruling(const struct court_case_progress *c,
                                                       int party_number)
{
    struct appeal_right right = make_barred_appeal_right(NOT_SERVED);
    DOCKET_EACH(e, &c->docket) {
        const struct party_ruling_status r = ruling_status_for_party(c, e, party_number);
        if (r.kind == RULING_JURISDICTION_FINAL) right = make_barred_appeal_right(DECIDED);
        if (e->code == DOCKET_TRANSFERRED) right = make_barred_appeal_right(NOT_SERVED);
        if (r.kind != RULING_JURISDICTION || r.served_on.year == 0) continue;
        right = r.is_appealable ? (struct appeal_right){NULL, APPEAL_OF_JURISDICTION, e,
                                                        r.served_on, r.appeal_by}
                                : make_barred_appeal_right(SMALL_CLAIM);
    }
    return right;
}

/* Returns which decision the party may appeal against, and until when. LAW 民事诉讼法#171 */
struct appeal_right appeal_right_of(const struct court_case_progress *c, int party_number)
{
    if (!court_case_has_party(c, party_number) || c->state > COURT_CONCLUDED)
        return make_barred_appeal_right(NOT_SERVED);
    if (case_was_moved_to_off_platform_court(&c->docket))
        return make_barred_appeal_right("本案已移送本平台以外的法院：请联系受移送法院");
    if (c->decision == NULL)
        return c->state == COURT_ACCEPTED ? appeal_right_against_ruling(c, party_number)
                                          : make_barred_appeal_right(NOT_SERVED);
    const struct docket_entry *service =
        court_case_find_entry_since_decision(c, DOCKET_BIT(DECISION_SERVED), party_number);
    if (service == NULL) service = court_case_find_publication(c, party_number);
    if (service == NULL) return make_barred_appeal_right(NOT_SERVED);
    if (c->decision->result == RESULT_MEDIATION) return make_barred_appeal_right("调解书不能上诉");
    if (court_case_find_entry_since_decision(
            c, DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(FINAL_SERVED), 0) != NULL)
        return make_barred_appeal_right(DECIDED);
    if (!court_case_is_unappealable(c) && case_decisions_is_service_outdated(&c->docket, service))
        return make_barred_appeal_right("上诉期自补正裁定送达后重新计算：请在收到裁定后上诉");
    struct appeal_right right = {
        .target = c->decision->code == DOCKET_DECISION ? APPEAL_OF_JUDGMENT : APPEAL_OF_DISMISSAL,
        .decision = c->decision,
        .served_on = docket_entry_event_date(service)};
    return court_case_find_appeal_deadline(c, party_number, &right.last_day)
               ? right
               : make_barred_appeal_right(SMALL_CLAIM);
}
