/* How a suit stands for one defendant, by the court's record alone: the service on that defendant
 * and the deadlines that follow from it. Callers go through case_standing_on. Pure. */
#pragma once
#include "litigation/case/case_course.h"
#include "litigation/working_day.h"

enum { PARTY_PLACE_MAX = 63 };

#define PARTY_STAGES(X)                                                                            \
    X(SERVED, "served")   /* the answer period is running */                                       \
    X(WAITING, "waiting") /* it is over, and no hearing is set */                                  \
    X(HEARING, "hearing") /* a hearing is set for today or later */                                \
    X(HEARD, "heard")     /* the day of the hearing is past */                                     \
    X(JUDGED, "judged")   /* no service of the judgment is recorded */                             \
    X(MAY_APPEAL, "may_appeal")                                                                    \
    X(PAST_APPEAL, "past_appeal") /* no appeal is left, but no effective day is recorded */        \
    X(APPEALED, "appealed")                                                                        \
    X(APPEAL_DECIDED, "appeal_decided")                                                            \
    X(MEDIATED, "mediated")                                                                        \
    X(IN_FORCE, "in_force")                                                                        \
    X(ENFORCED, "enforced")                                                                        \
    X(ENFORCEMENT_ENDED, "enforcement_ended")                                                      \
    X(CONCLUDED, "concluded") /* the court does not say how */                                     \
    X(WITHDRAWN, "withdrawn")                                                                      \
    X(DEEMED_WITHDRAWN, "deemed_withdrawn")                                                        \
    X(DROPPED, "dropped") /* the suit goes on against the others */                                \
    X(DISMISSED, "dismissed")

enum party_stage {
#define PARTY_STAGE_ENUM(constant, name) PARTY_##constant,
    PARTY_STAGES(PARTY_STAGE_ENUM)
#undef PARTY_STAGE_ENUM
};
const char *party_stage_name(enum party_stage s);

/* One person may be two defendants: his shop, and himself as its guarantor. */
struct party_places {
    uint64_t his;        /* bit n: he is the participant of place n */
    size_t   defendants; /* how many the suit has */
};

/* A date in the year 0 is absent. The entries are borrowed from the docket and may be NULL. */
struct party_standing {
    enum party_stage   stage;
    /* If the services name nobody, this is the first of them, so that the deadline shown is never
     * too late. (The bank's deadlines count from the last.) */
    struct date        served_on;
    struct working_day answer_by;   /* counted from served_on */
    bool               has_one_day; /* served_on is certainly this defendant's day */
    bool               may_answer;  /* no answer is filed, its period may run, nothing is decided */
    struct date        appeal_by;   /* only with PARTY_MAY_APPEAL */
    int answer_days, appeal_days;   /* the statutory periods, for a reader whose day is unknown */
    const struct docket_entry *entry;    /* the entry that led to this stage */
    const struct docket_entry *judgment; /* the newest of either instance */
    const struct docket_entry *moved;    /* the hearing that the one in `entry` replaces */
    bool is_decided; /* the first instance has ended, even if another hearing follows */
    /* The newest judgment or settlement was served on the defendant, appealed by the defendant, or
     * has taken effect. Until then the defendant must not be shown what it says. */
    bool has_decision;
};
/* If the services name nobody, the defendant counts as served once there are as many of them as
 * defendants. GZ_MISSING: the defendant was not served. GZ_MALFORMED: a service has no day. */
enum gz_err party_standing_on(const struct case_course *c, struct party_places places,
                              struct date today, struct party_standing *out);
/* Whether the entry names one of these places, which are bits as in struct party_places. */
bool        docket_names_party(const struct docket_entry *e, uint64_t places);
