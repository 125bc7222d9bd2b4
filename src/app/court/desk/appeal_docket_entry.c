#include "app/court/desk/appeal_docket_entry.h"

#include "host/json_type_conversions.h"
#include "litigation/case/appeal_status.h"
#include "litigation/remand_for_retrial.h"

const char *appeal_docket_entry_blocking_reason(enum docket_entry_code            code,
                                                const struct court_case_progress *c)
{
    const bool needs_decision =
        code == DOCKET_EFFECTIVE || code == DOCKET_CONCLUDED || code == DOCKET_ENFORCEMENT;
    if (needs_decision && remand_is_pending(&c->docket))
        return "本案已发回重审：请先登记重审后的裁判";
    if (code != DOCKET_SENT_UP && code != DOCKET_APPEAL_WITHDRAWN && code != DOCKET_APPEAL_ANSWERED)
        return NULL;
    const struct appeal_status s = appeal_status_of(c);
    if (!appeal_is_pending(&s)) return "本案没有待二审的上诉，不能登记该节点";
    return code == DOCKET_SENT_UP && s.sent_up != NULL
               ? "本案已报送二审：如登记有误，请先撤销原记录"
               : NULL;
}

/* Whether the docket has an appeal that names no appellant. A case system may report one that
 * way. */
static bool has_appeal_without_party(const struct court_case_progress *c)
{
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_APPEAL && e->party < 1 &&
            appeal_find_withdrawal(&c->docket, e) == NULL)
            return true;
    return false;
}

bool appeal_docket_entry_may_name_party(enum docket_entry_code            code,
                                        const struct court_case_progress *c, int position)
{
    if (code != DOCKET_APPEAL_WITHDRAWN) return true;
    const struct party_appeal_status p = appeal_status_of_party(c, position);
    return (p.appeal != NULL && p.withdrawal == NULL) || has_appeal_without_party(c);
}

static enum gz_err prefix_entry_text(const char *prefix, struct docket_entry_draft *entry,
                                     json_t *fields)
{
    TRY(json_put(fields, "text",
                 json_sprintf("%s%s%s", prefix, entry->text != NULL ? "；" : "",
                              entry->text != NULL ? entry->text : "")));
    entry->text = json_member_str(fields, "text");
    return GZ_OK;
}

/* The appellate court's name, or the word "remanded", is also written into the docket entry's free
 * text, for bank software that does not read the structured fields. */
enum gz_err appeal_docket_entry_add_details(const struct decoded_suit *c,
                                            struct docket_entry_draft *entry, json_t *fields)
{
    const char *remand = docket_outcome_label(RESULT_REMANDED);
    if (docket_outcome_from_name(json_member_str(fields, "result")) == RESULT_REMANDED &&
        (entry->text == NULL || strstr(entry->text, remand) == NULL))
        return prefix_entry_text(remand, entry, fields);
    if (docket_code_from_name(entry->code) != DOCKET_SENT_UP) return GZ_OK;
    const struct bytes above = decoded_suit_appeal_court_name(c);
    if (above.n == 0) return GZ_OK;
    TRY(json_put(fields, "court", json_of_bytes(above)));
    return prefix_entry_text(json_member_str(fields, "court"), entry, fields);
}
