/* Determines from the court's docket which stage a suit has reached for one defendant, and that
 * defendant's deadlines. Pure. */
#pragma once
#include "litigation/case/court_case_progress.h"
#include "litigation/working_day_calendar.h"

enum { PARTY_PLACE_MAX = 63 };

#define PARTY_STAGES(X)                                                                            \
    X(SERVED, "served")   /* the answer period is running */                                       \
    X(WAITING, "waiting") /* the answer period is over, and no hearing is set */                   \
    X(HEARING, "hearing") /* a hearing is set for today or later */                                \
    X(HEARD, "heard")     /* the day of the hearing has passed */                                  \
    X(JUDGED, "judged")   /* a judgment was issued, but its service is not recorded */             \
    X(MAY_APPEAL, "may_appeal")                                                                    \
    X(PAST_APPEAL, "past_appeal") /* too late to appeal, but not yet recorded as final */          \
    X(APPEALED, "appealed")                                                                        \
    X(APPEAL_DECIDED, "appeal_decided")                                                            \
    X(MEDIATED, "mediated")                                                                        \
    X(IN_FORCE, "in_force")                                                                        \
    X(ENFORCED, "enforced")                                                                        \
    X(ENFORCEMENT_ENDED, "enforcement_ended")                                                      \
    X(CONCLUDED, "concluded") /* the case has ended, with an unreported outcome */                 \
    X(WITHDRAWN, "withdrawn")                                                                      \
    X(DEEMED_WITHDRAWN, "deemed_withdrawn")                                                        \
    X(DROPPED, "dropped") /* the plaintiff dropped this defendant, but not the suit */             \
    X(DISMISSED, "dismissed")

enum defendant_case_stage {
#define PARTY_STAGE_ENUM(constant, name) PARTY_##constant,
    PARTY_STAGES(PARTY_STAGE_ENUM)
#undef PARTY_STAGE_ENUM
};
const char *defendant_case_stage_name(enum defendant_case_stage s);

/* The participant numbers that one person has in a suit. A person may be two defendants, for
 * example as a sole trader and as that trader's guarantor. */
struct participant_numbers_of_one_defendant {
    uint64_t party_mask;   /* bit n is set if the person is participant number n */
    size_t   defendants_n; /* the number of defendants in the suit */
};

/* A defendant's stage and deadlines in a suit. A date in the year 0 is absent. The entries point
 * into the docket and may be NULL. */
struct defendant_case_status {
    enum defendant_case_stage stage;
    /* The day on which the complaint was served. If the docket does not say who was served, this is
     * the earliest date of any service, so that the deadline shown to the defendant is never too
     * late. The bank's deadlines count from the latest date instead. */
    struct date               served_on;
    /* The deadline for the defendant's answer, counted from service. */
    struct working_day_date   answer_by;
    /* The service date is certain to be this defendant's, and not a co-defendant's. */
    bool                      is_service_date_certain;
    /* The defendant has not answered, the case is undecided, and the answer period may still be
     * open. */
    bool                      may_answer;
    struct date appeal_by; /* the appeal deadline; set only at the stage PARTY_MAY_APPEAL */
    /* The statutory periods for answering and appealing, which are shown if the service date is
     * unknown. */
    int         answer_days, appeal_days;
    const struct docket_entry *entry;    /* the entry that led to this stage */
    const struct docket_entry *judgment; /* the newest judgment, at first instance or on appeal */
    /* If the current hearing was rescheduled, the earlier hearing that it replaces. */
    const struct docket_entry *replaced_hearing;
    bool is_decided; /* the first instance has ended, even if another hearing follows */
    /* The newest judgment or settlement was served on the defendant, was appealed by the defendant,
     * or has taken effect. Until then the defendant must not see its content. */
    bool may_see_decision;
};
/* Computes the defendant's stage and deadlines. If the docket does not say who was served with the
 * complaint, the defendant counts as served once there are as many service entries as defendants.
 * GZ_MISSING: the defendant was not served. GZ_MALFORMED: a recorded service has no date. */
enum gz_err defendant_case_status_on_day(const struct court_case_progress           *c,
                                         struct participant_numbers_of_one_defendant person,
                                         struct date today, struct defendant_case_status *out);
/* Returns the newest decision if the defendant may see it, or NULL. */
static inline const struct docket_entry *defendant_case_seen_decision(
    const struct court_case_progress *c, const struct defendant_case_status *s)
{
    return !s->may_see_decision ? NULL : s->judgment != NULL ? s->judgment : c->decision;
}
/* Whether the docket entry names one of the participants in party_mask, in which bit n stands for
 * participant number n. */
bool docket_entry_names_party_in_mask(const struct docket_entry *e, uint64_t party_mask);
