/* The names, forms and permissions of the four types of compliance case: complaint, compensation,
 * incident and shutdown of the service. Each field of an event is declared once, as a
 * compliance_event_field, which is used to show the form field, to read its answer and to decode
 * the stored event. */
#pragma once
#include "app/form/input_form.h"
#include "app/people/test_event_json_reader.h"
#include "compliance/permission_action_codes.h"
#include "compliance/procedure.h"

/* The type of a field in the form for a compliance event. Values of the types up to SLOT_REASON are
 * only stored. The other types are also inputs to the case's state machine. */
enum compliance_event_field_type {
    SLOT_TEXT,
    SLOT_CLAIM,   /* The number of a claim. */
    SLOT_ACCOUNT, /* The last digits of a bank account. */
    SLOT_LOAN,    /* A loan. The user types its contract number, and its internal ID is stored. */
    SLOT_PERSON,  /* A person. The user types the identity number, and its keyed hash is stored. */
    SLOT_FILE,
    /* The reason for the event. If a form has no such field, an optional remark is added. */
    SLOT_REASON,
    SLOT_CHOICE,
    SLOT_METHOD,
    SLOT_LOSS,
    SLOT_MONEY,
    SLOT_INTEGER,
    SLOT_DAY,
    SLOT_TIME,
    SLOT_ASSIGNEE,
    SLOT_AGAINST,
    SLOT_CLEARED, /* Staff whom the customer names without accusing them. */
    SLOT_INCIDENT_FACTS,
};
/* What a safeguard asks on top of the state machine (case_questions.h). */
enum case_question {
    QUESTION_NONE,
    QUESTION_ACCUSED,
    QUESTION_CLAIM,
    QUESTION_EXCESS_REASON,
    QUESTION_REPEAT_REASON,
    QUESTION_PAYEE,
    QUESTION_ACCOUNT,
    QUESTION_ACCOUNT_REASON,
    QUESTION_UNTOLD_REASON,
};
struct compliance_event_field {
    enum compliance_event_field_type slot;
    /* The definition of the form field. A field without a label is not entered by the user but
     * filled in by the program. */
    struct form_field                field;
    /* If not NULL, the form for customers omits this field and uses this value as their answer. */
    const char                      *customer_default;
    /* If set, the case decides whether the field is asked and required. */
    enum case_question               question;
};
enum { PROCEDURE_MEMBERS_MAX = 9 };
struct compliance_event_form {
    const char                   *label;
    enum act                      permission;
    const char                   *consequences; /* Tells the user the action's consequences. */
    /* The form's fields. The list ends at the first entry without a key. */
    struct compliance_event_field fields[PROCEDURE_MEMBERS_MAX];
    const char
        *phone_label; /* The label in the phone UI. Customers see only events that have one. */
    bool shows_reason_to_customer; /* The customer can read the reason that staff wrote. */
    bool is_safeguard; /* The step serves a safeguard, and `calc operation` does not know it. */
    const char *phone_consequences; /* Replaces `consequences` if those address staff. */
};
/* Whether the customer can take the step on the phone. Staff may enter it for him. */
static inline bool compliance_form_is_of_customer(const struct compliance_event_form *form)
{
    return form->permission == ACT_GRIEVANCE_ENTER || form->permission == ACT_COMPENSATION_ENTER;
}
struct compliance_state_info {
    const char *code, *label, *display_style;
    /* The label of the task that staff must do next in this state. NULL: the case has ended. */
    const char *next_task_label;
    /* The permission that identifies the staff responsible for this state's deadline. ACT_NONE if
     * nobody at the bank is responsible. */
    enum act    responsible_permission;
};
extern const struct compliance_case_type {
    /* The procedure's name, the name of its list, its Chinese label and the prefix of its case
     * numbers. For example: "grievance", "grievances", 投诉, "T". */
    const char                         *name, *list_name, *label, *number_prefix;
    const struct compliance_state_info *states;
    const struct compliance_event_form *forms;
    size_t                              states_n;
} procedure_tables[PROCEDURE_KINDS];

extern const struct form_choice report_rule_choices[], report_kind_choices[], exit_step_choices[],
    yes_no_choices[];

/* Reads an event's fields from the JSON reader, and sets r->has_error if one is invalid. */
struct procedure_event compliance_event_decode(enum procedure_kind        kind,
                                               struct event_field_reader *r);
