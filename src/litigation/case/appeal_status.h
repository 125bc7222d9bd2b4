/* Determines the status of a case's appeals: who must be served, who may answer, and when the case
 * file is due at the higher court. Only appeals against the newest decision count, or, if the case
 * is undecided, against the newest ruling on jurisdiction. Results point into the docket. A date in
 * the year 0 is unknown. Pure. */
#pragma once
#include "litigation/appeal_withdrawal.h"
#include "litigation/case/court_case_progress.h"
#include "litigation/working_day_calendar.h"

enum appeal_stage {
    APPEAL_STAGE_NONE,
    APPEAL_STAGE_LODGED, /* the court of first instance still has the case file */
    APPEAL_STAGE_SENT_UP,
    APPEAL_STAGE_ACCEPTED,
    APPEAL_STAGE_DECIDED,
    APPEAL_STAGE_WITHDRAWN, /* every appellant has withdrawn the appeal */
};
/* Returns the API name, such as "sent_up". */
const char *appeal_stage_name(enum appeal_stage stage);

struct appeal_status {
    enum appeal_stage          stage;
    /* The entry that passed the current appeals to the higher court, or NULL. */
    const struct docket_entry *sent_up;
    /* The last withdrawal of an appeal; set only at APPEAL_STAGE_WITHDRAWN. */
    const struct docket_entry *withdrawal;
    /* The deadline for sending the case file to the higher court. It is set only while the appeal
     * is lodged and every respondent has been served. */
    struct working_day_date    send_by;
};
struct appeal_status appeal_status_of(const struct court_case_progress *c);
/* Whether an appeal stands, and the second instance has yet to decide it. */
bool                 appeal_is_pending(const struct appeal_status *s);

/* One party's involvement in a case's appeals, as appellant or respondent. */
struct party_appeal_status {
    const struct docket_entry *appeal, *withdrawal; /* the party's own appeal, and its withdrawal */
    /* The newest appeal to which the party may respond: an opponent's, or one served on the
     * party. */
    const struct docket_entry *responds_to;
    struct date                serve_by, served_on, answer_by, answered_on;
};
struct party_appeal_status appeal_status_of_party(const struct court_case_progress *c,
                                                  int                               party_number);

/* Returns the newest docket entry which shows that the case file was sent to the appeal court or
 * accepted by it, or NULL. Entries before a transfer to another court do not count. */
const struct docket_entry *appeal_find_referral_to_higher_court(const struct docket *d);
