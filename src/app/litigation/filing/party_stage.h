/* How a suit stands for one of its defendants, by the court's status alone: his own service, his
 * own last days. An entry of the docket names whom it is about by `party`, his place among the
 * participants. Entries of older platforms name nobody. */
#pragma once
#include <jansson.h>

#include "app/litigation/suit/docket.h"
#include "litigation/working_day.h"

enum { PARTY_PLACE_MAX = 63 };

#define PARTY_STAGES(X)                                                                            \
    X(SERVED, "served")   /* his days to answer run */                                             \
    X(WAITING, "waiting") /* they are over, and no hearing is set */                               \
    X(HEARING, "hearing") /* today or later */                                                     \
    X(HEARD, "heard")     /* its day is over */                                                    \
    X(JUDGED, "judged")   /* that he has the judgment is not known */                              \
    X(MAY_APPEAL, "may_appeal")                                                                    \
    X(PAST_APPEAL, "past_appeal") /* he cannot appeal; that it is in force is not known */         \
    X(APPEALED, "appealed")                                                                        \
    X(APPEAL_DECIDED, "appeal_decided")                                                            \
    X(MEDIATED, "mediated")                                                                        \
    X(IN_FORCE, "in_force")                                                                        \
    X(ENFORCED, "enforced")                                                                        \
    X(ENFORCEMENT_ENDED, "enforcement_ended")                                                      \
    X(CONCLUDED, "concluded") /* the court does not say how */                                     \
    X(WITHDRAWN, "withdrawn")                                                                      \
    X(DEEMED_WITHDRAWN, "deemed_withdrawn")                                                        \
    X(DROPPED, "dropped") /* against him alone */                                                  \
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

/* A date of the year 0 is none. Entries are borrowed from the status. */
struct party_standing {
    enum party_stage   stage;
    struct date        served_on;   /* without has_one_day the first of all: his is not earlier */
    struct working_day answer_by;   /* counted from served_on */
    bool               has_one_day; /* served_on is known to be his */
    bool               may_answer;  /* he has not, his days may still run, and nothing is decided */
    struct date        appeal_by;   /* of PARTY_MAY_APPEAL */
    const json_t      *entry;       /* that has brought the stage about; NULL: none since service */
    const json_t      *judgment;    /* the newest of either instance; NULL: none */
    const json_t      *moved;       /* the hearing in whose place that of `entry` was set */
    bool               is_decided;  /* the complaint is past answering, also in a later hearing */
    /* The newest judgment or settlement was served on him, he has appealed against it, or it is in
     * force. Until then he is not told what it says. */
    bool               has_decision;
};
/* Where entries name nobody, he counts as served once there are as many as defendants. GZ_MISSING:
 * he was not served; GZ_MALFORMED: an entry has no time. */
enum gz_err party_standing_read(const json_t *status, struct party_places places, struct date today,
                                struct party_standing *out);

/* Does the entry name one of these places? */
bool          docket_entry_names(const json_t *entry, uint64_t places);
/* Is it a judgment of either instance, or a settlement? A ruling is none. */
bool          docket_entry_decides(const json_t *entry);
/* Was the later hearing set in the place of the earlier, before that one's day was over? */
bool          docket_hearing_replaces(const json_t *later, const json_t *earlier);
/* Has the court served anybody? */
bool          docket_has_service(const json_t *status);
/* The hearing that is set and not overtaken by a later one or by a judgment; NULL: none. */
const json_t *docket_hearing(const json_t *status);
