/* State machines for complaints, compensation, incidents and shutdown (docs/dev/procedures.md).
 * Dates are from date_to_days; 0 means none. Account names point into the events. No I/O. */
#pragma once
#include "compliance/complaint_and_incident_enums.h"
#include "compliance/state_machine_common.h"

enum { PROCEDURE_AGAINST_MAX = 32, PROCEDURE_ACTS_MAX = 4 };
struct account_names {
    size_t       n;
    struct bytes of[PROCEDURE_AGAINST_MAX];
};
bool account_names_contain(const struct account_names *names, struct bytes name);

/* One event of a complaint, claim, incident or shutdown, filled from a submitted form. */
struct procedure_event {
    unsigned             kind, choice, method;
    struct event_actor   by;
    bool                 has_loss;
    int64_t              fen, whole_number, day, discovered_s, facts[INCIDENT_FACTS];
    struct bytes         assignee;
    struct account_names accused_accounts, cleared_accounts;
};

struct customer_grievance {
    unsigned     channel, extensions;
    /* appeal_deadline: the customer's last day to appeal; once appealed, the bank's to decide. */
    int64_t      received_on, paused_on, paused_days, appeal_deadline;
    bool         is_late;
    struct bytes handler;
};
struct compensation_claim {
    int64_t      due_on, claimed_fen, amount_fen;
    struct bytes assessor, approver;
    /* The compensation fund's balance and the bank's number of open cases; set by the caller. */
    int64_t      fund_fen, open_cases;
};
struct incident_facts_and_reports {
    int64_t      facts[INCIDENT_FACTS], discovered_s, recovered_on;
    struct bytes suspended_by, recovered_by;
    struct {
        int64_t from_s; /* When this report's time limit began; 0 if no report is required. */
        bool    is_sent, is_urgent;
    } reports[INCIDENT_REPORTS];
};
struct shutdown_notice_counts {
    int64_t customers_n, unsent, unreceived, last_received_on;
    int64_t first_sent_on; /* The sending day of the oldest notice not yet received. */
};
struct service_shutdown_plan {
    int64_t                       last_day, signed_on;
    struct bytes                  signer;
    struct shutdown_notice_counts customers;
    int64_t                       customer_notice_sent_on;
};

struct procedure {
    enum procedure_kind               kind;
    unsigned                          state;
    struct time                       last_event_at;
    struct account_names              accused_accounts;
    int64_t                           suspended_s; /* Since when new business is suspended, or 0. */
    /* Only one of the next four members is used, depending on the procedure's `kind`. */
    struct customer_grievance         grievance;
    struct compensation_claim         compensation;
    struct incident_facts_and_reports incident;
    struct service_shutdown_plan      exit;
};

struct procedure_side_effects {
    size_t n;
    struct procedure_side_effect {
        enum procedure_side_effect_kind verb;
        const char                     *object; /* The target, such as whom to notify, or NULL. */
    } of[PROCEDURE_ACTS_MAX];
};
void procedure_add_side_effect(struct procedure_side_effects  *effects,
                               enum procedure_side_effect_kind verb, const char *object);

struct procedure_state_machine {
    const struct state_machine_event_rule *event_rules;
    enum event_refusal (*check)(const struct procedure *p, const struct procedure_event *e);
    void (*apply)(struct procedure *p, const struct procedure_event *e,
                  struct procedure_side_effects *a);
    int64_t (*next_deadline_day)(const struct procedure *p);
};
extern const struct procedure_state_machine grievance_machine, compensation_machine,
    incident_machine, exit_machine, *const procedure_machines[PROCEDURE_KINDS];

enum event_refusal            procedure_check_event(const struct procedure       *p,
                                                    const struct procedure_event *e);
/* Applies an event unchecked, so stored events still replay after the holiday calendar changes. */
struct procedure_side_effects procedure_apply_event(struct procedure             *p,
                                                    const struct procedure_event *e);
int64_t                       procedure_next_deadline_day(const struct procedure *p);

int64_t     procedure_day_of(int64_t unix_s);
int64_t     day_number_after_working_days(int64_t day, int n);
struct date grievance_keep_until(int64_t closed_s);
bool        grievance_is_late(const struct procedure *p, int64_t today);

int64_t shutdown_service_end_day_for_customer(const struct service_shutdown_plan *plan,
                                              int64_t notice_received_on);

enum role shutdown_step_signing_role(unsigned step);
extern const struct incident_fact_definition {
    const char *key, *label;
    bool        is_flag, concerns_data;
    int64_t     grade_thresholds[INCIDENT_LOWEST_GRADE - 1];
} incident_facts[INCIDENT_FACTS];
struct due_incident_report {
    unsigned authority, kind;
    int64_t  due_s; /* The deadline in Unix seconds; the end of the day unless `has_hour`. */
    bool     has_hour;
};
unsigned incident_severity_grade(const struct incident_facts_and_reports *x);
bool     incident_affects_data(const struct incident_facts_and_reports *x);
/* Lists the reports that are due in `out`, earliest first, and returns their number. */
size_t   incident_list_due_reports(const struct procedure *p, struct due_incident_report *out);
