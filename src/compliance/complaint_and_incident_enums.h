/* The states, events and form choices for complaints, compensation, incidents and the service's
 * shutdown. The database stores kinds and states by number, so never renumber them. The first event
 * in each list opens a new case. */
#pragma once

// clang-format off
enum procedure_kind {
    PROCEDURE_GRIEVANCE, PROCEDURE_COMPENSATION, PROCEDURE_INCIDENT, PROCEDURE_EXIT, PROCEDURE_KINDS
};
enum { PROCEDURE_NEW }; /* the state before the first event */

enum { GRIEVANCE_OPEN = 1, GRIEVANCE_PAUSED, GRIEVANCE_ANSWERED, GRIEVANCE_REVIEW,
       GRIEVANCE_CLOSED };
enum { GRIEVANCE_RECEIVE, GRIEVANCE_ASSIGN, GRIEVANCE_ANSWER, GRIEVANCE_EXTEND, GRIEVANCE_PAUSE,
       GRIEVANCE_RESUME, GRIEVANCE_ADD, GRIEVANCE_ASK_WITHDRAWAL, GRIEVANCE_WITHDRAW,
       GRIEVANCE_APPEAL, GRIEVANCE_DECIDE, GRIEVANCE_ACCUSE, GRIEVANCE_CLEAR, GRIEVANCE_LAPSE };
enum { VIA_BRANCH, VIA_PHONE, VIA_APP, VIA_LETTER, VIA_PBC, VIA_NFRA, VIA_PCAC };
enum { ADDED_BY_CUSTOMER, ADDED_BY_AUTHORITY, ADDED_BY_STAFF };
enum { GRIEVANCE_UPHELD, GRIEVANCE_PARTLY, GRIEVANCE_REJECTED, GRIEVANCE_NOT_TAKEN };
enum { GRIEVANCE_KEPT, GRIEVANCE_CHANGED };
enum { REPLIED_IN_PERSON, REPLIED_BY_POST, REPLIED_BY_MESSAGE, REPLIED_BY_PHONE, REPLIED_IN_VAIN };

enum { COMPENSATION_CLAIMED = 1, COMPENSATION_FOUND, COMPENSATION_APPROVED, COMPENSATION_PAID,
       COMPENSATION_REFUSED, COMPENSATION_WITHDRAWN };
/* The events of a compensation claim. FUND_FILL and FUND_RELEASE instead pay money into and out of
 * the bank's compensation fund, which always stays in its initial state. */
enum { COMPENSATION_CLAIM, COMPENSATION_FIND, COMPENSATION_APPROVE, COMPENSATION_RETURN,
       COMPENSATION_PAY, COMPENSATION_BOUNCE, COMPENSATION_ASK_WITHDRAWAL, COMPENSATION_WITHDRAW,
       COMPENSATION_ACCUSE, COMPENSATION_CLEAR, FUND_FILL, FUND_RELEASE };

enum { INCIDENT_ONGOING = 1, INCIDENT_OVER, INCIDENT_CLOSED };
enum { INCIDENT_OPEN, INCIDENT_REPORT, INCIDENT_REACHED, INCIDENT_UPDATE, INCIDENT_WARN,
       INCIDENT_STOP_NEW, INCIDENT_RESUME_NEW, INCIDENT_RECOVER, INCIDENT_RELAPSE, INCIDENT_CLOSE };
enum { REPORT_TO_PBC, REPORT_TO_NFRA, REPORT_TO_CAC, REPORT_TO_LEAK };
enum { REPORT_IS_BRIEF, REPORT_IS_FULL, REPORT_IS_PROGRESS, REPORT_IS_AFTER };
enum { INCIDENT_LOWEST_GRADE = 5 };

enum { EXIT_PLANNED = 1, EXIT_FROZEN, EXIT_SHUT, EXIT_EXPORTED, EXIT_HANDED_OVER, EXIT_DELETED,
       EXIT_FINISHED, EXIT_ABANDONED };
enum { EXIT_PLAN, EXIT_NOTIFY, EXIT_RECEIPT, EXIT_SIGN, EXIT_ABANDON };
enum { NOTIFIED_BY_APP, NOTIFIED_BY_POST, NOTIFIED_IN_PERSON };
enum { NOTICE_WAS_READ, NOTICE_WAS_SIGNED, NOTICE_WAS_DELIVERED, NOTICE_WAS_PUBLISHED };
// clang-format on

enum {
#define PERIOD(name, length) name = (length),
#include "../../data/operation/periods.tbl"
#undef PERIOD
};
enum {
#define FACT(name, ...) INCIDENT_FACT_##name,
#include "../../data/operation/incident-facts.tbl"
#undef FACT
    INCIDENT_FACTS
};
enum {
#define REPORT(rule, kind, ...) INCIDENT_REPORT_##rule##_##kind,
#include "../../data/operation/incident-reports.tbl"
#undef REPORT
    INCIDENT_REPORTS
};

/* The effects that a state machine can ask its caller to carry out. */
#define PROCEDURE_VERBS(X)                                                                         \
    X(TELL_CUSTOMER, "tell customer")                                                              \
    X(TELL_CUSTOMERS, "tell customers")                                                            \
    X(TELL_AFFECTED, "tell affected")                                                              \
    X(TELL, "tell")                                                                                \
    X(REPORT, "report")                                                                            \
    X(COUNT, "count")                                                                              \
    X(CALL, "call")                                                                                \
    X(OPEN_COMPENSATION, "open compensation")                                                      \
    X(STOP, "stop new business")                                                                   \
    X(RESUME, "resume new business")                                                               \
    X(CLOSE_INTAKE, "close intake")                                                                \
    X(PUBLISH_REPORT, "publish report")                                                            \
    X(CLOSE_LOG, "close log")
enum procedure_side_effect_kind {
#define AS_VERB(name, code) THEN_##name,
    PROCEDURE_VERBS(AS_VERB)
#undef AS_VERB
};
