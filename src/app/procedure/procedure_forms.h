/* The names, forms and permissions of the four procedures. One declaration of a member offers it to
 * a page, reads the answer, and decodes the stored event. */
#pragma once
#include "app/form/form.h"
#include "app/people/step_line.h"
#include "compliance/act.h"
#include "compliance/procedure.h"

/* Where a member goes in struct procedure_event. The machine does not see the first five. */
enum member_slot {
    SLOT_TEXT,
    SLOT_LOAN,   /* typed as a contract number, and stored as the loan's handle */
    SLOT_PERSON, /* typed as an identity number, and stored as its keyed hash */
    SLOT_FILE,
    SLOT_REASON, /* Without it, the form has an optional remark. */
    SLOT_CHOICE,
    SLOT_WAY,
    SLOT_LOSS,
    SLOT_MONEY,
    SLOT_WHOLE,
    SLOT_DAY,
    SLOT_TIME,
    SLOT_TO,
    SLOT_AGAINST,
    SLOT_FACTS,
};
struct procedure_member {
    enum member_slot  slot;
    struct form_field field;       /* Without a label, the program fills it in. */
    const char       *of_customer; /* If set, a customer is not asked and this is the answer. */
};
enum { PROCEDURE_MEMBERS_MAX = 9 };
struct procedure_form {
    const char             *label;
    enum act                act;
    const char             *says;                           /* what follows */
    struct procedure_member members[PROCEDURE_MEMBERS_MAX]; /* up to one without a key */
    const char *on_phone;       /* the label for customers, who see only the events that have one */
    bool        is_reason_told; /* The customer reads what staff wrote. */
};
struct procedure_state {
    const char *code, *label, *tone;
    const char *next;  /* NULL: the case has ended */
    enum act    whose; /* who must keep the deadline; ACT_NONE: nobody at the bank */
};
extern const struct procedure_table {
    const char *name, *list, *label, *prefix; /* "grievance", "grievances", 投诉, "T" */
    const struct procedure_state *states;
    const struct procedure_form  *forms;
} procedure_tables[PROCEDURE_KINDS];

extern const struct form_choice report_rule_choices[], report_kind_choices[], exit_step_choices[],
    yes_no_choices[];

/* Takes an event's members from the reader, and marks it if one is wrong. */
struct procedure_event procedure_event_take(enum procedure_kind kind, struct step_reader *r);
